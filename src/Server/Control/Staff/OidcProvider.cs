using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Configuration;

namespace Tomada.Node.Control.Staff;

/// <summary>A user whom the provider has authenticated.</summary>
/// <param name="Id">The issuer and the subject, which together never change.</param>
/// <param name="VerifiedEmail">The email address, if the provider has verified it.</param>
internal sealed record OidcUser(string Id, string? VerifiedEmail);

/// <summary>
/// Runs the authorization code flow of OpenID Connect with PKCE. Microsoft.IdentityModel reads the
/// provider's discovery document and validates its ID tokens.
/// </summary>
internal sealed class OidcProvider(OidcConfig config, string redirectUri) : IDisposable
{
    private const string PostedSecret = "client_secret_post";
    private const string BasicSecret = "client_secret_basic";
    private const int CauseMax = 200;

    private readonly HttpClient _http = new(HttpHandlers.External(acceptsGzip: false))
    {
        Timeout = StaffLimits.ProviderTimeout,
        MaxResponseContentBufferSize = StaffLimits.ProviderBytesMax,
    };

    public string Host => new Uri(config.Issuer).Host;

    /// <summary>Returns the provider's URL at which the user signs in.</summary>
    /// <exception cref="ControlProblemException">The provider cannot be used.</exception>
    public async Task<string> AuthorizationUrlAsync(
        string state, string nonce, string verifier, CancellationToken stop) =>
        QueryHelpers.AddQueryString(
            (await DiscoverAsync(stop)).AuthorizationEndpoint,
            new Dictionary<string, string?>
            {
                ["response_type"] = "code",
                ["scope"] = "openid email",
                ["client_id"] = config.ClientId,
                ["redirect_uri"] = redirectUri,
                ["state"] = state,
                ["nonce"] = nonce,
                ["code_challenge"] = Base64Url.EncodeToString(StaffSecret.Hash(verifier)),
                ["code_challenge_method"] = "S256",
            });

    /// <summary>Exchanges an authorization code for the identity of its user.</summary>
    /// <exception cref="ControlProblemException">The code or the ID token is rejected.</exception>
    public async Task<OidcUser> RedeemAsync(
        string code, string nonce, string verifier, CancellationToken stop)
    {
        OpenIdConnectConfiguration provider = await DiscoverAsync(stop);
        using HttpRequestMessage exchange = TokenRequest(provider, code, verifier);
        JsonElement tokens = await SendAsync(exchange, stop);
        JsonElement claims = await ValidateAsync(provider, Text(tokens, "id_token"), nonce);
        string subject = Text(claims, "sub") is { Length: > 0 } named
            ? named
            : throw InvalidToken("it has no subject");
        if (Text(claims, "email") is null && provider.UserInfoEndpoint is { Length: > 0 } userInfo)
        {
            using HttpRequestMessage request = new(HttpMethod.Get, RequireSecure(userInfo));
            request.Headers.TryAddWithoutValidation(
                "Authorization", $"Bearer {Text(tokens, "access_token")}");
            claims = await SendAsync(request, stop);
            if (Text(claims, "sub") != subject)
            {
                throw InvalidToken("the UserInfo response is about another user");
            }
        }

        // Entra ID has its own claim.
        bool isVerified = IsTrue(claims, "email_verified") || IsTrue(claims, "xms_edov");
        return new OidcUser(
            $"{config.Issuer} {subject}", isVerified ? Text(claims, "email") : null);
    }

    public void Dispose() => _http.Dispose();

    private static string? Text(JsonElement json, string name) =>
        json.ValueKind == JsonValueKind.Object
        && json.TryGetProperty(name, out JsonElement value)
        && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : null;

    // Some providers send a Boolean claim as a string.
    private static bool IsTrue(JsonElement claims, string name) =>
        claims.TryGetProperty(name, out JsonElement value)
        && (value.ValueKind == JsonValueKind.True || Text(claims, name) is "true" or "1");

    private static ControlProblemException InvalidToken(string why) => ControlProblem.Unauthorized(
        $"The provider's ID token is rejected: {why}. Check staff.oidc in tomada.json and the "
        + "node's clock.");

    /// <summary>
    /// Reads the discovery document and the signing keys. Sign-ins are rare, so nothing is cached
    /// and a rotated key takes effect at once.
    /// </summary>
    private async Task<OpenIdConnectConfiguration> DiscoverAsync(CancellationToken stop)
    {
        OpenIdConnectConfiguration provider;
        try
        {
            provider = await OpenIdConnectConfigurationRetriever.GetAsync(
                $"{config.Issuer.TrimEnd('/')}/.well-known/openid-configuration",
                new HttpDocumentRetriever(_http)
                {
                    RequireHttps = new Uri(config.Issuer).Scheme == Uri.UriSchemeHttps,
                },
                stop);
        }
        catch (Exception failure) when (failure is IOException or ArgumentException
            or JsonException or InvalidOperationException)
        {
            throw Unusable(
                "its discovery document or its keys cannot be read"
                + (failure.InnerException is HttpRequestException http ? $": {http.Message}" : ""));
        }

        if (provider.Issuer != config.Issuer)
        {
            throw Unusable($"it calls itself '{ControlProblem.Shorten(provider.Issuer ?? "")}'");
        }

        RequireSecure(provider.AuthorizationEndpoint);
        return provider;
    }

