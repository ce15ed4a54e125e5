using System.Collections.Immutable;
using Microsoft.Extensions.Time.Testing;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Handlers.Trips;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>Later times for a driver who is running late, on the real ledger rules.</summary>
public class ReportedDelayTests
{
    private static readonly Timestamp s_noon = Timestamp.Parse("2026-11-23T12:00:00Z");
    private static readonly CompanyId s_home = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_cpo = CompanyId.Parse("br-bbb");

    [Fact]
    public void The_ledger_accepts_every_change_and_no_change_takes_usable_time_away()
    {
        HashSet<StopAction> seen = [];
        for (int seed = 0; seed < 60; seed++)
        {
            using LocalLedger ledger = Draw(new Random(seed), out Trip trip, out Timestamp arrival);
            Assert.True(Ask(ledger, trip, arrival).TryRead(out LateReply? offer, out _));
            foreach (StopChangeBody change in offer.Changes!.Value)
            {
                seen.Add(change.Action);
                Apply(ledger, trip, change);
            }

            TimeWindow old = trip.Legs[0].Request.Window;
            TimeWindow first =
                offer.Changes is [{ Leg.Number: 1, To: { } to }, ..] ? to.Window : old;
            Timestamp there = arrival > ledger.Now() ? arrival : ledger.Now();
            bool wasUsable = there.Plus(TimeSpan.FromMinutes(3)) < old.Until;
            Assert.True(!wasUsable || first.From <= there.Plus(TimeSpan.FromMinutes(5)), $"{seed}");

            // 5 kWh take five minutes at these EVSEs.
            TimeSpan usable = first.Until.Since(first.From > there ? first.From : there);
            Assert.True(usable.TotalMinutes >= 5 || offer.Problem?.Stop == 0, $"{seed}");
        }

        Assert.Equal([StopAction.Extend, StopAction.Move], seen.Order());
    }

    [Fact]
    public void The_ledger_accepts_the_one_request_of_a_client_that_knows_no_changes()
    {
        HashSet<string> seen = [];
        for (int seed = 0; seed < 60; seed++)
        {
            seen.Add(CheckOneRequest(new Random(seed)));
        }

        Assert.Superset(new HashSet<string>(["extended", "moved"]), seen);
    }

    [Theory]
    [InlineData(10)]
    [InlineData(30)]
    public void A_driver_does_not_wait_behind_their_own_reservation(int delay)
    {
        using LocalLedger ledger = Open(evses: 1);
        Trip trip = Reserve(ledger, [Stop(0, 120, 55), Stop(0, 270, 55)])!;

        Assert.True(Ask(ledger, trip, At(120 + delay)).TryRead(out LateReply? offer, out _));

        Assert.Empty(offer.Moves);
        Assert.Equal(
            [Stop(0, 120, 55 + delay), Stop(0, 270, 55 + delay)],
            offer.Changes!.Value.Select(each => each.To));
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

        Reserve(ledger, [Stop(0, 40, 20)]);
        Assert.True(Ask(ledger, trip, At(45)).TryRead(out LateReply? offer, out _));
        Assert.Equal(
            [(At(60), 3_000L), (At(350), 0L)],
            offer.Moves.Select(each => (each.Leg.Window.From, each.Fee.Amount)));

        Reserve(ledger, [Stop(0, 330, 180)]);
        Assert.Equal("NO_LATER_TIME", Ask(ledger, trip, At(45)).Reason);

        // The lead time begins before the CPO has to confirm.
        trip = Reserve(ledger, [Stop(0, 600, 30)])!;
        Reserve(ledger, [Stop(0, 630, 10)]);
        ledger.Pass(At(600).Since(ledger.Now())
            - TimeSpan.FromMilliseconds(Rules.Default.LeadMs + (Rules.Default.DecisionMaxMs / 2)));
        Assert.True(Ask(ledger, trip, At(660)).TryRead(out offer, out _));
        Assert.Equal(3_000, Assert.Single(offer.Moves).Fee.Amount);
    }

    [Theory]
    [InlineData(70, 60, 105)]
    [InlineData(75, 60, 105)]
    [InlineData(90, 60, 120)]
    [InlineData(120, 115, 150)]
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

