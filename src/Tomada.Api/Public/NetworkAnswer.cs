using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>The network and its fault tolerance.</summary>
/// <param name="Id">The network id, which is the hash of the genesis.</param>
/// <param name="Name">The network's name.</param>
/// <param name="ProtocolVersion">The version of the protocol between nodes.</param>
/// <param name="Height">The height of the latest applied block.</param>
/// <param name="TreeSize">The number of log entries.</param>
/// <param name="Members">Company ids, in order.</param>
/// <param name="N">The number of members.</param>
/// <param name="F">The number of Byzantine members that the network tolerates.</param>
/// <param name="Q">The quorum, which is the number of votes that decide a block.</param>
/// <param name="CrashesSurvived">How many members can be down while blocks are still decided (n −
/// q).</param>
/// <param name="LiarsToFork">How many Byzantine members it takes to decide two blocks at one height
/// (2q − n).</param>
/// <param name="Clock">The ledger's clock.</param>
/// <param name="Self">The company whose node sent this response.</param>
/// <param name="Checkpoint">The latest checkpoint, as a signed note. Absent until the first one
/// exists.</param>
/// <param name="BlocksFrom">The oldest block that this node keeps. 1 if it has not pruned
/// any.</param>
/// <param name="Recoveries">The recoveries from a lost quorum, oldest first. Absent if there are
/// none.</param>
/// <param name="RestrictedAudit">True if only members and admitted auditors can read entries.
/// Otherwise absent.</param>
/// <param name="Reader">The member's id or the auditor's name, if the audit is restricted and the
/// request has a valid reader token. Otherwise absent.</param>
public sealed record NetworkAnswer(
    Digest Id,
    string Name,
    int ProtocolVersion,
    long Height,
    long TreeSize,
    IEnumerable<CompanyId> Members,
    int N,
    int F,
    int Q,
    int CrashesSurvived,
    int LiarsToFork,
    ClockAnswer Clock,
    CompanyId Self,
    string? Checkpoint,
    long BlocksFrom,
    IEnumerable<RecoveryAnswer>? Recoveries = null,
    bool? RestrictedAudit = null,
    string? Reader = null);

/// <summary>A recovery block, with which members continued after the quorum was lost.</summary>
/// <param name="Height">The height of the block.</param>
/// <param name="Time">Its block time.</param>
/// <param name="Kind">RESUME if a quorum of the members signed it. BREAK if blocks after the
/// previous one may be lost, and the log alone cannot prove that the recovery was
/// legitimate.</param>
/// <param name="Participants">The members that signed it.</param>
/// <param name="Removed">The members that became former members.</param>
public sealed record RecoveryAnswer(
    long Height,
    Timestamp Time,
    RecoveryKind Kind,
    IEnumerable<CompanyId> Participants,
    IEnumerable<CompanyId> Removed);

/// <summary>The ledger's clock.</summary>
/// <param name="Now">The ledger time of this response.</param>
/// <param name="Factor">The speed of the ledger clock relative to wall time. At least 1.</param>
/// <param name="Simulated">Whether the genesis allows a factor above 1.</param>
public sealed record ClockAnswer(Timestamp Now, int Factor, bool Simulated);

/// <summary>The health of the node.</summary>
/// <param name="Status">UP if the process is running. READY once the node has read its whole
/// chain.</param>
public sealed record StatusAnswer(string Status);
