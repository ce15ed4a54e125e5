using System.IO.Compression;
using System.Net.Mime;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Control.Chargers;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Ocpi;
using Tomada.Node.Control.Staff;
using Tomada.Node.Storage.Outages;
using Tomada.Primitives;

namespace Tomada.Node.Control.Evses;

/// <summary>The routes that report on this company's locations and EVSEs.</summary>
internal static class EvseEndpoints
{
    private static readonly ControlParameter s_location = new(
        "location", typeof(string), "Only this location, as COMPANY/LOCATION.");

    private static readonly ControlParameter s_evse = new(
        "evse", typeof(string), "Only this EVSE, as COMPANY/EVSE.");

    private static readonly ControlParameter s_days = new(
        "days", typeof(int),
        $"The number of days, 1 to {EvseLimits.DaysMax}. Default: {EvseLimits.DaysDefault}.");

    public static ControlParameter Name { get; } = new(
        "name", typeof(string), "The EVSE's ID without the company, such as `posto-1-1`.");

    public static void MapEvses(this ControlRoutes routes, NodeStatus status, string dataDirectory)
    {
        routes.Get(
            new("/overview", "getOverview", StaffRole.Look,
                "Get this company's energy, revenue, uptime and unusable EVSEs.", s_days),
            async context => Overview.Of(
                status, await ReadAsync(status, context), MonitorOf(status).History,
                DaysOf(context)));
        routes.Map(
            HttpMethods.Get,
            new("/evses", "listEvses", StaffRole.Look,
                "List this company's locations and EVSEs with their live status.", s_location),
            new ControlBodies(null, typeof(EvseListAnswer), MediaTypeNames.Application.Json),
            async context => await WriteCompressedAsync(context, await ListAsync(status, context)));
        routes.Get(
            new("/evses/{name}", "getEvse", StaffRole.Look,
                "Get an EVSE with its charging station and status history.", Name),
            context => DescribeAsync(status, context, dataDirectory));
        routes.Get(
            new("/evses/{name}/log", "getEvseLog", StaffRole.Operate,
                "List the newest messages of an EVSE's charging station.", Name),
            context => ReadLog(status, context, dataDirectory));
        routes.Get(
            new("/reservations", "listReservations", StaffRole.Look,
                "List the reservations of this company's EVSEs, with their penalties.", s_location,
                s_evse),
            context => ListReservations(status, context));
    }

    /// <summary>Returns the EVSE that the path names.</summary>
    public static Evse Require(LedgerState state, CompanyId company, HttpContext context)
    {
        string name = Name.Text(context) ?? "";
        Evse? evse =
            IdRules.IsName(name) ? state.Evses.GetValueOrDefault(new EvseId(company, name)) : null;
        return evse is { IsWithdrawn: false }
            ? evse
            : throw ControlProblem.NotFound(
                $"Your company has no EVSE '{ControlProblem.Shorten(name)}'. Check the ID.",
                $"Sua empresa não tem o ponto de recarga '{ControlProblem.Shorten(name)}'. "
                + "Confira o ID.");
    }

    private static EvseMonitor MonitorOf(NodeStatus status) =>
        status.Evses ?? throw ControlProblem.NotReady();

    private static Task<EvseSnapshot> ReadAsync(NodeStatus status, HttpContext context) =>
        MonitorOf(status).ReadAsync(context.RequestAborted);

    private static int DaysOf(HttpContext context) => s_days.Number(context) switch
    {
        null => EvseLimits.DaysDefault,
        >= 1 and <= EvseLimits.DaysMax and var days => (int)days,
        var days => throw ControlProblem.Invalid("days", $"{days}", $"1 to {EvseLimits.DaysMax}"),
    };

    private static Func<Evse, EvseSummaryAnswer> Describer(NodeStatus status, EvseSnapshot seen)
    {
        IReadOnlyDictionary<EvseId, EvseUptime> uptime =
            Overview.UptimeOf(status, EvseLimits.DaysDefault);
        StatusHistory history = MonitorOf(status).History;
        return evse => seen.Describe(
            evse, history, Overview.Permille(uptime.GetValueOrDefault(evse.Published.Evse)));
    }

