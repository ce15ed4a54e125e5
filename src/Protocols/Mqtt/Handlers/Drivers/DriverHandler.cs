using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Trips;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Drivers;

/// <summary>
/// Starts, stops and lists the sessions of the company's drivers at any CPO, and sends them the
/// progress and the price. It runs on the handlers' loop, and waits for CPOs beside it.
/// </summary>
internal sealed class DriverHandler
{
    private const string StoppedByDriver = "the driver stopped it";

    private readonly HandlerLedger _ledger;
    private readonly DeviceBroker _broker;
    private readonly DeviceStore _store;
    private readonly OwnTrips _own;
    private readonly HandlerLoop _loop;
    private readonly TimeProvider _wall;
    private readonly EmspService _emsp;
    private readonly QuoteHandler _quotes;

    /// <summary>The requests that wait for a CPO.</summary>
    private readonly HashSet<(string Car, MessageId Id)> _open = [];

    /// <summary>Ends the background work. It is set by the first <see cref="Start"/>.</summary>
    private CancellationToken? _running;

    public DriverHandler(
        HandlerLedger ledger, DeviceBroker broker, DeviceStore store, OwnTrips own,
        HandlerLoop loop, TimeProvider wall, EmspService emsp)
    {
        (_ledger, _broker, _store, _own, _loop, _wall) = (ledger, broker, store, own, loop, wall);
        (_emsp, _quotes) = (emsp, new QuoteHandler(ledger, emsp));
        Extender = new LegExtender(ledger, emsp, wall);
        emsp.Progressed += SendProgress;
    }

    public LegExtender Extender { get; }

    private CancellationToken Stop => _running!.Value;

    private CompanyId Self => _ledger.Self;

    /// <summary>Handles a car's valid request/quote, start, stop or sessions.</summary>
    public void On(Received message, CancellationToken ct)
    {
        MessageId id = message.Envelope.Id;
        if (_open.Contains((message.From.Id, id)))
        {
            Send(message, Reply.Pending(id));
        }
        else if (message.TryRead(out StartRequest? start))
        {
            OnStart(message, start, ct);
        }
        else if (message.TryRead(out StopRequest? stop))
        {
            OnStop(message, stop, ct);
        }
        else if (message.TryRead(out SessionsRequest? list))
        {
            Send(message, Reply.Done(id, List(_emsp, message.From.Id, list.Limit ?? 20)));
        }
        else if (message.TryRead(out QuoteRequest? quote))
        {
            Send(message, RejectEvse(id, quote.Evse, quote.Connector)
                ?? _quotes.Answer(id, message.From.Id, quote));
        }
    }

    public void On(AppliedBlock block)
    {
        List<SessionId> changed = [];
        List<Cdr> issued = [];
        List<LegId> legs = [];
        foreach (Effect effect in HandlerLedger.EffectsOf(block))
        {
            if (effect is SessionStarted started)
            {
                Extender.Watch(block.After, started.Session.Leg);
            }

            if (_emsp.Backends.Ask is not null && BilledEffects.LegOf(effect) is { } leg)
            {
                legs.Add(leg);
            }

            if (BilledEffects.SessionOf(effect) is not { } id
                || block.After.Cdrs.GetValueOrDefault(id) is not { } cdr || cdr.Home != Self)
            {
                continue;
            }

            // Staff see the state of ad hoc CDRs here. A reservation's receipt needs no acceptance.
            if (cdr.Voucher is not null || effect is not CdrAccepted)
            {
                changed.Add(id);
            }

            if (cdr.Voucher is not null && effect is CdrIssued)
            {
                issued.Add(cdr);
            }
        }

        if (changed.Count > 0)
        {
            _loop.Spawn(() => NoteAsync(changed, issued), Stop);
        }

        BrokenLeg[] fees =
        [
            .. block.Charges.Where(each => each.Session is null)
                .Select(each => block.After.Of(Tables.BrokenLegs).GetValueOrDefault(each.Leg))
                .OfType<BrokenLeg>(),
        ];
        if (fees.Length > 0)
        {
            _loop.Spawn(() => _emsp.NoteFeesAsync(fees, Stop), Stop);
        }

        if (legs.Count > 0)
        {
            _loop.Spawn(() => _emsp.Backends.NoteAsync(legs, Stop), Stop);
        }
    }

    /// <summary>Loads a state whose blocks were not seen, at startup and after a gap.</summary>
    public void Start(LedgerState state, CancellationToken ct)
    {
        _running ??= ct;
        foreach (Session session in state.Sessions.Values)
        {
            Extender.Watch(state, session.Id.Leg);
        }

        _loop.Spawn(
            () => NoteAsync(
                from cdr in state.Cdrs.Values
                where cdr.Home == Self
                select cdr.Session,
                []),
            Stop);
        _loop.Spawn(() => _emsp.NoteFeesAsync(state.Of(Tables.BrokenLegs).Values, Stop), Stop);
        _loop.Spawn(() => _emsp.Backends.NoteAllAsync(Stop), Stop);
    }

