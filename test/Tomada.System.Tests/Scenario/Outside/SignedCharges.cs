using System.Net;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>Creates charges that A owes B at once, without a car.</summary>
internal sealed class SignedCharges(OutsideNetwork network)
{
    private static readonly byte[] s_secret = Digest.Of([8]).ToArray();

    public async Task<LegId> ReserveAsync(CancellationToken stop)
    {
        Company cpo = network.B;
        JsonNode tariff = (await cpo.ListAsync("/v1/tariffs", stop))
            .Single(each => (string?)each["id"] == $"{cpo.Id}/dc");
        // The window that has begun may be over by the time of the block; then the next one is.
        Answer held = await Eventually.UntilAsync(
            () => network.A.SubmitAsync(nameof(ProposeTrip), TripOf(tariff), stop),
            answer => answer.Status == HttpStatusCode.OK,
            "a window that has begun");
        string trip = (string)held.Json["id"]!;
        await Eventually.UntilAsync(
            () => cpo.GetAsync($"/v1/trips/{trip}", stop),
            answer => answer.Status == HttpStatusCode.OK
                && (string?)answer.Json["state"] == "CONFIRMED",
            "the trip to be confirmed");
        return LegId.Parse($"{trip}/1");
    }

    private JsonObject TripOf(JsonNode tariff) => new()
    {
        ["driver"] = Digest.Of([7]).ToString(),
        ["priority"] = "NORMAL",
        ["decideWithinMs"] = 60_000,
        ["legs"] = new JsonArray(new JsonObject
        {
            ["evse"] = OutsideNetwork.SiteOf(1).Evse(network.B, 1),
            ["window"] = Moment.Window(0, 30),
            ["energyWh"] = 20_000,
            ["tariff"] = (string?)tariff["hash"],
            ["priceCap"] = new JsonObject { ["amount"] = 5_000, ["currency"] = "BRL" },
            ["secretHash"] = LegRequest.HashSecret(s_secret).ToString(),
        }),
    };

    /// <summary>Signs a session of one millisecond with the key of B's station.</summary>
    public async Task<SessionId> ChargeAsync(LegId leg, long energyWh, CancellationToken stop)
    {
        Company cpo = network.B;
        using StationKey key = StationKey.LoadOrCreate(Path.Combine(cpo.Folder, "station"));
        Digest id = Digest.Parse((string)(await cpo.StatusAsync(stop))["network"]!);
        long nowMs = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        SessionId session = new(leg, 1);
        SessionStart start = new(
            session, EvseId.Parse(OutsideNetwork.SiteOf(1).Evse(cpo, 1)), s_secret,
            new Timestamp(nowMs), 0);
        SessionEnd end = new(session, 1, new Timestamp(nowMs + 1), energyWh, EndReason.Complete);
        await PublishAsync(
            new StartSession(start, key.Sign(start.SignedMessage(id))),
            StartSession.Codec, stop);
        await PublishAsync(
            new EndSession(end, key.Sign(end.SignedMessage(id))), EndSession.Codec, stop);
        return session;
    }

    /// <summary>Submits a transaction as B.</summary>
    public Task PublishAsync<T>(T body, Codec<T> codec, CancellationToken stop)
        where T : Body =>
        network.B.PublishAsync(body.Kind, JsonNode.Parse(codec.EncodeJson(body))!, stop);
}
