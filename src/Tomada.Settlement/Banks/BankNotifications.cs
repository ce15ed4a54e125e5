using System.Globalization;
using System.Xml;
using System.Xml.Linq;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks;

/// <summary>A credit or debit in a bank notification.</summary>
/// <param name="Reference">The settlement payment that it names; null when it names none.</param>
/// <param name="Amount">The booked amount; negative for a reversal.</param>
/// <param name="IsCredit">Whether the money was received.</param>
/// <param name="Id">The bank's ID for the booking; null if it has none.</param>
public sealed record BankEntry(
    PaymentReference? Reference, Money Amount, bool IsCredit, string? Id);

/// <summary>
/// Reads ISO 20022 BankToCustomerDebitCreditNotification (camt.054) of any version, without
/// pending entries. A booking that appears in several files counts once. One that appears twice in
/// the same file was booked twice.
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

    /// <summary>Adds all entries of a file, or none if it is invalid.</summary>
    /// <exception cref="FormatException">The file is not a valid camt.054.</exception>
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

            // Two banks can use the same message ID.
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
        // Old versions have the code directly, and new ones inside Cd.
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
            // A manual transfer has the reference in a free-text field.
            _ = PaymentReference.TryFind(
                string.Join(' ', part.DescendantNodes().OfType<XText>().Select(each => each.Value)),
                out reference);
        }

        // A returned transfer may be marked only by RtrInf.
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
        // A reversal reduces the amount in the opposite direction.
        return new BankEntry(
            reference,
            isReversal ? -money : money,
            isCredit != isReversal,
            IdOf(At(part, "Refs", "AcctSvcrRef")?.Value ?? Text(entry, "AcctSvcrRef")));
    }

    /// <summary>Ignores the placeholders that banks write for a missing ID.</summary>
    private static string? IdOf(string? text) =>
        text?.Trim() is "" or "NONREF" or "NOTPROVIDED" ? null : text?.Trim();

    /// <summary>Reads an amount with its currency.</summary>
    /// <exception cref="FormatException">The amount is invalid.</exception>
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
