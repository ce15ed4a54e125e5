using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>The progress of a recovery at this node, for its operator. Immutable.</summary>
/// <param name="Participants">The members that the operator named; empty if no recovery is in
/// progress.</param>
/// <param name="Awaited">The members whose offer, height or signature is missing.</param>
/// <param name="Draft">The block to sign, or the one that is signed.</param>
/// <param name="IsSigned">Whether this node has signed the draft.</param>
/// <param name="Problem">Why there is no draft, unless it is only that members are awaited.</param>
/// <param name="Conflict">A block that this node does not follow without its operator.</param>
public sealed record RecoveryStatus(
    ImmutableArray<CompanyId> Participants,
    ImmutableArray<CompanyId> Awaited,
    RecoveryDraft? Draft,
    bool IsSigned,
    string? Problem,
    RecoveryConflict? Conflict)
{
    /// <summary>No recovery and no conflict.</summary>
    public static RecoveryStatus Idle { get; } = new([], [], null, false, null, null);
}

/// <summary>What an operator is asked to sign.</summary>
/// <param name="Kind">Whether others need to accept the block by its digest.</param>
/// <param name="Height">The height of the block.</param>
/// <param name="Digest">The digest of the block.</param>
/// <param name="Previous">The digest of the last certified block.</param>
/// <param name="Participants">The members that must all sign.</param>
/// <param name="Removed">The members that the recovery removes.</param>
/// <param name="KeepsLockedBlock">True if this is an ordinary block that may have been decided
/// already. The recovery block follows as a second draft.</param>
public sealed record RecoveryDraft(
    RecoveryKind Kind,
    long Height,
    Digest Digest,
    Digest Previous,
    ImmutableArray<CompanyId> Participants,
    ImmutableArray<CompanyId> Removed,
    bool KeepsLockedBlock);

/// <summary>A signed block that this node has seen and does not follow.</summary>
/// <param name="Height">The height of the block.</param>
/// <param name="Digest">The digest of the block.</param>
/// <param name="Kind">The kind of its recovery certificate; null for an ordinary one.</param>
/// <param name="Signers">The members whose signatures are valid.</param>
/// <param name="CanAccept">Whether it follows this node's newest block, so that the operator can
/// accept it.</param>
/// <param name="Message">What happened and what to do next.</param>
public sealed record RecoveryConflict(
    long Height,
    Digest Digest,
    RecoveryKind? Kind,
    ImmutableArray<CompanyId> Signers,
    bool CanAccept,
    string Message);
