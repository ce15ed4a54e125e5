using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Sites;
using static Tomada.Node.Ocpi.Tests.Sites.SiteRig;

namespace Tomada.Node.Ocpi.Tests.Sites;

public sealed class TariffTests
{
    [Fact]
    public async Task A_new_version_applies_from_its_start_until_its_end()
    {
        using SiteRig rig = await StartAsync();
        await rig.AddAsync(rig.Location("L1", "E1"));
        JsonObject next = rig.Tariff("T1", 3);
        (next["start_date_time"], next["end_date_time"]) = (rig.Time(10), rig.Time(20));

        await rig.SendAsync(HttpMethod.Put, "tariffs/T1", next);
        await rig.SendAsync(HttpMethod.Put, "tariffs/T1", next);
        await rig.RestartAsync();
        await rig.PassAsync(TimeSpan.FromMinutes(9));
        Assert.Equal((2, Availability.Available), Offer(rig));

        await rig.PassAsync(TimeSpan.FromMinutes(1));
        Assert.Equal((3, Availability.Available), Offer(rig));

        await rig.PassAsync(TimeSpan.FromMinutes(10));
        Assert.Equal((3, Availability.OutOfOrder), Offer(rig));
    }

    [Fact]
    public async Task A_connector_switches_between_its_roaming_tariffs()
    {
        using SiteRig rig = await StartAsync();
        rig.Tariffs.AddRange([rig.Tariff("T2", 4), rig.Tariff("CASH", 9)]);
        rig.Tariffs[0]["end_date_time"] = rig.Time(10);
        rig.Tariffs[1]["start_date_time"] = rig.Time(10);
        rig.Tariffs[2]["type"] = "AD_HOC_PAYMENT";
        JsonObject location = rig.Location("L1", "E1");
        location["evses"]![0]!["connectors"] = new JsonArray(Connector("1", "cash", "t2", "t1"));
        await rig.AddAsync(location);
        Assert.Equal((2, Availability.Available), Offer(rig));
        Assert.Single(rig.Ledger.State.TariffHashes);

        await rig.PassAsync(TimeSpan.FromMinutes(10));

        Assert.Equal((4, Availability.Available), Offer(rig));
        Assert.Empty(rig.Problems());
    }

    [Theory]
    [InlineData("min_current")]
    [InlineData("moon_phase")]
    public async Task A_tariff_that_cannot_be_priced_takes_its_evses_off_the_offer(string field)
    {
        using SiteRig rig = await StartAsync();
        rig.Tariffs.Add(rig.Tariff("FALLBACK", 1));
        rig.Tariffs[0]["type"] = "REGULAR";
        JsonObject location = rig.Location("L1", "E1");
        location["evses"]![0]!["connectors"] = new JsonArray(Connector("1", "T1", "FALLBACK"));
        await rig.AddAsync(location);
        JsonObject odd = rig.Tariffs[0].DeepClone().AsObject();
        odd["elements"]![0]!["restrictions"] = new JsonObject { [field] = 16 };

        await rig.SendAsync(HttpMethod.Put, "tariffs/T1", odd);
        Assert.Equal((2, Availability.OutOfOrder), Offer(rig));
        Assert.Contains(
            field, Assert.Single(rig.Problems(SiteProblems.Tariff)).Text, StringComparison.Ordinal);
        Assert.Null(rig.Module.PricesOf(Name, null, "T1"));

        await rig.PullAsync();
        Assert.Equal((2, Availability.Available), Offer(rig));
        Assert.NotNull(rig.Module.PricesOf(Name, null, "T1"));
        Assert.Empty(rig.Problems());
    }

    [Fact]
    public async Task A_late_tariff_publishes_the_evse_and_an_older_version_is_ignored()
    {
        using SiteRig rig = await StartAsync();
        await rig.SendAsync(HttpMethod.Put, "locations/L1", rig.Location("L1", "E1"));
        Assert.Empty(rig.Ledger.Blocks);
        JsonObject old = rig.Tariff("T1", 1);
        old["last_updated"] = rig.Time(-1);

        await rig.SendAsync(HttpMethod.Put, "tariffs/T1", rig.Tariff("T1", 3));
        await rig.SendAsync(HttpMethod.Put, "tariffs/T1", old);

        Assert.Equal((3, Availability.Available), Offer(rig));
    }

    [Fact]
    public async Task Deleted_and_vanished_tariffs_no_longer_apply()
    {
        using SiteRig rig = await StartAsync();
        await rig.AddAsync(rig.Location("L1", "E1"));
        await rig.SendAsync(HttpMethod.Delete, "tariffs/T1");
        Assert.Equal(Availability.OutOfOrder, Offer(rig).Availability);
        Assert.Equal(404, (await rig.SendAsync(HttpMethod.Get, "tariffs/T1")).HttpStatus);

        await rig.PullAsync();
        rig.Tariffs[0] = rig.Tariff("T2", 5);
        await rig.PullAsync();
        Assert.Equal(Availability.Available, Offer(rig).Availability);
        await rig.PullAsync();
        Assert.Equal(Availability.OutOfOrder, Offer(rig).Availability);

        await rig.SendAsync(HttpMethod.Put, "locations/L1/E1/1", Connector("1", "T2"));
        Assert.Equal((5, Availability.Available), Offer(rig));
        Assert.Equal("t2", Assert.Single(rig.Ledger.State.TariffHashes).Key.Name);
    }

    [Fact]
    public async Task An_outdated_copy_in_a_pull_shows_that_a_tariff_has_not_vanished()
    {
        using SiteRig rig = await StartAsync();
        await rig.AddAsync(rig.Location("L1", "E1"));
        JsonObject old = rig.Tariff("T1", 1);
        old["last_updated"] = rig.Time(-1);

        foreach (JsonObject listed in (JsonObject[])[rig.Tariff("T2", 5), old, rig.Tariff("T2", 5)])
        {
            rig.Tariffs[0] = listed;
            await rig.PullAsync();
        }

        Assert.Equal((2, Availability.Available), Offer(rig));
    }

    private static (long Price, Availability Availability) Offer(SiteRig rig) =>
        (rig.PriceAt("e1"), rig.Published("e1")!.Availability);
}
