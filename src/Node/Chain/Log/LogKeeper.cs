using System.Collections.Concurrent;
using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Transparency;

namespace Tomada.Node.Chain.Log;

/// <summary>
/// Maintains the log's hash tree: reads the stored blocks once, then follows the ledger. One task
/// writes, and any thread may read <see cref="View"/>. It never delays a decision.
/// </summary>
internal sealed partial class LogKeeper
{
    private readonly LedgerClient _desk;
    private readonly NodeStore _store;
    private readonly LogStore _log;
    private readonly ILogger _logger;
    private readonly List<HashTile> _edge = [];
    private readonly ConcurrentDictionary<(int Level, long Number), HashTile> _tiles = [];
    private readonly LoopWait _gap = new();
    private volatile LedgerFollower? _follower;
    private LogView _view;
    private TaskCompletionSource _grown = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _keptSize;

    public LogKeeper(LedgerClient desk, NodeStore store, ILogger logger)
    {
        (_desk, _store, _log, _logger) = (desk, store, store.Log, logger);
        _view = Resume() ?? Beginning();
    }

    /// <summary>The tree as far as it was read.</summary>
    public LogView View => Volatile.Read(ref _view);

    /// <summary>Whether it pauses because a stored block is missing.</summary>
    public bool IsAtGap => _gap.IsIdle;

    /// <summary>Returns false if the root at a size needs entries that this node never had.
    /// </summary>
    public bool HasRootAt(long size)
    {
        try
        {
            _ = size < _store.Chain.Kept?.Index ? View.RootAt(size) : default;
            return true;
        }
        catch (NotKeptException)
        {
            return false;
        }
    }

    /// <inheritdoc cref="LedgerFollower.CheckCaughtUp"/>
    public bool CheckCaughtUp() => _follower?.CheckCaughtUp() == true;

