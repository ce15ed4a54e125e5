namespace Tomada.Ocpp;

/// <summary>Limits of the gateway for OCPP charging stations.</summary>
public static class OcppLimits
{
    /// <summary>Maximum number of charging stations per gateway.</summary>
    public const int ChargersMax = 10_000;

    /// <summary>Maximum number of EVSEs per station.</summary>
    public const int EvsesMax = 64;

    /// <summary>Highest connector number.</summary>
    public const int ConnectorMax = 64;

    /// <summary>
    /// Maximum size of a message from a station, enough for a StopTransaction with a whole session.
    /// A larger message is treated as empty.
    /// </summary>
    public const int MessageBytesMax = 1 << 20;

    /// <summary>
    /// Calls from one station that wait to be processed. When the queue is full, the station must
    /// wait.
    /// </summary>
    public const int WaitingCallsMax = 256;

    /// <summary>Transactions per station that are kept to recognize duplicate messages.</summary>
    public const int TransactionsKept = 200;

    /// <summary>Finished transactions per station that a gateway on another machine copies for
    /// backups. After a restore, a repeated stop of an older one is listed for staff.</summary>
    public const int TransactionsCopied = 16;

    /// <summary>
    /// Meter readings kept for a transaction that ran offline. At the limit, the two closest ones
    /// are joined.
    /// </summary>
    public const int ReadingsKept = 1_000;

    /// <summary>
    /// Status changes kept between two readings of a transaction. At the limit, only those that
    /// stop the billing of time are added.
    /// </summary>
    public const int OfferChangesMax = 256;

    /// <summary>Statuses kept per station for transactions that it reports after them.</summary>
    public const int StatusesKept = 256;

    /// <summary>
    /// Kinds of unused messages that are logged for one station, once each. Further kinds are not
    /// logged.
    /// </summary>
    public const int NotedMax = 100;

    /// <summary>
    /// OCPP 2.0.1 transactions per station that wait for their token or EVSE. At the limit, the
    /// oldest is closed.
    /// </summary>
    public const int PendingTransactionsMax = 128;

    /// <summary>Readings kept for such a transaction: the first and the newest.</summary>
    public const int PendingReadingsMax = 32;

    /// <summary>Energy in Wh that a meter may count before a transaction is authorized.</summary>
    public const int StandbyWh = 10;

    /// <summary>Energy in Wh from which a car counts as charging although it is reported as parked.
    /// </summary>
    public const int ParkedDrawWh = 100;

    /// <summary>Mean power in W from which such a car counts as charging.</summary>
    public const int ParkedDrawW = 300;

    /// <summary>Maximum size of a request to <c>/plug</c>.</summary>
    public const int PlugBytesMax = 4_096;

    /// <summary>Messages stored per station and day. Further messages are not stored.</summary>
    public const long MessageFileBytesMax = 64L << 20;

    /// <summary>Rejected connections that are logged in a burst.</summary>
    public const int RefusalsTold = 20;

    /// <summary>How long a station's messages are stored as evidence for disputes.</summary>
    public static TimeSpan MessagesKept { get; } = TimeSpan.FromDays(90);

    /// <summary>How long a station is still traced after the last trace request.</summary>
    public static TimeSpan TraceMax { get; } = TimeSpan.FromSeconds(10);

    /// <summary>Timeout for a running gateway to pick up an operator's command.</summary>
    public static TimeSpan OrderTakenMax { get; } = TimeSpan.FromSeconds(10);

    /// <summary>Time after which one more rejected connection can be logged.</summary>
    public static TimeSpan RefusalPause { get; } = TimeSpan.FromSeconds(5);

    /// <summary>Timeout for a station's response to a call that a driver is waiting for.</summary>
    public static TimeSpan CallMax { get; } = TimeSpan.FromSeconds(30);

    /// <summary>Timeout for a station's response to any other call.</summary>
    public static TimeSpan QuietCallMax { get; } = TimeSpan.FromSeconds(10);

