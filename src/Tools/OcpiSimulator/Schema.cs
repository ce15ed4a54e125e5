using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Tomada.OcpiSimulator;

/// <summary>A departure from OCPI. A field of another version is recorded but accepted.</summary>
internal sealed record Fault(string Text, bool Rejects = true);

/// <summary>Checks JSON against <see cref="SchemaTables"/>. Faults never quote free text.</summary>
internal sealed partial class Schema
{
    private static readonly Schema[] s_versions =
    [
        new(Wire.V211, SchemaTables.V221 + SchemaTables.V211),
        new(Wire.V221, SchemaTables.V221),
        new(Wire.V230, SchemaTables.V221 + SchemaTables.V230),
    ];

    private readonly Dictionary<string, Dictionary<string, Field>> _classes = [];

    // An open enum has no values.
    private readonly Dictionary<string, string[]> _enums = [];
    private readonly string _version;

    private Schema(string version, string tables)
    {
        _version = version;
        foreach (string definition in tables.Split(';', StringSplitOptions.RemoveEmptyEntries))
        {
            string[] words = definition.Split(
                [' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
            Define(words[0], words[1], words[2..]);
        }
    }

    public static Schema Of(string version) => s_versions.First(each => each._version == version);

    /// <summary>Lists the faults of a value. A patch needs no field but last_updated.</summary>
    public List<Fault> Check(string kind, JsonNode? value, bool isPatch = false)
    {
        List<Fault> faults = [];
        CheckObject(kind, value, "", isPatch, faults);
        return faults;
    }

    /// <summary>Sets absent optional fields to null, and returns the name of the first.</summary>
    public string? AddNulls(string kind, JsonObject value)
    {
        string? first = null;
        foreach ((string name, Field field) in _classes[kind])
        {
            if (field.Cardinality == '?' && value.TryAdd(name, null))
            {
                first ??= name;
            }
        }

        return first;
    }

    /// <summary>Removes the fields, at any depth, that only other versions have.</summary>
    public void RemoveForeignFields(string kind, JsonObject value)
    {
        foreach ((string name, JsonNode? child) in value.ToList())
        {
            if (IsForeign(kind, name))
            {
                value.Remove(name);
            }
            else if (_classes[kind].TryGetValue(name, out Field? field)
                && _classes.ContainsKey(field.Type))
            {
                foreach (JsonObject item in child is JsonObject one ? [one] : value.Items(name))
                {
                    RemoveForeignFields(field.Type, item);
                }
            }
        }
    }

    private static string? CheckString(string type, string text)
    {
        int length = int.Parse(type.AsSpan(1), CultureInfo.InvariantCulture);
        if (text.EnumerateRunes().Count() > length)
        {
            return $"is longer than {length} characters";
        }

        if (type[0] == 'c' && text.Any(letter => letter is < ' ' or > '~'))
        {
            return "must be printable ASCII";
        }

        return text.Any(char.IsControl) ? "must not contain control characters" : null;
    }

    private static string? Require(bool isValid, string expected) =>
        isValid ? null : $"must be {expected}";

    [GeneratedRegex(@"^(?=.{19,25}$)\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z?$")]
    private static partial Regex TimePattern();

    [GeneratedRegex(@"^-?\d{1,3}\.\d{5,7}$")]
    private static partial Regex DegreesPattern();

    [GeneratedRegex(@"^([01]\d|2[0-3]):[0-5]\d$")]
    private static partial Regex TimeOfDayPattern();

    private void Define(string name, string sign, string[] items)
    {
        if (sign is "|" or "~" || _enums.ContainsKey(name))
        {
            _enums[name] = sign == "+=" ? [.. _enums[name], .. items] : items;
            return;
        }

        if (sign == "=")
        {
            _classes[name] = [];
        }

        foreach (string[] parts in items.Select(item => item.Split(':')))
        {
            string type = parts[1].TrimEnd('?', '*', '+');
            _classes[name][parts[0]] = new Field(type, type == parts[1] ? '1' : parts[1][^1]);
        }
    }

    private bool IsForeign(string kind, string name) =>
        !_classes[kind].ContainsKey(name)
        && s_versions.Any(other =>
            other._classes.GetValueOrDefault(kind)?.ContainsKey(name) == true);

    private void CheckObject(
        string kind, JsonNode? node, string prefix, bool isPatch, List<Fault> faults)
    {
        if (node is not JsonObject value)
        {
            faults.Add(new($"{(prefix == "" ? kind : prefix[..^1])} must be an object"));
            return;
        }

        foreach ((string name, Field field) in _classes[kind])
        {
            if (value[name] is { } child)
            {
                CheckField(field, child, prefix + name, faults);
            }
            else if (field.Cardinality is '1' or '+'
                && (!isPatch || (name == "last_updated" && _version != Wire.V211)))
            {
                faults.Add(new($"{prefix}{name} is required"));
            }
        }

        faults.AddRange(
            from pair in value
            where pair.Value is not null && IsForeign(kind, pair.Key)
            select new Fault($"{prefix}{pair.Key} does not exist in {_version}", Rejects: false));
    }

    private void CheckField(Field field, JsonNode value, string path, List<Fault> faults)
    {
        if (field.Cardinality is '1' or '?')
        {
            CheckValue(field.Type, value, path, faults);
            return;
        }

        if (value is not JsonArray items)
        {
            faults.Add(new($"{path} must be a list"));
            return;
        }

        if (items.Count == 0 && field.Cardinality == '+')
        {
            faults.Add(new($"{path} must not be empty"));
        }

        for (int i = 0; i < items.Count; i++)
        {
            CheckValue(field.Type, items[i], $"{path}[{i}]", faults);
        }
    }

    private void CheckValue(string type, JsonNode? value, string path, List<Fault> faults)
    {
        if (_classes.ContainsKey(type))
        {
            CheckObject(type, value, path + ".", isPatch: false, faults);
            return;
        }

        JsonValueKind kind = value?.GetValueKind() ?? JsonValueKind.Null;
        string? fault = type switch
        {
            "n" => Require(kind == JsonValueKind.Number, "a number"),
            "i" => Require(
                int.TryParse(value?.ToJsonString(), CultureInfo.InvariantCulture, out _),
                "a 32-bit integer"),
            "b" => Require(kind is JsonValueKind.True or JsonValueKind.False, "true or false"),
            _ when kind != JsonValueKind.String => "must be a string",
            _ => CheckText(type, value!.GetValue<string>()),
        };
        if (fault is not null)
        {
            faults.Add(new($"{path} {fault}"));
        }
    }

    private string? CheckText(string type, string text) => type switch
    {
        "t" => Require(
            TimePattern().IsMatch(text) && OcpiJson.ParseTime(text) is not null,
            "a UTC time such as 2030-01-31T12:00:00Z"),
        "u" => Require(
            text.Length <= 255 && Uri.TryCreate(text, UriKind.Absolute, out Uri? url)
                && url.Scheme is "http" or "https",
            "an HTTP URL of at most 255 characters"),
        "lat" => CheckDegrees(text, 90, 10),
        "lon" => CheckDegrees(text, 180, 11),
        "hhmm" => Require(TimeOfDayPattern().IsMatch(text), "a time of day such as 08:30"),
        "date" => Require(
            DateOnly.TryParseExact(
                text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out _),
            "a date such as 2030-01-31"),
        _ when _enums.TryGetValue(type, out string[]? values) => Require(
            values.Length == 0 || values.Contains(text), $"a {type} of OCPI {_version}"),
        _ => CheckString(type, text),
    };

    private string? CheckDegrees(string text, int degreesMax, int lengthMax) => Require(
        text.Length <= lengthMax && DegreesPattern().IsMatch(text)
            && (_version != Wire.V211 || text[^7] == '.')
            && decimal.TryParse(text, CultureInfo.InvariantCulture, out decimal degrees)
            && Math.Abs(degrees) <= degreesMax,
        $"degrees with {(_version == Wire.V211 ? "6" : "5 to 7")} decimals "
        + $"in at most {lengthMax} characters");

    private sealed record Field(string Type, char Cardinality);
}
