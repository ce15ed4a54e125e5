using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>A detailed background for the map of the web apps.</summary>
/// <param name="File">A PMTiles file with a Protomaps basemap, which the node serves. A relative
/// path starts at the data directory. Default: none.</param>
/// <param name="TileUrl">The URL of raster tiles, such as https://tiles.example/{z}/{x}/{y}.png.
/// Browsers load them directly, so that server sees which areas your users look at. Set at most one
/// of file and tileUrl. Default: none.</param>
/// <param name="Attribution">The credit that the map shows, as plain text. It is required with
/// tileUrl. Default: Protomaps and OpenStreetMap for a file.</param>
public sealed record MapConfig(
    string? File = null, string? TileUrl = null, string? Attribution = null)
{
    private const int TextMax = 1000;

    private static readonly string[] s_placeholders = ["{z}", "{x}", "{y}"];

    public static Codec<MapConfig> Codec { get; } = RecordCodec<MapConfig>.Part()
        .Optional(1, "file", x => x.File, Codecs.Text(1, TextMax))
        .Optional(2, "tileUrl", x => x.TileUrl, Codecs.Text(1, TextMax))
        .Optional(3, "attribution", x => x.Attribution, Codecs.Text(1, LedgerLimits.TextMax))
        .Convert(RequireValid, x => x);

    /// <summary>Returns the origin of the tile server, or null if there is none.</summary>
    /// <exception cref="FormatException">The URL does not start with a plain origin.</exception>
    public PageOrigin? TileOrigin() =>
        TileUrl is null ? null : PageOrigin.Parse(string.Join('/', TileUrl.Split('/').Take(3)));

    private static MapConfig RequireValid(MapConfig config)
    {
        if (config.TileUrl is not { } url)
        {
            return config;
        }

        if (config.File is not null)
        {
            throw new FormatException("has both file and tileUrl. Remove one of them.");
        }

        if (!s_placeholders.All(each => url.Contains(each, StringComparison.Ordinal)))
        {
            throw new FormatException(
                "needs {z}, {x} and {y} in tileUrl, as in https://tiles.example/{z}/{x}/{y}.png.");
        }

        if (config.Attribution is null)
        {
            throw new FormatException(
                "needs attribution with tileUrl. Use the credit that the tile provider requires.");
        }

        _ = config.TileOrigin();
        return config;
    }
}
