using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Trips;

/// <summary>Passes a car's reservation to the trip service, and sends one final reply.</summary>
internal sealed class TripHandler(
    HandlerLedger ledger, DeviceBroker broker, DeviceStore store, TripService trips,
    HandlerLoop loop, TimeProvider wall, ReceiptHandler receipts, ReplanHandler replans,
    OwnTrips own, Func<DeviceAddress, RetailPlan?>? planOf = null)
{
    private const string NotDecided = "the transaction was not decided in time; use a new id";

    private readonly SortedDictionary<string, WaitingRequest> _proposing =
        new(StringComparer.Ordinal);
    private readonly SortedDictionary<TripId, WaitingRequest> _waiting = [];
    private readonly SortedDictionary<string, WaitingRequest> _replanning =
        new(StringComparer.Ordinal);
    private readonly SortedDictionary<TripId, TripRefused> _refusals = [];

    private Timestamp WallNow => new(wall.GetUtcNow().ToUnixTimeMilliseconds());

    /// <summary>Takes a reserve request whose id is not known yet.</summary>
    /// <param name="message">The request.</param>
    /// <param name="request">Its body.</param>
    /// <param name="ct">Stops it.</param>
    /// <param name="replaced">The trip whose place the new one takes, or one leg of it.</param>
    public void OnReserve(
        Received message, ReserveRequest request, CancellationToken ct,
        (TripId Trip, int? Leg)? replaced = null)
    {
        WaitingRequest asked = WaitingRequest.Start(message, request, ct);
        LedgerState state = ledger.State();
        if (replaced is { Trip: var old } && RefuseReplacing(asked, old) is { } refusal)
        {
            Finish(asked, refusal);
            return;
        }

        RetailPlan? plan = planOf?.Invoke(asked.From);
        if (ReservationMaking.Reject(asked.Id, state, request, plan) is { } rejection)
        {
            Finish(asked, rejection);
            return;
        }

        // Once submitted, it could be confirmed long after the driver has given up.
        if (trips.WhyNoQuorum() is { } why)
        {
            Reply refused = Reply.Refused(
                asked.Id, ReplyCode.Unavailable,
                $"nothing was reserved: {why}; retry later with a new id");
            Finish(asked, refused with { Reason = "NO_QUORUM" });
            return;
        }

        ImmutableArray<string> codes = [.. request.Legs.Select(
            _ => PlugCode.Of(RandomNumberGenerator.GetBytes(PlugCode.Length)))];
        (Transaction proposal, _) =
            trips.Propose(state, request, [.. codes.Select(PlugCode.SecretOf)], replaced);

        // The secrets first: a trip whose secrets are lost could never be used.
        byte[] legs =
            KeptReservation.Encode(codes, request, ReservationMaking.PinPlan(state, request, plan));
        store.PutRequest(asked.User, message.Envelope, proposal, legs, WallNow);
        Send(asked, Reply.Pending(asked.Id));
        asked.Trace?.Propose();
        Await(asked, trips.SubmitAsync(proposal, ct), ct);
    }

    /// <summary>Sends the reason to cars whose proposals wait for a quorum.</summary>
    public void Work()
    {
        string? why = _proposing.Count == 0 ? null : trips.WhyNoQuorum();
        foreach (WaitingRequest asked in _proposing.Values.Where(each => each.Told != why))
        {
            asked.Told = why;
            if (why is not null)
            {
                Send(asked, Reply.Pending(asked.Id) with { Why = why });
            }
        }
    }

    /// <summary>
    /// A request came again while it was being worked on, perhaps by an earlier process.
    /// </summary>
    public void OnRepeated(Received message, CancellationToken ct)
    {
        WaitingRequest asked = WaitingRequest.Of(message);
        if (_proposing.ContainsKey(asked.Key)
            || _replanning.ContainsKey(asked.Key)
            || _waiting.Values.Any(each => each.User == asked.User && each.Id == asked.Id))
        {
            Send(asked, Reply.Pending(asked.Id));
            return;
        }

        // Version 1.4.0 stored the secrets in a second write, before it proposed the trip.
        if (store.FindReservation(asked.User, asked.Id) is not { } kept)
        {
            Finish(asked, Reply.Refused(asked.Id, ReplyCode.Expired, NotDecided));
            return;
        }

        Send(asked, Reply.Pending(asked.Id));
        if (kept.Trip is { } trip)
        {
            Follow(asked, trip);
        }
        else if (store.FindTransaction(asked.User, asked.Id) is { } proposal)
        {
            Await(asked, trips.ResumeAsync(proposal, ct), ct);
        }
        else
        {
            Timestamp takenAt = store.FindReplyTime(asked.User, asked.Id)
                ?? WallNow.Plus(-DeviceLimits.ReplyKept);
            Digest secretHash = LegRequest.HashSecret(kept.Codes[0].Secret);
            Await(asked, trips.FindProposalAsync(secretHash, takenAt, ct), ct);
        }
    }

    private void Await(WaitingRequest asked, Task<Submission> proposal, CancellationToken ct)
    {
        _proposing[asked.Key] = asked;
        loop.Continue(proposal, end => OnDecided(asked, end), ct);
    }

    private void OnDecided(WaitingRequest asked, Submission end)
    {
        _proposing.Remove(asked.Key);
        asked.Trace?.Decide(end);
        TripId trip = new(end.Id.Digest);
        switch (end.Outcome)
        {
            case null:
                Finish(asked, Reply.Refused(asked.Id, ReplyCode.Expired, end.Why ?? NotDecided));
                break;
            case { IsApplied: false } refused:
                End(
                    asked,
                    ReservationMaking.CodeOf(refused.Code),
                    refused.Detail ?? refused.Code.ToString(),
                    new ReserveReply(trip, Outcome: Primitives.Encoding.EnumNames.UpperSnake(
                        refused.Code.ToString())),
                    asked.FindTaken(ledger.State()),
                    asked.Request?.Journey,
                    ReservationMaking.ReasonOf(refused));
                break;
            default:
                store.SetTrip(asked.User, asked.Id, trip);
                Follow(asked, trip);
                break;
        }
    }

    /// <summary>Waits for the CPOs' responses to a trip that the ledger has taken.</summary>
    private void Follow(WaitingRequest asked, TripId id)
    {
        _waiting[id] = asked;
        LedgerState state = ledger.State();
        Look(state);
        if (!state.Trips.TryGetValue(id, out Trip? trip))
        {
            FinishIfLeft(asked, id);
        }
        else if (!IsReasonAhead(trip))
        {
            Settle(trip);
        }
    }

    public void On(HandlerInput.Replanned replanned)
    {
        if (_replanning.Remove(replanned.Key, out WaitingRequest? asked))
        {
            Finish(asked, replanned.Reply);
        }
    }

    /// <summary>The request whose car waits for a trip; null when none does.</summary>
    public WaitingRequest? FindWaiting(TripId trip) => _waiting.GetValueOrDefault(trip);

    /// <summary>
    /// Remembers who has answered, for an expired trip does not say it, and lets the car know.
    /// </summary>
    public void Look(LedgerState after)
    {
        foreach ((TripId id, WaitingRequest asked) in _waiting)
        {
            Trip? trip = after.Trips.GetValueOrDefault(id);
            asked.Look(trip);
            if (trip is { State: TripState.Held or TripState.Waiting })
            {
                Tell(trip);
            }
        }
    }

    public void On(Effect effect)
    {
        if (effect is TripRefused refused)
        {
            if (_refusals.Count >= HandlerLimits.RefusedKept)
            {
                _refusals.Clear();
            }

            _refusals[refused.Leg.Trip] = refused;
        }

        if (effect is not TripHeld && TripFold.TripOf(effect) is { } id
            && ledger.State().Trips.TryGetValue(id, out Trip? trip) && trip.Home == ledger.Self
            && !IsReasonAhead(trip))
        {
            Settle(trip);
            Tell(trip);
        }
    }

    /// <summary>
    /// After a pause of the chain a trip can end and leave the state in one block.
    /// </summary>
    public void On(RetiredRows retired)
    {
        foreach (Trip trip in retired.LeftTrips)
        {
            Settle(trip);
            _refusals.Remove(trip.Id);
        }

        // A resumed request can find a trip that left in a block before this one.
        _waiting.Where(each => !own.State.Trips.ContainsKey(each.Key)).ToList()
            .ForEach(each => FinishIfLeft(each.Value, each.Key));
    }

    /// <summary>Settles the trips that were decided in blocks that the handlers skipped.</summary>
    public void OnSkipped()
    {
        LedgerState state = ledger.State();
        foreach ((TripId id, WaitingRequest asked) in _waiting.ToArray())
        {
            if (state.Trips.TryGetValue(id, out Trip? trip))
            {
                Settle(trip);
                Tell(trip);
            }
            else
            {
                FinishIfLeft(asked, id);
            }
        }
    }

    private void FinishIfLeft(WaitingRequest asked, TripId id)
    {
        if (store.FindReservation(id) is { } kept && own.FindEnd(kept) is { } end)
        {
            _waiting.Remove(id);
            Finish(asked, Reply.Refused(
                asked.Id, ReplyCode.Expired, $"the trip of this request, {id}, has already ended",
                new ReserveReply(id, end.State)));
        }
    }

    private Reply? RefuseReplacing(WaitingRequest asked, TripId old) =>
        store.FindReservation(old) is not { } kept || kept.Device != asked.User
            ? Reply.Refused(asked.Id, ReplyCode.NotFound, $"body.trip: {old} is not this car's")
            : own.FindEnd(kept) is { } end ? Reply.Refused(
                asked.Id, ReplyCode.Conflict, $"body.trip: {old} has ended: {end.State}")
            : null;

    /// <summary>Returns whether a trip is rejected in a block that the handlers have yet to read.
    /// Only that block has the reason, and it settles the trip.</summary>
    private bool IsReasonAhead(Trip trip) => trip.State == TripState.Refused
        && !_refusals.ContainsKey(trip.Id)
        && own.State.Trips.GetValueOrDefault(trip.Id)?.State != TripState.Refused;

    /// <summary>Gives the final reply once the trip is decided.</summary>
    private void Settle(Trip trip)
    {
        if (trip.State == TripState.Waiting
            && _waiting.TryGetValue(trip.Id, out WaitingRequest? waits)
            && WaitMaking.Why(ledger.State(), trip) is var why && waits.Told != why)
        {
            waits.Told = why;
            Send(waits, Reply.Pending(waits.Id) with { Why = why });
        }

        if (trip.State is TripState.Held or TripState.Waiting
            || !_waiting.Remove(trip.Id, out WaitingRequest? asked))
        {
            return;
        }

        asked.Trace?.Look(trip);
        switch (trip.State)
        {
            case TripState.Refused:
                EndRefused(asked, trip);
                break;
            case TripState.Expired:
                End(
                    asked,
                    ReplyCode.Expired,
                    asked.WhyExpired,
                    new ReserveReply(trip.Id, ReservationState.Expired),
                    asked.Unanswered,
                    asked.WithoutSilent(ledger.Self));
                break;
            case TripState.Canceled when trip.Legs[0].State == LegState.Released:
                Finish(asked, Reply.Refused(
                    asked.Id, ReplyCode.Conflict, "the trip was canceled before it was confirmed",
                    new ReserveReply(trip.Id, ReservationState.Canceled)));
                break;
            default:
                Finish(asked, Reply.Done(asked.Id, TripReplies.Confirmed(
                    ledger.State(), trip, store.FindReservation(asked.User, asked.Id)!)));
                break;
        }

        if (trip.State == TripState.Confirmed)
        {
            receipts.Follow(asked.From, trip.Id);
        }
    }

    private void EndRefused(WaitingRequest asked, Trip trip)
    {
        TripRefused? refusal = _refusals.GetValueOrDefault(trip.Id);
        (ReplyCode code, string why, ReserveReply body) = TripReplies.Refused(trip.Id, refusal);
        End(
            asked,
            code,
            why,
            body,
            refusal is null
                ? []
                : [ReservationMaking.Body(trip.Legs[refusal.Leg.Number - 1].Request)],
            asked.Request?.Journey);
    }

    /// <summary>A reservation came to nothing: the reply may say what could be had instead.
    /// </summary>
    private void End(
        WaitingRequest asked, ReplyCode code, string why, ReserveReply body,
        IEnumerable<LegBody> lost, JourneyBody? journey, string? reason = null)
    {
        _replanning[asked.Key] = asked;
        asked.Trace?.Replan();
        Reply refusal = Reply.Refused(asked.Id, code, why, body) with { Reason = reason };
        RetailPlan? plan = planOf?.Invoke(asked.From);
        if (replans.TryBegin(
            asked.Key, refusal, body, journey, lost, plan, asked.Stop) is { } final)
        {
            _replanning.Remove(asked.Key);
            Finish(asked, final);
        }
    }

    public void Tell(Trip trip)
    {
        if ((!_waiting.TryGetValue(trip.Id, out WaitingRequest? asked) || asked.IsNews(trip))
            && store.FindReservation(trip.Id) is { } kept
            && DeviceAddress.TryParseUser(ledger.Self, kept.Device, out DeviceAddress? device))
        {
            broker.TrySend(device!, new DownTopic.ReservationEvent(), broker.NewId(),
                ReservationMaking.Body(trip));
        }
    }

    private void Finish(WaitingRequest asked, Reply reply)
    {
        byte[] bytes = JsonSerializer.SerializeToUtf8Bytes(reply, Reply.Json);
        store.PutReply(asked.User, asked.Id, new KeptReply(asked.BodyHash, bytes), WallNow);
        Send(asked, reply);
        asked.Trace?.End(reply);
    }

    private void Send(WaitingRequest asked, Reply reply) => broker.TrySend(
        asked.From, new DownTopic.Reply(asked.Op), broker.NewId(), reply);
}
