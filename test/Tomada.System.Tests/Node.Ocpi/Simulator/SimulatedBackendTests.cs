using Tomada.Common;
using Tomada.Node.Sqlite;
using Tomada.OcpiSimulator;

namespace Tomada.Node.Ocpi.Tests.Simulator;

public sealed class SimulatedBackendTests
{
    private static readonly TimeSpan s_halfHour = TimeSpan.FromMinutes(30);

    [Theory]
    [InlineData("2.1.1", "20")]
    [InlineData("2.2.1", """{"excl_vat":20,"incl_vat":20}""")]
    [InlineData("2.3.0", """{"before_taxes":20}""")]
    public async Task A_card_session_arrives_in_the_format_of_its_version(
        string version, string total)
    {
        await using BackendPair pair = await BackendPair.StartAsync(version);
        Assert.Equal(3, await pair.Emsp.PullAsync("locations"));
        Assert.Equal(1, await pair.Emsp.PullAsync("tariffs"));
        (await pair.Emsp.Emsp.PutCardAsync(pair.Card, "NEVER")).EnsureSuccess();
        Assert.Equal(3, await pair.Cpo.PullAsync("tokens"));

        SimulatedSession session = (await pair.Cpo.Cpo.TapAsync(pair.Card)).Session!;
        await pair.Emsp.Emsp.WaitForEvseAsync((_, evse) => evse.Text("status") == "CHARGING");
        (await session.ChargeAsync(10, s_halfHour)).EnsureSuccess();
        await session.ParkAsync(s_halfHour);
        await session.StopAsync();

        Assert.Equal(1, await pair.Emsp.PullAsync("cdrs"));
        Assert.Equal(1, await pair.Emsp.PullAsync("sessions"));
        JsonObject cdr = Assert.Single(pair.Emsp.Emsp.Cdrs.All());
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(total), cdr["total_cost"]), $"{cdr}");
        Assert.Equal("AUTH_REQUEST", cdr.Text("auth_method"));
        Assert.Equal((1, 0.5m), (cdr.Number("total_time"), cdr.Number("total_parking_time")));
        Assert.Equal("COMPLETED", Assert.Single(pair.Emsp.Emsp.Sessions.All()).Text("status"));
        Assert.Empty(pair.Cpo.Violations.Concat(pair.Emsp.Violations));
    }

    [Theory]
    [InlineData("2.1.1", "REJECTED")]
    [InlineData("2.2.1", "EVSE_OCCUPIED")]
    [InlineData("2.3.0", "EVSE_OCCUPIED")]
    public async Task A_reserved_evse_starts_only_for_its_card(string version, string taken)
    {
        await using BackendPair pair = await BackendPair.StartAsync(version);
        SimulatedEmsp app = pair.Emsp.Emsp;
        DateTimeOffset expiry = pair.Time.GetUtcNow() + s_halfHour;
        Assert.Equal(
            "ACCEPTED", await Result(app.ReserveNowAsync(pair.Card, "LOC1", null, expiry)));
        Assert.Equal(taken, await Result(app.StartSessionAsync(app.CardUid(2), "LOC1", "LOC1-1")));
        Assert.Equal("ACCEPTED", await Result(app.StartSessionAsync(pair.Card, "LOC1")));
        SimulatedSession session = await pair.Cpo.Cpo.WaitForSessionAsync(_ => true);
        Assert.Equal(("LOC1-1", 0), (session.EvseUid, pair.Cpo.Cpo.Reservations.Count));

        pair.Time.Advance(TimeSpan.FromMinutes(2));
        Assert.Equal("ACCEPTED", await Result(app.StopSessionAsync(session.Id)));
        Assert.Equal(5, (await app.Cdrs.WaitForAsync(_ => true)).Number("total_energy"));
        Assert.Equal("ACCEPTED", await Result(app.UnlockAsync("LOC1", "LOC1-1")));
        Assert.Equal("UNKNOWN_SESSION", (await app.StopSessionAsync("other")).Response);
        Assert.Empty(pair.Cpo.Violations.Concat(pair.Emsp.Violations));
    }

    [Fact]
    public async Task A_reservation_ends_by_cancellation_or_expiry()
    {
        await using BackendPair pair = await BackendPair.StartAsync();
        SimulatedEmsp app = pair.Emsp.Emsp;
        DateTimeOffset expiry = pair.Time.GetUtcNow() + s_halfHour;
        await Result(app.ReserveNowAsync(pair.Card, "LOC1", "LOC1-1", expiry, "a"));
        await Result(app.ReserveNowAsync(pair.Card, "LOC1", "LOC1-2", expiry, "b"));
        Assert.Equal("ACCEPTED", await Result(app.CancelReservationAsync("a")));
        Assert.Equal("UNKNOWN_RESERVATION", await Result(app.CancelReservationAsync("a")));
        Assert.Equal(["AVAILABLE", "RESERVED"], Statuses());

        pair.Time.Advance(s_halfHour);
        await pair.Cpo.Cpo.ExpireReservationsAsync();
        Assert.Equal(["AVAILABLE", "AVAILABLE"], Statuses());

        IEnumerable<string?> Statuses() =>
            pair.Cpo.Cpo.Locations.Find("LOC1").Items("evses").Select(evse => evse.Text("status"));
    }

    [Fact]
    public async Task A_booking_excludes_others_until_it_is_canceled()
    {
        await using BackendPair pair = await BackendPair.StartAsync("2.3.0");
        SimulatedEmsp app = pair.Emsp.Emsp;
        Assert.Equal(6, await pair.Emsp.PullAsync("booking_locations"));
        Assert.Equal("RESERVED", Status(await app.BookAsync(Request("1"))));
        Assert.Equal("REJECTED", Status(await app.BookAsync(Request("2"))));
        Assert.Equal("CANCELED", Status(await app.CancelBookingAsync(Request("1"))));
        Assert.Equal("RESERVED", Status(await app.BookAsync(Request("3"))));

        Assert.Null((await pair.Cpo.Cpo.TapAsync(app.CardUid(2), "LOC1", "LOC1-1")).Session);
        await pair.Cpo.Cpo.TapAsync(pair.Card);
        Assert.Equal(
            ["CANCELED", "REJECTED", "FULFILLED"],
            app.Bookings.All().Select(booking => booking.Text("reservation_status")));
        Assert.Empty(pair.Cpo.Violations.Concat(pair.Emsp.Violations));

        static string? Status(OcpiReply reply) => reply.Data.Text("reservation_status");

        JsonObject Request(string id) => app.CreateBookingRequest(
            id, pair.Card, app.BookingLocations.Find("B-LOC1-1")!, pair.Time.GetUtcNow(),
            pair.Time.GetUtcNow() + s_halfHour);
    }

    [Theory]
    [InlineData("ALWAYS", "ALLOWED", "ALLOWED")]
    [InlineData("ALLOWED_OFFLINE", "NO_CREDIT", "ALLOWED")]
    [InlineData("NEVER", "NO_CREDIT", "NO_RESPONSE")]
    public async Task The_whitelist_type_decides_who_is_asked(
        string whitelist, string online, string offline)
    {
        await using BackendPair pair = await BackendPair.StartAsync();
        await pair.Emsp.Emsp.PutCardAsync(pair.Card, whitelist);
        pair.Emsp.Emsp.Authorize = _ => Task.FromResult("NO_CREDIT");
        Assert.Equal(online, (await pair.Cpo.Cpo.TapAsync(pair.Card)).Allowed);
        Assert.Equal("UNKNOWN", (await pair.Cpo.Cpo.TapAsync("FFFFFFFF")).Allowed);
        pair.Emsp.IsOnline = false;
        Assert.Equal(offline, (await pair.Cpo.Cpo.TapAsync(pair.Card)).Allowed);
        pair.Emsp.IsOnline = true;
        (await pair.Emsp.Emsp.BlockCardAsync(pair.Card)).EnsureSuccess();
        Assert.False(pair.Cpo.Cpo.Tokens.Find(pair.Card).IsTrue("valid"));
    }

    [Theory]
    [InlineData("time_zone", "null", "time_zone is required")]
    [InlineData("publish", "\"yes\"", "publish must be true or false")]
    [InlineData("postal_code", "\"12345678901\"", "postal_code is longer than 10")]
    [InlineData("facilities", """["POOL"]""", "facilities[0] must be a Facility")]
    [InlineData("last_updated", "\"2030-01-01T00:00:00+01:00\"", "last_updated must be a UTC")]
    [InlineData("coordinates", """{"latitude":"1.5"}""", "coordinates.latitude must be")]
    [InlineData("evses", """[{"uid":"1"}]""", "evses[0].status is required")]
    [InlineData("id", "\"LOC2\"", "id or the party differs from the URL")]
    public async Task An_invalid_location_is_rejected_with_its_field(
        string field, string json, string expected)
    {
        await using BackendPair pair = await BackendPair.StartAsync();
        JsonObject location = pair.Cpo.Cpo.CreateLocation(1);
        location[field] = JsonNode.Parse(json);
        OcpiReply reply =
            await pair.Cpo.SendAsync(HttpMethod.Put, "locations", "BR/CPO/LOC1", location);
        Assert.Equal(2001, reply.StatusCode);
        Assert.StartsWith(expected, reply.Message, StringComparison.Ordinal);
        Assert.Contains(expected, pair.Emsp.Violations[0], StringComparison.Ordinal);
        Assert.Equal(0, pair.Emsp.Emsp.Locations.Count);
    }

    [Fact]
    public async Task A_cdr_can_be_repeated_and_credited_but_not_changed()
    {
        await using BackendPair pair = await BackendPair.StartAsync();
        SimulatedSession session = await pair.Cpo.Cpo.StartOfflineAsync(pair.Card);
        await session.ChargeAsync(10, s_halfHour);
        JsonObject cdr = await session.StopAsync();
        (await pair.Cpo.Cpo.SendCdrAsync(cdr)).EnsureSuccess();
        (await pair.Cpo.Cpo.CreditAsync(cdr)).EnsureSuccess();
        cdr["total_energy"] = 11;
        Assert.Equal(2001, (await pair.Cpo.Cpo.SendCdrAsync(cdr)).StatusCode);
        Assert.Equal([20, -20], pair.Emsp.Emsp.Cdrs.All().Select(each => each.TotalCost()));
    }

    [Fact]
    public async Task A_price_follows_steps_restrictions_and_tax()
    {
        await using BackendPair pair = await BackendPair.StartAsync("2.3.0");
        await pair.Cpo.Cpo.PutTariffAsync(JsonNode.Parse(
            """
            {"id": "STANDARD", "currency": "BRL", "elements": [
              {"price_components": [{"type": "ENERGY", "price": 3, "step_size": 1000}],
               "restrictions": {"min_kwh": 10}},
              {"price_components": [{"type": "ENERGY", "price": 2, "step_size": 1},
                {"type": "FLAT", "price": 5, "vat": 10, "step_size": 0},
                {"type": "PARKING_TIME", "price": 6, "step_size": 1200}]}]}
            """)!.AsObject());
        SimulatedSession session = await pair.Cpo.Cpo.StartOfflineAsync(pair.Card);
        await session.ChargeAsync(10, s_halfHour);
        await session.ChargeAsync(1.2m, s_halfHour);
        await session.ParkAsync(s_halfHour);
        await session.StopAsync();

        // 10 kWh at 2, 2 kWh at 3, 40 minutes at 6 an hour, and 5 with 10% tax.
        Assert.Equal(35.50m, Assert.Single(pair.Emsp.Emsp.Cdrs.All()).TotalCost());
        Assert.Empty(pair.Emsp.Violations);
    }

    [Fact]
    public async Task Tokens_can_be_renewed_from_both_sides_and_token_a_works_once()
    {
        await using BackendPair pair = await BackendPair.StartAsync();
        await pair.Cpo.RenewAsync();
        await pair.Emsp.RenewAsync();
        Assert.Equal(3, await pair.Cpo.PullAsync("tokens"));
        Assert.Equal(3, await pair.Emsp.PullAsync("locations"));
        HttpRequestException failure = await Assert.ThrowsAsync<HttpRequestException>(
            () => pair.Cpo.RegisterAsync(pair.Emsp.VersionsUrl, pair.Emsp.TokenA));
        Assert.Contains("401", failure.Message, StringComparison.Ordinal);
        (await pair.Cpo.UnregisterAsync()).EnsureSuccess();
        Assert.False(pair.Emsp.IsRegistered);
    }

    [Fact]
    public async Task The_state_file_keeps_the_registration_across_a_restart()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory();
        BackendOptions options = new() { StateFile = Path.Combine(folder.FullName, "state.json") };
        await using SimulatedBackend other =
            await SimulatedBackend.StartAsync(new() { Party = "BR-OTH" });
        await using (SimulatedBackend first = await SimulatedBackend.StartAsync(options))
        {
            await other.RegisterAsync(first.VersionsUrl, first.TokenA);
        }

        await using (SimulatedBackend second = await SimulatedBackend.StartAsync(options))
        {
            Assert.Equal(2, await other.PullAsync("locations"));
            Assert.Equal(3, await second.PullAsync("tokens"));
        }

        await Assert.ThrowsAsync<UserException>(
            () => SimulatedBackend.StartAsync(options with { Version = "2.3.0" }));
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_file_replaces_the_generated_locations_if_it_is_valid()
    {
        FileInfo file = new(Path.GetTempFileName());
        BackendOptions options = new() { Party = "BR-OTH", LocationsFile = file };
        await using SimulatedBackend source = await SimulatedBackend.StartAsync(new());
        CancellationToken stop = TestContext.Current.CancellationToken;
        await File.WriteAllTextAsync(file.FullName, $"[{source.Cpo.CreateLocation(7)}]", stop);
        await using SimulatedBackend loaded = await SimulatedBackend.StartAsync(options);
        JsonObject location = Assert.Single(loaded.Cpo.Locations.All());
        Assert.Equal(("LOC7", "OTH"), (location.Text("id"), location.Text("party_id")));

        await File.WriteAllTextAsync(file.FullName, "[{}]", stop);
        file.Refresh();
        UserException failure =
            await Assert.ThrowsAsync<UserException>(() => SimulatedBackend.StartAsync(options));
        Assert.Contains("object 1: id is required", failure.Message, StringComparison.Ordinal);
        file.Delete();
    }

    [Fact]
    public async Task The_shell_taps_a_card_and_reports_mistakes()
    {
        await using BackendPair pair = await BackendPair.StartAsync();
        using StringWriter output = new();
        SimulatorShell cpo = new(pair.Cpo, output);
        SimulatorShell emsp = new(pair.Emsp, output);
        foreach (string line in "pull cards;list cards;price 3;tap 1;charge 1.5;stop".Split(';'))
        {
            Assert.True(await cpo.ExecuteAsync(line), $"{output}");
        }

        foreach (string line in "wait cdrs 1;pull locations;start 1 2 1;block 2;status".Split(';'))
        {
            Assert.True(await emsp.ExecuteAsync(line), $"{output}");
        }

        foreach (string line in "tap 9;tap 1 X;evse LOC1 LOC1-1 ON;price -1;list x;x".Split(';'))
        {
            Assert.False(await cpo.ExecuteAsync(line), line);
        }

        Assert.Contains("1.5 kWh, 4.50 BRL", $"{output}", StringComparison.Ordinal);
        Assert.Contains("result ACCEPTED", $"{output}", StringComparison.Ordinal);
        Assert.DoesNotContain(pair.Card, $"{output}", StringComparison.Ordinal);
    }

    private static async Task<string> Result(Task<SimulatedCommand> command) =>
        await (await command).ResultAsync();
}
