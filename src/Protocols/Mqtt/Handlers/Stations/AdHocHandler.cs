using System.Collections.Concurrent;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Charging;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>
/// Connects MQTT stations to <see cref="CpoService"/>. On the handlers' loop it only checks whose
/// EVSE a message names. Everything that waits for a peer or the disk runs beside the loop.
/// </summary>
internal sealed class AdHocHandler : ICpoStations
{
    private readonly HandlerLedger _ledger;
    private readonly CpoService _cpo;
    private readonly DeviceBroker _broker;
    private readonly DeviceStore _store;
    private readonly StationHandler _stations;
    private readonly StationOrders _orders;
    private readonly ChargingHandler _charging;
    private readonly HandlerLoop _loop;
    private readonly ConcurrentDictionary<(DeviceAddress, MessageId), AwaitedAck> _acks = [];

    // In memory only, because the hash of a request's body is a hash of its card.
    private readonly Dictionary<(DeviceAddress, MessageId), (Digest Body, Task<Reply> Reply)>
        _authorized = [];

    private readonly Queue<(DeviceAddress, MessageId)> _authorizedOrder = [];
    private int _inProgress;

    public AdHocHandler(
        HandlerLedger ledger, CpoService cpo, DeviceBroker broker, DeviceStore store,
        StationHandler stations, StationOrders orders, ChargingHandler charging,
        HandlerLoop loop)
    {
        (_ledger, _cpo, _broker, _store) = (ledger, cpo, broker, store);
        (_stations, _orders, _charging, _loop) = (stations, orders, charging, loop);
        cpo.AttachStations(this);
        charging.OnLate = (session, ct) => loop.Spawn(() => NoteDoubtAsync(session, ct), ct);
    }

    /// <summary>Handles a station's valid request/authorize or request/report.</summary>
    public void OnRequest(Received message, RequestOp op, CancellationToken ct)
    {
        MessageId id = message.Envelope.Id;
        if (Volatile.Read(ref _inProgress) >= CpoLimits.RequestsMax)
        {
            Send(Busy(id));
            return;
        }

        Task<Reply> reply = message.Body is ReportRequest report
            ? Report(message.From, id, report, ct)
            : Authorize(message, ct);
        Interlocked.Increment(ref _inProgress);
        _loop.Spawn(
            async () =>
            {
                Send(await reply);
                Interlocked.Decrement(ref _inProgress);
            },
            ct);

        void Send(Reply body) =>
            _broker.TrySend(message.From, new DownTopic.Reply(op), _broker.NewId(), body);
    }

    /// <summary>Takes a station's acknowledgements, meter samples and doubtful ends.</summary>
    public void On(Received message, CancellationToken ct)
    {
        switch (message.Topic)
        {
            case UpTopic.Ack when message.TryRead(out Reply? ack):
                _acks.GetValueOrDefault((message.From, ack.Re))?.Take(ack);
                break;
            case UpTopic.Meter at when message.TryRead(out MeterBody? sample):
                EvseId evse = new(_ledger.Self, at.Evse);
                if (_stations.StationOf(evse) == message.From && _cpo.Reserved.Note(evse, sample))
                {
                    _loop.Spawn(() => _cpo.Reserved.SendAsync(sample.Session!.Value, ct), ct);
                }

                break;
            case UpTopic.Session when message.Body is SessionBody end && MayNeedStaff(end):
                _loop.Spawn(() => NoteDoubtAsync(end.Session, ct), ct);
                break;
            default:
                break;
        }
    }

    public void On(Effect effect, CancellationToken ct)
    {
        // Without this, the driver would see no session and no Stop button until the next sample.
        if (effect is SessionStarted started && started.Evse.Company == _ledger.Self)
        {
            _loop.Spawn(() => _cpo.Reserved.SendAsync(started.Session, ct), ct);
        }

        if (effect is CdrIssued { Cdr: var cdr } && cdr.Owner == _ledger.Self
            && _ledger.State().Trips.ContainsKey(cdr.Session.Leg.Trip))
        {
            _loop.Spawn(() => _cpo.Reserved.SendEndAsync(cdr, ct), ct);
        }
    }