    private static async Task<EvseListAnswer> ListAsync(NodeStatus status, HttpContext context)
    {
        EvseSnapshot seen = await ReadAsync(status, context);
        string? only = s_location.Text(context);
        return new EvseListAnswer(
            [
                .. seen.Locations.Where(each => IsListed(each.Location))
                    .Select(each => EvseSnapshot.Describe(each, OcpiViews.SitesOf(status))),
            ],
            [
                .. seen.Evses.Where(each => IsListed(each.Published.Location))
                    .Select(Describer(status, seen)),
            ],
            seen.State.Of(Tables.Pages).TryGetValue(status.Company, out var page)
                ? page.ToString()
                : status.Explorer?.ToString());

        bool IsListed(LocationId location) => only is null || location.ToString() == only;
    }

    /// <summary>10,000 locations are several megabytes of JSON, and a tenth of that with gzip.
    /// </summary>
    private static async Task WriteCompressedAsync(HttpContext context, EvseListAnswer list)
    {
        context.Response.Headers.Vary = "Accept-Encoding";
        if (!context.Request.GetTypedHeaders().AcceptEncoding
            .Any(each => each.Value == "gzip" && each.Quality is not 0))
        {
            await context.Response.WriteAsJsonAsync(list, ControlJson.Default.EvseListAnswer);
            return;
        }

        context.Response.ContentType = MediaTypeNames.Application.Json;
        context.Response.Headers.ContentEncoding = "gzip";
        await using GZipStream body =
            new(context.Response.Body, CompressionLevel.Fastest, leaveOpen: true);
        await JsonSerializer.SerializeAsync(
            body, list, ControlJson.Default.EvseListAnswer, context.RequestAborted);
    }

    private static async Task<EvseDetailAnswer> DescribeAsync(
        NodeStatus status, HttpContext context, string dataDirectory)
    {
        EvseSnapshot seen = await ReadAsync(status, context);
        Evse evse = Require(seen.State, status.Company, context);
        EvseId id = evse.Published.Evse;
        return new EvseDetailAnswer(
            Describer(status, seen)(evse),
            EvseSnapshot.Describe(
                seen.State.Locations[evse.Published.Location], OcpiViews.SitesOf(status)),
            evse.Published,
            seen.StationOf(id),
            FindCharger(dataDirectory, id)?.Charger,
            MonitorOf(status).History.Read(id));
    }

    private static EvseLogEntryAnswer[] ReadLog(
        NodeStatus status, HttpContext context, string dataDirectory)
    {
        LedgerState state = status.RequireLedger().State;
        EvseId id = Require(state, status.Company, context).Published.Evse;
        EvseLogEntryAnswer[] ocpp = FindCharger(dataDirectory, id) is { } found
            ? EvseLog.ReadOcpp(found.Folder, state.Clock)
            : [];
        return
        [
            .. ocpp.Concat(EvseLog.ReadReports(MonitorOf(status).Store, id))
                .OrderByDescending(each => each.At.UnixMs),
        ];
    }

    private static EvseReservationAnswer[] ListReservations(NodeStatus status, HttpContext context)
    {
        LedgerState state = status.RequireLedger().State;
        (string? location, string? evse) = (s_location.Text(context), s_evse.Text(context));
        IEnumerable<EvseId> evses =
            from id in state.Calendar.Keys
            where id.Company == status.Company
            where evse is null || id.ToString() == evse
            where location is null || state.Evses[id].Published.Location.ToString() == location
            select id;
        return
        [
            .. Reservations.List(state, evses, status.RequireLedger().Now())
                .Take(EvseLimits.ReservationsMax),
        ];
    }

    private static (ChargerAnswer Charger, string Folder)? FindCharger(string data, EvseId evse)
    {
        try
        {
            return ChargerList.Find(data, evse);
        }
        catch (UserException error)
        {
            throw new ControlProblemException(
                (int)ChargerStatus.FromExitCode(error.ExitCode), error.Message);
        }
    }
}
