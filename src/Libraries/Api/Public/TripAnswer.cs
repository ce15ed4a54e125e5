using System.Text.Json.Serialization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>A trip, whose legs are reserved all together or not at all.</summary>
/// <param name="Id">The trip id, which is the id of its ProposeTrip transaction.</param>
/// <param name="Home">The driver's eMSP.</param>
/// <param name="State">The state of the trip.</param>
/// <param name="ProposedAt">The block time of the proposal.</param>
/// <param name="DecideBy">The block time at which the trip expires if it is still undecided. Absent
/// if it was never held.</param>
/// <param name="Reason">The reason for a rejection.</param>
/// <param name="Legs">The legs in driving order. For a rejected trip, the requested legs.</param>
/// <param name="Transaction">The ProposeTrip transaction.</param>
/// <param name="Withheld">Present if the legs and the reason are withheld.</param>
public sealed record TripAnswer(
    TripId Id,
    CompanyId Home,
    TripState State,
    Timestamp ProposedAt,
    Timestamp? DecideBy,
    string? Reason,
    IEnumerable<LegAnswer> Legs,
    TripId Transaction,
    WithheldAnswer? Withheld = null);

/// <summary>One charging stop of a trip.</summary>
/// <param name="Number">The leg number, starting at 1.</param>
/// <param name="Evse">The EVSE id, in the form company/name.</param>
/// <param name="Owner">The CPO.</param>
/// <param name="Location">The EVSE's location.</param>
/// <param name="Window">The reservation window.</param>
/// <param name="EnergyWh">The requested energy, in Wh.</param>
/// <param name="PriceCap">The most that the leg can cost within its window.</param>
/// <param name="EstimatedPrice">The price of the requested energy over the whole window, at the
/// pinned tariff.</param>
/// <param name="State">The state of the leg.</param>
/// <param name="Transactions">The transactions that affect this leg, in log order.</param>
/// <param name="Session">The leg's latest session.</param>
/// <param name="Cdr">The CDR of that session.</param>
/// <param name="ReplacedBy">The trip that replaced this leg, even if the leg had failed or was
/// canceled late. Edition 1 does not record it.</param>
/// <param name="MovedFrom">The EVSE that was reserved first, if the CPO moved the leg.</param>
/// <param name="Fee">The no-show fee or the penalty, if the leg has one with an amount.</param>
/// <param name="Changes">The transactions that canceled, extended or broke this leg since the node
/// was upgraded to 1.5.0, in log order. They are not in `transactions`.</param>
public sealed record LegAnswer(
    int Number,
    EvseId Evse,
    CompanyId Owner,
    string? Location,
    TimeWindow Window,
    long EnergyWh,
    Money PriceCap,
    Money? EstimatedPrice,
    LegState State,
    IEnumerable<TransactionId> Transactions,
    LegSessionAnswer? Session = null,
    LegCdrAnswer? Cdr = null,
    TripId? ReplacedBy = null,
    EvseId? MovedFrom = null,
    LegFeeAnswer? Fee = null,
    IEnumerable<TransactionId>? Changes = null);

/// <summary>The charge for a reservation that was not used or not honored.</summary>
/// <param name="Kind">`NO_SHOW`, which the eMSP owes, or `PENALTY`, which the CPO owes.</param>
/// <param name="Total">The original amount.</param>
/// <param name="Remaining">The amount that is owed after credits. Absent without a credit.</param>
public sealed record LegFeeAnswer(string Kind, Money Total, Money? Remaining);

/// <summary>A summary of a charging session.</summary>
/// <param name="Id">The session id, in the form trip/number/attempt.</param>
/// <param name="State">The state of the session.</param>
/// <param name="StartedAt">The start time, by the station's clock.</param>
/// <param name="EndedAt">The end time, by the station's clock. Absent while the session is
/// active.</param>
/// <param name="EnergyWh">The energy delivered so far, in Wh.</param>
/// <param name="Transaction">The StartSession or UseLeg transaction.</param>
public record LegSessionAnswer(
    SessionId Id,
    SessionState State,
    Timestamp StartedAt,
    Timestamp? EndedAt,
    long EnergyWh,
    TransactionId? Transaction);

/// <summary>A charging session.</summary>
public sealed record SessionAnswer : LegSessionAnswer
{
    [JsonConstructor]
    public SessionAnswer()
        : base(default, default, default, null, 0, null)
    {
    }

    public SessionAnswer(LegSessionAnswer session)
        : base(session)
    {
    }

    /// <summary>The leg id, in the form trip/number.</summary>
    public required LegId Leg { get; init; }

