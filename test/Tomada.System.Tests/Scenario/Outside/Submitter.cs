using System.Net;
using System.Security.Cryptography;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>What a company's node said of a submission.</summary>
internal sealed record Acknowledged(string Id, long Height, long Index);

/// <summary>Proposes trips over chargers of the companies that stay, one by one.</summary>
internal sealed class Submitter(OutsideNetwork network, Company at, int charger)
{
    private const int WindowMinutes = 15;
    private const int DayMinutes = 24 * 60;

    // The windows of a load stay within a week, where they cannot meet those of a later one.
    private const int LoadTripsMax = 7 * DayMinutes / WindowMinutes;

    private int _trips;

    /// <summary>Days until its first window; who submits beside it has another one.</summary>
    public int Day { get; init; } = 3;

    public Company At => at;

    public List<Acknowledged> Answers { get; } = [];

    public async Task SubmitAsync(int count, CancellationToken stop)
    {
        for (int i = 0; i < count; i++)
        {
            Answer answer =
                await at.SubmitAsync("ProposeTrip", await NextTripAsync(stop), stop);
            Assert.True(answer.Status == HttpStatusCode.OK, answer.Text);
            JsonNode json = answer.Json;
            Answers.Add(new Acknowledged(
                json["id"]!.GetValue<string>(),
                json["height"]!.GetValue<long>(),
                json["index"]!.GetValue<long>()));
        }
    }

    /// <summary>Confirms up to two trips per second, until the caller has enough.</summary>
    public async Task RunAsync(CancellationToken enough, CancellationToken stop)
    {
        using Pacing pace = new(TimeSpan.FromMilliseconds(500));
        while (!enough.IsCancellationRequested && _trips < LoadTripsMax)
        {
            await ConfirmAsync(stop);
            await pace.NextAsync(stop);
        }
    }

    /// <summary>Proposes a trip and waits until it is confirmed.</summary>
    public async Task ConfirmAsync(CancellationToken stop)
    {
        await SubmitAsync(1, stop);
        JsonNode trip = await Eventually.UntilAsync(
            async () => (await at.GetAsync($"/v1/trips/{Answers[^1].Id}", stop)).Json,
            seen => seen["state"]?.GetValue<string>() is "CONFIRMED" or "REFUSED" or "EXPIRED",
            "the owners to answer");
        Assert.True(trip["state"]!.GetValue<string>() == "CONFIRMED", trip["reason"]?.ToString());
    }

    private async Task<JsonNode> NextTripAsync(CancellationToken stop)
    {
        int start = (Day * DayMinutes) + (_trips++ * WindowMinutes);
        return new JsonObject
        {
            ["driver"] = Hex(),
            ["priority"] = "NORMAL",
            ["decideWithinMs"] = 60_000,
            ["legs"] = new JsonArray(
                await LegAsync(network.A, 0, start, stop),
                await LegAsync(network.B, 1, start + WindowMinutes, stop)),
        };
    }

    private async Task<JsonNode> LegAsync(
        Company owner, int site, int start, CancellationToken stop)
    {
        JsonNode tariff = (await at.ListAsync("/v1/tariffs", stop))
            .Single(each => each["id"]!.GetValue<string>() == $"{owner.Id}/dc");
        return new JsonObject
        {
            ["evse"] = OutsideNetwork.SiteOf(site).Evse(owner, charger),
            ["window"] = Moment.Window(start, WindowMinutes),
            ["energyWh"] = 1_000,
            ["tariff"] = tariff["hash"]!.GetValue<string>(),
            ["priceCap"] = new JsonObject { ["amount"] = 1_000, ["currency"] = "BRL" },
            ["secretHash"] = Hex(),
        };
    }

    private static string Hex() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32));
}
