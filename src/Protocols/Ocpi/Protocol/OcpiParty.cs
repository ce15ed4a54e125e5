using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Protocol;

/// <summary>A country code and a party ID, in upper case. Its text is BR-ABC.</summary>
internal readonly record struct OcpiParty
{
    private OcpiParty(string countryCode, string partyId) =>
        (CountryCode, PartyId) = (countryCode, partyId);

    public string CountryCode { get; }

    public string PartyId { get; }

    /// <summary>The company ID with the same letters. It need not be a member.</summary>
    public CompanyId Company => CompanyId.Parse(ToString().ToLowerInvariant());

    public static OcpiParty Of(CompanyId company) => new(company.CountryCode, company.PartyId);

    /// <summary>Returns null unless these are two letters, and three letters or digits.</summary>
    public static OcpiParty? From(string? countryCode, string? partyId) =>
        countryCode is { Length: 2 } && countryCode.All(char.IsAsciiLetter)
        && partyId is { Length: 3 } && partyId.All(char.IsAsciiLetterOrDigit)
            ? new OcpiParty(countryCode.ToUpperInvariant(), partyId.ToUpperInvariant())
            : null;

    /// <summary>Reads BR-ABC, BR*ABC or BRABC in any case; null for other text.</summary>
    public static OcpiParty? From(string? text) => text switch
    {
        [_, _, '-' or '*', _, _, _] => From(text[..2], text[3..]),
        { Length: 5 } => From(text[..2], text[2..]),
        _ => null,
    };

    /// <exception cref="FormatException">The text is not a party.</exception>
    public static OcpiParty Parse(string text) => From(text)
        ?? throw new FormatException($"'{text}' is not an OCPI party, such as BR-ABC.");

    public override string ToString() => $"{CountryCode}-{PartyId}";
}
