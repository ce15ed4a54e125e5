using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Diagnostics;

namespace Tomada.DeviceApi.Contract;

/// <summary>
/// Every message between a company and its devices. The border checks by this list, and the
/// published document, schemas and samples are written from it.
/// </summary>
public static class DeviceContract
{
    private static readonly ImmutableArray<DeviceKind> s_both =
        [DeviceKind.Car, DeviceKind.Station];

    private static readonly ImmutableArray<DeviceKind> s_car = [DeviceKind.Car];
    private static readonly ImmutableArray<DeviceKind> s_station = [DeviceKind.Station];

    /// <summary>All of them, those of the devices first.</summary>
    public static ImmutableArray<DeviceMessage> Messages { get; } =
        [.. Said(), .. Asked(), .. Told()];

    private static readonly FrozenDictionary<string, DeviceMessage> s_byName =
        Messages.ToFrozenDictionary(each => each.Name, StringComparer.Ordinal);

    /// <summary>What may be said on a topic.</summary>
    public static DeviceMessage Of(UpTopic topic) => s_byName[topic switch
    {
        UpTopic.State => "state",
        UpTopic.EvseState => "evse-state",
        UpTopic.Meter => "meter",
        UpTopic.Session => "session",
        UpTopic.Heartbeat => "heartbeat",
        UpTopic.Request t => "request-" + OpNames.Of(t.Op),
        UpTopic.Ack t => "ack-" + OpNames.Of(t.Op),
        UpTopic.Position => "position",
        _ => throw new UnreachableException(topic.Path),
    }];

    /// <summary>What may be said on a topic.</summary>
    public static DeviceMessage Of(DownTopic topic) => s_byName[topic switch
    {
        DownTopic.Reply t => "reply-" + OpNames.Of(t.Op),
        DownTopic.Command t => "command-" + OpNames.Of(t.Op),
        DownTopic.ReservationEvent => "event-reservation",
        DownTopic.ReceiptEvent => "event-receipt",
        DownTopic.LegBrokenEvent => "event-leg-broken",
        DownTopic.PlanAdviceEvent => "event-plan-advice",
        DownTopic.PriceEvent => "event-price",
        DownTopic.ProgressEvent => "event-progress",
        DownTopic.Node => "node",
        _ => throw new UnreachableException(topic.Path),
    }];

    /// <summary>The body of a device's message; null when it is not allowed.</summary>
    /// <param name="topic">Where it was said.</param>
    /// <param name="envelope">What was said.</param>
    /// <param name="why">Then what is wrong: a field, or a session that is not the topic's.</param>
    public static object? Read(UpTopic topic, Envelope envelope, out string? why)
    {
        object? body = Of(topic).Read(envelope, out why);
        if (topic is UpTopic.Session at && body is SessionBody session && session.Session != at.Id)
        {
            why = $"body.session: {session.Session}; expected {at.Id}, as in the topic";
            return null;
        }

        return body;
    }

    /// <summary>Whether this kind of device may say it.</summary>
    public static bool IsFor(UpTopic topic, DeviceKind kind) => Of(topic).Kinds.Contains(kind);

    private static IEnumerable<DeviceMessage> Said() =>
    [
        Up<StateBody>(
            "state", new UpTopic.State(), s_both,
            "Birth message, goodbye and will. They share a topic so that they stay in order."),
        Up<EvseStateBody>(
            "evse-state", new UpTopic.EvseState("{uid}"), s_station,
            "The status and charging phase of an EVSE. It becomes UNKNOWN after validUntil."),
        Up<MeterBody>(
            "meter", new UpTopic.Meter("{uid}"), s_station, "A periodic meter sample."),
        Up<SessionBody>(
            "session", "session/{session}", new UpTopic.Session(default), s_station,
            "A signed start, reading or end of a session. Send each one, in the order of txSeq."),
        Up<HeartbeatBody>(
            "heartbeat", new UpTopic.Heartbeat(), s_both,
            "Sent when the device has sent nothing else for the heartbeat interval."),
        Up<PositionBody>(
            "position", new UpTopic.Position(), s_car, "State of charge and range."),
        .. Enum.GetValues<CommandOp>().Select(op => Up<Reply>(
            "ack-" + OpNames.Of(op), new UpTopic.Ack(op), s_station,
            $"The acknowledgement of the {OpNames.Of(op)} command.")),
    ];

