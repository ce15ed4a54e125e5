using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>How staff reach the staff app and sign in.</summary>
/// <param name="Url">The URL of the staff app behind a reverse proxy, such as
/// https://staff.aratu.example. It must use https, except on localhost. Passkeys are bound to its
/// host name, so staff need new invitations if you change the name.</param>
/// <param name="Oidc">An OpenID Connect provider at which staff can sign in. Default: none.</param>
public sealed record StaffConfig(PageOrigin Url, OidcConfig? Oidc = null)
{
    public static Codec<StaffConfig> Codec { get; } = RecordCodec<StaffConfig>.Part()
        .Field(1, "url", x => x.Url, PageOrigin.Codec)
        .Optional(2, "oidc", x => x.Oidc, OidcConfig.Codec)
        .Convert(RequireHttps, x => x);

    /// <summary>Returns whether a URL is encrypted or stays on this machine.</summary>
    internal static bool IsSecure(Uri url) => url.Scheme == Uri.UriSchemeHttps
        || (url.Scheme == Uri.UriSchemeHttp
            && (url.IsLoopback || url.Host.EndsWith(".localhost", StringComparison.Ordinal)));

    private static StaffConfig RequireHttps(StaffConfig config) =>
        IsSecure(new Uri(config.Url.ToString()))
            ? config
            : throw new FormatException(
                $"has the url '{config.Url}', which would send sign-ins unencrypted. Use https.");
}

/// <summary>The node's registration at an OpenID Connect provider.</summary>
/// <param name="Issuer">The provider's issuer URL, exactly as in its discovery document, such as
/// https://login.aratu.example. It must use https, except on localhost.</param>
/// <param name="ClientId">The client ID that the provider assigned to the staff app.</param>
/// <param name="ClientSecret">The client secret. Default: none, for a public client.</param>
public sealed record OidcConfig(string Issuer, string ClientId, string? ClientSecret = null)
{
    private const int TextBytesMax = 512;

    public static Codec<OidcConfig> Codec { get; } = RecordCodec<OidcConfig>.Part()
        .Field(1, "issuer", x => x.Issuer, Codecs.Text(1, TextBytesMax))
        .Field(2, "clientId", x => x.ClientId, Codecs.Text(1, TextBytesMax))
        .Optional(3, "clientSecret", x => x.ClientSecret, Codecs.Text(1, TextBytesMax))
        .Convert(RequireHttps, x => x);

    /// <summary>Leaves out the secret.</summary>
    public override string ToString() => $"{ClientId} at {Issuer}";

    private static OidcConfig RequireHttps(OidcConfig config) =>
        Uri.TryCreate(config.Issuer, UriKind.Absolute, out Uri? url) && StaffConfig.IsSecure(url)
            ? config
            : throw new FormatException(
                $"has the issuer '{config.Issuer}'. Use an https URL, such as "
                + "https://login.aratu.example.");
}
