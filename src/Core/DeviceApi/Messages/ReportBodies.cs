using System.Collections.Immutable;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.DeviceApi;

/// <summary>How the time between two readings is billed. Its energy is always billed.</summary>
[JsonConverter(typeof(OcpiEnumConverter<TimeUse>))]
public enum TimeUse
{
    Unknown = 0,

    /// <summary>The car was charging.</summary>
    Charging = 1,

    /// <summary>The car was there, and declined power that was on offer.</summary>
    Parking = 2,

    /// <summary>The station withheld power, or does not know what happened.</summary>
    Unbilled = 3,
}

/// <summary>The energy that a session had delivered at one time.</summary>
/// <param name="At">Ledger time.</param>
/// <param name="EnergyWh">The energy since the start of the session.</param>
/// <param name="Time">The time since the previous reading. By default it is CHARGING if the energy
/// rose, and PARKING if it did not.</param>
public sealed record EnergyReading(Timestamp At, long EnergyWh, TimeUse? Time = null)
{
    internal static BodyRules<EnergyReading> Rules { get; } = new BodyRules<EnergyReading>()
        .Long("energyWh", x => x.EnergyWh, 0, DeviceLimits.EnergyWhMax)
        .Known("time", x => x.Time);
}

/// <summary>Meter data that the meter itself signed, exactly as it was received.</summary>
/// <param name="Format">The encoding method, such as OCMF.</param>
/// <param name="Data">The signed data, as text.</param>
/// <param name="PublicKey">The meter's public key, if the station sent one.</param>
public sealed record SignedValue(string Format, string Data, string? PublicKey = null)
{
    internal static BodyRules<SignedValue> Rules { get; } = new BodyRules<SignedValue>()
        .Text("format", x => x.Format)
        .Text("data", x => x.Data, DeviceLimits.SignedValueMax)
        .Text("publicKey", x => x.PublicKey, DeviceLimits.MeterKeyMax);
}

/// <summary>The meter's readings do not establish the energy of a session.</summary>
/// <param name="Why">The cause, for the CPO's staff.</param>
/// <param name="ClaimedWh">The energy if the doubtful readings were true.</param>
public sealed record EnergyDoubt(string Why, long? ClaimedWh = null)
{
    /// <summary>Begins the text for the stop of an unknown transaction at a known EVSE.</summary>
    public const string StopWithoutStart = "a transaction ended without a start, with the meter at";

    internal static BodyRules<EnergyDoubt> Rules { get; } = new BodyRules<EnergyDoubt>()
        .Text("why", x => x.Why)
        .Long("claimedWh", x => x.ClaimedWh, 0, DeviceLimits.MeterWhMax);
}

/// <summary>
/// The whole state of an ad hoc session. A station reports at the start, after readings and at the
/// end. It repeats the last report until the reply is OK, which means that the node has stored it.
/// </summary>
/// <param name="Session">The station's id of the session, a UUID. It is the same in every report.
/// </param>
/// <param name="Evse">An EVSE of the station.</param>
/// <param name="StartedAt">The start, in ledger time.</param>
/// <param name="Readings">The readings so far, in order of time. A long session leaves out readings
/// in between, but keeps those at which charging stopped or resumed.</param>
/// <param name="Authorization">From reply/authorize or command/start. Absent if nobody pays.
/// </param>
/// <param name="Free">True if the operator lets everyone charge here without paying.</param>
/// <param name="Connector">The connector's number within the EVSE, if it is known.</param>
/// <param name="PowerW">The present power.</param>
/// <param name="SocPermille">The car's state of charge.</param>
/// <param name="Reason">Present in the final report. The last reading is then the end.</param>
/// <param name="Doubt">In the final report, if the energy is in doubt.</param>
/// <param name="SignedValues">In the final report: what the meter signed.</param>
/// <param name="Gateway">True if a gateway reports for the charging station.</param>
/// <param name="TimeDoubt">In the final report, if the times are in doubt. This is the cause, for
/// the CPO's staff.</param>
/// <param name="WillRepeat">True if a gateway has these readings on disk, and repeats the report
/// after every reconnection. The node may then reply before it stores them.</param>
/// <param name="MayHaveParked">In the final report: true if the car may have parked for a time that
/// was not measured.</param>
public sealed record ReportRequest(
    MessageId Session,
    EvseId Evse,
    Timestamp StartedAt,
    ImmutableArray<EnergyReading> Readings,
    Digest? Authorization = null,
    bool? Free = null,
    int? Connector = null,
    int? PowerW = null,
    int? SocPermille = null,
    SessionEndReason? Reason = null,
    EnergyDoubt? Doubt = null,
    ImmutableArray<SignedValue>? SignedValues = null,
    bool? Gateway = null,
    string? TimeDoubt = null,
    bool? WillRepeat = null,
    bool? MayHaveParked = null) : IDeviceBody<ReportRequest>
{
    public static JsonTypeInfo<ReportRequest> Json => DeviceJson.Default.ReportRequest;

    public static BodyRules<ReportRequest> Rules { get; } = new BodyRules<ReportRequest>()
        .Count(
            "readings", x => x.Readings.IsDefault ? 0 : x.Readings.Length, 0,
            DeviceLimits.ReadingsMax)
        .Each("readings", x => x.Readings, EnergyReading.Rules)
        .Long("connector", x => x.Connector, 1, DeviceLimits.ConnectorMax)
        .Long("powerW", x => x.PowerW, 0, DeviceLimits.PowerWMax)
        .Long("socPermille", x => x.SocPermille, 0, 1_000)
        .Known("reason", x => x.Reason)
        .Part("doubt", x => x.Doubt, EnergyDoubt.Rules)
        .Text("timeDoubt", x => x.TimeDoubt)
        .Count("signedValues", x => x.SignedValues?.Length ?? 0, 0, DeviceLimits.SignedValuesMax)
        .Each("signedValues", x => x.SignedValues ?? [], SignedValue.Rules);
}

/// <summary>The node has stored the report.</summary>
/// <param name="Stop">If present, the station must stop charging. This is the reason, for the
/// driver.</param>
public sealed record ReportReply(string? Stop = null) : IDeviceBody<ReportReply>
{
    public static JsonTypeInfo<ReportReply> Json => DeviceJson.Default.ReportReply;

    public static BodyRules<ReportReply> Rules { get; } = new BodyRules<ReportReply>()
        .Text("stop", x => x.Stop);
}
