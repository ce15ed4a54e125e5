using System.Text;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Ocpi.Feed;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.Feed.FeedWorld;

namespace Tomada.Node.Ocpi.Tests.Feed;

public sealed class FeedDetailTests
{
    private const string Site = "BRBBB-site";
    private const string Uid = "BRBBB-e1";

    [Fact]
    public async Task Details_follow_their_CPO_and_never_override_the_ledger()
    {
        await using FeedWorld world = new();
        LocationId id = new(Baoba, "site");
        world.Publish(Baoba, "site", "e1");
        await world.StartAsync();
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");

        const string Claimed =
            """
            {"postal_code":"40000-000","name":"Fake","publish":false,"facilities":["CAFE","ZOO"],
             "operator":{"name":"Aratu","website":"javascript:x"},"time_zone":"Europe/Oslo",
             "evses":{"e1":{"uid":"x","evse_id":"BR*BBB*E77","capabilities":["RFID_READER",7],
               "connectors":{"1":{"max_voltage":"750","tariff_ids":["free"],"format":"WIRELESS"}}}}}
            """;
        await world.BaobaDatabase.WriteAsync(db => SiteDetails.Store(
            db, id, SiteDetails.Hash(Encoding.UTF8.GetBytes(Claimed)), Claimed));
        await world.UntilAsync(
            () => world.Backend.Find("locations", Site)!.ContainsKey("postal_code"));

        JsonObject sent = world.Backend.Find("locations", Site)!;
        FeedObjectTests.AssertValid("2.2.1", "Location", sent);
        FeedObjectTests.AssertHas(
            """
            {"postal_code":"40000-000","name":"Posto","publish":true,"facilities":["CAFE"],
             "operator":{"name":"Two"},"time_zone":"America/Bahia"}
            """,
            sent);
        FeedObjectTests.AssertHas(
            """
            {"uid":"BRBBB-e1","evse_id":"BR*BBB*E77","capabilities":["RFID_READER","RESERVABLE"]}
            """,
            sent["evses"]![0]!);
        FeedObjectTests.AssertHas(
            """{"max_voltage":750,"max_amperage":80,"tariff_ids":["BRBBB-day"],"format":"CABLE"}""",
            sent["evses"]![0]!["connectors"]![0]!);

        await world.BaobaDatabase.WriteAsync(db => SiteDetails.Remove(db, id));
        await world.UntilAsync(() => world.Backend.Find("locations", Site)!["postal_code"] is null);
        Assert.Null(world.Context.Database.Read(db => SiteDetails.Find(db, id)));
    }

    [Theory]
    [InlineData("br-aaa")]
    [InlineData("br-bbb")]
    public async Task Entered_details_are_sent_with_the_default_owner_and_capabilities(string name)
    {
        await using FeedWorld world = new();
        CompanyId cpo = CompanyId.Parse(name);
        LocationId id = new(cpo, "site");
        string site = OutgoingIds.Of(id);
        EvseId evse = world.Publish(cpo, "site", "e1");
        await world.StartAsync();
        await world.UntilStatusAsync(site, OutgoingIds.Of(evse), "AVAILABLE");
        Assert.Equal(id, Assert.Single(ListIncomplete()));

        SiteEdit[] edits =
            [new(id, SiteField.Postcode, "40000"), new(id, SiteField.OfficialId, "BRABCE7", evse)];
        await (cpo == Aratu ? world.Context.Database : world.BaobaDatabase)
            .WriteAsync(db => OwnSiteDetails.Save(db, world.Ledger.State, cpo, edits));
        await world.UntilAsync(
            () => world.Backend.Find("locations", site)!.ContainsKey("postal_code"));

        JsonObject sent = world.Backend.Find("locations", site)!;
        FeedObjectTests.AssertValid("2.2.1", "Location", sent);
        Assert.True(JsonNode.DeepEquals(sent["operator"], sent["owner"]));
        Assert.Null(sent[OwnSiteDetails.Mark]);
        FeedObjectTests.AssertHas(
            """
            {"evse_id":"BRABCE7","status":"AVAILABLE",
             "capabilities":["RFID_READER","REMOTE_START_STOP_CAPABLE","RESERVABLE"]}
            """,
            sent["evses"]![0]!);
        Assert.True(world.Feed.Directory.IsSentTo(world.Partner.Connection, id));
        Assert.Empty(ListIncomplete());

        List<LocationId> ListIncomplete() =>
            world.Context.Database.Read(db => OwnSiteDetails.ListWithoutPostcode(db, cpo));
    }

    [Fact]
    public async Task A_backends_details_cannot_be_edited()
    {
        await using FeedWorld world = new();
        LocationId id = new(Baoba, "site");
        JsonObject location = new() { [OwnSiteDetails.Mark] = true };
        await world.BaobaDatabase.WriteAsync(db => SiteDetails.Put(db, id, location, []));

        SiteEdit[] edits = [new(id, SiteField.Postcode, "40000")];
        await Assert.ThrowsAsync<ControlProblemException>(() => world.BaobaDatabase.WriteAsync(
            db => OwnSiteDetails.Save(db, world.Ledger.State, Baoba, edits)));
        Assert.False(world.BaobaDatabase.Read(OwnSiteDetails.HasAny));
    }

    [Fact]
    public async Task Details_that_fill_several_calls_all_arrive()
    {
        await using FeedWorld world = new();
        JsonObject location = new()
        {
            ["directions"] = new JsonArray([.. Enumerable.Range(0, 110).Select(_ =>
                new JsonObject { ["language"] = "en", ["text"] = new string('x', 500) })]),
        };
        await world.BaobaDatabase.WriteAsync(db => Assert.All(
            Enumerable.Range(1, 20),
            each => Assert.True(SiteDetails.Put(db, new(Baoba, $"l{each}"), location, []))));

        await world.StartAsync();

        (long, long) stored = world.BaobaDatabase.Read(db => SiteDetails.Measure(db, Baoba));
        await world.UntilAsync(
            () => world.Context.Database.Read(db => SiteDetails.Measure(db, Baoba)) == stored);
    }

    [Fact]
    public async Task A_former_members_EVSEs_are_removed_and_its_details_erased()
    {
        await using FeedWorld world = new();
        LocationId id = new(Baoba, "site");
        world.Publish(Baoba, "site", "e1");
        await world.BaobaDatabase.WriteAsync(db => SiteDetails.Put(db, id, [], []));
        await world.StartAsync();
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");
        await world.UntilAsync(
            () => world.Context.Database.Read(db => SiteDetails.Find(db, id)) is not null);

        world.Submit(Baoba, new Leave());
        LedgerState state = world.Ledger.State;
        world.Submit(
            Aratu, new Ready(state.Proposals.Keys.Single(), state.Height, state.Tip, state.Time));

        await world.UntilStatusAsync(Site, Uid, "REMOVED");
        await world.UntilAsync(() => world.Backend.Find("tariffs", "BRBBB-day") is null);
        Assert.Null(world.Context.Database.Read(db => SiteDetails.Find(db, id)));
    }

    [Fact]
    public async Task The_other_members_data_is_deleted_with_the_last_eMSP_backend()
    {
        await using FeedWorld world = new();
        world.Publish(Baoba, "site", "e1");
        await world.StartAsync();
        await world.UntilStatusAsync(Site, Uid, "AVAILABLE");

        await world.Context.Partners.DeleteAsync(world.Partner);

        await world.UntilAsync(
            () => world.Context.Database.Read(db => FeedRows.FindLocation(db, Site)) is null);
        Assert.Empty(world.Context.Database.Read(db => FeedRows.RowsOf(db, Uid)));
    }
}
