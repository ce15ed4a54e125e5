using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Http;

/// <summary>Where a request has a parameter.</summary>
internal enum ParameterPlace
{
    Query,
    Path,
    Header,
}

/// <summary>
/// A parameter of a route: what a request may name, and what the OpenAPI document says of it.
/// </summary>
/// <param name="Name">As it is spelled.</param>
/// <param name="Type">Of its value.</param>
/// <param name="Description">What it does, or what it looks like.</param>
internal sealed record ApiParameter(string Name, Type Type, string Description)
{
    public ParameterPlace Place { get; init; } = ParameterPlace.Query;

    /// <summary>Always so in a path.</summary>
    public bool IsRequired { get; init; }

    /// <summary>Of a number: the least that it may be.</summary>
    public int? Min { get; init; }

    /// <summary>Of a number: the most that it may be, where that is always the same.</summary>
    public int? Max { get; init; }

    /// <summary>Of a number: what counts when it is absent.</summary>
    public int? Default { get; init; }

    /// <summary>Of a word: all that it may be.</summary>
    public string[]? Words { get; init; }

    /// <summary>Of a text: the regular expression that it fits.</summary>
    public string? Pattern { get; init; }

    public static ApiParameter Limit { get; } = new("limit", typeof(int), "The page size.")
    {
        Min = 1,
        Max = PublicApiLimits.PageMax,
        Default = PublicApiLimits.PageDefault,
    };

    public static ApiParameter Before { get; } =
        new("before", typeof(string), "The value of `next` from the previous page.");

    public static ApiParameter Wait { get; } = new(
        "wait", typeof(string),
        "How long to wait for a result that does not exist yet, from 0s to 10s.")
    {
        Pattern = "^([0-9]|10)s$",
    };

    public static ApiParameter Outcome { get; } =
        new("outcome", typeof(string), "Filter by outcome.") { Words = ["APPLIED", "REFUSED"] };

    /// <summary>Which block's state.</summary>
    public static ApiParameter AtHeight { get; } =
        new("height", typeof(long), "The block height. Default: the latest that can be proven.")
        {
            Min = 1,
        };

    /// <summary>A part of the log.</summary>
    public static ApiParameter[] Range { get; } =
    [
        new("from", typeof(long), "The first log index to include.") { Min = 0 },
        new("to", typeof(long), "The first log index to exclude.") { Min = 0 },
    ];

    /// <summary>An id in the path.</summary>
    public static ApiParameter Id(string description) => InPath("id", typeof(string), description);

    /// <summary>The digits of a transaction or trip in the path.</summary>
    public static ApiParameter DigestId { get; } = InPath(
        "id", typeof(Digest), "64 hexadecimal digits.");

    /// <summary>A number from 1 in the path.</summary>
    public static ApiParameter Number(string name) =>
        InPath(name, typeof(long), $"The {name} number, starting at 1.") with { Min = 1 };

    public static ApiParameter InPath(string name, Type type, string description) =>
        new(name, type, description) { Place = ParameterPlace.Path, IsRequired = true };
}
