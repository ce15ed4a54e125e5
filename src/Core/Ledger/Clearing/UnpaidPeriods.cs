using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// Finds a company's open payments without reading the periods that only others have not paid.
/// </summary>
internal static class UnpaidPeriods
{
    /// <summary>Payments that are searched in one step of work.</summary>
    private const int PaymentsPerStep = 16;

    public static Codec<ImmutableArray<int>> RowCodec { get; } =
        Codecs.List(Codecs.Int(1, LedgerLimits.PeriodMax), 1, LedgerLimits.PeriodMax);

    /// <summary>Lists the periods in which a company still has to pay, oldest first.</summary>
    public static IEnumerable<Period> Of(Working state, CompanyId debtor) =>
        NumbersOf(state, debtor).Select(state.Periods.Get);

    /// <summary>Lists the oldest unpaid period of each debtor, then the next of each, and so on.
    /// </summary>
    public static IEnumerable<Period> InTurns(Working state, IEnumerable<CompanyId> debtors) =>
        InTurns([.. debtors.Select(each => NumbersOf(state, each))])
            .Distinct()
            .Select(state.Periods.Get);

    public static IEnumerable<int> InTurns(List<ImmutableArray<int>> lists)
    {
        for (int turn = 0; lists.Count > 0; turn++)
        {
            lists = lists.FindAll(each => each.Length > turn);
            foreach (ImmutableArray<int> each in lists)
            {
                yield return each[turn];
            }
        }
    }

    public static int CountOf(Working state, CompanyId debtor) => NumbersOf(state, debtor).Length;

    /// <summary>Lists a company's open payments in one period and currency.</summary>
    public static IEnumerable<Payment> PaymentsOf(
        Working state, Period period, CompanyId debtor, Currency currency)
    {
        state.Work.Add(1 + (period.Payments.Length / PaymentsPerStep));
        return period.Payments.Where(
            each => each.IsOpen && each.From == debtor && each.Amount.Currency == currency);
    }

    /// <summary>Updates the index for a period that is about to be stored.</summary>
    public static void Update(Working state, Period period)
    {
        CompanyId[] before = DebtorsOf(state.Periods.Get(period.Number));
        CompanyId[] now = DebtorsOf(period);
        foreach (CompanyId debtor in now.Except(before))
        {
            Put(state, debtor, NumbersOf(state, debtor).Add(period.Number).Sort());
        }

        foreach (CompanyId debtor in before.Except(now))
        {
            Put(state, debtor, NumbersOf(state, debtor).Remove(period.Number));
        }
    }

    public static IEnumerable<KeyValuePair<CompanyId, ImmutableArray<int>>> Derive(
        StateRows rows) =>
        from period in rows.Of(Tables.Periods).Values
        from debtor in DebtorsOf(period)
        group period.Number by debtor into numbers
        select KeyValuePair.Create(numbers.Key, numbers.ToImmutableArray());

    private static CompanyId[] DebtorsOf(Period period) =>
        [.. period.Payments.Where(each => each.IsOpen).Select(each => each.From).Distinct()];

    private static ImmutableArray<int> NumbersOf(Working state, CompanyId debtor) =>
        state.Of(Tables.UnpaidPeriods).TryGet(debtor, out var numbers) ? numbers : [];

    private static void Put(Working state, CompanyId debtor, ImmutableArray<int> numbers)
    {
        if (numbers.IsEmpty)
        {
            state.Of(Tables.UnpaidPeriods).Remove(debtor);
        }
        else
        {
            state.Of(Tables.UnpaidPeriods).Put(debtor, numbers);
        }
    }
}
