using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Periods that end by themselves, where the rules name a length: at each multiple of it since
/// 1970, so that days end at midnight UTC whoever closed one by hand between. A period in which
/// nothing waits for netting goes on.
/// </summary>
internal static class PeriodSchedule
{
    /// <summary>The one subject of its kind of deadline: whichever period is open then.</summary>
    private const string Subject = "open";

    /// <summary>
    /// Once at the end of a block: what waits for netting has a time, and without it there is none:
    /// nothing would come of it, and a block without entries is never decided.
    /// </summary>
    public static void Run(Working state)
    {
        UndatedCdrs.Schedule(state);
        if (state.Rules.PeriodMs is not { } length)
        {
            return;
        }

        if (!Waits(state))
        {
            Forget(state);
        }
        else if (Deadlines.Find(state, DeadlineKind.PeriodEnd, Subject) is null
            && DueCdrs.OpenNumber(state) is var open and < LedgerLimits.PeriodMax)
        {
            Timestamp next = new(((state.Time.UnixMs / length) + 1) * length);
            Timestamp soonest = PeriodRules.ClosableFrom(state, open);
            Set(state, next > soonest ? next : soonest);
        }
    }

    /// <summary>A period was closed, or the rules have changed: the time is set anew.</summary>
    public static void Forget(Working state) =>
        Deadlines.Clear(state, DeadlineKind.PeriodEnd, Subject);

    /// <summary>The time has come; a period that is still netted goes first.</summary>
    public static void End(Working state)
    {
        if (!Waits(state))
        {
            return;
        }

        Period open = state.Periods.Get(DueCdrs.OpenNumber(state));
        if (PeriodClosing.RefuseWhileNetted(state, open.Number - 1) is not null)
        {
            // A parked step does not finish soon, and asking in every block would make blocks.
            bool isParked = ParkedWork.Has(state, TimerWork.Of(new DeadlineSubject(
                DeadlineKind.PeriodNetting, PeriodClosing.IdOf(open.Number - 1))));
            if (!isParked)
            {
                Set(state, state.Time);
            }
        }
        else if (PeriodRules.ClosableFrom(state, open.Number) is var from && state.Time < from)
        {
            Set(state, from);
        }
        else if (open.Number < LedgerLimits.PeriodMax)
        {
            PeriodClosing.Begin(state, open);
        }
    }

    private static bool Waits(Working state) =>
        !state.Of(Tables.DueDebts).Rows.IsEmpty
        || !state.Of(Tables.AcceptedCdrs).Rows.IsEmpty
        || !state.Of(Tables.OpenPenalties).Rows.IsEmpty
        || !state.Of(Tables.OpenCredits).Rows.IsEmpty;

    private static void Set(Working state, Timestamp at) =>
        Deadlines.Set(state, DeadlineKind.PeriodEnd, Subject, at);
}
