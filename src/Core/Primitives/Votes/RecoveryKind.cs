namespace Tomada.Primitives;

/// <summary>How members continue a ledger that has lost its quorum of voting keys.</summary>
public enum RecoveryKind
{
    /// <summary>
    /// A quorum of the members signed with their identity keys. Every node and auditor accepts it.
    /// </summary>
    Resume = 1,

    /// <summary>
    /// The signatures do not rule out another block at the same height. A node or an auditor
    /// accepts it only if its operator has signed it or accepted its digest.
    /// </summary>
    Break = 2,
}
