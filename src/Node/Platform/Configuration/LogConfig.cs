using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>The level and format of the node's log.</summary>
/// <param name="Level">The lowest level that is logged. Default: info.</param>
/// <param name="Format">"text" writes one line for each event. "json" writes one JSON object for
/// each line, with a field for each ID. Default: text.</param>
/// <param name="Categories">Other levels for some categories, each as category=level, such as
/// Tomada.Node.Peers=debug. An entry applies to every category that starts with its name, and the
/// longest match wins. Default: none.</param>
public sealed record LogConfig(
    LogThreshold? Level = null,
    LogFormat? Format = null,
    ImmutableArray<CategoryLevel>? Categories = null)
{
    /// <summary>The maximum number of categories with their own level.</summary>
    public const int CategoriesMax = 32;

    public static Codec<LogConfig> Codec { get; } = RecordCodec<LogConfig>.Part()
        .OptionalValue(
            1, "level", x => x.Level,
            Codecs.Enum<LogThreshold>(each => each.ToString().ToLowerInvariant()))
        .OptionalValue(
            2, "format", x => x.Format,
            Codecs.Enum<LogFormat>(each => each.ToString().ToLowerInvariant()))
        .OptionalValue(
            3, "categories", x => x.Categories, Codecs.List(CategoryLevel.Codec, 1, CategoriesMax));
}

/// <summary>The lowest level that is logged.</summary>
public enum LogThreshold
{
    Debug = LogLevel.Debug,
    Info = LogLevel.Information,
    Warn = LogLevel.Warning,
    Error = LogLevel.Error,
}

/// <summary>The format of a log line.</summary>
public enum LogFormat
{
    Text = 1,
    Json = 2,
}

/// <summary>The level of the log categories that start with a name.</summary>
public sealed partial record CategoryLevel(string Category, LogThreshold Level)
{
    public static Codec<CategoryLevel> Codec { get; } = Codecs.Text(1, 200).Convert(
        Parse,
        each => $"{each.Category}={each.Level.ToString().ToLowerInvariant()}",
        "a category, '=' and debug, info, warn or error, such as Tomada.Node.Peers=debug");

    private static CategoryLevel Parse(string text) =>
        Spelling().Match(text) is { Success: true, Groups: var parts }
            ? new(parts[1].Value, Enum.Parse<LogThreshold>(parts[2].Value, ignoreCase: true))
            : throw new FormatException($"'{text}' is not a category with a level.");

    [GeneratedRegex(@"\A([A-Za-z0-9.]+)=(debug|info|warn|error)\z")]
    private static partial Regex Spelling();
}
