using System.Collections.Immutable;

namespace Tomada.Ledger;

/// <summary>Keeps tariffs or EVSEs in the state while an archived record can need them.</summary>
/// <param name="Pins">The newest batch that names each.</param>
/// <param name="ByBatch">The same by batch.</param>
internal readonly record struct ArchivePins<TKey>(
    Table<TKey, int> Pins, Table<int, ImmutableSortedSet<TKey>> ByBatch)
    where TKey : notnull
{
    public void Add(Working state, TKey key, int batch)
    {
        if (state.Of(Pins).TryGet(key, out int before))
        {
            if (before == batch)
            {
                return;
            }

            SortedSets.Remove(state.Of(ByBatch), before, key);
        }

        state.Of(Pins).Put(key, batch);
        SortedSets.Add(state.Of(ByBatch), batch, key);
    }

    /// <summary>Releases some that only batches below a number name.</summary>
    public void Release(Working state, int firstBatch)
    {
        foreach ((int batch, TKey key) in state.Of(ByBatch).Rows
            .TakeWhile(row => row.Key < firstBatch)
            .SelectMany(row => row.Value, (row, key) => (row.Key, key))
            .Take(ArchiveLimits.ExpiringMax))
        {
            state.Of(Pins).Remove(key);
            SortedSets.Remove(state.Of(ByBatch), batch, key);
        }
    }
}
