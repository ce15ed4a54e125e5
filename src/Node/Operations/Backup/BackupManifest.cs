using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Backup;

/// <summary>Describes a backup. It is the first file of the archive and holds no secret.</summary>
/// <param name="Company">The company whose node was backed up.</param>
/// <param name="Network">The network's name.</param>
/// <param name="NetworkId">The network's ID; null if the node was not in a network yet.</param>
/// <param name="Height">The newest block in the backup; 0 if there is none.</param>
/// <param name="CreatedAt">When the databases were read, by the wall clock.</param>
/// <param name="IdentityKey">The company's identity key at that time.</param>
/// <param name="Program">The version of Tomada that made the backup.</param>
/// <param name="Files">The number of files from the data directory.</param>
/// <param name="Bytes">Their total size.</param>
/// <param name="Omitted">The blocks that were left out; null if none were.</param>
public sealed record BackupManifest(
    CompanyId Company,
    string Network,
    Digest? NetworkId,
    long Height,
    Timestamp CreatedAt,
    PublicKey IdentityKey,
    string Program,
    int Files,
    long Bytes,
    OmittedBlocks? Omitted = null)
{
    public static Codec<BackupManifest> Codec { get; } = RecordCodec<BackupManifest>.Versioned(1)
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "network", x => x.Network, Codecs.Text(1, LedgerLimits.TextMax))
        .OptionalValue(3, "networkId", x => x.NetworkId, Digest.Codec)
        .Field(4, "height", x => x.Height, Codecs.Long(0, 1L << 52))
        .Field(5, "createdAt", x => x.CreatedAt, Timestamp.Codec)
        .Field(6, "identityKey", x => x.IdentityKey, PublicKey.Codec)
        .Field(7, "program", x => x.Program, Codecs.Text(1, LedgerLimits.TextMax))
        .Field(8, "files", x => x.Files, Codecs.Int(1, int.MaxValue))
        .Field(9, "bytes", x => x.Bytes, Codecs.Long(1, 1L << 52))
        .Optional(10, "omittedBlocks", x => x.Omitted, OmittedBlocks.Codec);
}

/// <summary>The blocks that a backup leaves out, and that a restored node fetches.</summary>
/// <param name="From">The first height.</param>
/// <param name="To">The last height.</param>
/// <param name="KeptBy">A member that reported that it keeps all blocks.</param>
public sealed record OmittedBlocks(long From, long To, CompanyId KeptBy)
{
    public static Codec<OmittedBlocks> Codec { get; } = RecordCodec<OmittedBlocks>.Part()
        .Field(1, "from", x => x.From, Codecs.Long(1, 1L << 52))
        .Field(2, "to", x => x.To, Codecs.Long(1, 1L << 52))
        .Field(3, "keptBy", x => x.KeptBy, CompanyId.Codec);
}

/// <summary>
/// Reports how many bytes of a step are done. It may throw, to cancel the backup or restore.
/// </summary>
public delegate void BackupProgress(string step, long done, long total);
