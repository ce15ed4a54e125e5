using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Primitives;

namespace Tomada.Node.Control.Staff;

/// <summary>The routes with which staff sign in to the staff app and sign out.</summary>
internal static partial class SignInEndpoints
{
    /// <summary>The cookie that ties an OpenID Connect sign-in to its browser.</summary>
    private const string StateCookie = "oidc";

    public static void Map(
        ControlRoutes routes, StaffServices staff, CompanyId company, Started<PublicSite> site)
    {
        routes.Post(
            new("/links", "createLink", StaffRole.Token,
                "Create a single-use sign-in link for the staff app."),
            (LinkRequest request, HttpContext context) => CreateLinkAsync(request, context, staff));
        routes.Map(
            HttpMethods.Post,
            new("/sign-in", "signIn", StaffRole.None, "Exchange a link's code for a cookie."),
            new ControlBodies(typeof(SignInRequest), null),
            context => SignInAsync(context, staff, RedeemLinkAsync(context, staff)));
        routes.Get(
            new("/sign-in", "getSignIn", StaffRole.Look, "Get your roles and when they expire."),
            context => Describe(context, staff, company, site.Current?.Explorer));
        routes.Map(
            HttpMethods.Delete,
            new("/sign-in", "signOut", StaffRole.Look, "Sign out."),
            new ControlBodies(null, null),
            context => SignOutAsync(context, staff));
        routes.Get(
            new("/sign-in/methods", "getSignInMethods", StaffRole.None,
                "Get the ways to sign in at this address."),
            context => new SignInMethodsAnswer(
                staff.Site.PasskeyOrigin(context.Request) is not null,
                staff.Site.IsAtUrl(context.Request) ? staff.Oidc?.Provider.Host : null));
        routes.Post(
            new("/sign-in/passkey/start", "startPasskeySignIn", StaffRole.None,
                "Get a challenge for a passkey. With an invitation, it creates a new passkey."),
            (StartSignInRequest request, HttpContext context) =>
                StartPasskeyAsync(request, context, staff));
        routes.Map(
            HttpMethods.Post,
            new("/sign-in/passkey", "signInWithPasskey", StaffRole.None,
                "Exchange the response to a passkey challenge for a cookie."),
            new ControlBodies(typeof(PasskeySignInRequest), null),
            context => SignInAsync(context, staff, FinishPasskeyAsync(context, staff)));
        routes.Post(
            new("/sign-in/oidc/start", "startOidcSignIn", StaffRole.None,
                "Get the URL at which to sign in through OpenID Connect."),
            (StartSignInRequest request, HttpContext context) =>
                StartOidcAsync(request, context, staff));
        routes.Map(
            HttpMethods.Post,
            new("/sign-in/oidc", "signInWithOidc", StaffRole.None,
                "Exchange the provider's authorization code for a cookie."),
            new ControlBodies(typeof(OidcSignInRequest), null),
            context => SignInAsync(context, staff, FinishOidcAsync(context, staff)));
    }

    private static async Task<LinkAnswer> CreateLinkAsync(
        LinkRequest request, HttpContext context, StaffServices staff)
    {
        StaffRole roles =
            StaffRoles.Parse(request.Roles, StaffRoles.OfLinks) ?? StaffRoles.LinkDefault;
        (string id, string code, DateTimeOffset until) = await staff.SignIns.CreateLinkAsync(roles);
        StaffGuard.SetLogSubject(context, $"{Caller.LinkActor(id)} as {roles.Text()}");
        return new LinkAnswer($"{StaffSite.LocalPage(context)}#code={code}", roles.Names(), until);
    }

    private static async Task<NewSignIn> RedeemLinkAsync(HttpContext context, StaffServices staff)
    {
        string code = await RequestBody.ReadStringAsync(context, "code")
            ?? throw ControlProblem.Unauthorized(
                "The field 'code' is missing. Send the code from a sign-in link as a string.");
        return await staff.SignIns.RedeemLinkAsync(code, Caller.AddressOf(context))
            ?? throw ControlProblem.Unauthorized(
                "This sign-in link has been used or is more than "
                + $"{StaffLimits.LinkLife.TotalMinutes} minutes old. Create a new one with "
                + "'tomada company open'.");
    }

