using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// An eMSP's capped promise to pay for one ad hoc session. It is not a transaction: the CPO brings
/// it to the ledger with the finished session. It says nothing about the driver or the card.
/// </summary>
/// <param name="Id">A random id. A voucher with a higher cap keeps the id.</param>
/// <param name="Home">The eMSP, which signs and pays.</param>
/// <param name="Location">The location at which it is valid. Its company is the CPO.</param>
/// <param name="TimeZone">The location's time zone, in which the tariffs are applied.</param>
/// <param name="Tariffs">The hashes of the tariffs that the eMSP accepts.</param>
/// <param name="Start">The time within which the session must start.</param>
/// <param name="Cap">The most that the eMSP pays, taxes included.</param>
/// <param name="IssuedAt">The ledger time of signing. The eMSP's key of that time signs.</param>
/// <param name="ReportBy">The last block time at which the session can be reported.</param>
/// <param name="Standing">Present if the CPO wrote this voucher under a standing one, which is then
/// what the eMSP signed. It needs edition 4.</param>
public sealed record Voucher(
    Digest Id,
    CompanyId Home,
    LocationId Location,
    string TimeZone,
    ImmutableArray<Digest> Tariffs,
    TimeWindow Start,
    Money Cap,
    Timestamp IssuedAt,
    Timestamp ReportBy,
    StandingVoucher? Standing = null)
{
    public static Codec<Voucher> Codec { get; } = RecordCodec<Voucher>.Versioned(1)
        .Field(1, "id", x => x.Id, Digest.Codec)
        .Field(2, "home", x => x.Home, CompanyId.Codec)
        .Field(3, "location", x => x.Location, LocationId.Codec)
        .Field(4, "timeZone", x => x.TimeZone, Codecs.Text(1, 64))
        .Field(5, "tariffs", x => x.Tariffs, Codecs.List(Digest.Codec, 1, VoucherLimits.TariffsMax))
        .Field(6, "start", x => x.Start, TimeWindow.Codec)
        .Field(7, "cap", x => x.Cap, Money.Codec)
        .Field(8, "issuedAt", x => x.IssuedAt, Timestamp.Codec)
        .Field(9, "reportBy", x => x.ReportBy, Timestamp.Codec)
        .Optional(10, "standing", x => x.Standing, StandingVoucher.Codec);

    /// <summary>The CPO, which is paid.</summary>
    public CompanyId Owner => Location.Company;

    /// <summary>Stands where a reserved session has its leg. No trip has this id.</summary>
    public LegId Leg => LegOf(Home, Owner, Id);

    /// <summary>The <see cref="Leg"/> of a voucher that is not at hand.</summary>
    public static LegId LegOf(CompanyId home, CompanyId owner, Digest id) => new(
        new TripId(Digest.Tagged(
            "tomada/v1/voucher-id",
            [.. CompanyId.Codec.Encode(home), .. CompanyId.Codec.Encode(owner), .. id.ToArray()])),
        1);

    /// <summary>What the eMSP's identity key signs.</summary>
    public byte[] SignedMessage(Digest network) => Standing?.SignedMessage(network)
        ?? Signing.Message("tomada/v1/voucher", network.ToArray(), Codec.Encode(this));
}

/// <summary>A voucher with its eMSP's signature.</summary>
/// <param name="Voucher">The voucher.</param>
/// <param name="Signature">The Ed25519 signature of the eMSP's identity key.</param>
public sealed record SignedVoucher(Voucher Voucher, byte[] Signature)
{
    public static Codec<SignedVoucher> Codec { get; } = RecordCodec<SignedVoucher>.Part()
        .Field(1, "voucher", x => x.Voucher, Voucher.Codec)
        .Field(2, "signature", x => x.Signature, Signing.SignatureCodec);
}

/// <summary>Limits of vouchers and of the sessions that they pay for.</summary>
public static class VoucherLimits
{
    /// <summary>The most tariffs that one voucher accepts.</summary>
    public const int TariffsMax = 8;

    /// <summary>The most charging and parking periods in one reported session.</summary>
    public const int PeriodsMax = 200;

    /// <summary>The highest cap, in minor units. Sums of CDRs must not overflow.</summary>
    public const long CapMax = LedgerLimits.CreditorLimitMax;

    /// <summary>The longest reported session. It bounds the work of pricing.</summary>
    public const long SessionMsMax = 30 * DayMs;

    /// <summary>
    /// How much later than the network's report time a voucher can expire, counted from its start.
    /// It leaves room for a long session and for a voucher that is issued afterwards.
    /// </summary>
    public const long ExtraReportMs = 7 * DayMs;

    /// <summary>
    /// How long an eMSP's key still signs vouchers after it was replaced or the eMSP left. A CPO
    /// whose node has not seen that block yet accepts such vouchers.
    /// </summary>
    public const long KeyGraceMs = DayMs;

    /// <summary>
    /// Maximum number of reported sessions of one CPO in the state. A further one is rejected until
    /// older ones have left.
    /// </summary>
    public const int ReportsPerMemberMax = 2_000_000;

    /// <summary>
    /// The most reports that fit into a standing voucher's total. Each uses at least the total
    /// divided by this number, even if the session is free.
    /// </summary>
    public const int StandingReportsMax = 10_000;

    private const long DayMs = 24L * 60 * 60 * 1_000;
}
