using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Backends;

/// <summary>EVSEs without a station key, and the start of their reserved sessions.</summary>
public class UseLegTests
{
    private readonly LedgerWorld _world = WithStations();

    [Fact]
    public void Edition_2_reads_none_of_it()
    {
        LegId leg = new(new TripId(Digest.Zero), 1);
        Body[] bodies =
        [
            Plug(Evse(B)) with { Keeps = ReservationGuarantee.Locked },
            new UseLeg(leg, Secret(1), Start),
            new ReportLeg(
                new SessionId(leg, 1), [new(Start, Activity.Parking, 0)], Start,
                ChargeWitness.Backend),
            new MoveLeg(leg, Evse(B)),
        ];

        Assert.All(bodies, body => Assert.Equal(
            (false, true), (new Edition(2).Reads(body), new Edition(3).Reads(body))));
    }

    [Fact]
    public void No_station_key_is_encoded_as_zeros_which_every_edition_reads()
    {
        PutEvse none = Plug(Evse(B)) with { StationKey = null };
        PutEvse zeros = new(
            none.Evse, none.Location, new PublicKey(Digest.Zero), none.Connectors, none.Tariff);

        Assert.Equal(none, zeros);
        Assert.Equal(none, none with { StationKey = PutEvse.NoKey });
        Assert.Equal(Body.Codec.Encode(Plug(Evse(B))).Length, Body.Codec.Encode(none).Length);
        Assert.True(((PutEvse)Body.Codec.Decode(Body.Codec.Encode(none))).IsAtBackend);
        Assert.True(new Edition(1).Reads(none));
    }

