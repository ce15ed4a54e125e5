using System.Net;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// Authenticates requests to the control API. The control token allows everything, a sign-in allows
/// what its roles permit, and requests from other sites are rejected.
/// </summary>
internal sealed partial class StaffGuard(string token, SignIns signIns, ILogger logger)
{
    private const string SameOrigin = "same-origin";

    /// <summary>
    /// Returns the name of the sign-in cookie. It includes the port, because browsers send a cookie
    /// to every port of a host and several nodes can share a machine.
    /// </summary>
    public static string CookieOf(HttpContext context) =>
        $"tomada-staff-{context.Connection.LocalPort}";

    /// <summary>Returns the caller's sign-in; null for the token and while signing in.</summary>
    public static SignIn? SignInOf(HttpContext context) =>
        context.Features.Get<SignIn>();

    /// <summary>Names the subject of a request in its log line.</summary>
    public static void SetLogSubject(HttpContext context, string subject) =>
        context.Features.Set(new LogSubject(subject));

    /// <exception cref="ControlProblemException">The sign-in has none of the roles.</exception>
    public static void RequireRole(HttpContext context, StaffRole needed)
    {
        // A link with the role operate includes voting.
        StaffRole any = needed.HasFlag(StaffRole.Govern) ? needed | StaffRole.Operate : needed;
        if (SignInOf(context) is not { } signIn || (signIn.Roles & any) != StaffRole.None)
        {
            return;
        }

        throw ControlProblem.Forbidden(needed == StaffRole.Token
            ? "No staff role allows this request. Use the 'tomada' command on the node's machine, "
                + "or send the control token."
            : $"This request needs the role {string.Join(" or ", needed.Names())}, and you have "
                + $"{string.Join(", ", signIn.Roles.Names())}. Sign in with a link from "
                + $"'tomada company open --role {needed.Names()[0]}'.");
    }

    public async Task PassAsync(HttpContext context, RequestDelegate next)
    {
        PagePolicy.Write(context.Response.Headers);
        try
        {
            Authorize(context);
        }
        catch (ControlProblemException problem)
        {
            await problem.WriteAsync(context);
            return;
        }

        await next(context);
        if (SignInOf(context) is { } signIn && !IsRead(context.Request))
        {
            string? route = (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText;
            string subject = context.Features.Get<LogSubject>() is { } set ? $" ({set.Text})" : "";
            LogRequest(
                logger, signIn, context.Request.Method, route, subject,
                context.Response.StatusCode);
        }
    }

    private void Authorize(HttpContext context)
    {
        HttpRequest request = context.Request;
        if (ControlToken.Matches(token, request.Headers.Authorization))
        {
            return;
        }

        SignIn? signIn = signIns.Find(request.Cookies[CookieOf(context)]);
        // A route that declares no roles needs the token. The staff app's files are not routes.
        StaffRole? needed = context.GetEndpoint() is RouteEndpoint route
            ? route.Metadata.GetMetadata<ControlRoute>()?.Roles ?? StaffRole.Token
            : null;
        if (needed is not (null or StaffRole.None) && signIn is null)
        {
            throw ControlProblem.Unauthorized(
                "The request has no valid token or sign-in. Send 'Authorization: Bearer TOKEN' "
                + $"with the content of {ControlToken.FileName}, or sign in with a link from "
                + "'tomada company open'.");
        }

        if (!IsOwnAddress(request.Host.Host))
        {
            throw ControlProblem.Forbidden(
                $"The host name '{ControlProblem.Shorten(request.Host.Host)}' is rejected to "
                + "prevent DNS rebinding. Use the node's IP address or localhost.");
        }

        if (needed is null)
        {
            return;
        }

        if (IsOfAnotherSite(request))
        {
            throw ControlProblem.Forbidden(
                "Cross-site requests are rejected. Use the staff app that this node serves, or "
                + "send the control token.");
        }

        if (signIn is not null && needed != StaffRole.None)
        {
            context.Features.Set(signIn);
            RequireRole(context, needed.Value);
        }
    }

    /// <summary>
    /// An attacker's host name can resolve to this machine, which makes the attacker's page
    /// same-origin (DNS rebinding). An IP address cannot be taken over in that way.
    /// </summary>
    private static bool IsOwnAddress(string host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || IPAddress.TryParse(host.Trim('[', ']'), out _);

    /// <summary>
    /// Checks the headers in which browsers name a request's origin. Writes must have them. Another
    /// port counts as another site, although its requests carry the cookie.
    /// </summary>
    private static bool IsOfAnotherSite(HttpRequest request)
    {
        string? site = request.Headers["Sec-Fetch-Site"];
        string? origin = request.Headers.Origin;
        bool isOwn = Uri.TryCreate(origin, UriKind.Absolute, out Uri? from)
            && from.Authority.Equals(request.Host.Value, StringComparison.OrdinalIgnoreCase);
        return IsRead(request)
            ? site is not (null or SameOrigin or "none") || (origin is not null && !isOwn)
            : site is not (null or SameOrigin) || !isOwn;
    }

    private static bool IsRead(HttpRequest request) =>
        HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "{SignIn} sent {Method} {Route}{Subject}: HTTP {Status}")]
    private static partial void LogRequest(
        ILogger logger, SignIn signIn, string method, string? route, string subject, int status);

    private sealed record LogSubject(string Text);
}