    private static IEnumerable<DeviceMessage> Asked() =>
    [
        Ask<BootRequest>(RequestOp.Boot, s_both, "Register after each connection."),
        Answer<BootReply>(RequestOp.Boot, s_both),
        Ask<EnrollRequest>(RequestOp.Enroll, s_both, "Exchange a token for a credential."),
        Answer<EnrollReply>(RequestOp.Enroll, s_both),
        Ask<PlanRequest>(RequestOp.Plan, s_car, "Plan a journey with charging stops."),
        Answer<PlanReply>(RequestOp.Plan, s_car),
        Ask<ReserveRequest>(RequestOp.Reserve, s_car, "Reserve all legs of a trip, or none."),
        Answer<ReserveReply>(RequestOp.Reserve, s_car),
        Ask<CancelRequest>(RequestOp.Cancel, s_car, "Cancel a trip or one of its legs."),
        Answer<ReservationBody>(RequestOp.Cancel, s_car),
        Ask<ReplaceRequest>(
            RequestOp.Replace, s_car, "Replace a trip or a leg with a new trip."),
        Answer<ReserveReply>(RequestOp.Replace, s_car),
        Ask<SnoozeRequest>(
            RequestOp.Snooze, s_car, "Pause a waiting trip without losing its place."),
        Answer<ReservationBody>(RequestOp.Snooze, s_car),
        Ask<ExtendRequest>(
            RequestOp.Extend, s_car, "Add time or energy to a leg."),
        Answer<ExtendReply>(RequestOp.Extend, s_car),
        Ask<CostsRequest>(
            RequestOp.Costs, s_car, "List the possible changes to a trip and their costs."),
        Answer<CostsReply>(RequestOp.Costs, s_car),
        Ask<PreviewRequest>(RequestOp.Preview, s_car, "Get the terms of legs before reserving."),
        Answer<PreviewReply>(RequestOp.Preview, s_car),
        Ask<CheckRequest>(RequestOp.Check, s_car, "Check the rest of a trip after a change."),
        Answer<CheckReply>(RequestOp.Check, s_car),
        Ask<LateRequest>(RequestOp.Late, s_car, "Find later times for the remaining stops."),
        Answer<LateReply>(RequestOp.Late, s_car),
        Ask<TripRequest>(RequestOp.Trip, s_car, "Get a trip, or replace its itinerary."),
        Answer<TripReply>(RequestOp.Trip, s_car),
        Ask<HistoryRequest>(RequestOp.History, s_car, "List the car's latest trips."),
        Answer<HistoryReply>(RequestOp.History, s_car),
        Ask<ReceiptRequest>(RequestOp.Receipt, s_car, "Get the receipt of a confirmed trip."),
        Answer<ReceiptBody>(RequestOp.Receipt, s_car),
        Ask<ChargeRequest>(
            RequestOp.Charge, s_car, "Reserve an EVSE from now on, to charge at once."),
        Answer<ReserveReply>(RequestOp.Charge, s_car),
        Ask<QuoteRequest>(RequestOp.Quote, s_car, "Get the price of a session that starts now."),
        Answer<QuoteReply>(RequestOp.Quote, s_car),
        Ask<StartRequest>(
            RequestOp.Start, s_both,
            "Start a session remotely. From a station: ask whether an EVSE is free."),
        Answer<StartReply>(RequestOp.Start, s_both),
        Ask<StopRequest>(RequestOp.Stop, s_car, "Stop a session remotely."),
        Answer<ReservationBody>(RequestOp.Stop, s_car),
        Ask<SessionsRequest>(
            RequestOp.Sessions, s_car, "List the driver's running and latest sessions."),
        Answer<SessionsReply>(RequestOp.Sessions, s_car),
        Ask<AuthorizeRequest>(RequestOp.Authorize, s_station, "Ask whether a card may charge."),
        Answer<AuthorizeReply>(RequestOp.Authorize, s_station),
        Ask<ReportRequest>(RequestOp.Report, s_station, "Report the state of an ad hoc session."),
        Answer<ReportReply>(RequestOp.Report, s_station),
    ];