    private static async Task<PasskeyChallengeAnswer> StartPasskeyAsync(
        StartSignInRequest request, HttpContext context, StaffServices staff)
    {
        Uri origin = staff.Site.PasskeyOrigin(context.Request)
            ?? throw ControlProblem.Unprocessable(
                "Passkeys do not work at an IP address. Open "
                + $"{staff.Site.NamedPage(context)} instead.",
                "Chaves de acesso não funcionam em um endereço IP. Abra "
                + $"{staff.Site.NamedPage(context)}.");
        return request.Invitation is { } invitation
            ? await staff.Passkeys.StartRegistrationAsync(origin, invitation)
            : staff.Passkeys.StartSignIn(origin);
    }

    private static async Task<NewSignIn> FinishPasskeyAsync(
        HttpContext context, StaffServices staff) => await staff.Passkeys.FinishAsync(
            await RequestBody.ReadAsync(context, ControlJson.Default.PasskeySignInRequest),
            Caller.AddressOf(context));

    private static async Task<TextAnswer> StartOidcAsync(
        StartSignInRequest request, HttpContext context, StaffServices staff)
    {
        (string state, string url) = await RequireOidc(context, staff)
            .StartAsync(request.Invitation, context.RequestAborted);
        context.Response.Cookies.Append(
            staff.Site.CookieName(context, StateCookie), state,
            staff.Site.Cookie(context, staff.Wall.GetUtcNow() + StaffLimits.ChallengeLife));
        return new TextAnswer(url);
    }

    private static async Task<NewSignIn> FinishOidcAsync(HttpContext context, StaffServices staff)
    {
        OidcSignIn oidc = RequireOidc(context, staff);
        OidcSignInRequest request =
            await RequestBody.ReadAsync(context, ControlJson.Default.OidcSignInRequest);
        string cookie = staff.Site.CookieName(context, StateCookie);
        if (context.Request.Cookies[cookie] != request.State)
        {
            throw ControlProblem.Unauthorized(
                "This sign-in has expired, or it was started in another browser. Sign in again.",
                "Este acesso expirou ou foi iniciado em outro navegador. Entre novamente.");
        }

        context.Response.Cookies.Delete(cookie, staff.Site.Cookie(context));
        return await oidc.FinishAsync(
            request.Code, request.State, Caller.AddressOf(context), context.RequestAborted);
    }

    private static OidcSignIn RequireOidc(HttpContext context, StaffServices staff) =>
        (staff.Site.IsAtUrl(context.Request) ? staff.Oidc : null)
        ?? throw ControlProblem.Unprocessable(
            "OpenID Connect is not available at this address. Set staff.oidc in tomada.json, and "
            + "open the staff app at staff.url.");

    /// <summary>Sets the cookie of a successful attempt, and logs the result.</summary>
    private static async Task SignInAsync(
        HttpContext context, StaffServices staff, Task<NewSignIn> attempt)
    {
        string address = Caller.AddressOf(context);
        try
        {
            (string secret, Caller caller) = await attempt;
            context.Response.Cookies.Append(
                staff.Site.CookieName(context), secret, staff.Site.Cookie(context, caller.Until));
            context.Response.StatusCode = StatusCodes.Status204NoContent;
            DateTimeOffset until = caller.Until!.Value.ToLocalTime();
            LogSignIn(staff.Logger, caller, address, until);
        }
        catch (ControlProblemException problem)
            when (problem.Status != StatusCodes.Status400BadRequest)
        {
            string why = problem.Message.ReplaceLineEndings(" ");
            LogRejected(staff.Logger, address, why);
            throw;
        }
    }

    private static async Task SignOutAsync(HttpContext context, StaffServices staff)
    {
        string cookie = staff.Site.CookieName(context);
        foreach (string secret in staff.Site.SignInSecrets(context))
        {
            await staff.SignIns.EndAsync(secret);
        }

        context.Response.Cookies.Delete(cookie, staff.Site.Cookie(context));
        context.Response.StatusCode = StatusCodes.Status204NoContent;
    }

    private static SignInAnswer Describe(
        HttpContext context, StaffServices staff, CompanyId company, Uri? explorer)
    {
        Caller caller = StaffGuard.CallerOf(context);
        return new SignInAnswer(
            company.Value,
            (caller == Caller.Operator ? StaffRoles.LinkDefault : caller.Roles).Names(),
            caller.Until,
            (staff.Site.IsAtUrl(context.Request) ? staff.PublicPage : null) ?? explorer,
            caller.Account);
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "{Actor} signed in from {Address}. The sign-in expires at "
            + "{Until:yyyy-MM-dd HH:mm zzz}.")]
    private static partial void LogSignIn(
        ILogger logger, Caller actor, string address, DateTimeOffset until);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Rejected a sign-in from {Address}: {Why}")]
    private static partial void LogRejected(ILogger logger, string address, string why);
}
