using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Finds a company's offline recovery key in the history of membership changes.</summary>
public static class RecoveryKeyHistory
{
    /// <summary>Returns the recovery key in force; null if the company has none.</summary>
    public static PublicKey? Current(LedgerState state, CompanyId company) =>
        Current(state.MemberHistory.Values, company);

    internal static PublicKey? Current(Working state, CompanyId company) =>
        Current(state.MemberHistory.Rows.Values, company);

    /// <summary>Returns a company's recovery key after a change.</summary>
    public static PublicKey? After(MemberChange change, CompanyId company, PublicKey? before) =>
        change switch
        {
            MemberChange.Rotate { Key: KeyChange.RecoveryKey recovery } rotate
                when rotate.Company == company => recovery.Key,
            // A vote is the remedy for a lost or stolen recovery key, so it removes that key.
            MemberChange.ReplaceKeys { RecoverySignature: null } voted
                when voted.Company == company => null,
            _ => before,
        };

    private static PublicKey? Current(IEnumerable<ConcludedChange> history, CompanyId company) =>
        history.Aggregate((PublicKey?)null, (key, each) => After(each.Change, company, key));
}
