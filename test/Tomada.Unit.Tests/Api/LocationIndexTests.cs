using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Chain.Locations;
using Tomada.Node.PublicApi;
using Tomada.Node.PublicApi.Stations;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Api.Tests;

/// <summary>The index finds what a plain scan finds, and its work follows the result.</summary>
public sealed class LocationIndexTests
{
    private static readonly CompanyId[] s_companies =
        [CompanyId.Parse("br-aaa"), CompanyId.Parse("br-bbb")];

    private static readonly GeoBox s_country = new(-30_000_000, -60_000_000, 0, -35_000_000);

    private readonly Random _random = new(60);
    private readonly List<LocationChange> _changes = [];

    private readonly ImmutableSortedDictionary<LocationId, PutLocation>.Builder _locations =
        ImmutableSortedDictionary.CreateBuilder<LocationId, PutLocation>();

    private readonly ImmutableSortedDictionary<EvseId, Evse>.Builder _evses =
        ImmutableSortedDictionary.CreateBuilder<EvseId, Evse>();

    [Fact]
    public void Pages_and_clusters_equal_a_plain_scan_while_locations_change()
    {
        LocationIndex index = LocationIndex.Of(_locations, _evses);
        for (int round = 0; round < 30; round++)
        {
            _changes.Clear();
            for (int i = 0; i < 40; i++)
            {
                Change(_random.Next(300), removes: _random.Next(30) < round);
            }

            index = index.After(_changes, _locations, _evses);
            Assert.Equal(
                _evses.Values.Select(each => each.Published).OrderBy(each => each.Location),
                index.ById.Values.SelectMany(each => each.Evses));
            for (int i = 0; i < 10; i++)
            {
                Compare(index, NextQuery());
            }
        }
    }

    [Fact]
    public void The_work_follows_the_result_and_not_the_network()
    {
        for (int i = 0; i < 20_000; i++)
        {
            PutLocation place = NextLocation(i);
            _locations[place.Location] = place;
        }

        LocationIndex index = LocationIndex.Of(_locations, _evses);
        int measured = 0;

        _ = index.Tree.Nearest(GeoBox.World, box =>
        {
            measured++;
            long north = Math.Clamp(-15_000_000, box.South, box.North) + 15_000_000;
            long east = Math.Clamp(-45_000_000, box.West, box.East) + 45_000_000;
            return (north * north) + (east * east);
        }).Take(20).ToList();
        Change(7, removes: false);
        long before = GC.GetAllocatedBytesForCurrentThread();
        LocationIndex changed = index.After(_changes, _locations, _evses);
        long updateBytes = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.InRange(measured, 20, 200);
        Assert.InRange(index.Tree.Groups(s_country, 21).Count(), 100, 300);
        Assert.Single(index.Tree.Groups(GeoBox.World, int.MaxValue));
        Assert.Single(changed.ById.Values.Except(index.ById.Values));
        Assert.InRange(updateBytes, 0, 100_000);
    }

    [Fact]
    public void A_page_ends_early_when_its_locations_have_many_EVSEs()
    {
        for (int i = 0; i < 3; i++)
        {
            PutLocation place = NextLocation(i);
            _locations[place.Location] = place;
            for (int n = 0; n < PublicApiLimits.LocationPageEvsesMax / 2; n++)
            {
                Publish(place.Location, $"e{i}-{n}", null);
            }
        }

        LocationIndex index = LocationIndex.Of(_locations, _evses);

        Assert.Equal(2, Find(index, new() { Limit = 10 }).Count);
        Assert.Equal(3, Find(index, new()).Count);
    }

    [Theory]
    [InlineData("7190*1", true)]
    [InlineData("POSTO 1", true)]
    [InlineData("br-aaa/posto-1", true)]
    [InlineData("BR*AAA*EPOSTO*1", true)]
    [InlineData("BR*XYZ*E7190*1", true)]
    [InlineData("ABCDEF", true)]
    [InlineData("7190", false)]
    [InlineData("br-bbb/posto-1", false)]
    [InlineData("*", false)]
    public void A_code_names_an_EVSE_exactly(string code, bool isFound)
    {
        PutLocation place = NextLocation(0);
        _locations[place.Location] = place;
        Publish(place.Location, "posto-1", "7190*1");
        Publish(place.Location, "00000000-0000-0000-0000-000000abcdef", null);

        List<IndexedLocation> found = Find(
            LocationIndex.Of(_locations, _evses), new() { Code = IndexedLocation.CodeOf(code) });

        Assert.Equal(isFound, found.Count == 1);
    }

    private static bool IsIn(GeoBox box, PutLocation place) =>
        place.LatitudeE6 >= box.South && place.LatitudeE6 <= box.North
        && place.LongitudeE6 >= box.West && place.LongitudeE6 <= box.East;

    private static long Distance(GeoPoint? near, PutLocation place)
    {
        if (near is not (int latitude, int longitude))
        {
            return 0;
        }

        long north = latitude - place.LatitudeE6;
        long east = (long)(Math.Cos(double.DegreesToRadians(latitude / 1e6))
            * (longitude - place.LongitudeE6));
        return (north * north) + (east * east);
    }

    private List<IndexedLocation> Find(LocationIndex index, LocationQuery query) =>
        new LocationSearch(index, _evses, query).FindPage().Items;

