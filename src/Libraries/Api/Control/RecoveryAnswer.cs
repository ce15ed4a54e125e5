using System.Text.Json.Serialization;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>Starts this company's part in a recovery. It is not binding until you sign.</summary>
/// <param name="Without">The members that do not take part. Default: none.</param>
/// <param name="AcceptLoss">Whether to record a break even if a quorum takes part, because decided
/// blocks may be lost.</param>
/// <param name="Force">Whether to continue although a member that would be removed is connected, or
/// a connected node reports a later block.</param>
/// <param name="MirrorHeight">The last block of the mirror whose blocks this node has imported. A
/// restored sole member needs this or acceptLoss.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record StartRecoveryRequest(
    string[]? Without = null, bool? AcceptLoss = null, bool? Force = null,
    long? MirrorHeight = null);

/// <summary>Names the block to sign or to accept.</summary>
/// <param name="Digest">The full digest of the block.</param>
public sealed record RecoveryBlockRequest(string Digest);

/// <summary>Supplies decided blocks that this node lacks.</summary>
/// <param name="Blocks">The next blocks with their proofs, as one BlockAnswer record of the peer
/// protocol in base64.</param>
public sealed record ImportBlocksRequest(string Blocks);

/// <summary>The progress of a recovery from a lost quorum.</summary>
/// <param name="Height">The height of this node's last block.</param>
/// <param name="Tip">The digest of that block.</param>
/// <param name="Paused">Whether the node is a restored sole member that waits for a
/// recovery.</param>
/// <param name="Participants">The members that take part; empty if no recovery is under
/// way.</param>
/// <param name="Awaited">The participants whose request or signature is missing.</param>
/// <param name="Unreachable">The participants that are not connected to this node.</param>
/// <param name="Plan">The block to sign; null until all participants have started.</param>
/// <param name="PlanSigned">Whether this company has signed the plan.</param>
/// <param name="Problem">Why the recovery cannot continue; null if it can.</param>
/// <param name="Conflict">A peer's block that this node does not follow; null if there is
/// none.</param>
/// <param name="RecoveredAt">The height of the newest recovery block; null if there is
/// none.</param>
public sealed record RecoveryAnswer(
    long Height,
    Digest Tip,
    bool Paused,
    string[] Participants,
    string[] Awaited,
    string[] Unreachable,
    RecoveryPlanAnswer? Plan,
    bool PlanSigned,
    string? Problem,
    RecoveryConflictAnswer? Conflict,
    long? RecoveredAt);

/// <summary>The block that the participants of a recovery sign.</summary>
/// <param name="Height">Its height.</param>
/// <param name="Digest">Its digest, which identifies the plan.</param>
/// <param name="Previous">The digest of the last certified block.</param>
/// <param name="IsBreak">Whether the log records a break, which auditors must accept.</param>
/// <param name="Participants">The members that sign it.</param>
/// <param name="Removed">The members that become former members.</param>
/// <param name="KeepsLockedBlock">Whether it is an ordinary block that may have been decided. The
/// recovery block then follows as a second plan.</param>
public sealed record RecoveryPlanAnswer(
    long Height,
    Digest Digest,
    Digest Previous,
    bool IsBreak,
    string[] Participants,
    string[] Removed,
    bool KeepsLockedBlock);

/// <summary>A peer's block that this node does not follow by itself.</summary>
/// <param name="Height">Its height.</param>
/// <param name="Digest">Its digest.</param>
/// <param name="CanAccept">Whether the node can follow the block if you accept it.</param>
/// <param name="Message">What happened, and what to do.</param>
public sealed record RecoveryConflictAnswer(
    long Height, Digest Digest, bool CanAccept, string Message);
