using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Maintains indexes of sums and counts, in which zero has no row.</summary>
internal static class Sums
{
    /// <summary>Adds an amount, which may be negative, and returns the new sum.</summary>
    public static long Add<TKey>(WorkingTable<TKey, long> sums, TKey key, long amount)
        where TKey : notnull
    {
        sums.TryGet(key, out long sum);
        sum += amount;
        Invariant.Require(sum >= 0, $"I3 the sum for {key} is never below zero");
        if (sum == 0)
        {
            sums.Remove(key);
        }
        else
        {
            sums.Put(key, sum);
        }

        return sum;
    }

    /// <summary>Computes such an index from its parts.</summary>
    public static IEnumerable<KeyValuePair<TKey, long>> Of<TKey>(
        IEnumerable<(TKey Key, long Amount)> parts)
        where TKey : notnull => parts
        .AggregateBy(part => part.Key, 0L, (sum, part) => sum + part.Amount)
        .Where(sum => sum.Value != 0);
}
