using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Bookings;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.Emsp.EmspNode;
using ReservationKind = Tomada.Node.Ocpi.Bookings.ReservationKind;

namespace Tomada.Node.Ocpi.Tests.Emsp;

public class MissedFeeTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_no_show_fee_gets_one_CDR_after_its_trip_has_left_the_state(bool isKnown)
    {
        await using EmspNode node = await StartAsync();
        using BookingsModule bookings = BookingsModule.Create(
            node.Context, node.Module, node.Service, null!, null!, node.ReadHistory);
        LegId leg = await ReserveAsync(node);
        await bookings.NoteMissedFeesAsync(Stop);
        if (isKnown)
        {
            // This stores the session, as when the driver presents a card but does not charge.
            await node.Service.Backends.NoteRetiredAsync(leg, EmspNode.Evse, Stop);
            Assert.Empty(await node.PullAsync("cdrs"));
        }

        // The node sees none of these blocks.
        for (int period = 1; node.Ledger.State.Trips.ContainsKey(leg.Trip); period++)
        {
            Assert.InRange(period, 1, 8);
            node.Wall.Advance(TimeSpan.FromDays(40));
            node.Ledger.Submit(Operator, new PutOcpiTariff(new(Operator, "x"), EmspNode.Tariff));
            node.Ledger.Submit(new ClosePeriod(period));
        }

        await node.Service.Backends.NoteAllAsync(Stop);
        await bookings.NoteMissedFeesAsync(Stop);
        Assert.Empty(await node.PullAsync("cdrs"));

        node.WriteHistory();
        await bookings.NoteMissedFeesAsync(Stop);

        JsonObject fee = Assert.Single(await node.PullAsync("cdrs"));
        Assert.Equal(5.5m, (decimal)fee["total_cost"]!["incl_vat"]!);
        Assert.Equal("B1", (string?)fee["authorization_reference"]);
        Assert.Empty(node.Context.Database.Read(ReservationRows.ListUnsettled));

        // After an upgrade or a crash, a leg whose CDR was sent is unsettled.
        await node.Context.Database.WriteAsync(
            db => db.Execute("UPDATE reservation_legs SET is_settled = 0"));
        await bookings.NoteMissedFeesAsync(Stop);
        Assert.True(JsonNode.DeepEquals(fee, Assert.Single(await node.PullAsync("cdrs"))));
    }

    private static async Task<LegId> ReserveAsync(EmspNode node)
    {
        byte[] secret = new byte[32];
        Timestamp from = Timestamp.Parse("2026-11-23T13:00:00.000Z");
        LegRequest request = new(
            EmspNode.Evse, new(from, from.Plus(TimeSpan.FromMinutes(30))), 5_000,
            EmspNode.Tariff.Hash(), new(2_000, Currency.Brl), LegRequest.HashSecret(secret));
        ProposeTrip trip = new(Digest.Of([7]), PriorityClass.Normal, 60_000, [request]);
        LegId leg = new(new TripId(node.Ledger.Submit(Home, trip).Id.Digest), 1);
        Assert.Null(node.Ledger.Submit(Operator, new AnswerLeg(leg, null)).Why);
        BackendUse app = new("backend", "BR-AAA", "APP", "APP_USER", "br-aaa-c1", Reference: "B1");
        ReservedStop stop =
            new("{}", new(Operator, "site"), request, secret, app, false, leg, null);
        Reservation booking = new(
            "B1", ReservationKind.Booking, BookingStatus.Reserved, stop,
            [new("{}", false, node.Ledger.Now(), RequestStatus.Accepted)]);
        await node.Context.Database.WriteAsync(db => ReservationRows.Put(
            db, new(0, "backend", node.Wall.GetUtcNow(), booking), DateTimeOffset.MaxValue));
        return leg;
    }
}
