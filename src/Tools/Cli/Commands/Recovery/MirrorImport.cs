using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.Audit;
using Tomada.Common;
using Tomada.Consensus;
using Tomada.Demo;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Cli.Commands.Recovery;

/// <summary>Sends a node the blocks that it lacks from an audit mirror.</summary>
internal static class MirrorImport
{
    private static readonly TimeSpan s_progressPeriod = TimeSpan.FromSeconds(2);

    /// <returns>The height of the mirror's last block, or null if the log is known to go on.
    /// </returns>
    /// <exception cref="UserException">The mirror is unusable, or the node rejects a block.
    /// </exception>
    public static async Task<long?> RunAsync(
        ControlClient control, MirrorFolder mirror, CancellationToken stop)
    {
        StatusAnswer start = await control.StatusAsync(stop);
        MirrorBlocks blocks = new(mirror, Digest.Parse(start.Network), Ed25519.Verify);
        RecoveryClient node = new(control);
        Stopwatch silent = Stopwatch.StartNew();
        try
        {
            foreach (PeerMessage.BlockAnswer batch in
                Batch(blocks.After(start.Height, Digest.Parse(start.Tip))))
            {
                RecoveryAnswer after = await node.ImportAsync(batch, stop);
                if (after.Height < batch.Blocks[^1].Height)
                {
                    throw UserException.Failed(after.Conflict?.Message
                        ?? $"The node rejected block {after.Height + 1} of {mirror.Path}. Check "
                            + $"the mirror with 'tomada audit replay {mirror.Path}'.");
                }

                if (silent.Elapsed >= s_progressPeriod)
                {
                    Console.WriteLine($"Importing: the node is at block {after.Height}.");
                    silent.Restart();
                }
            }
        }
        catch (Exception wrong) when (wrong is MirrorException or IOException
            or UnauthorizedAccessException)
        {
            throw UserException.Configuration(
                $"Cannot use the mirror {mirror.Path}: {wrong.Message.TrimEnd('.')}. Use an intact "
                + "mirror of this node's log.");
        }

        TextLayout.WriteLine(blocks.Height > start.Height
            ? $"Imported blocks {start.Height + 1} to {blocks.Height} from {mirror.Path}."
            : $"The mirror ends at block {blocks.Height}, and the node is at block "
                + $"{start.Height}. There is nothing to import.");
        if (blocks.Withheld == 0)
        {
            return blocks.Height;
        }

        TextLayout.WriteLine(
            $"The log has {blocks.Withheld} more entries than this mirror, which was made without "
            + "a token. It therefore does not count as an up-to-date copy.");
        return null;
    }

    private static IEnumerable<PeerMessage.BlockAnswer> Batch(
        IEnumerable<ConsensusMessage.Decided> blocks)
    {
        List<ConsensusMessage.Decided> batch = [];
        long bytes = 0;
        foreach (ConsensusMessage.Decided block in blocks)
        {
            int size = ConsensusMessage.Decided.Codec.Encode(block).Length;
            if (batch.Count == ReplicationLimits.BlocksPerAnswerMax
                || (batch.Count > 0 && bytes + size > ReplicationLimits.AnswerBytesMax))
            {
                yield return new([.. batch]);
                (batch, bytes) = ([], 0);
            }

            batch.Add(block);
            bytes += size;
        }

        if (batch.Count > 0)
        {
            yield return new([.. batch]);
        }
    }
}