    private static Reply Rejected(MessageId id, OrderResult result)
    {
        if (result.IsUnanswered)
        {
            return Reply.Unanswered(id, result.Why ?? "the result is unknown");
        }

        if (result.Why == VoucherIssuer.TooExpensive)
        {
            Reply excluded = Reply.Refused(id, ReplyCode.Unavailable, result.Why);
            return excluded with { Reason = "NOT_IN_PLAN" };
        }

        // The code comes from another company, and PENDING would promise a further reply.
        ReplyCode code = result.Code is ReplyCode.Pending or ReplyCode.Unknown
            ? ReplyCode.Unavailable
            : result.Code;
        return Reply.Refused(id, code, result.Why ?? "the CPO rejected the request");
    }

    private async Task NoteAsync(IEnumerable<SessionId> changed, List<Cdr> issued)
    {
        foreach (SessionId[] some in changed.Chunk(EmspLimits.BatchMax))
        {
            await _emsp.NoteCdrsAsync(some, Stop).ConfigureAwait(false);
        }

        foreach (Cdr cdr in issued)
        {
            DriverSession? session = _emsp.Find(cdr.Session.Leg);
            Money price = session?.Retail ?? cdr.DriverTotal;
            Send(
                session?.Driver, new DownTopic.PriceEvent(),
                new PriceBody(cdr.Session, cdr.Evse, cdr.Period, cdr.EnergyWh, price, cdr.Voucher));
        }
    }

    internal static SessionsReply List(EmspService emsp, string driver, int limit)
    {
        List<DriverSession> unused = [.. emsp.WaitingOf(driver).Take(limit)];
        return new SessionsReply(
            [.. emsp.SessionsOf(driver, limit).Select(each => each.DescribeForDriver())],
            Describe(unused),
            Describe(unused.Where(each => each.IsStartConfirmed != true)));

        static ImmutableArray<WaitingStart>? Describe(IEnumerable<DriverSession> starts)
        {
            ImmutableArray<WaitingStart> listed = [.. starts.Select(each =>
                new WaitingStart(each.Evses[0], each.Authorization!.Value, each.CreatedAt))];
            return listed.IsEmpty ? null : listed;
        }
    }

    private void OnStart(Received message, StartRequest request, CancellationToken ct)
    {
        MessageId id = message.Envelope.Id;
        string driver = message.From.Id;
        if (RejectEvse(id, request.Evse, request.Connector) is { } unknown)
        {
            Finish(message, unknown);
            return;
        }

        LegSecret? leg = _emsp.FindDueLeg(driver, request.Evse);
        if (request.Leg is { } named && named != leg?.Leg)
        {
            Finish(message, RejectLeg(message, named, out Trip? trip)
                ?? WhyNotDue(id, trip!.Legs[named.Number - 1], request.Evse));
            return;
        }

        RemoteStart start = new(
            driver, id.ToString(), request.Evse, request.Connector, leg, request.UntilFull == true,
            request.Quote);

        // A repeated request keeps its first terms, because its session may be running.
        if (request.Quote is not null && _emsp.HasVoucher(driver, id.ToString()))
        {
            start = start with { Leg = null };
        }
        else if (_quotes.Accept(id, ref start) is { } changed)
        {
            Finish(message, changed);
            return;
        }

        Await(message, isPending: true, async () =>
        {
            (OrderResult result, Digest? authorization) = await _emsp
                .StartAsync(start, _quotes.FindEarlyStart(start), ct).ConfigureAwait(false);
            LegId? used = authorization is null ? start.Leg?.Leg : null;
            return result.Code == ReplyCode.Ok
                ? Reply.Done(
                    id, new StartReply(result.LeaveBy, result.Next, authorization, used))
                : Rejected(id, result);
        });
    }

    private Reply? RejectEvse(MessageId id, EvseId named, int? connector)
    {
        if (!_ledger.State().Evses.TryGetValue(named, out Evse? evse))
        {
            return Reply.Refused(
                id, ReplyCode.NotFound, $"body.evse: {named} is not on the ledger");
        }

        return connector is { } number
            && evse.Published.Connectors.All(each => each.Number != number)
            ? Reply.Refused(
                id, ReplyCode.NotFound, $"body.connector: {named} has no connector {number}")
            : null;
    }

    private static Reply WhyNotDue(MessageId id, Leg leg, EvseId evse)
    {
        if (leg.Request.Evse != evse)
        {
            return Reply.Refused(
                id, ReplyCode.Invalid, $"body.evse: the leg is reserved at {leg.Request.Evse}");
        }

        return Reply.Refused(
            id, ReplyCode.Conflict,
            leg is { State: LegState.Confirmed, GivenUpAt: null }
                ? $"body.leg: start it during its reservation window, {leg.Request.Window}"
                : "body.leg: the leg is not confirmed, or has ended; start without it");
    }

