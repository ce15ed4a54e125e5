using System.Collections.Frozen;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>Removes tokens and card IDs from what is traced, logged or shown to staff.</summary>
internal static partial class OcpiMask
{
    public const string Hidden = "***";

    private const int MessageLengthMax = 300;

    /// <summary>
    /// The text fields that are shown. All others are hidden, because a backend can put a card ID
    /// into any field of its own.
    /// </summary>
    private static readonly FrozenSet<string> s_shown = """
        country_code party_id location_id evse_uid evse_uids evse_id connector_id session_id
        tariff_id tariff_ids reservation_id request_id credit_reference_id status type result
        allowed whitelist auth_method currency last_updated start_date_time end_date_time
        expiry_date start_time end_time start_date end_date day_of_week standard format power_type
        connector_standard connector_format connector_power_type capabilities latitude longitude
        name address city postal_code country time_zone issuer role identifier version
        reservation_status encoding_method nature tax_included start_datetime end_datetime
        stop_date_time hub_party_id
        """.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries)
        .ToFrozenSet(StringComparer.Ordinal);

    /// <summary>Returns a body as text, with only the fields that are known to be safe.</summary>
    public static string? Body(JsonNode? body, ObjectKind kind)
    {
        if (body is null)
        {
            return null;
        }

        int budget = OcpiLimits.TraceBodyMax / 8;
        string text = Encoding.UTF8.GetString(
            OcpiJson.ToBytes(Copy(body, kind == ObjectKind.Evse ? "evses" : "", "", ref budget)!));
        return text.Length <= OcpiLimits.TraceBodyMax
            ? text
            : string.Concat(text.EnumerateRunes().Take(OcpiLimits.TraceBodyMax)) + "…";
    }

    /// <summary>Returns a path without card IDs and without the secrets of response URLs.</summary>
    public static string Path(string module, OcpiSide side, IEnumerable<string> path) =>
        string.Join('/', path.Select((segment, at) => (module, side) switch
        {
            (ModuleIds.Tokens, OcpiSide.Receiver) when at < 2 && segment.Length <= 3 => segment,
            (ModuleIds.Tokens, _) when segment != "authorize" => Hidden,
            (ModuleIds.Commands, OcpiSide.Sender) => Hidden,
            _ => Uri.EscapeDataString(segment[..Math.Min(segment.Length, 64)]),
        }).Prepend(module));

    /// <summary>Cleans a backend's error message, which may quote any part of a request.</summary>
    public static string Message(string text, OcpiConnection connection, OcpiCall call)
    {
        ConnectionTokens tokens = connection.Tokens;
        IEnumerable<string> secrets =
            new[] { tokens.Outgoing, tokens.Incoming, tokens.Offered, tokens.Registration }
                .OfType<string>()
                .SelectMany(x => new[] { x, Convert.ToBase64String(Encoding.UTF8.GetBytes(x)) })
                .Concat(call.Module == ModuleIds.Tokens ? call.Path : [])
                .Concat(SecretsOf(call.Body, "", ""));
        foreach (string secret in secrets.Where(each => each.Length > 3 && each != "authorize")
            .OrderByDescending(each => each.Length))
        {
            text = text.Replace(secret, Hidden, StringComparison.OrdinalIgnoreCase);
        }

        // The message may also name a card that was not in the request.
        return string.Concat(PossibleId().Replace(text, HideIfNumbered).EnumerateRunes()
            .Take(MessageLengthMax).Select(each => Rune.IsControl(each) ? new Rune(' ') : each));
    }

    private static string HideIfNumbered(Match word) =>
        word.Value.Any(char.IsAsciiDigit) || word.Value.All(char.IsAsciiHexDigit)
            ? Hidden
            : word.Value;

    private static bool IsShown(string parent, string name) =>
        name == "id"
            ? !parent.Contains("token", StringComparison.Ordinal)
            : s_shown.Contains(name) || (parent, name) is ("evses", "uid");

    private static IEnumerable<string> SecretsOf(JsonNode? node, string parent, string name) =>
        node switch
        {
            JsonObject fields => fields.SelectMany(each => SecretsOf(each.Value, name, each.Key)),
            JsonArray list => list.SelectMany(each => SecretsOf(each, parent, name)),
            JsonValue value when !IsShown(parent, name) && value.TryGetValue(out string? text) =>
                [text],
            _ => [],
        };

    /// <summary>The budget of values keeps a large page from being copied whole.</summary>
    private static JsonNode? Copy(JsonNode? node, string name, string parent, ref int budget)
    {
        budget--;
        if (node is JsonObject fields)
        {
            JsonObject copy = [];
            for (int at = 0; at < fields.Count && budget > 0; at++)
            {
                (string key, JsonNode? value) = fields.GetAt(at);
                string shown = PossibleId().Replace(key, HideIfNumbered);
                copy[shown] = Copy(value, key, name, ref budget);
            }

            return copy;
        }

        if (node is JsonArray list)
        {
            JsonArray copy = [];
            for (int at = 0; at < list.Count && budget > 0; at++)
            {
                copy.Add(Copy(list[at], name, parent, ref budget));
            }

            return copy;
        }

        // A card ID can arrive as a number, but then it is a long one or has a known name.
        bool isAmount = node is JsonValue scalar && !scalar.TryGetValue(out string? _)
            && name is not ("uid" or "auth_id" or "contract_id" or "visual_number" or "token")
            && node.ToJsonString().Split('.')[0].Length < 8;
        return node is null || isAmount || IsShown(parent, name) ? node?.DeepClone() : Hidden;
    }

    [GeneratedRegex("[A-Za-z0-9:+/=-]{8,}")]
    private static partial Regex PossibleId();
}
