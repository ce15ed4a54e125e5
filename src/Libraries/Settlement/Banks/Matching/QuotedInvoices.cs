using System.Globalization;
using System.Text.RegularExpressions;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Matching;

/// <summary>
/// Finds the numbers of documents that have a transfer of their own: those of roaming partners,
/// rebates and credits. A netted invoice has no such payment, so its number names none.
/// </summary>
internal static partial class QuotedInvoices
{
    /// <summary>Banks drop hyphens and insert spaces, so only letters and digits count.</summary>
    public static IEnumerable<ReferenceMention> FindAll(
        IEnumerable<string?> texts, MatchInput input) =>
        from text in texts.OfType<string>()
        let compact = string.Concat(text.Where(char.IsLetterOrDigit)).ToUpperInvariant()
        let network = input.Network[..PaymentReference.NetworkDigits].ToUpperInvariant()
        from seller in input.Sellers.Append(input.Company).Distinct()
        from rest in compact.Split(seller.PartyId + network).Skip(1)
        let reference = Read(Ending().Match(rest), network, seller)
        where reference is not null
        select new ReferenceMention(text, [reference]);

    /// <summary>A replacement adds to the number that it replaces, and has the same payment.
    /// </summary>
    private static PaymentReference? Read(Match found, string network, CompanyId seller)
    {
        if (found.Groups["credit"] is { Success: true, Value: var end })
        {
            string body = network + PaymentReference.RebateMark + end;
            return PaymentReference.FromShort(
                FormattableString.Invariant($"RF{CheckDigits.Of("RF", body):00}{body}"));
        }

        string party = $"{found.Groups["country"]}-{found.Groups["party"]}".ToLowerInvariant();
        return CompanyId.TryParse(party, out CompanyId buyer)
            ? PaymentReference.OfPair(
                network, int.Parse(found.Groups["period"].Value, CultureInfo.InvariantCulture),
                seller, buyer, Currency.Parse(found.Groups["currency"].Value),
                isOutside: found.Groups["kind"].Value == "P")
            : null;
    }

    [GeneratedRegex(
        "^(?<period>[0-9]{1,7})(A(?<credit>[0-9A-Z]{10})"
        + "|(?<kind>[PD])(?<country>[A-Z]{2})(?<party>[0-9A-Z]{3})(?<currency>[A-Z]{3}))")]
    private static partial Regex Ending();
}
