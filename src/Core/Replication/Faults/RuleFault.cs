namespace Tomada.Replication;

/// <summary>What a node did about a ledger rule that failed. The names are stable for metrics.
/// </summary>
public enum RuleFaultKind
{
    /// <summary>It set a transaction aside, or left it out of a block.</summary>
    Transaction = 1,

    /// <summary>It proposed or endorsed parking timer work.</summary>
    Parked = 2,

    /// <summary>It rejected a proposal.</summary>
    Proposal = 3,

    /// <summary>It cannot propose any block.</summary>
    Blocked = 4,

    /// <summary>It cannot repeat a decided block, and has stopped following the ledger.</summary>
    Standstill = 5,
}

/// <summary>A failure of the ledger rules, for the log and the metrics.</summary>
/// <param name="Kind">What the node did about it.</param>
/// <param name="Text">For the operator.</param>
/// <param name="Error">What was thrown; null if the rules only had another result.</param>
/// <param name="IsRepeated">Whether a similar fault was reported recently.</param>
public sealed record RuleFault(RuleFaultKind Kind, string Text, Exception? Error, bool IsRepeated)
{
    /// <summary>What clients are told during a standstill; the details are for the operator.
    /// </summary>
    public const string HaltedText =
        "this node has stopped following the ledger because it cannot repeat a decided block";
}
