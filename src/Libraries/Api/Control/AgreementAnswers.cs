using System.Text.Json.Serialization;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The company's private roaming agreements and their rebates.</summary>
/// <param name="Agreements">The agreements, the newest first.</param>
/// <param name="Rebates">The rebates and the credits of single charges, the newest first.</param>
/// <param name="Unreachable">The partners that may not have this company's latest steps yet.
/// </param>
public sealed record AgreementListAnswer(
    AgreementAnswer[] Agreements, RebateAnswer[] Rebates, string[] Unreachable);

/// <summary>A roaming agreement. All times are on the ledger's clock.</summary>
/// <param name="Id">The hash of its terms.</param>
/// <param name="Partner">The other company.</param>
/// <param name="Terms">What was proposed.</param>
/// <param name="State">`PROPOSED`, `DECLINED`, `WITHDRAWN`, `ACCEPTED` before its start, `ACTIVE`
/// or `ENDED`.</param>
/// <param name="Start">It applies to the sessions that end from this time on.</param>
/// <param name="End">Its end by its terms, a notice or a replacement.</param>
/// <param name="EndedBy">The company that has withdrawn it, declined it or given notice.</param>
/// <param name="NoticeAt">The time that this step states.</param>
/// <param name="NoticeReceivedAt">When this node stored that step.</param>
public sealed record AgreementAnswer(
    Digest Id,
    string Partner,
    Agreement Terms,
    string State,
    Timestamp? Start,
    Timestamp? End,
    string? EndedBy,
    Timestamp? NoticeAt,
    Timestamp? NoticeReceivedAt);

/// <summary>An adjustment: a period's rebate in one currency, or a credit of one charge.</summary>
/// <param name="Reference">The reference of its payment.</param>
/// <param name="Period">The settlement period whose invoices include its credit note.</param>
/// <param name="Cpo">The company that gives the discount or the credit.</param>
/// <param name="Emsp">The company that gets it.</param>
/// <param name="Net">This node's result without tax.</param>
/// <param name="Total">This node's result. The CPO pays it, and the eMSP pays a negative one.
/// </param>
/// <param name="PartnersTotal">The partner's result; null until it has sent one.</param>
/// <param name="State">`DUE`, which is `OVERDUE` after its time, `REPORTED` by the payer, or
/// `PAID`. An unpaid one is listed as `WAITING` while the money for its charges is missing.</param>
/// <param name="Due">The end of the time to pay.</param>
/// <param name="Paid">What this company has recorded as transferred, without a sign; null until
/// then.</param>
/// <param name="PartnersPaid">What the partner has recorded, likewise.</param>
/// <param name="Charge">The ID of the credited charge; null for a rebate.</param>
public sealed record RebateAnswer(
    string Reference,
    int Period,
    string Cpo,
    string Emsp,
    Money Net,
    Money Total,
    Money? PartnersTotal,
    string State,
    Timestamp? Due,
    Money? Paid,
    Money? PartnersPaid,
    string? Charge = null);

/// <summary>A charge for which the two nodes compute different rebates.</summary>
/// <param name="Id">The session.</param>
/// <param name="Own">This node's rebate; null if it has none.</param>
/// <param name="Partners">The partner's rebate; null if it has none.</param>
public sealed record RebateDifferenceAnswer(string Id, Money? Own, Money? Partners);

/// <summary>A request to propose an agreement. This company must be its CPO or its eMSP.</summary>
/// <param name="Cpo">The company that gives the discount.</param>
/// <param name="Emsp">The company that gets it.</param>
/// <param name="Rules">The prices. The first rule that matches a session applies.</param>
/// <param name="Reason">Why the price differs from the list price.</param>
/// <param name="From">Its start. Default: when it is accepted.</param>
/// <param name="Until">Its end. Default: none.</param>
/// <param name="NoticeDays">The days from a notice to its end. Default: 30.</param>
/// <param name="PaymentDays">The days within which a rebate is paid. Default: 30.</param>
/// <param name="ContractHash">The SHA-256 hash of a written contract.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ProposeAgreementRequest(
    string Cpo,
    string Emsp,
    PriceRule[] Rules,
    string Reason,
    Timestamp? From = null,
    Timestamp? Until = null,
    int NoticeDays = 30,
    int PaymentDays = 30,
    Digest? ContractHash = null);

/// <summary>Names an agreement.</summary>
/// <param name="Id">The hash of its terms.</param>
public sealed record AgreementRequest(Digest Id);

/// <summary>Names a rebate or credit that was paid.</summary>
/// <param name="Reference">The reference of its payment.</param>
/// <param name="Amount">What was transferred, without a sign. It can be less after a set-off. It
/// is required if the partner has recorded less, or if you are the payee and the results differ.
/// </param>
public sealed record RebateRequest(string Reference, Money? Amount = null);
