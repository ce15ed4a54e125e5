using System.Collections.Immutable;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.DeviceApi;

/// <summary>OCPP 2.0.1 TransactionEvent.</summary>
[JsonConverter(typeof(OcpiEnumConverter<SessionEvent>))]
public enum SessionEvent
{
    Unknown = 0,
    Started = 1,
    Updated = 2,
    Ended = 3,
}

/// <summary>Why a session ended; the numbers are those of the ledger's EndReason.</summary>
[JsonConverter(typeof(OcpiEnumConverter<SessionEndReason>))]
public enum SessionEndReason
{
    Unknown = 0,
    Driver = 1,
    Complete = 2,
    WindowEnded = 3,
    Fault = 4,
}

/// <summary>
/// One step of a charging session, signed by the station's key: the signature is over the ledger's
/// SessionStart, MeterReading or SessionEnd made of these fields.
/// </summary>
/// <param name="Event">Started, updated or ended.</param>
/// <param name="TxSeq">0 at the start, then 1, 2, 3 … without gap; a gap is asked for.</param>
/// <param name="Session">Leg and attempt.</param>
/// <param name="Evse">Where.</param>
/// <param name="At">Ledger time.</param>
/// <param name="MeterWh">The meter's reading.</param>
/// <param name="Offline">Whether the station had no connection when it happened.</param>
/// <param name="Signature">64 bytes, Ed25519.</param>
/// <param name="Secret">Of a start: the 32 bytes that the car gave at the plug.</param>
/// <param name="Reason">Of an end.</param>
/// <param name="Doubt">Of an end, if the energy is in doubt. meterWh then covers only the energy
/// that is certain. It is not signed.</param>
/// <param name="SignedValues">Of an end: what the meter itself signed.</param>
/// <param name="FailedAttempt">Of an end: true if the session failed right after its start, and the
/// station keeps the reservation for another attempt. It is not signed.</param>
/// <param name="Time">The time since the previous message. By default it is CHARGING if the meter
/// rose, and PARKING if it did not. It is not signed.</param>
/// <param name="MayHaveParked">Of an end: true if the car may have parked for a time that was not
/// measured. It is not signed.</param>
public sealed record SessionBody(
    SessionEvent Event,
    int TxSeq,
    SessionId Session,
    EvseId Evse,
    Timestamp At,
    long MeterWh,
    bool Offline,
    [property: JsonConverter(typeof(SignatureConverter))] byte[] Signature,
    [property: JsonConverter(typeof(SecretConverter))] byte[]? Secret = null,
    SessionEndReason? Reason = null,
    EnergyDoubt? Doubt = null,
    ImmutableArray<SignedValue>? SignedValues = null,
    bool? FailedAttempt = null,
    TimeUse? Time = null,
    bool? MayHaveParked = null) : IDeviceBody<SessionBody>
{
    public static JsonTypeInfo<SessionBody> Json => DeviceJson.Default.SessionBody;

    public static BodyRules<SessionBody> Rules { get; } = new BodyRules<SessionBody>()
        .Known("event", x => (SessionEvent?)x.Event)
        .Long("meterWh", x => x.MeterWh, 0, DeviceLimits.MeterWhMax)
        .Long("txSeq", x => x.TxSeq, 0, DeviceLimits.TxSeqMax)
        .Known("reason", x => x.Reason)
        .Known("time", x => x.Time)
        .Part("doubt", x => x.Doubt, EnergyDoubt.Rules)
        .Count("signedValues", x => x.SignedValues?.Length ?? 0, 0, DeviceLimits.SignedValuesMax)
        .Each("signedValues", x => x.SignedValues ?? [], SignedValue.Rules)
        .Also(x => x switch
        {
            { Event: SessionEvent.Started, TxSeq: not 0 } =>
                $"txSeq: {x.TxSeq}; expected 0 for STARTED",
            { Event: SessionEvent.Started, Secret: null } =>
                "secret: missing; expected 32 bytes for STARTED",
            { Event: not SessionEvent.Started, TxSeq: 0 } =>
                "txSeq: 0; expected 1 or more for UPDATED and ENDED",
            { Event: SessionEvent.Ended, Reason: null } =>
                "reason: missing; expected one of DRIVER, COMPLETE, WINDOW_ENDED, FAULT",
            _ => null,
        });
}
