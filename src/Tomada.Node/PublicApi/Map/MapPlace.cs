using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Node.PublicApi.Stations;
using Tomada.Routing;

namespace Tomada.Node.PublicApi.Map;

/// <summary>In the order in which a search lists equally good matches.</summary>
internal enum MapPlaceKind
{
    Town = 1,
    Location = 2,
    Street = 3,
}

/// <summary>Something that a search can find.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Name">The display name.</param>
/// <param name="Detail">Distinguishes it from others of the same name.</param>
/// <param name="At">Its position.</param>
/// <param name="Population">Ranks a town, and the streets in it.</param>
/// <param name="Node">Its node in the road graph, if it is one.</param>
internal sealed record MapPlace(
    MapPlaceKind Kind, string Name, string Detail, GeoPoint At, int Population,
    PlaceId? Node = null)
{
    public string NameWords { get; } = WordsOf(Name);

    public string AllWords { get; } = WordsOf($"{Name} {Detail}");

    public CoordinatesAnswer Coordinates =>
        StationAnswers.Coordinates(At.LatitudeMicrodegrees, At.LongitudeMicrodegrees);

    /// <summary>Returns the words without accents or case, each preceded by one space.</summary>
    public static string WordsOf(string text)
    {
        string plain =
            string.Concat(SearchText.Fold(text).Select(c => char.IsLetterOrDigit(c) ? c : ' '));
        return " " + string.Join(' ', plain.Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }

    public MapPlaceAnswer ToAnswer() => new(
        Node?.Value ?? $"{Coordinates.Latitude},{Coordinates.Longitude}",
        Kind.ToString().ToLowerInvariant(),
        Name,
        Detail,
        Coordinates);
}
