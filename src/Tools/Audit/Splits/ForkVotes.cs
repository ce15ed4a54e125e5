using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Audit;

/// <summary>
/// The votes that a mirror shows for the heights from a fork on: those in the certificates of its
/// blocks, in the justifications of their ballots, and in what members kept of those heights.
/// </summary>
internal static class ForkVotes
{
    /// <summary>Reads the votes; nothing of them is checked.</summary>
    /// <param name="mirror">The folder.</param>
    /// <param name="head">What it claims.</param>
    /// <param name="from">The first height.</param>
    /// <param name="findings">What is wrong before that height.</param>
    /// <param name="progress">Told while the log is read; null for nobody.</param>
    public static SortedDictionary<long, HeightVotes> Read(
        MirrorFolder mirror,
        MirrorHead head,
        long from,
        FindingList findings,
        IProgress<AuditProgress>? progress)
    {
        SortedDictionary<long, HeightVotes> heights = [];
        ChainReader chain = new(mirror, head, findings, progress);
        foreach (LogBlock block in chain.Blocks())
        {
            long height = block.Seal.Height;
            if (heights.TryGetValue(height - 1, out HeightVotes? before)
                && block.Seal.Certificate is { } bytes
                && Certificate.Codec.TryDecode(bytes, out Certificate? certificate, out _)
                && certificate.Height == height - 1)
            {
                before.Votes.AddRange(MessageVotes.Of(certificate));
            }

            if (height >= from + AuditLimits.ForkHeightsMax)
            {
                break;
            }

            if (height >= from)
            {
                heights[height] = Begin(mirror, block, [.. chain.Trail.Members.Values]);
            }
        }

        return heights;
    }

    private static HeightVotes Begin(
        MirrorFolder mirror, LogBlock block, ImmutableArray<MemberRecord> records)
    {
        HeightVotes votes = new(block.Members, records, [], block.Recovery is not null);
        if (MirrorFolder.TryRead(mirror.CertificateFile(block.Seal.Height)) is { } file
            && BlockProof.Codec.TryDecode(file, out BlockProof? proof, out _))
        {
            votes.Votes.AddRange(MessageVotes.Of(proof.Certificate));
            votes.Votes.AddRange(MessageVotes.Of(proof.Justification));
        }

        votes.Votes.AddRange(Kept(mirror, block.Seal.Height, block.Members.Hash));
        return votes;
    }

    private static IEnumerable<SignedVote> Kept(MirrorFolder mirror, long height, Digest members)
    {
        string folder = mirror.VotesFolder(height);
        string[] files = Directory.Exists(folder)
            ? [.. Directory.GetFiles(folder).Order(StringComparer.Ordinal)]
            : [];
        return files
            .SelectMany(file =>
                HeardVotes.Codec.TryDecode(MirrorFolder.Read(file), out HeardVotes? heard, out _)
                    ? heard.Heights
                    : [])
            .Where(each => each.Height == height && each.Members == members)
            .SelectMany(each => each.Votes);
    }
}

/// <summary>The votes of one height in one mirror.</summary>
/// <param name="Members">Who decided it, by the log before.</param>
/// <param name="Records">The same, with all their keys.</param>
/// <param name="Votes">Unchecked.</param>
/// <param name="IsRecovery">Whether the block is a recovery block, which has no votes.</param>
internal sealed record HeightVotes(
    MemberSet Members, ImmutableArray<MemberRecord> Records, List<SignedVote> Votes,
    bool IsRecovery);
