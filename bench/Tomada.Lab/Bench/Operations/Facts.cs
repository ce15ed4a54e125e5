using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Tomada.Primitives;
using Tomada.Testing.Nodes;

namespace Tomada.Lab.Bench.Operations;

/// <summary>The values that calls name as <c>$name</c>.</summary>
internal sealed partial class Facts(MonthNetwork network)
{
    /// <summary>The cursor of the latest call that has no added filter.</summary>
    public const string Next = "next";

    private readonly Dictionary<string, string> _values = [];

    /// <summary>Sets the values that no response supplies. Those of changes differ by round.
    /// </summary>
    public void StartRound(int round)
    {
        Timestamp now = OcppCharger.TimeOf(null);
        Timestamp start = new Timestamp(now.UnixMs / 60_000 * 60_000).Plus(Hours(2 * round));
        DateTimeOffset today = TimeProvider.System.GetUtcNow();
        (string Name, object Value)[] all =
        [
            ("round", round),
            ("month", today.ToString("yyyy-MM", CultureInfo.InvariantCulture)),
            ("weekAgo", now.Plus(Hours(-7 * 24))), ("tomorrow", now.Plus(Hours(24))),
            ("start", start), ("end", start.Plus(Hours(0.5))), ("later", start.Plus(Hours(1))),
            ("tariff", BenchStations.Tariff.Hash()), ("nothing", Digest.Of("nothing"u8)),
            ("knownCard", network.Own.CardOf(2)), ("newCard", CardsBench.IdOf(-2 - round)),
        ];
        Array.ForEach(all, x => _values[x.Name] = FormattableString.Invariant($"{x.Value}"));

        static TimeSpan Hours(double hours) => TimeSpan.FromHours(hours);
    }

    /// <summary>Returns the name of a fact that a call needs and nothing has supplied, or null.
    /// </summary>
    public string? FindMissing(Call call) => Name()
        .Matches(string.Join(' ', [.. call.Arguments, call.Body]))
        .Select(each => each.Groups[1].Value).FirstOrDefault(each => !_values.ContainsKey(each));

    public string Fill(string text) => Name().Replace(
        text.Replace("\\n", "\n", StringComparison.Ordinal), x => _values[x.Groups[1].Value]);

    public void Capture(Call call, byte[] response)
    {
        JsonNode? json = response is [(byte)'{' or (byte)'[', ..]
            && (call.Captures.Length > 0 || call.Operation.Parameters.Any(IsCursor))
                ? JsonNode.Parse(response)
                : null;
        _values.Remove(Next);
        if (json is JsonObject page && (page[Next] ?? page["before"] ?? page["after"]) is { } next)
        {
            _values[Next] = $"{next}";
        }

        foreach (string[] capture in call.Captures.Select(each => each.Split('=')))
        {
            if (capture[1] == "*")
            {
                _values[capture[0]] = Encoding.UTF8.GetString(response);
            }
            else if (Find(json, capture[1].Split('.')) is { } found)
            {
                _values[capture[0]] = $"{found}";
            }
        }

        static bool IsCursor(Parameter each) => each.Name is "before" or "after" or "page";
    }

    private static JsonNode? Find(JsonNode? from, string[] path) => (from, path) switch
    {
        (null, _) or (_, []) => from,
        (JsonArray list, ["?", .. var rest]) =>
            list.Select(each => Find(each, rest)).FirstOrDefault(each => each is not null),
        (JsonArray list, [var index, .. var rest]) =>
            Find(list.ElementAtOrDefault(int.Parse(index, CultureInfo.InvariantCulture)), rest),
        _ => Find(from[path[0]], path[1..]),
    };

    [GeneratedRegex(@"\$([a-zA-Z]+)")]
    private static partial Regex Name();
}
