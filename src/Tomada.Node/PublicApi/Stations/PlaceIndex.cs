using Tomada.Common;
using Tomada.Routing;

namespace Tomada.Node.PublicApi.Stations;

/// <summary>Finds places by how any word of their name begins, without accents or case.</summary>
internal sealed class PlaceIndex
{
    private const int MicrodegreesPerDegree = 1_000_000;

    private readonly (string Words, bool IsInner, Place Place)[] _entries;

    public PlaceIndex(IEnumerable<Place> places)
    {
        // A map names every junction of a town after it: one in each degree is enough.
        _entries =
        [
            .. places
                .DistinctBy(each => (
                    each.Name,
                    each.State,
                    each.At.LatitudeMicrodegrees / MicrodegreesPerDegree,
                    each.At.LongitudeMicrodegrees / MicrodegreesPerDegree))
                .SelectMany(Entries),
        ];
        Array.Sort(_entries, (one, other) => string.CompareOrdinal(one.Words, other.Words));
    }

    /// <summary>The best first: whole names, then beginnings of names, then later words.</summary>
    public IEnumerable<Place> Find(string text, int max)
    {
        string wanted = SearchText.Fold(text.Trim());
        return _entries
            .Skip(FirstFrom(wanted))
            .TakeWhile(each => each.Words.StartsWith(wanted, StringComparison.Ordinal))
            .Take(PublicApiLimits.PlaceWordsMax)
            .OrderBy(each => each.IsInner)
            .ThenBy(each => each.Words.Length)
            .Select(each => each.Place)
            .Distinct()
            .Take(max);
    }

    private static IEnumerable<(string Words, bool IsInner, Place Place)> Entries(Place place)
    {
        string name = SearchText.Fold(place.Name);
        for (int i = 0; i < name.Length; i++)
        {
            if (char.IsLetterOrDigit(name[i]) && (i == 0 || !char.IsLetterOrDigit(name[i - 1])))
            {
                yield return (name[i..], i > 0, place);
            }
        }
    }

    private int FirstFrom(string wanted)
    {
        (int low, int high) = (0, _entries.Length);
        while (low < high)
        {
            int middle = (low + high) / 2;
            if (string.CompareOrdinal(_entries[middle].Words, wanted) < 0)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low;
    }
}
