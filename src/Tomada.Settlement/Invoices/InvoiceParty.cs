using System.Globalization;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Settlement.Invoices;

/// <summary>The details of a seller or buyer, without characters that cannot be printed.</summary>
internal sealed class InvoiceParty(CompanyId company, PaymentAccount? details)
{
    public CompanyId Company => company;

    public string? LegalName { get; } = Clean(details?.LegalName) ?? Clean(details?.Name);

    /// <summary>The name to print. Only a draft can lack the legal name.</summary>
    public string Name => LegalName ?? company.Value;

    public string? TaxId { get; } = Clean(details?.TaxId);

    public string? Address { get; } = Clean(details?.Address);

    public string? Postcode { get; } = Clean(details?.Postcode);

    public string? Town { get; } = Clean(details?.Town);

    public string? State { get; } = Clean(details?.State);

    public string Country { get; } = details?.Country ?? company.CountryCode;

    public string? Email { get; } = Clean(details?.Email);

    public string? Phone { get; } = Clean(details?.Phone);

    public (string? Scheme, string? Id) Endpoint { get; } = Split(Clean(details?.Peppol));

    public (string? Scheme, string? Id) Registration { get; } = Split(Clean(details?.Registration));

    public bool IsBrazilian => Country == "BR";

    /// <summary>An e-mail endpoint (EM) is valid in EN 16931, but not in Peppol.</summary>
    public bool IsOnPeppol => Endpoint.Scheme is not (null or "EM");

    /// <summary>
    /// The tax ID without punctuation, if it starts with a country prefix (BR-CO-09). A CNPJ is no
    /// VAT ID, although it can start with letters.
    /// </summary>
    public string? VatId =>
        string.Concat((TaxId ?? "").Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant()
            is [>= 'A', >= 'A', _, ..] id && !IsBrazilian ? id : null;

    /// <summary>Removes control and invisible characters. Returns null if nothing is left.
    /// </summary>
    public static string? Clean(string? text)
    {
        string visible = string.Concat((text ?? "").EnumerateRunes().Select(each =>
            System.Text.Rune.GetUnicodeCategory(each) switch
            {
                UnicodeCategory.Format or UnicodeCategory.OtherNotAssigned => "",
                UnicodeCategory.Control => " ",
                _ => each.ToString(),
            }));
        string[] words = visible.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        return words.Length == 0 ? null : string.Join(' ', words);
    }

    private static (string? Scheme, string? Id) Split(string? text) =>
        text?.Split(':', 2) is [var scheme, { Length: > 0 } id]
            && (scheme == "EM" || (scheme.Length == 4 && scheme.All(char.IsAsciiDigit)))
            ? (scheme, id)
            : (null, text);
}