    private void OnStop(Received message, StopRequest request, CancellationToken ct)
    {
        MessageId id = message.Envelope.Id;
        if (request.Leg is { } leg)
        {
            StopLeg(message, leg, ct);
        }
        else if (_emsp.Find(message.From.Id, request.Authorization!.Value) is not { } session)
        {
            Finish(message, Reply.Refused(
                id, ReplyCode.NotFound,
                $"body.authorization: {request.Authorization} is no session of this car"));
        }
        else if (session.HasEnded)
        {
            Finish(message, Reply.Done(id));
        }
        else
        {
            Await(message, isPending: true, async () =>
                await _emsp.StopAsync(session, StoppedByDriver, ct).ConfigureAwait(false)
                    is { Code: not ReplyCode.Ok } failed
                    ? Rejected(id, failed)
                    : Reply.Done(id));
        }
    }

    private void StopLeg(Received message, LegId at, CancellationToken ct)
    {
        MessageId id = message.Envelope.Id;
        if (RejectLeg(message, at, out Trip? trip) is { } rejected)
        {
            Finish(message, rejected);
            return;
        }

        Leg leg = trip!.Legs[at.Number - 1];

        // The CPO's progress can arrive before the block with the start.
        if (leg.State != LegState.Charging
            && !(leg.State == LegState.Confirmed && _emsp.Find(at)?.Progress?.IsEnded == false))
        {
            Finish(message, Reply.Refused(
                id, ReplyCode.Conflict, $"body.leg: the leg is {leg.State}, not charging"));
            return;
        }

        // Released clients get a single reply at their own company's stations.
        Await(message, isPending: leg.Owner != Self, async () =>
            await _emsp.StopAsync(leg.Owner, at, StoppedByDriver, ct).ConfigureAwait(false)
                is { Code: not ReplyCode.Ok } failed
                ? Rejected(id, failed)
                : Reply.Done(id, ReservationMaking.Body(trip)));
    }

    /// <summary>Finds the trip of one of the car's legs, or returns why there is none.</summary>
    private Reply? RejectLeg(Received message, LegId leg, out Trip? trip)
    {
        MessageId id = message.Envelope.Id;
        KeptReservation? kept = _store.FindReservation(leg.Trip);
        trip = _ledger.State().Trips.GetValueOrDefault(leg.Trip);
        if (kept?.Device == message.From.User && _own.FindEnd(kept) is { } end)
        {
            return Reply.Refused(
                id, ReplyCode.Conflict, $"body.leg: its trip has ended: {end.State}");
        }

        return kept?.Device != message.From.User || trip is null || leg.Number > trip.Legs.Length
            ? Reply.Refused(id, ReplyCode.NotFound, $"body.leg: {leg} does not belong to this car")
            : null;
    }

    /// <summary>Waits for a CPO beside the loop, then sends the final reply.</summary>
    private void Await(Received message, bool isPending, Func<Task<Reply>> call)
    {
        (string, MessageId) key = (message.From.Id, message.Envelope.Id);
        Keep(message, null);
        _open.Add(key);
        if (isPending)
        {
            Send(message, Reply.Pending(message.Envelope.Id));
        }

        _loop.Spawn(
            async () =>
            {
                Reply reply = await call().ConfigureAwait(false);
                await _loop.RunAsync(
                    () =>
                    {
                        Finish(message, reply);
                        return _open.Remove(key);
                    },
                    Stop).ConfigureAwait(false);
            },
            Stop);
    }

    private void Finish(Received message, Reply reply)
    {
        Keep(message, JsonSerializer.SerializeToUtf8Bytes(reply, Reply.Json));
        Send(message, reply);
    }

    private void Keep(Received message, byte[]? reply) => _store.PutReply(
        message.From.User,
        message.Envelope.Id,
        new KeptReply(message.Envelope.BodyHash, reply),
        new Timestamp(_wall.GetUtcNow().ToUnixTimeMilliseconds()));

    private void SendProgress(DriverSession session) =>
        Send(session.Driver, new DownTopic.ProgressEvent(), session.DescribeForDriver());

    private void Send(Received message, Reply reply) =>
        Send(message.From.Id, new DownTopic.Reply(((UpTopic.Request)message.Topic).Op), reply);

    private void Send<T>(string? driver, DownTopic topic, T body)
        where T : class, IDeviceBody<T>
    {
        // A backend's customer has no device.
        if (IdRules.IsName(driver))
        {
            DeviceAddress car = new(Self, DeviceKind.Car, driver!);
            _broker.TrySend(car, topic, _broker.NewId(), body);
        }
    }
}
