using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>Where the CPO got the energy and the times of a reported session.</summary>
public enum ChargeWitness
{
    /// <summary>A charging station that is connected to the CPO's node.</summary>
    Station = 1,

    /// <summary>The CPO's OCPP gateway.</summary>
    Gateway = 2,

    /// <summary>The CPO's own backend.</summary>
    Backend = 3,
}

/// <summary>
/// A part of a reported session. It lasts until the next period starts or the session ends.
/// </summary>
/// <param name="From">The start of the period, in ledger time.</param>
/// <param name="Activity">CHARGING, PARKING or, from edition 4 on, UNBILLED.</param>
/// <param name="EnergyWh">The energy delivered in this period, in Wh. 0 while parking.</param>
public sealed record ReportedPeriod(Timestamp From, Activity Activity, long EnergyWh)
{
    public static Codec<ReportedPeriod> Codec { get; } = RecordCodec<ReportedPeriod>.Part()
        .Field(1, "from", x => x.From, Timestamp.Codec)
        .Field(2, "activity", x => x.Activity, Codecs.Enum<Activity>())
        .Field(3, "energyWh", x => x.EnergyWh, Codecs.Long(0, LedgerLimits.EnergyWhMax));
}

/// <summary>
/// The CPO reports a finished ad hoc session with the eMSP's voucher. The ledger computes the CDR
/// in the same block.
/// </summary>
/// <param name="Voucher">The voucher, which must name one of the sender's locations.</param>
/// <param name="Attempt">1 for the first report with this voucher id. Each revocation allows the
/// next number.</param>
/// <param name="Evse">The EVSE. It may have been withdrawn since.</param>
/// <param name="Tariff">The hash of the tariff, which the voucher must list.</param>
/// <param name="Periods">The periods, in order of time. The first one starts the session.</param>
/// <param name="End">The end of the session, in ledger time.</param>
/// <param name="Witness">The source of the energy and the times.</param>
/// <param name="SignedData">A salted hash of the values that the meter signed.</param>
/// <param name="Content">The tariff itself. Required if the state no longer contains it.</param>
/// <param name="Replaces">True to revoke the CDR of the previous attempt in the same step, so that
/// only the difference is netted. It needs edition 4.</param>
/// <param name="Most">The most that the CPO asks, taxes included, if that is less than the tariff
/// gives. It needs edition 4.</param>
public sealed record ReportCharge(
    SignedVoucher Voucher,
    int Attempt,
    EvseId Evse,
    Digest Tariff,
    ImmutableArray<ReportedPeriod> Periods,
    Timestamp End,
    ChargeWitness Witness,
    Digest? SignedData = null,
    TariffContent? Content = null,
    bool? Replaces = null,
    Money? Most = null) : Body
{
    public static new Codec<ReportCharge> Codec { get; } = RecordCodec<ReportCharge>.Versioned(1)
        .Field(1, "voucher", x => x.Voucher, SignedVoucher.Codec)
        .Field(2, "attempt", x => x.Attempt, Codecs.Int(1, SessionId.AttemptMax))
        .Field(3, "evse", x => x.Evse, EvseId.Codec)
        .Field(4, "tariff", x => x.Tariff, Digest.Codec)
        .Field(
            5,
            "periods",
            x => x.Periods,
            Codecs.List(ReportedPeriod.Codec, 1, VoucherLimits.PeriodsMax))
        .Field(6, "end", x => x.End, Timestamp.Codec)
        .Field(7, "witness", x => x.Witness, Codecs.Enum<ChargeWitness>())
        .OptionalValue(8, "signedData", x => x.SignedData, Digest.Codec)
        .Optional(9, "content", x => x.Content, TariffContent.Codec)
        .OptionalValue(10, "replaces", x => x.Replaces, Codecs.Bool)
        .OptionalValue(11, "most", x => x.Most, Money.Codec);

    /// <summary>The id of the session and of its CDR.</summary>
    public SessionId Session => new(Voucher.Voucher.Leg, Attempt);

    public long EnergyWh => Periods.Sum(each => each.EnergyWh);
}

/// <summary>
/// The CPO cancels the CDR of a session that it reported. The whole amount is credited, and the
/// session can be reported again with the next attempt number.
/// </summary>
/// <param name="Session">The session of the CDR.</param>
public sealed record RevokeCharge(SessionId Session) : Body
{
    public static new Codec<RevokeCharge> Codec { get; } = RecordCodec<RevokeCharge>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec);
}

/// <summary>The CPO revoked a CDR. If it has an amount, a DisputeEnded effect credits it.</summary>
public sealed record ChargeRevoked(SessionId Session) : Effect
{
    public static new Codec<ChargeRevoked> Codec { get; } = RecordCodec<ChargeRevoked>.Part()
        .Field(1, "session", x => x.Session, SessionId.Codec);
}

/// <summary>A reported session in the state. It prevents a second report.</summary>
/// <param name="Report">The report, without the content of its tariff.</param>
/// <param name="KeepUntil">The last block time at which a voucher with the same id and start could
/// be reported, whatever its cap and deadline are.</param>
/// <param name="RevokedAt">The block time at which the CPO revoked the CDR.</param>
/// <param name="Dispute">The eMSP's dispute that was unanswered at the revocation. It continues
/// against the next CDR of this voucher.</param>
public sealed record ReportedSession(
    ReportCharge Report,
    Timestamp KeepUntil,
    Timestamp? RevokedAt = null,
    DisputeCdr? Dispute = null)
{
    public static Codec<ReportedSession> Codec { get; } = RecordCodec<ReportedSession>.Versioned(1)
        .Field(1, "report", x => x.Report, ReportCharge.Codec)
        .Field(2, "keepUntil", x => x.KeepUntil, Timestamp.Codec)
        .OptionalValue(3, "revokedAt", x => x.RevokedAt, Timestamp.Codec)
        .Optional(4, "dispute", x => x.Dispute, DisputeCdr.Codec);
}
