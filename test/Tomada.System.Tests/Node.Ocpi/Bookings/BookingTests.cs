using Tomada.Ledger;
using Tomada.Node.Ocpi.Bookings;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.Bookings.BookingNode;

namespace Tomada.Node.Ocpi.Tests.Bookings;

public class BookingTests
{
    [Fact]
    public async Task A_booking_is_widened_to_the_grid_and_made_once()
    {
        await using BookingNode node = await StartAsync();

        (JsonNode booking, LegId leg) = await node.BookAsync(Request("b1", 1, 62, 88));
        JsonNode again = await node.PostAsync(Request("b1", 1, 62, 88));

        Assert.Equal("RESERVED ACCEPTED", StatusesOf(booking));
        Assert.Equal($"{TimeOf(60)} {TimeOf(90)}", PeriodOf(booking));
        Assert.Equal(30m, (decimal)booking["energy_kwh"]!);
        Assert.Equal(60m, (decimal)booking["price_cap"]!["incl_vat"]!);
        Assert.Equal(booking.ToJsonString(), again.ToJsonString());
        Assert.Equal(leg, Assert.Single(node.Calendar).Leg);
        Assert.Equal("ref-b1", node.Module.FindLeg(leg)!.Backend!.Reference);
    }

    [Fact]
    public async Task Only_the_newest_rejected_bookings_are_kept()
    {
        await using BookingNode node = await StartAsync();
        await node.BookAsync(Request("kept", 1, 60, 90));
        Task<JsonNode> reply = node.PostAsync(Request("oldest", 2, 60, 90));
        await node.AnswerAsync(RefusalReason.Occupied);
        await reply;
        ReservationRow rejected = Find("oldest")! with { Number = 0 };
        await node.Context.Database.WriteAsync(db =>
        {
            for (int i = 0; i < BookingLimits.RejectedMax; i++)
            {
                ReservationRows.Put(
                    db, rejected with { Value = rejected.Value with { Id = $"r{i}" } },
                    Noon.AddDays(1));
            }
        });

        await node.BookAsync(Request("new", 2, 60, 90));

        Assert.Null(Find("oldest"));
        Assert.NotNull(Find("r0"));
        Assert.NotNull(Find("kept"));

        ReservationRow? Find(string id) => node.Context.Database.Read(db => ReservationRows.Find(
            db, node.Partner.Name, Node.Ocpi.Bookings.ReservationKind.Booking, id));
    }

    [Fact]
    public async Task A_slow_decision_is_pending_and_fails_when_the_CPO_never_responds()
    {
        await using BookingNode node = await StartAsync();
        Task<JsonNode> reply = node.PostAsync(Request("b1", 1, 60, 90));
        await node.WaitForHoldAsync();
        await Eventually.UntilAsync(() =>
        {
            node.Clock.Advance(BookingLimits.DecisionWait);
            return reply.IsCompleted;
        });
        Assert.Equal("PENDING PENDING", StatusesOf(await reply));

        PassWithBlock(node, TimeSpan.FromMinutes(2));

        Assert.Equal("FAILED FAILED", StatusesOf(await node.WaitAsync("FAILED")));
    }

    [Fact]
    public async Task A_rejection_by_the_CPO_names_its_stop_and_rejects_the_whole_trip()
    {
        await using BookingNode node = await StartAsync();
        JsonObject trip = Trip(Request("s1", 1, 60, 90), Request("s2", 2, 120, 150));
        Task<OcpiReply> reply = node.CallAsync("tomada-trips/trips", trip);
        LegId first = await node.AnswerAsync();

        node.Submit(new AnswerLeg(new LegId(first.Trip, 2), RefusalReason.Occupied));

        JsonNode result = (await reply).Data!;
        Assert.Equal("REJECTED s2", $"{result["status"]} {result["rejected_request_id"]}");
        Assert.Equal(
            ["REJECTED DECLINED", "REJECTED DECLINED"],
            result["bookings"]!.AsArray().Select(each => StatusesOf(each!)));
        Assert.Equal(
            result.ToJsonString(),
            (await node.CallAsync("tomada-trips/trips", trip)).Data!.ToJsonString());
        Assert.Equal(
            "trip_id is already used for other booking requests",
            (await node.CallAsync("tomada-trips/trips", Trip(Request("s3", 1, 60, 90)))).Message);
        Assert.Single(node.Ledger.Applied.OfType<ProposeTrip>());
    }

