using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>The eMSP chooses the price cap, but gains nothing by choosing it dishonestly.</summary>
public class PriceCapTests
{
    private static readonly EvseId s_evse = Evse(B);

    private LedgerWorld _world = WithStations();

    [Theory]
    [InlineData(0)]
    [InlineData(3_999)]
    public void A_cap_below_the_price_is_rejected_with_the_price(long cap)
    {
        Outcome outcome = _world.Submit(A, Trip(Leg(s_evse, 0, cap))).Outcome;

        Assert.Equal(ReasonCode.PriceCapTooLow, outcome.Reason?.Code);
        Assert.EndsWith("can cost 40.00 BRL", outcome.Detail, StringComparison.Ordinal);
        Assert.Empty(_world.State.Holds);
    }

    [Theory]
    [InlineData(4_000)]
    [InlineData(100_000_000)]
    public void The_penalty_follows_the_price_whatever_the_cap(long cap)
    {
        LegId leg = new(_world.Confirm(A, Leg(s_evse, 0, cap)), 1);

        Assert.Equal(800, Break(leg));
    }

    [Fact]
    public void An_extension_needs_a_cap_for_the_whole_leg()
    {
        LegId leg = new(_world.Confirm(A, Leg(s_evse, 0, 4_000)), 1);

        Assert.Equal(ReasonCode.PriceCapTooLow, Ask(More(leg, 1_000_000, 199_999)));
        Assert.Null(Ask(More(leg, 1_000_000, 200_000)));
    }

    [Fact]
    public void An_extension_does_not_raise_the_penalty()
    {
        LegId leg = new(_world.Confirm(A, Leg(s_evse, 0, 4_000)), 1);
        Assert.Null(Ask(More(leg, 1_000_000, 100_000_000)));

        Assert.Equal(800, Break(leg));
    }

    [Fact]
    public void Energy_that_the_EVSE_cannot_deliver_does_not_raise_the_penalty()
    {
        LegRequest huge = Leg(s_evse, 0, 200_000) with { EnergyWh = 1_000_000 };
        LegId leg = new(_world.Confirm(A, huge), 1);

        // The CPO cannot lower it afterwards either.
        Connector weak = new(1, ConnectorStandard.Iec62196T2, PowerType.Ac1Phase, 1);
        _world.Submit(B, Plug(s_evse) with { Connectors = [weak] });

        // Half an hour at 150 kW is 75 kWh, which cost 150.00.
        Assert.Equal(3_000, Break(leg));
    }

