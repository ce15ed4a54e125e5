using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks;

/// <summary>
/// What a payment is called at the banks: both companies find it by the same text, and the ledger
/// has its hash. At most 28 characters, all of which banks pass on.
/// </summary>
/// <param name="Network">The first eight digits of the network's id.</param>
/// <param name="Period">The settlement period.</param>
/// <param name="Number">The payment's number in it.</param>
public sealed partial record PaymentReference(string Network, int Period, int Number)
{
    public const int NetworkDigits = 8;

    /// <summary>What the ledger keeps of it.</summary>
    public Digest Hash => Digest.Of(Encoding.UTF8.GetBytes(ToString()));

    public static PaymentReference Of(string network, int period, int number) =>
        new(network[..NetworkDigits], period, number);

    /// <summary>Finds one in what a bank or a person wrote.</summary>
    public static bool TryFind(string text, [NotNullWhen(true)] out PaymentReference? found)
    {
        Match match = Form().Match(text);
        found = match.Success
            ? new PaymentReference(
                match.Groups[1].Value.ToLowerInvariant(),
                int.Parse(match.Groups[2].ValueSpan, CultureInfo.InvariantCulture),
                int.Parse(match.Groups[3].ValueSpan, CultureInfo.InvariantCulture))
            : null;
        return match.Success;
    }

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"TOMADA-{Network}-{Period}-{Number}");

    [GeneratedRegex(
        @"TOMADA-([0-9a-f]{8})-([1-9][0-9]{0,6})-([1-9][0-9]{0,3})(?![0-9])",
        RegexOptions.IgnoreCase)]
    private static partial Regex Form();
}
