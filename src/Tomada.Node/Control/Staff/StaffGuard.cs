using System.Net;
using Microsoft.AspNetCore.Http.HttpResults;
using Tomada.Api.Control;
using Tomada.Node.Common;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// Stands before the control API and its page: the token opens everything, a sign-in what its roles
/// let in, and no other site's page can use either.
/// </summary>
internal sealed partial class StaffGuard(string token, SignIns signIns, ILogger logger)
{
    private const string SameOrigin = "same-origin";

    /// <summary>The cookie of a sign-in. Browsers send cookies to every port of an address, so that
    /// nodes on one machine need names of their own.</summary>
    public static string CookieOf(HttpContext context) =>
        $"tomada-staff-{context.Connection.LocalPort}";

    /// <summary>Who asks; null of the token, and of somebody who signs in.</summary>
    public static SignIn? SignInOf(HttpContext context) =>
        context.Features.Get<SignIn>();

    /// <summary>Adds to the line of the log what a request was about.</summary>
    public static void Tell(HttpContext context, string subject) =>
        context.Features.Set(new Deed(subject));

    public async Task PassAsync(HttpContext context, RequestDelegate next)
    {
        PagePolicy.Write(context.Response.Headers);
        if (Refuse(context) is { } refusal)
        {
            await refusal.ExecuteAsync(context);
            return;
        }

        await next(context);
        if (SignInOf(context) is { } signIn && !IsRead(context.Request))
        {
            string subject = context.Features.Get<Deed>()?.Subject ?? "";
            string? route = (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText;
            LogDeed(
                logger, signIn, context.Request.Method, route, subject,
                context.Response.StatusCode);
        }
    }

    private ProblemHttpResult? Refuse(HttpContext context)
    {
        HttpRequest request = context.Request;
        if (ControlToken.Matches(token, request.Headers.Authorization))
        {
            return null;
        }

        SignIn? signIn = signIns.Find(request.Cookies[CookieOf(context)]);
        StaffRole? needed = context.GetEndpoint() is RouteEndpoint route
            ? route.Metadata.GetMetadata<RouteRole>()?.Roles ?? StaffRole.Token
            : null;
        if (needed is not (null or StaffRole.None) && signIn is null)
        {
            return ControlApi.Problem(
                StatusCodes.Status401Unauthorized,
                "The control API needs 'Authorization: Bearer TOKEN' with the content of "
                + $"{ControlToken.FileName}, or a sign-in: 'tomada company open' makes a link.");
        }

        if (!IsOwnAddress(request.Host.Host))
        {
            return Forbidden(
                "Open this page by the node's IP address or as localhost. Another name may be "
                + "somebody else's, who leads it here.");
        }

        if (needed is null)
        {
            return null;
        }

        if (IsOfAnotherSite(request))
        {
            return Forbidden("This request comes from the page of another site.");
        }

        if (signIn is null || needed == StaffRole.None)
        {
            return null;
        }

        context.Features.Set(signIn);
        return MayNot(signIn, needed.Value);
    }

    /// <summary>Why a sign-in may not do it; null when it may.</summary>
    public static ProblemHttpResult? MayNot(SignIn? signIn, StaffRole needed) =>
        signIn is null || (signIn.Roles & needed) != StaffRole.None ? null
        : Forbidden(needed == StaffRole.Token
            ? "No sign-in may do this: it needs the token."
            : $"This needs the role {string.Join(" or ", needed.Names())}; you have "
                + $"{string.Join(", ", signIn.Roles.Names())}.");

    /// <summary>
    /// A name that resolves to this machine may be a stranger's, whose page then is of the same
    /// origin (DNS rebinding). Nobody else can own an address.
    /// </summary>
    private static bool IsOwnAddress(string host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || IPAddress.TryParse(host.Trim('[', ']'), out _);

    /// <summary>
    /// Browsers say where a request comes from; for what changes something they must. A page of
    /// another port is another site here, though its requests carry the cookie.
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

    private static ProblemHttpResult Forbidden(string why) =>
        ControlApi.Problem(StatusCodes.Status403Forbidden, why);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "{SignIn}: {Method} {Route} {Subject} → {Status}")]
    private static partial void LogDeed(
        ILogger logger, SignIn signIn, string method, string? route, string subject,
        int status);

    private sealed record Deed(string Subject);
}