    /// <summary>
    /// Returns the tree once it has a number of entries. It returns a smaller tree if the ledger
    /// has fewer entries, or after the timeout.
    /// </summary>
    public async Task<LogView> ReachAsync(long size, TimeSpan timeout, CancellationToken stop)
    {
        if (size <= View.Size || size > _desk.State.Size)
        {
            return View;
        }

        using TimeLimit limit = new(timeout, _desk.Wall, stop);
        _desk.Followers.Raise();
        for (Task grown = Volatile.Read(ref _grown).Task;
            View.Size < size && !limit.Token.IsCancellationRequested;
            grown = Volatile.Read(ref _grown).Task)
        {
            await grown.WaitAsync(limit.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        stop.ThrowIfCancellationRequested();
        return View;
    }

    /// <summary>Runs until stopped.</summary>
    /// <param name="stand">Receives each state whose entries are in the tree, starting with the
    /// newest at startup.</param>
    /// <param name="stop">Stops it.</param>
    public Task RunAsync(
        Func<LedgerState, CancellationToken, ValueTask> stand, CancellationToken stop)
    {
        if (View.Height < _store.Chain.KeptHeight - 1)
        {
            // The node has just started from a pruned peer's snapshot.
            Volatile.Write(ref _view, Beginning());
        }

        _follower = new LedgerFollower(HandlerLedger.Of(_desk), ResetAsync, ApplyAsync);
        return _follower.RunAsync(stop);

        // Blocks that have left memory are in the database.
        async Task ResetAsync(LedgerState state, CancellationToken ct)
        {
            await CatchUpAsync(state.Height, ct);
            if (state.Height > 0)
            {
                await stand(state, ct);
            }
        }

        async Task ApplyAsync(AppliedBlock block, CancellationToken ct)
        {
            // The stored blocks may have taken the tree further than the ledger's height.
            if (block.Seal.Height > View.Height)
            {
                Append(block.Block, block.Seal, block.Digest);
            }

            await stand(block.After, ct);
        }
    }

    /// <summary>
    /// Reads the canonical bytes of a range of log entries; null if a block is missing.
    /// </summary>
    /// <param name="from">Log index.</param>
    /// <param name="count">1 to 256, within the log.</param>
    public IReadOnlyList<byte[]>? ReadEntries(long from, int count)
    {
        List<byte[]> entries = [];
        while (entries.Count < count)
        {
            long next = from + entries.Count;
            if (_store.Chain.ReadBlockOfEntry(next) is not { } stored)
            {
                return null;
            }

            ImmutableArray<byte[]> all = stored.Decode().Entries;
            if (next - stored.FirstIndex >= all.Length)
            {
                return null;
            }

            entries.AddRange(all
                .Skip((int)(next - stored.FirstIndex))
                .Take(count - entries.Count));
        }

        return entries;
    }

    /// <summary>Returns the tree before the oldest stored block.</summary>
    private LogView Beginning()
    {
        _edge.Clear();
        _tiles.Clear();
        if (_store.Chain.Kept is { } kept && At(kept.Before) is { } view)
        {
            return view;
        }

        _edge.Add(new HashTile());
        return new LogView(0, 0, _desk.State.Network, [.. _edge], Full);
    }

    /// <summary>Loads the tree from its file; null if the file is missing or invalid.</summary>
    private LogView? Resume() => _log.ReadEdge() is { } edge
        && edge.Height >= _store.Chain.KeptHeight - 1 && edge.Height <= _store.Chain.TipHeight
            ? At(edge)
            : null;

    private LogView? At(LogEdge edge)
    {
        int at = 0;
        for (int level = 0; level == 0 || edge.Size >> (HashTile.Height * level) > 0; level++)
        {
            int bytes = (int)((edge.Size >> (HashTile.Height * level)) % HashTile.Width)
                * Digest.Size;
            if (at + bytes > edge.Hashes.Length)
            {
                return null;
            }

            _edge.Add(HashTile.Of(edge.Hashes.AsSpan(at, bytes)));
            at += bytes;
        }

        _keptSize = edge.Size;
        return new LogView(edge.Size, edge.Height, new Digest(edge.Tip), [.. _edge], Full);
    }

    private async Task CatchUpAsync(long height, CancellationToken stop)
    {
        while (View.Height < height)
        {
            stop.ThrowIfCancellationRequested();
            long from = View.Height;
            foreach (StoredBlock stored in ReadSound(from + 1))
            {
                if (!SealedBlock.TryRead(stored.Bytes, out SealedBlock? block)
                    || block.Seal.Previous != View.Tip || block.Seal.FirstIndex != View.Size)
                {
                    // The file or a block belongs to another chain. The stored blocks take
                    // precedence.
                    LogMisfit(_logger, stored.Height);
                    _log.Clear();
                    Volatile.Write(ref _view, Beginning());
                    break;
                }

                Append(block.Block, block.Seal, block.Digest);
            }

            if (View.Height == from)
            {
                // A gap. Peers will send the missing blocks.
                await _gap.For(Task.Delay(NodeLimits.RepairPeriod, _desk.Wall, stop));
            }
        }

        KeepEdge();
    }

    private IEnumerable<StoredBlock> ReadSound(long height)
    {
        try
        {
            return _store.Chain.ReadBlocks(height, ChainStore.BlocksPerReadMax)
                .TakeWhile((stored, place) => stored.Height == height + place);
        }
        catch (StoreCorruptException)
        {
            // The read marked the block as damaged, so it will be fetched again.
            return [];
        }
    }

    private void Append(Block block, Seal seal, Digest digest)
    {
        Invariant.Require(
            seal.Height == View.Height + 1 && seal.FirstIndex == View.Size,
            $"the log's tree ends before block {seal.Height}");
        foreach (byte[] entry in block.Entries)
        {
            AppendLeaf(MerkleTree.LeafHash(entry));
        }

        long size = View.Size + block.Entries.Length;
        Volatile.Write(ref _view, new LogView(size, seal.Height, digest, [.. _edge], Full));
        Interlocked.Exchange(ref _grown, new(TaskCreationOptions.RunContinuationsAsynchronously))
            .SetResult();
        if (size - _keptSize >= LogLimits.EdgeEntriesMax)
        {
            KeepEdge();
        }
    }

    private void AppendLeaf(Digest hash)
    {
        _edge[0].Append(hash);
        for (int level = 0; _edge[level].Count == HashTile.Width; level++)
        {
            HashTile full = _edge[level];
            long number = _edge.Count > level + 1
                ? NumberOf(level)
                : 0;
            Remember(level, number, full);
            _log.WriteTile(level, number, full.ToBytes(HashTile.Width));
            if (_edge.Count == level + 1)
            {
                _edge.Add(new HashTile());
            }

            _edge[level + 1].Append(full.Root);
            _edge[level] = new HashTile();
        }
    }

    /// <summary>How many full tiles of a level came before the one at the edge.</summary>
    private long NumberOf(int level)
    {
        long number = 0;
        for (int above = _edge.Count - 1; above > level; above--)
        {
            number = (number * HashTile.Width) + _edge[above].Count;
        }

        return number;
    }

    private void KeepEdge()
    {
        LogView view = View;
        if (view.Size != _keptSize)
        {
            _log.WriteEdge(new LogEdge(
                view.Height,
                view.Size,
                view.Tip.ToArray(),
                [.. _edge.SelectMany(each => each.ToBytes(each.Count))]));
            _keptSize = view.Size;
        }
    }

    private void Remember(int level, long number, HashTile tile)
    {
        if (_tiles.Count >= LogLimits.TilesMax)
        {
            _tiles.Clear();
        }

        _tiles[(level, number)] = tile;
    }

    /// <summary>Returns a full tile from memory or the file, or rebuilds it.</summary>
    private HashTile Full(int level, long number)
    {
        if (_tiles.TryGetValue((level, number), out HashTile? tile))
        {
            return tile;
        }

        if (_log.ReadTile(level, number) is { } hashes)
        {
            tile = HashTile.Of(hashes);
        }
        else
        {
            tile = Remade(level, number);
            _log.WriteTile(level, number, tile.ToBytes(HashTile.Width));
        }

        Remember(level, number, tile);
        return tile;
    }

    private HashTile Remade(int level, long number)
    {
        HashTile tile = new();
        long first = number * HashTile.Width;
        if (level > 0)
        {
            for (int i = 0; i < HashTile.Width; i++)
            {
                tile.Append(Full(level - 1, first + i).Root);
            }

            return tile;
        }

        _store.Chain.RequireEntryKept(first);
        foreach (byte[] entry in ReadEntries(first, HashTile.Width)
            ?? throw new StoreCorruptException("blocks", $"entries from {first} on"))
        {
            tile.Append(MerkleTree.LeafHash(entry));
        }

        return tile;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Block {Height} does not continue the hash tree in log.db. Rebuilding the tree "
            + "from the blocks.")]
    private static partial void LogMisfit(ILogger logger, long height);
}
