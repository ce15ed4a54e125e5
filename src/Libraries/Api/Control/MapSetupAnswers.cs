using System.Text.Json.Serialization;

namespace Tomada.Api.Control;

/// <summary>The map's background, the imported roads and the latest upload.</summary>
/// <param name="Background">DEFAULT, TILES (a tile provider) or FILE (a PMTiles file).</param>
/// <param name="IsConfigured">Whether `map` in tomada.json sets the background, so that this API
/// cannot change it.</param>
/// <param name="TileUrl">The tile provider's URL; null if there is none.</param>
/// <param name="Attribution">The credit that the map shows; null for the default.</param>
/// <param name="FileProblem">Why the PMTiles file is not used; null if there is no problem.</param>
/// <param name="Roads">The imported roads; null if the node uses the built-in ones.</param>
/// <param name="Upload">The latest upload since the node started; null if there was none.</param>
public sealed record MapSetupAnswer(
    string Background, bool IsConfigured, string? TileUrl, string? Attribution, string? FileProblem,
    RoadAreaAnswer? Roads, MapUploadAnswer? Upload);

/// <summary>The size and area of a road graph, in millionths of a degree.</summary>
/// <param name="Nodes">The number of junctions and other nodes.</param>
/// <param name="South">The lowest latitude.</param>
/// <param name="West">The lowest longitude.</param>
/// <param name="North">The highest latitude.</param>
/// <param name="East">The highest longitude.</param>
public sealed record RoadAreaAnswer(int Nodes, int South, int West, int North, int East);

/// <summary>The progress or result of an upload of a PMTiles file or of roads.</summary>
/// <param name="State">UPLOADING, READING and BUILDING while it runs, and then DONE, FAILED,
/// TOO_LARGE (for the node's free memory) or INTERRUPTED (the connection ended, or the node
/// stopped). The map changes only with DONE.</param>
/// <param name="Percent">The progress of the current state; null if it is unknown.</param>
/// <param name="RoadKm">The kilometers of road that a finished import has read.</param>
/// <param name="Failure">Why it failed, in English; null if it has not.</param>
public sealed record MapUploadAnswer(
    string State, int? Percent = null, long? RoadKm = null, string? Failure = null);

/// <summary>A tile provider. Omit both fields for the default map.</summary>
/// <param name="TileUrl">The URL of raster tiles, with {z}, {x} and {y}.</param>
/// <param name="Attribution">The credit that the provider requires, as plain text.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record MapBackgroundRequest(string? TileUrl = null, string? Attribution = null);
