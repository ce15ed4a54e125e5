using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Api.Public;
using Tomada.Node.Configuration;
using Tomada.Node.PublicApi;
using Tomada.Node.PublicApi.Map;
using Tomada.Routing;

namespace Tomada.Api.Tests;

/// <summary>The map that a node serves to the web apps.</summary>
[Collection(nameof(SharedCompany))]
public sealed class MapTests(OneCompany company)
{
    private const string Tiles = "https://tiles.example/{z}/{x}/{y}.png";

    private static readonly JsonSerializerOptions s_withoutNulls =
        new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("reci", "town", "Recife", "recife")]
    [InlineData("SAO PAULO", "town", "São Paulo", "-23.547000,-46.636000")]
    [InlineData("50030-230 Recife", "town", "Recife", "recife")]
    [InlineData("palmas, pr", "town", "Palmas", "-26.484000,-51.991000")]
    [InlineData("salvador km 600", "location", null, "-12.971111,-38.510833")]
    public async Task A_search_finds_towns_and_addresses(
        string text, string kind, string? name, string id)
    {
        await using PublicApiHost host = await StartAsync();
        JsonElement best = (await ReadAsync(host, $"/v1/map/search?text={text}"))
            .GetProperty("items")[0];
        Assert.Equal((kind, id), (Text(best, "kind"), Text(best, "id")));
        Assert.Equal(name ?? Text(best, "name"), Text(best, "name"));
    }

    [Fact]
    public async Task A_tile_has_the_roads_and_towns_of_its_own_area()
    {
        await using PublicApiHost host = await StartAsync();
        JsonElement bahia = await ReadAsync(host, "/v1/map/tiles/7/50/68");
        Assert.Contains("BR-324", Names(bahia, "roads"));
        Assert.Equal("Salvador", Names(bahia, "towns")[0]);
        Assert.Single(Names(bahia, "towns"), "Salvador");
        Assert.DoesNotContain("Recife", Names(bahia, "towns"));

        JsonElement world = await ReadAsync(host, "/v1/map/tiles/0/0/0");
        Assert.Empty(Names(world, "roads"));
        Assert.Equal(MapLimits.TownsPerTileMax, Names(world, "towns").Length);
    }

    [Fact]
    public void A_full_tile_keeps_its_highways()
    {
        RoadLine street = new(RoadKind.Street, null, [new(100, 100), new(900, 900)]);
        RoadTiles tiles = new((kind, _, _) =>
            Enumerable.Repeat(street, kind == RoadKind.Street ? MapLimits.PointsPerTileMax : 1));
        IReadOnlyList<MapRoadAnswer> roads = tiles.Of(new Tile(14, 8192, 8191));
        Assert.Equal((MapLimits.PointsPerTileMax / 2, "highway"), (roads.Count, roads[0].Kind));
    }

    [Theory]
    [InlineData("tiles/15/0/0", HttpStatusCode.BadRequest)]
    [InlineData("tiles/2/4/0", HttpStatusCode.BadRequest)]
    [InlineData("tiles/2/0/-1", HttpStatusCode.BadRequest)]
    [InlineData("search", HttpStatusCode.BadRequest)]
    [InlineData("basemap.pmtiles", HttpStatusCode.NotFound)]
    public async Task An_invalid_request_is_rejected(string path, HttpStatusCode status)
    {
        await using PublicApiHost host = await StartAsync();
        using HttpResponseMessage response = await GetAsync(host, $"/v1/map/{path}");
        Assert.Equal(status, response.StatusCode);
    }

    [Fact]
    public async Task A_file_is_served_in_ranges_only_while_it_is_a_pmtiles_archive()
    {
        const string Route = "/v1/map/basemap.pmtiles";
        string file = Path.GetTempFileName();
        byte[] bytes = [.. "PMTiles\u0003"u8, .. Enumerable.Repeat((byte)1, 200), 7, 8];
        await File.WriteAllBytesAsync(file, bytes, Stop);
        await using PublicApiHost host = await StartAsync(new MapConfig(file));

        using HttpResponseMessage part = await GetAsync(host, Route, new(207, 209));
        Assert.Equal(HttpStatusCode.PartialContent, part.StatusCode);
        Assert.Equal([1, 7, 8], await part.Content.ReadAsByteArrayAsync(Stop));

        await File.WriteAllBytesAsync(file, bytes[1..], Stop);
        using HttpResponseMessage other = await GetAsync(host, Route);
        Assert.Equal(HttpStatusCode.NotFound, other.StatusCode);
        Assert.False((await ReadAsync(host, "/v1/map")).TryGetProperty("archive", out _));
        File.Delete(file);
    }

    [Theory]
    [InlineData("/", null, "img-src 'self';")]
    [InlineData("/", Tiles, "img-src 'self' https://tiles.example;")]
    [InlineData("/drive", Tiles, "img-src 'self' https://tiles.example; connect-src 'self';")]
    public async Task Pages_may_load_images_only_from_the_tile_server(
        string page, string? tiles, string policy)
    {
        await using PublicApiHost host = await StartAsync(new MapConfig(TileUrl: tiles));
        using HttpResponseMessage response = await GetAsync(host, page);
        Assert.Contains(
            policy,
            response.Headers.GetValues("Content-Security-Policy").Single(),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "https://tiles.example/{z}/{x}.png", "Credit", "needs {z}, {x} and {y}")]
    [InlineData(null, "https://{s}.example/{z}/{x}/{y}", "Credit", "not a web origin")]
    [InlineData(null, "https://a.example; img-src */{z}/{x}/{y}", "Credit", "not a web origin")]
    [InlineData(null, Tiles, null, "needs attribution")]
    [InlineData("a.pmtiles", Tiles, "Credit", "both file and tileUrl")]
    public void An_invalid_setting_is_rejected(
        string? file, string tileUrl, string? attribution, string expected)
    {
        JsonElement json = JsonSerializer.SerializeToElement(
            new { file, tileUrl, attribution }, s_withoutNulls);
        Assert.False(MapConfig.Codec.TryReadJson(json, out _, out string? why));
        Assert.Contains(expected, why, StringComparison.Ordinal);
    }

    private static string? Text(JsonElement item, string name) =>
        item.GetProperty(name).GetString();

    private static string?[] Names(JsonElement tile, string list) =>
        [.. tile.GetProperty(list).EnumerateArray().Select(each => Text(each, "name"))];

    private static async Task<JsonElement> ReadAsync(PublicApiHost host, string path)
    {
        using HttpResponseMessage response = await GetAsync(host, path);
        return JsonElement.Parse(
            await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Stop));
    }

    private static async Task<HttpResponseMessage> GetAsync(
        PublicApiHost host, string path, RangeHeaderValue? range = null)
    {
        using HttpClient client = new();
        client.DefaultRequestHeaders.Range = range;
        return await client.GetAsync(new Uri($"http://{host.Endpoint}{path}"), Stop);
    }

    private Task<PublicApiHost> StartAsync(MapConfig? map = null) => PublicApiHost.StartAsync(
        new IPEndPoint(IPAddress.Loopback, 0), company.Desk, company.Store, company.Log,
        company.Metrics, company.Wall, NullLogger.Instance,
        drivers: new DriverSide(new(RegionData.BuildRoads()), _ => { }, () => map ?? new()),
        stop: Stop);
}
