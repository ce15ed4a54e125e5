using System.Globalization;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Settlement.Invoices;

/// <summary>The details of a seller or buyer, without characters that cannot be printed.</summary>
internal sealed class InvoiceParty(CompanyId company, PaymentAccount? details)
{
    // Each group has a combining accent, and pairs of a plain letter and the accented one.
    private const string Accents = "\u0300aàeèiìoòuù \u0301aáeéiíoóuúyýcćnńsśzź "
        + "\u0302aâeêiîoôuû \u0303aãnñoõ \u0308aäeëiïoöuü \u030Aaåuů \u0327cçsş "
        + "\u030Ccčeěnňrřsšzž";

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

    public (string? Scheme, string? Id) Registration { get; } =
        Split(Clean(details?.Registration), details?.Country ?? company.CountryCode);

    /// <summary>The details that are printed.</summary>
    public IEnumerable<string> Texts => new[]
    {
        LegalName, TaxId, Address, Postcode, Town, State, Email, Phone, Registration.Id,
    }.OfType<string>();

    public bool IsBrazilian => Country == "BR";

    /// <summary>An e-mail endpoint (EM) is valid in EN 16931, but not in Peppol.</summary>
    public bool IsOnPeppol => Endpoint.Scheme is not (null or "EM");

    /// <summary>
    /// The tax ID without punctuation, if it starts with a country prefix (BR-CO-09). A CNPJ is no
    /// VAT ID, although it can start with letters.
    /// </summary>
    public string? VatId =>
        CompanyNumbers.Compact(TaxId ?? "") is [>= 'A', >= 'A', _, ..] id && !IsBrazilian
            ? id
            : null;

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
        string[] words =
            Compose(visible).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        return words.Length == 0 ? null : string.Join(' ', words);
    }

    /// <summary>Joins letters and their accents, which some systems store apart. The program has no
    /// Unicode tables, so <see cref="string.Normalize()"/> would not.</summary>
    private static string Compose(string text) => Accents.Split(' ')
        .Where(group => text.Contains(group[0], StringComparison.Ordinal))
        .SelectMany(group => (group[1..] + group[1..].ToUpperInvariant()).Chunk(2)
            .Select(pair => (Apart: $"{pair[0]}{group[0]}", Joined: $"{pair[1]}")))
        .Aggregate(text, (all, each) =>
            all.Replace(each.Apart, each.Joined, StringComparison.Ordinal));

    private static (string? Scheme, string? Id) Split(string? text, string country = "")
    {
        if (text is null)
        {
            return default;
        }

        (string? scheme, string id) = text.Split(':', 2) is [var named, { Length: > 0 } rest]
            && (named == "EM" || (named.Length == 4 && named.All(char.IsAsciiDigit)))
            ? (named, rest)
            : (CompanyNumbers.SchemeOf(country, text), text);
        return (scheme, CompanyNumbers.Normalize(scheme, id));
    }
}
