using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>A request that the node serves.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Module">One of <see cref="ModuleIds"/>.</param>
/// <param name="Side">The interface of the node.</param>
/// <param name="Template">The path after the endpoint, such as
/// <c>{country_code}/{party_id}/{location_id}</c>; empty for the endpoint itself.</param>
/// <param name="BodyKind">The type of the request's body.</param>
/// <param name="DataKind">The type of the response's data, or of its items.</param>
internal sealed record OcpiRoute(
    HttpMethod Method, string Module, OcpiSide Side, string Template,
    ObjectKind BodyKind = ObjectKind.None, ObjectKind DataKind = ObjectKind.None)
{
    public string[] Segments { get; } = Template.Split('/', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Whether a connection gets this route in a version; null for always.</summary>
    public Func<OcpiConnection, OcpiVersion, bool>? IsOffered { get; init; }

    /// <summary>The role that a backend needs to call it; null for any.</summary>
    public OcpiRole? CallerRole => ModuleIds.RoleOf(Module, Side.Opposite());
}

/// <summary>Handles a request. An <see cref="OcpiFieldException"/> becomes status 2001.</summary>
internal delegate Task<OcpiReply> OcpiHandler(OcpiRequest request, CancellationToken ct);

/// <summary>An authenticated request from a backend, in the internal model.</summary>
/// <param name="Partner">The backend.</param>
/// <param name="From">The registered party that it acts for. The path and the body agree.</param>
internal sealed record OcpiRequest(OcpiPartner Partner, OcpiParty From)
{
    /// <summary>The receiver in the routing headers, if there is one.</summary>
    public OcpiParty? To { get; init; }

    /// <summary>The eMSP for which a roaming partner sends it, and whose objects are the only ones
    /// that it reaches. Null if the connection itself sends it.</summary>
    public OcpiParty? Sender { get; init; }

    /// <summary>Null if the request has no body.</summary>
    public JsonObject? Body { get; init; }

    /// <summary>The values of the template's placeholders, unescaped.</summary>
    public IReadOnlyDictionary<string, string> Path { get; init; } =
        new Dictionary<string, string>();

    public IQueryCollection Query { get; init; } = QueryCollection.Empty;

    /// <summary>The body's fields. It throws if there is no body.</summary>
    public OcpiFields Fields => new(Body ?? throw new OcpiFieldException("The body", "is missing"));

    public bool Reaches(string party) => Sender is null || Sender.ToString() == party;

    public string? QueryValue(string name) => Query[name] is [{ Length: > 0 } value, ..]
        ? value
        : null;

    /// <exception cref="OcpiFieldException">A parameter is invalid.</exception>
    public PageQuery ReadPage()
    {
        string? cursor = QueryValue("cursor");
        int limit = Count("limit") is { } wanted and > 0 ? wanted : OcpiLimits.PageSizeMax;
        int offset = Count("offset") ?? 0;
        return new PageQuery(
            Time("date_from"), Time("date_to"), cursor is null ? offset : 0,
            Math.Min(limit, OcpiLimits.PageSizeMax));
    }

    /// <summary>Reads the cursor as a row number; 0 on the first page.</summary>
    public long ReadCursorNumber() => QueryValue("cursor") switch
    {
        null => 0,
        { } text when long.TryParse(
            text, NumberStyles.None, CultureInfo.InvariantCulture, out long number) => number,
        _ => throw new OcpiFieldException("cursor", "must come from a Link header"),
    };

    private int? Count(string name) => QueryValue(name) switch
    {
        null => null,
        { } text when int.TryParse(
            text, NumberStyles.None, CultureInfo.InvariantCulture, out int number) => number,
        _ => throw new OcpiFieldException(name, "must be a whole number of 0 or more"),
    };

    /// <summary>The '+' of an offset arrives as a space if the backend did not escape it.</summary>
    private DateTimeOffset? Time(string name) => QueryValue(name) is not { } text
        ? null
        : OcpiJson.ParseTime(text) ?? OcpiJson.ParseTime(text.Replace(' ', '+'))
            ?? throw new OcpiFieldException(name, "must be a time such as 2027-01-31T18:30:00Z");
}

/// <summary>The routes of all modules. Modules add theirs in their constructors.</summary>
internal sealed class OcpiRoutes
{
    private readonly List<(OcpiRoute Route, OcpiHandler Handler)> _routes = [];

    public void Map(OcpiRoute route, OcpiHandler handler) => _routes.Add((route, handler));

    /// <summary>Lists the routes that a connection may use in a version.</summary>
    public IEnumerable<(OcpiRoute Route, OcpiHandler Handler)> Of(
        OcpiConnection connection, OcpiVersion version) =>
        _routes.Where(each => each.Route.IsOffered?.Invoke(connection, version) != false
            && (connection.OnlyRole is null || each.Route.CallerRole is null
                || each.Route.CallerRole == connection.OnlyRole));

    /// <summary>Lists the routes of a path, with any method. Literal segments come first.</summary>
    public IEnumerable<(OcpiRoute Route, OcpiHandler Handler)> Match(
        OcpiConnection connection, string module, OcpiSide side, string[] path) =>
        Of(connection, connection.Version)
            .Where(each => each.Route.Module == module && each.Route.Side == side
                && each.Route.Segments.Length == path.Length
                && each.Route.Segments.Zip(path).All(pair => IsPlaceholder(pair.First)
                    || pair.First.Equals(pair.Second, StringComparison.OrdinalIgnoreCase)))
            .OrderBy(each => each.Route.Segments.Count(IsPlaceholder));

    public static Dictionary<string, string> ValuesOf(OcpiRoute route, string[] path) =>
        route.Segments.Zip(path).Where(pair => IsPlaceholder(pair.First))
            .ToDictionary(pair => pair.First[1..^1], pair => pair.Second, StringComparer.Ordinal);

    private static bool IsPlaceholder(string segment) => segment[0] == '{';
}
