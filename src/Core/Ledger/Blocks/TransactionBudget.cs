using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Decides how many transactions fit into a block by their work. The first steps go to whoever
/// comes first in the block's order. The rest is reserved in equal shares, so that one member's
/// costly transactions cannot keep the others out.
/// </summary>
internal sealed class TransactionBudget(Working state)
{
    private readonly Dictionary<CompanyId, long> _used = [];
    private readonly Dictionary<CompanyId, int> _transactions = [];
    private readonly HashSet<Digest> _sharedSignatures = [];
    private long _start;

    /// <summary>Whether a transaction had no room.</summary>
    public bool IsFull { get; private set; }

    public bool HasRoomFor(CompanyId company)
    {
        if (state.Edition.LimitsFormerMembers
            && _transactions.GetValueOrDefault(company) >= LedgerLimits.FormerMemberTransactionsMax
            && !state.Members.Contains(company))
        {
            return false;
        }

        if (!state.Edition.BoundsWork || state.Work.Steps < LedgerLimits.SharedStepsMax)
        {
            return true;
        }

        long share = (LedgerLimits.BlockStepsMax - LedgerLimits.SharedStepsMax)
            / state.Members.Rows.Count;
        bool hasRoom = state.Work.Steps < LedgerLimits.BlockStepsMax
            && _used.GetValueOrDefault(company) < share;
        IsFull |= !hasRoom;
        return hasRoom;
    }

    /// <summary>Starts counting for a transaction that enters the block.</summary>
    public void Begin(SignedTransaction transaction)
    {
        CompanyId sender = transaction.Content.Company;
        _transactions[sender] = _transactions.GetValueOrDefault(sender) + 1;
        _start = state.Work.Steps;
        state.Work.BeginUnit();
        state.Work.Add(WorkMeter.StepsOf(transaction));
        if (!transaction.IsSignedWithOthers || _sharedSignatures.Add(transaction.SignatureHash))
        {
            state.Work.Add(WorkMeter.SignatureSteps);
        }
    }

    /// <summary>Charges the sender for all work since <see cref="Begin"/>.</summary>
    public void End(CompanyId sender) =>
        _used[sender] = _used.GetValueOrDefault(sender) + state.Work.Steps - _start;

    /// <summary>Returns a verifier that counts the signatures inside transactions.</summary>
    public VerifySignature Counting(VerifySignature verify) => (key, message, signature) =>
    {
        state.Work.Add(WorkMeter.SignatureSteps);
        return verify(key, message, signature);
    };
}
