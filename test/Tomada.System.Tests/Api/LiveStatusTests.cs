using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Api.Public;
using Tomada.DeviceApi;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi;
using Tomada.Node.PublicApi.Stations;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Api.Tests;

/// <summary>What is shown of an EVSE is what its station says now, or UNKNOWN.</summary>
[Collection(nameof(SharedCompany))]
public sealed class LiveStatusTests(OneCompany company)
{
    [Fact]
    public async Task A_status_is_the_stations_own_and_UNKNOWN_when_it_is_silent()
    {
        Timestamp soon = new(DateTimeOffset.UtcNow.AddSeconds(30).ToUnixTimeMilliseconds());
        Assert.Equal(
            ("CHARGING", "STATION", true), await SeenAsync(EvseStatus.Charging, soon));
        Assert.Equal(
            ("AVAILABLE", "STATION", true), await SeenAsync(EvseStatus.Available, soon));
        Assert.Equal(
            ("UNKNOWN", "SILENCE", false),
            await SeenAsync(EvseStatus.Unknown, soon, StatusSource.Silence));
        Assert.Equal(("UNKNOWN", "NOBODY", false), await SeenAsync(null, soon));
    }

    [Fact]
    public void Another_companys_EVSE_is_in_use_while_its_forecast_says_so()
    {
        LedgerStatus free = new("AVAILABLE", EvseStatusSource.Owner, null);
        Believed forecast = new(EvseCondition.Working, [new TimeWindow(new(1_000), new(2_000))]);

        Assert.Equal("AVAILABLE", LiveStatus.OverOther(free, forecast, new(999)).Status);
        Assert.Equal("CHARGING", LiveStatus.OverOther(free, forecast, new(1_000)).Status);
    }

    [Fact]
    public async Task Statuses_are_filtered_by_a_rectangle_that_includes_its_edges()
    {
        JsonElement location =
            (await company.Client.ReadAsync("/v1/locations")).GetProperty("items")[0];
        JsonElement at = location.GetProperty("coordinates");
        string point = $"{at.GetProperty("latitude")},{at.GetProperty("longitude")}";

        JsonElement here = await company.Client.ReadAsync($"/v1/statuses?bounds={point},{point}");
        JsonElement away = await company.Client.ReadAsync("/v1/statuses?bounds=80,0,81,1");

        Assert.Contains(
            location.GetProperty("evses")[0].GetProperty("id").GetString(),
            here.GetProperty("items").EnumerateArray().Select(each => $"{each.GetProperty("id")}"));
        Assert.Empty(away.GetProperty("items").EnumerateArray());
    }

    [Theory]
    [InlineData("1,2,3")]
    [InlineData("3,0,1,1")]
    [InlineData("0,0,NaN,x")]
    public async Task A_malformed_rectangle_is_rejected(string bounds)
    {
        await using PublicApiHost host = await company.StartHostAsync(AddressRate.Default);
        using HttpClient http = new();
        using HttpResponseMessage response = await http.GetAsync(
            new Uri($"http://{host.Endpoint}/v1/statuses?bounds={bounds}"),
            TestContext.Current.CancellationToken);

        Assert.Equal(400, (int)response.StatusCode);
    }

    private async Task<(string Status, string Source, bool HasEnd)> SeenAsync(
        EvseStatus? status, Timestamp until, StatusSource source = StatusSource.Station)
    {
        EvseId evse = company.Desk.State.Evses.Keys.First();
        ImmutableArray<StationShown> stations = status is { } shown
            ?
            [
                new StationShown("one", true, [new StationEvseShown(
                    evse, new EvseShown(shown, null, until, until, source), [])]),
            ]
            : [];
        await using PublicApiHost host = await company.StartHostAsync(
            AddressRate.Default,
            new LiveSources(
                _ => Task.FromResult<IReadOnlyList<StationShown>>(stations),
                () => new OutlookView(OutlookBook.Empty, 0),
                TimeProvider.System));
        using HttpClient http = new() { BaseAddress = new Uri($"http://{host.Endpoint}") };
        using JsonDocument answer = JsonDocument.Parse(await http.GetStringAsync(
            new Uri("/v1/locations", UriKind.Relative), TestContext.Current.CancellationToken));
        JsonElement seen = answer.RootElement.GetProperty("items").EnumerateArray()
            .SelectMany(each => each.GetProperty("evses").EnumerateArray())
            .Single(each => each.GetProperty("id").GetString() == evse.ToString());
        return (
            seen.GetProperty("status").GetString()!,
            seen.GetProperty("statusSource").GetString()!,
            seen.TryGetProperty("statusValidUntil", out _));
    }
}
