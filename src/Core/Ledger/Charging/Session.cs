using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>OCPI SessionStatus, the values used here.</summary>
public enum SessionState
{
    Active = 1,
    Completed = 2,
}

/// <summary>A charging session on the ledger (OCPI Session).</summary>
/// <param name="Id">The session id.</param>
/// <param name="Home">The eMSP, which pays.</param>
/// <param name="Evse">The EVSE. Its company is the CPO.</param>
/// <param name="Start">The start of the session, as signed by the charging station.</param>
/// <param name="LastSequence">The sequence number of the latest reading. 0 at the start.</param>
/// <param name="LastAt">The time of the latest reading.</param>
/// <param name="LastMeterWh">The latest meter reading, in Wh.</param>
/// <param name="State">The state of the session.</param>
/// <param name="SignedData">A salted hash of the values that the meter signed.</param>
/// <param name="Backend">Present if the session began with UseLeg. No station signed it, and its
/// meter counts from 0.</param>
/// <param name="UnbilledMs">The time that is not billed. Absent if there is none.</param>
public sealed record Session(
    SessionId Id,
    CompanyId Home,
    EvseId Evse,
    SessionStart Start,
    int LastSequence,
    Timestamp LastAt,
    long LastMeterWh,
    SessionState State,
    Digest? SignedData = null,
    BackendSession? Backend = null,
    long? UnbilledMs = null)
{
    public static Codec<Session> Codec { get; } = RecordCodec<Session>.Versioned(1)
        .Field(1, "id", x => x.Id, SessionId.Codec)
        .Field(2, "home", x => x.Home, CompanyId.Codec)
        .Field(3, "evse", x => x.Evse, EvseId.Codec)
        .Field(4, "start", x => x.Start, SessionStart.Codec)
        .Field(5, "lastSequence", x => x.LastSequence, Codecs.Int(0, 1_000_000))
        .Field(6, "lastAt", x => x.LastAt, Timestamp.Codec)
        .Field(7, "lastMeterWh", x => x.LastMeterWh, Codecs.Long(0, LedgerLimits.MeterWhMax))
        .Field(8, "state", x => x.State, Codecs.Enum<SessionState>())
        .OptionalValue(9, "signedData", x => x.SignedData, Digest.Codec)
        .Optional(10, "backend", x => x.Backend, BackendSession.Codec)
        .OptionalValue(11, "unbilledMs", x => x.UnbilledMs, Codecs.Long(1, long.MaxValue));

    public long EnergyWh => LastMeterWh - Start.MeterWh;
}

/// <summary>The life of a CDR as far as this ledger goes.</summary>
public enum CdrState
{
    Issued = 1,
    Acknowledged = 2,
    Accepted = 3,
    Settled = 4,

    /// <summary>
    /// Its home company says that it does not owe it, or not whole; nothing nets it meanwhile.
    /// </summary>
    Disputed = 5,

    /// <summary>
    /// End: taken back whole; its <see cref="Dispute"/> says what is owed instead.
    /// </summary>
    Credited = 6,
}

/// <summary>One priced line of a CDR.</summary>
/// <param name="Type">The dimension that is priced.</param>
/// <param name="Volume">The billed Wh, seconds or sessions, rounded up to the billing step.</param>
/// <param name="PriceMicros">The unit price, in millionths of the currency.</param>
/// <param name="CostMicros">The cost in millionths of the currency, rounded half to even. It is for
/// display only: the CDR's total is computed from the exact costs.</param>
public sealed record CdrLine(TariffDimension Type, long Volume, long PriceMicros, long CostMicros)
{
    public static Codec<CdrLine> Codec { get; } = RecordCodec<CdrLine>.Part()
        .Field(1, "type", x => x.Type, Codecs.Enum<TariffDimension>())
        .Field(2, "volume", x => x.Volume, Codecs.Long(0, LedgerLimits.MeterWhMax))
        .Field(3, "priceMicros", x => x.PriceMicros, Codecs.Long(0, 1_000_000_000_000))
        .Field(4, "costMicros", x => x.CostMicros, Codecs.Long(0, long.MaxValue));
}

