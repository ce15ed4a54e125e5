using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Audit;

/// <summary>A recovery block in the log: members continued after the quorum was lost.</summary>
/// <param name="Height">The height of the recovery block.</param>
/// <param name="Digest">Its digest, by which an auditor accepts a break.</param>
/// <param name="Kind">Whether a quorum stands behind it.</param>
/// <param name="Participants">The members that continued.</param>
/// <param name="Removed">The members that became former members.</param>
/// <param name="IsAccepted">False for a break that the auditor has not accepted.</param>
public sealed record AuditRecovery(
    long Height,
    Digest Digest,
    RecoveryKind Kind,
    ImmutableArray<CompanyId> Participants,
    ImmutableArray<CompanyId> Removed,
    bool IsAccepted)
{
    /// <summary>Describes what happened, in one or two sentences.</summary>
    public string Describe()
    {
        string signers = string.Join(", ", Participants);
        string removed = Removed.IsEmpty ? "" : $" without {string.Join(", ", Removed)}";
        return Kind == RecoveryKind.Resume
            ? $"{signers} resumed voting with new voting keys."
            : $"{signers} continued{removed} after a break. Blocks decided after block "
                + $"{Height - 1} may be lost.";
    }

    /// <summary>Returns the recovery that a block records; null for an ordinary block.</summary>
    internal static AuditRecovery? Of(Block block, Seal seal, MirrorFolder mirror) =>
        seal.Certificate is null && RecoveryBlocks.PlanOf(block) is { } plan
            ? new AuditRecovery(
                seal.Height, block.Digest, plan.Kind, plan.Companies(), plan.Removed,
                plan.Kind == RecoveryKind.Resume || mirror.AcceptedBreaks.Contains(block.Digest))
            : null;

    /// <summary>Returns the recovery that a header ends, by reading the block's first entry.
    /// </summary>
    internal static AuditRecovery? Find(
        MirrorFolder mirror, long size, Seal seal, ReadOnlyMemory<byte> header) =>
        seal.FirstIndex < size
        && TileId.At(TileId.Entries, seal.FirstIndex / TileId.WidthMax, size) is { } bundle
        && EntryBundle.TryParse(
            bundle, MirrorFolder.Read(mirror.FileOf(bundle)), out var all, out _)
            ? Of(
                new Block([all[(int)(seal.FirstIndex - bundle.Start)].ToArray(), header.ToArray()]),
                seal, mirror)
            : null;

    /// <summary>Creates the finding for a break that the auditor has not accepted.</summary>
    internal static Finding Unaccepted(string what, long height, Digest digest) => new(
        FindingClass.Break,
        $"{what} The log cannot prove that this was legitimate. If a source that you trust "
            + $"confirms this digest, pass --accept-break {digest}",
        "I13",
        height);
}
