using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Devices.Tests;

/// <summary>What the planner is told of the others' EVSEs.</summary>
public sealed class PlanWorldTests
{
    [Fact]
    public void Who_is_a_member_no_more_is_not_planned_with_though_its_offers_still_run()
    {
        LedgerWorld ledger = LedgerWorld.WithStations();
        PlanWorld before = Look(ledger);
        EvseId evse = LedgerWorld.Evse(LedgerWorld.C);
        Assert.Equal(Outlook.Good, before.View().Outlook(evse));

        MemberChange remove = new MemberChange.Remove(LedgerWorld.C, "silent for a week");
        CompanyId[] others = [LedgerWorld.A, LedgerWorld.B];
        foreach (CompanyId each in others)
        {
            ledger.Submit(each, new ProposeMember(remove));
        }

        foreach (CompanyId each in others)
        {
            ledger.Append(ledger.Transaction(each, new Ready(
                remove.Id, ledger.State.Height, ledger.State.Tip, ledger.State.Time)));
        }

        PlanWorld after = Look(ledger);
        Assert.True(after.State.Evses[evse].IsOffered(after.Now));
        Assert.Equal(Outlook.Unusable, after.View().Outlook(evse));
        Assert.Equal(Outlook.Good, after.View().Outlook(LedgerWorld.Evse(LedgerWorld.B)));
    }

    [Fact]
    public void A_closed_site_is_kept_clear_of()
    {
        LedgerWorld ledger = LedgerWorld.WithStations();
        EvseId evse = LedgerWorld.Evse(LedgerWorld.C);
        Assert.Empty(Look(ledger).View().Busy(evse));

        PutLocation site = ledger.State.Locations[ledger.State.Evses[evse].Published.Location];
        Timestamp opens = ledger.State.Time.Plus(TimeSpan.FromHours(3));
        ledger.Submit(LedgerWorld.C, site with
        {
            Hours = new OpenHours(
                [], [new TimeWindow(opens, opens.Plus(TimeSpan.FromDays(60)))], []),
        });
        PlanWorld closed = Look(ledger);
        Assert.Equal([new TimeWindow(closed.Now, opens)], closed.View().Busy(evse));
    }

    [Fact]
    public void A_plug_with_a_price_of_its_own_is_planned_and_reserved_at_that_price()
    {
        LedgerWorld ledger = LedgerWorld.WithStations();
        EvseId evse = LedgerWorld.Evse(LedgerWorld.C);
        TariffId cheap = new(LedgerWorld.C, "ac");
        ledger.Submit(LedgerWorld.C, new PutTariff(cheap, new Tariff(
            Currency.Brl,
            [new TariffElement([new PriceComponent(TariffDimension.Energy, 500_000, 1)])])));
        Connector slow = new(2, ConnectorStandard.Iec62196T2, PowerType.Ac3Phase, 22_000, cheap);
        PutEvse published = LedgerWorld.Plug(evse);
        ledger.Submit(
            LedgerWorld.C, published with { Connectors = [.. published.Connectors, slow] });

        PlannerView view = Look(ledger).View();
        TimeWindow window = LedgerWorld.Slot(4);
        Money dear = PriceOf(published.Connectors[0]);
        Assert.Equal(view.Price(evse, 10_000, window), dear);
        Assert.Equal(new Money(500, Currency.Brl), PriceOf(slow));
        Assert.Equal(0, view.PriceFloorPerKwh(evse));

        LegBody asked = new(evse, window, 10_000);
        Assert.Null(Pin(asked).Connector);
        Assert.Null(Pin(asked with { Connector = 1 }).Connector);
        LegRequest own = Pin(asked with { Connector = 2 });
        Assert.Equal((2, ledger.State.TariffHashes[cheap]), (own.Connector, own.Tariff));
        Assert.Equal(
            Outcome.Applied, ledger.Submit(LedgerWorld.A, LedgerWorld.Trip(own)).Outcome);
        Assert.Equal(
            ReplyCode.NotFound,
            ReservationMaking.Refuse(
                ledger.State, new ReserveRequest([asked with { Connector = 3 }]))?.Code);

        Money PriceOf(Connector plug) => view.PriceAtPlug!(
            evse,
            new PlannerConnector(plug.Standard, plug.PowerType, plug.MaxPowerW),
            10_000,
            window)!.Value;

        LegRequest Pin(LegBody leg) => ReservationMaking.Pin(ledger.State, leg, new byte[32]);
    }

    private static PlanWorld Look(LedgerWorld ledger) => new(
        ledger.State,
        ledger.State.Time,
        LedgerWorld.A,
        ImmutableSortedDictionary<EvseId, DeviceApi.EvseStatus>.Empty);
}
