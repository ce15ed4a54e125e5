using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp.Trips;

/// <summary>
/// Extends the legs whose drivers chose to charge until full: the energy once the session starts,
/// and the window while the car charges and the EVSE is free.
/// </summary>
internal sealed partial class LegExtender(HandlerLedger ledger, EmspService emsp, TimeProvider wall)
{
    private readonly LedgerSubmitter _submitter = new(ledger);
    private readonly ConcurrentDictionary<LegId, Watched> _legs = [];
    private int _sources = 1;

    /// <inheritdoc cref="LedgerSubmitter.IsIdle"/>
    public bool IsIdle => _submitter.IsIdle;

    /// <summary>Starts to watch a leg if it charges and its driver allowed more.</summary>
    public void Watch(LedgerState state, LegId id)
    {
        if (Charging(state, id)?.Trip.Home == ledger.Self && emsp.IsUntilFull(id))
        {
            _legs.TryAdd(id, new Watched());
        }
    }

    /// <summary>Submits the extensions that are due, without waiting for them.</summary>
    public async Task StepAsync(CancellationToken ct)
    {
        // After a restart, a backend's legs become known later than their running sessions.
        if (_sources != emsp.LegSourceCount)
        {
            _sources = emsp.LegSourceCount;
            LedgerState state = ledger.State();
            foreach (SessionId session in state.Sessions.Keys)
            {
                Watch(state, session.Leg);
            }
        }

        foreach ((LegId id, Watched watched) in _legs)
        {
            if (watched.Submitted.IsCompleted)
            {
                await watched.Submitted.ConfigureAwait(false);
                Look(id, watched, ct);
            }
        }
    }

    /// <summary>Returns the extension that a leg needs now, or null.</summary>
    /// <param name="state">The ledger, in which the leg charges.</param>
    /// <param name="now">The ledger time.</param>
    /// <param name="id">The leg.</param>
    /// <param name="config">The company's limits for one session.</param>
    /// <param name="isCharging">Tells whether the car still draws power.</param>
    internal static ExtendLeg? Next(
        LedgerState state, Timestamp now, LegId id, SessionsConfig config, Func<bool> isCharging)
    {
        (Trip trip, Leg leg) = Charging(state, id)!.Value;
        TimeWindow window = leg.Request.Window;
        if (!Extending.IsPossible(state, now, leg))
        {
            return null;
        }

        Evse evse = state.Evses[leg.Request.Evse];
        int factor = state.Clock.Factor;
        Timestamp until = window.Until;

        // With a fast clock, half of the slack still leaves time for a block.
        if (until.Since(now) <= ChargingLimits.Scaled(EmspLimits.ExtendBefore, (factor + 1) / 2)
            && isCharging())
        {
            long gridMs = state.Rules.GridMs;
            long[] bounds =
            [
                until.Plus(ChargingLimits.Scaled(EmspLimits.ExtendBy, factor)).UnixMs + gridMs - 1,
                window.From.UnixMs + state.Rules.WindowMaxMs,
                window.From.Plus(config.StopAfter).UnixMs,
                ChargingNow.FreeUntil(state, evse, now, until).UnixMs,
                .. trip.Legs.Skip(leg.Number).Select(next => next.Request.Window.From.UnixMs),
            ];
            until = new Timestamp(Math.Max(until.UnixMs, bounds.Min() / gridMs * gridMs));
        }

        long energyWh = EnergyCheck.MostWh(
            EnergyCheck.PowerOf(evse.Published), window with { Until = until }, factor);
        return Extending.Make(state, id, leg, until, Math.Min(energyWh, config.StopAtWh));
    }

    private static (Trip Trip, Leg Leg)? Charging(LedgerState state, LegId id) =>
        state.Trips.GetValueOrDefault(id.Trip) is { } trip
        && trip.Legs[id.Number - 1] is { State: LegState.Charging } leg
            ? (trip, leg)
            : null;

    private void Look(LegId id, Watched watched, CancellationToken ct)
    {
        LedgerState state = ledger.State();
        if (Charging(state, id) is not { Leg: var leg })
        {
            _legs.TryRemove(id, out _);

            // A further attempt may have started meanwhile.
            Watch(ledger.State(), id);
            return;
        }

        Timestamp now = ledger.Now();
        if (state.Sessions.GetValueOrDefault(new SessionId(id, leg.Attempt)) is { } session)
        {
            watched.Observe(session.LastAt, session.EnergyWh, null);
        }

        if (wall.GetUtcNow() >= watched.RetryAt
            && Next(state, now, id, emsp.Config, IsCharging) is { } more)
        {
            watched.Submitted = SubmitAsync(watched, more, ct);
        }

        bool IsCharging()
        {
            if (emsp.Find(id)?.Progress is { } live)
            {
                watched.Observe(live.At, live.EnergyWh, live.IsEnded ? 0 : live.PowerW);
            }

            return watched.HasPower && now.Since(watched.At)
                <= ChargingLimits.Scaled(EmspLimits.ChargingFor, state.Clock.Factor);
        }
    }

    private async Task SubmitAsync(Watched watched, ExtendLeg more, CancellationToken ct)
    {
        SubmitResult result =
            await _submitter.SubmitAsync($"{more.Leg}", more, ct).ConfigureAwait(false);
        watched.RetryAt = wall.GetUtcNow() + result.RetryIn;
        if (result is { WasSent: true, Outcome: not { IsApplied: true } })
        {
            LogRejected(emsp.Logger, more.Leg, result.End.Why);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot extend leg {Leg} to charge until full, so it may stop as planned: {Why}")]
    private static partial void LogRejected(ILogger logger, LegId leg, string? why);

    private sealed class Watched
    {
        private long _energyWh;

        public Task Submitted { get; set; } = Task.CompletedTask;

        public DateTimeOffset RetryAt { get; set; }

        /// <summary>The time of the newest reading.</summary>
        public Timestamp At { get; private set; }

        /// <summary>Whether the car drew power at the newest reading.</summary>
        public bool HasPower { get; private set; }

        public void Observe(Timestamp at, long energyWh, int? powerW)
        {
            if (at > At || (at == At && powerW is not null))
            {
                HasPower = powerW is null ? energyWh > _energyWh : powerW > 0;
                (At, _energyWh) = (at, energyWh);
            }
        }
    }
}