    private void Compare(LocationIndex index, LocationQuery query)
    {
        PutLocation[] expected = Scan(query);
        LocationSearch search = new(index, _evses, query);
        (List<IndexedLocation> first, string? next) = search.FindPage();
        Assert.Equal(expected.Length > query.Limit, next is not null);
        List<PutLocation> walked = [];
        for (List<IndexedLocation> page = first; page.Count > 0;)
        {
            walked.AddRange(page.Select(each => each.Place));
            PutLocation last = walked[^1];
            page = Find(index, query with { After = (Distance(query.Near, last), last.Location) });
        }

        Assert.Equal(expected, walked);
        Assert.Equal(expected.Length, search.Total().Count);
        Assert.Equal(
            expected.Max(each => (int?)each.LatitudeE6) ?? 0, search.Total().Extent.North);
        GeoBox box = NextBox();
        PutLocation[] rest = [.. expected.Skip(first.Count).Where(each => IsIn(box, each))];
        int cell = 2;
        while (cell <= box.LongerSide / PublicApiLimits.ClusterCellsMax)
        {
            cell *= 2;
        }

        Assert.Equal(
            rest.GroupBy(each => (
                    (each.LatitudeE6 + 90_000_000) / cell, (each.LongitudeE6 + 180_000_000) / cell))
                .Select(each => (
                    each.Count(), each.Sum(one => (long)one.LatitudeE6),
                    each.Sum(one => (long)one.LongitudeE6))).Order(),
            search.Clusters(box, first)
                .Select(each => (each.Count, each.LatitudeSum, each.LongitudeSum)).Order());
    }

    private PutLocation[] Scan(LocationQuery query)
    {
        ILookup<LocationId, PutEvse> evses =
            _evses.Values.Select(each => each.Published).ToLookup(each => each.Location);
        return
        [
            .. from place in _locations.Values
               let own = evses[place.Location]
               where IsIn(query.Bounds, place)
               where query.Company is null || query.Company == place.Location.Company
               where query.Words.Length == 0 || place.City == "Maceió"
               where query.Ids?.Any(id => id == place.Location
                   || own.Any(each => $"{each.Evse}" == $"{id}")) != false
               where query.Standard is null || own.Any(each => each.Connectors.Any(
                   one => one.Standard == query.Standard && one.MaxPowerW >= query.PowerMinW))
               orderby Distance(query.Near, place), place.Location
               select place,
        ];
    }

    private LocationQuery NextQuery()
    {
        bool wantsConnector = Sometimes();
        return new()
        {
            Bounds = Sometimes() ? NextBox() : GeoBox.World,
            Near = Sometimes() ? null : NextPoint(),
            Words = Sometimes() ? ["aceio", "posto"] : [],
            Company = Sometimes() ? s_companies[0] : null,
            Standard = wantsConnector ? ConnectorStandard.Iec62196T2Combo : null,
            PowerMinW = wantsConnector ? 100_000 : 0,
            Ids = Sometimes()
                ? [.. Enumerable.Range(0, 30).Select(
                    i => new LocationId(s_companies[0], $"{"le"[i % 2]}{_random.Next(300)}"))]
                : null,
            Limit = _random.Next(20, 80),
        };

        bool Sometimes() => _random.Next(4) == 0;
    }

    /// <summary>Many points coincide, so that distances tie and leaves cannot be split.</summary>
    private GeoPoint NextPoint() => _random.Next(5) == 0
        ? new(-10_000_000, -40_000_000)
        : new(
            _random.Next(s_country.South, s_country.North),
            _random.Next(s_country.West, s_country.East));

    private GeoBox NextBox()
    {
        ((int y1, int x1), (int y2, int x2)) = (NextPoint(), NextPoint());
        return new(Math.Min(y1, y2), Math.Min(x1, x2), Math.Max(y1, y2), Math.Max(x1, x2));
    }

    private PutLocation NextLocation(int number)
    {
        (int latitude, int longitude) = NextPoint();
        return new(
            new(s_companies[number % 2], $"l{number}"), $"Posto {number}", "Rua A",
            _random.Next(2) == 0 ? "Maceió" : "Recife", latitude, longitude, "America/Bahia");
    }

    /// <summary>Removes a location, or publishes it with an EVSE that may come from another.
    /// </summary>
    private void Change(int number, bool removes)
    {
        PutLocation place = NextLocation(number);
        _changes.Add(new(place.Location, null));
        if (removes)
        {
            _locations.Remove(place.Location);
            _evses.RemoveRange([.. _evses.Where(
                each => each.Value.Published.Location == place.Location).Select(each => each.Key)]);
            return;
        }

        _locations[place.Location] = place;
        Publish(place.Location, $"e{_random.Next(300)}", null);
    }

    private void Publish(LocationId location, string name, string? label)
    {
        EvseId id = new(location.Company, name);
        _changes.Add(new(_evses.GetValueOrDefault(id)?.Published.Location ?? location, id));
        _changes.Add(new(location, id));
        Connector connector = new(
            1, _random.Next(2) == 0 ? ConnectorStandard.Iec62196T2Combo : ConnectorStandard.Chademo,
            PowerType.Dc, 50_000 * _random.Next(1, 4));
        _evses[id] = new(
            new PutEvse(id, location, null, [connector], new(location.Company, "dc"), label),
            Availability.Available, default);
    }
}
