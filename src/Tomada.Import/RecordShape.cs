using System.Collections.Frozen;
using System.Text.Json.Nodes;
using Tomada.Import.Ocpi;

namespace Tomada.Import;

/// <summary>
/// The fields of one kind of object in a feed: which have a say here, and which are for people and
/// other programs and are counted as not applied.
/// </summary>
internal sealed class RecordShape
{
    private readonly string _kind;
    private readonly FrozenSet<string> _applied;
    private readonly FrozenSet<string> _kept;
    private readonly FrozenDictionary<string, string> _spellings;

    public RecordShape(string kind, string applied, string kept)
    {
        _kind = kind;
        _applied = Words(applied);
        _kept = Words(kept);
        _spellings = _applied.Concat(_kept).ToFrozenDictionary(Fold, StringComparer.Ordinal);
    }

    /// <summary>
    /// Takes fields that are null out, as they say nothing, and gives those their name that only
    /// spell it in another way (<c>dayOfWeek</c>).
    /// </summary>
    public void Tidy(JsonObject record, Mending mending)
    {
        List<KeyValuePair<string, JsonNode?>>? odd = null;
        foreach (KeyValuePair<string, JsonNode?> each in record)
        {
            if (each.Value is null || !IsKnown(each.Key))
            {
                (odd ??= []).Add(each);
            }
        }

        foreach ((string name, JsonNode? value) in odd ?? [])
        {
            if (value is null)
            {
                record.Remove(name);
            }
            else if (_spellings.TryGetValue(Fold(name), out string? known)
                && record[known] is null)
            {
                record.Remove(name);
                record[known] = value;
                mending.Did($"{_kind}: a field was spelled in another way than '{known}'", name);
            }
        }
    }

    /// <summary>The fields that no rule of OCPI names.</summary>
    public IEnumerable<string> Unknown(JsonObject record) =>
        record.Select(each => each.Key).Where(each => !IsKnown(each));

    /// <summary>Counts every field that has no say here.</summary>
    public void CountKept(JsonObject record, Mending mending)
    {
        foreach ((string name, JsonNode? _) in record)
        {
            if (!_applied.Contains(name))
            {
                mending.Kept($"{_kind}: {name}");
            }
        }
    }

    private bool IsKnown(string name) => _applied.Contains(name) || _kept.Contains(name);

    private static string Fold(string name) => string.Concat(
        name.Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant));

    private static FrozenSet<string> Words(string words) => words
        .Split(' ', StringSplitOptions.RemoveEmptyEntries).ToFrozenSet(StringComparer.Ordinal);
}
