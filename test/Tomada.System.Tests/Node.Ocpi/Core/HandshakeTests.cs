using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.OcpiSimulator;
using static Tomada.Node.Ocpi.Tests.OcpiWorld;
using OcpiReply = Tomada.Node.Ocpi.Protocol.OcpiReply;

namespace Tomada.Node.Ocpi.Tests.Core;

/// <summary>The bridge's handshake and transport, against the simulated backend.</summary>
public sealed class HandshakeTests : IAsyncDisposable
{
    private const string TokenA = "token-a";

    private readonly BridgeRig _rig = new()
    {
        Prepare = context => context.Routes.Map(
            new(HttpMethod.Get, ModuleIds.Tokens, OcpiSide.Sender, ""),
            (_, _) => Task.FromResult(OcpiReply.Page([], 0, null))),
    };

    public ValueTask DisposeAsync() => _rig.DisposeAsync();

    [Theory]
    [InlineData(true, Quirks.None)]
    [InlineData(false, Quirks.None)]
    [InlineData(true, Quirks.PlainToken | Quirks.UnknownVersions | Quirks.NoLink)]
    [InlineData(false, Quirks.PlainToken | Quirks.ModulesUnderBothRoles | Quirks.BrokenLink)]
    [InlineData(true, Quirks.TrailingSlash | Quirks.NoRoutingHeaders)]
    [InlineData(false, Quirks.AlwaysHttp200 | Quirks.TimesWithOffsets)]
    [InlineData(true, Quirks.ObjectAsList | Quirks.WrongRoutingHeaders | Quirks.NullsRequired)]
    public async Task Either_side_registers_and_renews(bool nodeBegins, Quirks quirks)
    {
        await using SimulatedBackend backend = await SimulatedBackend.StartAsync(
            new() { Quirks = quirks, Locations = 5, PageSize = 2 });
        await RegisterAsync(backend, nodeBegins);
        await AssertWorksAsync(backend);

        string? first = _rig.Partner.Connection.Tokens.Outgoing;
        Assert.Null(await _rig.Bridge.BeginHandshakeAsync(_rig.Partner, null));
        await backend.RenewAsync();
        Assert.NotEqual(first, _rig.Partner.Connection.Tokens.Outgoing);
        await AssertWorksAsync(backend);

        List<string> ids = [];
        Assert.Null(await _rig.Partner.CrawlAsync(
            ModuleIds.Locations, ObjectKind.Location, null,
            page =>
            {
                ids.AddRange(page.Select(each => (string)each["id"]!));
                return Task.CompletedTask;
            },
            Stop));
        Assert.Equal(["LOC1", "LOC2", "LOC3", "LOC4", "LOC5"], ids);
        Assert.Empty(backend.Violations);
    }

    [Theory]
    [InlineData("POST")]
    [InlineData("PUT")]
    public async Task A_handshake_without_a_response_is_finished_after_a_restart(string method)
    {
        await using SimulatedBackend backend = await SimulatedBackend.StartAsync(new());
        await (method == "PUT"
            ? RegisterAsync(backend, nodeBegins: true)
            : _rig.StartAsync(BridgeRig.Waiting, listens: true));
        backend.DropsResponse = request => request.Method == method;
        Assert.NotNull(await _rig.Bridge.Handshake.BeginAsync(
            _rig.Partner, method == "PUT" ? null : StartOf(backend), Stop));
        Assert.NotNull(_rig.Partner.Connection.Tokens.Offered);

        backend.DropsResponse = null;
        await _rig.StartAsync();
        await Eventually.UntilAsync(() => _rig.Partner.Connection.Tokens.Offered is null);
        await AssertWorksAsync(backend);
    }

    [Fact]
    public async Task Token_A_can_repeat_its_handshake_until_token_C_is_used()
    {
        await using SimulatedBackend first = await SimulatedBackend.StartAsync(new());
        await RegisterAsync(first, nodeBegins: false);
        await _rig.StartAsync();

        // The second backend is the first one after a crash that lost token C.
        await using SimulatedBackend second = await SimulatedBackend.StartAsync(new());
        await second.RegisterAsync(_rig.VersionsUrl, TokenA);
        await AssertWorksAsync(second);
        Assert.Equal(401, (await first.SendAsync(HttpMethod.Get, "tokens", "")).HttpStatus);

        await using SimulatedBackend third = await SimulatedBackend.StartAsync(new());
        await Assert.ThrowsAsync<HttpRequestException>(
            () => third.RegisterAsync(_rig.VersionsUrl, TokenA));
    }

