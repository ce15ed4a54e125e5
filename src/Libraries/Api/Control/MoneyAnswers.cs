using System.Text.Json.Serialization;
using Tomada.Ledger;
using Tomada.Primitives;
using static System.Text.Json.Serialization.JsonIgnoreCondition;

namespace Tomada.Api.Control;

/// <summary>The open settlement period, and everything that is unpaid or disputed.</summary>
/// <param name="Period">The number of the open period.</param>
/// <param name="From">When it began.</param>
/// <param name="Positions">Each company's net position if the period were closed now.</param>
/// <param name="Payments">The payments that would settle those positions.</param>
/// <param name="Unaccepted">The net positions from CDRs that are not accepted yet.</param>
/// <param name="Unpaid">Closed periods that are not fully paid.</param>
/// <param name="Running">The net positions from active sessions if they ended now.</param>
/// <param name="Forecast">The sum of `positions`, `unaccepted` and `running`.</param>
/// <param name="Overdue">The open payments that are past their due time.</param>
/// <param name="Open">Payments that the payee has not confirmed, oldest first.</param>
/// <param name="Disputes">Open disputes, earliest deadline first.</param>
/// <param name="Limits">Every credit limit that a company has set.</param>
/// <param name="CutOff">When the period closes automatically; absent if a member must close
/// it.</param>
public sealed record MoneyOverviewAnswer(
    int Period,
    Timestamp From,
    Position[] Positions,
    Payment[] Payments,
    Position[] Unaccepted,
    Period[] Unpaid,
    Position[] Running,
    Position[] Forecast,
    OpenPaymentAnswer[] Overdue,
    OpenPaymentAnswer[] Open,
    OpenDisputeAnswer[] Disputes,
    CreditLimitAnswer[] Limits,
    [property: JsonIgnore(Condition = WhenWritingNull)] Timestamp? CutOff);

/// <summary>A payment that its payee has not confirmed.</summary>
/// <param name="Period">Its settlement period.</param>
/// <param name="Due">When it becomes overdue.</param>
/// <param name="Payment">The payment.</param>
/// <param name="Reference">The reference to put on the bank transfer.</param>
/// <param name="ReferenceHash">The hash of the reference, for `ReportPayment`.</param>
/// <param name="Contest">Present once a company has denied the payment or voted on it.</param>
/// <param name="WriteOffVotes">The members that voted to write it off.</param>
public sealed record OpenPaymentAnswer(
    int Period,
    Timestamp Due,
    Payment Payment,
    string Reference,
    Digest ReferenceHash,
    [property: JsonIgnore(Condition = WhenWritingNull)] PaymentContest? Contest,
    [property: JsonIgnore(Condition = WhenWritingNull)] string[]? WriteOffVotes);

/// <summary>A dispute that has not ended.</summary>
/// <param name="Until">The deadline for its next step.</param>
/// <param name="Dispute">The dispute.</param>
/// <param name="ImpossibleEnergy">Whether the reason is more energy than the EVSE could have
/// delivered.</param>
/// <param name="Cdr">The disputed CDR; absent if the dispute is about a penalty or a no-show
/// fee.</param>
public sealed record OpenDisputeAnswer(
    Timestamp Until,
    Dispute Dispute,
    bool ImpossibleEnergy,
    [property: JsonIgnore(Condition = WhenWritingNull)] Cdr? Cdr);

/// <summary>A credit limit in one currency, and how much of it is used.</summary>
/// <param name="Creditor">The company that set the limit.</param>
/// <param name="Debtor">The company that it applies to.</param>
/// <param name="Limit">The limit.</param>
/// <param name="Owed">The amount that counts against it.</param>
/// <param name="Near">Whether the debtor is close to the limit.</param>
public sealed record CreditLimitAnswer(
    string Creditor,
    string Debtor,
    Money Limit,
    Money Owed,
    bool Near);

/// <summary>A page of charge detail records (CDRs), newest trip first.</summary>
/// <param name="Items">The CDRs.</param>
/// <param name="Disputable">The sessions and legs on this page whose charge this company can still
/// dispute.</param>
/// <param name="Complete">False if this node's history does not reach back to the first
/// block.</param>
/// <param name="Before">The value of `before` for the next page; absent on the last page.</param>
/// <param name="Disputes">The disputes and revocations of the charges on this page. A CDR that was
/// netted before them keeps the state SETTLED.</param>
public sealed record CdrPageAnswer(
    Cdr[] Items,
    string[] Disputable,
    bool Complete,
    [property: JsonIgnore(Condition = WhenWritingNull)] long? Before,
    Dispute[]? Disputes = null)
{
    /// <summary>This company's CDRs on this page that have a credit outside the ledger.</summary>
    public AdjustedCdrAnswer[] Adjusted { get; init; } = [];
}

/// <summary>A CDR that has a credit outside the ledger.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="Remaining">What remains of its total after all credits.</param>
public sealed record AdjustedCdrAnswer(string Id, Money Remaining);

