using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>Decides which URLs the node may call for a connection.</summary>
internal static class OcpiOrigins
{
    /// <summary>Returns null unless the text is an HTTP or HTTPS URL without a password.</summary>
    public static Uri? Parse(string? url) =>
        url is { Length: <= OcpiLimits.UrlLengthMax }
        && Uri.TryCreate(url, UriKind.Absolute, out Uri? uri)
        && uri is { Scheme: "http" or "https", UserInfo: "" }
            ? uri
            : null;

    public static string OriginOf(Uri uri) => uri.GetLeftPart(UriPartial.Authority);

    /// <summary>Checks a URL that the operator or the handshake names.</summary>
    /// <returns>The end of a sentence whose subject is the URL, or null.</returns>
    public static string? WhyUnsafe(OcpiConnection connection, string url) => Parse(url) switch
    {
        null => "must be an HTTPS URL without a user name",
        { Scheme: "http", IsLoopback: false } when !connection.IsOn(OcpiSettings.AllowHttp) =>
            "must use HTTPS. On a private network, allow HTTP with 'tomada ocpi set "
            + $"{connection.Name} --allow-http'",
        _ => null,
    };

    /// <summary>Checks any other URL. Its origin must be one of those.</summary>
    public static string? WhyNotCallable(OcpiConnection connection, string url)
    {
        if (WhyUnsafe(connection, url) is { } why)
        {
            return why;
        }

        string origin = OriginOf(Parse(url)!);
        bool isNamed = connection.Endpoints.Select(each => each.Url).Concat(connection.Origins)
            .Prepend(connection.VersionsUrl)
            .Any(each => Parse(each) is { } named && OriginOf(named) == origin);
        return isNamed
            ? null
            : $"has the origin {origin}, which the handshake did not name. If it is your "
                + $"backend's, allow it with 'tomada ocpi set {connection.Name} --origin {origin}'";
    }
}
