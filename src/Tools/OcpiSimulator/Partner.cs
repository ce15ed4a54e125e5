using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Common;

namespace Tomada.OcpiSimulator;

internal sealed record Endpoint(string Module, string? Role, Uri Url);

/// <summary>What a handshake established.</summary>
/// <param name="VersionsUrl">The partner's versions URL.</param>
/// <param name="Token">The token for requests to the partner.</param>
/// <param name="FirstToken">The token with which the handshake began.</param>
/// <param name="Endpoints">The partner's modules.</param>
/// <param name="Roles">The partner's parties. A hub has the role HUB in every version.</param>
internal sealed record Registration(
    Uri VersionsUrl, string Token, string FirstToken, IReadOnlyList<Endpoint> Endpoints,
    IReadOnlyList<(string Role, string Party)> Roles);

/// <summary>Sends requests to the partner, and checks the form of its responses.</summary>
internal sealed class Partner(BackendContext context) : IDisposable
{
    private static readonly JsonDocumentOptions s_strict =
        new() { AllowDuplicateProperties = false };

    private readonly HttpClient _http = new(HttpHandlers.Direct())
    {
        Timeout = SimulatorLimits.RequestTimeout,
        MaxResponseContentBufferSize = SimulatorLimits.ResponseBytesMax,
    };

    public Registration? Registration { get; set; }

