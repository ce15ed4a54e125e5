using System.Text.Json;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Drivers;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Handlers.Stations;
using Tomada.Node.Handlers.Trips;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Handlers;

/// <summary>
/// Answers what devices ask. A request is known by (device, id): asked again it gets the same
/// reply, and the same id with another body is a conflict.
/// </summary>
internal sealed class RequestHandler(
    HandlerLedger ledger, DeviceBroker broker, DeviceStore store, DeviceRegistry registry,
    StationHandler stations, TripHandler trips, PlanHandler plans, TimeProvider wall,
    ReceiptHandler receipts, LegDelays delays, StationOrders orders, ChangeHandler changes,
    OwnTrips own,
    Func<DeviceAddress, long>? bootOf = null, DriverHandler? drivers = null,
    AdHocHandler? adHoc = null, Func<DeviceAddress, RetailPlan?>? planOf = null)
{
    private TripQueries Queries => new(ledger, store, own, delays, planOf);

    public void On(Received message, UpTopic.Request request, CancellationToken ct)
    {
        MessageId id = message.Envelope.Id;
        Timestamp now = new(wall.GetUtcNow().ToUnixTimeMilliseconds());
        if (message.Invalid is { } why)
        {
            BrokerMetrics.Refused("request");
            Send(message, request.Op, Reply.Refused(id, ReplyCode.Invalid, why));
        }
        else if (request.Op != RequestOp.Report
            && store.FindReply(message.From.User, id) is { } kept)
        {
            // A report's reply is never stored, so a meter reading needs no query.
            Repeat(message, request.Op, kept, ct);
        }
        else if (request.Op is RequestOp.Reserve or RequestOp.Replace or RequestOp.Charge
            && store.FindReservation(message.From.User, id) is not null)
        {
            // Replies are forgotten after a day, reservations are not: never a second one by one
            // id.
            trips.OnRepeated(message, ct);
        }
        else if (message.Envelope.Exp is { } exp && now >= exp)
        {
            // Last: what was taken in time is answered as it ended, however late it is asked again.
            Send(message, request.Op, Reply.Refused(
                id, ReplyCode.Expired, $"exp: {exp} has passed; send a new request"));
        }
        else
        {
            Take(message, request.Op, ct);
        }
    }

    private void Repeat(Received message, RequestOp op, KeptReply kept, CancellationToken ct)
    {
        MessageId id = message.Envelope.Id;
        if (kept.BodyHash != message.Envelope.BodyHash)
        {
            BrokerMetrics.Refused("conflict");
            Send(message, op, Reply.Refused(
                id, ReplyCode.Conflict,
                message.IsDirect
                    ? "Idempotency-Key: already used with a different body; use a new key"
                    : "id: already used with a different body; use a new id"));
        }
        else if (kept.Reply is { } bytes)
        {
            Send(message, op, JsonSerializer.Deserialize(bytes, Reply.Json)!);
        }
        else if (op is RequestOp.Cancel or RequestOp.Snooze or RequestOp.Extend)
        {
            changes.OnRepeated(message, () => Take(message, op, ct), ct);
        }
        else if (op is RequestOp.Start or RequestOp.Stop)
        {
            // What is done already is found done: it can be asked again.
            Take(message, op, ct);
        }
        else
        {
            trips.OnRepeated(message, ct);
        }
    }

    private void Take(Received message, RequestOp op, CancellationToken ct)
    {
        Envelope envelope = message.Envelope;
        switch (op)
        {
            case RequestOp.Boot when message.TryRead(out BootRequest? boot):
                stations.OnBoot(message.From, boot);
                orders.OnBoot(boot);
                Send(message, op, Reply.Done(envelope.Id, new BootReply(
                    (long)DeviceLimits.HeartbeatInterval.TotalMilliseconds,
                    broker.DescribeNode(),
                    bootOf?.Invoke(message.From))));
                break;
            case RequestOp.Enroll when message.TryRead(out EnrollRequest? enroll):
                Send(message, op, Enroll(message, enroll));
                break;
            case RequestOp.Plan when message.TryRead(out PlanRequest? plan):
                Plan(message, op, answer => plans.TryBegin(
                    envelope.Id, plan, [], answer, ct,
                    begun: () => Send(message, op, Reply.Pending(envelope.Id)),
                    planOf?.Invoke(message.From),
                    () => !message.IsDirect && broker.IsOffline(message.From)));
                break;
            case RequestOp.Reserve when message.TryRead(out ReserveRequest? reserve):
                trips.OnReserve(message, reserve, ct);
                break;
            case RequestOp.Replace when message.TryRead(out ReplaceRequest? replace):
                trips.OnReserve(message, replace.ToReserve(), ct, (replace.Trip, replace.Leg));
                break;
            case RequestOp.Charge when message.TryRead(out ChargeRequest? charge):
                ChargeNow(message, charge, ct);
                break;
            case RequestOp.Cancel when message.TryRead(out CancelRequest? cancel):
                changes.On(message, cancel, ct);
                break;
            case RequestOp.Snooze when message.TryRead(out SnoozeRequest? snooze):
                changes.On(message, snooze, ct);
                break;
            case RequestOp.Extend when message.TryRead(out ExtendRequest? extend):
                changes.On(message, extend, ct);
                break;
            default:
                TakeQuery(message, op, ct);
                break;
        }
    }

    private void TakeQuery(Received message, RequestOp op, CancellationToken ct)
    {
        Envelope envelope = message.Envelope;
        switch (op)
        {
            case RequestOp.Preview when message.TryRead(out PreviewRequest? preview):
                Send(message, op, Queries.Preview(envelope.Id, message.From, preview));
                break;
            case RequestOp.Check when message.TryRead(out CheckRequest? check):
                IEnumerable<LegId> legs = check.Stops.Select(each => each.Leg).OfType<LegId>();
                Plan(message, op, answer =>
                    Queries.FindOwn(envelope.Id, message.From, "stops", legs, out var held)
                    ?? plans.TryCheck(
                        envelope.Id, check, held, planOf?.Invoke(message.From),
                        reply =>
                        {
                            delays.Report(ReportedDelay.ListArrivals(check, reply, ledger.Now()));
                            return answer(reply);
                        },
                        ct));
                break;
            case RequestOp.Late when message.TryRead(out LateRequest? late):
                Send(message, op, Queries.Postpone(envelope.Id, message.From, late));
                break;
            case RequestOp.Trip when message.TryRead(out TripRequest? trip):
                Reply shown = Queries.Describe(envelope.Id, message.From, trip);
                Send(message, op, shown);
                if (shown.Ok && trip.Itinerary is not null
                    && ledger.State().Trips.TryGetValue(trip.Trip, out Ledger.Trip? changed))
                {
                    trips.Tell(changed);
                }

                break;
            case RequestOp.Costs when message.TryRead(out CostsRequest? costs):
                changes.On(message, costs);
                break;
            case RequestOp.History when message.TryRead(out HistoryRequest? history):
                Send(message, op, Reply.Done(envelope.Id, own.ReadHistory(
                    message.From.User, history.Limit ?? 20)));
                break;
            case RequestOp.Receipt when message.TryRead(out ReceiptRequest? asked):
                receipts.Answer(message.From, envelope.Id, asked.Trip, ct);
                break;
            default:
                TakeSession(message, op, ct);
                break;
        }
    }

    private void TakeSession(Received message, RequestOp op, CancellationToken ct)
    {
        Envelope envelope = message.Envelope;
        switch (op)
        {
            case RequestOp.Start or RequestOp.Stop or RequestOp.Sessions or RequestOp.Quote
                when message.From.Kind == DeviceKind.Car && drivers is not null
                    && !IsUnrecorded(message):
                drivers.On(message, ct);
                break;
            case RequestOp.Authorize or RequestOp.Report when adHoc is not null:
                adHoc.OnRequest(message, op, ct);
                break;
            case RequestOp.Authorize or RequestOp.Report or RequestOp.Sessions or RequestOp.Stop
                or RequestOp.Quote:
                Send(message, op, Reply.Refused(
                    envelope.Id, ReplyCode.Unavailable, "this node has no ad hoc charging"));
                break;
            case RequestOp.Start when message.TryRead(out StartRequest? start):
                Send(message, op, message.From.Kind == DeviceKind.Station
                    ? orders.Answer(message.From, envelope.Id, start)
                    : orders.Start(envelope.Id, start));
                break;
            default:
                throw new System.Diagnostics.UnreachableException(op.ToString());
        }
    }

    /// <summary>Returns whether a car starts at an own station that reports no ad hoc sessions.
    /// </summary>
    private bool IsUnrecorded(Received message) =>
        message.Body is StartRequest { Evse: var evse, Quote: null }
        && stations.StationOf(evse) is not null && !stations.ReportsAdHoc(evse);

    private void ChargeNow(Received message, ChargeRequest charge, CancellationToken ct)
    {
        if (ChargingNow.Make(ledger.State(), ledger.Now(), charge, out var no) is { } now)
        {
            trips.OnReserve(message, now, ct);
        }
        else
        {
            Send(message, RequestOp.Charge, Reply.Refused(message.Envelope.Id, no.Code, no.Why));
        }
    }

    /// <summary>
    /// Not kept as other replies are: a secret must not lie on disk, and a device that lost the
    /// reply asks again and gets another one.
    /// </summary>
    private Reply Enroll(Received message, EnrollRequest request)
    {
        MessageId id = message.Envelope.Id;
        DeviceAddress device = message.From;
        if (request.Csr is null)
        {
            string secret = registry.Enroll(device.Kind, device.Id);
            return Reply.Done(id, new EnrollReply(secret, Authority: registry.Authority.Pem));
        }

        return registry.Certify(device, request.Csr, out string? why) is { } certificate
            ? Reply.Done(id, new EnrollReply(null, certificate, registry.Authority.Pem))
            : Reply.Refused(id, ReplyCode.Invalid, $"body.{why}");
    }

    /// <summary>Starts work of the planner, which replies later unless it is rejected.</summary>
    private void Plan(Received message, RequestOp op, Func<Func<Reply, Task>, Reply?> begin)
    {
        Reply? refusal = begin(reply =>
        {
            Send(message, op, reply);
            return Task.CompletedTask;
        });
        if (refusal is not null)
        {
            Send(message, op, refusal);
        }
    }

    private void Send(Received message, RequestOp op, Reply reply) =>
        broker.TrySend(message.From, new DownTopic.Reply(op), broker.NewId(), reply);
}
