using System.Collections.Concurrent;
using System.Globalization;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;
using Tomada.Import.Ocpi;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>The HTTP side of requests to one backend. Every outgoing URL is checked here.</summary>
internal sealed class OcpiClient(OcpiPartners partners, OcpiPartner partner)
{
    /// <summary>Whether a shape of URL needs a trailing slash, once that is known.</summary>
    private readonly ConcurrentDictionary<(string, OcpiSide, int), bool> _needsSlash = [];

    /// <summary>The call for the versions, version details and credentials.</summary>
    public static OcpiCall Setup(HttpMethod method) =>
        new(method, ModuleIds.Credentials, OcpiSide.Sender);

    /// <summary>Requests the backend's versions, and learns how it expects the token.</summary>
    public async Task<OcpiResponse> PingAsync(CancellationToken ct)
    {
        OcpiConnection connection = partner.Connection;
        (OcpiResponse response, bool isPlain) =
            await ProbeAsync(connection, connection.VersionsUrl!, ct);
        if (isPlain != connection.Tokens.IsPlain)
        {
            await partners.UpdateAsync(partner, each => each.WithPlainToken(isPlain));
        }

        return response;
    }

    /// <summary>Sends a GET, and tries the token's other encoding after a rejection.</summary>
    public async Task<(OcpiResponse Response, bool IsPlain)> ProbeAsync(
        OcpiConnection connection, string url, CancellationToken ct)
    {
        bool isPlain = connection.Tokens.IsPlain;
        OcpiCall call = Setup(HttpMethod.Get);
        OcpiResponse first = await SendAsync(connection, url, call, ct);
        if (first.IsSuccess || first.HttpStatus is 0 or 429 or > 500)
        {
            return (first, isPlain);
        }

        OcpiResponse second = await SendAsync(connection.WithPlainToken(!isPlain), url, call, ct);
        if (!second.IsSuccess)
        {
            return (first, isPlain);
        }

        // If the URL needs no token, one brief failure must not select the wrong encoding.
        bool wasBrief = (await SendAsync(connection, url, call, ct)).IsSuccess;
        return (second, wasBrief ? isPlain : !isPlain);
    }

    /// <summary>Sends a request with a connection's state, which need not be stored yet.</summary>
    public async Task<OcpiResponse> SendAsync(
        OcpiConnection connection, string url, OcpiCall call, CancellationToken ct)
    {
        if (OcpiOrigins.WhyNotCallable(connection, url) is { } why)
        {
            return OcpiResponse.NotSent($"The URL {why}.");
        }

        if (call.Path.Any(each => each is "" or "." or ".."))
        {
            return new(OcpiOutcome.Rejected, "The object's ID cannot be part of a URL.");
        }

        JsonObject? body = call.Body is null ? null : OcpiBodies.Write(
            connection, call.BodyKind, (JsonObject)call.Body.DeepClone(),
            call.Method == HttpMethod.Patch);
        long started = partners.Clock.GetTimestamp();
        OcpiResponse response = await SendInTimeAsync(connection, new Uri(url), call, body, ct);
        partner.Trace.AddOutgoing(call, body, response, partners.Clock.GetElapsedTime(started));
        return response with
        {
            Data = OcpiBodies.ReadData(connection, call.DataKind, response.Data),
        };
    }

    private static Uri Compose(Uri endpoint, OcpiCall call, bool togglesSlash)
    {
        string path = endpoint.GetLeftPart(UriPartial.Path);
        if (!call.Path.IsEmpty)
        {
            path = string.Join('/', [path.TrimEnd('/'), .. call.Path.Select(Uri.EscapeDataString)]);
        }

        if (togglesSlash)
        {
            path = path.EndsWith('/') ? path[..^1] : path + "/";
        }

        string query = string.Join('&', call.Query
            .Select(each => $"{each.Name}={Uri.EscapeDataString(each.Value)}")
            .Prepend(endpoint.Query.TrimStart('?')).Where(each => each.Length > 0));
        return new Uri(query.Length == 0 ? path : $"{path}?{query}");
    }

    private static HttpRequestMessage CreateRequest(
        OcpiConnection connection, Uri uri, OcpiCall call, JsonObject? body)
    {
        HttpRequestMessage request = new(call.Method, uri);
        string token = connection.Tokens.Outgoing ?? "";
        request.Headers.TryAddWithoutValidation("Authorization", "Token " + (
            connection.Tokens.IsPlain
                ? token
                : Convert.ToBase64String(Encoding.UTF8.GetBytes(token))));
        request.Headers.Add("Accept", "application/json");
        request.Headers.Add("X-Request-ID", Guid.NewGuid().ToString());
        request.Headers.Add("X-Correlation-ID", Guid.NewGuid().ToString());
        if (connection.Version >= OcpiVersion.V221
            && ModuleIds.RoleOf(call.Module, call.Side) is { } role)
        {
            OcpiParty from = call.From ?? connection.Party;
            request.Headers.Add("OCPI-from-country-code", from.CountryCode);
            request.Headers.Add("OCPI-from-party-id", from.PartyId);
            if (FindReceiver(connection, call, role) is { } to)
            {
                request.Headers.Add("OCPI-to-country-code", to.CountryCode);
                request.Headers.Add("OCPI-to-party-id", to.PartyId);
            }
        }

        if (body is not null)
        {
            request.Content = new ByteArrayContent(OcpiJson.ToBytes(body));
            request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        }

        return request;
    }

    private static OcpiParty? FindReceiver(OcpiConnection connection, OcpiCall call, OcpiRole role)
    {
        if (connection.IsGireve)
        {
            return connection.HubParty;
        }

        return call.IsOpenRouted
            ? null
            : call.To ?? connection.PartiesAs(role).FirstOrDefault(call.From ?? connection.Party);
    }

