using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Stations;

public class WithdrawTests
{
    private static readonly EvseId s_first = LedgerWorld.Evse(LedgerWorld.B);
    private static readonly EvseId s_second = LedgerWorld.Evse(LedgerWorld.B, 2);
    private static readonly TimeSpan s_stays =
        TimeSpan.FromMilliseconds(LedgerLimits.EndedStaysMs, 0);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void A_withdrawn_evse_leaves_and_its_site_with_the_last_one()
    {
        Withdraw(s_first);
        _world.Append();
        Assert.False(_world.State.Evses.ContainsKey(s_first));
        Assert.True(_world.State.Locations.ContainsKey(LedgerWorld.Location(LedgerWorld.B)));

        Withdraw(s_second);
        _world.Append();
        Assert.False(_world.State.Locations.ContainsKey(LedgerWorld.Location(LedgerWorld.B)));
        Snapshots.AssertComesBack(_world);
    }

    [Fact]
    public void Bookings_stand_and_the_evse_stays_as_long_as_a_trip_names_it()
    {
        TripId trip = _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_first, 0));
        Withdraw(s_first);
        _world.Append();
        Assert.True(_world.State.Evses[s_first].IsWithdrawn);
        Assert.Equal(TripState.Confirmed, _world.State.Trips[trip].State);
        Assert.Equal(
            OutcomeCode.NotAvailable,
            _world.Submit(LedgerWorld.A, LedgerWorld.Trip(LedgerWorld.Leg(s_first, 1)))
                .Outcome.Code);
        Assert.Equal(
            ReasonCode.EvseWithdrawn,
            _world.Submit(LedgerWorld.B, new SetEvseAvailability(
                s_first, Availability.Available, _world.State.Time.Plus(TimeSpan.FromDays(1))))
                .Outcome.Reason?.Code);
        Snapshots.AssertComesBack(_world);

        _world.AppendAt(LedgerWorld.Slot(0).Until.Plus(s_stays + TimeSpan.FromDays(1)));
        _world.Append();
        _world.Append();
        Assert.Empty(_world.State.Trips);
        Assert.False(_world.State.Evses.ContainsKey(s_first));
    }

    [Fact]
    public void Publishing_it_again_brings_it_back()
    {
        _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_first, 0));
        Withdraw(s_first);
        Assert.True(_world.Submit(LedgerWorld.B, LedgerWorld.Plug(s_first)).Outcome.IsApplied);
        _world.Append();
        Assert.False(_world.State.Evses[s_first].IsWithdrawn);
        Snapshots.AssertComesBack(_world);
    }

    [Fact]
    public void Only_its_owner_withdraws_an_evse() => Assert.Equal(
        ReasonCode.NotOwn,
        _world.Submit(LedgerWorld.A, new WithdrawEvse(s_first)).Outcome.Reason?.Code);

    [Fact]
    public void A_price_list_leaves_once_no_evse_has_it_and_what_was_agreed_by_it_stands()
    {
        TariffId tariff = LedgerWorld.TariffOf(LedgerWorld.B);
        TripId trip = _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_first, 0));
        Assert.Equal(ReasonCode.TariffInUse, WithdrawPrices(tariff).Reason?.Code);

        TariffId night = TariffId.Parse($"{LedgerWorld.B}/night");
        _world.Submit(LedgerWorld.B, new PutTariff(night, LedgerWorld.Price));
        _world.Submit(LedgerWorld.B, LedgerWorld.Plug(s_second) with { Tariff = night });
        PutEvse first = LedgerWorld.Plug(s_first);
        _world.Submit(LedgerWorld.B, first with
        {
            Tariff = night,
            Connectors = [first.Connectors[0] with { Tariff = tariff }],
        });
        Assert.Equal(ReasonCode.TariffInUse, WithdrawPrices(tariff).Reason?.Code);
        Snapshots.AssertComesBack(_world);

        _world.Submit(LedgerWorld.B, first with { Tariff = night });
        Assert.Equal(Outcome.Applied, WithdrawPrices(tariff));
        _world.Append();
        Assert.False(_world.State.TariffHashes.ContainsKey(tariff));
        Assert.Contains(_world.State.Trips[trip].Legs[0].Request.Tariff, _world.State.Tariffs.Keys);
        Assert.Equal(ReasonCode.NotPublished, WithdrawPrices(tariff).Reason?.Code);
        Snapshots.AssertComesBack(_world);
    }

    [Fact]
    public void A_price_list_may_leave_after_the_last_evse_that_had_it()
    {
        TariffId tariff = LedgerWorld.TariffOf(LedgerWorld.B);
        Withdraw(s_first);
        Withdraw(s_second);
        _world.Append();
        Assert.Equal(Outcome.Applied, WithdrawPrices(tariff));
        _world.Append();
        Assert.DoesNotContain(tariff, _world.State.TariffHashes.Keys);
        Snapshots.AssertComesBack(_world);
    }

    [Fact]
    public void A_site_without_an_evse_can_be_withdrawn_and_no_other()
    {
        PutLocation built = LedgerWorld.Site(LedgerWorld.B);
        PutLocation planned =
            built with { Location = LocationId.Parse($"{LedgerWorld.B}/planned") };
        _world.Submit(LedgerWorld.B, planned);
        Assert.Equal(Outcome.Applied, WithdrawSite(LedgerWorld.B, planned));
        Assert.False(_world.State.Locations.ContainsKey(planned.Location));
        Assert.Equal(ReasonCode.NotPublished, WithdrawSite(LedgerWorld.B, planned).Reason?.Code);
        Assert.Equal(ReasonCode.SiteInUse, WithdrawSite(LedgerWorld.B, built).Reason?.Code);
        Assert.Equal(ReasonCode.NotOwn, WithdrawSite(LedgerWorld.A, built).Reason?.Code);
        Snapshots.AssertComesBack(_world);
    }

    private Outcome WithdrawSite(CompanyId sender, PutLocation site) =>
        _world.Submit(sender, new WithdrawLocation(site.Location)).Outcome;

    [Fact]
    public void Only_its_owner_withdraws_a_price_list() => Assert.Equal(
        ReasonCode.NotOwn,
        _world.Submit(LedgerWorld.A, new WithdrawTariff(LedgerWorld.TariffOf(LedgerWorld.B)))
            .Outcome.Reason?.Code);

    private Outcome WithdrawPrices(TariffId tariff) =>
        _world.Submit(tariff.Company, new WithdrawTariff(tariff)).Outcome;

    private void Withdraw(EvseId evse) =>
        Assert.Equal(Outcome.Applied, _world.Submit(evse.Company, new WithdrawEvse(evse)).Outcome);
}
