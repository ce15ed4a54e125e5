using System.Collections.Immutable;
using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.Node.Devices;
using Tomada.Node.PublicApi;
using Tomada.Node.PublicApi.Stations;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Api.Tests;

/// <summary>What is shown of an EVSE is what its station says now, or UNKNOWN.</summary>
public sealed class LiveStatusTests(OneCompany company)
{
    [Fact]
    public async Task A_status_is_the_stations_own_and_UNKNOWN_when_it_is_silent()
    {
        Timestamp soon = new(DateTimeOffset.UtcNow.AddSeconds(30).ToUnixTimeMilliseconds());
        Assert.Equal(
            ("CHARGING", "STATION", true), await SeenAsync(EvseStatus.Charging, soon));
        Assert.Equal(
            ("AVAILABLE", "STATION", true), await SeenAsync(EvseStatus.Available, soon));
        Assert.Equal(
            ("UNKNOWN", "SILENCE", false),
            await SeenAsync(EvseStatus.Unknown, soon, StatusSource.Silence));
        Assert.Equal(("UNKNOWN", "NOBODY", false), await SeenAsync(null, soon));
    }

    private async Task<(string Status, string Source, bool HasEnd)> SeenAsync(
        EvseStatus? status, Timestamp until, StatusSource source = StatusSource.Station)
    {
        EvseId evse = company.Desk.State.Evses.Keys.First();
        ImmutableArray<StationShown> stations = status is { } shown
            ?
            [
                new StationShown("one", true, [new StationEvseShown(
                    evse, new EvseShown(shown, null, until, until, source), [])]),
            ]
            : [];
        await using PublicApiHost host = await company.StartHostAsync(
            AddressRate.Default,
            new LiveSources(
                _ => Task.FromResult<IReadOnlyList<StationShown>>(stations),
                () => new OutlookView(OutlookBook.Empty, 0),
                TimeProvider.System));
        using HttpClient http = new() { BaseAddress = new Uri($"http://{host.Endpoint}") };
        using JsonDocument answer = JsonDocument.Parse(await http.GetStringAsync(
            new Uri("/v1/locations", UriKind.Relative), TestContext.Current.CancellationToken));
        JsonElement seen = answer.RootElement.GetProperty("items").EnumerateArray()
            .SelectMany(each => each.GetProperty("evses").EnumerateArray())
            .Single(each => each.GetProperty("id").GetString() == evse.ToString());
        return (
            seen.GetProperty("status").GetString()!,
            seen.GetProperty("statusSource").GetString()!,
            seen.TryGetProperty("statusValidUntil", out _));
    }
}
