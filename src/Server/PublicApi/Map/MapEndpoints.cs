using Microsoft.Net.Http.Headers;
using Tomada.Api.Public;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Maps;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Stations;
using Tomada.Routing;

namespace Tomada.Node.PublicApi.Map;

/// <summary>Serves the map of the web apps: its sources, tiles, search and PMTiles file.</summary>
internal sealed class MapEndpoints
{
    private const string ArchiveType = "application/vnd.pmtiles";

    private static readonly string s_tileCaching = $"public, max-age={MapLimits.TileAgeSeconds}";

    private readonly LedgerClient _ledger;
    private readonly CurrentRoads? _roads;
    private readonly Func<MapConfig?> _background;
    private readonly RoadCache<Indexes> _indexes;

    // One request runs at a time, so the map cannot take more than one core from consensus.
    private readonly TaskScheduler _queue =
        new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler;

    private int _queued;

    /// <summary>The indexes are built at the first request.</summary>
    public MapEndpoints(LedgerClient ledger, CurrentRoads? roads, Func<MapConfig?> background)
    {
        _ledger = ledger;
        _roads = roads;
        _background = background;
        _indexes = new(roads, () => Indexes.Of(roads?.Graph));
    }

    /// <summary>Adds the routes to a listener, and returns them for the control listener.</summary>
    public RequestDelegate ServeOn(WebApplication application, NodeMetrics metrics)
    {
        ResponseCache cache = new(() => _ledger.State.Height);
        CompressTiles(application);
        Map(new ApiRoutes(application, metrics, cache));
        ApplicationBuilder other = new(application.Services);
        CompressTiles(other);
        other.UseRouting().UseEndpoints(routes => Map(new ApiRoutes(routes, metrics, cache)));
        return other.Build();
    }

    private static void CompressTiles(IApplicationBuilder application) => application.UseWhen(
        context => context.Request.Path.StartsWithSegments("/v1/map/tiles"),
        tiles => tiles.UseResponseCompression());

    private void Map(ApiRoutes routes)
    {
        routes.Json(
            ApiRoute.Open("/v1/map", "getMap", "Get the sources of this node's map."), Sources);
        routes.Json(
            ApiRoute.Open("/v1/map/tiles/{z}/{x}/{y}", "getMapTile",
                "Get the roads and towns of a Web Mercator tile.",
                TileNumber("z", "The zoom level.") with { Max = MapLimits.ZoomMax },
                TileNumber("x", "The column, counted from the west."),
                TileNumber("y", "The row, counted from the north.")),
            TileAsync);
        routes.Json(
            ApiRoute.Open("/v1/map/search", "searchMap",
                "Find towns, charging locations and streets, with the best match first.",
                new ApiParameter("text", typeof(string),
                    "The starts of words in the name or address. Accents are ignored. An address "
                    + "with a house number or postal code finds its street.")
                {
                    IsRequired = true,
                }),
            SearchAsync);
        routes.Text(
            ApiRoute.Open("/v1/map/basemap.pmtiles", "getMapArchive",
                "Get the configured PMTiles file, or the part that the Range header selects."),
            ArchiveType,
            ArchiveAsync);
    }

    private static ApiParameter TileNumber(string name, string description) =>
        ApiParameter.InPath(name, typeof(long), description) with { Min = 0 };

    /// <summary>The header is read each time, so the file can be replaced at any time.</summary>
    private static MapArchiveAnswer? ReadArchive(string? file) =>
        file is not null && MapArchive.Read(file, out _) is { } archive
            ? new(archive.ZoomMax, Corner(archive.SouthWest), Corner(archive.NorthEast))
            : null;

    private static CoordinatesAnswer Corner(GeoPoint at) =>
        StationAnswers.Coordinates(at.LatitudeMicrodegrees, at.LongitudeMicrodegrees);

    private Answer<MapAnswer> Sources(HttpContext context)
    {
        MapConfig? map = _background();
        return new MapAnswer(
            _roads?.Graph.IsImported == true, ReadArchive(map?.File), map?.TileUrl,
            map?.Attribution);
    }

    private Task<Answer<MapTileAnswer>> TileAsync(HttpContext context)
    {
        int zoom = (int)ApiQuery.PathNumber(context, "z", MapLimits.ZoomMax, min: 0);
        Tile tile = new(
            zoom,
            (int)ApiQuery.PathNumber(context, "x", (1 << zoom) - 1, min: 0),
            (int)ApiQuery.PathNumber(context, "y", (1 << zoom) - 1, min: 0));
        return QueueAsync(context, map => new Answer<MapTileAnswer>(
            new MapTileAnswer(map.Tiles.Of(tile), [.. map.Places.TownsIn(tile.Area())]),
            s_tileCaching));
    }

    private Task<Answer<PageAnswer<MapPlaceAnswer>>> SearchAsync(HttpContext context)
    {
        string text = new ApiQuery(context).Text("text", PublicApiLimits.PlaceNameMax)
            ?? throw ApiQuery.Refuse("text", "a name or an address", null);
        return QueueAsync<Answer<PageAnswer<MapPlaceAnswer>>>(
            context,
            map => new PageAnswer<MapPlaceAnswer>(
                [.. map.Places.Find(text)],
                null,
                _ledger.State.Size));
    }

    private Task ArchiveAsync(HttpContext context)
    {
        // The check also ensures that a wrong path in the setting cannot publish another file.
        string? path = _background()?.File;
        if (ReadArchive(path) is null)
        {
            throw ApiProblem.NotFound(
                "A PMTiles file", "Its operator can add one in the staff app.");
        }

        FileInfo file = new(path!);
        file = file.ResolveLinkTarget(returnFinalTarget: true) as FileInfo ?? file;
        context.Response.Headers.CacheControl = ApiJson.NoCache;
        return TypedResults.PhysicalFile(
            file.FullName,
            ArchiveType,
            entityTag: new EntityTagHeaderValue(
                $"\"{file.LastWriteTimeUtc.Ticks:x}-{file.Length:x}\""),
            enableRangeProcessing: true).ExecuteAsync(context);
    }

    private async Task<T> QueueAsync<T>(HttpContext context, Func<Indexes, T> work)
    {
        try
        {
            if (Interlocked.Increment(ref _queued) > MapLimits.RequestsMax)
            {
                throw ApiProblem.Busy("Too many map requests are waiting. Retry in a moment.");
            }

            return await Task.Factory.StartNew(
                () =>
                {
                    Indexes indexes = _indexes.Value;
                    indexes.Places.Follow(_ledger.State);
                    return work(indexes);
                },
                context.RequestAborted,
                TaskCreationOptions.RunContinuationsAsynchronously,
                _queue);
        }
        finally
        {
            Interlocked.Decrement(ref _queued);
        }
    }

    private sealed record Indexes(MapPlaces Places, RoadTiles Tiles)
    {
        public static Indexes Of(RoadGraph? roads) => new(
            new MapPlaces(roads),
            new RoadTiles((kind, area, toleranceM) =>
                roads?.Atlas.LinesOf(kind).Near(area, toleranceM) ?? []));
    }
}