    /// <summary>The eMSP, which pays.</summary>
    public required CompanyId Home { get; init; }

    /// <summary>The CPO, which is paid.</summary>
    public required CompanyId Owner { get; init; }

    /// <summary>The EVSE id, in the form company/name.</summary>
    public required EvseId Evse { get; init; }

    /// <summary>The EVSE's location.</summary>
    public string? Location { get; init; }

    /// <summary>The meter reading at the start, in Wh.</summary>
    public required long MeterStartWh { get; init; }

    /// <summary>The latest meter reading, in Wh.</summary>
    public required long MeterWh { get; init; }

    /// <summary>The sequence number of the latest reading. 0 at the start.</summary>
    public required int LastSequence { get; init; }

    /// <summary>The time of the latest reading, by the station's clock.</summary>
    public required Timestamp LastAt { get; init; }

    /// <summary>The id of its CDR, once it is issued.</summary>
    public SessionId? Cdr { get; init; }

    /// <summary>
    /// The voucher id of an ad hoc session. Such a session has no trip, and its meter starts at 0.
    /// </summary>
    public Digest? Voucher { get; init; }
}

/// <summary>A summary of a charge detail record (CDR).</summary>
/// <param name="Id">The id of its session.</param>
/// <param name="Total">The price, including taxes unless the CDR is reverse-charged.</param>
/// <param name="EnergyWh">The delivered energy, in Wh.</param>
/// <param name="State">The state of the CDR.</param>
/// <param name="Transaction">The EndSession, ReportLeg or ReportCharge transaction that issued it.
/// Absent if the rules ended the session.</param>
public record LegCdrAnswer(
    SessionId Id, Money Total, long EnergyWh, CdrState State, TransactionId? Transaction)
{
    /// <summary>Present under reverse charge: the tax that was left out of the total.</summary>
    public Money? ReverseChargedTax { get; init; }

    /// <summary>
    /// The state of its dispute, if it has one. A CDR that is disputed after netting stays SETTLED.
    /// </summary>
    public DisputeState? Dispute { get; init; }

    /// <summary>The amount that is owed after credits. Absent without a credit.</summary>
    public Money? Remaining { get; init; }
}

/// <summary>
/// An OCPI charge detail record (CDR), which every member computes from the session and the tariff.
/// </summary>
public sealed record CdrAnswer : LegCdrAnswer
{
    [JsonConstructor]
    public CdrAnswer()
        : base(default, default, 0, default, null)
    {
    }

    public CdrAnswer(LegCdrAnswer cdr)
        : base(cdr)
    {
    }

    /// <summary>The session id, in the form trip/number/attempt.</summary>
    public required SessionId Session { get; init; }

    /// <summary>The eMSP, which pays.</summary>
    public required CompanyId Home { get; init; }

    /// <summary>The CPO, which is paid.</summary>
    public required CompanyId Owner { get; init; }

    /// <summary>The EVSE id, in the form company/name.</summary>
    public required EvseId Evse { get; init; }

    /// <summary>The EVSE's location.</summary>
    public string? Location { get; init; }

    /// <summary>Hash of the pinned tariff.</summary>
    public required Digest Tariff { get; init; }

    /// <summary>The time from the start to the end of the session.</summary>
    public required TimeWindow Period { get; init; }

    /// <summary>The quantities that were priced.</summary>
    public required IEnumerable<LedgerRecord<CdrLine>> Lines { get; init; }

    /// <summary>The line items, for a tariff with restrictions, limits or taxes.</summary>
    public LedgerRecord<CdrPrice>? Price { get; init; }

    /// <summary>The block time at which the CDR was issued.</summary>
    public required Timestamp IssuedAt { get; init; }

    /// <summary>When the eMSP acknowledged it, which starts the acceptance deadline.</summary>
    public Timestamp? AcknowledgedAt { get; init; }

    /// <summary>The settlement period that netted it.</summary>
    public string? SettledIn { get; init; }

    /// <summary>A salted hash of the values that the meter signed.</summary>
    public Digest? SignedData { get; init; }

    /// <summary>The voucher id of an ad hoc session. Such a CDR has no trip.</summary>
    public Digest? Voucher { get; init; }

    /// <summary>The voucher's cap, which limits the total.</summary>
    public Money? Cap { get; init; }

    /// <summary>The source of the energy and the times, if the CPO reported the session.</summary>
    public ChargeWitness? Witness { get; init; }

    /// <summary>The block time at which the CPO revoked the CDR.</summary>
    public Timestamp? RevokedAt { get; init; }
}
