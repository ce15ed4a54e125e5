using System.Net;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Tests.Control;

/// <summary>
/// The node rejects what a correct provider never sends. The browser tests use a real provider.
/// </summary>
public sealed class OidcSignInTests : IAsyncLifetime
{
    private const string Ana = "ana@aratu.example";

    private static readonly ECDsaSecurityKey s_key =
        new(ECDsa.Create(ECCurve.NamedCurves.nistP256)) { KeyId = "one" };

    private WebApplication _provider = null!;
    private StaffNode _node = null!;
    private string _idToken = "";

    private string Issuer => _provider.Urls.First();

    public async ValueTask InitializeAsync()
    {
        _provider = HttpServer.Build(
            new("provider", new IPEndPoint(IPAddress.Loopback, 0), 1 << 20, NullLogger.Instance));
        ECPoint point = s_key.ECDsa.ExportParameters(includePrivateParameters: false).Q;
        Serve("/.well-known/openid-configuration", () => $$"""
            {"issuer":"{{Issuer}}","authorization_endpoint":"{{Issuer}}/auth",
             "token_endpoint":"{{Issuer}}/token","jwks_uri":"{{Issuer}}/keys"}
            """);
        Serve("/keys", () => $$"""
            {"keys":[{"kty":"EC","crv":"P-256","kid":"one",
             "x":"{{Base64UrlEncoder.Encode(point.X)}}",
             "y":"{{Base64UrlEncoder.Encode(point.Y)}}"}]}
            """);
        Serve("/token", () => $$"""{"id_token":"{{_idToken}}"}""");
        await _provider.StartAsync(TestContext.Current.CancellationToken);
        _node = await StaffNode.StartAsync(
            new(PageOrigin.Parse("https://staff.aratu.example"), new(Issuer, "tomada", "secret")));

        void Serve(string path, Func<string> json) =>
            _provider.Map(path, context => context.Response.WriteAsync(json()));
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        await _provider.DisposeAsync();
    }

    [Fact]
    public async Task A_verified_address_links_one_user_to_its_account()
    {
        await SignInAsync(401);
        await _node.InviteAsync(Ana);
        await SignInAsync(401, claims => claims["email_verified"] = false);
        await SignInAsync(204);
        await SignInAsync(401, claims => claims["sub"] = "another");
        await SignInAsync(204, claims => claims["email"] = "renamed@aratu.example");
        Assert.Equal(Ana, (string?)(await _node.CallAsync("GET /sign-in", token: null))["account"]);
        await _node.CallAsync("POST /staff/removed", $$"""{"name":"{{Ana}}"}""");
        await SignInAsync(401);
    }

    [Fact]
    public async Task An_address_does_not_open_an_account_whose_invitation_has_expired()
    {
        await _node.InviteAsync(Ana);
        _node.Wall.Advance(StaffLimits.InvitationLife);
        await SignInAsync(401);
        await _node.InviteAsync(Ana);
        await SignInAsync(204);
        _node.Wall.Advance(StaffLimits.InvitationLife);
        await SignInAsync(204);
    }

    [Fact]
    public async Task Entra_id_verifies_an_address_with_its_own_claim()
    {
        await _node.InviteAsync(Ana);
        foreach (bool isVerified in (bool[])[false, true])
        {
            await SignInAsync(isVerified ? 204 : 401, claims =>
            {
                claims.Remove("email_verified");
                claims["xms_edov"] = isVerified;
            });
        }
    }

    [Fact]
    public async Task An_address_does_not_open_an_account_that_has_a_passkey()
    {
        await new SoftPasskey(_node).RegisterAsync(await _node.InviteAsync(Ana));
        await SignInAsync(401);
        await SignInAsync(204, invitation: await _node.InviteAsync(Ana));
    }

