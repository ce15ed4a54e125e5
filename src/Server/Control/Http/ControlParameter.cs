using System.Globalization;
using Tomada.Node.Common;

namespace Tomada.Node.Control.Http;

/// <summary>A parameter of a route. It is in the path if the path names it, else in the query.
/// </summary>
internal sealed record ControlParameter(string Name, Type Type, string Description)
{
    public static ControlParameter Before { get; } = new(
        "before", typeof(long), "The `before` field of the previous page. Omit it for the first.");

    /// <summary>Returns the value, or null if the request omits it.</summary>
    public string? Text(HttpContext context) =>
        context.Request.RouteValues[Name] as string ?? (string?)context.Request.Query[Name];

    /// <summary>Returns the value, or false if the request omits it.</summary>
    /// <exception cref="ControlProblemException">The value is not true or false.</exception>
    public bool Flag(HttpContext context) => Text(context) switch
    {
        null or "false" => false,
        "true" => true,
        var other => throw ControlProblem.Invalid(Name, other, "true or false"),
    };

    /// <inheritdoc cref="Text"/>
    /// <exception cref="ControlProblemException">The value is not an integer.</exception>
    public long? Number(HttpContext context) => Parse(
        context,
        text => long.TryParse(text, CultureInfo.InvariantCulture, out long number)
            ? number
            : throw new FormatException(),
        "an integer");

    /// <inheritdoc cref="Text"/>
    /// <exception cref="ControlProblemException">The parser rejects the value.</exception>
    public T? Parse<T>(HttpContext context, Func<string, T> parse, string allowed)
        where T : struct => Text(context) is { Length: > 0 } text
            ? ProblemException.Parse(text, parse, () => ControlProblem.Invalid(Name, text, allowed))
            : null;

    /// <summary>Reads a parameter whose values are the lowercase names of an enum.</summary>
    public T? Choice<T>(HttpContext context)
        where T : struct, Enum
    {
        string[] names = [.. Enum.GetNames<T>().Select(each => each.ToLowerInvariant())];
        return Parse(
            context,
            text => names.Contains(text) ? Enum.Parse<T>(text, true) : throw new FormatException(),
            $"{string.Join(", ", names[..^1])} or {names[^1]}");
    }
}
