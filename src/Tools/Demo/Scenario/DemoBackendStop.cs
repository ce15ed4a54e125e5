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

    private const int ClockFactorMax = 600;

    /// <summary>How many of the clock's reaction times the reservation window must last.</summary>
    private const int WindowReactions = 10;

    private const int UpdateEveryWh = 10_000;

    private JsonObject? _cdr;

    private EvseId Evse => planned.Evse;

    /// <summary>
    /// Runs the clock up to the stop, and serves it. The backend works in wall time, so the speed
    /// must not change from its RESERVE_NOW to its CDR.
    /// </summary>
    public async Task ServeAsync(string trip, CancellationToken stop)
    {
        await using CableSocket socket = new(world.Cables, Evse);
        DemoClock clock = world.Clock;
        Timestamp locksAt =
            planned.Window.From.Plus(-TimeSpan.FromMilliseconds(Rules.Default.LeadMs));
        await clock.RunAsync(
            locksAt, () => locksAt.Since(clock.Ledger.Now) <= clock.Reaction * 2 * Steady(), stop);
        await clock.SetAsync(Steady(), stop);
        await ChargeAsync(socket, stop);
        await world.TripAsync(
            world.C,
            trip,
            seen => seen.Legs.Any(leg => leg.Evse == Evse && leg.Cdr is not null),
            stop);

        int Steady() => DemoClock.FactorWithin(
            planned.Window.Length, clock.Reaction * WindowReactions,
            Math.Min(world.Options.ClockFactor, ClockFactorMax));
    }

    /// <summary>Checks that the session used the lock, and that the leg has its CDR.</summary>
    public void Prove(LegAnswer leg)
    {
        bool isUsed = leg.State == LegState.Fulfilled && !IsLocked();
        world.Prove(Criterion.Exactly(
            "ocpi-reservation", isUsed ? 1 : 0, 1, "session",
            $"The backend of {world.C.Name} locked her charge point with RESERVE_NOW, and her "
            + "card opened it."));
        LegCdrAnswer cdr = leg.Cdr ?? throw DemoWorld.Failure($"The stop at {Evse} has no CDR.");
        world.Prove(DemoBackends.Compare(
            "ocpi-trip-cdr", _cdr!, cdr.EnergyWh, cdr.Total,
            $"The backend's charge detail record (CDR) and the ledger both bill {cdr.Total}."));
    }

    private bool IsLocked() =>
        backend.Reservations.All().Any(each => each.Text("evse_uid") == Evse.Name);

    private async Task ChargeAsync(CableSocket socket, CancellationToken stop)
    {
        await using IPlug plug = await socket.NextAsync(stop);
        Timestamp start = new((await ReadAsync(plug, stop)).AtMs!.Value);
        ClockAnchor clock = (await world.C.Public.FindStateAsync(
            Tables.Clock.Name, Tables.OnlyRow.ToString(CultureInfo.InvariantCulture),
            ClockAnchor.Codec, null, stop))!;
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
            throw DemoWorld.Failure($"Alice's reservation at {Evse} ended before she could start.");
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
