using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Moves that relocate legs, and report their sessions as a backend does.</summary>
internal static class BackendMoves
{
    /// <summary>Publishes and offers a copy of a leg's EVSE.</summary>
    public static void PublishSpare(Turn turn)
    {
        foreach (PutEvse published in ReservedEvse(turn))
        {
            EvseId spare = LedgerWorld.Evse(published.Evse.Company, turn.Dice.Int(4, 5));
            turn.Send(spare.Company, published with { Evse = spare });
        }
    }

    public static void Relocate(Turn turn)
    {
        foreach (TripLeg leg in Legs(turn, each => each.State == LegState.Confirmed))
        {
            EvseId[] all = [.. turn.State.Evses.Keys, leg.Request.Evse];
            MoveLeg any = new(leg.Id, turn.Dice.Of<EvseId>(all), turn.Dice.Maybe(2, 1));
            turn.Send(
                leg.Leg.Owner,
                turn.Or(LegMoves.Find(turn.State, leg.Id, all, turn.Now) ?? any, any));
        }
    }

    /// <summary>Removes the station key of a leg's EVSE.</summary>
    public static void HandToBackend(Turn turn)
    {
        foreach (PutEvse published in ReservedEvse(turn))
        {
            turn.Send(published.Evse.Company, published with { StationKey = null });
        }
    }

    public static void Use(Turn turn)
    {
        foreach (TripLeg leg in Legs(turn, each => each.State == LegState.Confirmed))
        {
            turn.Send(leg.Leg.Owner, new UseLeg(
                leg.Id, turn.Or(leg.Trip.Driver, Digest.Zero).ToArray(), StartOf(turn, leg)));
        }
    }

    /// <summary>Reports a session, whether or not it has a CDR already.</summary>
    public static void ReportUsed(Turn turn)
    {
        foreach (TripLeg leg in Legs(turn, each => each.ReportBy is not null))
        {
            Timestamp start = StartOf(turn, leg);
            long lengthMs = turn.Dice.Mostly(
                Math.Max(1, leg.Request.Window.Until.UnixMs - start.UnixMs), Turn.DayMs);
            ReportLeg report = LegReports.Report(
                turn.State, leg.Id, VoucherMoves.Periods(turn, start, lengthMs),
                turn.Dice.Any<ChargeWitness>(), turn.Dice.Maybe(3, turn.Dice.Digest()));
            report = report with { Most = VoucherMoves.AnyMost(turn, leg.Request.PriceCap) };
            if (turn.State.Cdrs.ContainsKey(new SessionId(leg.Id, Math.Max(1, leg.Leg.Attempt)))
                && leg.Leg.Attempt < SessionId.AttemptMax
                && turn.Dice.OneIn(2) && turn.State.Edition.CorrectsCharges)
            {
                SessionId next = new(leg.Id, leg.Leg.Attempt + 1);
                report = report with { Session = next, Replaces = true };
            }

            turn.AdvanceTo(report.End.UnixMs);
            turn.Send(leg.Leg.Owner, turn.Or(
                report,
                report with { End = start },
                report with { End = turn.In(Turn.DayMs) },
                report with { Session = new SessionId(leg.Id, turn.Dice.Of(1, 2, 9)) },
                report with { Periods = [new(start, Activity.Reserved, 0)] }));
        }
    }

    public static void RevokeUsed(Turn turn)
    {
        foreach (TripLeg leg in Legs(turn, each => each.ReportBy is not null))
        {
            int attempt = turn.Or(Math.Max(1, leg.Leg.Attempt), 1);
            turn.Send(leg.Leg.Owner, new RevokeCharge(new SessionId(leg.Id, attempt)));
        }
    }

    /// <summary>Advances the clock to the end of a leg's time to report.</summary>
    public static void ToReportEnd(Turn turn)
    {
        foreach (TripLeg leg in Legs(turn, each => each.ReportBy is not null))
        {
            turn.AdvanceTo((leg.Leg.ReportBy?.UnixMs ?? 0) + turn.Dice.Of(-Turn.HourMs, 0, 1));
        }
    }

    private static Timestamp StartOf(Turn turn, TripLeg leg)
    {
        TimeWindow allowed = LegReports.StartWindow(turn.State.Rules, leg.Leg);
        return turn.Or(
            turn.Dice.Mostly(leg.Request.Window.From, allowed.From),
            new Timestamp(allowed.From.UnixMs - 1),
            allowed.Until);
    }

    private static IEnumerable<PutEvse> ReservedEvse(Turn turn) =>
        Legs(turn, each => each.State == LegState.Confirmed)
            .Select(leg => turn.State.Evses.GetValueOrDefault(leg.Request.Evse)?.Published)
            .OfType<PutEvse>();

    private static IEnumerable<TripLeg> Legs(Turn turn, Func<Leg, bool> fits) =>
        StationMoves.Allows(turn, edition => edition.HasBackendEvses)
            ? turn.PickOfTrip(turn.Legs, each => each.Id, each => fits(each.Leg))
            : [];
}
