using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Audit;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Trips;

/// <summary>
/// Gathers the facts of a trip's story from the public API of one node: the trip, those that it
/// took the place of, and those that took its place.
/// </summary>
public sealed class StoryReader(PublicNode node, Language language)
{
    /// <summary>Trips of one chain; older ones are left out.</summary>
    private const int ChainMax = 16;

    /// <summary>Pages of proposals that are looked at for what took a trip's place.</summary>
    private const int LaterPagesMax = 50;

    private readonly StoryParts _parts = new(node);

    /// <summary>The chain, the oldest first.</summary>
    /// <exception cref="UserException">There is no such trip, or a part of it is not known to
    /// the node.</exception>
    public async Task<ImmutableArray<TripFacts>> ReadAsync(TripId id, CancellationToken stop)
    {
        Asked asked = await AskedAsync(id, stop)
            ?? throw UserException.Failed(
                $"Trip {id} is not on the ledger. Check the id. If the trip was just requested, "
                + "try again in a moment.");
        List<TripFacts> chain = [await TripAsync(asked, stop)];
        TripId? earlier = asked.Body.Replaces;
        while (chain[0].WasPromised && earlier is { } replaced && chain.Count < ChainMax)
        {
            Asked before = (await AskedAsync(replaced, stop))!;
            chain.Insert(0, await TripAsync(before, stop));
            earlier = before.Body.Replaces;
        }

        if (chain[^1].Stops.Any(stop => stop is { State: LegState.Replaced, ReplacedBy: null }))
        {
            await AddLaterAsync(chain, asked, stop);
        }

        await AddNamedAsync(chain, stop);
        return [.. chain.OrderBy(trip => trip.AskedAt)];
    }

    /// <summary>Each stop may have given its place to another trip, and those of that one again.
    /// </summary>
    private async Task AddNamedAsync(List<TripFacts> chain, CancellationToken stop)
    {
        for (int i = 0; i < chain.Count; i++)
        {
            foreach (TripId id in chain[i].Stops.Select(each => each.ReplacedBy).OfType<TripId>())
            {
                if (chain.Count < ChainMax && !chain.Exists(trip => trip.Id == id))
                {
                    chain.Add(await TripAsync((await AskedAsync(id, stop))!, stop));
                }
            }
        }
    }

    /// <summary>
    /// In edition 1 a stop does not name what took its place: of those that were to, the one that
    /// was promised did.
    /// </summary>
    private async Task AddLaterAsync(List<TripFacts> chain, Asked asked, CancellationToken stop)
    {
        List<Asked> later = [];
        string path = $"/v1/transactions?kind=ProposeTrip&outcome=APPLIED&company={asked.Home}";
        await foreach (JsonElement each in node.ListAsync(path, LaterPagesMax, stop))
        {
            if (each.GetProperty("index").GetInt64() <= asked.Index)
            {
                break;
            }

            Asked one = Asked.Of(each);
            if (one.Body.Replaces is not null)
            {
                later.Insert(0, one);
            }
        }

        foreach (Asked each in later)
        {
            if (each.Body.Replaces == chain[^1].Id && chain.Count < ChainMax
                && await TripAsync(each, stop) is { WasPromised: true } trip)
            {
                chain.Add(trip);
            }
        }
    }

    private async Task<Asked?> AskedAsync(TripId id, CancellationToken stop)
    {
        if (await node.FindAsync($"/v1/transactions/{id}", stop) is not { } found)
        {
            return null;
        }

        return !found.TryGetProperty("kind", out JsonElement kind)
            ? throw UserException.Failed($"Trip {id} is not in a block yet. Try again shortly.")
            : kind.GetString() == nameof(ProposeTrip)
            ? Asked.Of(found)
            : throw UserException.Failed(
                $"{id} is a {kind.GetString()} transaction, not a trip. Give the id of a trip.");
    }

