using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices.Broker;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>
/// What a company orders of its stations beside reservations: an EVSE is off while the ledger says
/// INOPERATIVE of it, and a driver starts an unrecorded session at a station that reports none.
/// </summary>
internal sealed class StationOrders(
    HandlerLedger ledger, DeviceBroker broker, StationHandler stations, TimeProvider wall)
{
    private readonly SortedDictionary<EvseId, Switch> _switches = [];
    private readonly SortedDictionary<string, long> _timeTold = new(StringComparer.Ordinal);

    /// <summary>A station that starts anew knows of no switch.</summary>
    public void OnBoot(BootRequest boot)
    {
        foreach (EvseId evse in boot.Evses ?? [])
        {
            _switches.Remove(evse);
        }
    }

    public void On(Received message)
    {
        if (message.Topic is UpTopic.Ack { Op: CommandOp.Availability }
            && message.TryRead(out Reply? reply)
            && _switches.Values.FirstOrDefault(each => each.Id == reply.Re) is { } told)
        {
            told.IsDone = true;
        }

        CorrectClock(message);
    }

    /// <summary>Says what has changed until it is acknowledged; called once in a while.</summary>
    public void Work()
    {
        LedgerState state = ledger.State();
        foreach (EvseId evse in stations.Due.Now.Where(x => stations.StationOf(x) is not null))
        {
            bool isOff = ShouldBeOff(
                state, evse, _switches.GetValueOrDefault(evse)?.IsOff
                    ?? stations.Shown(evse).Status == EvseStatus.Inoperative);
            if (!_switches.TryGetValue(evse, out Switch? last) || last.IsOff != isOff)
            {
                bool isSo = last is null
                    && isOff == (stations.Shown(evse).Status == EvseStatus.Inoperative);
                _switches[evse] = last = new Switch(isOff, broker.NewId()) { IsDone = isSo };
            }

            if (last.IsDone)
            {
                continue;
            }

            stations.Due.Keep(evse);
            if ((last.SentAt is not { } sent
                    || wall.GetElapsedTime(sent) >= HandlerLimits.CommandRetry)
                && Tell(
                    evse, CommandOp.Availability, last.Id, new AvailabilityCommand(evse, !isOff)))
            {
                last.SentAt = wall.GetTimestamp();
            }
        }
    }

    /// <summary>Whether somebody without a reservation may charge.</summary>
    public Reply Answer(DeviceAddress from, MessageId id, StartRequest request)
    {
        return stations.StationOf(request.Evse) == from
            ? Decide(id, request.Evse, request.Leg)
            : Reply.Refused(
                id, ReplyCode.NotFound,
                $"body.evse: {request.Evse} does not belong to this station; list it in "
                    + "request/boot");
    }

    /// <summary>The same of an EVSE of this company, whoever asks.</summary>
    public Reply Decide(MessageId id, EvseId evse, LegId? held = null)
    {
        AdmissionResult result = AdHocPolicy.Decide(
            ledger.State(), evse, stations.Shown(evse).StatusForStart, Capabilities.Station,
            ledger.Now(), held);
        return result.Why is { } why
            ? Reply.Refused(id, result.Code, why)
            : Reply.Done(id, new StartReply(result.LeaveBy, result.Next));
    }

    /// <summary>A car's driver wants to charge without a reservation.</summary>
    public Reply Start(MessageId id, StartRequest request)
    {
        if (request.Evse.Company != ledger.Self)
        {
            return Reply.Refused(
                id, ReplyCode.Unavailable,
                $"body.evse: {request.Evse} belongs to another company; use request/reserve or "
                    + "request/charge");
        }

        Reply decided = Decide(id, request.Evse);
        return !decided.Ok || !decided.TryRead(out StartReply? start, out _)
            || Tell(
                request.Evse, CommandOp.Start, broker.NewId(),
                new StartCommand(request.Evse, start.LeaveBy))
            ? decided
            : Silent(id, request.Evse);
    }

    /// <summary>A withdrawn EVSE stays on or off as it is, until its reservations end.</summary>
    internal static bool ShouldBeOff(LedgerState state, EvseId evse, bool isOff) =>
        state.Evses.GetValueOrDefault(evse) switch
        {
            { IsWithdrawn: true } when state.Calendar.ContainsKey(evse) => isOff,
            var known => known?.Availability == Availability.Inoperative,
        };

    internal static bool IsWrong(TimeSpan ahead) => ahead.Duration() > HandlerLimits.StationAhead;

    private static Reply Silent(MessageId id, EvseId evse) => Reply.Refused(
        id, ReplyCode.Unavailable, $"the station of {evse} is not connected");

    /// <summary>A station whose clock is wrong is told the time.</summary>
    private void CorrectClock(Received message)
    {
        TimeSpan ahead = TimeSpan.FromMilliseconds(
            message.Envelope.Ts.UnixMs - wall.GetUtcNow().ToUnixTimeMilliseconds());

        // What was queued is old by nature; only a heartbeat never is.
        if ((ahead < TimeSpan.Zero && message.Topic is not UpTopic.Heartbeat)
            || !IsWrong(ahead)
            || (_timeTold.TryGetValue(message.From.User, out long told)
                && wall.GetElapsedTime(told) < HandlerLimits.TimeToldPause))
        {
            return;
        }

        BrokerMetrics.Refused("clock");
        _timeTold[message.From.User] = wall.GetTimestamp();
        broker.TrySend(
            message.From, new DownTopic.Node(), broker.NewId(), broker.DescribeNode());
    }

    private bool Tell<T>(EvseId evse, CommandOp op, MessageId id, T body)
        where T : class, IDeviceBody<T> =>
        stations.StationOf(evse) is { } station
        && broker.TrySend(station, new DownTopic.Command(op), id, body);

    private sealed class Switch(bool isOff, MessageId id)
    {
        public bool IsOff => isOff;

        public MessageId Id => id;

        public bool IsDone { get; set; }

        public long? SentAt { get; set; }
    }
}
