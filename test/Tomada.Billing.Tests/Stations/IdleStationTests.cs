using Tomada.DeviceApi;
using Tomada.Node.Chain;

namespace Tomada.Billing.Tests.Stations;

/// <summary>What the node shows of a station at which nothing happens.</summary>
public sealed class IdleStationTests
{
    [Fact]
    public async Task An_unchanged_status_never_expires_while_its_station_is_online()
    {
        await using ChargerWorld world = new("ocpp1.6");
        await world.OpenAsync();
        for (int minutes = 10; minutes <= 130; minutes += 10)
        {
            await world.PassAsync(TimeSpan.FromMinutes(10));
            IReadOnlyList<StationShown> stations = await world.Network.Time.RunAsync(
                world.Network.CpoNode.Services.Devices!.StationsAsync(CancellationToken.None));
            EvseShown shown = Assert.Single(Assert.Single(stations).Evses).Shown;
            Assert.True(shown.Status == EvseStatus.Available, $"{shown} after {minutes} minutes");
        }
    }
}
