using System.Net;
using System.Net.Sockets;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// Authenticates requests to the control API, checks their roles and records every change in the
/// audit log. The control token allows everything.
/// </summary>
internal sealed partial class StaffGuard(string token, StaffServices staff)
{
    /// <summary>One subscriber has all IPv6 addresses that share this many bytes.</summary>
    private const int Ipv6PrefixBytes = 8;

    private readonly TokenBuckets<string> _attempts =
        new(StaffLimits.AttemptsPerSecond, StaffLimits.AttemptBurst, staff.Wall);

    /// <summary>Returns the caller of a route that needs a role.</summary>
    public static Caller CallerOf(HttpContext context) => context.Features.Get<Caller>()!;

    /// <summary>
    /// Names the object of a change in the audit log and the node's log. It must contain no secret
    /// and no card ID.
    /// </summary>
    public static void SetLogSubject(HttpContext context, string subject, bool isLast = false) =>
        context.Features.Get<AuditLog.Entry>()?.SetSubject(subject, isLast);

    /// <summary>Names a request's transaction. Call it before the transaction is queued.</summary>
    public static void LogTransaction(HttpContext context, string subject) =>
        context.Features.Get<AuditLog.Entry>()?.SetTransaction(subject);

    /// <summary>Removes the subject of this request from every entry of the audit log.</summary>
    public static Task<string?> EraseLogSubjectAsync(HttpContext context) =>
        context.Features.Get<AuditLog.Entry>()!.EraseSubjectAsync();

    /// <exception cref="ControlProblemException">The caller has none of the roles.</exception>
    public static void RequireRole(HttpContext context, StaffRole needed)
    {
        Caller caller = CallerOf(context);
        if (caller.HasAny(needed))
        {
            return;
        }

        throw ControlProblem.Forbidden(needed == StaffRole.Token
            ? "No staff role allows this request. Use the 'tomada' command on the node's machine, "
                + "or send the control token."
            : $"This request needs the role {string.Join(" or ", needed.Names())}, and you have "
                + $"{caller.Roles.Text()}. Ask your administrator for the role.",
                "Você não tem permissão para esta ação. Fale com o administrador.");
    }

    public async Task PassAsync(HttpContext context, RequestDelegate next)
    {
        PagePolicy.Write(context.Response.Headers);
        ControlRoute? route = context.GetEndpoint()?.Metadata.GetMetadata<ControlRoute>();
        // A route that declares no roles needs the token. The staff app's files are not routes.
        StaffRole? needed =
            context.GetEndpoint() is RouteEndpoint ? route?.Roles ?? StaffRole.Token : null;
        try
        {
            Caller? caller = await AuthenticateAsync(context, needed);
            if (!StaffSite.IsRead(context.Request))
            {
                // Any change may have ended a sign-in or an API token.
                context.Response.OnStarting(() => staff.ExplorerTokens.RevokeOrphansAsync(context));
            }

            if (caller is null || needed is not { } roles || roles == StaffRole.None)
            {
                await next(context);
                return;
            }

            context.Features.Set(caller);
            if (route is not null && IsChange(context.Request, roles) && !route.IsQuery(context))
            {
                await RunAuditedAsync(context, next, caller, route);
                return;
            }

            RequireRole(context, roles);
            await next(context);
        }
        catch (ControlProblemException problem) when (!context.Response.HasStarted)
        {
            await problem.WriteAsync(context);
        }
    }

    /// <summary>A POST that needs only the role look is a query with a body.</summary>
    private static bool IsChange(HttpRequest request, StaffRole needed) =>
        !StaffSite.IsRead(request)
        && !(needed == StaffRole.Look && HttpMethods.IsPost(request.Method));

    private static string NetworkOf(HttpContext context) =>
        context.Connection.RemoteIpAddress is
        { AddressFamily: AddressFamily.InterNetworkV6, IsIPv4MappedToIPv6: false } address
            ? Convert.ToHexString(address.GetAddressBytes(), 0, Ipv6PrefixBytes)
            : Caller.AddressOf(context);

    /// <summary>Returns the caller, or null for a file or a sign-in route.</summary>
    private async Task<Caller?> AuthenticateAsync(HttpContext context, StaffRole? needed)
    {
        HttpRequest request = context.Request;
        if (ControlToken.Matches(token, request.Headers.Authorization))
        {
            return Caller.Operator;
        }

        if (needed is not null && !await staff.IsCurrentAsync())
        {
            throw ControlProblem.NotReady(
                "This node is a stale copy, and is stopping. Run 'tomada recover'.",
                "Este nó é uma cópia desatualizada e está parando. Execute 'tomada recover'.");
        }

        // Browsers never add a bearer token by themselves, so it needs no check of the site.
        Caller? caller = await staff.Tokens.FindAsync(request.Headers.Authorization);
        if (caller is null)
        {
            caller = needed is null or StaffRole.None ? null : await SignedInAsync(context);
            staff.Site.RequireOwnHost(request);
            if (needed is not null)
            {
                staff.Site.RequireSameSite(request);
            }
        }

        if (needed == StaffRole.None && !StaffSite.IsRead(request))
        {
            Throttle(NetworkOf(context), "sign-in requests from your address");
        }

        return caller;
    }

    private async Task<Caller> SignedInAsync(HttpContext context) =>
        await staff.SignIns.FindAsync(staff.Site.SignInSecrets(context))
        ?? throw ControlProblem.Unauthorized(
            "The request has no valid token or sign-in. Send 'Authorization: Bearer TOKEN' with "
            + $"an API token or the content of {ControlToken.FileName}, or sign in to the staff "
            + "app.",
            "Seu acesso expirou. Entre novamente.");

    private async Task RunAuditedAsync(
        HttpContext context, RequestDelegate next, Caller caller, ControlRoute route)
    {
        if (!caller.HasAny(route.Roles))
        {
            // Rejected changes are recorded too, and must not displace the other entries.
            Throttle(caller.Actor, "requests for which you lack the role");
        }
        else if (route.Roles == StaffRole.Look)
        {
            // A token stays valid after a sign-out, so a reader could repeat it without end.
            Throttle($"{caller.Actor} {route.Name}", "such requests");
        }

        AuditLog.Entry entry = await staff.Audit.BeginAsync(context, caller, route);
        context.Features.Set(entry);
        // The result is stored before the client can see it.
        context.Response.OnStarting(() => entry.FinishAsync(context.Response.StatusCode));
        int? status = null;
        try
        {
            RequireRole(context, route.Roles);
            await entry.FollowAsync(next(context));
            status = context.Response.StatusCode;
        }
        catch (ControlProblemException problem)
        {
            status = problem.Status;
            throw;
        }
        finally
        {
            await entry.FinishAsync(status);
            string subject = entry.Subject is { } text ? $" ({text})" : "";
            string result = status is null ? "no response" : $"HTTP {status}";
            LogChange(staff.Logger, caller, context.Request.Method, route.Path, subject, result);
        }
    }

    private void Throttle(string key, string what)
    {
        if (!_attempts.TryTake(key))
        {
            throw new ControlProblemException(
                (int)HttpStatusCode.TooManyRequests,
                $"There are too many {what}. Wait a minute and try again.",
                "Há tentativas demais. Aguarde um minuto e tente novamente.");
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "{Actor} sent {Method} " + ControlRoutes.Prefix + "{Route}{Subject}: {Result}")]
    private static partial void LogChange(
        ILogger logger, Caller actor, string method, string route, string subject, string result);
}
