using Microsoft.AspNetCore.Http;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.Feed.FeedWorld;

namespace Tomada.Node.Ocpi.Tests.Feed;

public sealed class FeedTests
{
    private const string Site = "BRBBB-site";
    private const string Uid = "BRBBB-e1";

    [Fact]
    public async Task A_status_is_patched_and_a_restart_of_either_node_sends_nothing()
    {
        await using FeedWorld world = new();
        EvseId evse = world.Publish(Baoba, "site", "e1");
        await world.StartAsync();
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");
        int sent = world.Backend.Requests.Count;

        world.Clock.Advance(TimeSpan.FromSeconds(5));
        await world.StartAsync();
        world.RestartBaoba();
        world.Report(evse, EvseStatus.Blocked);
        await world.UntilStatusAsync(Site, Uid, "BLOCKED");

        Assert.Equal([$"PATCH locations/BR/TOM/{Site}/{Uid}"], world.Backend.Requests.Skip(sent));
        await world.AssertCopyAsync();
    }

    [Fact]
    public async Task A_failed_patch_is_followed_by_the_whole_location()
    {
        await using FeedWorld world = new();
        EvseId evse = world.Publish(Baoba, "site", "e1");
        await world.StartAsync();
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");

        world.Backend.Lose(Site);
        world.Report(evse, EvseStatus.Charging);

        await world.UntilStatusAsync(Site, Uid, "CHARGING");
        await world.AssertCopyAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_copy_equals_ours_after_an_outage_with_three_kills(bool skipsBlocks)
    {
        await using FeedWorld world = new(skipsBlocks);
        EvseId first = world.Publish(Baoba, "site", "e1");
        EvseId second = world.Publish(Baoba, "site", "e2");
        world.Submit(Baoba, new PutTariff(new(Baoba, "old"), TariffOf(1)));
        await world.StartAsync();
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");
        Assert.NotNull(world.Backend.Find("tariffs", "BRBBB-old"));

        world.Backend.IsDown = true;
        for (int kill = 1; kill <= 3; kill++)
        {
            world.Publish(Baoba, $"new{kill}", $"n{kill}");
            await world.UntilAsync(() => world.Context.Outbox.Count("app", "location") >= kill);
            await world.StopAsync();
            world.Clock.Advance(TimeSpan.FromMinutes(20));
            world.Publish(Baoba, "site", $"added{kill}");
            await world.StartAsync();
        }

        await world.StopAsync();
        world.Submit(Baoba, new WithdrawEvse(second));
        world.Submit(Baoba, new WithdrawTariff(new(Baoba, "old")));
        world.Submit(Baoba, new PutTariff(new(Baoba, "day"), TariffOf(2_500_000)));
        world.Report(first, EvseStatus.Charging);
        world.Backend.IsDown = false;
        await world.StartAsync();

        await world.UntilStatusAsync(Site, "BRBBB-e2", "REMOVED");
        await world.UntilStatusAsync(Site, Uid, "CHARGING");
        await world.UntilStatusAsync(Site, "BRBBB-added3", "AVAILABLE");
        await world.UntilStatusAsync("BRBBB-new3", "BRBBB-n3", "AVAILABLE");
        await world.AssertCopyAsync();
        Assert.Null(world.Backend.Find("tariffs", "BRBBB-old"));
        Assert.Contains(
            "\"price\":2.5,", world.Backend.Find("tariffs", "BRBBB-day")!.ToJsonString());
    }

    [Fact]
    public async Task A_rejected_location_holds_up_no_other_and_is_listed()
    {
        await using FeedWorld world = new();
        world.Publish(Baoba, "bad", "b1");
        world.Publish(Baoba, "site", "e1");
        world.Backend.Rejected = "BRBBB-bad";
        await world.StartAsync();

        await world.UntilAsync(() => world.Backend.StatusOf(Site, Uid) == "AVAILABLE"
            && world.Backend.Requests.Count(each => each.EndsWith("-bad", StringComparison.Ordinal))
                > OcpiLimits.RejectionsUntilListed);

        Assert.Equal("location br-bbb/bad", Assert.Single(world.Context.Problems.List()).Key);
    }

    [Fact]
    public async Task A_module_without_pushes_loses_its_problems_and_catches_up_later()
    {
        await using FeedWorld world = new();
        world.Publish(Baoba, "site", "e1");
        world.Backend.Rejected = "BRBBB-day";
        await world.StartAsync();
        await world.UntilAsync(() => world.Context.Problems.List().Count > 0);
        Assert.Contains("--no-push tariffs", world.Context.Problems.List()[0].Text);

        await world.StartAsync(each => each with
        {
            Settings = each.Settings.Add(OcpiSettings.NoPush.Name, "tokens,tariffs"),
        });
        await world.UntilAsync(() => world.Context.Outbox.Count(world.Partner.Name) == 0);
        Assert.Empty(world.Context.Problems.List());
        Assert.Equal(["BRBBB-day"], await world.ListAsync("tariffs"));

        world.Backend.Rejected = null;
        await world.StartAsync(each => each with { Settings = each.Settings.Clear() });
        await world.UntilAsync(() => world.Backend.Find("tariffs", "BRBBB-day") is not null);
    }

    [Fact]
    public async Task A_withdrawn_EVSE_is_removed_can_return_and_is_deleted_in_the_end()
    {
        await using FeedWorld world = new();
        EvseId evse = world.Publish(Baoba, "site", "e1");
        await world.StartAsync();
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");

        world.Submit(Baoba, new WithdrawEvse(evse));
        await world.UntilStatusAsync(Site, Uid, "REMOVED");
        world.Publish(Baoba, "site", "e1");
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");
        world.Submit(Baoba, new WithdrawEvse(evse));
        await world.UntilStatusAsync(Site, Uid, "REMOVED");

        await world.StopAsync();
        world.Clock.Advance(FeedLimits.RemovedRetention - TimeSpan.FromDays(1));
        world.Publish(Baoba, "other", "e2");
        await world.StartAsync();
        await world.UntilStatusAsync("BRBBB-other", "BRBBB-e2", "AVAILABLE");
        Assert.Equal([Site, "BRBBB-other"], await world.ListAsync("locations"));
        Assert.Equal("Posto", (string?)world.Feed.Directory.CdrLocation(evse, 1)["name"]);

        await world.StopAsync();
        world.Clock.Advance(TimeSpan.FromDays(2));
        await world.StartAsync();
        Assert.Equal(["BRBBB-other"], await world.ListAsync("locations"));
    }

    [Fact]
    public async Task A_status_is_unknown_while_its_node_or_its_station_is_gone()
    {
        await using FeedWorld world = new();
        EvseId evse = world.Publish(Baoba, "site", "e1");
        await world.StartAsync();
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");

        world.IsBaobaDown = true;
        world.Clock.Advance(FeedLimits.StatusValidity);
        await world.UntilStatusAsync(Site, Uid, "UNKNOWN");
        world.IsBaobaDown = false;
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");

        world.Unplug(evse);
        world.RestartBaoba();
        await world.StartAsync();
        await world.UntilStatusAsync(Site, Uid, "UNKNOWN");
    }

    [Fact]
    public async Task A_free_EVSE_is_not_available_when_drivers_would_be_turned_away()
    {
        await using FeedWorld world = new();
        EvseId evse = world.Publish(Baoba, "site", "e1");
        await world.StartAsync();
        (_, Timestamp from) = world.Ledger.Reserve(Aratu, evse, new byte[16]);
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");

        world.Ledger.Pass(from.Since(world.Ledger.Now()) - TimeSpan.FromMinutes(14));
        await world.UntilStatusAsync(Site, Uid, "RESERVED");
        world.Submit(Baoba, new SetEvseAvailability(
            evse, Availability.OutOfOrder, from.Plus(TimeSpan.FromDays(1))));
        await world.UntilStatusAsync(Site, Uid, "OUTOFORDER");
    }

    [Fact]
    public async Task Pages_skip_nothing_when_an_object_changes_during_a_crawl()
    {
        await using FeedWorld world = new();
        await world.StartAsync();
        foreach (string name in (string[])["c", "a", "b"])
        {
            world.Publish(Baoba, name, name);
            await world.UntilStatusAsync($"BRBBB-{name}", $"BRBBB-{name}", "AVAILABLE");
        }

        world.Clock.Advance(TimeSpan.FromSeconds(5));
        string now = OcpiJson.Time(world.Clock.GetUtcNow());
        OcpiReply first = await world.GetAsync($"locations?limit=2&date_to={now}");
        world.Report(new EvseId(Baoba, "c"), EvseStatus.Charging);
        await world.UntilStatusAsync("BRBBB-c", "BRBBB-c", "CHARGING");

        Assert.Equal((2, 3), (first.Data!.AsArray().Count, first.Total));
        Assert.Equal(
            ["BRBBB-b"],
            await world.ListAsync($"locations?limit=2&date_to={now}&cursor={first.NextCursor}"));
        Assert.Equal(["BRBBB-c"], await world.ListAsync($"locations?date_from={now}"));
        Assert.Equal(["BRBBB-a", "BRBBB-b"], await world.ListAsync("locations?offset=1"));
        Assert.Null((await world.GetAsync("locations?limit=3")).NextCursor);
        Assert.Empty(await world.ListAsync($"tariffs?date_from={now}"));
        Assert.Equal(
            "1", (string?)(await world.GetAsync("locations/brbbb-A/brbbb-a/1")).Data!["id"]);
        foreach (string path in (string[])["x", "BRBBB-a/BRBBB-b", "BRBBB-a/BRBBB-a/2"])
        {
            Assert.Equal(2003, (await world.GetAsync($"locations/{path}")).StatusCode);
        }
    }

    [Fact]
    public async Task A_member_that_is_left_out_is_retracted_and_can_return()
    {
        await using FeedWorld world = new();
        EvseId evse = world.Publish(Baoba, "site", "e1");
        world.Publish(Aratu, "own", "o1");
        await world.StartAsync(each => each with { IsHub = true });
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");
        Assert.Contains($"PUT locations/BR/BBB/{Site}", world.Backend.Requests);

        await world.StartAsync(each => each with
        {
            Settings = each.Settings.Add(OcpiSettings.LeaveOut.Name, "br-bbb"),
        });
        await world.UntilStatusAsync(Site, Uid, "REMOVED");
        Assert.Null(world.Backend.Find("tariffs", "BRBBB-day"));
        Assert.Equal(["BRAAA-own"], await world.ListAsync("locations"));
        Assert.Equal(404, (await world.GetAsync($"locations/{Site}")).HttpStatus);
        Assert.False(world.Feed.Directory.IsSentTo(world.Partner.Connection, evse));

        DateTimeOffset? removedAt = OcpiJson.LastUpdatedOf(world.Backend.Find("locations", Site));
        await world.StartAsync(each => each with { Settings = each.Settings.Clear() });
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");
        Assert.True(
            OcpiJson.LastUpdatedOf(world.Backend.Find("locations", Site)!["evses"]![0])
            > removedAt);
        await world.AssertCopyAsync();
    }

    [Fact]
    public async Task A_new_handshake_sends_everything_again()
    {
        await using FeedWorld world = new();
        world.Publish(Baoba, "site", "e1");
        await world.StartAsync();
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");

        world.Backend.Lose(Site);
        await world.StartAsync(each => each with { Tokens = new() { Outgoing = "second" } });

        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");
    }

    [Fact]
    public async Task Objects_of_our_own_backends_are_only_in_the_public_feed()
    {
        await using FeedWorld world = new();
        TariffId tariff = new(Aratu, "backend");
        await world.StartAsync(backendTariff: tariff);
        await world.Context.Database.WriteAsync(db => SiteDetails.Put(
            db, new(Aratu, "backend"), new JsonObject { ["help_phone"] = "+55 71 5555" }, []));
        world.Submit(Aratu, new PutTariff(tariff, TariffOf(1)));
        EvseId hidden = world.Publish(Aratu, "backend", "b1");
        world.Publish(Baoba, "site", "e1");
        world.Publish(Aratu, "native", "n1");
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");
        await world.UntilStatusAsync("BRAAA-native", "BRAAA-n1", "AVAILABLE");

        Assert.DoesNotContain("backend", string.Concat(world.Backend.Requests));
        Assert.Equal(["BRAAA-native", Site], (await world.ListAsync("locations")).Order());
        Assert.Equal(["BRAAA-day", "BRBBB-day"], (await world.ListAsync("tariffs")).Order());
        Assert.False(world.Feed.Directory.IsSentTo(world.Partner.Connection, hidden));

        (JsonNode page, HttpResponse response) = await GetPublicAsync(world, "?limit=1");
        FeedObjectTests.AssertValid("2.3.0", "Location", page["data"]![0]!);
        FeedObjectTests.AssertHas(
            """{"id":"BRAAA-backend","party_id":"AAA","help_phone":"+55 71 5555"}""",
            page["data"]![0]!);
        Assert.Equal("2", response.Headers["X-Total-Count"]);
        Assert.Equal(
            "<https://aratu.example/ocpi/2.3.0/locations?limit=1&cursor=1>; rel=\"next\"",
            response.Headers.Link);
        Assert.Equal(2001, (int)(await GetPublicAsync(world, "?offset=x")).Body["status_code"]!);
    }

    [Fact]
    public async Task A_long_ID_is_hashed_and_found_again()
    {
        await using FeedWorld world = new();
        string name = new('x', 40);
        EvseId evse = world.Publish(Baoba, name, name);
        world.Publish(Baoba, name, "e1");
        await world.StartAsync();
        string id = OutgoingIds.Of(new LocationId(Baoba, name));
        await world.UntilStatusAsync(id, OutgoingIds.Of(evse), "AVAILABLE");

        FeedDirectory directory = world.Feed.Directory;
        Assert.Equal(36, id.Length);
        Assert.Equal(new LocationId(Baoba, name), directory.FindLocation(id.ToUpperInvariant()));
        Assert.Equal(evse, directory.FindEvse(OutgoingIds.Of(evse)));
        Assert.Equal(new EvseId(Baoba, "e1"), directory.FindEvse("brbbb-E1"));
        Assert.All(["", "BRBBB-", "BRBBB-e2", "BRBBB-é", "12345-e1"], each =>
            Assert.Null(directory.FindEvse(each)));
        FeedObjectTests.AssertValid("2.2.1", "CdrLocation", directory.CdrLocation(evse, 1));
        FeedObjectTests.AssertValid(
            "2.2.1", "CdrLocation", directory.CdrLocation(new EvseId(Baoba, "gone"), null));
    }

    private static async Task<(JsonNode Body, HttpResponse Response)> GetPublicAsync(
        FeedWorld world, string query)
    {
        using MemoryStream body = new();
        DefaultHttpContext http = new();
        (http.Request.Scheme, http.Request.Host) = ("https", new HostString("aratu.example"));
        (http.Request.Path, http.Request.QueryString) = ("/ocpi/2.3.0/locations", new(query));
        http.Request.RouteValues["module"] = "locations";
        http.Response.Body = body;
        await new PublicFeed(world.Context).ServeAsync(http);
        return (JsonNode.Parse(body.ToArray())!, http.Response);
    }
}
