using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Audit;

/// <summary>
/// Reads the blocks of a mirror with their proofs, for a node that has lost them. It checks the
/// structure of the log. The node verifies each proof and executes each block.
/// </summary>
/// <param name="mirror">The folder.</param>
/// <param name="network">The id of the node's network.</param>
/// <param name="verify">Checks the signatures of the genesis.</param>
public sealed class MirrorBlocks(MirrorFolder mirror, Digest network, VerifySignature verify)
{
    /// <summary>The height of the last block that was read from the mirror.</summary>
    public long Height { get; private set; }

    /// <summary>The number of later entries of which the mirror has only the hashes.</summary>
    public long Withheld { get; private set; }

    /// <summary>Yields the blocks that follow the node's last block, one at a time.</summary>
    /// <param name="height">The height of the node's last block.</param>
    /// <param name="tip">The digest of that block.</param>
    /// <exception cref="MirrorException">The mirror is damaged or has another chain.</exception>
    public IEnumerable<ConsensusMessage.Decided> After(long height, Digest tip)
    {
        MirrorHead head = MirrorHead.Read(mirror, network, verify);
        Withheld = head.Withheld;
        FindingList findings = new();
        ChainReader chain = new(mirror, head, findings, null);
        LogBlock? before = null;
        foreach (LogBlock block in chain.Blocks())
        {
            ThrowIfAny(findings);
            Height = block.Seal.Height;
            if (Height == height && block.Digest != tip)
            {
                throw new MirrorException(
                    FindingClass.SplitView,
                    $"block {height} is {block.Digest} in the mirror, but {tip} in the node");
            }

            if (before?.Seal.Height > height)
            {
                yield return Prove(before, block.Seal);
            }

            before = block;
        }

        chain.Conclude();
        ThrowIfAny(findings);
        if (before?.Seal.Height > height)
        {
            yield return Prove(before, null);
        }
    }

    private static void ThrowIfAny(FindingList findings)
    {
        // The node's operator decides whether to follow a break.
        if (!findings.IsEmpty && findings.ToReport().Findings
            .FirstOrDefault(each => each.Class != FindingClass.Break) is { } first)
        {
            throw new MirrorException(first.Class, first.ToString());
        }
    }

    /// <summary>The next header has the whole proof of a block from ballot 0.</summary>
    private ConsensusMessage.Decided Prove(LogBlock block, Seal? next)
    {
        byte[] value = Block.Codec.Encode(block.Block);
        if (next?.Certificate is { } bytes
            && Certificate.Codec.TryDecode(bytes, out Certificate? certificate, out _)
            && certificate.Ballot == 0)
        {
            return new BlockProof(certificate, null).With(value);
        }

        string file = mirror.CertificateFile(block.Seal.Height);
        return BlockProof.Codec.TryDecode(
            MirrorFolder.Read(file), out BlockProof? proof, out string? why)
            ? proof.With(value)
            : throw new MirrorException(FindingClass.Encoding, $"{file}: {why}");
    }
}
