using System.Net;
using System.Text;
using System.Text.Json;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Tests.Control;

/// <summary>Named accounts sign in with passkeys, under a DNS name behind a TLS proxy.</summary>
public sealed class StaffAccountTests : IAsyncLifetime
{
    private const string Ana = """{"name":"ana"}""";
    private const string Vote = """{"company":"br-bbb"}""";

    private StaffNode _node = null!;
    private SoftPasskey _passkey = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await StaffNode.StartAsync(new(PageOrigin.Parse("https://staff.aratu.example")));
        _passkey = new SoftPasskey(_node);
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task An_invitation_creates_one_passkey_whose_sign_in_survives_a_restart()
    {
        JsonNode link = await _node.CallAsync("POST /staff/invitations", """{"name":"Ana"}""");
        string[] parts = ((string)link["address"]!).Split('=');
        Assert.Equal("https://staff.aratu.example/company#invitation", parts[0]);
        await _node.CallAsync("POST /sign-in", $$"""{"code":"{{parts[1]}}"}""", 401, null);
        await _passkey.RegisterAsync(parts[1]);
        Assert.Matches(
            "^__Host-tomada-staff-443=.*; path=/; secure; samesite=strict; httponly$",
            _node.SetCookie);
        await StartWithAsync(parts[1], 401);

        await _node.RestartAsync();
        Assert.Equal("ana", (string?)(await BrowseAsync("GET /sign-in"))["account"]);
        await BrowseAsync("DELETE /sign-in", status: 204);
        await BrowseAsync("GET /status", status: 401);
        await _passkey.SignInAsync();
        await BrowseAsync("GET /status");
        Assert.Equal(
            [
                "control.token inviteStaff [ana] 200", "staff:ana signIn [passkey] 204",
                "staff:ana signOut [] 204", "staff:ana signIn [passkey] 204",
            ],
            await _node.AuditLogAsync());
    }

    [Fact]
    public async Task An_invitation_expires_and_is_replaced_by_the_next()
    {
        string first = await _node.InviteAsync("ana");
        string second = await _node.InviteAsync("ana");
        await StartWithAsync(first, 401);
        _node.Wall.Advance(StaffLimits.InvitationLife - TimeSpan.FromSeconds(1));
        await StartWithAsync(second, 200);
        _node.Wall.Advance(TimeSpan.FromSeconds(1));
        await StartWithAsync(second, 401);
    }

    [Theory]
    [InlineData("", "look money admin")]
    [InlineData(""","roles":["look"]""", "look money admin")]
    [InlineData(""","roles":["operate"]""", "look operate money admin")]
    public async Task Another_invitation_keeps_the_roles_and_passkeys(string more, string roles)
    {
        await _passkey.RegisterAsync(
            await _node.InviteAsync("ana", ""","roles":["admin","money"]"""));
        await _node.InviteAsync("Ana", more);
        await _passkey.SignInAsync();
        JsonNode ana = Assert.Single((await BrowseAsync("GET /staff")).AsArray())!;
        Assert.Equal(roles, string.Join(' ', ana["roles"]!.AsArray().GetValues<string>()));
    }

    [Theory]
    [InlineData("POST /staff/removed", Ana)]
    [InlineData("POST /staff/roles", """{"name":"ana","roles":["money"]}""")]
    public async Task The_last_administrator_keeps_that_role(string line, string body)
    {
        const string Admin = ""","roles":["admin"]""";
        await _passkey.RegisterAsync(await _node.InviteAsync("ana", Admin));
        await _node.InviteAsync("bia", Admin);
        _node.Wall.Advance(StaffLimits.InvitationLife);
        await _node.InviteAsync("caio");
        await _passkey.SignInAsync();

        // Neither an expired invitation nor another role replaces her.
        await BrowseAsync(line, body, 422);
        await _node.CallAsync(line, body, 422);
        await BrowseAsync("POST /staff/roles", """{"name":"ana","roles":["admin","money"]}""");

        await _node.InviteAsync("bia");
        await BrowseAsync(line, body);
    }

    [Fact]
    public async Task A_token_expires_after_a_year_by_default()
    {
        string token = (string)(await _node.CallAsync("POST /tokens", Ana))["secret"]!;
        _node.Wall.Advance(TimeSpan.FromDays(364));
        await _node.CallAsync("GET /status", null, 200, token);
        _node.Wall.Advance(TimeSpan.FromDays(1));
        await _node.CallAsync("GET /status", null, 401, token);
    }

