using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Primitives;

namespace Tomada.Node.Control.Ocpi;

/// <summary>Describes OCPI connections, and serves their traces and problems.</summary>
internal static class OcpiViews
{
    private static readonly ControlParameter s_after =
        new("after", typeof(long), "The last number that you have. Omit it for the first page.");

    private static readonly ControlParameter s_bodies =
        new("bodies", typeof(bool), "Also record successful requests' bodies for 15 minutes.");

    private static readonly ControlParameter s_connection =
        new("connection", typeof(string), "Only the problems of this connection.");

    private static readonly ControlParameter s_kind =
        new("kind", typeof(string), "Only the problems of this kind.");

    private static readonly ControlParameter s_number =
        new("number", typeof(long), "The problem's number.");

    public static void Map(ControlRoutes routes, Func<OcpiService> ocpi)
    {
        routes.Get(
            new("/ocpi/connections/{name}/trace", "getOcpiTrace", StaffRole.Operate,
                "List the latest requests between the node and a backend.",
                OcpiEndpoints.Name, s_after, s_bodies),
            context => ReadTrace(OcpiEndpoints.Require(ocpi(), context).Partner.Trace, context));
        routes.Get(
            new("/ocpi/problems", "listOcpiProblems", StaffRole.Look,
                "List up to 1,000 problems of the OCPI connections, oldest first.",
                s_connection, s_kind, s_after),
            context => (ocpi().Bridge?.Context.Problems.List(
                    s_connection.Text(context), s_kind.Text(context), s_after.Number(context) ?? 0)
                ?? []).Select(Of).ToArray());
        routes.Post(
            new("/ocpi/problems/{number}", "resolveOcpiProblem",
                StaffRole.Operate | StaffRole.Money, "Resolve a problem with one of its actions.",
                s_number),
            (ResolveOcpiRequest request, HttpContext context) =>
                ResolveAsync(ocpi().Bridge?.Context.Problems, request.Action, context));
    }

    public static OcpiAnswer Of(OcpiBridge? bridge) => new(
        bridge?.Listener.Listen?.ToString(),
        bridge?.Listener.Listen is null ? null : $"{bridge.Context.Partners.PublicUrl}/versions",
        bridge?.Listener.Failure,
        [
            .. (bridge?.Context.Partners.All ?? []).OrderBy(x => x.Name, StringComparer.Ordinal)
                .Select(each => Of(bridge!, each)),
        ]);

    public static OcpiConnectionAnswer Of(OcpiBridge bridge, OcpiPartner partner)
    {
        OcpiConnection connection = partner.Connection;
        string state = connection.State != ConnectionState.Registered
            ? Upper(connection.State)
            : partner.IsReachable ? "ONLINE" : "OFFLINE";
        return new OcpiConnectionAnswer(
            connection.Name, state,
            partner.LastFailure ?? (partner.IsRegistered ? connection.WhyNoRole : null),
            [.. connection.AllowedParties.Select(each => each.ToString())],
            connection.Party.ToString(), connection.IsHub,
            connection.Endpoints.IsEmpty ? null : connection.Version.Number(),
            connection.BusinessName,
            OcpiOrigins.Parse(connection.VersionsUrl)?.GetLeftPart(UriPartial.Path),
            [.. connection.Roles.Select(x => connection.HubParty is { } y ? $"HUB {y}" : $"{x}")],
            [
                .. connection.Endpoints.Where(each => each.Module != ModuleIds.Credentials)
                    .Select(each => $"{each.Module} {Upper(each.Side)}"),
            ],
            [.. connection.Origins],
            [.. OcpiSettings.All.Select(x => new OcpiSettingValue(x.Name, connection.Get(x)))],
            partner.LastSeen is { } seen ? Of(seen) : null,
            bridge.Context.Outbox.Count(partner.Name), bridge.Context.Problems.Count(partner.Name),
            bridge.Module<SitesModule>().Evses.CountEvses(partner.Name),
            bridge.Context.Database.Read(db => ReceivedObjects.CountIgnored(db, partner.Name)),
            connection.IsPaymentProvider, connection.Outside is { } kind ? Upper(kind) : null,
            WarnOfOtherCompany(connection, OcpiParty.Of(bridge.Context.Ledger.Self)));
    }

    private static string? WarnOfOtherCompany(OcpiConnection connection, OcpiParty self) =>
        connection.IsOwnBackend && connection.AllowedParties.Remove(self) is [var other, ..]
            ? $"{other} is not your company's ID, so make sure that this backend is your own. A "
                + "CPO's sites are published as yours, and you pay for an eMSP's cards at every "
                + "member. To sell to another company, add it with --partner instead."
            : null;

    /// <summary>Returns the objects of the company's backends; null while OCPI is off.</summary>
    public static BackendEvses? SitesOf(OcpiService? ocpi) =>
        ocpi?.Bridge?.Module<SitesModule>().Evses;

    private static string Upper(Enum value) => value.ToString().ToUpperInvariant();

    private static Timestamp Of(DateTimeOffset time) => new(time.ToUnixTimeMilliseconds());

    private static OcpiProblemAnswer Of(OcpiProblem problem) => new(
        problem.Number, problem.Connection, problem.Kind, problem.Key, problem.Group, problem.Text,
        problem.Actions.IsEmpty ? [OcpiProblems.Dismiss] : [.. problem.Actions],
        problem.IsAboutMoney, Of(problem.Since));

    private static OcpiTraceAnswer[] ReadTrace(OcpiTrace trace, HttpContext context)
    {
        if (s_bodies.Flag(context))
        {
            trace.RecordBodies();
        }

        return
        [
            .. trace.After(s_after.Number(context) ?? 0).Select(each => new OcpiTraceAnswer(
                each.Number, Of(each.At), each.IsIncoming, each.Method, each.Path, each.HttpStatus,
                each.StatusCode, (long)each.Duration.TotalMilliseconds, each.Message, each.Request,
                each.Response)),
        ];
    }

    private static async Task<OcpiProblemAnswer> ResolveAsync(
        OcpiProblems? problems, string action, HttpContext context)
    {
        long number = s_number.Number(context) ?? 0;
        action = ControlProblem.Shorten(action);
        StaffGuard.SetLogSubject(context, $"{number} {action}");
        OcpiProblem problem = problems?.Find(number) ?? throw ControlProblem.NotFound(
            $"There is no OCPI problem {number}. It may have been resolved already.",
            $"O problema OCPI {number} não existe. Talvez ele já tenha sido resolvido.");
        StaffGuard.RequireRole(
            context, problem.IsAboutMoney ? StaffRole.Money : StaffRole.Operate);
        return await problems.ResolveAsync(problem, action, context.RequestAborted) is { } why
            ? throw ControlProblem.Unprocessable(why)
            : Of(problem);
    }
}
