using Tomada.DeviceApi;

namespace Tomada.Node.Handlers;

/// <summary>
/// Limits of the node's handlers, which turn device messages into ledger transactions.
/// </summary>
public static class HandlerLimits
{
    /// <summary>
    /// Inputs that wait for the handlers. When the queue is full, the sender waits.
    /// </summary>
    public const int InboxMax = 10_000;

    /// <summary>
    /// Queued inputs that are processed before the handlers check for pending work.
    /// </summary>
    public const int InputsPerLook = 256;

    /// <summary>
    /// Rejected submissions that are remembered for backoff. At the limit, all are forgotten and
    /// can be retried immediately.
    /// </summary>
    public const int RefusedKept = 10_000;

    /// <summary>Messages buffered for one session while an earlier message is missing.</summary>
    public const int SessionGapMax = 1_000;

    /// <summary>
    /// Sessions with buffered messages. The station of a further session must resend its messages.
    /// </summary>
    public const int SessionsMax = 10_000;

    /// <summary>
    /// Outstanding requests for missing messages. At the limit, the node stops waiting for all of
    /// them.
    /// </summary>
    public const int GapsAskedMax = 10_000;

    /// <summary>Trip plans that are computed concurrently. A further request gets BUSY.</summary>
    public const int PlansAtOnce = 4;

    /// <summary>
    /// Ticks between searches for the results of trips that ended in blocks that this node did not
    /// execute.
    /// </summary>
    public const int EndsSearchTicks = 2_400;

    /// <summary>
    /// Time within which each unchanged EVSE of a charging station is checked again. An EVSE that
    /// has changed, or whose reservation is near, is checked in the next tick.
    /// </summary>
    public static TimeSpan Sweep { get; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Length of one tick: the interval at which the handlers check their timers.
    /// </summary>
    public static TimeSpan Tick { get; } = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// How far a station's clock can be ahead of the node's. A message with a later time is
    /// delayed. It is half of what the ledger allows.
    /// </summary>
    public static TimeSpan StationAhead { get; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Reservations and releases that are repeated to one station each second, after the first 50.
    /// </summary>
    public const int RepeatsPerSecond = DeviceLimits.RatePerSecond / 2;

    /// <summary>Delay before an unacknowledged command is sent to a station again.</summary>
    public static TimeSpan CommandRetry { get; } = TimeSpan.FromSeconds(2);

    /// <summary>Longest delay between two requests for the same missing session message.</summary>
    public static TimeSpan SessionGapRetryMax { get; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Timeout for a station to respond to a hold, after which it counts as unreachable. If half
    /// the time until the trip's deadline is shorter, that applies instead.
    /// </summary>
    public static TimeSpan HoldAnswer { get; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Extra time for stations to respond after the node starts, equal to their longest reconnect
    /// delay. A restart would otherwise reject trips.
    /// </summary>
    public static TimeSpan StationsReturn { get; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long the node waits for a session's next message before it requests it from the station.
    /// The request repeats at this interval.
    /// </summary>
    public static TimeSpan MissingSessionsAfter { get; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Times that missing session messages are requested. After that, the ledger rules end the leg
    /// as unused or with the known readings.
    /// </summary>
    public const int MissingSessionsAsksMax = 3;

    /// <summary>
    /// How long a session's messages are kept for a trip that this node has not seen, in ledger
    /// time. A finished trip stays in the state or the archive much longer.
    /// </summary>
    public static TimeSpan TripAwaited { get; } = TimeSpan.FromDays(1);

    /// <summary>Minimum interval between two time corrections sent to one station.</summary>
    public static TimeSpan TimeToldPause { get; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Queued notifications about legs that were not honored. At the limit, a car learns of a
    /// further one only from its history.
    /// </summary>
    public const int UntoldMax = 1_000;

    /// <summary>Retry delay in a BUSY reply to a plan request.</summary>
    public static TimeSpan PlanRetry { get; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Retry delay for a request that the node cannot answer until it has caught up.
    /// </summary>
    public static TimeSpan BehindRetry { get; } = TimeSpan.FromSeconds(2);

    /// <summary>How long a driver who is running late may have to wait at a moved stop. If no EVSE
    /// there is free by then, no stop is moved.</summary>
    public static TimeSpan LateWaitMax { get; } = TimeSpan.FromHours(2);

    /// <summary>Blocks that are read for one trip timeline, starting at the proposal.</summary>
    public const int TimelineBlocksMax = 200_000;

    /// <summary>
    /// Events in one trip timeline. Later events are left out, and the timeline is marked as
    /// incomplete.
    /// </summary>
    public const int TimelineEventsMax = 2_000;

    /// <summary>
    /// Receipts that wait for a cosigned checkpoint. For a further one, the car gets BUSY or must
    /// request it later.
    /// </summary>
    public const int ReceiptsAtOnce = 256;

    /// <summary>Retry delay for a receipt that is not ready.</summary>
    public static readonly TimeSpan ReceiptRetry = TimeSpan.FromSeconds(1);
}
