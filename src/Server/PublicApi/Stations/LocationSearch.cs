using System.Numerics;
using Tomada.Ledger;
using Tomada.Node.Chain.Locations;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Stations;

/// <summary>
/// Runs one query. Bounds, distance and ids use the index. The other filters test each location
/// within the bounds once.
/// </summary>
internal sealed class LocationSearch
{
    /// <summary>The length of a country code with a party ID.</summary>
    private const int CompanyLength = 5;

    private readonly LocationIndex _index;
    private readonly LocationQuery _query;
    private readonly double _longitudeScale;

    /// <summary>The locations that match; null if all within the bounds do.</summary>
    private readonly IndexedLocation[]? _matches;

    public LocationSearch(
        LocationIndex index, IReadOnlyDictionary<EvseId, Evse> evses, LocationQuery query)
    {
        (_index, _query) = (index, query);
        _longitudeScale = Math.Cos(double.DegreesToRadians(
            query.Near.GetValueOrDefault().LatitudeMicrodegrees / 1e6));
        IEnumerable<IndexedLocation>? named = query.Ids
            ?.SelectMany(id => new[]
            {
                id, evses.GetValueOrDefault(new(id.Company, id.Name))?.Published.Location ?? id,
            })
            .Distinct().Select(id => index.ById.GetValueOrDefault(id)).OfType<IndexedLocation>()
            .Where(each => query.Bounds.Contains(each.Group.Extent));
        _matches = ListFilters().Aggregate(
            named, (all, filter) => (all ?? index.Tree.Within(query.Bounds)).Where(filter))
            ?.ToArray();
    }

    /// <summary>Returns the page, and the cursor of the next one if there is one.</summary>
    public (List<IndexedLocation> Items, string? Next) FindPage()
    {
        List<IndexedLocation> items = [];
        int evses = 0;
        foreach (IndexedLocation each in InOrder())
        {
            if (_query.Limit is { } limit
                && (items.Count == limit || evses >= PublicApiLimits.LocationPageEvsesMax))
            {
                return (items, LocationQuery.CursorOf(RankOf(items[^1])));
            }

            items.Add(each);
            evses += each.Evses.Length;
        }

        return (items, null);
    }

    /// <summary>Sums up all matches.</summary>
    public LocationGroup Total() => LocationGroup.Sum(Groups(GeoBox.World, int.MaxValue));

    /// <summary>Sums up the matches in each cell of a rectangle, without those of a page.</summary>
    public IEnumerable<LocationGroup> Clusters(GeoBox box, IEnumerable<IndexedLocation> page)
    {
        uint cellMin = (uint)(box.LongerSide / PublicApiLimits.ClusterCellsMax);
        int level = BitOperations.Log2(cellMin) + 1;
        IEnumerable<LocationGroup> subtracted =
            from each in page
            let one = each.Group
            where box.Contains(one.Extent)
            select new LocationGroup(-1, -one.LatitudeSum, -one.LongitudeSum, one.Extent);
        return Groups(box, level).Concat(subtracted)
            .AggregateBy(
                each => each.CellAt(level), default(LocationGroup), (sum, each) => sum.Plus(each))
            .Select(each => each.Value).Where(each => each.Count > 0);
    }

    private IEnumerable<LocationGroup> Groups(GeoBox box, int level) => _matches is null
        ? _index.Tree.Groups(box.Intersect(_query.Bounds), level)
        : _matches.Select(each => each.Group).Where(each => box.Contains(each.Extent));

    private IEnumerable<IndexedLocation> InOrder()
    {
        IEnumerable<IndexedLocation> all = (_matches, _query.Near) switch
        {
            (null, not null) => _index.Tree.Nearest(_query.Bounds, DistanceTo),
            (null, null) when _query.Bounds == GeoBox.World => _index.ById.Values,
            _ => Sort(_matches ?? _index.Tree.Within(_query.Bounds)),
        };
        return _query.After is { } last
            ? all.SkipWhile(each => RankOf(each).CompareTo(last) <= 0)
            : all;
    }

    /// <summary>Sorts with a heap, because a page needs only the first few.</summary>
    private IEnumerable<IndexedLocation> Sort(IEnumerable<IndexedLocation> all)
    {
        PriorityQueue<IndexedLocation, (long, LocationId)> heap =
            new(all.Select(each => (each, RankOf(each))));
        while (heap.Count > 0)
        {
            yield return heap.Dequeue();
        }
    }

    private (long, LocationId) RankOf(IndexedLocation location) =>
        (DistanceTo(location.Group.Extent), location.Place.Location);

    /// <summary>Returns the squared distance on a flat map that is true to scale at `near`.
    /// </summary>
    private long DistanceTo(GeoBox box)
    {
        if (_query.Near is not (int latitude, int longitude))
        {
            return 0;
        }

        long north = latitude - Math.Clamp(latitude, box.South, box.North);
        long east =
            (long)(_longitudeScale * (longitude - Math.Clamp(longitude, box.West, box.East)));
        return (north * north) + (east * east);
    }

    private IEnumerable<Func<IndexedLocation, bool>> ListFilters()
    {
        if (_query.Company is { } company)
        {
            yield return each => each.Place.Location.Company == company;
        }

        if (_query.Words.Distinct().ToArray() is [_, ..] words)
        {
            yield return each =>
                Array.TrueForAll(words, word => each.Text.Contains(word, StringComparison.Ordinal));
        }

        if (_query.Code is { } code)
        {
            yield return HasCode(code);
        }

        if (_query.Standard is not null || _query.PowerMinW > 0)
        {
            Predicate<(ConnectorStandard Standard, int PowerW)> fits = each =>
                each.PowerW >= _query.PowerMinW
                && each.Standard == (_query.Standard ?? each.Standard);
            yield return each => Array.Exists(each.Connectors, fits);
        }
    }

    /// <summary>
    /// An id starts with its company. An eMI3 ID starts with a company and an E, but the printed
    /// company may not be the member that publishes the EVSE.
    /// </summary>
    private static Func<IndexedLocation, bool> HasCode(string code)
    {
        string rest = code.Length > CompanyLength ? code[CompanyLength..] : "";
        CompanyId? owner = rest != ""
            && CompanyId.TryParse($"{code[..2]}-{code[2..CompanyLength]}", out CompanyId parsed)
                ? parsed
                : null;
        (string whole, string name) = ($" {code} ", $" {rest} ");
        string? outlet = owner is not null && rest is ['e', _, ..] ? $" {rest[1..]} " : null;
        return each => each.Codes.Contains(whole, StringComparison.Ordinal)
            || (outlet is not null && each.Codes.Contains(outlet, StringComparison.Ordinal))
            || (each.Place.Location.Company == owner
                && each.Codes.Contains(name, StringComparison.Ordinal));
    }
}
