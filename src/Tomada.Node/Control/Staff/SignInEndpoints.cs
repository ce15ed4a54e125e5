using System.Net;
using Tomada.Api.Control;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;

namespace Tomada.Node.Control.Staff;

/// <summary>The routes with which staff sign in to the staff app and sign out.</summary>
internal static partial class SignInEndpoints
{
    /// <summary>The path of the staff app on the control API's listener.</summary>
    public const string Page = "/company";

    public static void MapSignIns(
        this ControlRoutes routes, NodeStatus status, SignIns signIns, ILogger logger)
    {
        routes.Post(
            new("/links", "createLink", StaffRole.Token,
                "Create a single-use sign-in link for the staff app."),
            (LinkRequest request, HttpContext context) => CreateLink(request, context, signIns));
        routes.Map(
            HttpMethods.Post,
            new("/sign-in", "signIn", StaffRole.None, "Exchange a link's code for a cookie."),
            new ControlBodies(typeof(SignInRequest), null),
            context => SignInAsync(context, signIns, logger));
        routes.Get(
            new("/sign-in", "getSignIn", StaffRole.Look, "Get your roles and when they expire."),
            context => Describe(status, StaffGuard.SignInOf(context)));
        routes.Map(
            HttpMethods.Delete,
            new("/sign-in", "signOut", StaffRole.Look, "Sign out."),
            new ControlBodies(null, null),
            context =>
            {
                string cookie = StaffGuard.CookieOf(context);
                signIns.End(context.Request.Cookies[cookie]);
                context.Response.Cookies.Delete(cookie, Cookie());
                return TypedResults.NoContent().ExecuteAsync(context);
            });
    }

    private static LinkAnswer CreateLink(LinkRequest request, HttpContext context, SignIns signIns)
    {
        if (!StaffRoles.TryRead(request.Roles, out StaffRole roles))
        {
            throw ControlProblem.Invalid(
                "roles", string.Join(", ", request.Roles), "any of look, operate and money");
        }

        (string code, DateTimeOffset until) = signIns.Invite(roles);
        IPAddress local = context.Connection.LocalIpAddress!;
        Uri page = new(
            PageAddress.Of(new(
                local.IsIPv4MappedToIPv6 ? local.MapToIPv4() : local,
                context.Connection.LocalPort)),
            $"{Page}#code={code}");
        return new LinkAnswer(page.AbsoluteUri, roles.Names(), until);
    }

    private static async Task SignInAsync(HttpContext context, SignIns signIns, ILogger logger)
    {
        string code = await RequestBody.ReadStringAsync(context, "code")
            ?? throw ControlProblem.Unauthorized(
                "The field 'code' is missing. Send the code from a sign-in link as a string.");
        (string secret, SignIn signIn) = signIns.Redeem(code)
            ?? throw ControlProblem.Unauthorized(
                "This sign-in link has been used or is more than "
                + $"{SignIns.LinkLife.TotalMinutes} minutes old. Create a new one with "
                + "'tomada company open'.");
        CookieOptions cookie = Cookie();
        cookie.Expires = signIn.Until;
        context.Response.Cookies.Append(StaffGuard.CookieOf(context), secret, cookie);
        DateTimeOffset until = signIn.Until.ToLocalTime();
        LogSignIn(logger, signIn, until);
        context.Response.StatusCode = StatusCodes.Status204NoContent;
    }

    /// <summary>Restricts the cookie to this API and hides it from scripts.</summary>
    private static CookieOptions Cookie() => new()
    {
        HttpOnly = true,
        SameSite = SameSiteMode.Strict,
        Path = ControlRoutes.Prefix,
    };

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "{SignIn} signed in. The sign-in expires at {Until:yyyy-MM-dd HH:mm zzz}.")]
    private static partial void LogSignIn(ILogger logger, SignIn signIn, DateTimeOffset until);

    private static SignInAnswer Describe(NodeStatus status, SignIn? signIn) => new(
        status.Company.Value,
        (signIn?.Roles ?? StaffRoles.All).Names(),
        signIn?.Until,
        status.Explorer);
}