    private static LocalLedger Draw(Random random, out Trip trip, out Timestamp arrival)
    {
        int evses = random.Next(1, 3);
        LocalLedger ledger = Open(evses);
        trip = Reserve(
            ledger, [.. Enumerable.Range(0, random.Next(1, 4)).Select(i => Any(30 + (120 * i)))])!;
        for (int others = random.Next(5); others > 0; others--)
        {
            Reserve(ledger, [Any(5 * random.Next(6, 80))]);
        }

        ledger.Pass(TimeSpan.FromMinutes(random.Next(60)));
        arrival = At(random.Next(31, random.Next(2) == 0 ? 46 : 100));
        return ledger;

        LegBody Any(int minute) => Stop(random.Next(evses), minute, 5 * random.Next(3, 13));
    }

    private static void Apply(LocalLedger ledger, Trip trip, StopChangeBody change)
    {
        LegBody to = change.To!;
        if (change.Action == StopAction.Extend)
        {
            ExtendLeg more = new(change.Leg, to.Window.Until, to.EnergyWh, change.PriceCap!.Value);
            Assert.Equal(Outcome.Applied, ledger.Submit(more).Outcome);
            return;
        }

        Trip moved = Reserve(ledger, [to], trip.Id, change.Leg.Number)!;
        Assert.Equal(moved.Id, ledger.State.FindLeg(change.Leg)!.ReplacedBy);
        Assert.Equal(change.PriceCap, moved.Legs[0].Request.PriceCap);
    }

    private static string CheckOneRequest(Random random)
    {
        using LocalLedger ledger = Draw(random, out Trip trip, out Timestamp arrival);
        Reply reply = Ask(ledger, trip, arrival);
        if (!reply.TryRead(out LateReply? offer, out _) || !reply.Ok)
        {
            Assert.Equal("NO_LATER_TIME", reply.Reason);
            return "taken";
        }

        if (offer.Extension is { } longer)
        {
            Assert.True(longer.Window.Until >= arrival.Plus(TimeSpan.FromMinutes(5)));
            ExtendLeg more = new(longer.Leg, longer.Window.Until, longer.EnergyWh, longer.PriceCap);
            Assert.True(longer.Window == trip.Legs[0].Request.Window
                || ledger.Submit(more).Outcome == Outcome.Applied);
            return "extended";
        }

        LegBody[] moved = [.. offer.Moves.Select(each => each.Leg)];
        Assert.Equal(trip.Legs.Length, moved.Length);
        Assert.All(
            moved.Zip(trip.Legs, (leg, old) => leg.Window.Length - old.Request.Window.Length),
            longer => Assert.True(longer >= TimeSpan.Zero));
        TripId by = Reserve(ledger, moved, trip.Id)!.Id;
        Assert.All(ledger.State.Trips[trip.Id].Legs, each => Assert.Equal(by, each.ReplacedBy));
        return "moved";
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
        LocalLedger ledger, Trip trip, Timestamp arrival, long? stayMs = null)
    {
        ImmutableArray<LegId> legs = [.. trip.Legs.Select(leg => new LegId(trip.Id, leg.Number))];
        PlanWorld world = new(
            ledger.State, ledger.Now(), s_home, ImmutableSortedDictionary<EvseId, EvseStatus>.Empty)
        {
            OwnLegs = legs.ToImmutableDictionary(id => id, _ => (PinnedPlan?)null),
        };
        return ReportedDelay.Answer(default, new LateRequest(legs, arrival, stayMs), world);
    }

    private static Trip? Reserve(
        LocalLedger ledger, LegBody[] legs, TripId? replaces = null, int? leg = null)
    {
        TripId id = new(ledger.Submit(new ProposeTrip(
            Digest.Of([7]), PriorityClass.Normal, 60_000,
            [.. legs.Select(each => ReservationMaking.Pin(ledger.State, each, new byte[32]))],
            replaces, ReplacedLeg: leg)).Id.Digest);
        for (int number = 1; number <= legs.Length; number++)
        {
            ledger.Submit(s_cpo, new AnswerLeg(new(id, number), null));
        }

        return ledger.State.Trips.GetValueOrDefault(id);
    }
}
