using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Closes periods automatically: at the end of each calendar month if the rules name a time zone,
/// or at each multiple of their period length since 1970. A period with nothing to net stays open.
/// </summary>
public static class PeriodSchedule
{
    /// <summary>The one subject of its kind of deadline: whichever period is open then.</summary>
    private const string Subject = "open";

    /// <summary>Returns the first time after now at which the rules end a period, if any.</summary>
    public static Timestamp? NextEnd(Rules rules, Timestamp now) => rules switch
    {
        _ when MonthZone(rules) is { } zone =>
            CalendarMonths.NextStart(Edition.Of(rules), zone, now),
        { PeriodMs: { } length } => new Timestamp(((now.UnixMs / length) + 1) * length),
        _ => null,
    };

    /// <summary>Returns the time zone in which each month's end closes a period, if any.</summary>
    public static string? MonthZone(Rules rules) =>
        rules.PeriodTimeZone ?? (rules is { MonthEnd: true, PeriodMs: null } ? "UTC" : null);

    /// <summary>
    /// Once at the end of a block: what waits for netting has a time, and without it there is none:
    /// nothing would come of it, and a block without entries is never decided.
    /// </summary>
    internal static void Run(Working state)
    {
        UndatedCdrs.Schedule(state);
        if (state.Rules.PeriodMs is null && MonthZone(state.Rules) is null)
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
            Timestamp next = NextEnd(state.Rules, state.Time)!.Value;
            Timestamp soonest = PeriodRules.ClosableFrom(state, open);
            Set(state, next > soonest ? next : soonest);
        }
    }

    /// <summary>A period was closed, or the rules have changed: the time is set anew.</summary>
    internal static void Forget(Working state) =>
        Deadlines.Clear(state, DeadlineKind.PeriodEnd, Subject);

    /// <summary>The time has come; a period that is still netted goes first.</summary>
    internal static void End(Working state)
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
            PeriodClosing.Begin(state, WithMonth(state, open));
        }
    }

    private static Period WithMonth(Working state, Period open) =>
        state.Rules.PeriodTimeZone is { } zone
            ? open with
            {
                Month = CalendarMonths.LastEnded(state.Edition, zone, state.Time),
                TimeZone = zone,
            }
            : open;

    private static bool Waits(Working state) =>
        !state.Of(Tables.DueDebts).Rows.IsEmpty
        || !state.Of(Tables.OpenPenalties).Rows.IsEmpty
        || DueCredits.IsAnyDue(state);

    private static void Set(Working state, Timestamp at) =>
        Deadlines.Set(state, DeadlineKind.PeriodEnd, Subject, at);
}
