using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Node.Ocpi.Protocol;

/// <summary>A field is missing or invalid. The listener responds with status 2001.</summary>
/// <param name="path">The field's path, such as <c>evses[2].uid</c>.</param>
/// <param name="why">The rest of the sentence. It never contains a card ID.</param>
internal sealed class OcpiFieldException(string path, string why) : Exception($"{path} {why}")
{
    public string Field => path;

    /// <summary>Returns the message with another name for the field.</summary>
    public string MessageFor(string name) => name + Message[Field.Length..];
}

/// <summary>
/// Reads the fields of an object. A required field that is missing, and any field that is invalid,
/// throws an <see cref="OcpiFieldException"/> with the field's path. It quotes a wrong number,
/// time or choice, but nothing that could be a card ID.
/// </summary>
/// <param name="Json">The object.</param>
/// <param name="Path">Its path in the body; empty for the body itself.</param>
internal readonly record struct OcpiFields(JsonObject Json, string Path = "")
{
    private const int DefaultLengthMax = 255;
    private const int QuotedCharsMax = 40;
    private const int CardDigitsMin = 8;

    // Sums and products of such numbers cannot overflow a decimal.
    private const decimal NumberMax = 1e12m;

    public bool Has(string name) => Json[name] is not null;

    /// <summary>Creates the exception for a field, such as ("kwh", "must be positive").</summary>
    public OcpiFieldException Invalid(string name, string why) => new(PathOf(name), why);

    public string Text(string name, int lengthMax = DefaultLengthMax) =>
        OptionalText(name, lengthMax) ?? throw Missing(name);

    /// <summary>Reads a string. A number counts as its text, and "" counts as missing.</summary>
    public string? OptionalText(string name, int lengthMax = DefaultLengthMax) =>
        TextOf(Json[name], name, lengthMax);

    /// <summary>Reads an ID of printable ASCII. Compare IDs without regard to case.</summary>
    public string Id(string name, int lengthMax = 36) =>
        OptionalId(name, lengthMax) ?? throw Missing(name);

    public string? OptionalId(string name, int lengthMax = 36)
    {
        string? id = OptionalText(name, lengthMax);
        return id is null || !id.AsSpan().ContainsAnyExceptInRange(' ', '~')
            ? id
            : throw Invalid(name, "must contain only printable ASCII characters");
    }

    /// <summary>Reads an enum value, and returns it as it is spelled in the list.</summary>
    public string Choice(string name, params string[] allowed) =>
        OptionalChoice(name, allowed) ?? throw Missing(name);

    public string? OptionalChoice(string name, params string[] allowed) =>
        OptionalText(name) is not { } text
            ? null
            : allowed.FirstOrDefault(each => each.Equals(text, StringComparison.OrdinalIgnoreCase))
                ?? throw Wrong(name, $"must be one of {string.Join(", ", allowed)}");

    public decimal Number(string name, decimal min = -NumberMax, decimal max = NumberMax) =>
        OptionalNumber(name, min, max) ?? throw Missing(name);

    /// <summary>Reads a number, also one that was sent as a string.</summary>
    public decimal? OptionalNumber(string name, decimal min = -NumberMax, decimal max = NumberMax)
    {
        if (Json[name] is not { } node)
        {
            return null;
        }

        if (!decimal.TryParse(
            Scalar(node), NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number))
        {
            throw Wrong(name, "must be a number");
        }

        return number >= min && number <= max
            ? number
            : throw Wrong(name, FormattableString.Invariant($"must be from {min} to {max}"));
    }

    public int? OptionalInteger(string name, int min = 0, int max = int.MaxValue) =>
        OptionalNumber(name, min, max) switch
        {
            null => null,
            { } number when decimal.IsInteger(number) => (int)number,
            _ => throw Wrong(name, "must be a whole number"),
        };

    public bool Flag(string name) => OptionalFlag(name) ?? throw Missing(name);

    public bool? OptionalFlag(string name) => Json[name]?.GetValueKind() switch
    {
        null => null,
        JsonValueKind.True => true,
        JsonValueKind.False => false,
        _ => bool.TryParse(Scalar(Json[name]!), out bool flag)
            ? flag
            : throw Wrong(name, "must be true or false"),
    };

    public DateTimeOffset Time(string name) => OptionalTime(name) ?? throw Missing(name);

    public DateTimeOffset? OptionalTime(string name) => OptionalText(name) is not { } text
        ? null
        : OcpiJson.ParseTime(text)
            ?? throw Wrong(name, "must be a time such as 2027-01-31T18:30:00Z");

    /// <summary>Reads <c>country_code</c> and <c>party_id</c>.</summary>
    public OcpiParty Party() => OptionalParty() ?? throw Missing("country_code");

    public OcpiParty? OptionalParty()
    {
        if (!Has("country_code") && !Has("party_id"))
        {
            return null;
        }

        string country = Text("country_code");
        return OcpiParty.From(country, Text("party_id"))
            ?? throw (country.Length == 2 && country.All(char.IsAsciiLetter)
                ? Wrong("party_id", "must be three letters or digits")
                : Wrong("country_code", "must be two letters"));
    }

    public OcpiFields Object(string name) => OptionalObject(name) ?? throw Missing(name);

    public OcpiFields? OptionalObject(string name) =>
        Json[name] is { } node ? ObjectOf(node, name) : null;

    /// <summary>Reads a list of objects. A missing list is empty.</summary>
    public List<OcpiFields> Objects(string name, int countMin = 0, int countMax = int.MaxValue)
    {
        OcpiFields self = this;
        return [.. Items(name, countMin, countMax)
            .Select((each, at) => self.ObjectOf(each, $"{name}[{at}]"))];
    }

    /// <summary>Reads a list of strings. A missing list is empty.</summary>
    public List<string> Texts(
        string name, int countMax = int.MaxValue, int lengthMax = DefaultLengthMax)
    {
        OcpiFields self = this;
        return [.. Items(name, 0, countMax).Select((each, at) =>
            self.TextOf(each, $"{name}[{at}]", lengthMax) ?? throw self.Missing($"{name}[{at}]"))];
    }

    private static string? Scalar(JsonNode node) => node.GetValueKind() switch
    {
        JsonValueKind.String => node.ToString(),
        JsonValueKind.Number => node.ToJsonString(),
        _ => null,
    };

    private JsonArray Items(string name, int countMin, int countMax)
    {
        JsonArray items = (Json[name] ?? new JsonArray()) as JsonArray
            ?? throw Invalid(name, "must be a list");
        if (items.Count < countMin)
        {
            throw Invalid(name, $"must have at least {countMin} item(s)");
        }

        return items.Count <= countMax
            ? items
            : throw Invalid(name, $"must have at most {countMax} items, not {items.Count}");
    }

    private string? TextOf(JsonNode? node, string name, int lengthMax) =>
        (node is null ? "" : Scalar(node)) switch
        {
            null => throw Invalid(name, "must be a string"),
            "" => null,
            { } text when text.Length <= lengthMax => text,
            { } text => throw Invalid(
                name, $"must have at most {lengthMax} characters, not {text.Length}"),
        };

    private OcpiFields ObjectOf(JsonNode? node, string name) => node is JsonObject json
        ? new OcpiFields(json, PathOf(name))
        : throw Invalid(name, "must be an object");

    private OcpiFieldException Wrong(string name, string why)
    {
        string text = Scalar(Json[name]!) ?? "";
        bool mayBeCard = text.Count(char.IsAsciiHexDigit) >= CardDigitsMin
            && text.All(each => char.IsAsciiLetterOrDigit(each) || each is ':' or '-');
        bool isQuoted = text.Length is > 0 and <= QuotedCharsMax
            && !text.AsSpan().ContainsAnyExceptInRange(' ', '~');
        return Invalid(name, isQuoted && !mayBeCard ? $"{why}, not '{text}'" : why);
    }

    private OcpiFieldException Missing(string name) => Invalid(name, "is missing");

    private string PathOf(string name) => Path.Length == 0 ? name : $"{Path}.{name}";
}
