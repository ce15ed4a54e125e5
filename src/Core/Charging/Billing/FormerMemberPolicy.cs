using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// Finds the sessions that are stuck because their CPO or eMSP is no longer a member. Calls between
/// the two have then ended, so no voucher is signed or raised.
/// </summary>
public static class FormerMemberPolicy
{
    /// <summary>Returns the one of two different companies that is a former member.</summary>
    public static CompanyId? FindFormer(LedgerState state, CompanyId self, CompanyId? partner)
    {
        if (partner is not { } other || other == self)
        {
            return null;
        }

        if (state.Parties.ContainsKey(self))
        {
            return self;
        }

        return state.Parties.ContainsKey(other) ? other : null;
    }

    /// <summary>Returns why an ended session must wait for a readmission, or null.</summary>
    public static string? WhyStuck(
        LedgerState state, CompanyId cpo, CpoSession session, Timestamp wallNow, Timestamp now)
    {
        if (FindFormer(state, cpo, session.Home) is not { } former
            || session is not { State: CpoState.Reporting, IsBillable: true })
        {
            return null;
        }

        bool lacksVoucher = session.Grant is { Alias: not null, Voucher: null };
        bool lacksCap = session.Cost?.Amount > session.Voucher?.Cap.Amount
            && !BillingPolicy.MaySubmit(state, session, wallNow, now);
        return lacksVoucher || lacksCap
            ? $"{former} is no longer a member. Unless it returns, write the session off and "
                + $"invoice {session.Home} directly"
            : null;
    }
}
