using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>One company's debts of a period before netting.</summary>
public readonly record struct GrossId(int Period, CompanyId Debtor, Currency Currency)
    : IComparable<GrossId>
{
    public static Codec<GrossId> Codec { get; } = RecordCodec<GrossId>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "debtor", x => x.Debtor, CompanyId.Codec)
        .Field(3, "currency", x => x.Currency, Currency.Codec);

    public int CompareTo(GrossId other)
    {
        int order = Period.CompareTo(other.Period);
        order = order != 0 ? order : Debtor.CompareTo(other.Debtor);
        return order != 0 ? order : Currency.CompareTo(other.Currency);
    }

    public static bool operator <(GrossId left, GrossId right) => left.CompareTo(right) < 0;

    public static bool operator >(GrossId left, GrossId right) => left.CompareTo(right) > 0;

    public static bool operator <=(GrossId left, GrossId right) => left.CompareTo(right) <= 0;

    public static bool operator >=(GrossId left, GrossId right) => left.CompareTo(right) >= 0;
}

/// <summary>What one creditor was owed.</summary>
/// <param name="Creditor">Who.</param>
/// <param name="Amount">In minor units, above zero.</param>
public sealed record GrossDebt(CompanyId Creditor, long Amount)
{
    public static Codec<GrossDebt> Codec { get; } = RecordCodec<GrossDebt>.Part()
        .Field(1, "creditor", x => x.Creditor, CompanyId.Codec)
        .Field(2, "amount", x => x.Amount, Codecs.Long(1, long.MaxValue));
}

/// <summary>
/// Whom a company owed what before a period was netted. A loss returns by it, so it is kept until
/// the period is final: its CDRs may have left the state by then.
/// </summary>
/// <param name="Creditors">Ordered by company.</param>
public sealed record GrossDebts(ImmutableArray<GrossDebt> Creditors)
{
    private static readonly Comparer<GrossDebt> s_byCreditor =
        Comparer<GrossDebt>.Create((one, other) => one.Creditor.CompareTo(other.Creditor));

    public static Codec<GrossDebts> Codec { get; } = RecordCodec<GrossDebts>.Versioned(1)
        .Field(
            1,
            "creditors",
            x => x.Creditors,
            Codecs.List(GrossDebt.Codec, 1, LedgerLimits.PeriodPositionsMax));

    /// <summary>What a period has netted.</summary>
    internal static void Add(Working state, int period, IEnumerable<Claim> claims)
    {
        foreach (var debts in claims
            .Where(claim => claim.Debtor != claim.Creditor && claim.Amount.Amount > 0)
            .GroupBy(claim => new GrossId(period, claim.Debtor, claim.Amount.Currency)))
        {
            Change(state, debts.Key, debts.Select(each => (each.Creditor, each.Amount.Amount)));
        }
    }

    /// <summary>Adds amounts to what each of the creditors is owed; they may be below zero.
    /// </summary>
    internal static void Change(
        Working state, GrossId id, IEnumerable<(CompanyId Creditor, long Amount)> changes)
    {
        SortedDictionary<CompanyId, long> sums = [];
        foreach (GrossDebt each in Of(state, id))
        {
            state.Work.Add(1);
            sums[each.Creditor] = each.Amount;
        }

        foreach ((CompanyId creditor, long amount) in changes)
        {
            sums[creditor] = sums.GetValueOrDefault(creditor) + amount;
        }

        ImmutableArray<GrossDebt> left =
        [
            .. sums.Where(sum => sum.Value != 0).Select(sum => new GrossDebt(sum.Key, sum.Value)),
        ];
        if (left.IsEmpty)
        {
            state.Of(Tables.GrossDebts).Remove(id);
        }
        else
        {
            state.Of(Tables.GrossDebts).Put(id, new GrossDebts(left));
        }
    }

    internal static ImmutableArray<GrossDebt> Of(Working state, GrossId id) =>
        state.Of(Tables.GrossDebts).TryGet(id, out GrossDebts? row) ? row.Creditors : [];

    /// <summary>Returns what one creditor was owed, or zero.</summary>
    internal static long Owed(Working state, GrossId id, CompanyId creditor)
    {
        ImmutableArray<GrossDebt> debts = Of(state, id);
        int at = debts.BinarySearch(new GrossDebt(creditor, 0), s_byCreditor);
        return at < 0 ? 0 : debts[at].Amount;
    }

    /// <summary>
    /// Whom the debtor owed more than they owed it. Whose trade with it was balanced lost nothing
    /// by it, and would else pay for debts that the debtor invented with a friend.
    /// </summary>
    internal static ImmutableArray<GrossDebt> Exposed(Working state, GrossId debtor) =>
    [
        .. from owed in Of(state, debtor)
           let back = Owed(state, debtor with { Debtor = owed.Creditor }, debtor.Debtor)
           where owed.Amount > back
           select owed with { Amount = owed.Amount - back },
    ];

    /// <summary>All is paid. Whoever owed something has a position.</summary>
    internal static void Forget(Working state, Period period)
    {
        foreach (Position each in period.Positions)
        {
            state.Of(Tables.GrossDebts).Remove(
                new GrossId(period.Number, each.Company, each.Net.Currency));
        }
    }
}
