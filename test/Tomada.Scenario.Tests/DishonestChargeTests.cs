using System.Net;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>B bills A for impossible energy, and A never pays what is left of it.</summary>
public sealed class DishonestChargeTests : IAsyncDisposable
{
    private static readonly byte[] s_secret = Digest.Of([8]).ToArray();

    private readonly OutsideNetwork _network = new();

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Fact(Timeout = Waiting.TestMs)]
    public async Task The_node_disputes_it_and_a_quorum_writes_off_the_rest()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await _network.UpAsync();
        SessionId session = await ChargeAsync(await ReserveAsync(stop), stop);

        await Waiting.UntilAsync(
            "the dispute",
            () => _network.B.ControlAsync("/control/v1/money", null, stop),
            money => money.Json["disputes"]!.AsArray().Count > 0,
            stop);
        await MoneyShowsAsync(
            "(br-aaa) admits 2.85 BRL of 41.80 BRL\n    Reason: the EVSE cannot deliver that",
            stop);
        await PublishAsync(_network.B, new CreditCdr(session), CreditCdr.Codec, stop);
        await PublishAsync(_network.B, new ClosePeriod(1), ClosePeriod.Codec, stop);

        await VoteAsync(_network.B, stop);
        await MoneyShowsAsync("Votes to write it off: Company br-bbb (br-bbb).", stop);
        await VoteAsync(_network.C, stop);
        await _network.SettledAsync(stop);

        JsonNode period = (await _network.A.GetAsync("/v1/settlements/1", stop)).Json;
        Assert.Equal(
            ("FINAL", "WRITTEN_OFF"),
            ((string?)period["state"], (string?)period["payments"]![0]!["state"]));
        Ended payments = await _network.A.RunAsync(stop, "company", "payments");
        Assert.Contains("0 open payments", payments.Output, StringComparison.Ordinal);
    }

    private async Task<LegId> ReserveAsync(CancellationToken stop)
    {
        Company cpo = _network.B;
        JsonNode tariff = (await cpo.ListAsync("/v1/tariffs", stop))
            .Single(each => (string?)each["id"] == $"{cpo.Id}/dc");
        // The window that has begun may be over by the time of the block; then the next one is.
        Answer held = await Waiting.UntilAsync(
            "a window that has begun",
            () => _network.A.SubmitAsync(nameof(ProposeTrip), TripOf(tariff), stop),
            answer => answer.Status == HttpStatusCode.OK,
            stop);
        string trip = (string)held.Json["id"]!;
        await Waiting.UntilAsync(
            "the trip to be confirmed",
            () => cpo.GetAsync($"/v1/trips/{trip}", stop),
            answer => answer.Status == HttpStatusCode.OK
                && (string?)answer.Json["state"] == "CONFIRMED",
            stop);
        return LegId.Parse($"{trip}/1");
    }

    private JsonObject TripOf(JsonNode tariff) => new()
    {
        ["driver"] = Digest.Of([7]).ToString(),
        ["priority"] = "NORMAL",
        ["decideWithinMs"] = 60_000,
        ["legs"] = new JsonArray(new JsonObject
        {
            ["evse"] = OutsideNetwork.SiteOf(1).Evse(_network.B, 1),
            ["window"] = Moment.Window(0, 30),
            ["energyWh"] = 20_000,
            ["tariff"] = (string?)tariff["hash"],
            ["priceCap"] = new JsonObject { ["amount"] = 5_000, ["currency"] = "BRL" },
            ["secretHash"] = LegRequest.HashSecret(s_secret).ToString(),
        }),
    };

    /// <summary>Signs 20 kWh in one millisecond with the key of B's station.</summary>
    private async Task<SessionId> ChargeAsync(LegId leg, CancellationToken stop)
    {
        Company cpo = _network.B;
        using StationKey key = StationKey.LoadOrCreate(Path.Combine(cpo.Folder, "station"));
        Digest network = Digest.Parse((string)(await cpo.StatusAsync(stop))["network"]!);
        long nowMs = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        SessionId session = new(leg, 1);
        SessionStart start = new(
            session, EvseId.Parse(OutsideNetwork.SiteOf(1).Evse(cpo, 1)), s_secret,
            new Timestamp(nowMs), 0);
        SessionEnd end = new(session, 1, new Timestamp(nowMs + 1), 20_000, EndReason.Complete);
        await PublishAsync(
            cpo, new StartSession(start, key.Sign(start.SignedMessage(network))),
            StartSession.Codec, stop);
        await PublishAsync(
            cpo, new EndSession(end, key.Sign(end.SignedMessage(network))), EndSession.Codec, stop);
        return session;
    }

    private async Task VoteAsync(Company voter, CancellationToken stop)
    {
        string file = Path.Combine(_network.NewFolder(), "vote.json");
        await File.WriteAllTextAsync(
            file, """{"period": 1, "number": 1, "approves": true}""", stop);
        Ended ended = await voter.RunAsync(stop, "company", "vote-write-off", file);
        Assert.True(ended.ExitCode == 0, $"{ended.Output} {ended.Errors}");
    }

    private async Task MoneyShowsAsync(string text, CancellationToken stop)
    {
        await _network.SettledAsync(stop);
        Ended money = await _network.A.RunAsync(stop, "company", "money");
        Assert.Contains(text, money.Output, StringComparison.Ordinal);
    }

    private static Task PublishAsync<T>(
        Company company, T body, Codec<T> codec, CancellationToken stop)
        where T : Body =>
        company.PublishAsync(body.Kind, JsonNode.Parse(codec.EncodeJson(body))!, stop);
}
