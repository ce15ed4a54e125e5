using System.IO.Compression;
using System.Text;

namespace Tomada.Testing;

/// <summary>Builds small bank files.</summary>
internal static class BankSamples
{
    public const string Iban = "DE79000000000000000002";

    public static string Camt(
        string entries, string message = "BkToCstmrStmt", string part = "Stmt") =>
        $"""
        <?xml version="1.0" encoding="UTF-8"?>
        <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><{message}>
        <GrpHdr><MsgId>M1</MsgId></GrpHdr><{part}><FrToDt><FrDtTm>2026-12-01T00:00:00+01:00</FrDtTm>
        <ToDtTm>2026-12-31T23:59:59+01:00</ToDtTm></FrToDt><Acct><Id><IBAN>{Iban}</IBAN></Id></Acct>
        {entries}</{part}></{message}></Document>
        """;

    public static string Entry(string amount, string direction, string content = "") =>
        $"""
        <Ntry>{Amount(amount)}<CdtDbtInd>{direction}</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>
        <BookgDt><DtTm>2026-12-28T23:30:00-03:00</DtTm></BookgDt>{content}</Ntry>
        """;

    public static string Details(params string[] details) =>
        $"<NtryDtls>{string.Concat(details.Select(each => $"<TxDtls>{each}</TxDtls>"))}</NtryDtls>";

    public static string Amount(string amount, string currency = "EUR") =>
        $"""<Amt Ccy="{currency}">{amount}</Amt>""";

    public static string Ofx(string transfers) =>
        $"""
        OFXHEADER:100
        DATA:OFXSGML
        CHARSET:1252

        <OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS><CURDEF>BRL
        <BANKACCTFROM><BANKID>999<ACCTID>4711-0</BANKACCTFROM>
        <BANKTRANLIST><DTSTART>20261201<DTEND>20261231
        {transfers}
        </BANKTRANLIST></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>
        """;

    public static string OfxTransfer(string amount, string content = "") =>
        $"<STMTTRN><DTPOSTED>20261228233000[-3:BRT]<TRNAMT>{amount}<FITID>7{content}</STMTTRN>";

    public static byte[] Zip(params (string Name, string Content)[] files)
    {
        using MemoryStream packed = new();
        using (ZipArchive archive = new(packed, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach ((string name, string content) in files)
            {
                ZipArchiveEntry entry = archive.CreateEntry(name, CompressionLevel.NoCompression);
                entry.LastWriteTime = new DateTimeOffset(2026, 12, 28, 0, 0, 0, TimeSpan.Zero);
                using Stream file = entry.Open();
                file.Write(Encoding.UTF8.GetBytes(content));
            }
        }

        return packed.ToArray();
    }
}