    public static JsonObject? ParseObject(byte[] content)
    {
        try
        {
            return JsonNode.Parse(content, documentOptions: s_strict) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public static string PathOf(params string[] segments) =>
        string.Join('/', segments.Select(Uri.EscapeDataString));

    /// <summary>Returns the path of one of the backend's own objects at a receiver.</summary>
    public string OwnPath(params string[] ids) =>
        PathOf([.. context.Options.Party.Split('-'), .. ids]);

    public string EncodeToken(string token) => context.Is211 || context.Has(Quirks.PlainToken)
        ? token
        : Convert.ToBase64String(Encoding.UTF8.GetBytes(token));

    /// <summary>Returns whether the partner may act for a party.</summary>
    public bool Represents(string party) =>
        Registration is not { Roles.Count: > 0 } known
        || known.Roles.Any(each => each.Party == party
            || (each.Role == "HUB" && !context.Has(Quirks.OnlyRegisteredParty)));

    /// <summary>Returns whether the handshake named a URL's scheme, host and port.</summary>
    public bool HasOrigin(Uri url) =>
        Registration is { } known && known.Endpoints.Any(each =>
            each.Url.GetLeftPart(UriPartial.Authority) == url.GetLeftPart(UriPartial.Authority));

    public Task<OcpiReply> PushAsync(
        HttpMethod method, string module, string path, JsonNode? body, string? to = null) =>
        context.Has(Quirks.NoPush)
            ? Task.FromResult(OcpiReply.NotSent("this backend does not push"))
            : SendAsync(method, module, "RECEIVER", path, body, to);

    /// <summary>Sends a request to the partner's interface with the given role.</summary>
    public Task<OcpiReply> SendAsync(
        HttpMethod method, string module, string role, string path, JsonNode? body, string? to)
    {
        if (Registration is not { } known)
        {
            return Task.FromResult(OcpiReply.NotSent("no partner is registered"));
        }

        // The bookings chapter says "Booking", and the official schemas say "bookings".
        Endpoint? endpoint = known.Endpoints.FirstOrDefault(each =>
            (each.Module == module || (module, each.Module) is ("bookings", "Booking"))
            && (each.Role is null || each.Role == role
                || module is "credentials" or "tomada-trips"));
        if (endpoint is null)
        {
            return Task.FromResult(OcpiReply.NotSent($"the partner has no {module} {role}"));
        }

        string[] parts = path.Split('?', 2);
        string url = $"{endpoint.Url.AbsoluteUri.TrimEnd('/')}/{parts[0]}".TrimEnd('/')
            + (context.Has(Quirks.TrailingSlash) ? "/" : "")
            + (parts.Length == 2 ? $"?{parts[1]}" : "");
        bool isForEmsp = module is "tokens" or "commands" ? role == "SENDER" : role == "RECEIVER";
        bool isRouted = module is not ("credentials" or "hubclientinfo");
        to = isRouted ? Address(to, isForEmsp && module != "tomada-trips") : null;
        return SendAsync(method, new Uri(url), body, to);
    }

    /// <summary>Chooses the receiving party: the named one, else the hub, else by role.</summary>
    public string? Address(string? party, bool isForEmsp) =>
        party ?? Registration?.Roles
            .OrderBy(each => each.Role != "HUB")
            .ThenBy(each => each.Role != (isForEmsp ? "EMSP" : "CPO"))
            .Select(each => each.Party).FirstOrDefault();

    public async Task<OcpiReply> SendAsync(
        HttpMethod method, Uri url, JsonNode? body, string? to, string? token = null)
    {
        if (!context.IsOnline)
        {
            return OcpiReply.NotSent("the backend is offline");
        }

        token ??=
            context.Has(Quirks.MixedUpTokens) ? Registration?.FirstToken : Registration?.Token;
        using HttpRequestMessage request = new(method, url);
        AddHeaders(request.Headers, token ?? "", to);
        if (body is not null)
        {
            request.Content = new ByteArrayContent(body.ToBytes());
            request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        }

        try
        {
            using HttpResponseMessage response = await _http.SendAsync(request);
            return Read(response, await response.Content.ReadAsByteArrayAsync());
        }
        catch (Exception failure) when (failure
            is HttpRequestException or OperationCanceledException or ObjectDisposedException)
        {
            return OcpiReply.NotSent(failure.Message);
        }
    }

    /// <summary>Reads every page of a list by following the Link header.</summary>
    public async Task CrawlAsync(string module, string path, Action<JsonNode?> receive)
    {
        OcpiReply page = await SendAsync(HttpMethod.Get, module, "SENDER", path, null, null);
        for (int count = 0; count < SimulatorLimits.PagesMax; count++)
        {
            page.EnsureSuccess();
            if (page.Data is not JsonArray items || !page.Headers.ContainsKey("X-Total-Count")
                || !page.Headers.ContainsKey("X-Limit"))
            {
                context.AddViolation($"GET {module}: a page needs a list, X-Total-Count, X-Limit");
                items = page.Data as JsonArray ?? [];
            }

            items.ToList().ForEach(receive);
            if (!page.Headers.TryGetValue("Link", out string? link))
            {
                return;
            }

            if (link.Split('<', '>') is not ["", string target, _]
                || !Uri.TryCreate(target, UriKind.Absolute, out Uri? next) || !HasOrigin(next))
            {
                context.AddViolation($"GET {module}: Link is not a URL of the partner");
                return;
            }

            page = await SendAsync(HttpMethod.Get, next, null, Address(null, module == "tokens"));
        }

        context.AddViolation($"GET {module}: more than {SimulatorLimits.PagesMax} pages");
    }

    public void Dispose() => _http.Dispose();

    private void AddHeaders(HttpRequestHeaders headers, string token, string? to)
    {
        headers.TryAddWithoutValidation("Authorization", $"Token {EncodeToken(token)}");
        if (context.Is211)
        {
            return;
        }

        headers.Add("X-Request-ID", BackendContext.NewId());
        headers.Add("X-Correlation-ID", BackendContext.NewId());
        if (to is null || context.Has(Quirks.NoRoutingHeaders))
        {
            return;
        }

        string from = context.Options.Party;
        (from, to) = context.Has(Quirks.WrongRoutingHeaders) ? (to, from) : (from, to);
        headers.Add("OCPI-from-country-code", from[..2]);
        headers.Add("OCPI-from-party-id", from[3..]);
        headers.Add("OCPI-to-country-code", to[..2]);
        headers.Add("OCPI-to-party-id", to[3..]);
    }

    private OcpiReply Read(HttpResponseMessage response, byte[] content)
    {
        JsonObject? envelope = ParseObject(content);
        decimal? status = envelope.Number("status_code");
        bool isValid = status is >= 1000 and < 5000 && envelope.Time("timestamp") is not null;
        if (response.IsSuccessStatusCode && !isValid)
        {
            context.AddViolation("A response has no valid status_code and timestamp");
        }

        JsonNode? data = null;
        envelope?.Remove("data", out data);
        return new OcpiReply(
            (int)response.StatusCode, isValid ? (int)status!.Value : 0, data,
            envelope.Text("status_message"))
        {
            Headers = response.Headers.NonValidated.ToDictionary(
                header => header.Key, header => header.Value.ToString(),
                StringComparer.OrdinalIgnoreCase),
        };
    }
}
