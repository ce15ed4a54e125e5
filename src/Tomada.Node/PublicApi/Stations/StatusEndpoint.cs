using System.Globalization;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi.Http;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Stations;

/// <summary>Lists EVSE statuses without the rest of their locations, for clients that poll.
/// </summary>
internal sealed class StatusEndpoint(LedgerClient ledger, LiveSources? live)
{
    private const int BoundsLengthMax = 100;

    private const string BoundsAllowed =
        "south,west,north,east in decimal degrees, such as -13.1,-38.6,-12.8,-38.2";

    public static ApiRoute Route { get; } = ApiRoute.Open(
        "/v1/statuses", "listStatuses", "List the current status of EVSEs, ordered by id.",
        new ApiParameter(
            "bounds", typeof(string), $"Only EVSEs in this rectangle: {BoundsAllowed}."));

    public async Task<Answer<PageAnswer<EvseStatusAnswer>>> ListAsync(HttpContext context)
    {
        Func<PutLocation, bool> isInside = ReadBounds(new ApiQuery(context));
        LedgerState state = ledger.State;
        LiveStatus? seen = await LiveStatus.LookAsync(ledger.Self, live, context.RequestAborted);
        Timestamp now = ledger.Now();
        Dictionary<LocationId, bool> isClosed = state.Locations.Values.Where(isInside)
            .ToDictionary(each => each.Location, each => IsClosed(state, each, now));
        return new PageAnswer<EvseStatusAnswer>(
            state.Evses.Values.Where(each => isClosed.ContainsKey(each.Published.Location))
                .Select(Describe),
            null,
            state.Size);

        EvseStatusAnswer Describe(Evse evse)
        {
            EvseId id = evse.Published.Evse;
            LedgerStatus status = LedgerStatus.Of(state, id, evse);
            status = seen?.Over(status, state, id) ?? status;
            return new(
                id, status.Status, status.ValidUntil,
                isClosed[evse.Published.Location] ? true : null);
        }
    }

    private static bool IsClosed(LedgerState state, PutLocation location, Timestamp now) =>
        location.Hours?.FirstClosed(
            new TimeWindow(now, new Timestamp(now.UnixMs + 1)), location.TimeZone,
            LocalClock.VersionOf(state.Edition)) is not null;

    private static Func<PutLocation, bool> ReadBounds(ApiQuery query)
    {
        if (query.Text("bounds", BoundsLengthMax) is not { } text)
        {
            return _ => true;
        }

        double[] edgesE6 = [.. text.Split(',').Select(each =>
            double.TryParse(each, NumberStyles.Float, CultureInfo.InvariantCulture, out double edge)
                ? Math.Round(edge * 1e6)
                : double.NaN)];
        if (edgesE6 is not [var south, var west, var north, var east]
            || !(south <= north && west <= east))
        {
            throw query.Invalid("bounds", BoundsAllowed);
        }

        return each => each.LatitudeE6 >= south && each.LatitudeE6 <= north
            && each.LongitudeE6 >= west && each.LongitudeE6 <= east;
    }
}
