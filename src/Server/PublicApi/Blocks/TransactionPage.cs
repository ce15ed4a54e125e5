using System.Collections.Immutable;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Storage.History;

namespace Tomada.Node.PublicApi.Blocks;

/// <summary>One page of the transactions, newest first.</summary>
/// <param name="Items">Those that match.</param>
/// <param name="Next">Log index that the next page stays below; null at the log's
/// beginning.</param>
internal sealed record TransactionPage(
    ImmutableArray<(BlockView Block, EntryView Entry)> Items, long? Next)
{
    /// <summary>Looks downwards through the log, at a bounded part of it.</summary>
    /// <param name="chronicle">The history.</param>
    /// <param name="reads">Whose turn it is to read.</param>
    /// <param name="before">Log index that the page stays below.</param>
    /// <param name="limit">Most items.</param>
    /// <param name="filter">Which transactions are wanted.</param>
    /// <param name="stop">The reader left.</param>
    public static async Task<TransactionPage> ReadAsync(
        PublicHistory chronicle,
        LongReads reads,
        long before,
        int limit,
        EntryFilter filter,
        CancellationToken stop)
    {
        ImmutableArray<(BlockView Block, EntryView Entry)>.Builder items =
            ImmutableArray.CreateBuilder<(BlockView Block, EntryView Entry)>();
        long lowest = Math.Max(before - PublicApiLimits.ScanMarksMax, chronicle.KeptIndex);
        if (before > 0 && before <= lowest)
        {
            chronicle.RequireKept(chronicle.KeptHeight - 1);
        }

        int read = 0;
        while (before > lowest && items.Count < limit && read < PublicApiLimits.ScanEntriesMax)
        {
            EntrySearch search = await reads.RunAsync(
                () => chronicle.Search(filter, before, lowest, limit - items.Count), stop);
            int next = 0;
            while (next < search.Indexes.Count)
            {
                next = await reads.RunAsync(() => ReadBlock(search.Indexes, next), stop);
            }

            read += next;
            before = search.Reached;
        }

        return new TransactionPage(items.ToImmutable(), before > 0 ? before : null);

        int ReadBlock(IReadOnlyList<long> indexes, int next)
        {
            BlockView block = chronicle.BlockOfEntry(indexes[next])!;
            for (; next < indexes.Count && indexes[next] >= block.Seal.FirstIndex; next++)
            {
                EntryView entry = block.Entries[(int)(indexes[next] - block.Seal.FirstIndex)];
                if (filter.Matches(entry))
                {
                    items.Add((block, entry));
                }
            }

            return next;
        }
    }
}