    private static async Task<OcpiResponse> ReadAsync(
        HttpResponseMessage message, Uri uri, Func<string, string> mask, CancellationToken ct)
    {
        byte[] bytes = await message.Content.ReadAsByteArrayAsync(ct);
        JsonObject? envelope = OcpiJson.Parse(bytes) as JsonObject;
        int http = (int)message.StatusCode;
        int code = (int)Math.Min(9_999, Number(envelope?["status_code"]?.ToString()) ?? 0);
        OcpiOutcome outcome = (http, code) switch
        {
            ( >= 200 and < 300, >= 1000 and < 2000) => OcpiOutcome.Success,
            (401 or 408 or 429 or 502 or 503 or 504, _) => OcpiOutcome.Unavailable,
            _ => OcpiOutcome.Rejected,
        };
        string detail = OcpiJson.TextOf(envelope, "status_message") is { Length: > 0 } text
            ? $": {mask(text).TrimEnd('.')}"
            : "";
        string status = code == 0 ? "no OCPI status" : $"OCPI status {code}";
        JsonNode? data = envelope?["data"];
        envelope?.Remove("data");
        return new OcpiResponse(outcome, (outcome, http) switch
        {
            (OcpiOutcome.Success, _) => "",
            (_, 401) => "The backend rejects the node's token with HTTP 401.",
            _ => $"The backend responded with HTTP {http} and {status}{detail}.",
        })
        {
            HttpStatus = http,
            StatusCode = code,
            Data = data,
            Location = Resolve(uri, message.Headers.Location?.OriginalString),
            Next = Resolve(uri, OcpiPager.NextLinkOf(message)),
            Total = OcpiPager.CountOf(message, "X-Total-Count"),
        };
    }

    private static bool MayBeUnrouted(OcpiResponse response) =>
        response is { HttpStatus: 404 or 405, StatusCode: 0 or OcpiStatus.ClientError };

    private static long? Number(string? text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long number)
            ? number
            : null;

    private static string? Resolve(Uri from, string? reference) =>
        !string.IsNullOrEmpty(reference) && Uri.TryCreate(from, reference, out Uri? uri)
            ? uri.AbsoluteUri
            : null;

    private async Task<OcpiResponse> SendInTimeAsync(
        OcpiConnection connection, Uri endpoint, OcpiCall call, JsonObject? body,
        CancellationToken ct)
    {
        using CancellationTokenSource timeout = new(call.Timeout, partners.Clock);
        using CancellationTokenSource both =
            CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        string origin = OcpiOrigins.OriginOf(endpoint);
        try
        {
            return await SendWithSlashAsync(connection, endpoint, call, body, both.Token);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return new(OcpiOutcome.Unavailable, FormattableString.Invariant(
                $"{origin} did not respond within {call.Timeout.TotalSeconds} s."));
        }
        catch (HttpRequestException failure)
            when (failure.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            return new(OcpiOutcome.Rejected, $"The response of {origin} is too large.")
            {
                IsTooLarge = true,
            };
        }
        catch (Exception failure)
            when (failure is HttpRequestException or IOException or InvalidDataException)
        {
            // Other messages can quote what the backend sent.
            string cause = failure is HttpRequestException
            {
                HttpRequestError: HttpRequestError.ConnectionError
                    or HttpRequestError.NameResolutionError
                    or HttpRequestError.SecureConnectionError,
            }
                ? failure.GetBaseException().Message.TrimEnd('.')
                : "The response was cut off or is not valid HTTP";
            return new(OcpiOutcome.Unavailable, $"The request to {origin} failed: {cause}.");
        }
    }

    /// <summary>Tries the other form of the path until one form has succeeded.</summary>
    private async Task<OcpiResponse> SendWithSlashAsync(
        OcpiConnection connection, Uri endpoint, OcpiCall call, JsonObject? body,
        CancellationToken ct)
    {
        bool isEndpoint = connection.UrlOf(call.Module, call.Side) == endpoint.OriginalString
            && call.Module != ModuleIds.Credentials;
        (string, OcpiSide, int) shape = (call.Module, call.Side, call.Path.Length);
        bool toggles = false;
        bool isKnown = isEndpoint && _needsSlash.TryGetValue(shape, out toggles);
        OcpiResponse response =
            await FollowAsync(connection, Compose(endpoint, call, toggles), call, body, ct);
        if (isEndpoint && !isKnown && MayBeUnrouted(response)
            && await FollowAsync(connection, Compose(endpoint, call, true), call, body, ct)
                is { StatusCode: > 0 } other
            && !MayBeUnrouted(other))
        {
            (response, toggles) = (other, true);
        }

        if (isEndpoint && !isKnown && response.IsSuccess)
        {
            _needsSlash[shape] = toggles;
        }

        return response;
    }

    private async Task<OcpiResponse> FollowAsync(
        OcpiConnection connection, Uri uri, OcpiCall call, JsonObject? body, CancellationToken ct)
    {
        for (int redirects = 0; ; redirects++)
        {
            using HttpRequestMessage request = CreateRequest(connection, uri, call, body);
            using HttpResponseMessage message = await partners.Http.SendAsync(request, ct);
            OcpiResponse response = await ReadAsync(
                message, uri, text => OcpiMask.Message(text, connection, call), ct);
            if (response is not { HttpStatus: 301 or 302 or 307 or 308, Location: { } target }
                || redirects == OcpiLimits.RedirectsMax)
            {
                return response;
            }

            if (OcpiOrigins.WhyNotCallable(connection, target) is { } why)
            {
                return response with { Why = $"The backend redirects to a URL that {why}." };
            }

            uri = new Uri(target);
        }
    }
}
