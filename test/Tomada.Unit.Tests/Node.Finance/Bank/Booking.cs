using System.Globalization;
using System.Text;

namespace Tomada.Node.Finance.Tests.Bank;

/// <summary>A booking that a test writes into bank files.</summary>
/// <param name="Amount">Euros; negative for a debit.</param>
/// <param name="Text">The remittance text.</param>
/// <param name="Id">The bank's ID.</param>
/// <param name="Day">The day in December 2026.</param>
internal sealed record Booking(decimal Amount, string Text = "", string? Id = null, int Day = 10)
{
    public const string Account = "DE79000000000000000002";

    public string Currency { get; init; } = "EUR";

    public string Status { get; init; } = "BOOK";

    public bool IsReversal { get; init; }

    public string Code { get; init; } = "ESCT";

    /// <summary>Further XML for the TxDtls element.</summary>
    public string Detail { get; init; } = "";

    /// <summary>The content of a Btch element, which replaces the details.</summary>
    public string? Batch { get; init; }

    public static byte[] Camt(
        string format, IEnumerable<Booking> bookings, string id = "1", string account = Account)
    {
        (string message, string statement) = format switch
        {
            "052" => ("BkToCstmrAcctRpt", "Rpt"),
            "053" => ("BkToCstmrStmt", "Stmt"),
            _ => ("BkToCstmrDbtCdtNtfctn", "Ntfctn"),
        };
        return Encoding.UTF8.GetBytes(
            $"<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:camt.{format}.001.08\"><{message}>"
            + $"<GrpHdr><MsgId>{id}</MsgId></GrpHdr><{statement}><Id>{id}</Id>"
            + $"<Acct><Id><IBAN>{account}</IBAN></Id></Acct>"
            + string.Concat(bookings.Select(each => each.ToCamt()))
            + $"</{statement}></{message}></Document>");
    }

    /// <summary>Writes OFX as banks do that number the entries of each download from 0.</summary>
    public static byte[] Ofx(IEnumerable<Booking> bookings) => Encoding.UTF8.GetBytes(
        "OFXHEADER:100\nDATA:OFXSGML\nVERSION:102\n\n<OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS>"
        + $"<CURDEF>EUR<BANKACCTFROM><ACCTID>{Account}</BANKACCTFROM><BANKTRANLIST>"
        + string.Concat(bookings.Select((each, i) => string.Create(
            CultureInfo.InvariantCulture,
            $"<STMTTRN><TRNTYPE>OTHER<DTPOSTED>202612{each.Day:00}<TRNAMT>{each.Amount:F2}"
            + $"<FITID>F{i}<MEMO>{each.Text} .</STMTTRN>")))
        + "</BANKTRANLIST></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>");

    private string ToCamt() => string.Create(
        CultureInfo.InvariantCulture,
        $"<Ntry><Amt Ccy=\"{Currency}\">{Math.Abs(Amount):F2}</Amt>"
        + $"<CdtDbtInd>{(Amount < 0 ? "DBIT" : "CRDT")}</CdtDbtInd>"
        + $"{(IsReversal ? "<RvslInd>true</RvslInd>" : "")}<Sts><Cd>{Status}</Cd></Sts>"
        + $"<BookgDt><Dt>2026-12-{Day:00}</Dt></BookgDt><AcctSvcrRef>{Id ?? "NONREF"}</AcctSvcrRef>"
        + $"<BkTxCd><Domn><Cd>PMNT</Cd><Fmly><Cd>ICDT</Cd><SubFmlyCd>{Code}</SubFmlyCd></Fmly>"
        + $"</Domn></BkTxCd><NtryDtls>{Details()}</NtryDtls></Ntry>");

    private string Details() => Batch is null
        ? $"<TxDtls>{Detail}<RmtInf><Ustrd>{Text}</Ustrd></RmtInf></TxDtls>"
        : $"<Btch>{Batch}</Btch>";
}
