using System.Text.Json;
using Tomada.Ledger;
using Tomada.Node.Chain.Locations;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>The parameters of /v1/locations and /v1/statuses, on a running node.</summary>
[Collection(nameof(SharedCompany))]
public sealed class LocationRouteTests(OneCompany shared)
{
    [Fact]
    public async Task Searches_follow_the_ledger_without_rebuilding_the_index()
    {
        await using OneCompany company = new();
        await company.InitializeAsync();
        LocationCatalog catalog = company.Desk.Locations;
        IndexedLocation salvador = catalog.Read().Index.ById[OneCompany.Location];
        LocationId maceio = new(OneCompany.Company, "maceio");
        PutEvse evse = salvador.Evses[0] with
        {
            Evse = new(OneCompany.Company, "farol-1"),
            Location = maceio,
            Label = "A7",
        };
        Assert.Empty(await FindAsync("locations?text=maceio"));

        await company.ApplyAsync(new PutLocation(
            maceio, "Farol", "Rua A", "Maceió", -9_650_000, -35_730_000, "America/Bahia"));
        await company.ApplyAsync(evse);
        await company.ApplyAsync(new SetEvseAvailability(
            OneCompany.Evse, Availability.Inoperative, company.OnGrid(10)));

        Assert.Same(salvador, catalog.Read().Index.ById[OneCompany.Location]);
        Assert.Equal(["maceio"], await FindAsync("locations?text=MACEI%C3%93,a7"));
        Assert.Equal(["maceio"], await FindAsync("locations?id=br-abc/farol-1,br-abc/none"));
        Assert.Equal(["maceio", "salvador"], await FindAsync("locations?limit=1"));
        Assert.Equal(["salvador", "maceio"], await FindAsync("locations?near=-13,-38&limit=1"));
        Assert.Equal(["farol-1"], await FindAsync("statuses?bounds=-10,-36,-9,-35"));
        JsonElement view = await company.Client.ReadAsync(
            "/v1/locations?near=-13,-38&limit=1&clusters=-90,-180,90,180");
        Assert.Equal(2, view.GetProperty("total").GetInt32());
        Assert.Equal("[-12.971111,-38.510833,-9.65,-35.73]", $"{view.GetProperty("extent")}");
        Assert.Equal(
            """[{"count":1,"coordinates":{"latitude":"-9.650000","longitude":"-35.730000"}}]""",
            $"{view.GetProperty("clusters")}");

        Tariff free = new(Currency.Brl, [new([new(TariffDimension.Energy, 1, 1)])]);
        await company.ApplyAsync(new PutTariff(new(OneCompany.Company, "zero"), free));
        List<string> tariffs = [.. await FindAsync("tariffs")];
        Assert.Equal(tariffs, await FindAsync("tariffs?limit=1"));
        Assert.Equal(["zero"], await FindAsync("tariffs?id=br-abc/zero,br-abc/none"));
        Assert.Equal(["zero"], await FindAsync($"tariffs?hash={free.Hash()}"));

        await company.ApplyAsync(evse with { Label = "B8" });
        Assert.Empty(await FindAsync("locations?code=a7"));
        Assert.Equal(["maceio"], await FindAsync("locations?code=b-8"));

        await company.ApplyAsync(new WithdrawEvse(evse.Evse));
        await company.PassAsync(TimeSpan.FromDays(2));
        Assert.Equal(["salvador"], await FindAsync("locations?limit=5"));

        async Task<string[]> FindAsync(string query) =>
        [
            .. (await company.Client.WalkAsync($"/v1/{query}"))
                .Select(each => $"{each.GetProperty("id")}".Split('/')[1]),
        ];
    }

    [Fact]
    public async Task Without_parameters_the_response_has_only_the_released_fields()
    {
        JsonElement page = await shared.Client.ReadAsync("/v1/locations");

        Assert.Equal(
            ["items", "next", "treeSize"], page.EnumerateObject().Select(each => each.Name));
    }

    [Theory]
    [InlineData("near", "91,0")]
    [InlineData("near", "NaN,0")]
    [InlineData("clusters", "3,0,1,1")]
    [InlineData("id", "salvador")]
    [InlineData("limit", "501")]
    [InlineData("before", "!")]
    [InlineData("before", "YjE")]
    [InlineData("standard", "USB")]
    public async Task An_invalid_parameter_is_rejected_by_its_name(string name, string value)
    {
        ApiAnswer answer = await shared.Client.GetAsync($"/v1/locations?{name}={value}");

        Assert.Equal(400, (int)answer.Status);
        Assert.Contains($"Invalid {name} ", $"{answer.Body}", StringComparison.Ordinal);
    }
}
