using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Charging;

/// <summary>Sessions that fail right after their start.</summary>
public class FailedAttemptTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);

    // A no-show costs 3.00. A session costs 1.00, plus 2.00 per kWh.
    private static readonly OcpiTariff s_tariff = new(
        Currency.Brl,
        TaxIncluded.NotApplicable,
        [
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Flat, 3_000_000, null, 1)],
                new PriceRestrictions { Reservation = ReservationKind.ReservationExpires }),
            new OcpiElement(
            [
                new OcpiPrice(PriceDimension.Flat, 1_000_000, null, 1),
                new OcpiPrice(PriceDimension.Energy, 2_000_000, null, 1),
            ]),
        ],
        null,
        null,
        ZoneData.First);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();
    private readonly Plug _plug;

    public FailedAttemptTests()
    {
        _world.Submit(
            LedgerWorld.B, new PutOcpiTariff(LedgerWorld.TariffOf(LedgerWorld.B), s_tariff));
        TripId trip = _world.Confirm(
            LedgerWorld.A, LedgerWorld.Leg(s_evse, 1) with { Tariff = s_tariff.Hash() });
        _plug = Plug.Of(_world, new LegId(trip, 1), s_evse, 1);
        _world.AppendAt(_plug.At(minutes: 30));
    }

    private Leg Leg => _world.State.Trips[_plug.Id.Leg.Trip].Legs[0];

    [Fact]
    public void The_second_attempt_has_the_only_CDR_and_pays_the_flat_fee_once()
    {
        Assert.Equal([new AttemptFailed(_plug.Id)], Fail(_plug, 1, 2, energyWh: 99).Effects);
        Assert.Equal(LegState.Confirmed, Leg.State);

        Plug second = _plug.Again(1);
        Assert.Equal(ReasonCode.AttemptWrong, _plug.Begin().Outcome.Reason!.Code);
        Assert.Equal(ReasonCode.PlugWasInUse, second.Begin().Outcome.Reason!.Code);
        Assert.True(second.Begin(second.Start with { At = second.At(3) }).Outcome.IsApplied);
        Assert.True(second.End(1, second.At(20), 5_000).Outcome.IsApplied);

        Cdr cdr = Assert.Single(_world.State.Cdrs.Values);
        Assert.Equal((second.Id, 5_000, 1_100), (cdr.Session, cdr.EnergyWh, cdr.Total.Amount));
        Assert.Equal(LegState.Fulfilled, Leg.State);
    }

    [Theory]
    [InlineData(1, 11, 99, true)]
    [InlineData(1, 2, 100, false)]
    [InlineData(1, 12, 0, false)]
    [InlineData(25, 30, 0, false)]
    public void A_session_past_a_limit_is_billed(int from, int until, long energyWh, bool isFree)
    {
        Fail(_plug, from, until, energyWh);
        Assert.Equal(isFree ? LegState.Confirmed : LegState.Fulfilled, Leg.State);
        Assert.Equal(isFree, _world.State.Cdrs.IsEmpty);
    }

    [Fact]
    public void The_fourth_attempt_uses_up_the_reservation()
    {
        Plug plug = _plug;
        for (int minute = 1; minute <= 3; minute++, plug = plug.Again(1))
        {
            Fail(plug, minute, minute + 1);
            Assert.Equal(LegState.Confirmed, Leg.State);
        }

        Fail(plug, 5, 6);
        Assert.Equal(LegState.Fulfilled, Leg.State);
        Assert.Equal(100, plug.Cdr.Total.Amount);
    }

    [Theory]
    [InlineData(EndReason.Driver, 300)]
    [InlineData(EndReason.Fault, 0)]
    public void Only_a_fault_of_the_station_waives_the_no_show_fee(EndReason reason, long fee)
    {
        Fail(_plug, 1, 2, reason: reason);
        Fail(_plug.Again(1), 3, 4);
        _world.AppendAt(new Timestamp(_plug.Window.Until.UnixMs + Rules.Default.SessionGraceMs));

        Assert.Equal(LegState.Unused, Leg.State);
        Assert.Equal(fee, _world.State.Of(Tables.BrokenLegs).Values.Sum(x => x.Penalty.Amount));
    }

    [Fact]
    public void A_station_that_does_not_keep_the_reservation_ends_it()
    {
        _plug.Begin();
        _world.Submit(LedgerWorld.B, _plug.Failure(_plug.At(2), 0) with { FailedAttempt = null });
        Assert.Equal(LegState.Fulfilled, Leg.State);
    }

    [Fact]
    public void Earlier_editions_cannot_read_a_failed_attempt()
    {
        EndSession failure = _plug.Failure(_plug.At(2), 0);
        Assert.False(new Edition(2).Reads(failure));
        Assert.True(new Edition(2).Reads(failure with { FailedAttempt = null }));
    }

    private TransactionEntry Fail(
        Plug plug, int from, int until, long energyWh = 0, EndReason reason = EndReason.Driver)
    {
        Assert.Equal(Outcome.Applied, plug.Begin(plug.Start with { At = plug.At(from) }).Outcome);
        TransactionEntry ended =
            _world.Submit(plug.Owner, plug.Failure(plug.At(until), energyWh, reason));
        Assert.Equal(Outcome.Applied, ended.Outcome);
        return ended;
    }
}
