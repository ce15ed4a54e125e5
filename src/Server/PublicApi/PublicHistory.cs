using System.Collections.Concurrent;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.PublicApi.Blocks;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Statements;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.PublicApi;

/// <summary>
/// The past as the public API reads it: blocks from the store, and an index of them. Any thread may
/// read.
/// </summary>
internal sealed class PublicHistory(LedgerClient desk, NodeStore store, TimeProvider wall)
{
    private readonly ConcurrentDictionary<long, BlockEvent> _events = [];
    private readonly MarksOfRows _marks = new();

    /// <summary>Completes when the chain grows; take it before looking.</summary>
    public Task Moved => desk.Moved;

    /// <summary>The newest state; pages that need no past take it as it is.</summary>
    public LedgerState State => desk.State;

    /// <summary>Height of the newest block.</summary>
    public long Height => State.Height;

    /// <summary>The ledger with its past at the newest block.</summary>
    public Task<HistoryView> CurrentAsync(CancellationToken stop) => ReadAsync(each => each, stop);

    /// <summary>
    /// Reads from the ledger with its past at the newest block. What the index does not have yet is
    /// waited for a while; then the request is refused.
    /// </summary>
    public async Task<T> ReadAsync<T>(Func<HistoryView, T> read, CancellationToken stop)
    {
        using TimeLimit limit = new(PublicApiLimits.HistoryWait, wall, stop);
        while (true)
        {
            HistoryView current = new(desk.State, store.History);
            Task moved = current.Index.Moved;
            try
            {
                await current.Index.ReachAsync(current.State.Height, limit.Token);
                return read(current);
            }
            catch (OperationCanceledException) when (!stop.IsCancellationRequested)
            {
                throw StillReading();
            }
            catch (ApiProblemException refusal) when (
                refusal.Reason == ApiProblem.UnmadeReason
                && !limit.Token.IsCancellationRequested)
            {
                await moved.WaitAsync(limit.Token)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                stop.ThrowIfCancellationRequested();
            }
        }
    }

    /// <summary>What a request is told while the index is behind the chain.</summary>
    private ApiProblemException StillReading() =>
        ApiProblem.Busy(
            store.History.Failure ?? "The node is still reading its chain. Retry later.");

    /// <summary>The first block that this node keeps.</summary>
    public long KeptHeight => store.Chain.KeptHeight;

    /// <summary>Log index of that block's first entry.</summary>
    public long KeptIndex => store.Chain.Kept?.Index ?? 0;

    /// <summary>Refuses a request for blocks that are not kept.</summary>
    public void RequireKept(long height) => store.Chain.RequireKept(height);

    /// <summary>Rejects a request for a period's charges if this node may lack some.</summary>
    public void RequireCharges(HistoryView history, Period period, ChargePage page)
    {
        if (!new PeriodCoverage(history, store.Chain, null).Covers(period, null, page))
        {
            throw KeptHeight > 1
                ? ApiProblem.Gone(
                    "This node lacks part of the period's history. Use another member's node.")
                : StillReading();
        }
    }

    /// <summary>Nothing of this name is known here.</summary>
    public ApiProblemException Unknown(string what) => ApiProblem.NotFound(
        what,
        desk.IsHeldBack ? ApiProblem.HeldBack
        : store.Chain.KeptHeight is > 1 and var kept ? new NotKeptException(kept).Message
        : null);

    /// <summary>Refuses a request for something whose past the index does not have yet.</summary>
    /// <param name="part">What is needed.</param>
    /// <param name="since">Height of the block that it began with.</param>
    public void Require(HistoryPart part, long since)
    {
        if (store.History.From(part) is var from && from > since)
        {
            // What left the state is known only to who executes the chain from its beginning.
            bool isLost = part == HistoryPart.Retired
                ? KeptHeight > 1
                : store.History.Hole(part, from - 1) is { } hole && hole.From < KeptHeight;
            throw isLost
                ? ApiProblem.Gone(FormattableString.Invariant(
                    $"This node's history begins at block {from}. Use another member's node."))
                : ApiProblem.Unmade(from);
        }
    }

