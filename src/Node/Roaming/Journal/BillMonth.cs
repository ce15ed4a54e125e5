using System.Globalization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>A calendar month in the time zone of the network's periods, or else in UTC.</summary>
internal readonly record struct BillMonth(DateOnly First)
{
    private const string Pattern = "yyyy-MM";

    /// <summary>Such as 202701. It stands for a period's number in the invoices of outside eMSPs,
    /// because a period without charges on the ledger never ends.</summary>
    public int Number => (First.Year * 100) + First.Month;

    /// <summary>Returns null for the number of one of the ledger's periods.</summary>
    public static BillMonth? OfNumber(LedgerState state, int number) =>
        number > state.OpenPeriodNumber
        && number / 100 is >= 2000 and < 3000 && number % 100 is >= 1 and <= 12
            ? new BillMonth(new DateOnly(number / 100, number % 100, 1))
            : null;

    public static string ZoneOf(LedgerState state) => state.Rules.PeriodTimeZone ?? "UTC";

    public static BillMonth Of(LedgerState state, Timestamp time) =>
        Parse(CalendarMonths.LastEnded(state.Edition, ZoneOf(state), time)).Plus(1);

    /// <exception cref="FormatException">The text is not a month such as 2026-12 or 202612.
    /// </exception>
    public static BillMonth Parse(string text) =>
        new(DateOnly.ParseExact(text, [Pattern, "yyyyMM"], CultureInfo.InvariantCulture));

    public BillMonth Plus(int months) => new(First.AddMonths(months));

    public Timestamp EndIn(LedgerState state)
    {
        // The middle of a month is in that month in every time zone.
        DateTimeOffset middle = new(First.AddDays(14), default, TimeSpan.Zero);
        return CalendarMonths.NextStart(
            state.Edition, ZoneOf(state), new Timestamp(middle.ToUnixTimeMilliseconds()));
    }

    public override string ToString() => First.ToString(Pattern, CultureInfo.InvariantCulture);
}
