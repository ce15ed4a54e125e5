using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>A charging session, or a fee for a reservation that was not used or honored.</summary>
/// <param name="Id">The ID of its CDR or reservation. An ad hoc session has a temporary ID until
/// its CDR is issued.</param>
/// <param name="Kind">RESERVED, AD_HOC, NO_SHOW (the eMSP owes a fee) or PENALTY (the CPO owes
/// one).</param>
/// <param name="State">CHARGING; ENDED until its CDR is issued; HELD until staff review it; then
/// ISSUED, ACCEPTED, SETTLED, DISPUTED or CREDITED. The states OWN (the CPO's own driver), FREE and
/// WRITTEN_OFF create no debt between companies.</param>
/// <param name="Emsp">The driver's company; null if no company authorized the session.</param>
/// <param name="Cpo">The operator of the EVSE.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="StartedAt">The start, in ledger time. For a fee, the start of the reservation.
/// </param>
/// <param name="At">The end, or the time of the latest reading.</param>
/// <param name="EnergyWh">The delivered energy, in Wh.</param>
/// <param name="Amount">The price with taxes, after any credit; null if there is none yet.</param>
public sealed record SessionRowAnswer(
    string Id,
    string Kind,
    string State,
    string? Emsp,
    string Cpo,
    string Evse,
    Timestamp StartedAt,
    Timestamp At,
    long EnergyWh,
    Money? Amount)
{
    /// <summary>The price before a credit or a write-off; null if there was none.</summary>
    public Money? OriginalAmount { get; init; }

    /// <summary>The tax in the amount that the eMSP does not owe the CPO, because of reverse
    /// charge; null if the charge is not reverse-charged.</summary>
    public Money? ReverseChargedTax { get; init; }

    /// <summary>The period that netted the charge, or its first part.</summary>
    public int? Period { get; init; }

    /// <summary>The location's name; null if the EVSE is no longer published.</summary>
    public string? Location { get; init; }

    /// <summary>The number printed on the EVSE.</summary>
    public string? Label { get; init; }

    /// <summary>The ID of the driver's car. Only the driver's own company has it.</summary>
    public string? Driver { get; init; }

    /// <summary>The driver's name, if staff entered one.</summary>
    public string? DriverName { get; init; }

    /// <summary>The number of the card that started the session, even if it was rejected.</summary>
    public long? Card { get; init; }

    /// <summary>That card's label, or else its masked ID.</summary>
    public string? CardName { get; init; }

    /// <summary>The roaming partner that pays. `emsp` is then this company, which authorized the
    /// session for it.</summary>
    public string? Partner { get; init; }

    /// <summary>What the payer owes after all credits: an own driver, a roaming partner or another
    /// member. Null if nobody pays, or if the amount is unknown.</summary>
    public Money? Billed { get; init; }

    /// <summary>What an own driver pays under a retail plan; null without a plan.</summary>
    public RetailAnswer? Retail { get; init; }

    /// <summary>True if the driver may have a plan, but this node has no record of which one
    /// applied, as after a restore. Staff must decide what to bill.</summary>
    public bool PlanMissing { get; init; }
}

/// <summary>The price of a session or a no-show fee under a retail plan, after any credit.
/// </summary>
/// <param name="Plan">The plan's name.</param>
/// <param name="EnergyNet">The part of the net amount that pays for energy.</param>
/// <param name="Net">The amount without tax.</param>
/// <param name="Tax">The tax, also if the CDR is reverse-charged.</param>
/// <param name="Total">What the driver pays.</param>
/// <param name="Margin">The net amount minus that of the list price. It has no rebates.</param>
/// <param name="OriginalTotal">The total before a credit; null if there was none.</param>
public sealed record RetailAnswer(
    string Plan, Money EnergyNet, Money Net, Money Tax, Money Total, Money Margin,
    Money? OriginalTotal);

/// <summary>A page of the company's sessions, the latest start first.</summary>
/// <param name="Items">The sessions.</param>
/// <param name="Complete">False if this node's history does not reach back to the first block, if
/// it has lost data of this time, or while it lists earlier sessions after an upgrade.</param>
/// <param name="Next">The value of `page` for the next page; null on the last page.</param>
public sealed record SessionHistoryAnswer(SessionRowAnswer[] Items, bool Complete, string? Next);