/// <summary>
/// An OCPI charge detail record (CDR), which prices a session. Every node computes it, and no
/// company submits an amount.
/// </summary>
/// <param name="Session">The session id. Each session has one CDR.</param>
/// <param name="Home">The eMSP, which pays.</param>
/// <param name="Evse">The EVSE. Its company is the CPO, which is paid.</param>
/// <param name="Tariff">The hash of the pinned tariff.</param>
/// <param name="Period">The time from the start to the end of the session.</param>
/// <param name="EnergyWh">The delivered energy, in Wh.</param>
/// <param name="Lines">The priced lines.</param>
/// <param name="Total">The price, rounded once, half to even. The cost of the reservation window is
/// limited to the leg's price cap. The cost of the time after the window is limited to the share of
/// that cap that the network rules set.</param>
/// <param name="State">The state of the CDR.</param>
/// <param name="IssuedAt">The block time at which the CDR was issued.</param>
/// <param name="AcknowledgedAt">Block time at which the eMSP acknowledged or first disputed the
/// CDR. Before edition 3, the time to dispute started with the acknowledgment.</param>
/// <param name="SettledIn">The settlement period that netted the CDR.</param>
/// <param name="IdlePermille">The most that the time after the window could cost, in thousandths of
/// the price cap, under the rules at that time. Present only if the car stayed after its
/// window.</param>
/// <param name="AcceptedAt">The block time at which the CDR was accepted for netting. Absent until
/// then, and in edition 1.</param>
/// <param name="DueIn">The period that nets the CDR, which was open when it was accepted. Once that
/// period is no longer open, the CDR is settled, although its stored state remains ACCEPTED. Absent
/// in edition 1, if that period was full, and if the CDR may have to wait with a refund.</param>
/// <param name="SignedData">A salted hash of the values that the meter signed. The CPO sends the
/// values to the eMSP outside the ledger.</param>
/// <param name="Voucher">The id of the voucher that pays for an ad hoc session. Such a CDR has no
/// trip, and its total is limited to the voucher's cap.</param>
/// <param name="ReverseChargedTax">Present if the CDR is reverse-charged: the tariff's tax that was
/// left out of the total, which is then the amount before tax.</param>
/// <param name="ExceededPowerW">Present if the EVSE could not deliver this energy in this time: its
/// power when the CDR was issued, in W.</param>
public sealed record Cdr(
    SessionId Session,
    CompanyId Home,
    EvseId Evse,
    Digest Tariff,
    TimeWindow Period,
    long EnergyWh,
    ImmutableArray<CdrLine> Lines,
    Money Total,
    CdrState State,
    Timestamp IssuedAt,
    Timestamp? AcknowledgedAt,
    int? SettledIn,
    int? IdlePermille = null,
    Timestamp? AcceptedAt = null,
    int? DueIn = null,
    Digest? SignedData = null,
    Digest? Voucher = null,
    Money? ReverseChargedTax = null,
    int? ExceededPowerW = null)
{
    public static Codec<Cdr> Codec { get; } = RecordCodec<Cdr>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .Field(2, "home", x => x.Home, CompanyId.Codec)
        .Field(3, "evse", x => x.Evse, EvseId.Codec)
        .Field(4, "tariff", x => x.Tariff, Digest.Codec)
        .Field(5, "period", x => x.Period, TimeWindow.Codec)
        .Field(6, "energyWh", x => x.EnergyWh, Codecs.Long(0, LedgerLimits.EnergyWhMax))
        .Field(
            7, "lines", x => x.Lines, Codecs.List(CdrLine.Codec, 0, LedgerLimits.TariffElementsMax))
        .Field(8, "total", x => x.Total, Money.Codec)
        .Field(9, "state", x => x.State, Codecs.Enum<CdrState>())
        .Field(10, "issuedAt", x => x.IssuedAt, Timestamp.Codec)
        .OptionalValue(11, "acknowledgedAt", x => x.AcknowledgedAt, Timestamp.Codec)
        .OptionalValue(12, "settledIn", x => x.SettledIn, Codecs.Int(1, LedgerLimits.PeriodMax))
        .OptionalValue(13, "idlePermille", x => x.IdlePermille, Codecs.Int(1, 10_000))
        .OptionalValue(14, "acceptedAt", x => x.AcceptedAt, Timestamp.Codec)
        .OptionalValue(15, "dueIn", x => x.DueIn, Codecs.Int(1, LedgerLimits.PeriodMax))
        .OptionalValue(16, "signedData", x => x.SignedData, Digest.Codec)
        .OptionalValue(17, "voucher", x => x.Voucher, Digest.Codec)
        .OptionalValue(18, "reverseChargedTax", x => x.ReverseChargedTax, Money.Codec)
        .OptionalValue(19, "exceededPowerW", x => x.ExceededPowerW, Codecs.Int(0, int.MaxValue));

    /// <summary>The price with tax, which the caps limit and the driver sees.</summary>
    public Money DriverTotal => ReverseChargedTax is { } tax ? Total + tax : Total;

    /// <summary>Who is owed.</summary>
    public CompanyId Owner => Evse.Company;

    /// <summary>The period that has netted it, or will; null while that is not known.</summary>
    public int? NettedBy => SettledIn ?? DueIn;

    /// <summary>The row as it stands while a period is open: settled when its own is over.
    /// </summary>
    public Cdr StandingIn(int openPeriod) => DueIn < openPeriod
        ? this with { State = CdrState.Settled, SettledIn = DueIn, DueIn = null }
        : this;
}
