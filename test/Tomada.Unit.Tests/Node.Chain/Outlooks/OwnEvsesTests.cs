using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain.Outlooks;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Outlooks;

public sealed class OwnEvsesTests
{
    private static readonly CompanyId s_self = CompanyId.Parse("br-bbb");

    private ImmutableSortedDictionary<EvseId, Evse> _evses =
        ImmutableSortedDictionary<EvseId, Evse>.Empty;

    private ImmutableSortedDictionary<EvseId, ImmutableArray<Booking>> _calendar =
        ImmutableSortedDictionary<EvseId, ImmutableArray<Booking>>.Empty;

    private ImmutableList<StationShown> _stations = [];

    [Fact]
    public void Random_changes_are_all_found_and_nothing_else_is()
    {
        (Random random, OwnEvses own) = (new(7), new(s_self));
        EvseId[] all =
        [
            .. from company in (string[])["br-aaa", "br-bbb", "br-ccc"]
               from number in Enumerable.Range(0, 10)
               select EvseId.Parse($"{company}/e{number}"),
        ];
        EvseId[] mine = [.. all.Where(each => each.Company == s_self)];
        for (int step = 0; step < 500; step++)
        {
            Dictionary<EvseId, Facts> before = mine.ToDictionary(each => each, FactsOf);
            Array.ForEach(random.GetItems(all, random.Next(5)), id => Change(id, random, step));

            HashSet<OwnEvse> changed = own.Update(_evses, _calendar, _stations);

            Assert.Equal(
                mine.Where(id => before[id] != FactsOf(id)), changed.Select(x => x.Id).Order());
            Assert.Equal(mine.Where(_evses.ContainsKey), own.Published.Select(each => each.Id));
            Assert.All(mine, id => Assert.Equal(
                FactsOf(id),
                new(own.Find(id)?.Record, own.Find(id)?.Bookings, own.Find(id)?.Shown?.Status)));
        }
    }

    [Fact]
    public void A_check_of_the_forecasts_reads_no_unchanged_list_of_statuses()
    {
        EvseId[] ids = [.. Enumerable.Range(0, 100).Select(i => new EvseId(s_self, $"e{i}"))];
        _evses = ids.ToImmutableSortedDictionary(id => id, id => Publish(id, 0));
        StationEvseShown[] shown = [.. ids.Select(id => Show(id, EvseStatus.Available))];
        StationShown[] stations = [new("all", true, shown)];
        (OwnForecast forecast, OutlookMaker maker) = (new(s_self), new(_calendar, new(1), 300_000));
        Assert.Equal(ids.Length, forecast.TakeDue(_evses, stations, maker, 0).Count);

        // Reading an element would throw.
        Array.Clear(shown);

        Assert.Empty(forecast.TakeDue(_evses, stations, maker, 1_000));
    }

    [Fact]
    public void The_forecast_of_a_charging_EVSE_moves_on_with_the_time()
    {
        EvseId id = new(s_self, "e");
        _evses = _evses.Add(id, Publish(id, 0));
        _stations = [new("one", true, [Show(id, EvseStatus.Charging)])];
        OwnForecast forecast = new(s_self);

        // At the start of a slot, the assumed half hour takes one slot less.
        Assert.Equal([1, 1, 0], ((long[])[0, 1, 2]).Select(ms => forecast.TakeDue(
            _evses, _stations, new(_calendar, new(3_000_000 + ms), 300_000), ms).Count));
    }

    internal static Evse Publish(EvseId id, long untilMs) => new(
        new PutEvse(id, new(id.Company, "site"), null, [], new(id.Company, "day")),
        Availability.Available, new Timestamp(untilMs));

    private static StationEvseShown Show(EvseId id, EvseStatus status) =>
        new(id, new EvseShown(status, null, default, default, StatusSource.Station), []);

    private Facts FactsOf(EvseId id) => new(
        _evses.GetValueOrDefault(id),
        _calendar.TryGetValue(id, out ImmutableArray<Booking> booked) ? booked : null,
        _stations.Find(each => each.Id == id.Name)?.Evses[0].Shown.Status);

    private void Change(EvseId id, Random random, int step)
    {
        bool isRemoved = random.Next(3) == 0;
        switch (random.Next(id.Company == s_self ? 3 : 2))
        {
            case 0:
                _evses = isRemoved ? _evses.Remove(id) : _evses.SetItem(id, Publish(id, step));
                break;
            case 1:
                _calendar = isRemoved ? _calendar.Remove(id) : _calendar.SetItem(id, [default!]);
                break;
            default:
                _stations = _stations.RemoveAll(each => each.Id == id.Name);
                EvseStatus status = step % 2 == 0 ? EvseStatus.Available : EvseStatus.Charging;
                _stations = _stations.InsertRange(
                    random.Next(_stations.Count + 1),
                    isRemoved ? [] : [new StationShown(id.Name, true, [Show(id, status)])]);
                break;
        }
    }

    private sealed record Facts(Evse? Record, ImmutableArray<Booking>? Booked, EvseStatus? Status);
}
