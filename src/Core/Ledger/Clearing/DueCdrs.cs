using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>Some CDRs together.</summary>
/// <param name="Cdrs">How many, including those that move no money.</param>
/// <param name="Amount">Their sum in minor units.</param>
/// <param name="Moved">The part of the sum that moves between two companies.</param>
public readonly record struct CdrSum(int Cdrs, long Amount, long Moved)
{
    public static Codec<CdrSum> Codec { get; } = RecordCodec<CdrSum>.Part()
        .Field(1, "cdrs", x => x.Cdrs, Codecs.Int(1, int.MaxValue))
        .Field(2, "amount", x => x.Amount, Codecs.Long(0, long.MaxValue))
        .Field(3, "moved", x => x.Moved, Codecs.Long(0, Money.AmountMax));

    /// <summary>With so many more CDRs of that claim; fewer when below zero.</summary>
    internal CdrSum Plus(int more, Claim claim)
    {
        long amount = more * claim.Amount.Amount;
        return new(Cdrs + more, Amount + amount, Moved + (claim.MovesMoney ? amount : 0));
    }

    internal CdrSum Plus(CdrSum other) =>
        new(Cdrs + other.Cdrs, Amount + other.Amount, Moved + other.Moved);
}

/// <summary>
/// The CDRs that name the open period. Each is added to its sums when it is accepted, so the
/// cut-off nets sums and touches no CDR, however many there are.
/// </summary>
internal static class DueCdrs
{
    public static int OpenNumber(Working state) =>
        state.Of(Tables.OpenPeriod).Get(Tables.OnlyRow);

    /// <summary>The period that will net the claim; null when the open one has no room.</summary>
    public static int? Add(Working state, Claim claim)
    {
        bool fits = state.Edition.NetsOnlyWhatMoves
            ? FitsSums(state, claim) && FitsPositions(state, claim)
            : Fits(state.Of(Tables.DuePositions), claim);
        if (!fits)
        {
            return null;
        }

        Change(state, claim, 1);
        return OpenNumber(state);
    }

    public static void Remove(Working state, Claim claim) => Change(state, claim, -1);

    /// <summary>At the cut-off: all of them as one claim for each debtor and creditor.</summary>
    public static ImmutableArray<Claim> Take(Working state)
    {
        ImmutableArray<Claim> claims = [.. Claims(state.Of(Tables.DueDebts).Rows)];
        Clear(state.Of(Tables.DueDebts));
        Clear(state.Of(Tables.DuePositions));
        return claims;
    }

    public static IEnumerable<Claim> Claims(IEnumerable<KeyValuePair<DebtId, CdrSum>> sums) =>
        sums.Select(ClaimOf);

    public static Claim ClaimOf(KeyValuePair<DebtId, CdrSum> sum) => new(
        sum.Key.Between.Debtor,
        sum.Key.Between.Creditor,
        new Money(sum.Value.Amount, sum.Key.Currency));

    /// <summary>The clearing accounts that get a position by the claim.</summary>
    public static AccountId[] PositionsOf(Claim claim)
    {
        AccountId debtor = Books.Of(claim.Debtor, AccountKind.Clearing, claim.Amount);
        return claim.Debtor == claim.Creditor
            ? [debtor]
            : [debtor, debtor with { Company = claim.Creditor }];
    }

    // What a company owes and is owed fit Money together, so its position does whichever of the
    // CDRs a dispute takes out again.
    private static bool Fits(WorkingTable<AccountId, CdrSum> positions, Claim claim)
    {
        int more = 0;
        foreach (AccountId id in PositionsOf(claim))
        {
            more += positions.TryGet(id, out CdrSum sum) ? 0 : 1;
            if (sum.Plus(1, claim).Amount > Money.AmountMax)
            {
                return false;
            }
        }

        return more == 0 || positions.Rows.Count + more <= LedgerLimits.PeriodPositionsMax;
    }

    // Bounds the work of the cut-off, and keeps room for claims that move money.
    private static bool FitsSums(Working state, Claim claim)
    {
        WorkingTable<DebtId, CdrSum> sums = state.Of(Tables.DueDebts);
        if (sums.TryGet(Debts.IdOf(claim), out CdrSum sum))
        {
            return sum.Plus(1, claim).Amount <= Money.AmountMax;
        }

        int most = state.Edition.ArchivesRecords
            ? ClearingLimits.DueSumsMax
            : ClearingLimits.EarlierDueSumsMax;
        return sums.Rows.Count < (claim.MovesMoney ? most : most / 2);
    }

    private static bool FitsPositions(Working state, Claim claim)
    {
        if (!claim.MovesMoney)
        {
            return true;
        }

        WorkingTable<AccountId, CdrSum> positions = state.Of(Tables.DuePositions);
        positions.TryGet(Books.Of(claim.Debtor, AccountKind.Clearing, claim.Amount), out var from);
        positions.TryGet(Books.Of(claim.Creditor, AccountKind.Clearing, claim.Amount), out var to);
        if (Math.Max(from.Moved, to.Moved) + claim.Amount.Amount > Money.AmountMax)
        {
            return false;
        }

        if (from.Moved > 0 && to.Moved > 0)
        {
            return true;
        }

        state.Work.Add(positions.Rows.Count / 4);
        CompanyId[] taken =
        [
            .. positions.Rows.Where(row => row.Value.Moved > 0).Select(row => row.Key.Company),
            .. from.Moved > 0 ? [] : new[] { claim.Debtor },
            .. to.Moved > 0 ? [] : new[] { claim.Creditor },
        ];
        return taken.Length <= LedgerLimits.PeriodPositionsMax
            && taken.Count(each => each == claim.Debtor) <= ClearingLimits.DueCurrenciesMax
            && taken.Count(each => each == claim.Creditor) <= ClearingLimits.DueCurrenciesMax;
    }

    private static void Change(Working state, Claim claim, int more)
    {
        Change(state.Of(Tables.DueDebts), Debts.IdOf(claim), claim, more);
        foreach (AccountId id in PositionsOf(claim))
        {
            Change(state.Of(Tables.DuePositions), id, claim, more);
        }
    }

    public static void Change<TKey>(
        WorkingTable<TKey, CdrSum> sums, TKey key, Claim claim, int more)
        where TKey : notnull
    {
        sums.TryGet(key, out CdrSum before);
        CdrSum now = before.Plus(more, claim);
        Invariant.Require(now is { Cdrs: >= 0, Amount: >= 0 }, "I5 a CDR leaves its period once");
        if (now == default)
        {
            sums.Remove(key);
        }
        else
        {
            sums.Put(key, now);
        }
    }

    private static void Clear<TKey>(WorkingTable<TKey, CdrSum> sums)
        where TKey : notnull
    {
        foreach (TKey key in sums.Rows.Keys)
        {
            sums.Remove(key);
        }
    }
}
