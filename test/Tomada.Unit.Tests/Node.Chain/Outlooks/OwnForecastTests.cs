using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain.Outlooks;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Outlooks;

public sealed class OwnForecastTests
{
    private static readonly CompanyId s_cpo = CompanyId.Parse("br-aaa");
    private static readonly Timestamp s_start = Timestamp.Parse("2026-11-23T12:00:00Z");

    private readonly OwnForecast _forecast = new(s_cpo);
    private ImmutableSortedDictionary<EvseId, Evse> _evses = null!;
    private StationEvseShown[] _shown = [];
    private OutlookBook _book = OutlookBook.Empty;
    private long _nowMs;

    [Fact]
    public void Twenty_thousand_EVSEs_stay_known_for_ten_minutes_without_bursts()
    {
        Publish(20_000);
        Assert.All(Enumerable.Range(0, 30), _ => Assert.InRange(Check(), 0, 32));
        for (int second = 30; second < 600; second++)
        {
            Assert.InRange(Check(), 0, 3);
            Assert.True(_book.EndsMs > _nowMs + 55_000, $"A forecast is old after {second} s.");
        }

        Assert.All(_shown, each => Assert.Equal(EvseCondition.Working, ConditionOf(each.Evse)));
    }

    [Fact]
    public void A_change_is_sent_at_the_next_check_and_nothing_else_until_the_next_round()
    {
        Publish(10);
        Assert.Equal(1, Check());
        Assert.Equal(0, Check());
        _shown[7] = Showing(_shown[7].Evse, EvseStatus.OUTOFORDER);
        Assert.Equal(1, Check());
        Assert.Equal(EvseCondition.Unusable, ConditionOf(_shown[7].Evse));
        Assert.Equal([_shown[7].Evse], _book.ListDown(_evses.Keys, _nowMs));
        Assert.Equal([_shown[7].Evse], _book.ListDown(_evses.Keys.Skip(5), _nowMs));
        Assert.Equal(_evses.Keys, _book.ListDown(_evses.Keys, _nowMs + 90_000));
        Assert.Equal(0, Enumerable.Range(0, 27).Sum(_ => Check()));
        Assert.Equal(1, Check());
    }

    private static StationEvseShown Showing(EvseId evse, EvseStatus status) =>
        new(evse, new EvseShown(status, null, s_start, s_start, StatusSource.Station), []);

    private EvseCondition ConditionOf(EvseId evse) => _book.Of(evse, _nowMs).Condition;

    private void Publish(int count)
    {
        _shown =
        [
            .. Enumerable.Range(0, count)
                .Select(each => Showing(new EvseId(s_cpo, $"e{each}"), EvseStatus.Available)),
        ];

        _evses = _shown.ToImmutableSortedDictionary(
            each => each.Evse, each => OwnEvsesTests.Publish(each.Evse, 0));
    }

    /// <summary>Lets a second pass, delivers what is due, and counts the messages.</summary>
    private int Check()
    {
        _nowMs += 1_000;
        Timestamp now = new(s_start.UnixMs + _nowMs);
        OutlookMaker maker = new(
            ImmutableSortedDictionary<EvseId, ImmutableArray<Booking>>.Empty, now, 300_000);
        EvseOutlook[][] messages =
        [
            .. _forecast.TakeDue(_evses, [new StationShown("all", true, _shown)], maker, _nowMs)
                .Chunk(OutlookLimits.EvsesPerWordMax),
        ];
        foreach (EvseOutlook[] each in messages)
        {
            OutlookContent content = new(
                now, (int)OutlookExchange.Validity.TotalMilliseconds, maker.Slots.From,
                maker.Slots.SlotMs, [.. each]);
            _book = _book.With(content, _evses, _nowMs);
        }

        return messages.Length;
    }
}