    /// <summary>Lists doubtful ends that were logged just before the node stopped.</summary>
    public void Recover(CancellationToken ct) => _loop.Spawn(
        async () =>
        {
            LedgerState state = _ledger.State();

            // A session that waits for its batch must not hold up the others.
            foreach ((SessionId id, _) in
                _store.ReadSessions().OrderBy(each => _ledger.Lacks(each.Id.Leg)))
            {
                TripId trip = id.Leg.Trip;
                await (state.Trips.ContainsKey(trip) || Archive.Find(state, trip).Count > 0
                    ? NoteDoubtAsync(id, ct)
                    : Task.CompletedTask);
            }
        },
        ct);

    public async Task<OrderResult> StartAsync(StartCommand command, CancellationToken ct)
    {
        OrderResult allowed = await _loop.RunAsync(() => MayStart(command), ct);
        if (allowed.Code != ReplyCode.Ok)
        {
            return allowed;
        }

        OrderResult sent = await CommandAsync(
            command.Evse, CommandOp.Start, command with { LeaveBy = allowed.LeaveBy }, ct);
        return sent.Code == ReplyCode.Ok ? allowed : sent;
    }

    public Task<OrderResult> StopAsync(StopCommand command, CancellationToken ct) =>
        CommandAsync(command.Evse, CommandOp.Stop, command, ct);

    public async Task<OrderResult> StopLegAsync(
        LegId leg, StopCommand command, CancellationToken ct)
    {
        // The command stops whatever charges there, and the ledger can be behind the station.
        bool hasEnded = await _loop.RunAsync(
            () => _stations.ReportsAdHoc(command.Evse)
                && _stations.Shown(command.Evse) is { Source: StatusSource.Station } shown
                && shown.Reservation != leg,
            ct);
        return hasEnded
            ? OrderResult.Rejected(ReplyCode.Conflict, "the leg's session has already ended")
            : await StopAsync(command, ct);
    }

    private static Reply Busy(MessageId id) => Reply.Refused(
        id, ReplyCode.Busy, "the node has too many sessions in progress; retry", 1_000);

    private static OrderResult NotConnected(EvseId evse) =>
        OrderResult.Rejected(ReplyCode.Unavailable, $"the station of {evse} is not connected");

    private static Task<Reply> NotOwn(MessageId id, EvseId evse) => Task.FromResult(Reply.Refused(
        id, ReplyCode.NotFound,
        $"body.evse: {evse} does not belong to this station; list it in request/boot"));

    private Task<Reply> Report(
        DeviceAddress from, MessageId id, ReportRequest report, CancellationToken ct)
    {
        if (_stations.StationOf(report.Evse) != from)
        {
            return NotOwn(id, report.Evse);
        }

        return Task.Run(
            async () => await _cpo.Reports.ReportAsync(report) is { } stored
                ? Reply.Done(id, stored)
                : Busy(id),
            ct);
    }

    private Task<Reply> Authorize(Received message, CancellationToken ct)
    {
        AuthorizeRequest request = (AuthorizeRequest)message.Body!;
        (DeviceAddress from, MessageId id) = (message.From, message.Envelope.Id);
        if (_authorized.TryGetValue((from, id), out var kept)
            && kept.Body == message.Envelope.BodyHash
            && kept.Reply is not { IsCompletedSuccessfully: true, Result.Ok: false })
        {
            return kept.Reply;
        }

        if (request.Evse is { } named && _stations.StationOf(named) != from)
        {
            return NotOwn(id, named);
        }

        IReadOnlyList<EvseId> evses = request.Evse is { } one ? [one] : _stations.EvsesOf(from);
        if (evses.Count == 0)
        {
            return Task.FromResult(Reply.Refused(
                id, ReplyCode.NotFound,
                "the node knows no EVSE of this station; list them in request/boot"));
        }

        Task<Reply> reply = Task.Run(DecideAsync, ct);
        _authorized[(from, id)] = (message.Envelope.BodyHash, reply);
        _authorizedOrder.Enqueue((from, id));
        if (_authorizedOrder.Count > CpoLimits.AuthorizeRepliesMax)
        {
            _authorized.Remove(_authorizedOrder.Dequeue());
        }

        return reply;

        async Task<Reply> DecideAsync()
        {
            CardVerdict decision = await _cpo.Cards.AuthorizeAsync(from.Id, evses, request, ct);
            return decision.Reply is { } accepted
                ? Reply.Done(id, accepted)
                : Reply.Refused(id, decision.Code, decision.Why!);
        }
    }

