using System.Collections.Frozen;
using System.Text.Json.Nodes;

namespace Tomada.Import;

/// <summary>
/// The fields of one kind of object in a feed: those that Tomada applies, and those that it only
/// keeps and reports as having no effect.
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
    /// Removes null fields and corrects the spelling of names such as <c>dayOfWeek</c>.
    /// </summary>
    public void Tidy(JsonObject record, RecordLog log)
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
                log.Correct($"{_kind}: field renamed to '{known}'", name);
            }
        }
    }

    /// <summary>Returns the fields that OCPI does not define.</summary>
    public IEnumerable<string> Unknown(JsonObject record) =>
        record.Select(each => each.Key).Where(each => !IsKnown(each));

    /// <summary>Counts every field that has no effect.</summary>
    public void CountIgnored(JsonObject record, RecordLog log)
    {
        foreach ((string name, JsonNode? _) in record)
        {
            if (!_applied.Contains(name))
            {
                log.Ignore($"{_kind}: {name}");
            }
        }
    }

    private bool IsKnown(string name) => _applied.Contains(name) || _kept.Contains(name);

    private static string Fold(string name) => string.Concat(
        name.Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant));

    private static FrozenSet<string> Words(string words) => words
        .Split(' ', StringSplitOptions.RemoveEmptyEntries).ToFrozenSet(StringComparer.Ordinal);
}
