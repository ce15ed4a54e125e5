using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Keeps accounts and indexes in step with disputes. A netted period never changes, so each later
/// change of a dispute is netted as a difference.
/// </summary>
internal static class DisputeBooks
{
    /// <summary>Stores a new or changed dispute. What was netted before is kept.</summary>
    public static void Put(Working state, Dispute dispute)
    {
        if (state.Of(Tables.Disputes).TryGet(dispute.Session, out Dispute? before))
        {
            dispute = Continue(before, dispute);
            Count(state, before, -1);
        }

        state.Of(Tables.Disputes).Put(dispute.Session, dispute);
        Count(state, dispute, 1);
        if (dispute.AwaitsNetting)
        {
            state.Of(Tables.OpenCredits).Put(dispute.Session, true);
        }
        else
        {
            state.Of(Tables.OpenCredits).Remove(dispute.Session);
        }
    }

    /// <summary>Returns whether no further change of the charge can be netted.</summary>
    public static bool IsFull(Dispute dispute) =>
        dispute.Earlier?.Length >= ClearingLimits.NettedChangesMax;

    /// <summary>
    /// Makes more of a suspended charge ready for netting. An amount below zero takes it back.
    /// </summary>
    public static void Release(Working state, Dispute dispute, long amount)
    {
        Claim claim = new(
            dispute.Debtor, dispute.Creditor, dispute.Total with { Amount = Math.Abs(amount) });
        if (amount > 0)
        {
            Charge.Move(state, claim, AccountKind.Suspense, AccountKind.Clearing);
        }
        else if (amount < 0)
        {
            Charge.Move(state, claim, AccountKind.Clearing, AccountKind.Suspense);
        }
    }

    /// <summary>Reverses an amount in the account where it stands, and posts what remains owed.
    /// </summary>
    public static void PostCredit(Working state, Dispute dispute, Money reversed, AccountKind kind)
    {
        ImmutableArray<Posting> credit =
        [
            new Posting(
                Books.Of(dispute.Debtor, kind, reversed),
                Books.Of(dispute.Creditor, kind, reversed),
                reversed),
        ];
        state.Post(dispute.Admitted.Amount == 0 ? credit : credit.Add(new Posting(
            Books.Of(dispute.Creditor, AccountKind.Clearing, reversed),
            Books.Of(dispute.Debtor, AccountKind.Clearing, reversed),
            dispute.Admitted)));
    }

    /// <summary>
    /// Returns what the dispute adds to the debts. A suspended charge counts in full, so the part
    /// of it that was netted is subtracted here.
    /// </summary>
    public static Claim DebtOf(Dispute dispute)
    {
        if (dispute.Suspends)
        {
            long netted = dispute.SettledIn is null ? dispute.NettedBefore : dispute.Level;
            return new(dispute.Debtor, dispute.Creditor, dispute.Total with { Amount = -netted });
        }

        return dispute.AwaitsNetting
            ? dispute.Claim
            : dispute.Claim with { Amount = dispute.Total with { Amount = 0 } };
    }

    public static DebtorId PartiesOf(Dispute dispute) => new(dispute.Creditor, dispute.Debtor);

    public static IEnumerable<KeyValuePair<DebtorId, long>> DeriveOpen(StateRows rows) => Sums.Of(
        from dispute in rows.Of(Tables.Disputes).Values
        where dispute.IsOpen && !dispute.IsProven
        select (PartiesOf(dispute), 1L));

    public static IEnumerable<KeyValuePair<DebtId, long>> DeriveDisputed(StateRows rows) => Sums.Of(
        from dispute in rows.Of(Tables.Disputes).Values
        where dispute.IsOpen
        select (DebtIdOf(dispute), DisputedPart(dispute)));

    public static IEnumerable<KeyValuePair<DebtId, long>> DeriveReversals(StateRows rows) =>
        Sums.Of(
            from dispute in rows.Of(Tables.Disputes).Values
            where dispute.AwaitsReversal
            select (DebtIdOf(dispute), dispute.Claim.Amount.Amount));

    /// <summary>Marks the newest change of a dispute as netted.</summary>
    public static void Settle(Working state, Dispute dispute, int period)
    {
        CountReversal(state, dispute, -1);
        state.Of(Tables.Disputes).Put(dispute.Session, dispute with { SettledIn = period });
        state.Of(Tables.OpenCredits).Remove(dispute.Session);
    }

    private static void CountReversal(Working state, Dispute dispute, int sign)
    {
        if (dispute.AwaitsReversal)
        {
            Sums.Add(
                state.Of(Tables.Reversals), DebtIdOf(dispute), sign * dispute.Claim.Amount.Amount);
        }
    }

    private static Dispute Continue(Dispute before, Dispute now)
    {
        if (before.SettledIn is not { } period || before.Contribution == now.Contribution)
        {
            return now with { Earlier = before.Earlier, SettledIn = before.SettledIn };
        }

        NettedChange netted =
            new(period, before.NettedBefore, before.Level, before.EndedAt ?? before.At);
        return now with { Earlier = (before.Earlier ?? []).Add(netted), SettledIn = null };
    }

    private static void Count(Working state, Dispute dispute, int sign)
    {
        Claim debt = DebtOf(dispute);
        Debts.Add(state, sign > 0 ? debt : debt with { Amount = -debt.Amount });
        CountReversal(state, dispute, sign);
        if (dispute.IsOpen)
        {
            Obligations.Count(state, PartiesOf(dispute), sign);
            Sums.Add(
                state.Of(Tables.OpenDisputes), PartiesOf(dispute), dispute.IsProven ? 0 : sign);
            Sums.Add(state.Of(Tables.Disputed), DebtIdOf(dispute), sign * DisputedPart(dispute));
        }
    }

    private static DebtId DebtIdOf(Dispute dispute) =>
        new(PartiesOf(dispute), dispute.Total.Currency);

    private static long DisputedPart(Dispute dispute) =>
        (dispute.Lowered ?? dispute.Total).Amount - dispute.Admitted.Amount;
}