    [Fact]
    public async Task A_later_end_extends_the_leg_and_another_start_replaces_it()
    {
        await using BookingNode node = await StartAsync();
        (_, LegId first) = await node.BookAsync(Request("b1", 1, 60, 90));

        JsonNode longer = await node.PostAsync(Request("b1", 1, 60, 120));
        Assert.Equal($"{TimeOf(60)} {TimeOf(120)}", PeriodOf(longer));
        Assert.Equal(first, Assert.Single(node.Calendar).Leg);

        (JsonNode later, LegId second) = await node.BookAsync(Request("b1", 2, 90, 120));
        Assert.Equal("RESERVED ACCEPTED ACCEPTED ACCEPTED", StatusesOf(later));
        Assert.Equal("BRBBB-dc-2", (string?)later["booking_option"]!["evse_uid"]);
        Assert.Equal(second, Assert.Single(node.Calendar).Leg);

        // A fee for the replaced leg would still need its token.
        Assert.NotNull(node.Module.FindLeg(first));
    }

    [Fact]
    public async Task A_change_that_is_impossible_leaves_the_booking_as_it_was()
    {
        await using BookingNode node = await StartAsync();
        (_, LegId leg) = await node.BookAsync(Request("b1", 1, 60, 90));
        await node.BookAsync(Request("b2", 1, 100, 130));

        await AssertDeclinedAsync(node.PostAsync(Request("b1", 1, 60, 110)), "already reserved");
        await AssertDeclinedAsync(node.PostAsync(Request("b1", 1, 110, 140)), "already reserved");
        await AssertDeclinedAsync(node.PostAsync(Request("b1", 1, 60, 80)), "shortened");
        await AssertDeclinedAsync(node.PostAsync(Request("b1", 1, 70, 95)), "overlaps");
        Task<JsonNode> elsewhere = node.PostAsync(Request("b1", 2, 60, 90));
        await node.AnswerAsync(RefusalReason.Faulted);
        await AssertDeclinedAsync(elsewhere, "not available");
        Assert.Equal(LegState.Confirmed, node.LegOf(leg).State);

        static async Task AssertDeclinedAsync(Task<JsonNode> reply, string why)
        {
            JsonNode booking = await reply;
            Assert.Matches("^RESERVED ACCEPTED( DECLINED)+$", StatusesOf(booking));
            Assert.Equal($"{TimeOf(60)} {TimeOf(90)}", PeriodOf(booking));
            Assert.Contains(why, (string)booking["status_message"]!, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_moved_leg_updates_its_booking_and_stays_moved_when_the_token_changes()
    {
        await using BookingNode node = await StartAsync();
        (_, LegId leg) = await node.BookAsync(Request("b1", 1, 60, 90));
        string driver = node.Module.FindLeg(leg)!.Driver;

        node.Submit(new MoveLeg(leg, EvseOf(3)));
        await node.WaitAsync(x => (string?)x["booking_option"]!["evse_uid"] == "BRBBB-dc-3");
        JsonObject change = Request("b1", 1, 60, 90);
        change["tokens"] = new JsonArray(Token("04DDEEFF", "BR-AAA-C2"));
        JsonNode booking = await node.PostAsync(change);

        Assert.Equal("RESERVED ACCEPTED ACCEPTED", StatusesOf(booking));
        Assert.Equal("04DDEEFF", (string?)booking["booking_tokens"]![0]!["uid"]);
        Assert.Equal("BRBBB-dc-3", (string?)booking["booking_option"]!["evse_uid"]);
        Assert.NotEqual(driver, node.Module.FindLeg(leg)!.Driver);
    }

    [Theory]
    [InlineData(60, LegState.Canceled)]
    [InlineData(10, LegState.Confirmed)]
    public async Task A_cancellation_is_accepted_in_time_and_late(int start, LegState state)
    {
        await using BookingNode node = await StartAsync();
        (_, LegId leg) = await node.BookAsync(Request("b1", 1, start, 90));

        JsonNode booking = await node.PostAsync(Canceled(Request("b1", 1, start, 90)));

        Assert.Equal("CANCELED ACCEPTED ACCEPTED", StatusesOf(booking));
        Assert.Equal("TRAFFIC EMSP", CancellationOf(booking));
        Assert.Equal(state, node.LegOf(leg).State);
        Assert.Equal(state == LegState.Confirmed, node.LegOf(leg).GivenUpAt is not null);
    }

    [Fact]
    public async Task A_booking_ends_as_its_leg_does_even_while_the_node_is_down()
    {
        await using BookingNode node = await StartAsync();
        (_, LegId used) = await node.BookAsync(Request("used", 1, 0, 60));
        (_, LegId broken) = await node.BookAsync(Request("broken", 2, 0, 60));
        (_, LegId missed) = await node.BookAsync(Request("missed", 3, 0, 60));
        byte[] secret = node.Module.FindLeg(used)!.Secret;

        await node.RestartAsync(() =>
        {
            node.Clock.Advance(TimeSpan.FromMinutes(20));
            Timestamp now = node.Ledger.Now();
            node.Submit(new UseLeg(used, secret, now));
            node.Submit(new BreakLeg(new(broken, EvseOf(2), BreakReason.Occupied, now), null));
            node.Submit(new BreakLeg(new(missed, EvseOf(3), BreakReason.NotUsed, now), null));
        });

        await node.WaitAsync("FULFILLED");
        JsonNode all = (await node.CallAsync("bookings")).Data!;
        Assert.Equal("FULL CPO", CancellationOf(all[1]!));
        Assert.Equal("NO_SHOW ACCEPTED", StatusesOf(all[2]!));
        Assert.Equal(
            "FULFILLED ACCEPTED DECLINED",
            StatusesOf(await node.PostAsync(Canceled(Request("used", 1, 0, 60)))));
    }

    [Theory]
    [InlineData(true, "RESERVED ACCEPTED")]
    [InlineData(false, "FAILED FAILED")]
    public async Task A_restart_during_the_proposal_neither_loses_nor_doubles_a_booking(
        bool reachesLedger, string statuses)
    {
        await using BookingNode node = await StartAsync();
        TaskCompletionSource<Body> sent = new(TaskCreationOptions.RunContinuationsAsynchronously);
        node.Ledger.Delay = body =>
            sent.TrySetResult(body) ? new TaskCompletionSource().Task : Task.CompletedTask;
        _ = node.CallAsync("bookings", Request("b1", 1, 60, 90));
        Body proposal = await sent.Task.WaitAsync(Eventually.Timeout, OcpiWorld.Stop);

        await node.RestartAsync(() =>
        {
            if (reachesLedger)
            {
                LegId leg = new(new TripId(node.Ledger.Submit(proposal).Id.Digest), 1);
                node.Submit(new AnswerLeg(leg, null));
            }

            node.Clock.Advance(TimeSpan.FromMinutes(1));
        });
        await node.WaitAsync(booking =>
        {
            node.Clock.Advance(TimeSpan.FromSeconds(30));
            return StatusesOf(booking) != "PENDING PENDING";
        });

        Assert.Equal(statuses, StatusesOf(await node.PostAsync(Request("b1", 1, 60, 90))));
        Assert.Equal(reachesLedger ? 1 : 0, node.Calendar.Count());
    }

    [Theory]
    [InlineData(false, true, "RESERVED ACCEPTED")]
    [InlineData(true, true, "REJECTED DECLINED")]
    [InlineData(false, false, "FAILED FAILED")]
    public async Task After_a_restart_a_booking_gets_the_outcome_of_its_first_proposal(
        bool isWithdrawn, bool isStored, string statuses)
    {
        await using BookingNode node = await StartAsync();
        TaskCompletionSource sent = new(TaskCreationOptions.RunContinuationsAsynchronously);
        node.Ledger.Delay =
            _ => sent.TrySetResult() ? new TaskCompletionSource().Task : Task.CompletedTask;
        _ = node.CallAsync("bookings", Request("b1", 1, 60, 90));
        await sent.Task.WaitAsync(Eventually.Timeout, OcpiWorld.Stop);
        ReservationRow row = node.Context.Database.Read(db => ReservationRows.Find(db, 1))!;

        // Version 1.4.0 stored no transaction.
        ReservationRow old = row with { Value = row.Value with { Transaction = null } };
        node.Context.Database.Write(
            db => ReservationRows.Put(db, isStored ? row : old, Noon.AddDays(1)));
        await node.RestartAsync(() =>
        {
            if (isWithdrawn)
            {
                node.Submit(new WithdrawEvse(EvseOf(1)));
                node.Ledger.Submit(row.Value.Transaction!);
            }
        });
        await (isStored && !isWithdrawn ? node.AnswerAsync() : Task.CompletedTask);

        JsonNode booking = await node.WaitAsync(each =>
        {
            node.Clock.Advance(TimeSpan.FromSeconds(isStored ? 0 : 30));
            return StatusesOf(each) != "PENDING PENDING";
        });
        Assert.Equal(statuses, StatusesOf(booking));
    }

    [Fact]
    public async Task A_booking_whose_trip_left_the_state_during_an_outage_does_not_stay_pending()
    {
        await using BookingNode node = await StartAsync();
        TaskCompletionSource sent = new(TaskCreationOptions.RunContinuationsAsynchronously);
        node.Ledger.Delay =
            _ => sent.TrySetResult() ? new TaskCompletionSource().Task : Task.CompletedTask;
        _ = node.CallAsync("bookings", Request("b1", 1, 60, 90));
        await sent.Task.WaitAsync(Eventually.Timeout, OcpiWorld.Stop);
        ReservationRow row = node.Context.Database.Read(db => ReservationRows.Find(db, 1))!;

        await node.RestartAsync(() =>
        {
            TripId trip = new(node.Ledger.Submit(row.Value.Transaction!).Id.Digest);
            for (int day = 0; day < 20 && node.Ledger.State.Trips.ContainsKey(trip); day++)
            {
                node.Clock.Advance(TimeSpan.FromDays(1));
                node.Ledger.Submit(new CancelTrip(new TripId(Digest.Zero)));
            }

            Assert.DoesNotContain(trip, node.Ledger.State.Trips.Keys);
        });

        await node.WaitAsync(each => StatusesOf(each) != "PENDING PENDING");
    }

    [Fact]
    public async Task A_booking_in_a_missing_batch_gets_its_end_when_the_batch_arrives()
    {
        await using BookingNode node =
            await StartAsync(Rules.Default with { ArchiveThreshold = 0 });
        (_, LegId leg) = await node.BookAsync(Request("missed", 1, 0, 60));

        await node.RestartAsync(() =>
        {
            node.Clock.Advance(TimeSpan.FromMinutes(20));
            node.Submit(
                new BreakLeg(new(leg, EvseOf(1), BreakReason.NotUsed, node.Ledger.Now()), null));
            node.Clock.Advance(TimeSpan.FromDays(2));
            node.Ledger.Submit(new CancelTrip(leg.Trip));
        });
        await Eventually.UntilAsync(() => node.History.WantedBatches.Reader.Count > 0);
        node.History.Fill(node.Ledger.Blocks[^1].Retired.Batch!);

        JsonNode booking = await node.WaitAsync(each =>
        {
            node.Clock.Advance(TimeSpan.FromSeconds(30));
            return StatusesOf(each) != "RESERVED ACCEPTED";
        });
        Assert.Equal("NO_SHOW ACCEPTED", StatusesOf(booking));
    }

    [Fact]
    public async Task A_cancellation_survives_a_restart()
    {
        await using BookingNode node = await StartAsync();
        await node.BookAsync(Request("b1", 1, 60, 90));
        TaskCompletionSource sent = new(TaskCreationOptions.RunContinuationsAsynchronously);
        node.Ledger.Delay =
            _ => sent.TrySetResult() ? new TaskCompletionSource().Task : Task.CompletedTask;
        _ = node.CallAsync("bookings", Canceled(Request("b1", 1, 60, 90)));
        await sent.Task.WaitAsync(Eventually.Timeout, OcpiWorld.Stop);

        await node.RestartAsync();

        await node.WaitAsync("CANCELED");
        Assert.Empty(node.Calendar);
    }

    [Fact]
    public async Task Removing_a_connection_cancels_its_bookings_and_erases_their_tokens()
    {
        await using BookingNode node = await StartAsync();
        (_, LegId leg) = await node.BookAsync(Request("b1", 1, 60, 90));
        Assert.NotNull(node.Module.WhyNotRemove(node.Partner));

        await node.Module.RemoveAsync(node.Partner, OcpiWorld.Stop);

        Assert.Empty(node.Calendar);
        Assert.Null(node.Module.FindLeg(leg));
    }

    [Fact]
    public async Task An_invalid_request_names_its_field_and_stores_nothing()
    {
        await using BookingNode node = await StartAsync();
        (string Field, JsonNode? Value, string Error)[] cases =
        [
            ("booking_location_id", "BRBBB-nothing", "2003 booking_location_id is unknown"),
            ("location_id", "BRBBB-other", "2001 location_id must be"),
            ("tokens", new JsonArray(), "2001 tokens must have at least"),
            ("tokens", new JsonArray(Token("A", "C1"), Token("B", "C2")), "2001 tokens must all"),
            ("energy_kwh", 0, "2001 energy_kwh must be"),
            ("booking_option", new JsonObject { ["connector_id"] = "2" }, "2001 booking_option.c"),
            ("period", Period(-60, -30), "2001 period.end_date_time must be further"),
            ("period", Period(60, 30), "2001 period.end_date_time must be after"),
            ("period", Period(3e9, 3e9 + 30), "2001 period.end_date_time must not be after"),
            ("period", Period(60, 20_000), "2001 period.end_date_time must not be after"),
            ("canceled", new JsonObject(), "2001 request_id names no booking"),
            ("note", new string('x', BookingLimits.RequestBytesMax), "2001 The body must have"),
        ];
        foreach ((string field, JsonNode? value, string error) in cases)
        {
            JsonObject request = Request("b1", 1, 60, 90);
            request[field] = value;
            OcpiReply reply = await node.CallAsync("bookings", request);
            Assert.StartsWith(
                error, $"{reply.StatusCode} {reply.Message}", StringComparison.Ordinal);
        }

        OcpiReply twice = await node.CallAsync(
            "tomada-trips/trips", Trip(Request("s", 1, 60, 90), Request("S", 2, 120, 150)));
        Assert.Equal("booking_requests[1].request_id is already used", twice.Message);
        await node.SetAsync(OcpiSettings.LeaveOut, "br-bbb");
        Assert.Equal(2003, (await node.CallAsync("bookings", Request("b", 1, 60, 90))).StatusCode);
        Assert.Equal(0, (await node.CallAsync("bookings")).Total);
        Assert.Equal(0, (await node.CallAsync("bookings/booking_locations")).Total);

        static JsonNode Period(double from, double until) =>
            Request("", 1, from, until)["period"]!.DeepClone();
    }

    [Fact]
    public async Task Calendars_show_the_free_time_and_change_with_the_ledger()
    {
        await using BookingNode node = await StartAsync();
        OcpiReply page = await node.CallAsync("bookings/booking_locations?limit=2");
        OcpiReply rest =
            await node.CallAsync($"bookings/booking_locations?cursor={page.NextCursor}");
        Assert.Equal(3, page.Total);
        Assert.Equal("BRBBB-dc-3", (string?)Assert.Single(rest.Data!.AsArray())!["id"]);

        node.Clock.Advance(TimeSpan.FromMinutes(1));
        await node.BookAsync(Request("b1", 1, 60, 90));
        node.Submit(new WithdrawEvse(EvseOf(2)));
        string changed = $"bookings/booking_locations?date_from={TimeOf(1)}"
            + $"&timeslot_to={TimeOf(180)}";
        await Eventually.UntilAsync(async () => (await node.CallAsync(changed)).Total == 2);

        JsonNode locations = (await node.CallAsync(changed)).Data!;
        Assert.Equal(
            [$"{TimeOf(0)} {TimeOf(60)}", $"{TimeOf(90)} {TimeOf(180)}"],
            locations[0]!["calendars"]![0]!["available_timeslots"]!.AsArray()
                .Select(each => $"{each!["start_date_time"]} {each["end_date_time"]}"));
        Assert.Null(locations[1]!["calendars"]);
        Assert.Equal(
            404, (await node.CallAsync("bookings/booking_locations/brbbb-dc-2/1")).HttpStatus);
    }

    [Fact]
    public async Task With_a_fast_clock_a_period_that_is_sent_back_does_not_grow()
    {
        await using BookingNode node = await StartAsync(Rules.Default with { ClockFactor = 70 });
        (JsonNode booking, LegId leg) = await node.BookAsync(Request("b1", 1, 1.05, 2.05));
        JsonObject same = Request("b2", 2, 0, 0);
        same["period"] = booking["period"]!.DeepClone();

        (_, LegId other) = await node.BookAsync(same);

        Assert.Equal(TimeSpan.FromMinutes(75), node.LegOf(leg).Request.Window.Length);
        Assert.Equal(node.LegOf(leg).Request.Window, node.LegOf(other).Request.Window);
    }

    private static void PassWithBlock(BookingNode node, TimeSpan time)
    {
        node.Ledger.Pass(time);
        node.Ledger.Submit(BookingNode.Cpo, new CancelTrip(new TripId(Digest.Of([1]))));
    }

    private static JsonObject Trip(params JsonNode[] requests) =>
        new() { ["trip_id"] = "t1", ["booking_requests"] = new JsonArray(requests) };

    private static JsonObject Canceled(JsonObject request)
    {
        request["canceled"] =
            new JsonObject { ["cancellation_reason"] = "TRAFFIC", ["who_canceled"] = "EMSP" };
        return request;
    }

    private static string StatusesOf(JsonNode booking) => string.Join(
        ' ',
        booking["booking_requests"]!.AsArray().Select(each => each!["request_status"])
            .Prepend(booking["reservation_status"]));

    private static string PeriodOf(JsonNode booking) =>
        $"{booking["period"]!["start_date_time"]} {booking["period"]!["end_date_time"]}";

    private static string CancellationOf(JsonNode booking) =>
        $"{booking["canceled"]!["cancellation_reason"]} {booking["canceled"]!["who_canceled"]}";
}
