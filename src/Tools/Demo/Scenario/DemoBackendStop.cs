using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Api.Public;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Plays the charging station at which Alice charges through an OCPI backend. It reads her car's
/// cable, and reports the session to the backend in wall time.
/// </summary>
internal sealed class DemoBackendStop(DemoWorld world, SimulatedCpo backend, StopBody planned)
{
    /// <summary>The ID of the card that company A has issued to Alice.</summary>
    public const string Card = "04A11CE0000001";

    /// <summary>
    /// The backend must authorize her card before the reservation window ends. That leaves five
    /// seconds at this speed, but less than two at the speed of the drive.
    /// </summary>
    private const int ClockFactorMax = 600;

    private const int UpdateEveryWh = 10_000;

    private JsonObject? _cdr;

    private EvseId Evse => planned.Evse;

    /// <summary>Returns the speed of the ledger clock from the previous stop to the CDR.</summary>
    public static int ClockFactorOf(DemoOptions options) =>
        Math.Min(options.DriveFactor, ClockFactorMax);

    /// <summary>Serves the stop while the car drives, and ends when the drive does.</summary>
    public async Task ServeDuringAsync(Func<CancellationToken, Task> drive, CancellationToken stop)
    {
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        await using CableSocket socket = new(world.Cables, Evse);
        Task[] both = [ServeAsync(socket, ending.Token), drive(ending.Token)];
        try
        {
            await await Task.WhenAny(both);
            await Task.WhenAll(both);
        }
        finally
        {
            await ending.CancelAsync();
            await Task.WhenAll(both).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Checks that the session used the lock, and that the leg has its CDR.</summary>
    public void Prove(string trip, LegAnswer leg)
    {
        bool isUsed = leg.State == LegState.Fulfilled && !IsLocked();
        world.Prove(
            Criterion.Exactly(
                "ocpi-reservation", isUsed ? 1 : 0, 1, "session",
                $"The backend of {world.C.Name} locked her charge point with RESERVE_NOW, and her "
                + "card opened it."),
            EvidenceLink.Trip(trip));
        LegCdrAnswer cdr = leg.Cdr ?? throw DemoWorld.Failure($"The stop at {Evse} has no CDR.");
        world.Prove(
            DemoBackends.Compare(
                "ocpi-trip-cdr", _cdr!, cdr.EnergyWh, cdr.Total,
                $"The backend's charge detail record (CDR) and the ledger both bill {cdr.Total}."),
            EvidenceLink.Cdr(cdr.Id));
    }

    private bool IsLocked() =>
        backend.Reservations.All().Any(each => each.Text("evse_uid") == Evse.Name);

    private async Task ServeAsync(CableSocket socket, CancellationToken stop)
    {
        await using IPlug plug = await socket.NextAsync(stop);
        Timestamp start = new((await ReadAsync(plug, stop)).AtMs!.Value);

        // The node converts wall times by its current clock, which must not change in a session.
        ClockAnchor clock = (await world.UntilAsync(
            "the ledger clock to slow down",
            () => world.C.Public.FindStateAsync(
                Tables.Clock.Name, Tables.OnlyRow.ToString(CultureInfo.InvariantCulture),
                ClockAnchor.Codec, null, stop),
            seen => seen?.Factor == ClockFactorOf(world.Options),
            stop))!;
        SimulatedSession session = await StartAsync(clock, start, stop);
        int powerW = world.Data.SiteOf(Evse).Evses.Single(each => each.Id == Evse).Connectors
            .Max(each => each.PowerMaxW);
        await plug.SendAsync(
            new CableLine(CableKind.Started, MaxPowerW: powerW, AtMs: start.UnixMs), stop);

        (Timestamp reportedAt, long reportedWh) = (clock.ToWall(start), 0);
        CableLine line;
        do
        {
            line = await ReadAsync(plug, stop);
            (Timestamp at, long wh) = (clock.ToWall(new(line.AtMs!.Value)), line.EnergyWh!.Value);
            if (line.Kind == CableKind.Unplug || wh >= reportedWh + UpdateEveryWh)
            {
                await session.ChargeAsync((wh - reportedWh) / 1_000m, at.Since(reportedAt))
                    .WaitAsync(stop);
                (reportedAt, reportedWh) = (at, wh);
            }
        }
        while (line.Kind != CableKind.Unplug);

        _cdr = await session.StopAsync().WaitAsync(stop);
        await plug.SendAsync(new CableLine(CableKind.Ended, EnergyWh: reportedWh), stop);
    }

    private async Task<SimulatedSession> StartAsync(
        ClockAnchor clock, Timestamp start, CancellationToken stop)
    {
        DateTimeOffset deadline = clock.ToWall(planned.Window.Until).ToDateTimeOffset();
        bool isLate = await world.UntilAsync(
            "the backend to receive RESERVE_NOW",
            () => Task.FromResult(TimeProvider.System.GetUtcNow() >= deadline),
            hasEnded => hasEnded || IsLocked(),
            stop);
        if (isLate)
        {
            throw DemoWorld.Failure(
                $"Alice's reservation at {Evse} ended before she could start. On a busy machine, "
                + "use a slower clock, such as --factor 300.");
        }

        TapResult tap = await backend.TapAsync(
            Card, world.Data.SiteOf(Evse).Id.Name, Evse.Name,
            clock.ToWall(start).ToDateTimeOffset())
            .WaitAsync(stop);
        return tap.Session
            ?? throw DemoWorld.Failure($"Alice's card was rejected at {Evse} with {tap.Allowed}.");
    }

    private async Task<CableLine> ReadAsync(IPlug plug, CancellationToken stop) =>
        await plug.ReadAsync(stop) ?? throw DemoWorld.Failure($"The car left {Evse} unexpectedly.");
}
