using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Tests.Cpo;

/// <summary>A no-show fee does not depend on when a station reports the holder's session.</summary>
public class LateHolderTests
{
    private static readonly OcpiTariff s_withFee = new(
        Currency.Brl,
        TaxIncluded.NotApplicable,
        [
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Flat, 3_000_000, null, 1)],
                new PriceRestrictions { Reservation = ReservationKind.ReservationExpires }),
            new OcpiElement([new OcpiPrice(PriceDimension.Energy, 2_000_000, null, 1)]),
        ],
        null,
        null,
        LocalClock.Version);

    [Theory]
    [InlineData(CpoWorld.Card, 5, 2_000, true)]
    [InlineData(CpoWorld.Card, -12, 2_000, true)]
    [InlineData(CpoWorld.Card, -40, 2_000, false)]
    [InlineData(CpoWorld.Card, 31, 2_000, false)]
    [InlineData(CpoWorld.Card, 5, 0, false)]
    [InlineData(CpoWorld.OwnCard, 5, 2_000, false)]
    public async Task A_session_at_an_offline_neighbor_waives_the_fee(
        string card, int minute, long energyWh, bool isCredited)
    {
        await using CpoWorld world = new();
        EvseId reserved = EvseId.Parse("br-aaa/dc-2");
        world.Ledger.Offer(
            reserved, new(Digest.Of([8])), world.Ledger.Now().Plus(TimeSpan.FromDays(5)));
        world.Ledger.Submit(new PutOcpiTariff(new(CpoWorld.Owner, "day"), s_withFee));
        (LegId leg, Timestamp from) =
            world.Ledger.Reserve(CpoWorld.Home, reserved, new byte[32], cap: 2_000);
        world.Pass(TimeSpan.FromHours(27));
        world.Ledger.Submit(new CancelTrip(leg.Trip));
        Assert.Equal(300, Fee().Penalty.Amount);

        // The first credit reaches no block.
        int credits = 0;
        world.Fail = body =>
            body is CreditCdr && ++credits == 1 ? new Submission(default, null, "no quorum") : null;
        Timestamp start = from.Plus(TimeSpan.FromMinutes(minute));
        ReportRequest report =
            world.Begin((await world.TapAsync(card, start)).Reply!.Authorization);
        await world.FinishAsync(report with
        {
            StartedAt = start,
            Readings = [new(start.Plus(TimeSpan.FromMinutes(10)), energyWh)],
        });

        Assert.Equal(isCredited, Fee().State == PenaltyState.Credited);

        BrokenLeg Fee() => world.Ledger.State.Of(Tables.BrokenLegs)[leg];
    }
}
