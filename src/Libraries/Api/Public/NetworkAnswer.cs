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
/// <param name="Self">The company whose node sent this response. A follower has no
/// company and sends zz-000.</param>
/// <param name="Checkpoint">The latest checkpoint, as a signed note. Absent until the first one
/// exists.</param>
/// <param name="BlocksFrom">The oldest block that this node keeps. 1 if it has not pruned
/// any.</param>
/// <param name="Recoveries">The recoveries from a lost quorum, oldest first. Absent if there are
/// none.</param>
/// <param name="RestrictedAudit">True if only members and admitted auditors can read entries.
/// Otherwise absent.</param>
/// <param name="Reader">The member's id or the auditor's name, if the request has a valid reader
/// token. Otherwise absent.</param>
/// <param name="Follower">How far behind this node is. Present only on a follower.</param>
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
    string? Reader = null,
    FollowerAnswer? Follower = null);

/// <summary>The state of a follower, which verifies and serves the chain without voting.</summary>
/// <param name="SourceHeight">The height that its source last reported.</param>
/// <param name="BlocksBehind">How many of those blocks it has not applied.</param>
/// <param name="LagMs">Milliseconds since it last had every block of a member that was ready. It
/// checks every second. Absent until it has caught up once.</param>
/// <param name="Sources">The number of its sources.</param>
/// <param name="WorkingSources">How many of them have no current failure.</param>
public sealed record FollowerAnswer(
    long SourceHeight, long BlocksBehind, long? LagMs, int Sources, int WorkingSources)
{
    /// <summary>
    /// True if its source has later blocks, and withholds them because it has no valid token.
    /// </summary>
    public bool? HeldBack { get; init; }

    /// <summary>The ID that a follower reports in place of a company's.</summary>
    public static CompanyId Self { get; } = CompanyId.Parse("zz-000");
}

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