    private OrderResult MayStart(StartCommand command)
    {
        if (_stations.StationOf(command.Evse) is null)
        {
            return NotConnected(command.Evse);
        }

        if (!_stations.ReportsAdHoc(command.Evse))
        {
            return OrderResult.Rejected(
                ReplyCode.Unavailable,
                $"the station of {command.Evse} cannot start remotely; start at the station");
        }

        if (command.Secret is not null)
        {
            return _stations.Shown(command.Evse).StatusForStart == EvseStatus.OUTOFORDER
                ? OrderResult.OutOfOrder
                : OrderResult.Done;
        }

        LegId? held = _stations.AdmitsHolders(command.Evse) ? command.InPlaceOf : null;
        Reply walkIn = _orders.Decide(_broker.NewId(), command.Evse, held);
        return walkIn.Ok && walkIn.TryRead(out StartReply? free, out _)
            ? new OrderResult(ReplyCode.Ok, null, free.LeaveBy, free.Next)
            : OrderResult.Rejected(walkIn.Code, walkIn.Why!);
    }

    /// <summary>Sends a command and waits for its acknowledgement.</summary>
    private async Task<OrderResult> CommandAsync<T>(
        EvseId evse, CommandOp op, T command, CancellationToken ct)
        where T : class, IDeviceBody<T>
    {
        if (await _loop.RunAsync(() => _stations.StationOf(evse), ct) is not { } station)
        {
            return NotConnected(evse);
        }

        MessageId id = _broker.NewId();
        AwaitedAck ack = new(evse, _cpo.Wall);
        _acks[(station, id)] = ack;
        try
        {
            return _broker.TrySend(station, new DownTopic.Command(op), id, command)
                ? await ack.WaitAsync(ct)
                : NotConnected(evse);
        }
        finally
        {
            _acks.TryRemove((station, id), out _);
        }
    }

    private bool MayNeedStaff(SessionBody end) =>
        end is { Doubt: not null } or { MayHaveParked: true } || _charging.IsLate(end);

    /// <summary>Lists a reserved session for staff if its end is in doubt or too late.</summary>
    private async Task NoteDoubtAsync(SessionId session, CancellationToken ct)
    {
        // Without its archived record, a session that was billed would look unbilled.
        while (_ledger.Lacks(session.Leg))
        {
            await Task.Delay(CpoLimits.RetryMin, _ledger.Wall, ct);
        }

        List<(MessageId Id, SessionBody Body)> logged = [];
        foreach (LoggedMessage each in _store.ReadLog(new UpTopic.Session(session).Path))
        {
            if (Envelope.TryDecode(each.Payload, out Envelope? envelope, out _)
                && envelope.TryRead(out SessionBody? body, out _))
            {
                logged.Add((envelope.Id, body));
            }
        }

        // After a move, two EVSEs can have a session with this id.
        foreach ((MessageId id, SessionBody end) in logged.Where(each =>
            each.Body.Event == SessionEvent.Ended
            && MayNeedStaff(each.Body)
            && _charging.IsSigned(each.Body)).DistinctBy(each => each.Body.Evse))
        {
            SessionBody? start = logged.Select(each => each.Body).FirstOrDefault(each =>
                each.Event == SessionEvent.Started && each.Evse == end.Evse
                && _charging.IsSigned(each));
            if (_charging.MarkIfLate(start, end)
                is ({ Doubt: not null } or { MayHaveParked: true }) and var doubtful)
            {
                await _cpo.Reserved.NoteDoubtAsync(start, doubtful, id);
            }
        }
    }
}
