using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// Declares who may use a route without a reader token. A route without this metadata needs one.
/// </summary>
internal sealed record Audience
{
    /// <summary>The route reveals no entry, or has a sign-in of its own.</summary>
    public static Audience Everyone { get; } = new() { IsOpen = _ => true };

    /// <summary>
    /// The route is public unless the audit is restricted. It reveals no trip's places or windows,
    /// or withholds them from a <see cref="Privacy.Visitor"/>.
    /// </summary>
    public static Audience Visitors { get; } = new();

    /// <summary>Returns whether a request needs no credential even in a restricted audit.</summary>
    public Func<HttpContext, bool> IsOpen { get; init; } = _ => false;

    /// <summary>
    /// Parses the route's id into a leg, whose driver may read the response. It throws
    /// <see cref="FormatException"/> for a malformed id.
    /// </summary>
    public Func<string, LegId>? LegOf { get; init; }
}
