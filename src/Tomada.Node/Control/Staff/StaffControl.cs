using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Node.Configuration;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// The control API's part for people: a link for one sign-in opens the page.
/// </summary>
internal static partial class StaffControl
{
    /// <summary>Where the page stands on the control API's listener.</summary>
    public const string Page = "/company";

    public static void MapStaff(
        this IEndpointRouteBuilder control, NodeStatus status, SignIns signIns,
        ILogger logger)
    {
        control.MapPost("/links", (HttpRequest request, CancellationToken stop) =>
            ControlApi.WithJsonAsync(
                request, status, signIns,
                (json, all) => Task.FromResult(Invite(request.HttpContext, json, status, all)),
                stop)).Needs(StaffRole.Token);
        control.MapPost("/sign-in", (HttpRequest request, CancellationToken stop) =>
            ControlApi.WithJsonAsync(
                request, status, signIns,
                (json, all) => Task.FromResult(Redeem(request.HttpContext, json, all, logger)),
                stop)).Needs(StaffRole.None);
        control.MapGet("/sign-in", (HttpContext context) => TypedResults.Json(
            Describe(status, StaffGuard.SignInOf(context)),
            ControlJson.Default.SignInAnswer)).Needs(StaffRole.Look);
        control.MapDelete("/sign-in", (HttpContext context) =>
        {
            string cookie = StaffGuard.CookieOf(context);
            signIns.End(context.Request.Cookies[cookie]);
            context.Response.Cookies.Delete(cookie, Cookie());
            return TypedResults.NoContent();
        }).Needs(StaffRole.Look);
    }

    private static IResult Invite(
        HttpContext context, JsonElement json, NodeStatus status, SignIns signIns)
    {
        JsonElement names = default;
        bool isList = json.ValueKind == JsonValueKind.Object
            && json.TryGetProperty("roles", out names)
            && names.ValueKind == JsonValueKind.Array
            && names.EnumerateArray().All(each => each.ValueKind == JsonValueKind.String);
        if (!isList
            || !StaffRoles.TryRead(
                names.EnumerateArray().Select(each => each.GetString()), out StaffRole roles))
        {
            return status.BadInput("control", "roles is a list of look, operate and money");
        }

        (string code, DateTimeOffset until) = signIns.Invite(roles);
        Uri page = new(
            PageAddress.Of(new(
                context.Connection.LocalIpAddress!.IsIPv4MappedToIPv6
                    ? context.Connection.LocalIpAddress.MapToIPv4()
                    : context.Connection.LocalIpAddress,
                context.Connection.LocalPort)),
            $"{Page}#code={code}");
        return TypedResults.Json(
            new LinkAnswer(page.AbsoluteUri, roles.Names(), until), ControlJson.Default.LinkAnswer);
    }

    private static IResult Redeem(
        HttpContext context, JsonElement json, SignIns signIns, ILogger logger)
    {
        if (signIns.Redeem(ControlApi.Text(json, "code") ?? "") is not { } begun)
        {
            return ControlApi.Problem(
                StatusCodes.Status401Unauthorized,
                "This link was used before, or is older than "
                + $"{SignIns.LinkLife.TotalMinutes} minutes. 'tomada company open' makes "
                + "another one.");
        }

        CookieOptions cookie = Cookie();
        cookie.Expires = begun.SignIn.Until;
        context.Response.Cookies.Append(StaffGuard.CookieOf(context), begun.Secret, cookie);
        LogSignIn(logger, begun.SignIn, begun.SignIn.Until);
        return TypedResults.NoContent();
    }

    /// <summary>For this API alone, and never for scripts or other sites.</summary>
    private static CookieOptions Cookie() => new()
    {
        HttpOnly = true,
        SameSite = SameSiteMode.Strict,
        Path = "/control/v1",
    };

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "{SignIn} signed in until {Until:u}")]
    private static partial void LogSignIn(
        ILogger logger, SignIn signIn, DateTimeOffset until);

    private static SignInAnswer Describe(NodeStatus status, SignIn? signIn) => new(
        status.Company.Value,
        (signIn?.Roles ?? StaffRoles.All).Names(),
        signIn?.Until,
        status.Explorer);
}
