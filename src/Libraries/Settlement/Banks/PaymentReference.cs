using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks;

/// <summary>
/// Identifies a settlement payment in bank transfers. It has a long form, such as
/// TOMADA-1a2b3c4d-3-1, whose hash is on the ledger, and a <see cref="Short"/> form. The payment of
/// a rebate has only a short form.
/// </summary>
/// <param name="Network">The first eight digits of the network's ID.</param>
/// <param name="Period">The settlement period.</param>
/// <param name="Number">The payment's number in the period.</param>
public sealed record PaymentReference(string Network, int Period, int Number)
{
    public const int NetworkDigits = 8;

    /// <summary>The length of <see cref="Short"/>.</summary>
    public const int ShortLength = 4 + NetworkDigits + PeriodDigits + NumberDigits;

    /// <summary>The length of a rebate's <see cref="Short"/>.</summary>
    public const int RebateLength = ShortLength - NumberDigits + 1 + RebateDigits;

    /// <summary>Follows the network in a rebate's reference. No period begins with it.</summary>
    internal const char RebateMark = 'R';

    private const int RebateDigits = 6;
    private const int RebateNumberMin = 1_000_000;
    private const int PeriodDigits = 4;
    private const int NumberDigits = 2;
    private const string Base36 = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";

    public bool IsRebate => Number >= RebateNumberMin;

    /// <summary>The hash of the long form, which the ledger stores.</summary>
    public Digest Hash => Digest.Of(Encoding.UTF8.GetBytes(ToString()));

    /// <summary>
    /// The ISO 11649 creditor reference: RF, two check digits, the network, and the period and the
    /// number in base 36. Its 18 letters and digits fit a Pix txid and SEPA's structured reference.
    /// </summary>
    public string Short
    {
        get
        {
            string period = ToBase36(Period, PeriodDigits);
            string body = Network.ToUpperInvariant() + (IsRebate
                ? RebateMark + period + ToBase36(Number, RebateDigits)
                : period + ToBase36(Number, NumberDigits));
            return string.Create(
                CultureInfo.InvariantCulture, $"RF{CheckDigits.Of("RF", body):00}{body}");
        }
    }

    public static PaymentReference Of(string network, int period, int number) =>
        new(network[..NetworkDigits], period, number);

    /// <summary>Both companies derive the number, because no ledger record gives them one.
    /// </summary>
    public static PaymentReference OfRebate(Digest network, Rebate rebate, Currency currency) =>
        OfPair($"{network}", rebate.Period, rebate.Cpo, rebate.Emsp, currency, isOutside: false);

    /// <summary>The reference of a credit has the same form as that of a rebate.</summary>
    public static PaymentReference OfCredit(Digest network, IssuedCredit credit) =>
        Derive($"{network}", credit.Terms.NettedIn, credit.Id);

    /// <summary>So has that of an invoice to an eMSP outside the network.</summary>
    public static PaymentReference OfOutside(
        Digest network, int period, CompanyId cpo, CompanyId emsp, Currency currency) =>
        OfPair($"{network}", period, cpo, emsp, currency, isOutside: true);

    public static PaymentReference Of(Digest network, Adjustment adjustment) =>
        adjustment.Rebate is { } rebate
            ? OfRebate(network, rebate.Own ?? rebate.Partners!, adjustment.Total.Currency)
            : OfCredit(network, adjustment.Credit!);

    /// <summary>Finds a reference of any network, in either form, that has one reading.</summary>
    public static bool TryFind(string text, [NotNullWhen(true)] out PaymentReference? found)
    {
        found = FindAll([text]).FirstOrDefault(each => each.Readings.Length == 1)?.Readings[0];
        return found is not null;
    }

    /// <summary>
    /// Finds references in either form, also if spaces or line ends break them or their hyphens
    /// are lost. A reference that appears several times is returned once.
    /// </summary>
    /// <param name="texts">Each text is searched on its own.</param>
    /// <param name="network">
    /// The network's ID. With it, references of other networks are left out, and damaged references
    /// are found too.
    /// </param>
    public static ImmutableArray<ReferenceMention> FindAll(
        IEnumerable<string> texts, string? network = null) =>
        ReferenceSearch.FindAll(texts, network?[..NetworkDigits]);

    public override string ToString() => IsRebate
        ? Short
        : string.Create(CultureInfo.InvariantCulture, $"TOMADA-{Network}-{Period}-{Number}");

    /// <summary>Decodes a short form in upper case; null if its check digits are wrong.</summary>
    internal static PaymentReference? FromShort(string text)
    {
        bool isRebate = text.Length == RebateLength;
        int split = text.Length - (isRebate ? RebateDigits : NumberDigits);
        long number = FromBase36(text[split..]);
        if (!CheckDigits.AreValid(text) || number > int.MaxValue)
        {
            return null;
        }

        PaymentReference read = new(
            text.Substring(4, NetworkDigits).ToLowerInvariant(),
            (int)FromBase36(text[(split - PeriodDigits)..split]),
            (int)number);
        return read.IsRebate == isRebate ? read : null;
    }

    internal static PaymentReference OfPair(
        string network, int period, CompanyId cpo, CompanyId emsp, Currency currency,
        bool isOutside) => Derive(
        network, period, Digest.Of(Encoding.UTF8.GetBytes(
            $"{(isOutside ? "outside " : "")}{cpo} {emsp} {currency}")));

    private static PaymentReference Derive(string network, int period, Digest hash)
    {
        uint place =
            BinaryPrimitives.ReadUInt32BigEndian(hash.ToArray()) % (int.MaxValue - RebateNumberMin);
        return Of(network, period, RebateNumberMin + (int)place);
    }

    private static string ToBase36(int value, int digits) =>
        digits == 0 ? "" : ToBase36(value / 36, digits - 1) + Base36[value % 36];

    private static long FromBase36(string text) => text.Aggregate(
        0L, (value, digit) => (value * 36) + Base36.IndexOf(digit, StringComparison.Ordinal));
}

/// <summary>A place in a text that names a payment.</summary>
/// <param name="Text">The characters as they were written.</param>
/// <param name="Readings">
/// The payments that it can mean. A damaged reference has none. The long form has no check digits,
/// so it can have several: "TOMADA-1a2b3c4d-3-1 2" is payment 1 or 12.
/// </param>
public sealed record ReferenceMention(string Text, ImmutableArray<PaymentReference> Readings)
{
    public bool IsDamaged => Readings.IsEmpty;
}
