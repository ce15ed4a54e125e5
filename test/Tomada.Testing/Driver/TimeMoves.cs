using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Moves that advance the clock or restart a node.</summary>
internal static class TimeMoves
{
    public static void Restart(Turn turn) => turn.Restarts = true;

    public static void ToDeadline(Turn turn) => Onto(turn, _ => true);

    public static void ToPaymentDeadline(Turn turn) => Onto(
        turn, each => each.Kind is DeadlineKind.PeriodPayments or DeadlineKind.PaymentContest);

    /// <summary>Jumps to the next deadline of the subject's trips.</summary>
    public static void ToOwnDeadline(Turn turn)
    {
        Digest driver = turn.Driver;
        string[] trips = [.. turn.State.Trips.Values
            .Where(each => each.Driver == driver).Select(each => each.Id.ToString())];
        Onto(turn, each => trips.Any(id => each.Id.StartsWith(id, StringComparison.Ordinal)));
    }

    public static void ToWindow(Turn turn)
    {
        foreach (TripLeg leg in turn.PickLeg(LegState.Confirmed))
        {
            turn.AdvanceTo(leg.Request.Window.From.UnixMs + turn.Dice.Of(0, 1, 30_000));
        }
    }

    /// <summary>Jumps to a time at which the rules for a leg change without a deadline.</summary>
    public static void ToLegBoundary(Turn turn)
    {
        foreach (TripLeg leg in turn.PickLeg(LegState.Confirmed, LegState.Charging))
        {
            (long from, long until) =
                (leg.Request.Window.From.UnixMs, leg.Request.Window.Until.UnixMs);
            long noShow = NoShowRules.FreeFrom(leg.Trip, leg.Leg).UnixMs;
            long boundary = turn.Dice.Of(from - turn.State.Rules.LeadMs, from, noShow, until);
            turn.AdvanceTo(boundary + turn.Dice.Int(-1, 1));
        }
    }

    public static void FarAhead(Turn turn) => turn.AdvanceTo(turn.Now.UnixMs + turn.Dice.Of(
        Turn.HourMs, Turn.DayMs, LedgerLimits.EndedStaysMs, 31 * Turn.DayMs, 400 * Turn.DayMs));

    /// <summary>Under a fast clock, a recovery gives a leg more than a year for its report.
    /// </summary>
    public static void YearAhead(Turn turn)
    {
        turn.AdvanceTo(turn.Legs.Max(each => each.Leg.ReportBy?.UnixMs) ?? 0);
        turn.AdvanceTo(turn.In(367 * Turn.DayMs).UnixMs);
    }

    private static void Onto(Turn turn, Func<DeadlineSubject, bool> fits)
    {
        foreach (Deadline next in
            turn.State.Of(Tables.Deadlines).Keys.Where(each => fits(each.Subject)).Take(1))
        {
            long beyond = turn.Dice.Mostly(1, Turn.HourMs, 10 * Turn.DayMs);
            turn.AdvanceTo(next.At.UnixMs + turn.Dice.Of(-1, 0, 0, 1, beyond));
        }
    }
}
