using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Audit;

/// <summary>What a mirror begins with and what it claims: genesis and checkpoint.</summary>
/// <param name="Genesis">Signed by all founders.</param>
/// <param name="Note">The checkpoint as a signed note.</param>
/// <param name="Head">What it says.</param>
public sealed record MirrorHead(Genesis Genesis, SignedNote Note, Checkpoint Head)
{
    /// <summary>
    /// The number of entries that the mirror has. Of the checkpoint's later entries it has only
    /// the hashes, because the node withheld them.
    /// </summary>
    public long Size { get; private init; } = Head.Size;

    public long Withheld => Head.Size - Size;

    /// <summary>Reads both; the genesis is checked, the checkpoint's signatures are not.</summary>
    /// <param name="mirror">The folder.</param>
    /// <param name="network">The network that is expected; null takes the genesis' word.</param>
    /// <param name="verify">Checks signatures.</param>
    /// <exception cref="MirrorException">One of them is missing or wrong.</exception>
    public static MirrorHead Read(MirrorFolder mirror, Digest? network, VerifySignature verify)
    {
        Genesis genesis = ReadGenesis(mirror, network, verify);
        byte[] bytes = MirrorFolder.Read(mirror.FileOf(MirrorFolder.CheckpointName));
        if (!TryParse(bytes, out SignedNote? note, out Checkpoint? head, out string? why))
        {
            throw new MirrorException(FindingClass.Encoding, $"checkpoint: {why}");
        }

        string origin = Checkpoint.OriginOf(genesis.NetworkId);
        return head.Origin == origin
            ? new MirrorHead(genesis, note, head) { Size = ReadSize(mirror, head.Size) }
            : throw new MirrorException(
                FindingClass.Log, $"checkpoint: its origin is {head.Origin}, not {origin}");
    }

    /// <summary>Reads a checkpoint; no signature is checked.</summary>
    public static bool TryParse(
        ReadOnlySpan<byte> bytes,
        [NotNullWhen(true)] out SignedNote? note,
        [NotNullWhen(true)] out Checkpoint? head,
        [NotNullWhen(false)] out string? why)
    {
        head = null;
        return SignedNote.TryParse(bytes, out note, out why)
            && Checkpoint.TryParse(note.Text, out head, out why);
    }

    /// <summary>Reads and checks the genesis.</summary>
    /// <exception cref="MirrorException">It is missing or wrong.</exception>
    public static Genesis ReadGenesis(
        MirrorFolder mirror, Digest? network, VerifySignature verify)
    {
        byte[] bytes = MirrorFolder.Read(mirror.FileOf(MirrorFolder.GenesisName));
        if (!Genesis.Codec.TryDecode(bytes, out Genesis? genesis, out string? why))
        {
            throw new MirrorException(FindingClass.Encoding, $"genesis: {why}");
        }

        if (network is { } expected && genesis.NetworkId != expected)
        {
            throw new MirrorException(
                FindingClass.Chain,
                $"genesis: it belongs to network {genesis.NetworkId}, not {expected}");
        }

        return genesis.IsValid(verify)
            ? genesis
            : throw new MirrorException(
                FindingClass.Signature, "genesis: not signed by all its founders");
    }

    /// <summary>Returns the root that the mirror's entries must have.</summary>
    /// <exception cref="MirrorException">The tiles do not link it to the checkpoint.</exception>
    public Digest ReadRoot(MirrorFolder mirror)
    {
        if (Withheld == 0)
        {
            return Head.Root;
        }

        ReadNode nodes = Tiles.NodesOf(Head.Size, mirror.TileReader());
        Digest root = MerkleTree.Root(Size, nodes);
        return Size == 0 || MerkleTree.VerifyConsistency(
            Size, root, Head.Size, Head.Root,
            MerkleTree.Consistency(Size, Head.Size, nodes).AsSpan())
            ? root
            : throw new MirrorException(
                FindingClass.Log, $"the first {Size} hashes are not those of the checkpoint");
    }

    private static long ReadSize(MirrorFolder mirror, long whole) =>
        MirrorFolder.TryRead(mirror.FileOf(MirrorFolder.WithheldName)) is not { } text ? whole
        : long.TryParse(text, NumberStyles.AllowTrailingWhite, CultureInfo.InvariantCulture,
            out long size) ? Math.Min(size, whole)
        : throw new MirrorException(
            FindingClass.Encoding, $"{MirrorFolder.WithheldName}: it is not a log index");
}
