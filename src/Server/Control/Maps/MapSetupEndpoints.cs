using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Handlers.Plans;
using Tomada.Routing;

namespace Tomada.Node.Control.Maps;

/// <summary>
/// The routes that choose the map's background and import roads. The node itself never contacts a
/// tile provider, and downloads no file.
/// </summary>
internal sealed class MapSetupEndpoints(
    MapUploads uploads, MapBackground background, CurrentRoads roads)
{
    private static readonly ControlParameter s_country = new(
        "country", typeof(string),
        "The speed limits for roads that have none: br (Brazil) or eu (Europe). By default, the "
        + "map's location decides.");

    private readonly RoadCache<RoadAreaAnswer> _area = new(roads, () => AreaOf(roads.Graph));

    public static void Map(ControlRoutes routes, Func<MapSetupEndpoints> self)
    {
        routes.Get(
            new("/map", "getMapSetup", StaffRole.Look,
                "Get the map's background, the imported roads and the progress of an upload."),
            _ => self().Read());
        routes.Post(
            new("/map/background", "setMapBackground", StaffRole.Operate,
                "Use a tile provider or the default map, and delete an uploaded PMTiles file."),
            (MapBackgroundRequest request, HttpContext context) =>
                self().ChooseAsync(request, context));
        routes.Upload(
            new("/map/file", "uploadMapFile", StaffRole.Operate,
                "Upload a PMTiles file, and use it as the map's background."),
            typeof(Stream), MapUploadLimits.ArchiveBytesMax,
            context => self().UploadArchiveAsync(context));
        routes.Upload(
            new("/map/roads", "importRoads", StaffRole.Operate,
                "Upload an OpenStreetMap extract, and import its roads in the background.",
                s_country),
            typeof(Stream), MapUploadLimits.ExtractBytesMax,
            context => self().UploadExtractAsync(context));
    }

    private static RoadAreaAnswer AreaOf(RoadGraph graph)
    {
        MapBox area = graph.Places.FindBounds();
        return new(graph.Places.Length, area.South, area.West, area.North, area.East);
    }

    /// <summary>Applies the rules of <c>map</c> in tomada.json.</summary>
    private static MapConfig Parse(MapBackgroundRequest request)
    {
        if (request is { TileUrl: null, Attribution: null })
        {
            return new MapConfig();
        }

        MapBackgroundRequest given =
            new(request.TileUrl?.Trim() ?? "", request.Attribution?.Trim() ?? "");
        JsonElement json =
            JsonSerializer.SerializeToElement(given, ControlJson.Default.MapBackgroundRequest);
        return MapConfig.Codec.TryReadJson(json, out MapConfig? config, out string? why)
            ? config
            : throw ControlProblem.BadRequest(
                $"Invalid tile provider: {why}",
                "O provedor de mapas é inválido. Informe os créditos e um endereço como "
                + "https://tiles.example/{z}/{x}/{y}.png, sem {s}. Detalhe técnico: " + why);
    }

    private MapSetupAnswer Read()
    {
        // An upload that is read first is never DONE beside the previous map.
        MapUploadAnswer? upload = uploads.Latest;
        MapConfig map = background.Current;
        string kind = map switch
        {
            { File: not null } => "FILE",
            { TileUrl: not null } => "TILES",
            _ => "DEFAULT",
        };
        return new(
            kind, background.IsConfigured, map.TileUrl, map.Attribution, background.FileProblem,
            uploads.HasRoads && !roads.IsDamaged ? _area.Value : null, upload);
    }

    private async Task<MapSetupAnswer> ChooseAsync(
        MapBackgroundRequest request, HttpContext context)
    {
        RequireChangeable();
        MapConfig choice = Parse(request);
        // The rest of the URL can contain an API key.
        StaffGuard.SetLogSubject(context, choice.TileOrigin()?.ToString() ?? "default");
        await uploads.ChangeAsync(() => background.Choose(choice));
        return Read();
    }

    private async Task<MapSetupAnswer> UploadArchiveAsync(HttpContext context)
    {
        RequireChangeable();
        await uploads.ReceiveArchiveAsync(context, background);
        return Read();
    }

    private async Task<MapSetupAnswer> UploadExtractAsync(HttpContext context)
    {
        string? country = s_country.Text(context);
        if (country is not (null or "br" or "eu"))
        {
            throw ControlProblem.Invalid(s_country.Name, country, "br or eu", "br ou eu");
        }

        await uploads.ReceiveExtractAsync(context, country);
        return Read();
    }

    private void RequireChangeable()
    {
        if (background.IsConfigured)
        {
            throw new ControlProblemException(
                StatusCodes.Status409Conflict,
                "'map' in tomada.json sets the background. Change or remove that setting, and "
                + "restart the node.",
                "'map' em tomada.json define o fundo do mapa. Altere ou remova essa configuração e "
                + "reinicie o nó.");
        }
    }
}
