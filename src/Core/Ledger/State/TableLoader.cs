using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Ledger;

/// <summary>Decoded rows that are not in their table yet.</summary>
/// <param name="Leaves">Their leaves in the state tree.</param>
/// <param name="Append">Adds them after the earlier rows. Returns why it cannot, or null.</param>
internal sealed record DecodedSection(List<StateChange> Leaves, Func<string?> Append)
{
    public static DecodedSection Invalid(string why) => new([], () => why);
}

/// <summary>The rows of a table as they come back from their bytes.</summary>
internal abstract class TableLoader
{
    public abstract object Rows { get; }

    /// <summary>Decodes and hashes rows. It changes nothing, so calls may overlap.</summary>
    public abstract DecodedSection Decode(StateSection section);
}

internal sealed class TableLoader<TKey, TValue>(Table<TKey, TValue> table) : TableLoader
    where TKey : notnull
{
    private readonly ImmutableSortedDictionary<TKey, TValue>.Builder _rows =
        ImmutableSortedDictionary.CreateBuilder<TKey, TValue>();

    private bool _isEmpty = true;
    private TKey? _last;

    public override object Rows => _rows.ToImmutable();

    public override DecodedSection Decode(StateSection section)
    {
        List<(TKey, TValue)> rows = new(section.Rows.Length);
        List<StateChange> leaves = new(section.Rows.Length);
        foreach (StateRow row in section.Rows)
        {
            if (!table.Key.TryDecode(row.Key, out TKey? key, out string? why))
            {
                return DecodedSection.Invalid($"{table.Name}: key: {why}");
            }

            if (!table.Value.TryDecode(row.Value, out TValue? value, out why))
            {
                return DecodedSection.Invalid($"{table.Name}: value: {why}");
            }

            rows.Add((key, value));
            leaves.Add(new StateChange(StateTree.Path(table.Name, row.Key), Digest.Of(row.Value)));
        }

        return new(leaves, () => Append(rows));
    }

    private string? Append(List<(TKey, TValue)> rows)
    {
        foreach ((TKey key, TValue value) in rows)
        {
            if (!_isEmpty && Comparer<TKey>.Default.Compare(_last!, key) >= 0)
            {
                return $"{table.Name}: rows are not in the order of their keys";
            }

            _isEmpty = false;
            _last = key;
            _rows.Add(key, value);
        }

        return null;
    }
}
