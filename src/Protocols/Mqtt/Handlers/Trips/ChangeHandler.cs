using System.Text.Json;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Trips;

/// <summary>
/// Changes trips for cars, or says what that would cost: one transaction for a request, and one
/// final reply. What the ledger has done already is answered as done, so that a request may be
/// asked again at any time.
/// </summary>
internal sealed class ChangeHandler(
    HandlerLedger ledger, DeviceBroker broker, DeviceStore store, TripService trips,
    HandlerLoop loop, TimeProvider wall, OwnTrips own)
{
    private readonly HashSet<(string Car, MessageId Id)> _open = [];

    private Timestamp WallNow => new(wall.GetUtcNow().ToUnixTimeMilliseconds());

    /// <summary>Replies to a repeated request with the outcome of its first transaction.</summary>
    /// <param name="message">The request.</param>
    /// <param name="takeAsNew">Runs if that transaction has no outcome, and never will.</param>
    /// <param name="ct">Stops the wait.</param>
    public void OnRepeated(Received message, Action takeAsNew, CancellationToken ct)
    {
        if (_open.Contains(KeyOf(message)))
        {
            Send(message, Reply.Pending(message.Envelope.Id));
        }
        else if (store.FindTransaction(message.From.User, message.Envelope.Id) is { } first)
        {
            Await(message, first, trips.ResumeAsync(first, ct), takeAsNew, ct);
        }
        else
        {
            takeAsNew();
        }
    }

    public void On(Received message, CancelRequest request, CancellationToken ct)
    {
        if (Find(message, request.Trip, end => Ended(message, end, request.Leg)) is not { } trip)
        {
            return;
        }

        if (IsTakenBack(trip, request.Leg))
        {
            Finish(message, Done(message, trip));
            return;
        }

        Submit(message, trips.Cancel(request.Trip, request.Leg), ct);
    }

    /// <summary>Snoozing again by one id is the same snooze: its end is counted once.</summary>
    public void On(Received message, SnoozeRequest request, CancellationToken ct)
    {
        if (Find(message, request.Trip, end => Ended(message, end, null)) is not null)
        {
            Submit(message, trips.Snooze(request.Trip, request.ForMs), ct);
        }
    }

    /// <summary>More time or energy at a stop.</summary>
    public void On(Received message, ExtendRequest request, CancellationToken ct)
    {
        LedgerState state = ledger.State();
        if (Find(message, request.Leg.Trip, end => TooLate(message, end)) is not { } trip)
        {
            return;
        }

        if (Extending.Refuse(state, trip, request) is var (code, why))
        {
            Finish(message, Reply.Refused(message.Envelope.Id, code, why));
            return;
        }

        Leg leg = trip.Legs[request.Leg.Number - 1];
        LegRequest more =
            Extending.Lengthen(state, request.Leg, leg, request.Until, request.EnergyWh);
        if (more != leg.Request)
        {
            Submit(message, trips.Extend(request.Leg, more), ct);
        }
        else
        {
            Finish(message, Extended(message, request.Leg));
        }
    }

    /// <summary>Nothing is done, and so nothing is kept.</summary>
    public void On(Received message, CostsRequest request)
    {
        if (Find(message, request.Trip, end => TooLate(message, end)) is { } trip)
        {
            Send(message, Reply.Done(
                message.Envelope.Id,
                TripCosts.Of(ledger.State(), ledger.Now(), trip, PlanOf(trip.Id))));
        }
    }

    private PinnedPlan? PlanOf(TripId id) => store.FindReservation(id)?.Plan;

    private static (string, MessageId) KeyOf(Received message) =>
        (message.From.User, message.Envelope.Id);

    /// <summary>The car's trip in the state; null when the car was told why there is none.
    /// </summary>
    private Trip? Find(Received message, TripId id, Func<ReservationBody, Reply> ended)
    {
        if (store.FindReservation(id) is not { } kept || kept.Device != message.From.User)
        {
            Finish(message, Reply.Refused(
                message.Envelope.Id, ReplyCode.NotFound,
                $"body.trip: {id} does not belong to this car"));
            return null;
        }

        if (own.FindEnd(kept) is { } end)
        {
            Finish(message, ended(end));
            return null;
        }

        if (!ledger.State().Trips.TryGetValue(id, out Trip? trip))
        {
            // An earlier process saw it on the ledger; this one has not caught up.
            Send(message, Reply.Refused(
                message.Envelope.Id, ReplyCode.Busy,
                "the node is catching up with the ledger; retry later",
                (long)HandlerLimits.BehindRetry.TotalMilliseconds));
        }

        return trip;
    }

    private void Submit(Received message, Transaction change, CancellationToken ct)
    {
        store.PutRequest(message.From.User, message.Envelope, change, null, WallNow);
        Await(message, change, trips.SubmitAsync(change, ct), null, ct);
    }

    private void Await(
        Received message, Transaction change, Task<Submission> result, Action? ifLost,
        CancellationToken ct)
    {
        Send(message, Reply.Pending(message.Envelope.Id));
        _open.Add(KeyOf(message));
        loop.Continue(result, end => OnDecided(message, change.Body, end, ifLost), ct);
    }

    private void OnDecided(Received message, Body body, Submission end, Action? ifLost)
    {
        _open.Remove(KeyOf(message));
        if (end.Outcome is null && ifLost is not null)
        {
            ifLost();
            return;
        }

        Finish(message, end.Outcome switch
        {
            null => Reply.Refused(
                message.Envelope.Id, ReplyCode.Expired,
                end.Why ?? "the transaction was not decided in time; send a new request"),
            { IsApplied: true } => body switch
            {
                ExtendLeg extended => Extended(message, extended.Leg),
                SnoozeTrip snooze => Done(message, snooze.Trip),
                _ => Done(message, ((CancelTrip)body).Trip),
            },
            var refused => new Reply(
                message.Envelope.Id, Ok: false, ReservationMaking.CodeOf(refused.Code),
                Why: refused.Detail ?? refused.Code.ToString(),
                Reason: ReservationMaking.ReasonOf(refused)),
        });
    }

    /// <summary>The ledger took it; if that is long ago the trip may have left the state.</summary>
    private Reply Done(Received message, TripId id) =>
        ledger.State().Trips.TryGetValue(id, out Trip? trip)
            ? Done(message, trip)
            : store.FindReservation(id) is { } kept && own.FindEnd(kept) is { } end
            ? Reply.Done(message.Envelope.Id, end)
            : Reply.Done(message.Envelope.Id);

    /// <summary>Of a trip that has left the state; it is answered as it was before that.</summary>
    private static Reply Ended(Received message, ReservationBody end, int? leg)
    {
        bool isTakenBack = leg is { } number
            ? number <= end.Legs.Length && end.Legs[number - 1] is "CANCELED" or "REPLACED"
            : end.State == ReservationState.Canceled;
        return isTakenBack
            ? Reply.Done(message.Envelope.Id, end)
            : TooLate(message, end);
    }

    private static Reply TooLate(Received message, ReservationBody end) => Reply.Refused(
        message.Envelope.Id, ReplyCode.Conflict, $"body.trip: {end.Trip} has ended: {end.State}");

    /// <summary>The stop as the ledger has it now; whatever asked first made it so.</summary>
    private Reply Extended(Received message, LegId id) =>
        ledger.State().Trips.TryGetValue(id.Trip, out Trip? trip)
            ? Reply.Done(message.Envelope.Id, Extending.Body(
                ledger.State(), id, trip.Legs[id.Number - 1], PlanOf(id.Trip)))
            : Reply.Done(message.Envelope.Id);

    private static bool IsTakenBack(Trip trip, int? leg) => leg is { } number
        ? number <= trip.Legs.Length && IsTakenBack(trip.Legs[number - 1])
        : trip.State == TripState.Canceled
            || (trip.State == TripState.Confirmed && trip.Legs.All(IsTakenBack));

    // What was given up ends as soon as its owner has freed it.
    private static bool IsTakenBack(Leg leg) =>
        leg.State is LegState.Canceled or LegState.Replaced
        || leg is { State: LegState.Confirmed, GivenUpAt: not null };

    private static Reply Done(Received message, Trip trip) =>
        Reply.Done(message.Envelope.Id, ReservationMaking.Body(trip));

    private void Finish(Received message, Reply reply)
    {
        byte[] bytes = JsonSerializer.SerializeToUtf8Bytes(reply, Reply.Json);
        Envelope request = message.Envelope;
        store.PutReply(message.From.User, request.Id, new(request.BodyHash, bytes), WallNow);
        Send(message, reply);
    }

    private void Send(Received message, Reply reply) => broker.TrySend(
        message.From,
        new DownTopic.Reply(((UpTopic.Request)message.Topic).Op),
        broker.NewId(),
        reply);
}
