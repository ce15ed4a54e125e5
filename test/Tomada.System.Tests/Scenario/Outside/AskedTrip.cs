using System.Net;
using System.Text;
using System.Text.Json;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>How far a trip has come, in the order in which the ledger decides it.</summary>
public enum TripStep
{
    None,
    Held,
    Answered,
    Confirmed,
    Charging,
    Ended,
    Accepted,
}

/// <summary>
/// A trip of A's driver whose every word the test says itself: as A, as the owners and as their
/// stations. What is not on the ledger yet is said again, as after any answer that did not come.
/// </summary>
internal sealed class AskedTrip : IDisposable
{
    private const int EnergyWh = 1_000;
    private const long GridMs = 5 * 60_000;
    private readonly OutsideNetwork _network;
    private readonly Digest _id;
    private readonly StationKey _key;
    private readonly Site _site;
    private readonly Company[] _owners;
    private readonly byte[] _secret = Digest.Of("the car's secret"u8).ToArray();

    private AskedTrip(OutsideNetwork network, Digest id, string name, Company[] owners)
    {
        _id = id;
        _network = network;
        _owners = owners;
        _key = StationKey.LoadOrCreate(Path.Combine(network.NewFolder(), name));
        // Far from the road that other tests drive.
        _site = new Site(name, "Porto Alegre", -30_033_000, -51_230_000, 50_000);
    }

    /// <summary>What somebody was told is on the ledger.</summary>
    public List<Acknowledged> Answers { get; } = [];

    /// <summary>Puts one EVSE of each owner on the ledger, which no station serves.</summary>
    public static async Task<AskedTrip> AtAsync(
        OutsideNetwork network, string name, Company[] owners, CancellationToken stop)
    {
        Digest id = Digest.Parse((string)(await network.A.StatusAsync(stop))["network"]!);
        AskedTrip trip = new(network, id, name, owners);
        foreach (Company owner in owners)
        {
            await owner.PublishAsync("PutLocation", trip._site.LocationOf(owner), stop);
            await owner.PublishAsync(
                "PutEvse", trip._site.EvseOf(owner, 1, trip._key.Public.ToString()), stop);
            await owner.PublishAsync(
                "SetEvseAvailability", trip._site.OfferOf(owner, 1), stop);
        }

        return trip;
    }

    /// <summary>Says what is missing until the ledger has come so far.</summary>
    public Task ReachAsync(TripStep goal, Company seenAt, CancellationToken stop) =>
        Eventually.UntilAsync(
            async () =>
            {
                JsonNode? trip = (await FindAsync(seenAt, stop)).FirstOrDefault(IsAlive);
                TripStep step = StepOf(trip);
                if (step < goal && step < TripStep.Ended)
                {
                    await TrySayAsync(step, trip, stop);
                }

                return step;
            },
            step => step >= goal,
            $"the trip to be {goal}");

    /// <summary>Every trip that was ever asked for there, as a company tells it.</summary>
    public async Task<JsonNode[]> FindAsync(Company at, CancellationToken stop) =>
    [
        .. (await at.ListAsync("/v1/trips", stop)).Where(trip =>
            (string?)trip["legs"]![0]!["evse"] == _site.Evse(_owners[0], 1)),
    ];

    public static bool IsAlive(JsonNode trip) =>
        (string?)trip["state"] is not ("REFUSED" or "EXPIRED");

    public void Dispose() => _key.Dispose();

    /// <summary>At the end of a month, an accepted CDR is settled at once.</summary>
    private static TripStep StepOf(JsonNode? trip)
    {
        JsonNode[] legs = [.. (trip?["legs"]?.AsArray() ?? []).Select(leg => leg!)];
        string?[] states = [.. legs.Select(leg => (string?)leg["state"])];
        return legs.Length == 0 ? TripStep.None
            : (string?)legs[0]["cdr"]?["state"] is "ACCEPTED" or "SETTLED" ? TripStep.Accepted
            : states.Contains("FULFILLED") ? TripStep.Ended
            : states.Contains("CHARGING") ? TripStep.Charging
            : states.Contains("CONFIRMED") ? TripStep.Confirmed
            : states.Contains("ACCEPTED") ? TripStep.Answered
            : TripStep.Held;
    }

    private async Task TrySayAsync(TripStep step, JsonNode? trip, CancellationToken stop)
    {
        try
        {
            (Company sender, Body body) = step == TripStep.None
                ? (_network.A, await ProposalAsync(stop)) : Next(step, trip!);
            Answer answer = await sender.ControlAsync(
                "/control/v1/transactions",
                Encoding.UTF8.GetString(Body.Codec.EncodeJson(body)), stop);
            if (answer.Status == HttpStatusCode.OK)
            {
                Answers.Add(new Acknowledged(
                    (string)answer.Json["id"]!, (long)answer.Json["height"]!,
                    (long)answer.Json["index"]!));
            }
        }
        catch (Exception gone) when (gone is HttpRequestException or IOException or JsonException)
        {
            // The node died: nobody knows yet what became of the word.
        }
    }

    private (Company Sender, Body Body) Next(TripStep step, JsonNode trip)
    {
        JsonArray legs = trip["legs"]!.AsArray();
        int at = step < TripStep.Confirmed
            ? legs.Select(leg => (string?)leg!["state"]).ToList().IndexOf("HELD") : 0;
        LegId leg = new(new TripId(Digest.Parse((string)trip["id"]!)), at + 1);
        if (step < TripStep.Confirmed)
        {
            return (_owners[at], new AnswerLeg(leg, null));
        }

        SessionId session = new(leg, 1);
        Timestamp now = new(DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());
        if (step == TripStep.Confirmed)
        {
            SessionStart start = new(session, EvseOf(_owners[0]), _secret, now, 0);
            return (_owners[0], new StartSession(start, _key.Sign(start.SignedMessage(_id))));
        }

        SessionEnd end = new(session, 1, now, EnergyWh, EndReason.Driver);
        return (_owners[0], new EndSession(end, _key.Sign(end.SignedMessage(_id))));
    }

    /// <summary>One stop begins at once; several do so tomorrow, one after the other.</summary>
    private async Task<ProposeTrip> ProposalAsync(CancellationToken stop)
    {
        List<JsonNode> tariffs = await _network.A.ListAsync("/v1/tariffs", stop);
        DateTimeOffset begin = DateTimeOffset.UtcNow.AddDays(_owners.Length - 1);
        long from = begin.ToUnixTimeMilliseconds() / GridMs * GridMs;
        return new ProposeTrip(
            Digest.Of("a driver"u8), PriorityClass.Normal, 60_000,
            [
                .. _owners.Select((owner, i) => new LegRequest(
                    EvseOf(owner),
                    new TimeWindow(
                        new Timestamp(from + (i * 6 * GridMs)),
                        new Timestamp(from + ((i + 1) * 6 * GridMs))),
                    EnergyWh,
                    Digest.Parse((string)tariffs.Single(
                        each => (string?)each["id"] == $"{owner.Id}/dc")["hash"]!),
                    new Money(1_000, Currency.Brl),
                    LegRequest.HashSecret(_secret))),
            ]);
    }

    private EvseId EvseOf(Company owner) => EvseId.Parse(_site.Evse(owner, 1));
}
