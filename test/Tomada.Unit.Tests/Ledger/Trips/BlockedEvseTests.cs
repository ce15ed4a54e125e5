using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>No member can keep an EVSE from others for long without using it.</summary>
public class BlockedEvseTests
{
    private static readonly EvseId s_evse = Evse(B);
    private static readonly Timestamp s_dayLater = Slot(0).From.Plus(TimeSpan.FromHours(24));
    private static readonly TimeSpan s_grid = TimeSpan.FromMinutes(5);

    private LedgerWorld _world = WithStations();

    [Fact]
    public void A_reservation_lasts_at_most_24_hours()
    {
        Assert.Equal(ReasonCode.WindowTooLong, Ask(A, Trip(Until(s_dayLater.Plus(s_grid)))));
        Assert.Null(Ask(A, Trip(Until(s_dayLater))));
    }

    [Fact]
    public void Extensions_do_not_go_beyond_24_hours_either()
    {
        LegId leg = new(_world.Confirm(A, Leg(s_evse, 0)), 1);
        ExtendLeg longest = new(leg, s_dayLater, 20_000, new Money(5_000, Currency.Brl));
        _world.AppendAt(Slot(0).From.Plus(s_grid));

        Assert.Null(Ask(A, longest));
        Assert.Equal(
            ReasonCode.WindowTooLong, Ask(A, longest with { Until = s_dayLater.Plus(s_grid) }));
    }

    [Fact]
    public void The_CPO_frees_the_EVSE_15_minutes_after_a_no_show_without_a_penalty()
    {
        LegId leg = new(_world.Confirm(A, Until(s_dayLater)), 1);
        Timestamp free = Slot(0).From.Plus(TimeSpan.FromMinutes(15));

        Assert.Equal(ReasonCode.NoShowTooEarly, FreeAt(new Timestamp(free.UnixMs - 1), B, leg));
        Assert.Null(FreeAt(free, B, leg));

        Assert.Equal(LegState.Unused, _world.State.Trips[leg.Trip].Legs[0].State);
        Assert.Empty(_world.State.Of(Tables.BrokenLegs));
        Assert.Equal(1, ConductRules.Of(_world.State, A).Unused);
        _world.Confirm(C, Leg(s_evse, 1));
    }

    [Fact]
    public void Nobody_else_frees_it_and_nobody_once_the_car_charges()
    {
        Charging.Plug plug = Charging.Plug.Confirmed(_world, A, s_evse, 0);
        Assert.Equal(ReasonCode.LegOfOther, FreeAt(plug.At(minutes: 16), C, plug.Id.Leg));

        plug.Begin();

        Assert.Equal(ReasonCode.BrokenWhileCharging, FreeAt(plug.At(minutes: 20), B, plug.Id.Leg));
    }

    [Fact]
    public void The_15_minutes_do_not_begin_before_the_trip_could_be_decided()
    {
        _world.AppendAt(Slot(0).From.Plus(TimeSpan.FromMinutes(4)));
        LegId leg = new(_world.Confirm(A, Leg(s_evse, 0)), 1);

        Assert.Equal(
            ReasonCode.NoShowTooEarly,
            FreeAt(Slot(0).From.Plus(TimeSpan.FromMinutes(19)), B, leg));
        Assert.Null(FreeAt(Slot(0).From.Plus(TimeSpan.FromMinutes(20)), B, leg));
    }

    [Fact]
    public void The_no_show_fee_ends_when_the_EVSE_is_freed()
    {
        OcpiTariff byHour = new(
            Currency.Brl,
            TaxIncluded.NotApplicable,
            [
                new OcpiElement(
                    [new OcpiPrice(PriceDimension.Time, 12_000_000, null, 60)],
                    new PriceRestrictions(Reservation: ReservationKind.Reservation)),
            ],
            null,
            null,
            LocalClock.Version);
        _world.Submit(B, new PutOcpiTariff(TariffOf(B), byHour));
        LegId leg = new(_world.Confirm(A, Leg(s_evse, 0) with { Tariff = byHour.Hash() }), 1);

        Assert.Null(FreeAt(Slot(0).From.Plus(TimeSpan.FromMinutes(20)), B, leg));

        Assert.Equal(400, _world.State.Of(Tables.BrokenLegs)[leg].Penalty.Amount);
    }

    [Theory]
    [InlineData(2, null)]
    [InlineData(3, ReasonCode.CreditorLimitExceeded)]
    public void A_credit_limit_of_zero_also_rejects_reservations_that_cost_nothing(
        int edition, ReasonCode? reason)
    {
        _world = WithStations(Rules.Default with { Edition = edition });
        Assert.Null(Ask(B, new SetCreditLimit(A, Currency.Brl, 0)));

        Assert.Equal(reason, Ask(A, Trip(Leg(s_evse, 0, capAmount: 0) with { EnergyWh = 1 })));
    }

