using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// Why a confirmed leg was not kept: a closed list, so that companies can be compared.
/// </summary>
public enum BreakReason
{
    /// <summary>The EVSE has a fault.</summary>
    Faulted = 1,

    /// <summary>It was switched off.</summary>
    Inoperative = 2,

    /// <summary>Another car stands there and stays.</summary>
    Occupied = 3,

    /// <summary>Nothing is heard of its station.</summary>
    StationUnreachable = 4,

    /// <summary>
    /// The car did not come. The rules say it, or the CPO when it frees the EVSE.
    /// </summary>
    NotUsed = 5,
}

/// <summary>
/// A report that a leg cannot be honored, which the charging station signs if it can.
/// </summary>
/// <param name="Leg">A confirmed leg whose session has not started.</param>
/// <param name="Evse">The leg's EVSE, whose station key signs this record.</param>
/// <param name="Reason">The reason for the failure.</param>
/// <param name="At">The time of the report, on the ledger clock. It must not be before the trip was
/// proposed.</param>
public sealed record LegBreak(LegId Leg, EvseId Evse, BreakReason Reason, Timestamp At)
{
    public static Codec<LegBreak> Codec { get; } = RecordCodec<LegBreak>.Versioned(1)
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "evse", x => x.Evse, EvseId.Codec)
        .Field(3, "reason", x => x.Reason, Codecs.Enum<BreakReason>())
        .Field(4, "at", x => x.At, Timestamp.Codec);

    /// <summary>What the station's key signs.</summary>
    public byte[] SignedMessage(Digest network) =>
        Signing.Message("tomada/v1/leg-break", network.ToArray(), Codec.Encode(this));
}

/// <summary>
/// The CPO ends a confirmed leg before its session starts. The trip's other legs remain valid, and
/// the CPO owes the eMSP the penalty that the network rules set. With the reason NOT_USED, the CPO
/// instead frees the EVSE after a no-show and owes no penalty.
/// </summary>
/// <param name="Break">The report of the failure.</param>
/// <param name="StationSignature">The charging station's signature, or absent if it cannot sign. It
/// shows where the report came from and does not affect the penalty.</param>
public sealed record BreakLeg(LegBreak Break, byte[]? StationSignature) : Body
{
    public static new Codec<BreakLeg> Codec { get; } = RecordCodec<BreakLeg>.Versioned(1)
        .Field(1, "break", x => x.Break, LegBreak.Codec)
        .Optional(2, "stationSignature", x => x.StationSignature, Signing.SignatureCodec);
}

/// <summary>Why a penalty waits for no netting.</summary>
public enum PenaltyState
{
    /// <summary>Who owes it disputes it.</summary>
    Disputed = 1,

    /// <summary>
    /// End: taken back whole; its <see cref="Dispute"/> says what is owed instead.
    /// </summary>
    Credited = 2,
}

/// <summary>
/// A leg that was not honored or not used, and the resulting charge. The CPO owes a penalty if it
/// failed to honor the leg. The eMSP owes a no-show fee if the driver did not arrive.
/// </summary>
/// <param name="Leg">The leg. Each leg has at most one such record.</param>
/// <param name="Owner">The CPO.</param>
/// <param name="Home">The eMSP.</param>
/// <param name="Reason">The reason why the leg ended.</param>
/// <param name="IsSigned">Whether the log contains the charging station's signature.</param>
/// <param name="At">The block time at which the leg ended.</param>
/// <param name="Permille">The penalty rate of the network rules at that time, in thousandths. 0 if
/// no penalty applies.</param>
/// <param name="Penalty">The amount owed. A CPO owes the penalty rate times the leg's price,
/// rounded half to even to minor units. An eMSP owes the tariff's price for an expired reservation.
/// Zero if the CPO and the eMSP are the same company.</param>
/// <param name="SettledIn">The period that netted the charge. Absent if it has not been netted, or
/// if nothing is owed.</param>
/// <param name="TimeZone">The location's time zone. Present if the tariff determined the
/// amount.</param>
/// <param name="State">Present only if the charge is disputed or was credited.</param>
/// <param name="StoodAt">The block time at which a dispute ended without a credit.</param>
/// <param name="IsPricedByOcpi">True for a no-show fee that was priced as OCPI specifies. Absent
/// for a fee from edition 2 and for a CPO's penalty.</param>
/// <param name="ReverseChargedTax">Present if a no-show fee is reverse-charged: the tariff's tax
/// that was left out of the amount owed.</param>
public sealed record BrokenLeg(
    LegId Leg,
    CompanyId Owner,
    CompanyId Home,
    BreakReason Reason,
    bool IsSigned,
    Timestamp At,
    int Permille,
    Money Penalty,
    int? SettledIn,
    string? TimeZone = null,
    PenaltyState? State = null,
    Timestamp? StoodAt = null,
    bool? IsPricedByOcpi = null,
    Money? ReverseChargedTax = null)
{
    public static Codec<BrokenLeg> Codec { get; } = RecordCodec<BrokenLeg>.Versioned(1)
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "owner", x => x.Owner, CompanyId.Codec)
        .Field(3, "home", x => x.Home, CompanyId.Codec)
        .Field(4, "reason", x => x.Reason, Codecs.Enum<BreakReason>())
        .Field(5, "isSigned", x => x.IsSigned, Codecs.Bool)
        .Field(6, "at", x => x.At, Timestamp.Codec)
        .Field(7, "permille", x => x.Permille, Codecs.Int(0, 1_000))
        .Field(8, "penalty", x => x.Penalty, Money.Codec)
        .OptionalValue(9, "settledIn", x => x.SettledIn, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Optional(10, "timeZone", x => x.TimeZone, Codecs.Text(1, 64))
        .OptionalValue(11, "state", x => x.State, Codecs.Enum<PenaltyState>())
        .OptionalValue(12, "stoodAt", x => x.StoodAt, Timestamp.Codec)
        .OptionalValue(13, "isPricedByOcpi", x => x.IsPricedByOcpi, Codecs.Bool)
        .OptionalValue(14, "reverseChargedTax", x => x.ReverseChargedTax, Money.Codec);

    /// <summary>The amount with tax, which the driver sees for a no-show fee.</summary>
    public Money DriverTotal => ReverseChargedTax is { } tax ? Penalty + tax : Penalty;

    /// <summary>What it contributes to netting.</summary>
    public Claim Claim => Reason == BreakReason.NotUsed
        ? new Claim(Home, Owner, Penalty)
        : new Claim(Owner, Home, Penalty);

    /// <summary>Whether its penalty still waits for netting.</summary>
    public bool IsOpen => IsOwed && State is null;

    /// <summary>Whether no period has netted its penalty, disputed or not.</summary>
    public bool IsOwed =>
        Penalty.Amount > 0 && SettledIn is null && State != PenaltyState.Credited;

    /// <summary>From when on it waits for netting.</summary>
    public Timestamp OpenSince => StoodAt ?? At;

    /// <summary>What is owed for a leg; pure, so that anybody recomputes it (I7).</summary>
    /// <param name="leg">Its price counts, or its price cap before edition 3.</param>
    /// <param name="home">The trip's home company.</param>
    /// <param name="permille">0 to 1,000.</param>
    public static Money PenaltyOf(Leg leg, CompanyId home, int permille)
    {
        Money price = leg.Price ?? leg.Request.PriceCap;
        Int128 product = leg.Owner == home ? Int128.Zero : (Int128)price.Amount * permille;
        return price with { Amount = (long)TariffEngine.HalfEven(product, 1_000) };
    }
}
