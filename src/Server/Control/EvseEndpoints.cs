using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Ocpi;
using Tomada.Node.Control.Staff;
using Tomada.Node.Evses;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Storage;
using Tomada.Node.Storage.Outages;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes that report on this company's locations and EVSEs.</summary>
internal sealed class EvseEndpoints(
    EvseMonitor monitor, Overview overview, LedgerClient ledger, OcpiService ocpi, PublicSite site,
    NodeStore store)
{
    private static readonly ControlParameter s_location = new(
        "location", typeof(string), "Only this location, as COMPANY/LOCATION.");

    private static readonly ControlParameter s_evse = new(
        "evse", typeof(string), "Only this EVSE, as COMPANY/EVSE.");

    private static readonly ControlParameter s_text = new(
        "text", typeof(string),
        "Only locations whose name, address, city, ID, and EVSE labels and IDs contain all of "
        + "these words. Case and accents are ignored.");

    private static readonly ControlParameter s_status = new(
        "status", typeof(string),
        $"Only locations with an EVSE that is one of: {string.Join(", ", EvseSearch.Filters)}.");

    private static readonly ControlParameter s_limit = new(
        "limit", typeof(int),
        "End the page once it has this many locations and EVSEs together. A location comes with "
        + "all of its EVSEs. Default: no limit.");

    private static readonly ControlParameter s_after = new(
        "after", typeof(string), "The `next` field of the previous page. Omit it for the first.");

    private static readonly ControlParameter s_days = new(
        "days", typeof(int),
        $"The number of days, 1 to {EvseLimits.DaysMax}. Default: {EvseLimits.DaysDefault}.");

    public static ControlParameter Name { get; } = new(
        "name", typeof(string), "The EVSE's ID without the company, such as `posto-1-1`.");

    public static void Map(ControlRoutes routes, Func<EvseEndpoints> self)
    {
        routes.Get(
            new("/overview", "getOverview", StaffRole.Look,
                "Get this company's energy, revenue, uptime and unusable EVSEs.", s_days),
            context => self().OverviewAsync(context));
        routes.Get(
            new("/evses", "listEvses", StaffRole.Look,
                "List this company's locations and EVSEs with their live status.", s_location,
                s_text, s_status, s_limit, s_after),
            context => self().ListAsync(context));
        routes.Get(
            new("/evses/{name}", "getEvse", StaffRole.Look,
                "Get an EVSE with its charging station and status history.", Name),
            context => self().DescribeAsync(context));
        routes.Get(
            new("/evses/{name}/log", "getEvseLog", StaffRole.Operate,
                "List the newest messages of an EVSE's charging station.", Name),
            context => self().ReadLog(context));
        routes.Add<LedgerClient>((group, client) => group.Get(
            new("/reservations", "listReservations", StaffRole.Look,
                "List the reservations of this company's EVSEs, with their penalties.", s_location,
                s_evse),
            context => ListReservations(client(), context)));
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

    private async Task<OverviewAnswer> OverviewAsync(HttpContext context) =>
        await overview.ReadAsync(monitor, DaysOf(context), context.RequestAborted) with
        {
            UptimeSince = FindRestore(DaysOf(context)),
        };

    /// <summary>Backups have no outages, so even a brief gap can lose all earlier ones.</summary>
    private Timestamp? FindRestore(int days) => store.Gaps.All
        .Select(gap => (Timestamp?)ledger.State.Clock.ToLedger(new(gap.UntilMs)))
        .LastOrDefault(at => at > ledger.Now().Plus(-TimeSpan.FromDays(days)));

    private static int DaysOf(HttpContext context) => s_days.Number(context) switch
    {
        null => EvseLimits.DaysDefault,
        >= 1 and <= EvseLimits.DaysMax and var days => (int)days,
        var days => throw ControlProblem.Invalid("days", $"{days}", $"1 to {EvseLimits.DaysMax}"),
    };

    private static EvseSearch SearchOf(HttpContext context) => new(
        s_location.Text(context),
        s_text.Text(context) is { Length: > EvseLimits.SearchTextMax } text
            ? throw ControlProblem.Invalid(
                "text", text, $"at most {EvseLimits.SearchTextMax} characters")
            : s_text.Text(context),
        s_status.Text(context) is { } status && !EvseSearch.Filters.Contains(status)
            ? throw ControlProblem.Invalid("status", status, string.Join(", ", EvseSearch.Filters))
            : s_status.Text(context),
        s_after.Parse(context, LocationId.Parse, "the `next` field of the previous page"),
        s_limit.Number(context) is < 1 and var limit
            ? throw ControlProblem.Invalid("limit", $"{limit}", "1 or more")
            : s_limit.Number(context));

    private Func<EvseSnapshot, OwnEvse, EvseSummaryAnswer> Describer()
    {
        IReadOnlyDictionary<EvseId, EvseUptime> uptime =
            overview.UptimeOf(EvseLimits.DaysDefault);
        Timestamp? since = FindRestore(EvseLimits.DaysDefault);
        return (seen, evse) => seen.Describe(
            evse, monitor.History, Overview.Permille(uptime.GetValueOrDefault(evse.Id))) with
        {
            UptimeSince = since,
        };
    }

    private Task<EvseListAnswer> ListAsync(HttpContext context)
    {
        EvseSearch search = SearchOf(context);
        Func<EvseSnapshot, OwnEvse, EvseSummaryAnswer> describe = Describer();
        return monitor.ReadAsync(List, context.RequestAborted);

        EvseListAnswer List(EvseSnapshot seen)
        {
            (List<PutLocation> locations, List<OwnEvse> evses, bool hasMore) = search.Run(seen);
            return new EvseListAnswer(
                [.. locations.Select(each => Describe(each, OcpiViews.SitesOf(ocpi)))],
                [.. evses.Select(each => describe(seen, each))],
                seen.State.Of(Tables.Pages).TryGetValue(ledger.Self, out var page)
                    ? page.ToString()
                    : site.Explorer.ToString(),
                hasMore ? locations[^1].Location.ToString() : null,
                search.Limit is null ? null : seen.Locations.Count(),
                search.Limit is null ? null : seen.Evses.Count());
        }
    }

    private async Task<EvseDetailAnswer> DescribeAsync(HttpContext context)
    {
        Func<EvseSnapshot, OwnEvse, EvseSummaryAnswer> describe = Describer();
        (EvseSummaryAnswer summary, PutLocation location, PutEvse published, string? station) =
            await monitor.ReadAsync(
                seen =>
                {
                    PutEvse found = Require(seen.State, ledger.Self, context).Published;
                    OwnEvse evse = seen.Find(found.Evse)!;
                    PutLocation place = seen.State.Locations[found.Location];
                    return (describe(seen, evse), place, found, evse.Station);
                },
                context.RequestAborted);
        EvseId id = published.Evse;
        return new EvseDetailAnswer(
            summary,
            Describe(location, OcpiViews.SitesOf(ocpi)),
            published,
            station,
            FindCharger(monitor.Store.DataDirectory, id)?.Charger,
            monitor.History.Read(id));
    }

    private EvseLogEntryAnswer[] ReadLog(HttpContext context)
    {
        LedgerState state = ledger.State;
        EvseId id = Require(state, ledger.Self, context).Published.Evse;
        EvseLogEntryAnswer[] ocpp = FindCharger(monitor.Store.DataDirectory, id) is { } found
            ? EvseLog.ReadOcpp(found.Folder, state.Clock)
            : [];
        return
        [
            .. ocpp.Concat(EvseLog.ReadReports(monitor.Store, id))
                .OrderByDescending(each => each.At.UnixMs),
        ];
    }

    private static EvseReservationAnswer[] ListReservations(
        LedgerClient ledger, HttpContext context)
    {
        LedgerState state = ledger.State;
        (string? location, string? evse) = (s_location.Text(context), s_evse.Text(context));
        IEnumerable<EvseId> evses =
            from id in state.Calendar.Keys
            where id.Company == ledger.Self
            where evse is null || id.ToString() == evse
            where location is null || state.Evses[id].Published.Location.ToString() == location
            select id;
        return
        [
            .. Reservations.List(state, evses, ledger.Now())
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

    private static LocationSummaryAnswer Describe(PutLocation location, BackendEvses? sites) => new(
        location.Location.ToString(), location.Name, location.Address, location.City,
        location.LatitudeE6, location.LongitudeE6, sites?.ConnectionOf(location.Location));
}
