using System.Collections.Immutable;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>Indexes whose rows are sorted sets. No row is empty.</summary>
internal static class SortedSets
{
    public static Codec<ImmutableSortedSet<T>> CodecOf<T>(Codec<T> item) =>
        Codecs.List(item, 0, int.MaxValue)
            .Convert<ImmutableSortedSet<T>>(list => [.. list], set => [.. set]);

    public static void Add<TKey, T>(
        WorkingTable<TKey, ImmutableSortedSet<T>> table, TKey key, T item)
        where TKey : notnull =>
        table.Put(key, table.TryGet(key, out ImmutableSortedSet<T>? set) ? set.Add(item) : [item]);

    public static void Remove<TKey, T>(
        WorkingTable<TKey, ImmutableSortedSet<T>> table, TKey key, T item)
        where TKey : notnull
    {
        if (table.TryGet(key, out ImmutableSortedSet<T>? set)
            && set.Remove(item) is { IsEmpty: false } rest)
        {
            table.Put(key, rest);
        }
        else
        {
            table.Remove(key);
        }
    }

    public static IEnumerable<KeyValuePair<TKey, ImmutableSortedSet<T>>> Of<TKey, T>(
        IEnumerable<(TKey Key, T Item)> items)
        where TKey : notnull => items.GroupBy(each => each.Key, each => each.Item)
            .Select(group => KeyValuePair.Create(group.Key, group.ToImmutableSortedSet()));
}
