using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>What a company can still dispute, for pages that offer it.</summary>
public static class DisputeOffer
{
    /// <summary>Returns whether the judges decide if the creditor does not respond.</summary>
    public static bool GoesToVote(LedgerState state, Dispute dispute) =>
        DisputeRules.NeedsVote(new Working(state, state.Time), dispute);

    /// <summary>
    /// Whether the company could begin a dispute now: the rules themselves try it, on a copy of the
    /// state that is thrown away.
    /// </summary>
    public static bool Stands(
        LedgerState state, CompanyId company, ChargeId charge, Currency currency)
    {
        if (state.Of(Tables.Disputes).GetValueOrDefault(charge)?.IsOpen == true)
        {
            return false;
        }

        TransactionContext context =
            new(new TransactionId(Digest.Zero), company, (_, _, _) => false);
        DisputeCdr body =
            new(charge, DisputeReason.OtherSide, Digest.Zero, new Money(0, currency));
        return DisputeRules.Apply(new Working(state, state.Time), context, body).IsApplied;
    }
}
