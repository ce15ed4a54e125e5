using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>
/// Where the transactions of the newest large blocks stand, until the index has them. Ids are
/// hashes, so each would have a page of its own written before a vote may leave. Here they wait
/// with those of the same first byte, which share pages, and these groups are written by turns as
/// the log grows. Nothing waits longer than a round, so a start finds it all in the newest blocks.
/// Who holds the store's write changes it; any thread may look.
/// </summary>
internal sealed class WaitingPlaces
{
    /// <summary>Bytes from which on a block is large: about a dozen transactions.</summary>
    public const int LargeFromBytes = 8 * 1024;

    /// <summary>Entries of the log in which every group has had its turn.</summary>
    public const int RoundEntries = Groups * TurnEntries;

    private const int Groups = 256;
    private const int TurnEntries = 128;

    private readonly Lock _gate = new();
    private readonly Dictionary<TransactionId, TransactionPlace>[] _groups =
        [.. Enumerable.Range(0, Groups).Select(_ =>
            new Dictionary<TransactionId, TransactionPlace>())];

    private long _turn;

    /// <summary>Takes up what may have waited when the store was closed, or its process killed.
    /// </summary>
    /// <param name="file">The store.</param>
    /// <param name="read">Reads the block of a height, and notes a damaged one for repair.</param>
    public WaitingPlaces(Database file, Func<long, StoredBlock?> read)
    {
        long newest = file.Read(connection => connection.Select(
            "SELECT coalesce(max(first_index), 0) FROM blocks", row => row.GetInt64(0))[0]);
        _turn = newest / TurnEntries;
        foreach (long height in file.Read(connection => connection.Select(
            "SELECT height FROM blocks WHERE first_index > ?1 AND length(bytes) >= ?2",
            row => row.GetInt64(0), newest - RoundEntries, LargeFromBytes)))
        {
            try
            {
                Add(height, BlockRows.TransactionsOf(read(height)!));
            }
            catch (StoreCorruptException)
            {
                // It comes back from a peer, and is indexed then.
            }
        }
    }

    public static bool IsLarge(AppendedBlock block) => block.Block.Length >= LargeFromBytes;

    /// <summary>Null when it does not wait; then the index has it, if any block does.</summary>
    public TransactionPlace? Find(TransactionId id)
    {
        lock (_gate)
        {
            return GroupOf(id).TryGetValue(id, out TransactionPlace place) ? place : null;
        }
    }

    /// <summary>Writes the groups whose turn comes with a block, as a part of its write.</summary>
    public void WriteDue(SqliteConnection connection, AppendedBlock newest) =>
        Write(connection, TurnsUntil(newest));

    /// <summary>That write is on disk.</summary>
    public void Appended(AppendedBlock newest)
    {
        Forget(TurnsUntil(newest));
        _turn = newest.FirstIndex / TurnEntries;
        if (IsLarge(newest))
        {
            Add(newest.Height, newest.Transactions);
        }
    }

    /// <summary>Writes all of them: before blocks are taken away, or the log jumps.</summary>
    public void WriteAll(Database file) => file.Write(
        connection =>
        {
            Write(connection, Groups);
            return true;
        },
        () => Forget(Groups));

    private void Add(long height, IEnumerable<IndexedTransaction> transactions)
    {
        lock (_gate)
        {
            foreach (IndexedTransaction each in transactions)
            {
                GroupOf(each.Id)[each.Id] = new TransactionPlace(height, each.Index);
            }
        }
    }

    private long TurnsUntil(AppendedBlock block) =>
        Math.Min(Groups, (block.FirstIndex / TurnEntries) - _turn);

    private void Write(SqliteConnection connection, long turns)
    {
        for (long turn = _turn; turn < _turn + turns; turn++)
        {
            foreach ((TransactionId id, TransactionPlace place) in _groups[turn % Groups])
            {
                BlockRows.WritePlaceOnce(connection, id, place);
            }
        }
    }

    private void Forget(long turns)
    {
        lock (_gate)
        {
            for (long turn = _turn; turn < _turn + turns; turn++)
            {
                _groups[turn % Groups].Clear();
            }
        }
    }

    private Dictionary<TransactionId, TransactionPlace> GroupOf(TransactionId id)
    {
        Span<byte> bytes = stackalloc byte[Digest.Size];
        id.Digest.CopyTo(bytes);
        return _groups[bytes[0]];
    }
}