    [Fact]
    public async Task A_wrong_response_is_rejected()
    {
        string invitation = await _node.InviteAsync("ana");
        await new SoftPasskey(_node) { VerifiesUser = false }.RegisterAsync(invitation, 401);
        await _passkey.RegisterAsync(invitation);
        await _passkey.SignInAsync();
        await BrowseAsync("POST /sign-in/passkey", _passkey.LastResponse, 401);

        _passkey.Origin = "https://other.aratu.example";
        await _passkey.SignInAsync(401);
        (_passkey.Origin, _passkey.VerifiesUser) = (null, false);
        await _passkey.SignInAsync(401);
        (_passkey.VerifiesUser, _passkey.Counter) = (true, 0);
        await _passkey.SignInAsync(401);
        _passkey.Counter = 100;
        await _passkey.SignInAsync();
        _passkey.Key = SoftPasskey.NewKey();
        await _passkey.SignInAsync(401);
        await new SoftPasskey(_node).SignInAsync(401);
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("[1]")]
    [InlineData("""{"rawId":"!","response":null}""")]
    [InlineData("""{"rawId":"","response":{"userHandle":"AA","attestationObject":"AA"}}""")]
    public async Task A_malformed_credential_is_rejected(string credential)
    {
        string invitation = await _node.InviteAsync("ana");
        foreach (string start in (string[])["{}", $$"""{"invitation":"{{invitation}}"}"""])
        {
            JsonNode challenge = await BrowseAsync("POST /sign-in/passkey/start", start);
            await BrowseAsync(
                "POST /sign-in/passkey",
                $$"""{"ticket":"{{challenge["ticket"]}}","credential":{{credential}}}""", 401);
        }
    }

    [Fact]
    public async Task Voting_needs_its_own_role_and_new_roles_apply_at_once()
    {
        await _passkey.RegisterAsync(await _node.InviteAsync("ana", ""","roles":["operate"]"""));
        await BrowseAsync("POST /network/remove", Vote, 403);
        await BrowseAsync("GET /audit-log", status: 403);
        await BrowseAsync("POST /staff/roles", """{"name":"ana","roles":["admin"]}""", 403);

        // There is no network, so a request that is allowed gets 503.
        await _node.CallAsync("POST /staff/roles", """{"name":"ana","roles":["govern"]}""");
        await BrowseAsync("POST /network/remove", Vote, 503);
        await BrowseAsync("POST /devices", """{"kind":"car","id":"a"}""", 403);
        await _node.SignInAsync("operate");
        await BrowseAsync("POST /network/remove", Vote, 503);
        await BrowseAsync("GET /staff", status: 403);
    }

    [Fact]
    public async Task Signing_out_resetting_and_removing_end_access()
    {
        await _passkey.RegisterAsync(await _node.InviteAsync("ana"));
        await _node.CallAsync("POST /staff/sign-ins/revoked", Ana);
        await BrowseAsync("GET /status", status: 401);
        await _passkey.SignInAsync();
        JsonNode signIn = Assert.Single((await _node.CallAsync("GET /staff/sign-ins")).AsArray())!;
        await _node.CallAsync("POST /staff/sign-ins/revoked", $$"""{"name":"{{signIn["id"]}}"}""");
        await BrowseAsync("GET /status", status: 401);

        await _passkey.SignInAsync();
        string again = await _node.InviteAsync("ana", ""","reset":true""");
        await BrowseAsync("GET /status", status: 401);
        await _passkey.SignInAsync(401);

        await _passkey.RegisterAsync(again);
        await _node.CallAsync("POST /staff/removed", Ana);
        await _node.InviteAsync("ana");
        await BrowseAsync("GET /status", status: 401);
        await _passkey.SignInAsync(401);
    }

