using System.Collections.Immutable;
using System.Globalization;
using System.Xml;

namespace Tomada.Settlement.Banks.Reading;

/// <summary>
/// Streams ISO 20022 camt.052, camt.053 and camt.054 of any version. Only the elements of one
/// transfer are in memory at a time.
/// </summary>
internal sealed class CamtReader(XmlReader xml, BankText text, int entriesMax)
{
    // Some banks wrap the message in an envelope with a header and a signature.
    private const int EnvelopeElementsMax = 1_000;

    private readonly ImmutableArray<BankEntry>.Builder _entries =
        ImmutableArray.CreateBuilder<BankEntry>();

    private string? _format;
    private int _envelopeElements;
    private int _elements;
    private int _statements;

    /// <exception cref="FormatException">The file is not a valid camt message.</exception>
    /// <exception cref="XmlException">The file is not well-formed, or has a DOCTYPE.</exception>
    public static (string Format, ImmutableArray<BankEntry> Entries) Read(
        BankText text, int entriesMax)
    {
        XmlReaderSettings settings = new()
        {
            DtdProcessing = DtdProcessing.Prohibit,
            XmlResolver = null,
            IgnoreComments = true,
            IgnoreProcessingInstructions = true,
            IgnoreWhitespace = true,
            NameTable = new LimitedNames(),
        };
        using XmlReader xml = XmlReader.Create(text, settings);
        return new CamtReader(xml, text, entriesMax).ReadDocument();
    }

    private static string? FormatOf(string element) => element switch
    {
        "BkToCstmrAcctRpt" or "BkToCstmrAcctRptV01" => "camt.052",
        "BkToCstmrStmt" or "BkToCstmrStmtV01" => "camt.053",
        "BkToCstmrDbtCdtNtfctn" or "BkToCstmrDbtCdtNtfctnV01" => "camt.054",
        _ => null,
    };

    private static FormatException Exceeded(string what, int limit) => new(string.Create(
        CultureInfo.InvariantCulture,
        $"the XML has more than {limit:N0} {what}; {BankFile.Remedy}"));

    private (string Format, ImmutableArray<BankEntry> Entries) ReadDocument()
    {
        _ = xml.MoveToContent();
        string root = BankValues.Shorten(
            xml.NamespaceURI.Length > 0 ? $"{xml.LocalName} of {xml.NamespaceURI}" : xml.LocalName,
            100);
        do
        {
            if (xml.NodeType != XmlNodeType.Element)
            {
                continue;
            }

            if (FormatOf(xml.LocalName) is { } format)
            {
                _format = format;
                ReadMessage();
            }
            else if (_format is null && ++_envelopeElements > EnvelopeElementsMax)
            {
                break;
            }
        }
        while (Next());

        return _format is null
            ? throw new FormatException($"this XML ({root}) is not a statement; {BankFile.Remedy}")
            : (_format, _entries.DrainToImmutable());
    }

    private void ReadMessage()
    {
        for (int depth = xml.Depth; NextChild(depth);)
        {
            if (xml.LocalName is "Rpt" or "Stmt" or "Ntfctn")
            {
                ReadStatement();
            }
            else if (xml.LocalName != "GrpHdr" && xml.LocalName != "SplmtryData")
            {
                throw new FormatException(
                    $"the message has the unknown element {BankValues.Shorten(xml.LocalName, 40)}; "
                    + "ask your bank for a valid file");
            }
        }
    }

    private void ReadStatement()
    {
        XmlPart header = new(xml.LocalName);
        CamtStatement? statement = null;
        for (int depth = xml.Depth; NextChild(depth);)
        {
            _elements = 0;
            if (xml.LocalName == "Ntry")
            {
                statement ??= CamtStatement.Of(header) with { Position = _statements++ };
                ReadEntry(statement);
            }
            else if (xml.LocalName is "Acct" && header.At(xml.LocalName) is null)
            {
                header.Add(ReadPart());
            }
        }
    }

    private void ReadEntry(CamtStatement statement)
    {
        XmlPart entry = new("Ntry");
        List<CamtDetail> details = [];
        for (int depth = xml.Depth; NextChild(depth);)
        {
            if (xml.LocalName != "NtryDtls")
            {
                // Version 1 has TxDtls and Btch directly in the entry.
                ReadInto(entry, details, statement);
                continue;
            }

            for (int inner = xml.Depth; NextChild(inner);)
            {
                ReadInto(entry, details, statement);
            }
        }

        _entries.AddRange(new CamtBooking(statement, entry, details).Entries());
        BankFile.RequireRoom(_entries.Count, entriesMax);
    }

    private void ReadInto(XmlPart entry, List<CamtDetail> details, CamtStatement statement)
    {
        if (xml.LocalName != "TxDtls")
        {
            entry.Add(ReadPart());
            return;
        }

        // Each transfer of a collective booking has its own limit.
        int before = _elements;
        details.Add(CamtDetail.Of(ReadPart(), entry, statement));
        _elements = before;
        BankFile.RequireRoom(_entries.Count + details.Count, entriesMax);
    }

    private XmlPart ReadPart()
    {
        if (++_elements > BankFileLimits.TransferElementsMax)
        {
            throw Exceeded("elements in one transfer", BankFileLimits.TransferElementsMax);
        }

        XmlPart part = new(xml.LocalName)
        {
            Currency = xml.HasAttributes ? xml.GetAttribute("Ccy") : null,
        };
        bool isEmpty = xml.IsEmptyElement;
        while (!isEmpty && Next() && xml.NodeType != XmlNodeType.EndElement)
        {
            if (xml.NodeType == XmlNodeType.Element)
            {
                part.Add(ReadPart());
            }
            else if ((part.Text += xml.Value).Length > BankFileLimits.ValueLengthMax)
            {
                throw Exceeded("characters in one value", BankFileLimits.ValueLengthMax);
            }
        }

        return part;
    }

    /// <summary>Moves to the next child of the element at a depth; false at its end.</summary>
    private bool NextChild(int depth)
    {
        if (xml.Depth == depth && xml.IsEmptyElement)
        {
            return false;
        }

        while (Next() && xml.Depth > depth)
        {
            if (xml.NodeType == XmlNodeType.Element && xml.Depth == depth + 1)
            {
                return true;
            }
        }

        return false;
    }

    private bool Next()
    {
        text.EndValue();
        bool hasNode = xml.Read();
        return xml.Depth > BankFileLimits.DepthMax
            ? throw Exceeded("levels of nesting", BankFileLimits.DepthMax)
            : hasNode;
    }

    /// <summary>Limits the names that the XML parser keeps until the file ends.</summary>
    private sealed class LimitedNames : NameTable
    {
        private int _count;

        public override string Add(char[] key, int start, int len) =>
            Get(key, start, len) ?? Add(new string(key, start, len));

        public override string Add(string key)
        {
            // A long name counts as several, which bounds the memory.
            _count += Get(key) is null ? 1 + (key.Length / 100) : 0;
            return _count > BankFileLimits.NamesMax
                ? throw Exceeded("different names", BankFileLimits.NamesMax)
                : base.Add(key);
        }
    }
}
