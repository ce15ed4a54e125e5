using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>Why a session ended (after OCPP's stop reasons).</summary>
public enum EndReason
{
    /// <summary>The car or driver asked for it.</summary>
    Driver = 1,

    /// <summary>The agreed energy or the car's limit was reached.</summary>
    Complete = 2,

    /// <summary>The window ended.</summary>
    WindowEnded = 3,

    /// <summary>The station failed.</summary>
    Fault = 4,
}

/// <summary>The start of a session, as signed by the charging station.</summary>
/// <param name="Session">The session id.</param>
/// <param name="Evse">The EVSE, whose station key signs this record.</param>
/// <param name="Secret">The secret that the car presented to the charging station. Its hash must
/// equal the leg's secretHash.</param>
/// <param name="At">The start time, by the station's ledger clock. It must be within the
/// reservation window.</param>
/// <param name="MeterWh">The meter reading, in Wh.</param>
public sealed record SessionStart(
    SessionId Session, EvseId Evse, byte[] Secret, Timestamp At, long MeterWh)
{
    public static Codec<SessionStart> Codec { get; } = RecordCodec<SessionStart>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .Field(2, "evse", x => x.Evse, EvseId.Codec)
        .Field(3, "secret", x => x.Secret, Codecs.Bytes(32, 32))
        .Field(4, "at", x => x.At, Timestamp.Codec)
        .Field(5, "meterWh", x => x.MeterWh, Codecs.Long(0, LedgerLimits.MeterWhMax));

    /// <summary>What the station's key signs.</summary>
    public byte[] SignedMessage(Digest network) =>
        Signing.Message("tomada/v1/session-start", network.ToArray(), Codec.Encode(this));
}

/// <summary>A meter reading during a session, as signed by the charging station.</summary>
/// <param name="Session">The id of an active session.</param>
/// <param name="Sequence">The sequence number (OCPP seqNo). The start is 0, and each reading adds
/// 1.</param>
/// <param name="At">The time of the reading, by the station's ledger clock. Times must
/// ascend.</param>
/// <param name="MeterWh">The meter reading, in Wh. It must not decrease.</param>
public sealed record MeterReading(SessionId Session, int Sequence, Timestamp At, long MeterWh)
{
    public static Codec<MeterReading> Codec { get; } = RecordCodec<MeterReading>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .Field(2, "sequence", x => x.Sequence, Codecs.Int(1, 1_000_000))
        .Field(3, "at", x => x.At, Timestamp.Codec)
        .Field(4, "meterWh", x => x.MeterWh, Codecs.Long(0, LedgerLimits.MeterWhMax));

    public byte[] SignedMessage(Digest network) =>
        Signing.Message("tomada/v1/meter", network.ToArray(), Codec.Encode(this));
}

/// <summary>The end of a session, as signed by the charging station.</summary>
/// <param name="Session">The id of an active session.</param>
/// <param name="Sequence">The sequence number of the last reading, plus 1.</param>
/// <param name="At">The end time, by the station's ledger clock.</param>
/// <param name="MeterWh">The final meter reading, in Wh.</param>
/// <param name="Reason">The reason why the session ended.</param>
public sealed record SessionEnd(
    SessionId Session, int Sequence, Timestamp At, long MeterWh, EndReason Reason)
{
    public static Codec<SessionEnd> Codec { get; } = RecordCodec<SessionEnd>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .Field(2, "sequence", x => x.Sequence, Codecs.Int(1, 1_000_000))
        .Field(3, "at", x => x.At, Timestamp.Codec)
        .Field(4, "meterWh", x => x.MeterWh, Codecs.Long(0, LedgerLimits.MeterWhMax))
        .Field(5, "reason", x => x.Reason, Codecs.Enum<EndReason>());

    public byte[] SignedMessage(Digest network) =>
        Signing.Message("tomada/v1/session-end", network.ToArray(), Codec.Encode(this));
}

/// <summary>
/// The CPO reports the start of a session. The secret proves that the car was at the EVSE.
/// </summary>
public sealed record StartSession(SessionStart Start, byte[] StationSignature) : Body
{
    public static new Codec<StartSession> Codec { get; } = RecordCodec<StartSession>.Versioned(1)
        .Field(1, "start", x => x.Start, SessionStart.Codec)
        .Field(2, "stationSignature", x => x.StationSignature, Signing.SignatureCodec);
}

/// <summary>The CPO reports a meter reading of an active session.</summary>
/// <param name="Reading">The reading.</param>
/// <param name="StationSignature">The charging station's signature of the reading.</param>
/// <param name="Activity">CHARGING, PARKING or UNBILLED, for the time since the previous reading.
/// If absent, the energy decides. It needs edition 4.</param>
public sealed record ReportMeter(
    MeterReading Reading, byte[] StationSignature, Activity? Activity = null) : Body
{
    public static new Codec<ReportMeter> Codec { get; } = RecordCodec<ReportMeter>.Versioned(1)
        .Field(1, "reading", x => x.Reading, MeterReading.Codec)
        .Field(2, "stationSignature", x => x.StationSignature, Signing.SignatureCodec)
        .OptionalValue(3, "activity", x => x.Activity, Codecs.Enum<Activity>());
}

/// <summary>
/// The CPO reports the end of a session. The ledger computes the CDR in the same block.
/// </summary>
/// <param name="End">The end of the session.</param>
/// <param name="StationSignature">The charging station's signature of the end.</param>
/// <param name="SignedData">A salted hash of the values that the meter signed.</param>
/// <param name="FailedAttempt">True if the station keeps the reservation for another attempt. It
/// has no effect if the session is too long or delivered too much energy for that.</param>
/// <param name="Activity">CHARGING, PARKING or UNBILLED, for the time since the previous reading.
/// If absent, the energy decides. It needs edition 4.</param>
public sealed record EndSession(
    SessionEnd End,
    byte[] StationSignature,
    Digest? SignedData = null,
    bool? FailedAttempt = null,
    Activity? Activity = null) : Body
{
    public static new Codec<EndSession> Codec { get; } = RecordCodec<EndSession>.Versioned(1)
        .Field(1, "end", x => x.End, SessionEnd.Codec)
        .Field(2, "stationSignature", x => x.StationSignature, Signing.SignatureCodec)
        .OptionalValue(3, "signedData", x => x.SignedData, Digest.Codec)
        .OptionalValue(4, "failedAttempt", x => x.FailedAttempt, Codecs.Bool)
        .OptionalValue(5, "activity", x => x.Activity, Codecs.Enum<Activity>());
}
