namespace Tomada.Audit;

/// <summary>
/// The class of an audit finding. Its number is the exit code of <c>tomada audit</c>. With several
/// classes, the lowest applies. Numbers are never reused.
/// </summary>
public enum FindingClass
{
    /// <summary>The entries, tiles and checkpoint do not form one consistent log.</summary>
    Log = 10,

    /// <summary>A file is malformed or is not in its canonical encoding.</summary>
    Encoding = 11,

    /// <summary>A required file is missing.</summary>
    Missing = 12,

    /// <summary>
    /// The block headers do not form a chain: a height, parent, range, time or root is wrong.
    /// </summary>
    Chain = 13,

    /// <summary>A block is not signed by a quorum of members (invariant I13).</summary>
    Certificate = 14,

    /// <summary>
    /// A transaction is not signed by a key that was valid at the time (invariant I11).
    /// </summary>
    Signature = 15,

    /// <summary>
    /// The members changed in a way that the log does not justify (invariant I12).
    /// </summary>
    Membership = 16,

    /// <summary>A checkpoint lacks the signatures that the trust policy requires.</summary>
    Cosignature = 17,

    /// <summary>
    /// Replaying a block gives different outcomes, effects or roots than the log records.
    /// </summary>
    Rules = 18,

    /// <summary>
    /// A receipt's entry is not in the log, or a record is not in the proven state.
    /// </summary>
    Inclusion = 19,

    /// <summary>The log became shorter or was rewritten since it was last mirrored.</summary>
    Rollback = 20,

    /// <summary>Two mirrors of one network contain different logs (invariant I14).</summary>
    SplitView = 21,

    /// <summary>The evidence does not prove that any member equivocated.</summary>
    Evidence = 22,

    /// <summary>The rows, sums or root of an export do not match the log (invariant I15).</summary>
    Export = 23,

    /// <summary>
    /// Members continued after a break in the log, and the auditor has not accepted that break.
    /// </summary>
    Break = 24,
}