    [Fact]
    public async Task A_restored_account_or_token_works_only_after_it_is_confirmed()
    {
        await _passkey.RegisterAsync(await _node.InviteAsync("ana"));
        string unused = await _node.InviteAsync("bia");
        string token = (string)(await _node.CallAsync("POST /tokens", Ana))["secret"]!;
        await _node.RestartAsync(() => Assert.Equal(
            ["staff:ana", "staff:bia", "token:ana"], StaffRestore.Suspend(_node.DataDirectory)));
        await _passkey.SignInAsync(401);
        await _node.CallAsync("GET /status", null, 401, token);

        Assert.Equal(3, (await _node.CallAsync("POST /staff/confirmed", "{}")).AsArray().Count);
        await BrowseAsync("GET /status", status: 401);
        await StartWithAsync(unused, 401);
        await _passkey.SignInAsync();
        await _node.CallAsync("GET /status", null, 200, token);
    }

    [Fact]
    public async Task Only_the_configured_name_and_origin_are_accepted()
    {
        await _passkey.RegisterAsync(await _node.InviteAsync("ana"));
        foreach (string other in (string[])
            ["http://staff.aratu.example", "https://staff.aratu.example:8443"])
        {
            _node.Proxy = new Uri(other);
            await BrowseAsync("POST /sign-in/passkey/start", "{}", 403);
        }

        _node.Proxy = new Uri("https://aratu.example");
        await BrowseAsync("GET /sign-in/methods", status: 403);
        _node.Proxy = null;
        await BrowseAsync("POST /sign-in/passkey/start", "{}", 422);
    }

    [Fact]
    public async Task Sign_in_attempts_are_limited_for_each_visitor_of_a_proxy()
    {
        for (int i = 0; i < StaffLimits.AttemptBurst; i++)
        {
            Assert.Equal(HttpStatusCode.OK, await StartFromAsync("192.0.2.1"));
        }

        Assert.Equal(HttpStatusCode.TooManyRequests, await StartFromAsync("192.0.2.1"));
        Assert.Equal(HttpStatusCode.OK, await StartFromAsync("192.0.2.2"));

        Task<HttpStatusCode> StartFromAsync(string visitor) => _node.StatusAsync(
            HttpMethod.Post, "/control/v1/sign-in/passkey/start", [],
            request => request.Headers.Add("X-Forwarded-For", visitor));
    }

    [Theory]
    [InlineData("DELETE /sign-in", null, 204)]
    [InlineData("POST /sign-in/passkey/start", "{}", 200)]
    public async Task A_reading_token_cannot_displace_audit_entries_or_challenges(
        string line, string? body, int status)
    {
        string token = (string)(await _node.CallAsync("POST /tokens", Ana))["secret"]!;
        for (int i = 0; i < StaffLimits.AttemptBurst; i++)
        {
            await _node.CallAsync(line, body, status, token);
        }

        await _node.CallAsync(line, body, 429, token);
    }

    [Fact]
    public async Task No_secret_is_stored_or_logged()
    {
        string invitation = await _node.InviteAsync("ana");
        await _passkey.RegisterAsync(invitation);
        string token = (string)(await _node.CallAsync("POST /tokens", Ana))["secret"]!;
        await _node.CallAsync("POST /tokens/revoked", $$"""{"name":"{{token}}"}""", 400);
        string[] secrets =
            [invitation, token, _node.Cookie!.Split('=')[1], await _node.LinkAsync()];
        string kept = "";
        await _node.RestartAsync(() => kept = string.Concat(_node.Log.All)
            + File.ReadAllText(Path.Combine(_node.DataDirectory, "staff.db"), Encoding.Latin1));
        Assert.Contains("revokeApiToken", kept, StringComparison.Ordinal);
        Assert.All(secrets, each => Assert.DoesNotContain(each, kept, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("""{"url":"http://staff.aratu.example"}""")]
    [InlineData("""{"url":"https://a.example","oidc":{"issuer":"http://b.org","clientId":"c"}}""")]
    public void An_unencrypted_url_is_rejected(string settings)
    {
        Assert.False(StaffConfig.Codec.TryReadJson(
            JsonElement.Parse(settings), out _, out string? why));
        Assert.Contains("https", why, StringComparison.Ordinal);
    }

    private Task<JsonNode> BrowseAsync(string line, string? body = null, int status = 200) =>
        _node.CallAsync(line, body, status, token: null);

    private Task<JsonNode> StartWithAsync(string invitation, int status) =>
        BrowseAsync("POST /sign-in/passkey/start", $$"""{"invitation":"{{invitation}}"}""", status);
}