    [Fact]
    public void A_removed_eMSP_loses_its_future_reservations_and_nobody_pays()
    {
        TripId confirmed = _world.Confirm(A, Leg(s_evse, 2), Leg(Evse(C), 4));
        TripId other = _world.Confirm(C, Leg(s_evse, 3));
        TripId held = _world.Hold(A, Leg(s_evse, 5));

        Remove(A);

        Assert.Equal(TripState.Canceled, _world.State.Trips[confirmed].State);
        Assert.Equal(TripState.Canceled, _world.State.Trips[held].State);
        Assert.Equal(new LegId(other, 1), Assert.Single(_world.State.Holds.Keys));
        Assert.Empty(_world.State.Accounts);
    }

    [Fact]
    public void Reservations_at_a_removed_CPO_break_without_a_penalty_and_can_be_replaced()
    {
        TripId trip = _world.Confirm(A, Leg(s_evse, 2), Leg(Evse(C), 4));

        Remove(B);

        Assert.Equal(
            [LegState.Broken, LegState.Confirmed],
            _world.State.Trips[trip].Legs.Select(leg => leg.State));
        Assert.Empty(_world.State.Accounts);
        Assert.Null(Ask(A, Trip(Leg(Evse(C), 2)) with { Replaces = trip, ReplacedLeg = 1 }));
    }

    [Fact]
    public void A_CPO_that_leaves_by_itself_still_owes_its_reservations()
    {
        TripId trip = _world.Confirm(A, Leg(s_evse, 2));

        _world.Leave(B);
        _world.Drain();

        Assert.Equal(TripState.Confirmed, _world.State.Trips[trip].State);
    }

    [Fact]
    public void Many_reservations_of_a_removed_member_end_over_several_blocks()
    {
        _world.SubmitAll(A, Enumerable.Range(0, 300).Select(slot => Trip(Leg(s_evse, slot))));

        Assert.InRange(Remove(A), 2, 20);

        Assert.All(_world.State.Trips.Values, trip => Assert.Equal(TripState.Canceled, trip.State));
    }

    [Fact]
    public void A_member_that_was_removed_in_edition_2_loses_them_when_the_edition_is_raised()
    {
        _world = WithStations(Rules.Default with { Edition = 2 });
        TripId trip = _world.Confirm(A, Leg(s_evse, 2));
        Remove(A);
        _world.Submit(B, new SetRules(Rules.Default with { Version = 2, Edition = 3 }));
        _world.Submit(C, new SetRules(Rules.Default with { Version = 2, Edition = 3 }));
        Assert.Equal(TripState.Confirmed, _world.State.Trips[trip].State);

        _world.Append();

        Assert.Equal(TripState.Canceled, _world.State.Trips[trip].State);
    }

    [Fact]
    public void A_former_members_EVSEs_and_locations_leave_the_state_after_30_days()
    {
        _world.Leave(B);
        Timestamp due = new(_world.State.Time.UnixMs + LedgerLimits.FormerEvsesStayMs);
        _world.AppendAt(new Timestamp(due.UnixMs - 1));
        Assert.False(_world.State.Evses[s_evse].IsWithdrawn);

        _world.AppendAt(due);
        _world.Append();

        Assert.Equal([A, A, C, C], _world.State.Evses.Keys.Select(evse => evse.Company));
        Assert.DoesNotContain(Location(B), _world.State.Locations.Keys);
    }

    private static LegRequest Until(Timestamp until) =>
        Leg(s_evse, 0) with { Window = Slot(0) with { Until = until } };

    private ReasonCode? Ask(CompanyId sender, Body body) =>
        _world.Submit(sender, body).Outcome.Reason?.Code;

    private ReasonCode? FreeAt(Timestamp time, CompanyId sender, LegId leg)
    {
        BreakLeg free = new(new LegBreak(leg, s_evse, BreakReason.NotUsed, time), null);
        AppliedBlock block = _world.AppendAt(
            time, _world.Transaction(sender, free, 1, _world.State.Height, time));
        return Assert.Single(block.Entries.OfType<TransactionEntry>()).Outcome.Reason?.Code;
    }

    /// <summary>Votes a member out; returns how many blocks its reservations took to end.</summary>
    private int Remove(CompanyId company)
    {
        MemberChange.Remove change = new(company, "blocks EVSEs");
        CompanyId[] others = [.. Companies.Where(each => each != company)];
        _world.Append([.. others.Select(
            each => _world.Transaction(each, new ProposeMember(change)))]);
        Ready ready = new(change.Id, _world.State.Height, _world.State.Tip, _world.State.Time);
        _world.Append([.. others.Select(each => _world.Transaction(each, ready))]);
        Assert.DoesNotContain(company, _world.State.Members.Keys);
        return _world.Drain();
    }
}