    [Fact]
    public void A_CPO_that_publishes_a_weak_EVSE_for_a_moment_still_owes_a_penalty()
    {
        Connector weak = new(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 1);
        _world.Submit(B, Plug(s_evse) with { Connectors = [weak] });
        LegId leg = new(_world.Confirm(A, Leg(s_evse, 0, 4_000)), 1);
        _world.Submit(B, Plug(s_evse));

        // Half an hour at 22 kW is 11 kWh, which cost 22.00.
        Assert.Equal(440, Break(leg));
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 800)]
    public void An_eMSP_earns_no_penalty_by_blocking_the_EVSE_with_its_own_car(
        bool isOwnCar, long penalty)
    {
        LegId leg = new(_world.Confirm(A, Leg(s_evse, 1, 4_000)), 1);
        Charging.Plug staying = Charging.Plug.Confirmed(_world, isOwnCar ? A : C, s_evse, 0);
        staying.Begin();
        _world.AppendAt(staying.At(minutes: 40));

        Assert.Equal(penalty, Break(leg, BreakReason.Occupied));
    }

    [Theory]
    [InlineData("Asia/Tokyo")]
    [InlineData("America/New_York")]
    public void A_waiting_leg_at_the_end_of_time_is_rejected_before_it_is_priced(string zone)
    {
        OcpiPrice price = new(PriceDimension.Energy, 1_000_000, null, 1);
        OcpiTariff byNight = new(
            Currency.Brl, TaxIncluded.NotApplicable,
            [new OcpiElement([price], new PriceRestrictions(EndTime: new TimeOnly(6, 0)))],
            null, null, LocalClock.Version);
        _world.Submit(B, Site(B) with { TimeZone = zone });
        _world.Submit(B, new PutOcpiTariff(TariffOf(B), byNight));
        _world.Hold(C, Leg(Evse(C), 0));
        TimeWindow last = new(
            Timestamp.Parse("9999-12-31T22:00:00Z"), Timestamp.Parse("9999-12-31T23:55:00Z"));
        LegRequest far = Leg(s_evse, 1) with { Tariff = byNight.Hash(), Window = last };

        Assert.Equal(
            ReasonCode.WindowTooFar,
            Ask(Trip(Leg(Evse(C), 0), far) with { Wait = new WaitRequest(Slot(0).From, []) }));
    }

    [Theory]
    [InlineData(false, 20_000_000)]
    [InlineData(true, 800)]
    public void A_huge_cap_of_edition_2_counts_only_until_the_edition_is_raised(
        bool isRaised, long penalty)
    {
        _world = WithStations(Rules.Default with { Edition = 2 });
        LegId leg = new(_world.Confirm(A, Leg(s_evse, 0, 100_000_000)), 1);
        Rules next = Rules.Default with { Version = 2, Edition = isRaised ? 3 : 2 };
        _world.Submit(A, new SetRules(next));
        _world.Submit(B, new SetRules(next));

        Assert.Equal(penalty, Break(leg));
    }

    [Fact]
    public void A_waiting_choice_with_a_low_cap_is_never_held()
    {
        TripId holder = _world.Hold(C, Leg(s_evse, 0), Leg(s_evse, 1));
        TripId waiting = Assert.IsType<TripWaits>(Assert.Single(
            _world.Submit(A, Waiting(Leg(s_evse, 0), Leg(s_evse, 1, 0))).Effects)).Trip;

        _world.Submit(B, new AcceptLegs([new LegId(holder, 1), new LegId(holder, 2)]));
        _world.Submit(C, new CancelTrip(holder, 2));

        Assert.Equal(TripState.Waiting, _world.State.Trips[waiting].State);
    }

    [Fact]
    public void A_trip_cannot_wait_with_legs_that_could_never_be_booked()
    {
        _world.Hold(C, Leg(s_evse, 0));
        LegRequest taken = Leg(s_evse, 0);
        LegRequest nowhere = taken with { Evse = EvseId.Parse("xx-zzz/none") };

        Assert.Equal(ReasonCode.EvseUnknown, Ask(Waiting(nowhere, taken)));
        Assert.Equal(ReasonCode.EvseUnknown, Ask(Waiting(taken, nowhere)));
        Assert.Equal(
            ReasonCode.TariffChanged, Ask(Waiting(taken with { Tariff = Digest.Of([1]) }, taken)));
        Assert.Equal(ReasonCode.PriceCapWrong, Ask(Waiting(Leg(s_evse, 0, -5), taken)));
        Assert.Equal(
            ReasonCode.PriceCapTooLow,
            Ask(Trip(taken, Leg(s_evse, 2, 0)) with { Wait = new WaitRequest(Slot(0).From, []) }));
        Assert.Null(Ask(Waiting(taken, taken)));
    }

    private static ProposeTrip Waiting(LegRequest first, LegRequest other) =>
        Trip(first) with { Wait = new WaitRequest(Slot(0).From, [[other]]) };

    private static ExtendLeg More(LegId leg, long energyWh, long cap) =>
        new(leg, Slot(1).Until, energyWh, new Money(cap, Currency.Brl));

    private ReasonCode? Ask(Body body) => _world.Submit(A, body).Outcome.Reason?.Code;

    private long Break(LegId leg, BreakReason reason = BreakReason.Faulted)
    {
        LegBreak said = new(leg, s_evse, reason, _world.State.Time);
        Assert.Equal(Outcome.Applied, _world.Submit(B, new BreakLeg(said, null)).Outcome);
        return _world.State.Of(Tables.BrokenLegs)[leg].Penalty.Amount;
    }
}