/// <summary>A page of one company's claims in a settlement period, newest trip first.</summary>
/// <param name="Company">The company that pays or is paid.</param>
/// <param name="Period">The period.</param>
/// <param name="Positions">The net positions so far; present only for the open period.</param>
/// <param name="Head">The log at the end of the period; absent if this node lacks that
/// block.</param>
/// <param name="Items">The claims. A page can be empty even if more pages follow.</param>
/// <param name="Disputable">The sessions and legs on this page whose charge this company can still
/// dispute.</param>
/// <param name="Complete">False if this node's history does not reach back to the first block.
/// With `export`, false only if claims of this statement may be missing.</param>
/// <param name="Before">The value of `before` for the next page; absent on the last page.</param>
/// <param name="Earlier">The earlier periods whose claims are included; present only on the first
/// page of a request with `since`.</param>
public sealed record StatementPageAnswer(
    string Company,
    Period Period,
    [property: JsonIgnore(Condition = WhenWritingNull)] Position[]? Positions,
    [property: JsonIgnore(Condition = WhenWritingNull)] LogHeadAnswer? Head,
    StatementItemAnswer[] Items,
    string[] Disputable,
    bool Complete,
    [property: JsonIgnore(Condition = WhenWritingNull)] long? Before,
    [property: JsonIgnore(Condition = WhenWritingNull)] Period[]? Earlier = null);

/// <summary>The size and root of the log, for verifying the receipt of an entry.</summary>
/// <param name="Size">The number of entries.</param>
/// <param name="Root">The root of the Merkle tree.</param>
public sealed record LogHeadAnswer(long Size, Digest Root);

/// <summary>One claim. Exactly one of `cdr`, `broken` and `credit` is present.</summary>
/// <param name="Cdr">A charging session.</param>
/// <param name="Price">The price breakdown of the CDR or the credited CDR, if it has one.</param>
/// <param name="Broken">A penalty or a no-show fee.</param>
/// <param name="Credit">A reduced charge, the undisputed part of a charge, or a refund. It has the
/// form of a dispute that ended with a credit.</param>
/// <param name="Index">The log index of the entry that created the claim; absent if it was
/// pruned.</param>
/// <param name="CreditedCdr">The CDR that the credit corrects.</param>
/// <param name="CreditedLeg">The penalty or no-show fee that the credit corrects.</param>
/// <param name="Fee">The price breakdown of the no-show fee or the credited no-show fee.</param>
/// <param name="Follows">If the credit is a further part of a charge, the amount that earlier
/// periods netted.</param>
public sealed record StatementItemAnswer(
    [property: JsonIgnore(Condition = WhenWritingNull)] Cdr? Cdr = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] CdrPrice? Price = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] BrokenLeg? Broken = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] Dispute? Credit = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] long? Index = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] Cdr? CreditedCdr = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] BrokenLeg? CreditedLeg = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] FeePriceAnswer? Fee = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] Money? Follows = null);

/// <summary>The price breakdown of a no-show fee, before the leg's price cap.</summary>
/// <param name="Lines">The priced lines.</param>
/// <param name="BeforeTaxes">The sum before taxes.</param>
/// <param name="AfterTaxes">The sum including taxes.</param>
public sealed record FeePriceAnswer(PriceLine[] Lines, Money BeforeTaxes, Money AfterTaxes);

/// <summary>A charging session that has not ended.</summary>
/// <param name="Session">The session.</param>
/// <param name="Cost">Its cost so far; absent before the first meter reading.</param>
public sealed record ActiveSessionAnswer(
    Session Session,
    [property: JsonIgnore(Condition = WhenWritingNull)] Money? Cost);

/// <summary>The cost of typical charging sessions under a tariff.</summary>
/// <param name="From">When the sessions start.</param>
/// <param name="Charges">The sessions.</param>
/// <param name="Unusual">Present if a price differs from the network's median by a factor of 10 or
/// more.</param>
/// <param name="Gap">Present if the tariff lacks a price from some time on.</param>
public sealed record EstimateAnswer(
    Timestamp From,
    EstimatedChargeAnswer[] Charges,
    [property: JsonIgnore(Condition = WhenWritingNull)] UnusualPriceAnswer? Unusual,
    [property: JsonIgnore(Condition = WhenWritingNull)] PriceGapAnswer? Gap = null);

/// <summary>The first time for which a tariff has no price. Such time is not sold.</summary>
/// <param name="Tariff">The tariff's ID.</param>
/// <param name="From">The start of that time, or now if it has begun.</param>
public sealed record PriceGapAnswer(string Tariff, Timestamp From);

/// <summary>One typical charging session.</summary>
/// <param name="Minutes">Its duration.</param>
/// <param name="EnergyWh">The energy delivered.</param>
/// <param name="Total">Its cost, including taxes.</param>
public sealed record EstimatedChargeAnswer(int Minutes, long EnergyWh, Money Total);

/// <summary>A unit price that may have a misplaced decimal point.</summary>
/// <param name="Type">The price dimension, such as ENERGY.</param>
/// <param name="Currency">The ISO 4217 code.</param>
/// <param name="Micros">The price, in millionths of the currency.</param>
/// <param name="UsualMicros">The network's median, in the same unit.</param>
public sealed record UnusualPriceAnswer(
    string Type,
    string Currency,
    long Micros,
    long UsualMicros);
