using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// The CPO states that the car of a reservation started to charge at an EVSE without a station key.
/// The leg can then no longer be broken, and has no no-show fee.
/// </summary>
/// <param name="Leg">A confirmed leg at one of the sender's EVSEs.</param>
/// <param name="Secret">The leg's secret, which the eMSP releases when its driver arrives.</param>
/// <param name="At">The start of the session, within the leg's lead time or window.</param>
public sealed record UseLeg(LegId Leg, byte[] Secret, Timestamp At) : Body
{
    public static new Codec<UseLeg> Codec { get; } = RecordCodec<UseLeg>.Versioned(1)
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "secret", x => x.Secret, Codecs.Bytes(32, 32))
        .Field(3, "at", x => x.At, Timestamp.Codec);
}

/// <summary>
/// The CPO reports a finished session that began with UseLeg. The ledger computes the CDR in the
/// same block, by the leg's pinned tariff and price cap.
/// </summary>
/// <param name="Session">The session. After a revocation it has the next attempt number.</param>
/// <param name="Periods">The periods, in order of time. The first one starts the session.</param>
/// <param name="End">The end of the session, in ledger time.</param>
/// <param name="Witness">The source of the energy and the times.</param>
/// <param name="SignedData">A salted hash of the values that the meter signed.</param>
/// <param name="Replaces">True to revoke the CDR of the previous attempt in the same step, so that
/// only the difference is netted. It needs edition 4.</param>
/// <param name="Most">The most that the CPO asks, taxes included, if that is less than the tariff
/// gives. It needs edition 4.</param>
public sealed record ReportLeg(
    SessionId Session,
    ImmutableArray<ReportedPeriod> Periods,
    Timestamp End,
    ChargeWitness Witness,
    Digest? SignedData = null,
    bool? Replaces = null,
    Money? Most = null) : Body
{
    public static new Codec<ReportLeg> Codec { get; } = RecordCodec<ReportLeg>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .Field(
            2,
            "periods",
            x => x.Periods,
            Codecs.List(ReportedPeriod.Codec, 1, VoucherLimits.PeriodsMax))
        .Field(3, "end", x => x.End, Timestamp.Codec)
        .Field(4, "witness", x => x.Witness, Codecs.Enum<ChargeWitness>())
        .OptionalValue(5, "signedData", x => x.SignedData, Digest.Codec)
        .OptionalValue(6, "replaces", x => x.Replaces, Codecs.Bool)
        .OptionalValue(7, "most", x => x.Most, Money.Codec);

    public long EnergyWh => Periods.Sum(each => each.EnergyWh);
}

/// <summary>
/// The CPO moves a confirmed leg to an equivalent EVSE at the same location. The window, the tariff
/// and the price cap stay the same, and the CPO owes no penalty.
/// </summary>
/// <param name="Leg">A confirmed leg at one of the sender's EVSEs.</param>
/// <param name="Evse">The new EVSE, which must be offered and free for the window.</param>
/// <param name="Connector">The connector at the new EVSE. If absent, any equivalent one.</param>
public sealed record MoveLeg(LegId Leg, EvseId Evse, int? Connector = null) : Body
{
    public static new Codec<MoveLeg> Codec { get; } = RecordCodec<MoveLeg>.Versioned(1)
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "evse", x => x.Evse, EvseId.Codec)
        .OptionalValue(
            3, "connector", x => x.Connector, Codecs.Int(1, LedgerLimits.ConnectorsMax));
}

/// <summary>The CPO moved a leg to another EVSE at the same location.</summary>
/// <param name="Leg">The leg, which remains confirmed.</param>
/// <param name="From">The EVSE before the move.</param>
/// <param name="To">The EVSE after the move.</param>
public sealed record LegMoved(LegId Leg, EvseId From, EvseId To) : Effect
{
    public static new Codec<LegMoved> Codec { get; } = RecordCodec<LegMoved>.Part()
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "from", x => x.From, EvseId.Codec)
        .Field(3, "to", x => x.To, EvseId.Codec);
}
