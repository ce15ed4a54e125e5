using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control.Http;

/// <summary>A route of the control API, as the OpenAPI document describes it.</summary>
/// <param name="Path">Its pattern below <see cref="ControlRoutes.Prefix"/>.</param>
/// <param name="Name">The operation ID. Generated clients use it, so it never changes.</param>
/// <param name="Roles">The roles that may call it; any one is enough.</param>
/// <param name="Summary">One sentence in the imperative.</param>
/// <param name="Parameters">Its path and query parameters.</param>
internal sealed record ControlRoute(
    string Path, string Name, StaffRole Roles, string Summary,
    params ControlParameter[] Parameters)
{
    /// <summary>
    /// Whether it changes nothing except by one transaction. Its audit entry then shares that
    /// transaction's sync.
    /// </summary>
    public bool OnlySubmits { get; init; }

    /// <summary>Returns whether a POST changes nothing, and so stays out of the audit log.
    /// </summary>
    public Func<HttpContext, bool> IsQuery { get; init; } = _ => false;
}

/// <summary>The body types of a route, taken from its handler's signature.</summary>
/// <param name="Request">The type of the request body; null if there is none,
/// <see cref="string"/> for a CSV file, and <see cref="Stream"/> for other files.</param>
/// <param name="Response">The type of the response body; null if there is none, and
/// <see cref="string"/> for a file.</param>
/// <param name="MediaTypes">The media types of the response.</param>
internal sealed record ControlBodies(Type? Request, Type? Response, params string[] MediaTypes);
