using System.Globalization;
using System.Xml;
using System.Xml.Linq;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks;

/// <summary>Money that came or went, as a bank tells it.</summary>
/// <param name="Reference">The settlement payment that it names; null when it names none.</param>
/// <param name="Amount">What was booked; less than nothing when it was taken back.</param>
/// <param name="IsCredit">Whether it came.</param>
/// <param name="Id">What the bank calls it; null when it does not say.</param>
public sealed record BankEntry(
    PaymentReference? Reference, Money Amount, bool IsCredit, string? Id);

/// <summary>
/// Reads ISO 20022 BankToCustomerDebitCreditNotification (camt.054) of any version: what was
/// booked, not what is pending. A notification or a booking that another file had counts once; what
/// one file says twice was booked twice.
/// </summary>
public sealed class BankNotifications
{
    /// <summary>Largest file.</summary>
    public const int BytesMax = 64 * 1_024 * 1_024;

    private const string NamespaceStart = "urn:iso:std:iso:20022:tech:xsd:camt.054.001.";

    private static readonly XmlReaderSettings s_settings = new()
    {
        DtdProcessing = DtdProcessing.Prohibit,
        XmlResolver = null,
        MaxCharactersInDocument = BytesMax,
    };

    private readonly HashSet<string> _messages = new(StringComparer.Ordinal);
    private readonly HashSet<BankEntry> _known = [];
    private readonly List<BankEntry> _entries = [];

    /// <summary>What was booked, in the order of the files.</summary>
    public IReadOnlyList<BankEntry> Entries => _entries;

    /// <summary>Adds a file; all of it, or nothing.</summary>
    /// <exception cref="FormatException">It is no such message.</exception>
    public void Add(byte[] file)
    {
        try
        {
            using XmlReader xml = XmlReader.Create(new MemoryStream(file), s_settings);
            if (xml.MoveToContent() != XmlNodeType.Element
                || !xml.NamespaceURI.StartsWith(NamespaceStart, StringComparison.Ordinal))
            {
                throw new FormatException(
                    $"not a camt.054 file: the root element is {xml.Name} in the namespace "
                    + $"'{xml.NamespaceURI}'; ask your bank for camt.054 notifications");
            }

            string? message = null;
            List<BankEntry> found = [];
            while (!xml.EOF)
            {
                if (xml is { NodeType: XmlNodeType.Element, LocalName: "GrpHdr" or "Ntry" })
                {
                    XElement part = (XElement)XNode.ReadFrom(xml);
                    if (part.Name.LocalName == "GrpHdr")
                    {
                        message = Text(part, "MsgId");
                    }
                    else
                    {
                        found.AddRange(Read(part));
                    }
                }
                else
                {
                    xml.Read();
                }
            }

            // Two banks may count their messages alike.
            if (message is null || _messages.Add($"{message}: {string.Join('\n', found)}"))
            {
                BankEntry[] fresh =
                    [.. found.Where(each => each.Id is null || !_known.Contains(each))];
                _entries.AddRange(fresh);
                _known.UnionWith(fresh);
            }
        }
        catch (XmlException wrong)
        {
            throw new FormatException(wrong.Message, wrong);
        }
    }

    private static IEnumerable<BankEntry> Read(XElement entry)
    {
        // A code by itself in old versions, within Cd in new ones.
        if (Text(entry, "Sts") is not "BOOK")
        {
            return [];
        }

        bool isReversal = Text(entry, "RvslInd") is "true" or "1";
        XElement[] parts =
            [.. entry.Elements().Where(each => each.Name.LocalName == "NtryDtls")
                .Elements().Where(each => each.Name.LocalName == "TxDtls")];
        return parts.Length <= 1
            ? [Entry(entry, parts.FirstOrDefault() ?? entry, At(entry, "Amt"), isReversal)]
            : parts.Select(part => Entry(
                entry, part, At(part, "Amt") ?? At(part, "AmtDtls", "TxAmt", "Amt"), isReversal));
    }

    private static BankEntry Entry(
        XElement entry, XElement part, XElement? amount, bool isReversal)
    {
        string end = At(part, "Refs", "EndToEndId")?.Value ?? "";
        if (!PaymentReference.TryFind(end, out PaymentReference? reference))
        {
            // Who pays by hand writes it where there is room for words.
            _ = PaymentReference.TryFind(
                string.Join(' ', part.DescendantNodes().OfType<XText>().Select(each => each.Value)),
                out reference);
        }

        // A transfer that comes back may say so only there.
        isReversal |= At(part, "RtrInf") is not null;
        bool isCredit = (Text(part, "CdtDbtInd") ?? Text(entry, "CdtDbtInd")) switch
        {
            "CRDT" => true,
            "DBIT" => false,
            _ => throw new FormatException(
                "an entry's CdtDbtInd is neither CRDT nor DBIT; ask your bank for a valid file"),
        };
        Money money = MoneyOf(amount ?? (reference is null ? At(entry, "Amt") : null)
            ?? throw new FormatException(
                "a batch entry has no amounts for its payments; ask your bank for the details"));
        // Money that comes back lessens what went, and the other way round.
        return new BankEntry(
            reference,
            isReversal ? -money : money,
            isCredit != isReversal,
            IdOf(At(part, "Refs", "AcctSvcrRef")?.Value ?? Text(entry, "AcctSvcrRef")));
    }

    /// <summary>Banks write something also where they have nothing to say.</summary>
    private static string? IdOf(string? text) =>
        text?.Trim() is "" or "NONREF" or "NOTPROVIDED" ? null : text?.Trim();

    /// <summary>An amount with its currency.</summary>
    /// <exception cref="FormatException">It is none.</exception>
    public static Money MoneyOf(XElement amount)
    {
        string code = amount.Attribute("Ccy")?.Value ?? "";
        Currency currency = Currency.Parse(code);
        if (decimal.TryParse(
            amount.Value, NumberStyles.AllowDecimalPoint | NumberStyles.AllowLeadingWhite
                | NumberStyles.AllowTrailingWhite, CultureInfo.InvariantCulture, out decimal value)
            && value <= Money.AmountMax)
        {
            for (int i = 0; i < currency.Exponent; i++)
            {
                value *= 10;
            }

            if (value == decimal.Truncate(value) && value <= Money.AmountMax)
            {
                return new Money((long)value, currency);
            }
        }

        throw new FormatException(
            $"'{amount.Value}' is not an amount in {currency}; ask your bank for a valid file");
    }

    private static string? Text(XElement element, string name) => At(element, name)?.Value.Trim();

    private static XElement? At(XElement element, params ReadOnlySpan<string> path)
    {
        XElement? at = element;
        foreach (string name in path)
        {
            at = at?.Elements().FirstOrDefault(each => each.Name.LocalName == name);
        }

        return at;
    }
}
