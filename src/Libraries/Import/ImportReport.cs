using System.Buffers;
using System.Globalization;
using System.Text.Json;
using Tomada.Import.Ocpi;

namespace Tomada.Import;

/// <summary>How often one rule applied.</summary>
/// <param name="Rule">The message for people. <see cref="RuleKeys"/> has its key.</param>
/// <param name="Count">How often it applied.</param>
/// <param name="First">The first record that it applied to.</param>
public sealed record ReportEntry(string Rule, long Count, string First);

/// <summary>
/// Counts what an import read, wrote, corrected and rejected, so that nothing is lost silently.
/// </summary>
/// <param name="what">The unit of <see cref="Read"/>: records or ways.</param>
public sealed class ImportReport(string what)
{
    /// <summary>The length at which a description of a record is cut, in characters.</summary>
    private const int FirstMax = 160;

    private readonly Tally _corrected = new();
    private readonly Tally _refused = new();
    private readonly Tally _ignored = new();
    private readonly Tally _warnings = new();
    private readonly HashSet<string> _skippedParts = new(StringComparer.Ordinal);
    private readonly List<(string Name, long Value)> _results = [];

    public string What => what;

    /// <summary>Records in the input.</summary>
    public long Read { get; set; }

    /// <summary>Records in the output, corrected or not.</summary>
    public long Written { get; set; }

    /// <summary>Records that were rejected, each counted once.</summary>
    public long Refused { get; private set; }

    /// <summary>Totals of the output, such as the number of EVSEs.</summary>
    public IReadOnlyList<(string Name, long Value)> Results => _results;

    /// <summary>Corrected values and skipped parts. One record can have several.</summary>
    public IReadOnlyList<ReportEntry> Corrections => _corrected.Entries;

    /// <summary>Rejected records, by reason.</summary>
    public IReadOnlyList<ReportEntry> Refusals => _refused.Entries;

    /// <summary>Fields that were present but have no effect.</summary>
    public IReadOnlyList<ReportEntry> NotApplied => _ignored.Entries;

    /// <summary>Problems with a feed as a whole.</summary>
    public IReadOnlyList<ReportEntry> Warnings => _warnings.Entries;

    /// <summary>Records and parts of records that are missing from the output.</summary>
    public IEnumerable<ReportEntry> LeftOut =>
        Refusals.Concat(Corrections.Where(each => _skippedParts.Contains(each.Rule)));

    /// <summary>Counts a skipped part of a record that is otherwise imported.</summary>
    public void Skip(string reason, string record)
    {
        _skippedParts.Add(reason);
        _corrected.Add(reason, record);
    }

    /// <summary>Counts a field that has no effect.</summary>
    public void Ignore(string field, string record) => _ignored.Add(field, record);

    public void Warn(FeedWarning warning) => _warnings.Add(warning.Rule, warning.Detail);

    /// <summary>Counts a corrected value.</summary>
    public void Correct(string rule, string record) => _corrected.Add(rule, record);

    /// <summary>Counts a correction of a map object, and describes only the first.</summary>
    public void Correct(string rule, string kind, long id, string? detail = null)
    {
        if (!_corrected.TryIncrement(rule))
        {
            _corrected.Add(rule, Describe(kind, id, detail));
        }
    }

    /// <summary>Counts a rejected record.</summary>
    public void Refuse(string reason, string record)
    {
        Refused++;
        _refused.Add(reason, record);
    }

    /// <summary>Counts a rejected map object, and describes only the first.</summary>
    public void Refuse(string reason, string kind, long id, string? detail = null)
    {
        Refused++;
        if (!_refused.TryIncrement(reason))
        {
            _refused.Add(reason, Describe(kind, id, detail));
        }
    }

    /// <summary>Adds a total. Its name is a field of the JSON report, so keep it stable.</summary>
    public void Result(string name, long value) => _results.Add((name, value));

    public ReadOnlySpan<byte> ToJson()
    {
        ArrayBufferWriter<byte> bytes = new();
        using Utf8JsonWriter json = new(bytes, new JsonWriterOptions { Indented = true });
        json.WriteStartObject();
        json.WriteString("what", what);
        json.WriteNumber("read", Read);
        json.WriteNumber("written", Written);
        json.WriteNumber("refused", Refused);
        json.WriteStartObject("results");
        foreach ((string name, long value) in _results)
        {
            json.WriteNumber(name, value);
        }

        json.WriteEndObject();
        Write(json, "corrections", RuleKeys.Group(Corrections, each => each.Rule));
        Write(json, "refusals", RuleKeys.Group(Refusals, each => each.Rule));
        Write(json, "notApplied", NotApplied.GroupBy(each => each.Rule));
        Write(json, "warnings", RuleKeys.Group(Warnings, each => each.Rule));
        json.WriteEndObject();
        json.Flush();
        return bytes.WrittenSpan;
    }

    private static string Describe(string kind, long id, string? detail) => detail is null
        ? string.Create(CultureInfo.InvariantCulture, $"{kind} {id}")
        : string.Create(CultureInfo.InvariantCulture, $"{kind} {id}: {detail}");

    private static void Write(
        Utf8JsonWriter json, string name, IEnumerable<IGrouping<string, ReportEntry>> rules)
    {
        json.WriteStartArray(name);
        foreach (IGrouping<string, ReportEntry> rule in rules)
        {
            json.WriteStartObject();
            json.WriteString("rule", rule.Key);
            json.WriteNumber("count", rule.Sum(each => each.Count));
            json.WriteString("first", rule.First().First);
            json.WriteString("message", string.Join("; ", rule.Select(each => each.Rule)));
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private sealed class Tally
    {
        private readonly Dictionary<string, (long Count, string First)> _counts =
            new(StringComparer.Ordinal);

        public IReadOnlyList<ReportEntry> Entries =>
        [
            .. _counts.OrderBy(each => each.Key, StringComparer.Ordinal)
                .Select(each => new ReportEntry(each.Key, each.Value.Count, each.Value.First)),
        ];

        public bool TryIncrement(string rule)
        {
            bool isKnown = _counts.TryGetValue(rule, out (long Count, string First) known);
            if (isKnown)
            {
                _counts[rule] = known with { Count = known.Count + 1 };
            }

            return isKnown;
        }

        public void Add(string rule, string record)
        {
            if (TryIncrement(rule))
            {
                return;
            }

            string plain = string.Concat(record.Select(each => char.IsControl(each) ? ' ' : each));
            _counts[rule] = (1, plain.Length <= FirstMax ? plain : plain[..FirstMax] + "…");
        }
    }
}
