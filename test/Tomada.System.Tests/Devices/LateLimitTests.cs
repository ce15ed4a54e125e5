using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Devices.Tests;

/// <summary>A car on the cable of a station that this test plays.</summary>
public sealed class LateLimitTests : IDisposable
{
    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task What_a_car_said_has_flowed_although_a_limit_from_before_comes_later()
    {
        Timestamp from = SocketWorld.Window.From;
        Timestamp now = from.Plus(TimeSpan.FromMinutes(10));
        using TcpListener socket = new(IPAddress.Loopback, 0);
        socket.Start();
        CableFolder.Publish(_folder, s_evse, ((IPEndPoint)socket.LocalEndpoint).Port);
        Task<Timestamp> charging = ChargeAsync(now);
        await using (Cable cable = new(await socket.AcceptTcpClientAsync(Stop)))
        {
            Assert.Equal(CableKind.Plug, (await cable.ReadAsync(Stop))!.Kind);
            await cable.SendAsync(
                new CableLine(CableKind.Started, MaxPowerW: 60_000, AtMs: from.UnixMs), Stop);
            CableLine before = (await cable.ReadAsync(Stop))!;
            Assert.True(before.EnergyWh > 0);

            Timestamp then = from.Plus(TimeSpan.FromMinutes(5));
            await cable.SendAsync(
                new CableLine(CableKind.Limit, MaxPowerW: 0, AtMs: then.UnixMs), Stop);
            CableLine after = (await cable.ReadAsync(Stop))!;
            Assert.Equal((before.EnergyWh, 0), (after.EnergyWh, after.PowerW));
        }

        await charging;
    }

    private Task<Timestamp> ChargeAsync(Timestamp now)
    {
        PlugIn plug = new(
            "car", SocketWorld.Battery(300),
            new LedgerClock(new FakeTimeProvider(now.ToDateTimeOffset())), _folder,
            new Progress<CarEvent>());
        return plug.ChargeAsync(
            new ReservedLegBody(
                new LegId(new TripId(Digest.Of([1])), 1), s_evse, SocketWorld.Window, 40_000,
                Digest.Zero, Money.Zero(Currency.Brl), Digest.Of([1]).ToArray()),
            PowerType.Dc, now, Stop);
    }
}
