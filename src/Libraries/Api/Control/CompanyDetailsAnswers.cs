using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>A record of accounts.json: a company's details, with one bank account or none.
/// </summary>
/// <param name="Company">The company's ID.</param>
/// <param name="Name">The account holder's name at the bank.</param>
/// <param name="Iban">The account's IBAN.</param>
/// <param name="Number">The account's number, if it has no IBAN.</param>
/// <param name="Bic">The bank's BIC.</param>
/// <param name="Currency">The only currency that the account is used for; null for any.</param>
/// <param name="LegalName">The registered name.</param>
/// <param name="TaxId">The VAT ID or the CNPJ.</param>
/// <param name="Address">The street and the number.</param>
/// <param name="Postcode">The postal code.</param>
/// <param name="Town">The town.</param>
/// <param name="State">The state or province.</param>
/// <param name="Country">The ISO 3166 code of two letters.</param>
/// <param name="Email">The e-mail address for invoices.</param>
/// <param name="Peppol">The Peppol endpoint as scheme:ID.</param>
/// <param name="PixKey">The account's Pix key.</param>
/// <param name="BankCode">The national code of the bank.</param>
/// <param name="Branch">The bank's branch.</param>
/// <param name="Phone">The phone number for invoices.</param>
/// <param name="Registration">The number in the company register.</param>
/// <param name="ChangedAt">When the account was last entered or changed. The node sets it.</param>
/// <param name="ChangedBy">The actor of that change, as in the audit log. The node sets it.</param>
public sealed record CompanyRecord(
    string Company,
    string Name,
    string? Iban = null,
    string? Number = null,
    string? Bic = null,
    string? Currency = null,
    string? LegalName = null,
    string? TaxId = null,
    string? Address = null,
    string? Postcode = null,
    string? Town = null,
    string? State = null,
    string? Country = null,
    string? Email = null,
    string? Peppol = null,
    string? PixKey = null,
    string? BankCode = null,
    string? Branch = null,
    string? Phone = null,
    string? Registration = null,
    Timestamp? ChangedAt = null,
    string? ChangedBy = null);

/// <summary>The details and bank accounts of the company and its partners.</summary>
/// <param name="Version">Identifies this content. A change must quote it.</param>
/// <param name="Records">The records in the order of the file.</param>
/// <param name="RecentDays">For how many days a changed account is pointed out.</param>
/// <param name="Received">The details that partners have sent.</param>
public sealed record CompanyDetailsAnswer(
    string Version, CompanyRecord[] Records, int RecentDays, ReceivedDetailsAnswer[] Received);

/// <summary>The details that a partner's node has sent. No payment uses them.</summary>
/// <param name="Id">Identifies this content.</param>
/// <param name="Company">The partner's ID.</param>
/// <param name="Records">Its legal details, with one account for each currency or none.</param>
/// <param name="Differs">Whether anything in them is not in use.</param>
/// <param name="ChangesAccount">Whether a confirmation changes where payments go.</param>
/// <param name="Decided">Whether staff have confirmed or dismissed them.</param>
public sealed record ReceivedDetailsAnswer(
    string Id, string Company, CompanyRecord[] Records, bool Differs, bool ChangesAccount,
    bool Decided);

/// <summary>Confirms or dismisses the details that a partner has sent.</summary>
/// <param name="Version">The version that the decision is based on.</param>
/// <param name="Id">The ID of the received details.</param>
/// <param name="Confirm">True replaces your records of the partner. False keeps them.</param>
public sealed record DecideDetailsRequest(string Version, string Id, bool Confirm);

/// <summary>Adds or replaces a record.</summary>
/// <param name="Version">The version that the change is based on.</param>
/// <param name="Record">The complete record.</param>
/// <param name="Index">The position of the record to replace, from 0; null to add one.</param>
public sealed record SaveCompanyRecordRequest(
    string Version, CompanyRecord Record, int? Index = null);

/// <summary>Removes a record.</summary>
/// <param name="Version">The version that the change is based on.</param>
/// <param name="Index">The record's position, from 0.</param>
public sealed record RemoveCompanyRecordRequest(string Version, int Index);
