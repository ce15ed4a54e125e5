using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>An OCPI response. HTTP status 0 means that no response arrived.</summary>
public sealed record OcpiReply(
    int HttpStatus, int StatusCode, JsonNode? Data = null, string? Message = null)
{
    public bool IsSuccess => HttpStatus is >= 200 and < 300 && StatusCode is >= 1000 and < 2000;

    public IReadOnlyDictionary<string, string> Headers { get; init; } =
        new Dictionary<string, string>();

    /// <summary>Work that starts after the response was sent.</summary>
    internal Func<Task>? FollowUp { get; init; }

    /// <exception cref="HttpRequestException">The response is not a success.</exception>
    public OcpiReply EnsureSuccess() =>
        IsSuccess ? this : throw new HttpRequestException($"The request failed: {this}");

    public override string ToString() => HttpStatus == 0
        ? $"no response ({Message})"
        : $"HTTP {HttpStatus}, OCPI status {StatusCode} {Message}".TrimEnd();

    internal static OcpiReply Ok(JsonNode? data = null) => new(200, 1000, data);

    internal static OcpiReply Stored(bool isNew) => new(isNew ? 201 : 200, 1000);

    internal static OcpiReply Invalid(string message) => new(400, 2001, null, message);

    internal static OcpiReply NotFound(int statusCode = 2000) =>
        new(404, statusCode, null, "Not found.");

    internal static OcpiReply NotAllowed() => new(405, 2000, null, "Method not allowed.");

    internal static OcpiReply NotSent(string reason) => new(0, 0, null, reason);
}

/// <summary>A request that reached the backend.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Module">The module's identifier, or "versions".</param>
/// <param name="Path">The decoded path segments after the module's URL.</param>
public sealed record ReceivedRequest(string Method, string Module, IReadOnlyList<string> Path)
{
    public required IReadOnlyDictionary<string, string> Query { get; init; }

    public required IReadOnlyDictionary<string, string> Headers { get; init; }

    /// <summary>A new copy of the body, or null if there is none.</summary>
    public JsonObject? Body => Content.Length == 0 ? null : JsonNode.Parse(Content)!.AsObject();

    internal byte[] Content { get; init; } = [];

    /// <summary>The role that is addressed: "cpo", "emsp", or empty.</summary>
    internal string Role { get; init; } = "";

    /// <summary>The party in the routing headers.</summary>
    internal string? From => PartyIn("from");

    internal string? To => PartyIn("to");

    /// <summary>Describes the request without card IDs.</summary>
    public override string ToString() =>
        Module == "tokens" && Path.Count > 0
            ? $"{Method} tokens/{(Path[^1] == "authorize" ? "(card)/authorize" : "(card)")}"
            : $"{Method} {string.Join('/', Path.Prepend(Module))}";

    private string? PartyIn(string direction) =>
        Headers.TryGetValue($"OCPI-{direction}-country-code", out string? country)
        && country.Length == 2
        && Headers.TryGetValue($"OCPI-{direction}-party-id", out string? id)
            ? $"{country}-{id}".ToUpperInvariant()
            : null;
}
