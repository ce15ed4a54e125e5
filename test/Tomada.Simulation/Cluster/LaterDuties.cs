using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Consensus;

namespace Tomada.Simulation.Cluster;

/// <summary>Sessions as stations sign them and owners bring them.</summary>
internal static class ChargingDuties
{
    private const int StartAfterMs = 10_000;
    private const int ReadAfterMs = 50_000;
    private const int EndAfterMs = 90_000;
    private const long FirstMeterWh = 1_000_000;

    public static IEnumerable<Duty> Of(HandlerView view)
    {
        foreach (Trip trip in view.State.Trips.Values)
        {
            if (trip.State != TripState.Confirmed)
            {
                continue;
            }

            bool isMain = TripDuties.MainOf(view.State)?.Id == trip.Id;
            foreach (Leg leg in trip.Legs)
            {
                if (leg.Owner == view.Self && OfLeg(view, trip, leg, isMain) is { } duty)
                {
                    yield return duty;
                }
            }
        }
    }

    private static Duty? OfLeg(HandlerView view, Trip trip, Leg leg, bool isMain)
    {
        SessionId id = new(new LegId(trip.Id, leg.Number), 1);
        Timestamp from = leg.Request.Window.From;
        long passedMs = view.Now.UnixMs - from.UnixMs;
        if (leg.State == LegState.Confirmed && isMain && leg.Number == view.Plan.BrokenLeg)
        {
            return Break(trip, leg, id.Leg, view.State.Network);
        }

        if (leg.State == LegState.Confirmed)
        {
            bool comes = !isMain || leg.Number != view.Plan.NoShowLeg;
            return comes && passedMs >= StartAfterMs ? Start(view, trip, leg, id) : null;
        }

        if (leg.State != LegState.Charging
            || !view.State.Sessions.TryGetValue(id, out Session? session))
        {
            return null;
        }

        if (session.LastSequence == 0)
        {
            return passedMs >= ReadAfterMs ? Read(view, leg, id) : null;
        }

        bool ends = !isMain || leg.Number != view.Plan.UnendedLeg;
        return ends && passedMs >= EndAfterMs ? End(view, leg, id) : null;
    }

    // The odd legs' stations can still sign.
    private static Duty Break(Trip trip, Leg leg, LegId id, Digest network)
    {
        bool signs = leg.Number % 2 == 1;
        LegBreak said = new(
            id, leg.Request.Evse,
            signs ? BreakReason.Faulted : BreakReason.StationUnreachable, trip.ProposedAt);
        return new Duty($"break {id}", new BreakLeg(
            said, signs ? Sign(leg, said.SignedMessage(network)) : null));
    }

    private static Duty Start(HandlerView view, Trip trip, Leg leg, SessionId id)
    {
        SessionStart start = new(
            id, leg.Request.Evse, TripDuties.SecretOf(trip.Driver, leg.Number),
            At(leg, StartAfterMs), FirstMeterWh);
        return new Duty($"start {id}", new StartSession(
            start, Sign(leg, start.SignedMessage(view.State.Network))));
    }

    private static Duty Read(HandlerView view, Leg leg, SessionId id)
    {
        MeterReading reading = new(id, 1, At(leg, ReadAfterMs), FirstMeterWh + 9_000);
        return new Duty($"read {id}", new ReportMeter(
            reading, Sign(leg, reading.SignedMessage(view.State.Network))));
    }

    private static Duty End(HandlerView view, Leg leg, SessionId id)
    {
        SessionEnd end = new(
            id, 2, At(leg, EndAfterMs), FirstMeterWh + 17_000 + leg.Number, EndReason.Complete);
        return new Duty($"end {id}", new EndSession(
            end, Sign(leg, end.SignedMessage(view.State.Network))));
    }

    private static Timestamp At(Leg leg, int afterMs) =>
        new(leg.Request.Window.From.UnixMs + afterMs);

    private static byte[] Sign(Leg leg, byte[] message) => StandInSignatures.SignerOf(
        ClusterCompanies.StationKey(leg.Request.Evse))(message);
}

/// <summary>CDRs, the period and its payments.</summary>
internal static class ClearingDuties
{
    public static IEnumerable<Duty> Of(HandlerView view)
    {
        IEnumerable<Duty> own = Cdrs(view).Concat(Closing(view)).Concat(PaymentDuties.Of(view));
        return view.Plan.Money is { } money ? DisputeDuties.Of(view, money).Concat(own) : own;
    }

    private static IEnumerable<Duty> Cdrs(HandlerView view)
    {
        foreach (Cdr cdr in view.State.Cdrs.Values)
        {
            if (cdr.Home != view.Self
                || (view.Plan.Money is { } money && DisputeDuties.Disputes(money, cdr)))
            {
                continue;
            }

            if (cdr.State == CdrState.Issued)
            {
                yield return new Duty(
                    $"acknowledge {cdr.Session}", new AcknowledgeCdr(cdr.Session));
            }
            else if (cdr.State == CdrState.Acknowledged && !view.Plan.IsHomeSilent)
            {
                yield return new Duty($"accept {cdr.Session}", new AcceptCdr(cdr.Session));
            }
        }
    }

    private static IEnumerable<Duty> Closing(HandlerView view)
    {
        if (!view.State.Periods.TryGetValue(1, out Period? period))
        {
            yield break;
        }

        if (period.State == PeriodState.Open && view.Self == view.Home && IsReady(view.State))
        {
            yield return new Duty("close", new ClosePeriod(1));
        }
    }

    private static bool IsReady(LedgerState state) =>
        TripDuties.MainOf(state) is { State: TripState.Completed or TripState.Partial }
        && !state.Trips.Values.Any(Duties.IsRunning)
        && state.Cdrs.Values.All(
            cdr => cdr.State is CdrState.Accepted or CdrState.Settled or CdrState.Credited);
}

/// <summary>In a simulated network the members speed the clock up while a trip is driven.</summary>
internal static class RulesDuties
{
    public static IEnumerable<Duty> Of(HandlerView view)
    {
        bool drives = view.State.Trips.Values.Any(trip => trip.State == TripState.Confirmed);
        int wanted = drives && view.Plan.IsSimulated ? view.Plan.FastFactor : 1;
        Rules rules = view.State.Rules with
        {
            Version = view.State.Rules.Version + 1,
            ClockFactor = wanted,
        };
        if (wanted != view.State.Clock.Factor
            && view.State.RulesVotes.GetValueOrDefault(view.Self) != rules)
        {
            yield return new Duty($"rules {rules.Version} {wanted}", new SetRules(rules));
        }
    }
}