/// <summary>The sums of all sessions that match a filter. Amounts are listed by currency.</summary>
/// <param name="Sessions">The number of sessions, without fees.</param>
/// <param name="EnergyWh">Their energy, in Wh.</param>
/// <param name="Estimates">The rows whose amount is not final, and is in no sum.</param>
/// <param name="PlansMissing">The rows whose plan is unknown, and that are not in `billed`.</param>
/// <param name="Billed">What the company's own drivers pay, with tax.</param>
/// <param name="Margin">The margin of retail plans, without tax and rebates.</param>
/// <param name="Receivable">What other members and roaming partners owe this company.</param>
/// <param name="Payable">What this company owes others.</param>
/// <param name="Complete">False if this node lacks a part of the history, or has lost data of this
/// time.</param>
public sealed record SessionTotalsAnswer(
    long Sessions, long EnergyWh, long Estimates, long PlansMissing, Money[] Billed, Money[] Margin,
    Money[] Receivable, Money[] Payable, bool Complete);

/// <summary>A session or fee with its evidence.</summary>
/// <param name="Session">The summary.</param>
/// <param name="Readings">The meter readings, oldest first.</param>
public sealed record SessionDetailAnswer(SessionRowAnswer Session, ReadingAnswer[] Readings)
{
    /// <summary>Whether readings between the first and the last are missing.</summary>
    public bool ReadingsMissing { get; init; }

    /// <summary>The highest power that the EVSE currently publishes, in W.</summary>
    public int? MaxPowerW { get; init; }

    /// <summary>The CDR, once it is issued.</summary>
    public Cdr? Cdr { get; init; }

    /// <summary>The price breakdown under an OCPI tariff.</summary>
    public CdrPrice? Price { get; init; }

    /// <summary>The record of a penalty or a no-show fee.</summary>
    public BrokenLeg? Fee { get; init; }

    /// <summary>Why this company's node found that its no-show fee is not due: NO_EVIDENCE, OUTAGE,
    /// UNUSABLE, MOVED, CAME, REPLACED or DELAYED. The eMSP knows only DELAYED.</summary>
    public string? CreditReason { get; init; }

    /// <summary>The dispute, open or ended.</summary>
    public Dispute? Dispute { get; init; }

    /// <summary>The deadline for the next step of an open dispute.</summary>
    public Timestamp? DisputeUntil { get; init; }

    /// <summary>Whether the debtor has so many open disputes with the creditor that an unanswered
    /// one goes to a vote instead of being credited.</summary>
    public bool DisputeFlood { get; init; }

    /// <summary>IMPOSSIBLE_ENERGY or SIGNED_VALUES if a node's check opened the dispute.</summary>
    public string? AutomaticReason { get; init; }

    /// <summary>Whether this company can open a dispute now.</summary>
    public bool Disputable { get; init; }

    /// <summary>The result of checking the signed meter values, if this node has one.</summary>
    public string? SignedStatus { get; init; }

    /// <summary>The CPO's record of an ad hoc session at one of this company's EVSEs.</summary>
    public CpoSessionAnswer? CpoSession { get; init; }
}

/// <summary>A meter reading.</summary>
/// <param name="At">Its time, in ledger time.</param>
/// <param name="EnergyWh">The energy since the start of the session, in Wh.</param>
/// <param name="MeterWh">The meter's register, in Wh; null for an ad hoc session.</param>
public sealed record ReadingAnswer(Timestamp At, long EnergyWh, long? MeterWh);

/// <summary>A company's statement in a dispute about a charge or a payment.</summary>
/// <param name="Text">The statement, up to 4,000 characters. Every member can read it.</param>
/// <param name="FileHash">The SHA-256 hash of an evidence file that you send separately.</param>
public sealed record DisputeStatementRequest(string Text, Digest? FileHash = null);

/// <summary>A statement in a dispute.</summary>
/// <param name="Hash">The value for `evidence` or `answer` in the transaction.</param>
/// <param name="Status">FOUND; NONE if the company has no statement with this hash; or UNREACHABLE
/// if it did not respond and no other member has a copy.</param>
/// <param name="Text">The statement, if it was found.</param>
/// <param name="FileHash">The SHA-256 hash of its evidence file, if it has one.</param>
public sealed record DisputeStatementAnswer(
    Digest Hash, string Status, string? Text, Digest? FileHash);
