using System.Collections.Immutable;
using System.Globalization;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Trips;

/// <summary>
/// Gathers the facts of a trip's story from the public API of one node: the trip, those that it
/// took the place of, and those that took its place.
/// </summary>
public sealed class StoryReader(PublicClient node, Language language)
{
    /// <summary>Trips of one chain; older ones are left out.</summary>
    private const int ChainMax = 16;

    /// <summary>Later proposals that are searched for a trip's replacement.</summary>
    private const int LaterTripsMax = 5_000;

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
        await foreach (TransactionAnswer each in node.Transactions(
            nameof(ProposeTrip), asked.Home, isAppliedOnly: true, LaterTripsMax)
            .WithCancellation(stop))
        {
            if (each.Index <= asked.Index)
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
        if (await node.FindTransactionAsync(new TransactionId(id.Digest), stop) is not { } found)
        {
            return null;
        }

        if (found is { Withheld: not null, Kind: nameof(ProposeTrip) })
        {
            throw UserException.Failed(
                $"The stops of trip {id} are withheld until a day after it ends. Use --data, or "
                + "pass a valid token of a member or an auditor with --token-file.");
        }

        return found.Kind == nameof(ProposeTrip)
            ? Asked.Of(found)
            : throw UserException.Failed(
                $"{id} is a {found.Kind} transaction, not a trip. Give the id of a trip.");
    }

    private async Task<TripFacts> TripAsync(Asked asked, CancellationToken stop)
    {
        TripAnswer trip = await node.TripAsync(asked.Id, stop);
        TripState state = StoryParts.Known(trip.State);
        LegAnswer[] legs = [.. trip.Legs];
        List<StopFacts> stops = [];
        foreach (LegAnswer leg in legs)
        {
            StopFacts stopped =
                await _parts.StopAsync(asked.Id, asked.Home, leg, asked.At, stop);
            Timestamp? until = asked.Body.Legs
                .FirstOrDefault(each => IsSame(each, leg))?.Window.Until;
            stops.Add(until < stopped.Window.Until
                ? stopped with { FirstUntil = until }
                : stopped);
        }

        Timestamp? decideBy = trip.DecideBy;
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

    /// <summary>Whether it is that stop, perhaps moved or with a later end.</summary>
    private static bool IsSame(LegRequest asked, LegAnswer leg) =>
        asked.Evse == (leg.MovedFrom ?? leg.Evse) && asked.Window.From == leg.Window.From;

    private static bool IsAfterPromise(LegState state) => state
        is not (LegState.Waiting or LegState.Held or LegState.Accepted or LegState.Released);

    /// <summary>The first that concerned a leg was its owner's answer; the last of them
    /// counts.</summary>
    private async Task<Timestamp> PromisedAsync(LegAnswer[] legs, CancellationToken stop)
    {
        Timestamp last = new(0);
        foreach (LegAnswer leg in legs)
        {
            Timestamp at = (await node.TransactionAsync(leg.Transactions.First(), stop)).Time;
            last = at > last ? at : last;
        }

        return last;
    }

    /// <summary>
    /// The rules' reason stands with the proposal, an owner's as "leg 2: OCCUPIED" with the trip.
    /// </summary>
    private RefusalFacts Refusal(Asked asked, TripAnswer trip)
    {
        string text = trip.Reason ?? "";
        int end = text.IndexOf(':', StringComparison.Ordinal);
        int? leg = end > 4 && text.StartsWith("leg ", StringComparison.Ordinal)
            && int.TryParse(text[4..end], CultureInfo.InvariantCulture, out int number)
                ? number
                : null;
        if (asked.Outcome.Code == OutcomeCode.Applied)
        {
            string name = text[(end + 1)..].Trim().Replace("_", "", StringComparison.Ordinal);
            return Enum.TryParse(name, ignoreCase: true, out RefusalReason reason)
                ? new RefusalFacts(leg, reason)
                : new RefusalFacts(leg, null, null, text);
        }

        string sentence = asked.Outcome.Reasons is { } both ? language[both.En, both.Pt] : text;
        return new RefusalFacts(leg, null, asked.Outcome.ReasonCode, sentence);
    }

    /// <summary>What was asked for, as it stands in its block.</summary>
    private sealed record Asked(
        TripId Id,
        CompanyId Home,
        long Index,
        Timestamp At,
        ProposeTrip Body,
        OutcomeAnswer Outcome,
        Timestamp? WaitsUntil)
    {
        public static Asked Of(TransactionAnswer proposal) => new(
            new TripId(proposal.Id.Digest),
            proposal.Company,
            proposal.Index,
            proposal.Time,
            proposal.Body.Read(ProposeTrip.Codec),
            proposal.Outcome,
            proposal.Effects.Select(each => each.Read(Effect.Codec))
                .OfType<TripWaits>().FirstOrDefault()?.Until);
    }
}
