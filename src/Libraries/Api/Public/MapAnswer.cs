namespace Tomada.Api.Public;

/// <summary>The sources of this node's map.</summary>
/// <param name="HasOsmRoads">Whether the roads come from OpenStreetMap, which must be credited.
/// </param>
/// <param name="Archive">The PMTiles file at /v1/map/basemap.pmtiles. Absent if there is none.
/// </param>
/// <param name="TileUrl">The URL template of a raster tile server. Absent if there is none.</param>
/// <param name="Attribution">The credit for the archive or tile server, as plain text.</param>
public sealed record MapAnswer(
    bool HasOsmRoads, MapArchiveAnswer? Archive, string? TileUrl, string? Attribution);

/// <summary>The extent of a PMTiles file.</summary>
/// <param name="ZoomMax">The highest zoom level that it contains.</param>
/// <param name="SouthWest">One corner of its area.</param>
/// <param name="NorthEast">The opposite corner.</param>
public sealed record MapArchiveAnswer(
    int ZoomMax, CoordinatesAnswer SouthWest, CoordinatesAnswer NorthEast);

/// <summary>The roads and towns of one Web Mercator tile, for display at 512 pixels.</summary>
/// <param name="Roads">The most important first.</param>
/// <param name="Towns">The largest first.</param>
public sealed record MapTileAnswer(
    IReadOnlyList<MapRoadAnswer> Roads, IReadOnlyList<MapTownAnswer> Towns);

/// <summary>A part of a road.</summary>
/// <param name="Kind">highway, primary, secondary, street or ferry.</param>
/// <param name="Name">Its number or name. Absent if it has neither.</param>
/// <param name="Path">Its course, as an encoded polyline with five decimals.</param>
public sealed record MapRoadAnswer(string Kind, string? Name, string Path);

/// <summary>A town's label.</summary>
/// <param name="Name">The town's name.</param>
/// <param name="Population">An estimate that is only good for ranking labels.</param>
/// <param name="Coordinates">Its center.</param>
public sealed record MapTownAnswer(string Name, int Population, CoordinatesAnswer Coordinates);

/// <summary>A result of a search on the map.</summary>
/// <param name="Id">The value to use in plan requests: a place id or "latitude,longitude".</param>
/// <param name="Kind">town, location or street.</param>
/// <param name="Name">The display name.</param>
/// <param name="Detail">A town's state or country code, a location's address, or a street's town.
/// It may be empty.</param>
/// <param name="Coordinates">The position.</param>
public sealed record MapPlaceAnswer(
    string Id, string Kind, string Name, string Detail, CoordinatesAnswer Coordinates);
