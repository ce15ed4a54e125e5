using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Handlers.Plans;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Devices.Tests;

/// <summary>A node's plans for a journey whose only EVSE is at its start.</summary>
public sealed class PlanRequestTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.C);
    private static readonly MessageId s_id = new(Guid.Empty);

    private readonly LedgerWorld _ledger = LedgerWorld.WithStations();
    private readonly RoutePlanning _planning = new(new LocationRoads(ShortJourney.Roads()));

    public PlanRequestTests()
    {
        foreach (EvseId other in _ledger.State.Evses.Keys.Where(each => each != s_evse))
        {
            _ledger.Submit(other.Company, Offer(Availability.Inoperative) with { Evse = other });
        }
    }

    private static PlanRequest Journey =>
        new("here", "there", 300, CarClient.DescribeVehicle(ShortJourney.Vehicle));

    private static PlanRequest Unreserved => Journey with { AllowUnreserved = true };

    private PlanWorld World => new(
        _ledger.State, _ledger.State.Time, LedgerWorld.A,
        ImmutableSortedDictionary<EvseId, EvseStatus>.Empty)
    {
        AdHocLimits = new(),
    };

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_EVSE_without_reservations_is_planned_and_checked_by_request(bool isPaused)
    {
        Assert.Null(StopOf(Unreserved, World)!.Keeps);
        Submit(isPaused
            ? Offer(Availability.Available) with { Reservable = false }
            : LedgerWorld.Plug(s_evse) with { Keeps = ReservationGuarantee.None });
        Assert.Null(StopOf(Journey, World));
        StopBody stop = StopOf(Unreserved, World)!;
        Assert.Equal("NONE", stop.Keeps);

        CheckRequest check = new(
            Unreserved, [new(stop.Evse, stop.Window, stop.EnergyWh, stop.DepartureSocPermille)]);
        Assert.True(_planning.Check(s_id, check, World).TryRead(out CheckReply? rest, out _));
        Assert.Null(rest.Problem);

        Submit(Offer(Availability.OutOfOrder));
        Assert.Null(StopOf(Unreserved, World));
    }

    [Fact]
    public void An_unreserved_stop_needs_an_eMSP_that_pays_for_it()
    {
        Submit(Offer(Availability.Available) with { Reservable = false });
        Assert.NotNull(StopOf(Unreserved, World));
        PlanWorld[] unpaid =
        [
            World with { AdHocLimits = new(Currencies: [Currency.Eur]) },
            World with { AdHocLimits = new(KwhPriceMax: [new Money(1, Currency.Brl)]) },
            World with { Retail = new("Low", [new(Currency.Brl, null, null, 1, 0, 0, 0, 1)]) },
        ];
        Assert.All(unpaid, world => Assert.Null(StopOf(Unreserved, world)));
    }

    [Fact]
    public void An_unreserved_stop_needs_a_CPO_that_gives_the_eMSP_credit()
    {
        Submit(Offer(Availability.Available) with { Reservable = false });
        Submit(new SetCreditLimit(LedgerWorld.A, Currency.Brl, 0));
        Assert.Null(StopOf(Unreserved, World));
        Assert.NotNull(StopOf(Unreserved, World with { Self = LedgerWorld.B }));
    }

    [Fact]
    public void An_unreserved_stop_needs_limits_that_last_until_its_end()
    {
        Submit(Offer(Availability.Available) with { Reservable = false });
        StopBody stop = StopOf(Unreserved, World)!;
        Money half = stop.Price with { Amount = stop.Price.Amount / 2 };

        Assert.Null(StopOf(Unreserved, World with { AdHocLimits = new(CostMax: [half]) }));
        Assert.Null(StopOf(Unreserved, World with { AdHocLimits = new(stop.EnergyWh / 2) }));
        Submit(new SetCreditLimit(LedgerWorld.A, Currency.Brl, half.Amount));
        Assert.Null(StopOf(Unreserved, World));
        Submit(new SetCreditLimit(LedgerWorld.A, Currency.Brl, stop.Price.Amount * 10));
        Assert.NotNull(StopOf(Unreserved, World));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_unreserved_stop_needs_an_eMSP_that_pays_every_price_of_its_station(bool isOwn)
    {
        TariffId dear = TariffId.Parse($"{LedgerWorld.C}/dear");
        Submit(new PutTariff(dear, new(
            Currency.Brl, [new([new PriceComponent(TariffDimension.Energy, 9_000_000, 1)])])));
        Submit(LedgerWorld.Plug(EvseId.Parse($"{LedgerWorld.C}/other")) with
        {
            StationKey = isOwn ? LedgerWorld.StationKey(s_evse) : new(Digest.Of([1])),
            Tariff = dear,
        });
        Submit(Offer(Availability.Available) with { Reservable = false });

        PlanWorld world = World with { AdHocLimits = new(KwhPriceMax: [new(500, Currency.Brl)]) };

        Assert.Equal(isOwn, StopOf(Unreserved, world) is null);
    }

    [Fact]
    public void An_unreserved_stop_keeps_clear_of_a_reservation_and_its_lead_time()
    {
        LegRequest other = LedgerWorld.Leg(s_evse, 4);
        _ledger.Confirm(LedgerWorld.B, other);
        Submit(Offer(Availability.Available) with { Reservable = false });
        TimeWindow taken = other.Window with
        {
            From = new(other.Window.From.UnixMs - _ledger.State.Rules.LeadMs),
        };
        for (int minutes = -120; minutes < 30; minutes += 5)
        {
            Timestamp departure = taken.From.Plus(TimeSpan.FromMinutes(minutes));
            Assert.False(
                StopOf(Unreserved with { Departure = departure }, World)?.Window.Overlaps(taken)
                    == true);
        }
    }

    [Fact]
    public void A_trip_in_the_second_currency_has_a_plan()
    {
        Tariff inEuros = LedgerWorld.Price with { Currency = Currency.Eur };
        Submit(new PutTariff(LedgerWorld.TariffOf(LedgerWorld.C), inEuros));
        Assert.Equal(Currency.Eur, StopOf(Journey, World)?.Price.Currency);
    }

    [Fact]
    public void A_trip_without_a_stop_needs_no_EVSE()
    {
        PlanWorld empty = World with { State = LedgerWorld.Empty().State };
        Assert.True(_planning.Plan(s_id, Unreserved with { StartSocPermille = 900 }, empty).Ok);
    }

    [Fact]
    public void A_departure_beyond_the_limit_is_rejected_by_its_name()
    {
        Timestamp latest = World.Now.Plus(TripPlanLimits.DepartureAheadMax);
        Assert.NotNull(StopOf(Journey with { Departure = latest }, World));
        Reply reply =
            _planning.Plan(s_id, Journey with { Departure = new(latest.UnixMs + 1) }, World);
        Assert.Equal(ReplyCode.Invalid, reply.Code);
        Assert.StartsWith("body.departure: ", reply.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void A_running_search_does_not_hold_up_another_request()
    {
        bool isAnswered = false;
        _planning.Plan(s_id, Journey, World, new PlanBudget(() =>
        {
            Thread other = new(() => isAnswered = _planning.Plan(s_id, Journey, World).Ok);
            other.Start();
            Assert.True(other.Join(TimeSpan.FromMinutes(1)));
        }));
        Assert.True(isAnswered);
    }

    private SetEvseAvailability Offer(Availability availability) =>
        new(s_evse, availability, _ledger.State.Time.Plus(TimeSpan.FromDays(1)));

    private void Submit(Body body) =>
        Assert.Equal(Outcome.Applied, _ledger.Submit(LedgerWorld.C, body).Outcome);

    private StopBody? StopOf(PlanRequest request, PlanWorld world) =>
        _planning.Plan(s_id, request, world) is { Ok: true } reply
        && reply.TryRead(out PlanReply? found, out _)
            ? found.Plans[0].Stops.Single()
            : null;
}
