using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Xml;
using System.Xml.Linq;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Settlement.Banks.Reading;

namespace Tomada.Demo.Scenario;

/// <summary>A transfer that the bank was asked for, or a part of one that it booked.</summary>
internal sealed record BankTransfer(string Reference, Money Amount);

/// <summary>
/// The bank of all companies of the demo. It reads credit transfers as pain.001, and notifies payer
/// and payee with camt.054.
/// </summary>
internal sealed class DemoBank(TimeProvider time)
{
    private static readonly XNamespace s_told = "urn:iso:std:iso:20022:tech:xsd:camt.054.001.04";

    private int _bookings;

    /// <summary>Reads the transfers of a payment file.</summary>
    public static ImmutableArray<BankTransfer> Take(byte[] pain001)
    {
        using XmlReader xml = XmlReader.Create(
            new MemoryStream(pain001),
            new XmlReaderSettings { DtdProcessing = DtdProcessing.Prohibit, XmlResolver = null });
        XElement root = XElement.Load(xml);
        XNamespace asked = root.Name.Namespace;
        return
        [
            .. from transfer in root.Descendants(asked + "CdtTrfTxInf")
               let amount = transfer.Element(asked + "Amt")!.Element(asked + "InstdAmt")!
               select new BankTransfer(
                   transfer.Element(asked + "PmtId")!.Element(asked + "EndToEndId")!.Value,
                   BankAmounts.Parse(amount.Value, amount.Attribute("Ccy")!.Value)),
        ];
    }

    /// <summary>Writes the notification for one account.</summary>
    /// <param name="account">Its number.</param>
    /// <param name="booked">One entry each.</param>
    /// <param name="isCredit">Whether the money came.</param>
    public byte[] Tell(string account, IEnumerable<BankTransfer> booked, bool isCredit)
    {
        string now = time.GetUtcNow().UtcDateTime
            .ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
        string id = NextId();
        XElement told = new(
            s_told + "Document",
            Part(
                "BkToCstmrDbtCdtNtfctn",
                Part("GrpHdr", Part("MsgId", id), Part("CreDtTm", now)),
                Part(
                    "Ntfctn",
                    Part("Id", id),
                    Part("CreDtTm", now),
                    Part("Acct", Part("Id", Part("Othr", Part("Id", account)))),
                    booked.Select(each => Entry(each, isCredit ? "CRDT" : "DBIT")))));
        return Encoding.UTF8.GetBytes(told.ToString());
    }

    private XElement Entry(BankTransfer booked, string direction) => Part(
        "Ntry",
        AmountOf(booked),
        Part("CdtDbtInd", direction),
        Part("Sts", "BOOK"),
        Part("AcctSvcrRef", NextId()),
        Part("BkTxCd", Part("Prtry", Part("Cd", "TRANSFER"))),
        Part("NtryDtls", Part(
            "TxDtls",
            Part("Refs", Part("EndToEndId", booked.Reference)),
            AmountOf(booked),
            Part("CdtDbtInd", direction))));

    private static XElement AmountOf(BankTransfer booked) => Part(
        "Amt",
        new XAttribute("Ccy", booked.Amount.Currency.Code),
        Display.Units(booked.Amount).ToString(CultureInfo.InvariantCulture));

    private static XElement Part(string name, params object[] content) =>
        new(s_told + name, content);

    private string NextId() =>
        string.Create(CultureInfo.InvariantCulture, $"BANK-{++_bookings}");
}
