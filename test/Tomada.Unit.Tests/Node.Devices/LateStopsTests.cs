using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Handlers.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>Later times for a driver who is running late, on the real ledger rules.</summary>
public class LateStopsTests
{
    private static readonly Timestamp s_noon = Timestamp.Parse("2026-11-23T12:00:00Z");
    private static readonly CompanyId s_home = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_cpo = CompanyId.Parse("br-bbb");

    [Fact]
    public void The_ledger_accepts_every_offer_and_no_stop_or_drive_gets_shorter()
    {
        HashSet<string> seen = [];
        for (int seed = 0; seed < 40; seed++)
        {
            seen.Add(CheckOffer(new Random(seed)));
        }

        Assert.Superset(new HashSet<string>(["extended", "moved"]), seen);
    }

    [Fact]
    public void Only_a_stop_in_its_lead_time_has_a_fee_and_one_taken_stop_moves_none()
    {
        using LocalLedger ledger = Open(evses: 1);
        OcpiElement noShow = new(
            [new(PriceDimension.Flat, 30_000_000, null, 1)],
            new PriceRestrictions { Reservation = ReservationKind.ReservationExpires });
        OcpiTariff tariff =
            new(Currency.Brl, TaxIncluded.Yes, [noShow], null, null, ZoneData.Newest);
        ledger.Submit(s_cpo, new PutOcpiTariff(new(s_cpo, "day"), tariff));
        Trip trip = Reserve(ledger, [Stop(0, 10, 30), Stop(0, 300, 30)])!;

        Assert.True(Ask(ledger, trip, At(25)).TryRead(out LateReply? offer, out _));
        Assert.Equal(
            [(At(40), 3_000L), (At(330), 0L)],
            offer.Moves.Select(each => (each.Leg.Window.From, each.Fee.Amount)));

        Reserve(ledger, [Stop(0, 330, 180)]);
        Assert.Equal("NO_LATER_TIME", Ask(ledger, trip, At(25)).Reason);

        // The lead time begins before the CPO has to confirm.
        trip = Reserve(ledger, [Stop(0, 600, 30)])!;
        ledger.Pass(At(600).Since(ledger.Now())
            - TimeSpan.FromMilliseconds(Rules.Default.LeadMs + (Rules.Default.DecisionMaxMs / 2)));
        Assert.True(Ask(ledger, trip, At(660)).TryRead(out offer, out _));
        Assert.Equal(3_000, Assert.Single(offer.Moves).Fee.Amount);
    }

    [Theory]
    [InlineData(70, 60, 105)]
    [InlineData(75, 60, 105)]
    [InlineData(90, 105, 135)]
    [InlineData(120, 120, 150)]
    public void A_second_delay_does_not_count_the_first_again(int arrival, int from, int until)
    {
        using LocalLedger ledger = Open(evses: 1);
        Trip extended = Reserve(ledger, [Stop(0, 60, 45)])!;

        Reply reply = Ask(ledger, extended, At(arrival), stayMs: 30 * 60_000);

        Assert.True(reply.TryRead(out LateReply? offer, out _));
        Assert.Equal(
            new TimeWindow(At(from), At(until)),
            offer.Extension?.Window ?? offer.Moves[0].Leg.Window);
    }

    [Theory]
    [InlineData(0, 75, true)]
    [InlineData(0, 76, false)]
    [InlineData(76, 75, false)]
    public void A_stop_moves_if_the_CPO_could_free_it_before_the_arrival(
        int now, int arrival, bool isExtended)
    {
        using LocalLedger ledger = Open(evses: 2);
        Trip trip = Reserve(ledger, [Stop(0, 60, 60)])!;
        ledger.Pass(TimeSpan.FromMinutes(now));

        Assert.True(Ask(ledger, trip, At(arrival)).TryRead(out LateReply? offer, out _));
        Assert.Equal((isExtended, isExtended), (offer.Extension is not null, offer.Moves.IsEmpty));
    }

    private static string CheckOffer(Random random)
    {
        int evses = random.Next(1, 3);
        using LocalLedger ledger = Open(evses);
        LegBody[] old =
            [.. Enumerable.Range(0, random.Next(1, 4)).Select(i => Any(30 + (120 * i)))];
        Trip trip = Reserve(ledger, old)!;
        for (int others = random.Next(5); others > 0; others--)
        {
            Reserve(ledger, [Any(5 * random.Next(6, 80))]);
        }

        ledger.Pass(TimeSpan.FromMinutes(random.Next(60)));
        Timestamp arrival = At(random.Next(31, random.Next(2) == 0 ? 46 : 100));
        Reply reply = Ask(ledger, trip, arrival);
        if (!reply.TryRead(out LateReply? offer, out _))
        {
            Assert.Equal("NO_LATER_TIME", reply.Reason);
            return "taken";
        }

        if (offer.Extension is { } longer)
        {
            Assert.True(longer.Window.Until >= arrival.Plus(Assert.Single(old).Window.Length));
            Assert.True(arrival <= NoShowRules.FreeFrom(trip, trip.Legs[0]));
            ExtendLeg more = new(longer.Leg, longer.Window.Until, longer.EnergyWh, longer.PriceCap);
            Assert.Equal(Outcome.Applied, ledger.Submit(more).Outcome);
            return "extended";
        }

        LegBody[] moved = [.. offer.Moves.Select(each => each.Leg)];
        TimeSpan[] delays = [.. moved.Zip(old, (x, y) => x.Window.From.Since(y.Window.From))];
        Assert.True(moved[0].Window.From >= arrival);
        Assert.Equal(delays.Order(), delays);
        Assert.Equal(old.Select(x => x.Window.Length), moved.Select(x => x.Window.Length));
        TripId by = Reserve(ledger, moved, trip.Id)!.Id;
        Assert.All(ledger.State.Trips[trip.Id].Legs, each => Assert.Equal(by, each.ReplacedBy));
        return "moved";

        LegBody Any(int minute) => Stop(random.Next(evses), minute, 5 * random.Next(3, 13));
    }

    private static Timestamp At(int minute) => s_noon.Plus(TimeSpan.FromMinutes(minute));

    private static LegBody Stop(int evse, int minute, int minutes) =>
        new(new(s_cpo, $"dc-{evse}"), new(At(minute), At(minute + minutes)), 5_000);

    private static LocalLedger Open(int evses)
    {
        LocalLedger ledger =
            new(s_home, Rules.Default, new FakeTimeProvider(s_noon.ToDateTimeOffset()), s_cpo);
        for (byte i = 0; i < evses; i++)
        {
            ledger.Offer(new(s_cpo, $"dc-{i}"), new PublicKey(Digest.Of([9, i])), At(1_440));
        }

        return ledger;
    }

    private static Reply Ask(
        LocalLedger ledger, Trip trip, Timestamp arrival, long? stayMs = null) =>
        new LateStops(ledger.State, ledger.Now(), null).Postpone(
            default, [.. trip.Legs.Select(x => new HeldStop(trip, x, null))], arrival, stayMs);

    private static Trip? Reserve(LocalLedger ledger, LegBody[] legs, TripId? replaces = null)
    {
        TripId id = new(ledger.Submit(new ProposeTrip(
            Digest.Of([7]), PriorityClass.Normal, 60_000,
            [.. legs.Select(each => ReservationMaking.Pin(ledger.State, each, new byte[32]))],
            replaces)).Id.Digest);
        for (int number = 1; number <= legs.Length; number++)
        {
            ledger.Submit(s_cpo, new AnswerLeg(new(id, number), null));
        }

        return ledger.State.Trips.GetValueOrDefault(id);
    }
}