    [Fact]
    public async Task A_backend_that_keeps_token_A_is_told_which_token_it_sent()
    {
        await using SimulatedBackend backend =
            await SimulatedBackend.StartAsync(new() { Quirks = Quirks.MixedUpTokens });
        await RegisterAsync(backend, nodeBegins: false);
        OcpiSimulator.OcpiReply reply = await backend.SendAsync(HttpMethod.Get, "tokens", "");
        Assert.Equal(401, reply.HttpStatus);
        Assert.StartsWith("Token A", reply.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_party_that_the_operator_did_not_name_cannot_register()
    {
        await using SimulatedBackend backend =
            await SimulatedBackend.StartAsync(new() { Party = "BR-XYZ" });
        await Assert.ThrowsAsync<HttpRequestException>(() => RegisterAsync(backend, false));
        Assert.False(_rig.Partner.IsRegistered);
        Assert.Contains("CPO BR-XYZ", _rig.Partner.LastFailure, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_backend_that_unregisters_loses_its_tokens()
    {
        await using SimulatedBackend backend = await SimulatedBackend.StartAsync(new());
        await RegisterAsync(backend, nodeBegins: true);
        Assert.True((await backend.UnregisterAsync()).IsSuccess);
        Assert.False(_rig.Partner.IsRegistered);
        Assert.Equal(new ConnectionTokens(), _rig.Partner.Connection.Tokens);
    }

    [Fact]
    public async Task A_backend_that_requires_nulls_gets_them_with_the_setting()
    {
        await using SimulatedBackend backend =
            await SimulatedBackend.StartAsync(new() { Quirks = Quirks.NullsRequired });
        await RegisterAsync(backend, nodeBegins: true);
        OcpiCall call = new(HttpMethod.Put, ModuleIds.Tokens, OcpiSide.Receiver, "BR", "TOM", "A1")
        {
            BodyKind = ObjectKind.Token,
            Body = JsonNode.Parse("""
                {"country_code":"BR","party_id":"TOM","uid":"A1","type":"RFID","contract_id":"C1",
                 "issuer":"Aratu","valid":true,"whitelist":"NEVER",
                 "last_updated":"2027-01-01T00:00:00Z"}
                """)!.AsObject(),
        };
        Assert.True((await _rig.Partner.SendAsync(call, Stop)).IsSuccess);

        await _rig.Context.Partners.UpdateAsync(
            _rig.Partner, each => each with { Settings = each.Settings.Clear() });
        Assert.Equal(OcpiOutcome.Rejected, (await _rig.Partner.SendAsync(call, Stop)).Outcome);
    }

    private static (string, string) StartOf(SimulatedBackend backend) =>
        (backend.VersionsUrl.AbsoluteUri, backend.TokenA);

    private async Task RegisterAsync(SimulatedBackend backend, bool nodeBegins)
    {
        OcpiConnection connection = BridgeRig.Waiting with
        {
            Tokens = new() { Registration = nodeBegins ? null : TokenA },
            Settings = BridgeRig.Waiting.Settings.Add(
                "send-nulls", backend.Quirks.HasFlag(Quirks.NullsRequired) ? "true" : "false"),
        };
        await _rig.StartAsync(connection, listens: true);
        if (nodeBegins)
        {
            Assert.Null(await _rig.Bridge.BeginHandshakeAsync(_rig.Partner, StartOf(backend)));
        }
        else
        {
            await backend.RegisterAsync(_rig.VersionsUrl, TokenA);
        }
    }

    private async Task AssertWorksAsync(SimulatedBackend backend)
    {
        (await backend.SendAsync(HttpMethod.Get, "tokens", "")).EnsureSuccess();
        OcpiResponse response = await _rig.Partner.SendAsync(
            new(HttpMethod.Get, ModuleIds.Locations, OcpiSide.Sender, "LOC1"), Stop);
        Assert.Equal("LOC1", (string?)response.Object?["id"] ?? response.Why);
    }
}
