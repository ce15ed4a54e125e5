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

/// <summary>What a station signs when it cannot keep a leg.</summary>
/// <param name="Leg">A confirmed leg whose session has not started.</param>
/// <param name="Evse">The leg's EVSE, whose station key signs.</param>
/// <param name="Reason">Why.</param>
/// <param name="At">When it was said, on the ledger clock; not before the trip was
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
/// The owner breaks a confirmed leg before its session: the leg ends, the trip's other legs stand,
/// and the owner owes the home company the rules' penalty.
/// </summary>
/// <param name="Break">What is said.</param>
/// <param name="StationSignature">Of the station, where it can still sign; absent when it cannot.
/// It changes nothing of what is owed: it shows who said it.</param>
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
/// A leg that was not kept, and what is owed for that: by its owner, who broke it, or by its home
/// when nobody came.
/// </summary>
/// <param name="Leg">The leg; it is broken once.</param>
/// <param name="Owner">Whose EVSE it is.</param>
/// <param name="Home">Whose trip it is.</param>
/// <param name="Reason">Why.</param>
/// <param name="IsSigned">Whether the station's signature stands in the log.</param>
/// <param name="At">Block time.</param>
/// <param name="Permille">Of the rules at that time; 0 when they name no penalty.</param>
/// <param name="Penalty">Of the owner: so much of the leg's price, rounded half-even to minor
/// units. Of the home: what the price list asks for a reservation that expires. Zero when a company
/// breaks a leg of its own trip.</param>
/// <param name="SettledIn">The period that netted it; absent when it has not been netted, or when
/// nothing is owed.</param>
/// <param name="TimeZone">The site's, where the price list asked for the penalty.</param>
/// <param name="State">Absent where it is owed, was settled, or nothing is owed.</param>
/// <param name="StoodAt">When a dispute about it had come to nothing.</param>
/// <param name="IsPricedByOcpi">True for a no-show fee that was priced as OCPI specifies. Absent
/// for a fee of edition 2 and for a penalty of the CPO.</param>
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
    bool? IsPricedByOcpi = null)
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
        .OptionalValue(13, "isPricedByOcpi", x => x.IsPricedByOcpi, Codecs.Bool);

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
