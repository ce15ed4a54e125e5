using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Node.Devices.Tests;

/// <summary>An EVSE's prices end at midnight in two days. No later time is sold.</summary>
public sealed class UnpricedTimeTests
{
    private static readonly EvseId s_evse = Evse(B);

    private readonly LedgerWorld _world = WithStations();
    private readonly OcpiTariff _tariff;
    private readonly Timestamp _end;

    public UnpricedTimeTests()
    {
        DateOnly day = DateOnly.FromDateTime(State.Time.ToDateTimeOffset().UtcDateTime).AddDays(2);
        _tariff = new(
            Currency.Brl, TaxIncluded.NotApplicable,
            [new([new(PriceDimension.Energy, 2_000_000, null, 1)], new(EndDate: day))], null, null,
            LocalClock.Version);
        Assert.True(_world.Submit(B, new PutOcpiTariff(TariffOf(B), _tariff)).Outcome!.IsApplied);
        _end = PriceGaps.FindNext(_tariff, EvseTerms.Find(State, s_evse)!.TimeZone, State.Time)!
            .Value;
    }

    private LedgerState State => _world.State;

    [Theory]
    [InlineData(-10, ReplyCode.Ok)]
    [InlineData(-9, ReplyCode.Unavailable)]
    [InlineData(60, ReplyCode.Unavailable)]
    public void An_ad_hoc_start_needs_a_price_for_ten_minutes(int minute, ReplyCode code) =>
        Assert.All(
            [Capabilities.Station, Capabilities.Backend],
            can => Assert.Equal(
                code,
                AdHocPolicy.Decide(State, s_evse, EvseStatus.Available, can, At(minute)).Code));

    [Theory]
    [InlineData(0, true)]
    [InlineData(5, false)]
    public void Both_companies_reserve_only_a_window_with_a_price(int until, bool isPriced)
    {
        LegRequest leg = LegUntil(until);
        ReserveRequest request = new([new LegBody(s_evse, leg.Window, leg.EnergyWh)]);
        LegId held = new(_world.Hold(A, leg), 1);

        Assert.Equal(isPriced, ReservationMaking.Refuse(State, request) is null);
        Assert.Equal(
            isPriced ? null : RefusalReason.StationRefused,
            HoldPolicy.Decide(State, held, EvseStatus.Available, [s_evse], 1, State.Time));
    }

    [Fact]
    public void A_reservation_is_extended_only_until_the_last_price()
    {
        TripId id = _world.Confirm(A, LegUntil(-10));
        Trip trip = State.Trips[id];

        Assert.Equal(_end, Extending.FindLatestEnd(State, State.Time, trip, trip.Legs[0]));
        Assert.Null(Extending.Refuse(State, trip, new(new(id, 1), At(0))));
        Assert.NotNull(Extending.Refuse(State, trip, new(new(id, 1), At(5))));
    }

    [Fact]
    public void The_planner_keeps_clear_of_the_time_without_a_price() => Assert.Equal(
        [new TimeWindow(_end, new(State.Time.UnixMs + State.Rules.HorizonMs))],
        new PlanWorld(State, State.Time, A, ImmutableSortedDictionary<EvseId, EvseStatus>.Empty)
            .View().Busy(s_evse));

    private Timestamp At(int minute) => _end.Plus(TimeSpan.FromMinutes(minute));

    private LegRequest LegUntil(int minute) =>
        Leg(s_evse, 0) with { Window = new(At(-40), At(minute)), Tariff = _tariff.Hash() };
}