    /// <summary>
    /// The block; null when the chain does not reach it. Refuses the request when it is missing
    /// here.
    /// </summary>
    public BlockView? Block(long height) =>
        FindBlock(height) ?? (height > desk.State.Height ? null : throw Missing(height));

    /// <summary>Returns a block, or null if this node does not have it.</summary>
    public BlockView? FindBlock(long height) =>
        store.Chain.ReadBlock(height) is { } stored ? BlockView.Of(stored) : null;

    /// <summary>The same, by an entry that it holds.</summary>
    public BlockView? BlockOfEntry(long index) =>
        store.Chain.ReadBlockOfEntry(index) is { } stored && BlockView.Of(stored) is { } block
        && index <= block.Entries[^1].Index
            ? block
            : index >= desk.State.Size
                ? null
                : throw MissingEntry(index);

    /// <summary>Looks downwards for entries that may be meant; reads no block.</summary>
    public EntrySearch Search(EntryFilter filter, long below, long lowest, int max) =>
        store.History.Read(
            connection => EntryMarks.Find(connection, _marks, filter, below, lowest, max));

    /// <summary>The entry of a transaction with its block; null when no block holds it.</summary>
    public (BlockView Block, EntryView Entry)? Transaction(TransactionId id)
    {
        if (store.Chain.FindTransaction(id) is not { } place
            || Block(place.Height) is not { } block)
        {
            return null;
        }

        return (block, block.Entries[(int)(place.Index - block.Seal.FirstIndex)]);
    }

    /// <summary>
    /// The same, and waits a while for one that is not there yet; null tells that no block of the
    /// whole chain holds it.
    /// </summary>
    public async Task<(BlockView Block, EntryView Entry)?> FindAsync(
        TransactionId id, TimeSpan wait, CancellationToken stop)
    {
        using TimeLimit limit = new(wait, wall, stop);
        while (true)
        {
            Task moved = Moved;
            if (Transaction(id) is { } found)
            {
                return found;
            }

            try
            {
                await moved.WaitAsync(limit.Token);
            }
            catch (OperationCanceledException) when (!stop.IsCancellationRequested)
            {
                return await ReadAsync<(BlockView Block, EntryView Entry)?>(
                    _ =>
                    {
                        Require(HistoryPart.Entries, 1);
                        return null;
                    },
                    stop);
            }
        }
    }

    /// <summary>Whether the transaction waits at this node.</summary>
    public bool IsPending(TransactionId id) => store.IsPending(id);

    /// <summary>What proves that the block was decided.</summary>
    public BlockProof Proof(long height) =>
        BlockProof.Codec.Decode(store.Chain.ReadCertificate(height) ?? throw Missing(height));

    /// <summary>
    /// The votes that this node heard at a height and still keeps; null when there are none.
    /// </summary>
    public HeardHeight? Votes(long height) => EvidenceStore.ReadHeight(store, height);

    /// <summary>
    /// A block's summary; remembered, because a block never changes. What is not remembered is made
    /// when it is its turn.
    /// </summary>
    public ValueTask<BlockEvent> EventAsync(
        long height, LongReads reads, CancellationToken stop) =>
        _events.TryGetValue(height, out BlockEvent? known)
            ? ValueTask.FromResult(known)
            : new(reads.RunAsync(() => Summarize(height), stop));

    private BlockEvent Summarize(long height)
    {
        // Whoever waited for the same block has made it.
        if (_events.TryGetValue(height, out BlockEvent? known))
        {
            return known;
        }

        BlockCounts block = store.History.Read(connection => SealRows.Read(connection, height))
            ?? BlockCounts.Of(Block(height)!);
        BlockSummaryAnswer summary = BlockAnswers.Summary(block, Proof(height));
        if (_events.Count >= PublicApiLimits.SummariesMax)
        {
            _events.Clear();
        }

        return _events[height] = new BlockEvent(
            block.Seal.FirstIndex + block.Seal.Count, summary);
    }

    private ApiProblemException Missing(long height)
    {
        store.Chain.RequireKept(height);
        return ApiProblem.Damaged("The block is missing on this node.");
    }

    private ApiProblemException MissingEntry(long index)
    {
        store.Chain.RequireEntryKept(index);
        return Missing(Height);
    }
}
