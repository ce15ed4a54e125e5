using System.Net;
using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using static Tomada.Node.Ocpi.Tests.OcpiWorld;

namespace Tomada.Node.Ocpi.Tests.Core;

/// <summary>Requests from a backend, valid and not.</summary>
public sealed class ListenerTests : IAsyncLifetime
{
    private const string Card = "04A22B7A115C80";
    private const string Own = "receiver/locations/BR/SIM/";

    private readonly HttpClient _http = new();
    private readonly BridgeRig _rig =
        new(new FakeTimeProvider(), new ScriptedBackend()) { Prepare = MapRoutes };

    public async ValueTask InitializeAsync() =>
        await _rig.StartAsync(BridgeRig.Registered, listens: true);

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return _rig.DisposeAsync();
    }

    [Fact]
    public async Task Only_the_nodes_token_is_accepted()
    {
        foreach (string token in (string[])["", "wrong", "token-out", "dG9rZW4t", "token-in x"])
        {
            Assert.Equal(401, (await SendAsync("GET sender/tokens", token: token)).Http);
        }

        foreach (string token in (string[])["token-in", "dG9rZW4taW4=", "dG9rZW4taW4K"])
        {
            Assert.Equal(200, (await SendAsync("GET sender/tokens", token: token)).Http);
        }
    }

    [Fact]
    public async Task Wrong_tokens_are_limited_without_locking_out_the_right_one()
    {
        for (int at = 0; at < OcpiLimits.WrongTokensBurst; at++)
        {
            Assert.Equal(401, (await SendAsync("GET sender/tokens", token: $"guess{at}")).Http);
        }

        foreach (string token in (string[])["", "wrong", "token-out"])
        {
            Assert.Equal(429, (await SendAsync("GET sender/tokens", token: token)).Http);
        }

        Assert.Equal(200, (await SendAsync("GET sender/tokens")).Http);
    }

    [Fact]
    public async Task A_token_that_is_revoked_while_its_body_arrives_cannot_register_again()
    {
        using HttpRequestMessage request =
            new(HttpMethod.Put, $"{_rig.Context.Partners.PublicUrl}/2.2.1/credentials");
        request.Headers.Add("Authorization", "Token token-in");
        request.Headers.ExpectContinue = true;
        request.Content = new LateBody(() => _rig.Bridge.Handshake.ResetAsync(_rig.Partner, Stop));
        using HttpResponseMessage response = await _http.SendAsync(request, Stop);
        Assert.Equal(401, (int)response.StatusCode);
    }

    [Fact]
    public async Task An_invalid_request_gets_its_status_and_the_field()
    {
        (string Line, string? Body, int Http, int Status, string Message)[] cases =
        [
            ($"PUT {Own}A", """{"evses":[{"uid":"1"},{}]}""", 200, 2001, "evses[1].uid is missing"),
            ($"PUT {Own}A", """{"evses":7}""", 200, 2001, "evses must be a list"),
            ($"PUT {Own}A", null, 200, 2001, "The body is missing"),
            ($"PUT {Own}A", "{", 400, 2001, "one JSON object"),
            ($"PUT {Own}A", new string('[', 100), 400, 2001, "one JSON object"),
            ($"PUT {Own}A", """{"country_code":"BR","party_id":"XYZ"}""", 200, 2001, "party_id"),
            ("PUT receiver/locations/BR/XYZ/A", "{}", 404, 2001, "party_id is BR-XYZ"),
            ("PUT receiver/locations/B/SIM/A", "{}", 200, 2001, "country_code"),
            ("POST receiver/commands/X", """{"token":{"country_code":"BR","party_id":"XYZ"}}""",
                404, 2001, "BR-XYZ"),
            ($"DELETE {Own}A", null, 405, 2000, "method"),
            ("GET sender/nothing", null, 404, 2000, "no such endpoint"),
            ("GET sender/tokens?limit=-1", null, 200, 2001, "limit"),
            ("GET sender/tokens?date_from=today", null, 200, 2001, "date_from"),
            ($"PUT {Own}throw", "{}", 500, 3000, "Retry"),
            ("POST credentials", "{}", 405, 2000, "already registered"),
        ];
        foreach ((string line, string? body, int http, int status, string message) in cases)
        {
            Response reply = await SendAsync(line, body);
            Assert.Equal((line, http, status), (line, reply.Http, (int)reply.Json["status_code"]!));
            Assert.Contains(
                message, (string?)reply.Json["status_message"], StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Escaped_ids_slashes_lists_and_odd_text_are_read()
    {
        Response reply = await SendAsync(
            "PUT receiver/locations/br/sim/A%2FB%20C/", """[{"a":"\ud800","a":1,"evses":null}]""");
        Assert.Equal("A/B C", (string?)reply.Json["data"]?["id"]);
    }

    [Fact]
    public async Task Routing_headers_count_only_when_nothing_else_names_a_party()
    {
        Assert.Equal(404, (await SendAsync("GET sender/tokens", from: "XYZ")).Http);
        Assert.Equal(200, (await SendAsync("GET sender/tokens", from: "TOM")).Http);
        Assert.Equal(200, (await SendAsync($"PUT {Own}A", "{}", from: "XYZ")).Http);
    }

    [Fact]
    public async Task A_link_keeps_the_dates_and_uses_the_public_url()
    {
        await _rig.Bridge.Listener.StartAsync(null, "https://aratu.example/roaming", Stop);
        Response reply =
            await SendAsync("GET sender/tokens?date_from=2027-01-01T00:00:00+01:00&limit=5000");
        Assert.Equal(
            "<https://aratu.example/roaming/2.2.1/sender/tokens?date_from=2027-01-01T00%3A00%3A00"
            + "%2001%3A00&offset=1&limit=1000&cursor=7>; rel=\"next\"",
            reply.Headers["Link"]);
        Assert.Equal(("9", "1000"), (reply.Headers["X-Total-Count"], reply.Headers["X-Limit"]));
        Assert.Equal("SIM", reply.Headers["OCPI-to-party-id"]);
    }

    [Fact]
    public async Task Body_size_and_request_rate_are_limited()
    {
        _http.DefaultRequestHeaders.ExpectContinue = true;
        string large = new(' ', OcpiLimits.BodyBytesMax + 1);
        Assert.Equal(413, (await SendAsync($"PUT {Own}A", large)).Http);

        // The clock stands still, so the bucket is not refilled.
        while (_rig.Partner.TryEnter())
        {
            _rig.Partner.Leave();
        }

        Response reply = await SendAsync("GET sender/tokens");
        Assert.Equal((429, "1"), (reply.Http, reply.Headers["Retry-After"]));
    }

    [Theory]
    [InlineData("token-in", 413)]
    [InlineData("wrong", 401)]
    public async Task A_client_does_not_reuse_a_connection_whose_body_is_too_large(
        string token, int status)
    {
        _http.DefaultRequestHeaders.ExpectContinue = true;
        Response reply =
            await SendAsync($"PUT {Own}A", new string(' ', OcpiLimits.BodyBytesMax + 1), token);
        Assert.Equal(
            (status, "close"), (reply.Http, reply.Headers.GetValueOrDefault("Connection")));
    }

    [Theory]
    [InlineData("throw")]
    [InlineData("invalid-header")]
    public async Task An_unexpected_exception_is_logged_once_without_private_data(string id)
    {
        Response reply = await SendAsync($"PUT {Own}{id}", "{}");
        Assert.Equal((500, 3000), (reply.Http, (int)reply.Json["status_code"]!));
        string error = Assert.Single(_rig.Log.Errors);
        Assert.Contains(nameof(InvalidOperationException), error, StringComparison.Ordinal);
        Assert.DoesNotContain(Card, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_rejected_card_has_an_http_error_only_with_the_setting()
    {
        Assert.Equal(200, (await SendAsync($"POST sender/tokens/{Card}/authorize")).Http);
        await _rig.Context.Partners.UpdateAsync(
            _rig.Partner, x => x with { Settings = x.Settings.Add("http-errors", "true") });
        Assert.Equal(403, (await SendAsync($"POST sender/tokens/{Card}/authorize")).Http);
        Assert.Equal(400, (await SendAsync($"PUT {Own}A")).Http);
    }

    [Fact]
    public async Task The_trace_has_no_token_and_no_card_id()
    {
        _rig.Partner.Trace.RecordBodies();
        await SendAsync($"POST sender/tokens/{Card}/authorize", """{"location_id":"LOC1"}""");
        await SendAsync($"GET sender/tokens/{Card}/other");
        await SendAsync($"PUT {Own}A", $$$"""
            {"cdr_token":{"uid":"{{{Card}}}"},"x":["{{{Card}}}"],"{{{Card}}}":1,"y":12345678901}
            """);
        await SendAsync("GET credentials");
        string trace = string.Join('\n', _rig.Partner.Trace.After(0));
        Assert.Contains("tokens/***/authorize", trace, StringComparison.Ordinal);
        Assert.Contains("\"location_id\":\"LOC1\"", trace, StringComparison.Ordinal);
        Assert.DoesNotMatch($"{Card}|token-in|token-out|12345678901", trace);
    }

    [Fact]
    public async Task A_port_that_is_in_use_changes_nothing()
    {
        await using BridgeRig other = new();
        await other.StartAsync(listens: true);
        string? why =
            await _rig.Bridge.Listener.StartAsync(other.Bridge.Listener.Listen, null, Stop);
        Assert.Contains("cannot listen", why, StringComparison.Ordinal);
        Assert.Null(_rig.Bridge.Listener.Failure);
        Assert.Equal(200, (await SendAsync("GET sender/tokens")).Http);
    }

    [Fact]
    public async Task The_configured_address_replaces_the_stored_one_only_while_it_is_set()
    {
        IPEndPoint stored = _rig.Bridge.Listener.Listen!;
        _rig.Configured = Ports.ReserveAddress();
        await _rig.StartAsync();
        Assert.Equal(_rig.Configured, _rig.Bridge.Listener.Listen);
        Assert.Equal(200, (await SendAsync("GET sender/tokens")).Http);
        Assert.Contains(
            "tomada.json", await _rig.Bridge.Listener.StartAsync(stored, null, Stop),
            StringComparison.Ordinal);

        _rig.Configured = null;
        await _rig.StartAsync();
        Assert.Equal(stored, _rig.Bridge.Listener.Listen);
    }

    private static void MapRoutes(OcpiContext context)
    {
        Map(HttpMethod.Put, "locations", OcpiSide.Receiver, "{country_code}/{party_id}/{id}", Put);
        Map(HttpMethod.Post, "commands", OcpiSide.Receiver, "{command}", _ => OcpiReply.Ok());
        Map(HttpMethod.Get, "tokens", OcpiSide.Sender, "",
            request => OcpiReply.Page([new() { ["limit"] = request.ReadPage().Limit }], 9, "7"));
        Map(HttpMethod.Post, "tokens", OcpiSide.Sender, "{uid}/authorize", _ => OcpiReply.Ok(
            JsonNode.Parse($$$"""{"allowed":"BLOCKED","token":{"uid":"{{{Card}}}"}}""")));

        void Map(
            HttpMethod method, string module, OcpiSide side, string path,
            Func<OcpiRequest, OcpiReply> handle) => context.Routes.Map(
                new(method, module, side, path), (request, _) => Task.FromResult(handle(request)));
    }

    private static OcpiReply Put(OcpiRequest request)
    {
        request.Fields.Objects("evses").ForEach(evse => evse.Id("uid"));
        return request.Path["id"] switch
        {
            "throw" => throw new InvalidOperationException(Card),
            "invalid-header" => OcpiReply.Ok() with { Location = "\n" },
            var id => OcpiReply.Ok(new JsonObject { ["id"] = id }),
        };
    }

    private async Task<Response> SendAsync(
        string line, string? body = null, string token = "token-in", string? from = null)
    {
        string[] words = line.Split(' ');
        using HttpRequestMessage request = new(
            new HttpMethod(words[0]),
            $"http://{_rig.Bridge.Listener.Listen}/ocpi/2.2.1/{words[1]}");
        request.Headers.TryAddWithoutValidation("Authorization", $"Token {token}");
        request.Headers.Add("OCPI-from-country-code", from is null ? "" : "BR");
        request.Headers.Add("OCPI-from-party-id", from ?? "");
        request.Content = body is null ? null : new StringContent(body);
        using HttpResponseMessage response = await _http.SendAsync(request, Stop);
        return new Response(
            (int)response.StatusCode,
            JsonNode.Parse(await response.Content.ReadAsStringAsync(Stop))!,
            response.Headers.NonValidated.ToDictionary(
                each => each.Key, each => each.Value.ToString(), StringComparer.OrdinalIgnoreCase));
    }

    private sealed class LateBody(Func<Task> before) : HttpContent
    {
        protected override async Task SerializeToStreamAsync(
            Stream stream, System.Net.TransportContext? context)
        {
            await before();
            await stream.WriteAsync("{}"u8.ToArray(), Stop);
        }

        protected override bool TryComputeLength(out long length)
        {
            length = 2;
            return true;
        }
    }

    private sealed record Response(int Http, JsonNode Json, Dictionary<string, string> Headers);
}
