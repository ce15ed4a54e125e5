namespace Tomada.DeviceApi;

/// <summary>
/// Limits of the MQTT API between a node and its cars and charging stations. A message with a value
/// outside its limit is rejected.
/// </summary>
public static class DeviceLimits
{
    /// <summary>Maximum size of a payload. A larger one is rejected and counted.</summary>
    public const int PayloadBytesMax = 65_536;

    /// <summary>Maximum JSON nesting depth of a payload.</summary>
    public const int DepthMax = 16;

    /// <summary>
    /// Maximum length of free text, such as a firmware version or a reason, in characters.
    /// </summary>
    public const int TextMax = 200;

    /// <summary>
    /// Average messages per second from one device. A faster device is throttled.
    /// </summary>
    public const int RatePerSecond = 20;

    /// <summary>Messages that a device can send in a burst after a pause.</summary>
    public const int RateBurst = 100;

    /// <summary>
    /// Unacknowledged messages in flight to one device. Further messages are queued.
    /// </summary>
    public const int OutboxUnackedMax = 16;

    /// <summary>
    /// Messages queued for one device. When the queue is full, new messages are dropped.
    /// </summary>
    public const int OutboxMax = 1_000;

    /// <summary>Concurrent MQTT sessions of one device. A further connection is rejected.</summary>
    public const int SessionsPerDeviceMax = 4;

    /// <summary>
    /// Maximum length of a receipt sent over MQTT, in characters. The device must fetch a longer
    /// receipt over HTTP.
    /// </summary>
    public const int ReceiptCharactersMax = 49_152;

    /// <summary>Maximum number of legs in one reservation.</summary>
    public const int LegsMax = 16;

    /// <summary>
    /// Largest itinerary that is stored with a trip, in bytes of JSON with non-ASCII characters
    /// escaped.
    /// </summary>
    public const int ItineraryBytesMax = 16_384;

    /// <summary>Highest connector number, the same as on the ledger.</summary>
    public const int ConnectorMax = 8;

    /// <summary>
    /// Maximum number of alternatives offered to a car when a CPO cannot honor a leg.
    /// </summary>
    public const int AlternativesMax = 3;

    /// <summary>Maximum number of plans in one reply.</summary>
    public const int PlansMax = 5;

    /// <summary>
    /// Times that the node replans a journey after a rejected reservation. After that, the car must
    /// request new plans.
    /// </summary>
    public const int ReplansMax = 3;

    /// <summary>
    /// Unavailable reservation windows remembered for one journey. The oldest is dropped.
    /// </summary>
    public const int MissedMax = 16;

    /// <summary>Maximum number of waypoints in one journey.</summary>
    public const int ViasMax = 8;

    /// <summary>
    /// Longest time that a request can give CPOs to respond. The network rule decisionMaxMs usually
    /// sets a lower limit.
    /// </summary>
    public const long DecideWithinMaxMs = 3_600_000;

    /// <summary>Longest time that a trip can wait for EVSEs that are taken.</summary>
    public const long WaitMaxMs = 30L * 24 * 60 * 60 * 1_000;

    /// <summary>
    /// Maximum number of alternative choices for a trip on the waiting list, the same as on the
    /// ledger.
    /// </summary>
    public const int ChoicesMax = 12;

    /// <summary>Maximum energy of one leg.</summary>
    public const long EnergyWhMax = 1_000_000;

    /// <summary>Longest lead time that is sent to a station, in ledger time.</summary>
    public const long LeadMaxMs = 86_400_000;

    /// <summary>Maximum range of a car.</summary>
    public const long RangeMMax = 10_000_000;

    /// <summary>Highest clock factor of a simulated network.</summary>
    public const int FactorMax = 7_200;

    /// <summary>Maximum number of API versions that a node announces.</summary>
    public const int MajorsMax = 16;

    /// <summary>Maximum number of EVSEs in one charging station.</summary>
    public const int EvsesMax = 64;

    /// <summary>The longest card id, in characters, as in OCPI and OCPP 2.0.1.</summary>
    public const int CardMax = 36;

    /// <summary>The most readings in the report of an ad hoc session.</summary>
    public const int ReadingsMax = 200;

    /// <summary>The most signed meter values of one session. The first and last count.</summary>
    public const int SignedValuesMax = 4;

    /// <summary>The longest signed meter value, in characters.</summary>
    public const int SignedValueMax = 6_000;

    /// <summary>The longest public key of a meter, in characters.</summary>
    public const int MeterKeyMax = 1_000;

    /// <summary>The most sessions in one reply to request/sessions.</summary>
    public const int SessionsListedMax = 100;

    /// <summary>Longest retry delay that a node can send to a device.</summary>
    public const long RetryAfterMaxMs = 86_400_000;

    /// <summary>
    /// Maximum length of a certificate or certificate request in PEM, in characters.
    /// </summary>
    public const int PemMax = 8_000;

    /// <summary>Highest meter reading.</summary>
    public const long MeterWhMax = 1L << 50;

    /// <summary>Highest power.</summary>
    public const int PowerWMax = 10_000_000;

    /// <summary>Highest voltage of a connector.</summary>
    public const int VoltageMvMax = 2_000_000;

    /// <summary>Highest current of a connector.</summary>
    public const int CurrentMaMax = 10_000_000;

    /// <summary>Highest sequence number of a message within one charging session.</summary>
    public const int TxSeqMax = 1_000_000;

    /// <summary>Highest boot counter and message sequence number.</summary>
    public const long CounterMax = 1L << 52;

    /// <summary>
    /// Heartbeat intervals without a message after which a device's status is UNKNOWN.
    /// </summary>
    public const int MissedHeartbeatsMax = 3;

    /// <summary>
    /// How long the reply to a car's request that changes something is kept. Repeating the request
    /// within this time gets the same reply.
    /// </summary>
    public static TimeSpan ReplyKept { get; } = TimeSpan.FromHours(24);

    /// <summary>Idle time after which a device sends a heartbeat.</summary>
    public static TimeSpan HeartbeatInterval { get; } = TimeSpan.FromSeconds(10);
}
