namespace Tomada.Devices;

/// <summary>Limits of the car and charging station clients that come with Tomada.</summary>
public static class ClientLimits
{
    /// <summary>
    /// Received messages that wait to be processed. When the queue is full, the client stops
    /// reading.
    /// </summary>
    public const int InboxMax = 1_000;

    /// <summary>
    /// How long a message waits for room in that queue before it is dropped. The node repeats a
    /// command that is not acknowledged.
    /// </summary>
    public static readonly TimeSpan InboxWaitMax = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Session messages that wait to be sent. When the queue is full, the station rejects new
    /// sessions.
    /// </summary>
    public const int SessionQueueMax = 10_000;

    /// <summary>
    /// Fully delivered sessions that a station keeps in case the node requests them again. The
    /// oldest is deleted. Undelivered sessions are never deleted.
    /// </summary>
    public const int SessionsKeptMax = 1_000;

    /// <summary>
    /// Maximum length of a line on a simulated cable, in bytes. A longer line closes the
    /// connection.
    /// </summary>
    public const int CableLineMax = 4_096;

    /// <summary>
    /// Reservations that one station stores. The station replies BUSY to a further one.
    /// </summary>
    public const int ReservationsMax = 1_000;

    /// <summary>EVSE status changes that wait to be displayed. The oldest is skipped.</summary>
    public const int ViewsMax = 16;

    /// <summary>
    /// Commands queued for a running session. A further command ends the session.
    /// </summary>
    public const int PowerOrdersMax = 16;

    /// <summary>
    /// Times that a car retries after a BUSY reply with a retry delay. After that, the request
    /// fails with BUSY.
    /// </summary>
    public const int BusyRetriesMax = 5;

    /// <summary>
    /// Ad hoc sessions that wait to be reported. When the queue is full, the station drops the
    /// oldest session that nobody pays for. If there is none, it starts no new session.
    /// </summary>
    public const int AdHocQueueMax = 5_000;

    /// <summary>
    /// Reported ad hoc sessions that a station keeps per EVSE, to recognize a transaction that the
    /// gateway offers again.
    /// </summary>
    public const int AdHocKeptMax = 16;

    /// <summary>
    /// Accepted cards that wait for their session at one station. The oldest is dropped, and is
    /// authorized again if its session starts.
    /// </summary>
    public const int AcceptedCardsMax = 128;

    /// <summary>
    /// Requests for one card at a station without a gateway, while its eMSP is still deciding. The
    /// node holds each for a moment, so they outlast the eMSP's deadline.
    /// </summary>
    public const int AuthorizeRequestsMax = 10;

    /// <summary>
    /// Bytes of signed meter values in one MQTT message. Values between the first and the last are
    /// dropped first.
    /// </summary>
    public const int SignedBytesMax = 48_000;

    /// <summary>How long a station waits for the node to decide about a card.</summary>
    public static TimeSpan AuthorizeTimeout { get; } = TimeSpan.FromMilliseconds(2_800);

    /// <summary>How long a station waits for the reply to a report before it retries.</summary>
    public static TimeSpan ReportTimeout { get; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a station retries the card of a session that has already started, in ledger time.
    /// It then erases the card id and reports the session without a payer.
    /// </summary>
    public static TimeSpan CardKeptMax { get; } = TimeSpan.FromDays(20);

    /// <summary>
    /// How much earlier than its authorization a charging station can date the start of a session.
    /// An earlier start is authorized on its own.
    /// </summary>
    public static TimeSpan StartEarlyMax { get; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a card waits for the end of the previous session at its EVSE.</summary>
    public static TimeSpan EndWait { get; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long a node's authorization for ad hoc charging stays valid at the station, in ledger
    /// time.
    /// </summary>
    public static TimeSpan InvitedFor { get; } = TimeSpan.FromMinutes(5);

    /// <summary>With a fast ledger clock, a remote start waits at least this much wall time.
    /// </summary>
    public static TimeSpan InvitedForWallMin { get; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Times that a station retries a request when the node does not know its EVSE, which it may
    /// have only just registered.
    /// </summary>
    public const int UnknownRetriesMax = 3;

    /// <summary>Delay between the retries of <see cref="UnknownRetriesMax"/>.</summary>
    public static TimeSpan UnknownRetry { get; } = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// How long a station waits for the node to authorize ad hoc charging. After that, it decides
    /// from its own data.
    /// </summary>
    public static TimeSpan AskMax { get; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long an EVSE waits for the result of a pending reservation for the current time.
    /// </summary>
    public static TimeSpan HoldWait { get; } = TimeSpan.FromSeconds(5);

    /// <summary>Initial delay before a client reconnects.</summary>
    public static TimeSpan ReconnectMin { get; } = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Longest delay before a client reconnects. The delay doubles after each failure.
    /// </summary>
    public static TimeSpan ReconnectMax { get; } = TimeSpan.FromSeconds(10);

    /// <summary>Timeout for the broker's response to a packet.</summary>
    public static TimeSpan MqttTimeout { get; } = TimeSpan.FromSeconds(10);

    /// <summary>Delay between a car's attempts to connect its simulated cable.</summary>
    public static TimeSpan CableRetry { get; } = TimeSpan.FromMilliseconds(200);

    /// <summary>How often a car asks for its session at a station on another machine.</summary>
    public static TimeSpan SessionPoll { get; } = TimeSpan.FromMilliseconds(500);

    /// <summary>Time after which a car reports that it finds no simulated station.</summary>
    public static TimeSpan CableNotice { get; } = CableRetry * 25;

    /// <summary>Time after which a car that finds no simulated station gives up.</summary>
    public static TimeSpan CableWait { get; } = TimeSpan.FromMinutes(3);

    /// <summary>
    /// How far in the past a car on a simulated cable can date the moment it plugged in.
    /// </summary>
    public static TimeSpan PlugLateMax { get; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a station waits for the final message of a car on a simulated cable.
    /// </summary>
    public static TimeSpan LastWordMax { get; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How far a station's saved ledger clock can drift before it is saved again.
    /// </summary>
    public static TimeSpan KeptClockOffMax { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Minimum interval between two meter readings of a running session.</summary>
    public static TimeSpan MeterPauseMin { get; } = TimeSpan.FromMilliseconds(500);

    /// <summary>Minimum interval between two lines on a simulated cable during charging.</summary>
    public static TimeSpan DrawPauseMin { get; } = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Sent messages that are kept in case the node requests them again. The oldest is dropped.
    /// </summary>
    public const int SentKept = 256;

    /// <summary>Reports of running sessions among those. A later one repeats their readings.
    /// </summary>
    public const int SentProgressKept = 16;
}