    private static IEnumerable<DeviceMessage> Told() =>
    [
        Command<HoldCommand>(CommandOp.Hold, "Acknowledge with OK if the window can be reserved."),
        Command<ReserveCommand>(CommandOp.Reserve, "Store a confirmed reservation."),
        Command<ReleaseCommand>(CommandOp.Release, "Remove a reservation."),
        Command<ResendCommand>(
            CommandOp.Resend, "Resend missing messages of a session or a boot."),
        Command<StartCommand>(CommandOp.Start, "Authorize the next car that plugs in."),
        Command<StopCommand>(CommandOp.Stop, "Stop charging at an EVSE."),
        Command<AvailabilityCommand>(
            CommandOp.Availability, "Make an EVSE inoperative or operative."),
        Down<ReservationBody>(
            "event-reservation", new DownTopic.ReservationEvent(), s_car,
            "A reservation of this car changed."),
        Down<ReceiptBody>(
            "event-receipt", new DownTopic.ReceiptEvent(), s_car,
            "The receipt that proves that a trip of this car is confirmed."),
        Down<LegBrokenBody>(
            "event-leg-broken", new DownTopic.LegBrokenEvent(), s_car,
            "A CPO cannot honor a leg. Lists nearby alternatives for request/replace."),
        Down<PlanAdviceBody>(
            "event-plan-advice", new DownTopic.PlanAdviceEvent(), s_car,
            "A reserved EVSE is currently not working. Lists nearby alternatives."),
        Down<PriceBody>(
            "event-price", new DownTopic.PriceEvent(), s_car,
            "The price of a session of this car."),
        Down<ProgressBody>(
            "event-progress", new DownTopic.ProgressEvent(), s_car,
            "The live energy, power and cost of a session of this driver."),
        Down<NodeBody>(
            "node", new DownTopic.Node(), s_both,
            "The node's presence and the ledger clock. Queue your messages while it is offline."),
    ];

    private static DeviceMessage<T> Up<T>(
        string name, UpTopic topic, ImmutableArray<DeviceKind> kinds, string summary)
        where T : class, IDeviceBody<T> => Up<T>(name, topic.Path, topic, kinds, summary);

    private static DeviceMessage<T> Up<T>(
        string name, string path, UpTopic topic, ImmutableArray<DeviceKind> kinds, string summary)
        where T : class, IDeviceBody<T> => new()
        {
            Name = name,
            Path = "up/" + path,
            Kinds = kinds,
            Qos = topic.Qos,
            IsRetained = topic.Retained,
            Summary = summary,
        };

    private static DeviceMessage<T> Ask<T>(
        RequestOp op, ImmutableArray<DeviceKind> kinds, string summary)
        where T : class, IDeviceBody<T> =>
        Up<T>("request-" + OpNames.Of(op), new UpTopic.Request(op), kinds, summary);

    private static DeviceMessage<T> Down<T>(
        string name, DownTopic topic, ImmutableArray<DeviceKind> kinds, string summary)
        where T : class, IDeviceBody<T> => new()
        {
            Name = name,
            Path = "dn/" + topic.Path,
            Kinds = kinds,
            Qos = 1,
            IsRetained = topic.Retained,
            Summary = summary,
        };

    private static DeviceMessage<T> Command<T>(CommandOp op, string summary)
        where T : class, IDeviceBody<T> => Down<T>(
        "command-" + OpNames.Of(op), new DownTopic.Command(op), s_station, summary);

    private static DeviceReply<T> Answer<T>(RequestOp op, ImmutableArray<DeviceKind> kinds)
        where T : class, IDeviceBody<T> => new()
        {
            Name = "reply-" + OpNames.Of(op),
            Path = "dn/" + new DownTopic.Reply(op).Path,
            Kinds = kinds,
            Qos = 1,
            IsRetained = false,
            Summary =
                $"The reply to the {OpNames.Of(op)} request. One final reply follows PENDING.",
        };
}
