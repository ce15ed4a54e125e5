using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Locations;
using Tomada.Node.PublicApi.Http;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Stations;

/// <summary>Lists locations, or only their EVSEs' statuses for clients that poll.</summary>
internal sealed class LocationEndpoints(LedgerClient ledger, LiveSources? live)
{
    public async Task<Answer<LocationPageAnswer>> ListAsync(HttpContext context)
    {
        LocationQuery query = LocationQuery.Read(new ApiQuery(context));
        (LedgerState state, LocationIndex index) = ledger.Locations.Read();
        LiveStatus? seen = await LiveStatus.LookAsync(ledger.Self, live, context.RequestAborted);
        LocationSearch search = new(index, state.Evses, query);
        (List<IndexedLocation> items, string? next) = search.FindPage();
        Timestamp? hiddenAt = HiddenAt(context);
        LocationPageAnswer page = new(
            items.Select(
                each => StationAnswers.Location(state, each.Place, each.Evses, seen, hiddenAt)),
            next,
            state.Size);
        if (query.Clusters is not { } box)
        {
            return page;
        }

        (int total, _, _, GeoBox extent) = search.Total();
        int[] edges = [extent.South, extent.West, extent.North, extent.East];
        return page with
        {
            Total = total,
            Extent = total == 0 ? null : edges.Select(each => each / 1e6m),
            Clusters = search.Clusters(box, items).Select(each => new ClusterAnswer(
                each.Count,
                StationAnswers.Coordinates(
                    (int)(each.LatitudeSum / each.Count), (int)(each.LongitudeSum / each.Count)))),
        };
    }

    public async Task<Answer<PageAnswer<EvseStatusAnswer>>> ListStatusesAsync(HttpContext context)
    {
        LocationQuery query = LocationQuery.Read(new ApiQuery(context));
        (LedgerState state, LocationIndex index) = ledger.Locations.Read();
        LiveStatus? seen = await LiveStatus.LookAsync(ledger.Self, live, context.RequestAborted);
        Timestamp now = ledger.Now();
        Timestamp? hiddenAt = HiddenAt(context);
        (List<IndexedLocation> items, string? next) =
            new LocationSearch(index, state.Evses, query).FindPage();
        return new PageAnswer<EvseStatusAnswer>(
            from location in items
            let isClosed = IsClosed(state, location.Place, now)
            from evse in location.Evses
            orderby evse.Evse
            select Describe(evse.Evse, isClosed),
            next,
            state.Size);

        EvseStatusAnswer Describe(EvseId id, bool isClosed)
        {
            LedgerStatus status = LedgerStatus.Of(state, id, state.Evses[id], hiddenAt);
            status = seen?.Over(status, state, id) ?? status;
            return new(id, status.Status, status.ValidUntil, isClosed ? true : null);
        }
    }

    private Timestamp? HiddenAt(HttpContext context) =>
        ReaderGuard.HidesReservations(context, ledger) ? ledger.Now() : null;

    private static bool IsClosed(LedgerState state, PutLocation location, Timestamp now) =>
        location.Hours?.FirstClosed(
            new TimeWindow(now, new Timestamp(now.UnixMs + 1)), location.TimeZone,
            LocalClock.VersionOf(state.Edition)) is not null;
}
