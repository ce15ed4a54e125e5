using System.Collections;
using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>A setting of <c>tomada.json</c> that an environment variable can override.</summary>
/// <param name="Path">Its field names from the top level, such as http and listen.</param>
/// <param name="Type">The type of its value.</param>
/// <param name="IsObject">Whether it contains other settings.</param>
public sealed record Setting(ImmutableArray<string> Path, Type Type, bool IsObject)
{
    /// <summary>The name of the variable, such as TOMADA_HTTP_LISTEN.</summary>
    public string Variable { get; } =
        EnvironmentSettings.Prefix + string.Join('_', Path.Select(EnumNames.UpperSnake));
}

/// <summary>
/// Applies environment variables to the text of <c>tomada.json</c>. The names follow from the
/// codec, so a new setting gets its variable automatically.
/// </summary>
public static class EnvironmentSettings
{
    /// <summary>The start of every variable's name.</summary>
    public const string Prefix = "TOMADA_";

    // Lazy, because most commands have no variables to apply.
    private static readonly Lazy<ImmutableArray<Setting>> s_all =
        new(() => [.. SettingsOf(NodeConfig.Codec.Fields, [])]);

    /// <summary>Every setting. An object comes before the settings in it.</summary>
    public static ImmutableArray<Setting> All => s_all.Value;

    /// <summary>Reads this process's variables that start with the prefix.</summary>
    public static Dictionary<string, string> ReadProcess() => Environment
        .GetEnvironmentVariables()
        .Cast<DictionaryEntry>()
        .Where(each => ((string)each.Key).StartsWith(Prefix, StringComparison.Ordinal))
        .ToDictionary(each => (string)each.Key, each => (string?)each.Value ?? "");

    /// <summary>Returns the settings that variables override. An empty one is ignored.</summary>
    public static ImmutableArray<Setting> Overridden(
        IReadOnlyDictionary<string, string> variables) => variables.Count == 0
        ? []
        : [.. All.Where(each => variables.GetValueOrDefault(each.Variable, "").Length > 0)];

    /// <summary>
    /// Returns the variables that start like an object's setting but match none. They are not
    /// errors, because Kubernetes sets variables with the names of its services.
    /// </summary>
    public static IEnumerable<string> Misspelled(IReadOnlyDictionary<string, string> variables) =>
        from name in variables.Keys.Order(StringComparer.Ordinal)
        where All.All(each => each.Variable != name)
        where All.Any(each =>
            each.IsObject && name.StartsWith(each.Variable + "_", StringComparison.Ordinal))
        select name;

    /// <summary>Returns the configuration's text with the values of the variables.</summary>
    /// <exception cref="JsonException">The file is not JSON.</exception>
    /// <exception cref="FormatException">A variable must contain JSON and does not.</exception>
    internal static ReadOnlyMemory<byte> Apply(
        ReadOnlyMemory<byte> saved, IReadOnlyDictionary<string, string> variables)
    {
        if (SavedJson.ParseNode(saved) is not JsonObject root)
        {
            return saved;
        }

        foreach (Setting setting in Overridden(variables))
        {
            Set(root, setting.Path.AsSpan(), ValueOf(setting, variables[setting.Variable]));
        }

        return System.Text.Encoding.UTF8.GetBytes(root.ToJsonString());
    }

    private static void Set(JsonObject parent, ReadOnlySpan<string> path, JsonNode? value)
    {
        if (path.Length == 1)
        {
            // A null field counts as absent.
            parent[path[0]] = value;
            return;
        }

        if (value is not null)
        {
            parent[path[0]] ??= new JsonObject();
        }

        // The codec rejects any other value that the file has in the place of an object.
        if (parent[path[0]] is JsonObject inner)
        {
            Set(inner, path[1..], value);
        }
    }

    private static JsonNode? ValueOf(Setting setting, string text)
    {
        bool isList = setting.Type.IsAssignableTo(typeof(IList));
        if (text == "null")
        {
            return null;
        }

        // An IPv6 address also starts with a bracket, but its port follows the closing one.
        if (setting.IsObject || (isList && text.Trim() is ['[', .., ']']))
        {
            return ParseJson(setting, text);
        }

        if (isList)
        {
            return new JsonArray([.. text.Split(',').Select(each => (JsonNode)each.Trim())]);
        }

        if ((setting.Type == typeof(int) || setting.Type == typeof(long))
            && long.TryParse(text, CultureInfo.InvariantCulture, out long number))
        {
            return JsonValue.Create(number);
        }

        return setting.Type == typeof(bool) && bool.TryParse(text, out bool flag)
            ? JsonValue.Create(flag)
            : JsonValue.Create(text);
    }

    private static JsonNode? ParseJson(Setting setting, string text)
    {
        try
        {
            return SavedJson.ParseNode(System.Text.Encoding.UTF8.GetBytes(text));
        }
        catch (JsonException)
        {
            // The parser's message quotes the value, which may be a secret.
            throw new FormatException(
                $"{setting.Variable} is not valid JSON. Set it to the value that "
                + $"{string.Join('.', setting.Path)} would have in {NodeConfig.FileName}.");
        }
    }

    private static IEnumerable<Setting> SettingsOf(
        IEnumerable<RecordField> fields, ImmutableArray<string> path) =>
        from field in fields
        let type = Nullable.GetUnderlyingType(field.Type) ?? field.Type
        let setting = new Setting(path.Add(field.Name), type, field.Fields.Any())
        from each in SettingsOf(field.Fields, setting.Path).Prepend(setting)
        select each;
}
