using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// How much one company may come to owe another. A creditor that set a limit for a debtor is bound
/// by that one alone; everywhere else the rules' limit bounds what the debtor owes to all together.
/// </summary>
public static class CreditRules
{
    /// <summary>The limit that the creditor has set; null when the rules' counts.</summary>
    public static Money? LimitOf(LedgerState state, DebtId debt) =>
        state.Of(Tables.CreditLimits).TryGetValue(debt.Between, out CreditLimits? limits)
            ? limits.In(debt.Currency)
            : null;

    /// <summary>What the debtor owes the creditor, holds included, in minor units.</summary>
    public static long OwedIn(LedgerState state, DebtId debt)
    {
        if (state.Edition.CountsCreditByCreditor)
        {
            return CreditUse.Of(new Working(state, state.Time), debt);
        }

        return state.Of(Tables.Debts).TryGetValue(debt, out long owed) ? owed : 0;
    }

    internal static Outcome Apply(
        Working state, TransactionContext context, SetCreditLimit body)
    {
        if (body.Debtor == context.Sender)
        {
            return Outcome.Refused(ReasonCode.DebtorIsCreditor, body.Debtor);
        }

        if (!state.Members.Contains(body.Debtor))
        {
            return Outcome.Refused(ReasonCode.NotMember, body.Debtor);
        }

        DebtId debt = new(new DebtorId(context.Sender, body.Debtor), body.Currency);
        Money[] others = state.Of(Tables.CreditLimits).TryGet(debt.Between, out CreditLimits? old)
            ? [.. old.Limits.Where(limit => limit.Currency != body.Currency)]
            : [];
        if (body.Limit is not { } most)
        {
            Put(state, debt.Between, [.. others]);
            return Outcome.Applied;
        }

        if (others.Length == LedgerLimits.LimitCurrenciesMax)
        {
            return Outcome.Refused(
                ReasonCode.LimitCurrenciesExceeded, body.Debtor, others.Length);
        }

        Money set = new(most, body.Currency);
        Put(state, debt.Between, [.. others.Append(set).OrderBy(limit => limit.Currency)]);
        long owed = CreditUse.Of(state, debt);
        if (IsNear(owed, set))
        {
            state.Emit(new CreditNearLimit(context.Sender, body.Debtor, owed, set));
        }

        return Outcome.Applied;
    }

    /// <summary>Why the home company gets no credit for the legs; null when it does.</summary>
    internal static Outcome? Refuse(
        Working state, CompanyId home, ImmutableArray<LegRequest> legs) =>
        Refuse(state, home, legs.Select(leg => Debts.OfHold(home, leg)).ToArray());

    /// <summary>Returns why the debtor gets no credit for one more claim, or null.</summary>
    internal static Outcome? Refuse(Working state, Claim claim) =>
        Refuse(state, claim.Debtor, new[] { claim });

    private static Outcome? Refuse(Working state, CompanyId home, Claim[] claims)
    {
        if (PaymentWindow.Refuse(state, home, claims) is { } late)
        {
            return late;
        }

        foreach (IGrouping<Currency, Claim> inCurrency
            in claims.GroupBy(claim => claim.Amount.Currency))
        {
            long byRules = 0;
            List<CompanyId> creditors = [];
            foreach ((DebtId debt, long asked) in Asked(inCurrency))
            {
                if (state.Edition.ExemptsOwnHolds && debt.Between.Creditor == home)
                {
                    continue;
                }

                if (Find(state, debt) is not { } limit)
                {
                    creditors.Add(debt.Between.Creditor);
                    byRules += asked;
                }
                else if (CreditUse.Of(state, debt) is var owed
                    && (owed + asked > limit.Amount || IsBarred(state, limit)))
                {
                    return Outcome.Refused(
                        ReasonCode.CreditorLimitExceeded,
                        debt.Between.Creditor,
                        home,
                        limit,
                        new Money(owed, debt.Currency),
                        new Money(asked, debt.Currency));
                }
            }

            if (creditors.Count > 0
                && RefuseByRules(state, home, new Money(byRules, inCurrency.Key), creditors)
                    is { } refusal)
            {
                return refusal;
            }
        }

        return state.Edition.BoundsDebts ? DebtBounds.Refuse(state, Asked(claims)) : null;
    }

    /// <summary>Tells creditor and debtor when the trip's holds have come near a limit.</summary>
    internal static void TellIfNear(Working state, Trip trip)
    {
        foreach ((DebtId debt, long asked) in Asked(
            trip.Legs.Select(leg => Debts.OfHold(trip.Home, leg.Request))))
        {
            TellIfNear(state, debt, asked);
        }
    }

    /// <summary>Warns both companies if the amount just added brings a debt near its limit.
    /// </summary>
    internal static void TellIfNear(Working state, DebtId debt, long added)
    {
        if (Find(state, debt) is { } limit
            && CreditUse.Of(state, debt) is var owed
            && IsNear(owed, limit) && !IsNear(owed - added, limit))
        {
            state.Emit(new CreditNearLimit(
                debt.Between.Creditor, debt.Between.Debtor, owed, limit));
        }
    }

    /// <summary>A company is a member no more: it gives and gets no credit.</summary>
    internal static void Forget(Working state, CompanyId company)
    {
        state.Work.Add(state.Of(Tables.CreditLimits).Rows.Count / 4);
        foreach (DebtorId id in state.Of(Tables.CreditLimits).Rows.Keys
            .Where(each => each.Creditor == company || each.Debtor == company))
        {
            state.Of(Tables.CreditLimits).Remove(id);
        }
    }

    // A leg of one Wh costs nothing, so a limit on amounts alone would not keep it out.
    private static bool IsBarred(Working state, Money limit) =>
        state.Edition.FreesBlockedEvses && limit.Amount == 0;

    private static Outcome? RefuseByRules(
        Working state, CompanyId home, Money asked, List<CompanyId> creditors)
    {
        Money limit = new(state.Rules.CreditLimit, asked.Currency);
        Money exposure = ClearingRules.Exposure(state, home, asked.Currency);

        // Both sums bound what creditors without a limit can lose. The second takes more work.
        if (state.Edition.CountsCreditByCreditor && exposure.Amount + asked.Amount > limit.Amount)
        {
            long used = CreditUse.OfNetworkLimit(state, home, asked.Currency, creditors);
            exposure = exposure with { Amount = Math.Min(exposure.Amount, used) };
        }

        return exposure.Amount + asked.Amount > limit.Amount
            ? Outcome.Refused(ReasonCode.CreditExceeded, home, exposure, asked, limit)
            : null;
    }

    private static IEnumerable<(DebtId Debt, long Asked)> Asked(IEnumerable<Claim> claims) => claims
        .GroupBy(Debts.IdOf, claim => claim.Amount.Amount)
        .Select(debt => (debt.Key, debt.Sum()));

    /// <summary>Whether both companies are told of a limit.</summary>
    public static bool IsNear(long owed, Money limit) =>
        (Int128)owed * 1_000 >= (Int128)limit.Amount * LedgerLimits.NearLimitPermille;

    internal static Money? Find(Working state, DebtId debt) =>
        state.Of(Tables.CreditLimits).TryGet(debt.Between, out CreditLimits? limits)
            ? limits.In(debt.Currency)
            : null;

    private static void Put(Working state, DebtorId id, ImmutableArray<Money> limits)
    {
        if (limits.IsEmpty)
        {
            state.Of(Tables.CreditLimits).Remove(id);
        }
        else
        {
            state.Of(Tables.CreditLimits).Put(id, new CreditLimits(limits));
        }
    }
}
