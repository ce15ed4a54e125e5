using System.Collections.Immutable;

namespace Tomada.Ledger;

/// <summary>The framework's own lookup is in a class that the core may not use.</summary>
internal static class RowLookup
{
    /// <summary>Returns a row, or null if there is none.</summary>
    public static TValue? Find<TKey, TValue>(
        this ImmutableSortedDictionary<TKey, TValue> rows, TKey key)
        where TKey : notnull
        where TValue : class => rows.TryGetValue(key, out TValue? row) ? row : null;
}