    /// <summary>The heartbeat interval that the gateway sets on a station.</summary>
    public static TimeSpan HeartbeatInterval { get; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Time without a message after which the gateway requests one from the station.
    /// </summary>
    public static TimeSpan SilenceAsked { get; } = TimeSpan.FromSeconds(45);

    /// <summary>Time without a message after which a station counts as offline.</summary>
    public static TimeSpan SilenceMax { get; } = TimeSpan.FromSeconds(75);

    /// <summary>How long the gateway waits for a BootNotification before it requests one.</summary>
    public static TimeSpan BootAsked { get; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Time for a driver to plug in after authorization (ConnectionTimeOut in OCPP).
    /// </summary>
    public static TimeSpan PlugInMax { get; } = TimeSpan.FromMinutes(3);

    /// <summary>How long after a failed attempt the leg's secret starts another one. The attempt
    /// has published the secret, so a later one needs the code, the card or the app.</summary>
    public static TimeSpan SecretRetry { get; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How long the response to a start, or one attempt at an Authorize, waits for the decision.
    /// </summary>
    public static TimeSpan TagAnswerMax { get; } = TimeSpan.FromMilliseconds(2_950);

    /// <summary>
    /// How long an Authorize is retried while the node cannot decide. It then gets an error. Some
    /// stations apply their offline rules only after 20 seconds without a response.
    /// </summary>
    public static TimeSpan CardDecisionMax { get; } = TimeSpan.FromSeconds(22);

    /// <summary>
    /// How long the gateway waits after a stop for a status that shows a parked car.
    /// </summary>
    public static TimeSpan ParkingStatusMax { get; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Time without a status of its connector after which a parked car's session ends, at the last
    /// status.
    /// </summary>
    public static TimeSpan ParkingSilenceMax { get; } = TimeSpan.FromMinutes(30);

    /// <summary>Interval at which the status of a parked car's connector is requested.</summary>
    public static TimeSpan ParkingAsked { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Longest loss of the connection that is ignored if a connector has the same status
    /// before and after it.</summary>
    public static TimeSpan ShortGapMax { get; } = TimeSpan.FromSeconds(30);

    /// <summary>Longest time between two steps of a coarse meter that is billed as charging.
    /// </summary>
    public static TimeSpan MeterStepMax { get; } = TimeSpan.FromMinutes(5);

    /// <summary>Longest parking that is billed after the end of a transaction.</summary>
    public static TimeSpan ParkingMax { get; } = TimeSpan.FromHours(12);

    /// <summary>Shortest pause between requests for a reading near the planned energy.</summary>
    public static TimeSpan ReadingPauseMin { get; } = TimeSpan.FromSeconds(5);

    /// <summary>Time after which the same warning about a station is logged again.</summary>
    public static TimeSpan WarningPause { get; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Age above which a message counts as having been queued while the station was offline.
    /// </summary>
    public static TimeSpan LiveFor { get; } = TimeSpan.FromSeconds(60);

    /// <summary>Difference up to which a timestamp counts as the time of its arrival.</summary>
    public static TimeSpan ClockSlack { get; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long messages must arrive with the same delay before that counts as a clock error.
    /// </summary>
    public static TimeSpan ClockPaceMin { get; } = TimeSpan.FromSeconds(20);

    /// <summary>How long a stopped transaction waits for its signed final reading.</summary>
    public static TimeSpan SignedEndMax { get; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Clock error that is tolerated when an offline transaction is matched to a reservation
    /// window.
    /// </summary>
    public static TimeSpan ClockOffMax { get; } = TimeSpan.FromMinutes(2);

    /// <summary>
    /// Maximum age of the start of a reserved transaction that is reported late.
    /// </summary>
    public static TimeSpan LateMax { get; } = TimeSpan.FromHours(24);

    /// <summary>
    /// Timeout for a station to report the final meter reading after it is stopped.
    /// </summary>
    public static TimeSpan LastWordMax { get; } = TimeSpan.FromSeconds(90);

    /// <summary>
    /// How long the gateway waits for news of a transaction. After a reboot of the station, the
    /// transaction then counts as ended. If it started offline, it then counts as running.
    /// </summary>
    public static TimeSpan QuietMax { get; } = TimeSpan.FromSeconds(150);

    /// <summary>
    /// Time without a meter reading after which the gateway requests one. It is twice the
    /// configured sample interval.
    /// </summary>
    public static TimeSpan ReadingAsked { get; } = TimeSpan.FromSeconds(120);

    /// <summary>
    /// How long the gateway waits for a newer connector status before it applies an old one. A
    /// station that reconnects can send a whole day of statuses in any order.
    /// </summary>
    public static TimeSpan OldStatusWaits { get; } = TimeSpan.FromSeconds(5);

    /// <summary>Interval between checks of a station that has a transaction or request.</summary>
    public static TimeSpan WatchInterval { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Longest time between two checks of a station.</summary>
    public static TimeSpan IdleWatchMax { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Longest time that a reading waits for others to share its sync.</summary>
    public static TimeSpan SyncPause { get; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Interval at which old card IDs are erased from the database's log.</summary>
    public static TimeSpan LogErasedAfter { get; } = TimeSpan.FromSeconds(5);

    /// <summary>Interval between checks for changes to the file that lists the stations.</summary>
    public static TimeSpan LookInterval { get; } = TimeSpan.FromSeconds(1);

    /// <summary>The gateway warns this long before its certificate expires, but only in the last
    /// quarter of the certificate's lifetime.</summary>
    public static TimeSpan CertificateWarning { get; } = TimeSpan.FromDays(21);
}