    [Theory]
    [InlineData(2, null)]
    [InlineData(3, ReasonCode.NotByStation)]
    public void A_key_of_zeros_verifies_signatures_only_before_edition_3(
        int edition, ReasonCode? reason)
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = edition });
        Charging.Plug station = Charging.Plug.Confirmed(world, A, Evse(B), 1);
        world.Apply(B, Plug(Evse(B)) with { StationKey = PutEvse.NoKey });

        Assert.Equal(reason, station.Begin(key: PutEvse.NoKey).Outcome.Reason?.Code);
    }

    [Fact]
    public void An_EVSE_that_keeps_nothing_takes_no_trip_and_no_waiting_trip()
    {
        _world.Apply(B, BackendLeg.Published with { Keeps = ReservationGuarantee.None });
        ProposeTrip trip = Trip(Leg(Evse(B), 1));

        Assert.Equal(ReasonCode.EvseTakesNoReservations, _world.ReasonOf(A, trip));
        Assert.Equal(
            ReasonCode.EvseTakesNoReservations,
            _world.ReasonOf(A, trip with { Wait = new WaitRequest(Slot(1).From, []) }));
        Assert.True(_world.State.Evses[Evse(B)].IsInService(_world.State.Time));
    }

    [Fact]
    public void A_waiting_trip_is_served_only_once_its_EVSE_keeps_reservations_again()
    {
        BackendLeg first = new(_world);
        _world.Apply(C, Trip(Leg(Evse(B), 1)) with { Wait = new WaitRequest(Slot(1).From, []) });
        _world.Apply(B, BackendLeg.Published with { Keeps = ReservationGuarantee.None });
        _world.Apply(A, new CancelTrip(first.Id.Trip));
        Assert.Equal(TripState.Waiting, Waiting().State);

        _world.Append(_world.Transaction(B, BackendLeg.Published));

        Assert.Equal(TripState.Held, Waiting().State);

        Trip Waiting() => _world.State.Trips.Values.Single(each => each.Home == C);
    }

    [Fact]
    public void A_used_leg_is_charging_and_can_be_neither_broken_nor_used_again()
    {
        BackendLeg leg = new BackendLeg(_world).UseAt(20);

        Assert.Equal(LegState.Charging, leg.Now.State);
        Assert.Equal(leg.At(1), _world.State.Sessions[leg.Session].Start.At);
        Assert.Equal(ReasonCode.BrokenWhileCharging, Break(leg, BreakReason.NotUsed));
        Assert.Equal(ReasonCode.BrokenWhileCharging, Break(leg, BreakReason.Faulted));
        Assert.Equal(ReasonCode.SessionOfLegNotConfirmed, _world.ReasonOf(B, leg.Use));
    }

    [Fact]
    public void Only_the_CPO_can_use_a_leg_with_its_secret_and_in_its_time()
    {
        BackendLeg leg = new(_world);
        Timestamp earliest = new(leg.At(0).UnixMs - _world.State.Rules.LeadMs);
        Assert.Equal(ReasonCode.TimeAhead, _world.ReasonOf(B, leg.Use));
        _world.AppendAt(leg.At(40));

        Assert.Equal(ReasonCode.SessionAtOther, _world.ReasonOf(C, leg.Use));
        Assert.Equal(
            ReasonCode.SessionWithoutLeg,
            _world.ReasonOf(B, leg.Use with { Leg = new LegId(leg.Id.Trip, 2) }));
        Assert.Equal(
            ReasonCode.SecretWrong, _world.ReasonOf(B, leg.Use with { Secret = Secret(9) }));
        Assert.All([new Timestamp(earliest.UnixMs - 1), leg.At(30)], at => Assert.Equal(
            ReasonCode.StartOutsideWindow, _world.ReasonOf(B, leg.Use with { At = at })));
        Assert.Null(LegReports.Check(_world.State, leg.Use with { At = earliest }, leg.At(41)));
        _world.Apply(B, leg.Use with { At = earliest });
    }

    [Fact]
    public void A_start_that_arrives_after_the_no_show_deadline_is_rejected()
    {
        BackendLeg leg = new(_world);
        Timestamp lapse = new(leg.At(30).UnixMs + _world.State.Rules.SessionGraceMs);
        Assert.Null(LegReports.Check(_world.State, leg.Use, new Timestamp(lapse.UnixMs - 1)));
        Assert.Equal(
            ReasonCode.UsedTooLate, LegReports.Check(_world.State, leg.Use, lapse)?.Reason?.Code);

        _world.AppendAt(lapse);

        Assert.Equal(ReasonCode.UsedTooLate, _world.ReasonOf(B, leg.Use));
    }

    [Fact]
    public void Signed_and_reported_sessions_do_not_mix()
    {
        BackendLeg leg = new(_world);
        _world.AppendAt(leg.At(25));
        Charging.Plug station = Charging.Plug.Of(_world, leg.Id, Evse(B), 1);
        Assert.Equal(ReasonCode.NotByStation, station.Begin().Outcome.Reason?.Code);
        _world.Apply(B, Plug(Evse(B)));
        Assert.Equal(ReasonCode.SessionOfStation, _world.ReasonOf(B, leg.Use));

        _world.Apply(B, BackendLeg.Published);
        _world.Apply(B, leg.Use);
        _world.Apply(B, Plug(Evse(B)));

        Assert.Equal(
            ReasonCode.NotByStation, station.End(1, leg.At(21), 1_000).Outcome.Reason?.Code);
        _world.Apply(B, leg.Report());
    }

    [Fact]
    public void A_signed_session_can_be_neither_reported_nor_revoked()
    {
        SessionId signed = Charging.Plug.Charged(_world, A, Evse(B), 1).Id;
        ReportLeg report = new(
            signed, [new(Slot(1).From, Activity.Charging, 1)], _world.State.Time,
            ChargeWitness.Backend);

        Assert.Equal(ReasonCode.SessionOfStation, _world.ReasonOf(B, report));
        Assert.Equal(ReasonCode.NoReport, _world.ReasonOf(B, new RevokeCharge(signed)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_eMSP_earns_no_penalty_while_its_own_car_blocks_the_EVSE(bool isSameEmsp)
    {
        BackendLeg staying = new(_world, slot: 1);
        BackendLeg next = new(_world, slot: 2, isSameEmsp ? A : C);
        staying.UseAt(40);

        Assert.Null(Break(next, BreakReason.Occupied));

        Assert.Equal(isSameEmsp, _world.State.Of(Tables.BrokenLegs)[next.Id].Penalty.Amount == 0);
    }

    private ReasonCode? Break(BackendLeg leg, BreakReason reason) => _world.ReasonOf(
        B, new BreakLeg(new LegBreak(leg.Id, Evse(B), reason, _world.State.Time), null));
}