    private async Task<TripFacts> TripAsync(Asked asked, CancellationToken stop)
    {
        JsonElement trip = await node.GetAsync($"/v1/trips/{asked.Id}", stop);
        TripState state = StoryParts.Enum<TripState>(trip.GetProperty("state"));
        JsonElement[] legs = [.. trip.GetProperty("legs").EnumerateArray()];
        List<StopFacts> stops = [];
        foreach (JsonElement leg in legs)
        {
            StopFacts stopped =
                await _parts.StopAsync(asked.Id, asked.Home, leg, asked.At, stop);
            Timestamp? until = asked.Body.Legs
                .FirstOrDefault(each => IsSame(each, leg))?.Window.Until;
            stops.Add(until < stopped.Window.Until
                ? stopped with { FirstUntil = until }
                : stopped);
        }

        Timestamp? decideBy = trip.TryGetProperty("decideBy", out JsonElement by)
            ? Timestamp.Parse(by.GetString()!)
            : null;
        bool hasWaited = asked.WaitsUntil is not null;
        bool isServed = hasWaited && state != TripState.Waiting && decideBy != asked.WaitsUntil;
        return new TripFacts(
            asked.Id, await _parts.CompanyAsync(asked.Home, stop), state, asked.At, [.. stops])
        {
            DecideBy = decideBy,
            PromisedAt = stops.All(each => IsAfterPromise(each.State))
                ? await PromisedAsync(legs, stop)
                : null,
            WaitsUntil = asked.WaitsUntil,
            // It was held from then on until the owners had to have answered.
            ServedAt = isServed
                ? new Timestamp(decideBy!.Value.UnixMs - asked.Body.DecideWithinMs)
                : null,
            IsOtherChoice = !asked.Body.Legs.Zip(legs).All(each => IsSame(each.First, each.Second)),
            IsInstead = asked.Body.Replaces is not null,
            Refusal = state == TripState.Refused ? Refusal(asked, trip) : null,
        };
    }

    /// <summary>Whether it is that stop, perhaps with a later end.</summary>
    private static bool IsSame(LegRequest asked, JsonElement leg) =>
        asked.Evse.ToString() == leg.GetProperty("evse").GetString()
        && asked.Window.From
            == PublicNode.Read(TimeWindow.Codec, leg.GetProperty("window")).From;

    private static bool IsAfterPromise(LegState state) => state
        is not (LegState.Waiting or LegState.Held or LegState.Accepted or LegState.Released);

    /// <summary>The first that concerned a leg was its owner's answer; the last of them
    /// counts.</summary>
    private async Task<Timestamp> PromisedAsync(JsonElement[] legs, CancellationToken stop)
    {
        Timestamp last = new(0);
        foreach (JsonElement leg in legs)
        {
            string answer = leg.GetProperty("transactions")[0].GetString()!;
            JsonElement said = await node.GetAsync($"/v1/transactions/{answer}", stop);
            Timestamp at = Timestamp.Parse(said.GetProperty("time").GetString()!);
            last = at > last ? at : last;
        }

        return last;
    }

    /// <summary>
    /// The rules' reason stands with the proposal, an owner's as "leg 2: OCCUPIED" with the trip.
    /// </summary>
    private RefusalFacts Refusal(Asked asked, JsonElement trip)
    {
        string text = trip.TryGetProperty("reason", out JsonElement reason)
            ? reason.GetString()!
            : "";
        int end = text.IndexOf(':', StringComparison.Ordinal);
        int? leg = end > 4 && text.StartsWith("leg ", StringComparison.Ordinal)
            && int.TryParse(text[4..end], CultureInfo.InvariantCulture, out int number)
                ? number
                : null;
        if (asked.Outcome.GetProperty("code").GetString() == "APPLIED")
        {
            return new RefusalFacts(leg, StoryParts.Enum<RefusalReason>(text[(end + 1)..].Trim()));
        }

        ReasonCode? code = asked.Outcome.TryGetProperty("reasonCode", out JsonElement rule)
            ? StoryParts.Enum<ReasonCode>(rule)
            : null;
        string? sentence = asked.Outcome.TryGetProperty("reasons", out JsonElement reasons)
            ? reasons.GetProperty(language == Language.English ? "en" : "pt").GetString()
            : text;
        return new RefusalFacts(leg, null, code, sentence);
    }

    /// <summary>What was asked for, as it stands in its block.</summary>
    private sealed record Asked(
        TripId Id,
        CompanyId Home,
        long Index,
        Timestamp At,
        ProposeTrip Body,
        JsonElement Outcome,
        Timestamp? WaitsUntil)
    {
        public static Asked Of(JsonElement json) => new(
            new TripId(Digest.Parse(json.GetProperty("id").GetString()!)),
            CompanyId.Parse(json.GetProperty("company").GetString()!),
            json.GetProperty("index").GetInt64(),
            Timestamp.Parse(json.GetProperty("time").GetString()!),
            PublicNode.Read(ProposeTrip.Codec, json.GetProperty("body")),
            json.GetProperty("outcome"),
            json.GetProperty("effects").EnumerateArray()
                .Select(each => PublicNode.Read(Effect.Codec, each))
                .OfType<TripWaits>().FirstOrDefault()?.Until);
    }
}
