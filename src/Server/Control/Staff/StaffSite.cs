using System.Net;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// The addresses of the staff app: the listener's own, and <c>staff.url</c> behind a reverse proxy.
/// The scheme and port of the latter come from the setting, so no forwarded header is trusted.
/// </summary>
internal sealed class StaffSite(StaffConfig? config)
{
    /// <summary>The path of the staff app.</summary>
    public const string Page = "/company";

    private const string Localhost = "localhost";
    private const string SameOrigin = "same-origin";

    private readonly Uri? _url = config is null ? null : new Uri(config.Url.ToString());

    public static bool IsRead(HttpRequest request) =>
        HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method);

    /// <summary>Redirects people who type only the host name to the staff app.</summary>
    public static Task RedirectRootAsync(HttpContext context, RequestDelegate next) =>
        context.Request.Path == "/" && IsRead(context.Request)
            ? TypedResults.Redirect(Page).ExecuteAsync(context)
            : next(context);

    /// <summary>Returns the page's URL at the listener's IP address.</summary>
    public static Uri LocalPage(HttpContext context)
    {
        IPAddress local = context.Connection.LocalIpAddress!;
        IPEndPoint listener = new(
            local.IsIPv4MappedToIPv6 ? local.MapToIPv4() : local, context.Connection.LocalPort);
        return new Uri(PageAddress.Of(listener), Page);
    }

    /// <summary>Returns the page's URL under a host name, which passkeys need.</summary>
    public Uri NamedPage(HttpContext context) =>
        new(_url ?? new Uri($"http://{Localhost}:{context.Connection.LocalPort}"), Page);

    /// <summary>Returns whether the request is addressed to <c>staff.url</c>.</summary>
    public bool IsAtUrl(HttpRequest request) =>
        request.Host.Host.Equals(_url?.Host, StringComparison.OrdinalIgnoreCase)
        && (request.Host.Port ?? _url!.Port) == _url!.Port;

    /// <summary>Returns the request's origin if passkeys work there, and otherwise null.</summary>
    public Uri? PasskeyOrigin(HttpRequest request)
    {
        if (IsAtUrl(request))
        {
            return _url!.HostNameType == UriHostNameType.Dns ? _url : null;
        }

        return IsLocalhost(request.Host.Host)
            && Uri.TryCreate($"http://{request.Host.Value}", UriKind.Absolute, out Uri? origin)
                ? origin
                : null;
    }

    /// <summary>
    /// Returns the name of a cookie. It includes the port that the browser uses, because browsers
    /// send a cookie to every port of a host, and tunnels to several nodes can share one. The
    /// prefix stops sibling domains from setting it.
    /// </summary>
    public string CookieName(HttpContext context, string kind = "staff")
    {
        int port = context.Request.Host.Port
            ?? (IsAtUrl(context.Request) ? _url!.Port : context.Connection.LocalPort);
        return $"{(IsHttps(context.Request) ? "__Host-" : "")}tomada-{kind}-{port}";
    }

    /// <summary>
    /// Returns the secrets of the browser's sign-ins at this host, that of this port first. After a
    /// handover, the valid one can have the other node's port.
    /// </summary>
    public string[] SignInSecrets(HttpContext context)
    {
        string own = CookieName(context);
        string prefix = own[..(own.LastIndexOf('-') + 1)];
        return
        [
            .. context.Request.Cookies
                .Where(each => each.Key.StartsWith(prefix, StringComparison.Ordinal))
                .OrderBy(each => each.Key != own)
                .Select(each => each.Value)
                .Take(StaffLimits.CookiesTriedMax),
        ];
    }

    /// <summary>Returns options that hide a cookie from scripts and from other sites.</summary>
    public CookieOptions Cookie(HttpContext context, DateTimeOffset? until = null) => new()
    {
        HttpOnly = true,
        Secure = IsHttps(context.Request),
        SameSite = SameSiteMode.Strict,
        Path = IsHttps(context.Request) ? "/" : ControlRoutes.Prefix,
        Expires = until,
    };

    /// <summary>
    /// Rejects unknown host names. An attacker's name can resolve to this machine, which makes the
    /// attacker's page same-origin (DNS rebinding). An IP address cannot be taken over in that way.
    /// </summary>
    /// <exception cref="ControlProblemException">The host name is not this app's.</exception>
    public void RequireOwnHost(HttpRequest request)
    {
        string host = request.Host.Host;
        if (IsAtUrl(request) || IsLocalhost(host) || IPAddress.TryParse(host.Trim('[', ']'), out _))
        {
            return;
        }

        throw ControlProblem.Forbidden(
            $"The host name '{ControlProblem.Shorten(host)}' is rejected to prevent DNS rebinding. "
            + "Use the node's IP address or localhost, or set staff.url in tomada.json.");
    }

    /// <summary>
    /// Checks the headers in which browsers name a request's origin. Writes must have them. Another
    /// port counts as another site, although its requests carry the cookie.
    /// </summary>
    /// <exception cref="ControlProblemException">The request is from another site.</exception>
    public void RequireSameSite(HttpRequest request)
    {
        string? site = request.Headers["Sec-Fetch-Site"];
        string? origin = request.Headers.Origin;
        bool isOwn = IsOwnOrigin(request, origin);
        bool isForeign = IsRead(request)
            ? site is not (null or SameOrigin or "none") || (origin is not null && !isOwn)
            : site is not (null or SameOrigin) || !isOwn;
        if (isForeign)
        {
            throw ControlProblem.Forbidden(
                "Cross-site requests are rejected. Use the staff app that this node serves, or "
                + "send a token. A reverse proxy must pass on the Host header.");
        }
    }

    private static bool IsLocalhost(string host) =>
        host.Equals(Localhost, StringComparison.OrdinalIgnoreCase);

    private bool IsHttps(HttpRequest request) =>
        IsAtUrl(request) && _url!.Scheme == Uri.UriSchemeHttps;

    private bool IsOwnOrigin(HttpRequest request, string? origin) => IsAtUrl(request)
        ? origin == config!.Url.ToString()
        : Uri.TryCreate(origin, UriKind.Absolute, out Uri? from)
            && from.Authority.Equals(request.Host.Value, StringComparison.OrdinalIgnoreCase);
}
