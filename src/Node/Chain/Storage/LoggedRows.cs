using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>
/// The tables <c>votes</c> and <c>pending</c>, with the changes that are only in the vote log. The
/// store's writer changes it, and any thread may call <see cref="IsPending"/>.
/// </summary>
internal sealed class LoggedRows
{
    private readonly Lock _gate = new();
    private readonly Dictionary<(long Height, int Kind, long Ballot), VoteRecord> _votes;
    private readonly HashSet<TransactionId> _stored;
    private readonly List<TransactionId> _removed = [];
    private readonly Dictionary<TransactionId, (long Arrival, PendingTransaction Row)> _added = [];
    private long _arrivals;
    private long _prunedBelow;

    public LoggedRows(SqliteConnection db)
    {
        _votes = VoteRows.ReadUnchecked(db).ToDictionary(KeyOf);
        _stored = [.. PendingRows.ReadIds(db)];
    }

    public bool IsPending(TransactionId id)
    {
        lock (_gate)
        {
            return _stored.Contains(id) || _added.ContainsKey(id);
        }
    }

    /// <inheritdoc cref="VoteRows.Write"/>
    public void RequireConsistent(ImmutableArray<VoteRecord> votes)
    {
        Dictionary<(long, int, long), VoteRecord>? earlier = votes.Length > 1 ? [] : null;
        foreach (VoteRecord vote in votes)
        {
            if (_votes.TryGetValue(KeyOf(vote), out VoteRecord? first)
                || (earlier is not null && earlier.TryGetValue(KeyOf(vote), out first)))
            {
                VoteRows.RequireSame(first.Bytes, vote);
            }

            earlier?.TryAdd(KeyOf(vote), vote);
        }
    }

    public void Apply(StoreBatch batch)
    {
        foreach (VoteRecord vote in batch.Votes)
        {
            _votes.TryAdd(KeyOf(vote), vote);
        }

        if (batch.PruneVotesBelow is { } height)
        {
            _prunedBelow = Math.Max(_prunedBelow, height);
            foreach (VoteRecord vote in _votes.Values)
            {
                if (vote.Height < height)
                {
                    _votes.Remove(KeyOf(vote));
                }
            }
        }

        lock (_gate)
        {
            foreach (PendingTransaction pending in batch.PendingAdded)
            {
                if (!_stored.Contains(pending.Id))
                {
                    _added.TryAdd(pending.Id, (_arrivals++, pending));
                }
            }

            foreach (TransactionId id in batch.PendingRemoved)
            {
                if (!_added.Remove(id) && _stored.Remove(id))
                {
                    _removed.Add(id);
                }
            }
        }
    }

    /// <summary>Brings the tables up to date.</summary>
    public void Write(SqliteConnection db)
    {
        VoteRows.Prune(db, _prunedBelow);
        foreach (VoteRecord vote in _votes.Values)
        {
            VoteRows.Write(db, vote);
        }

        _removed.ForEach(id => PendingRows.Remove(db, id));
        foreach ((_, PendingTransaction row) in _added.Values.OrderBy(each => each.Arrival))
        {
            PendingRows.Add(db, row);
        }
    }

    private static (long, int, long) KeyOf(VoteRecord vote) =>
        (vote.Height, vote.Kind, vote.Ballot);
}