    private HttpRequestMessage TokenRequest(
        OpenIdConnectConfiguration provider, string code, string verifier)
    {
        HttpRequestMessage request = new(HttpMethod.Post, RequireSecure(provider.TokenEndpoint));
        Dictionary<string, string> form = new()
        {
            ["grant_type"] = "authorization_code",
            ["code"] = code,
            ["redirect_uri"] = redirectUri,
            ["code_verifier"] = verifier,
        };
        ICollection<string> methods = provider.TokenEndpointAuthMethodsSupported;
        if (config.ClientSecret is not { } secret)
        {
            form["client_id"] = config.ClientId;
        }
        else if (methods.Contains(PostedSecret) && !methods.Contains(BasicSecret))
        {
            (form["client_id"], form["client_secret"]) = (config.ClientId, secret);
        }
        else
        {
            // RFC 6749, section 2.3.1, escapes both parts.
            request.Headers.Authorization = new("Basic", Convert.ToBase64String(
                Encoding.UTF8.GetBytes(
                    $"{Uri.EscapeDataString(config.ClientId)}:{Uri.EscapeDataString(secret)}")));
        }

        request.Content = new FormUrlEncodedContent(form);
        return request;
    }

    /// <summary>Validates an ID token (OpenID Connect Core, 3.1.3.7), and returns its claims.
    /// </summary>
    private async Task<JsonElement> ValidateAsync(
        OpenIdConnectConfiguration provider, string? token, string nonce)
    {
        TokenValidationResult result = await new JsonWebTokenHandler().ValidateTokenAsync(
            token ?? throw InvalidToken("it is missing"),
            new TokenValidationParameters
            {
                ValidIssuer = config.Issuer,
                ValidAudience = config.ClientId,
                IssuerSigningKeys = provider.SigningKeys,
            });
        if (!result.IsValid)
        {
            throw InvalidToken(result.Exception switch
            {
                SecurityTokenInvalidAudienceException => "it is for another client",
                SecurityTokenInvalidIssuerException => "it is from another issuer",
                SecurityTokenExpiredException => "it has expired",
                SecurityTokenNotYetValidException => "it is not valid yet",
                _ => "its signature or format is invalid",
            });
        }

        JsonElement claims = JsonElement.Parse(
            Base64Url.DecodeFromChars(((JsonWebToken)result.SecurityToken).EncodedPayload));
        if (Text(claims, "nonce") != nonce)
        {
            throw InvalidToken("it belongs to another sign-in");
        }

        return (Text(claims, "azp") ?? config.ClientId) == config.ClientId
            ? claims
            : throw InvalidToken("it is for another client");
    }

    private async Task<JsonElement> SendAsync(HttpRequestMessage request, CancellationToken stop)
    {
        try
        {
            request.Headers.Accept.Add(new("application/json"));
            using HttpResponseMessage response = await _http.SendAsync(request, stop);
            JsonElement json = JsonElement.Parse(await response.Content.ReadAsByteArrayAsync(stop));
            string error = Text(json, "error") ?? $"HTTP {(int)response.StatusCode}";
            string cause = Text(json, "error_description") is { } text
                ? $" ({string.Concat(text.Where(x => !char.IsControl(x)).Take(CauseMax))})"
                : "";
            return response.IsSuccessStatusCode
                ? json
                : throw ControlProblem.Unauthorized(
                    $"{Host} rejected the sign-in with '{ControlProblem.Shorten(error)}'{cause}. "
                    + "Sign in again. If that fails, check the client ID and secret in "
                    + "tomada.json.");
        }
        catch (Exception failure) when (failure is HttpRequestException or JsonException
            or TaskCanceledException or FormatException)
        {
            throw Unusable($"{request.RequestUri} did not respond with JSON");
        }
    }

    private Uri RequireSecure(string? endpoint) =>
        Uri.TryCreate(endpoint, UriKind.Absolute, out Uri? url) && StaffConfig.IsSecure(url)
            ? url
            : throw Unusable(
                $"its endpoint '{ControlProblem.Shorten(endpoint ?? "")}' is not an https URL");

    private ControlProblemException Unusable(string why) => ControlProblem.NotReady(
        $"Cannot use the OpenID Connect provider {config.Issuer}: {why.TrimEnd('.')}. Check "
        + "staff.oidc in tomada.json, or sign in with a passkey.");
}