    [Fact]
    public async Task An_address_does_not_undo_a_reset()
    {
        await _node.InviteAsync(Ana);
        await SignInAsync(204);
        string invitation = await _node.InviteAsync(Ana, ""","reset":true""");
        await SignInAsync(401);
        await SignInAsync(204, invitation: invitation);
    }

    [Fact]
    public async Task An_invitation_links_a_user_without_an_address()
    {
        string invitation = await _node.InviteAsync("bia");
        await SignInAsync(204, claims => claims.Remove("email"), invitation);
        await SignInAsync(204, claims => claims.Remove("email"));
        await SignInAsync(401, invitation: await _node.InviteAsync("caio"));
        await _node.CallAsync(
            "POST /sign-in/oidc/start", $$"""{"invitation":"{{invitation}}"}""", 401, null);
    }

    [Fact]
    public async Task An_invalid_id_token_is_rejected()
    {
        await _node.InviteAsync(Ana);
        using ECDsa other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        JsonWebTokenHandler tokens = new();
        string[] reasons =
        [
            await SignInAsync(401, claims => claims["aud"] = "other"),
            await SignInAsync(401, claims => claims["azp"] = "other"),
            await SignInAsync(401, claims => claims["iss"] = "https://other.example"),
            await SignInAsync(401, claims => claims["exp"] = 1_000_000),
            await SignInAsync(401, claims => claims["nonce"] = "other"),
            await SignInAsync(401, claims => claims.Remove("sub")),
            await SignInAsync(401, sign: tokens.CreateToken),
            await SignInAsync(401, sign: json => Sign(json, new(other) { KeyId = "one" })),
        ];
        Assert.All(
            reasons, each => Assert.Contains("token is rejected", each, StringComparison.Ordinal));
        await SignInAsync(204);
    }

    [Fact]
    public async Task A_sign_in_must_end_in_the_browser_that_started_it()
    {
        await _node.InviteAsync(Ana);
        await SignInAsync(401, _ => _node.Cookie = null);
    }

    [Fact]
    public async Task An_unreachable_provider_is_named()
    {
        string issuer = Issuer;
        await _provider.StopAsync(TestContext.Current.CancellationToken);
        JsonNode problem = await _node.CallAsync("POST /sign-in/oidc/start", "{}", 503, null);
        Assert.Contains(issuer, (string)problem["detail"]!, StringComparison.Ordinal);
    }

    private static string Sign(string json, ECDsaSecurityKey key) => new JsonWebTokenHandler()
        .CreateToken(json, new SigningCredentials(key, SecurityAlgorithms.EcdsaSha256)
        {
            // The shared cache would return the signer of another key with the same ID.
            CryptoProviderFactory = new() { CacheSignatureProviders = false },
        });

    /// <summary>Runs a whole sign-in, and returns the reason if it is rejected.</summary>
    private async Task<string> SignInAsync(
        int status, Action<JsonObject>? change = null, string? invitation = null,
        Func<string, string>? sign = null)
    {
        JsonNode start = await _node.CallAsync(
            "POST /sign-in/oidc/start",
            new JsonObject { ["invitation"] = invitation }.ToJsonString(), token: null);
        var query = QueryHelpers.ParseQuery(new Uri((string)start["text"]!).Query);
        JsonObject claims = new()
        {
            ["iss"] = Issuer,
            ["aud"] = "tomada",
            ["sub"] = "user-1",
            ["exp"] = DateTimeOffset.UtcNow.AddHours(1).ToUnixTimeSeconds(),
            ["nonce"] = query["nonce"].ToString(),
            ["email"] = "Ana@aratu.example",
            ["email_verified"] = true,
        };
        change?.Invoke(claims);
        _idToken = sign is null ? Sign(claims.ToJsonString(), s_key) : sign(claims.ToJsonString());
        JsonNode result = await _node.CallAsync(
            "POST /sign-in/oidc", $$"""{"code":"a","state":"{{query["state"]}}"}""", status, null);
        return (string?)result["detail"] ?? "";
    }
}
