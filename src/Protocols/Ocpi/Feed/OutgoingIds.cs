using System.Globalization;
using System.Text;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// Turns the ledger's IDs into OCPI IDs of at most 36 characters. An ID starts with the five
/// letters of its CPO, so members cannot clash. A short name follows after '-', anything else as a
/// hash after '_'. Backends store these IDs, so their form must never change.
/// </summary>
internal static class OutgoingIds
{
    private const int PrefixChars = 6;
    private const int RestChars = 30;

    public static string Of(LocationId location) => OfName(location.Company, location.Name);

    public static string Of(EvseId evse) => OfName(evse.Company, evse.Name);

    public static string Of(TariffId tariff) => OfName(tariff.Company, tariff.Name);

    /// <summary>Returns the ID of a session, a CDR or another object. It cannot be reversed.
    /// </summary>
    /// <param name="cpo">The object's CPO.</param>
    /// <param name="key">The object's kind and ledger ID, such as cdr/SESSION.</param>
    public static string Of(CompanyId cpo, string key) =>
        $"{cpo.CountryCode}{cpo.PartyId}_{Hash(key)}";

    /// <summary>Gives a hashed ID the case in which it was sent, because OCPI ignores case.
    /// </summary>
    public static string RestoreCase(string id) => string.Concat(id.Select((each, at) =>
        at is >= PrefixChars and < PrefixChars + RestChars
            ? char.ToLowerInvariant(each)
            : char.ToUpperInvariant(each)));

    public static string Connector(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns the number of a connector ID; null if it is not one of ours.</summary>
    public static int? FindConnector(string? id) =>
        id is [>= '1' and <= '9' and var digit] && digit - '0' <= LedgerLimits.ConnectorsMax
            ? digit - '0'
            : null;

    /// <summary>Returns an eMI3 EVSE ID for an EVSE whose CPO has supplied none.</summary>
    public static string PrintedId(EvseId evse)
    {
        string outlet = evse.Name.Length <= RestChars && evse.Name[0] != '-'
            ? evse.Name.Replace('-', '*')
            : Hash(evse.Name);
        return $"{evse.Company.CountryCode}*{evse.Company.PartyId}*E{outlet.ToUpperInvariant()}";
    }

    /// <summary>Reads an ID that contains its name, in any case. Returns null for a hashed one.
    /// </summary>
    public static (CompanyId Company, string Name)? Parse(string id)
    {
        if (id.Length is <= PrefixChars or > PrefixChars + RestChars || id[PrefixChars - 1] != '-')
        {
            return null;
        }

        string lower =
            string.Concat(id.Select(c => char.IsAsciiLetterUpper(c) ? (char)(c | 32) : c));
        return CompanyId.TryParse($"{lower[..2]}-{lower[2..5]}", out CompanyId company)
            && IdRules.IsName(lower[PrefixChars..])
            ? (company, lower[PrefixChars..])
            : null;
    }

    private static string OfName(CompanyId company, string name) => name.Length <= RestChars
        ? $"{company.CountryCode}{company.PartyId}-{name}"
        : Of(company, name);

    private static string Hash(string key) =>
        Digest.Tagged("tomada/v1/ocpi-id", Encoding.UTF8.GetBytes(key)).ToString()[..RestChars];
}
