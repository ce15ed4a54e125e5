using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Xml;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Banks;

/// <summary>A payment that a bank is asked to make.</summary>
public sealed record CreditTransfer(PaymentReference Reference, Payment Payment);

/// <summary>Which version of the message a bank takes.</summary>
public enum PainVersion
{
    /// <summary>pain.001.001.03, of 2009.</summary>
    V3 = 3,

    /// <summary>pain.001.001.09, of 2019.</summary>
    V9 = 9,
}

/// <summary>
/// Writes ISO 20022 CustomerCreditTransferInitiation (pain.001): one group of transfers for each
/// currency, from the account that the company has for it.
/// </summary>
public sealed class CreditTransfers(PaymentAccounts accounts, PainVersion version)
{
    private const string NamespaceStart = "urn:iso:std:iso:20022:tech:xsd:pain.001.001.0";

    /// <summary>Writes the file.</summary>
    /// <param name="transfers">Of one payer; one at least.</param>
    /// <param name="now">When it is written, and paid.</param>
    public byte[] Write(ImmutableArray<CreditTransfer> transfers, DateTimeOffset now)
    {
        using MemoryStream file = new();
        XmlWriterSettings settings = new() { Indent = true, Encoding = new UTF8Encoding(false) };
        using (XmlWriter xml = XmlWriter.Create(file, settings))
        {
            string id = IdOf(transfers);
            xml.WriteStartElement("Document", $"{NamespaceStart}{(int)version}");
            xml.WriteStartElement("CstmrCdtTrfInitn");
            xml.WriteStartElement("GrpHdr");
            xml.WriteElementString("MsgId", id);
            xml.WriteElementString(
                "CreDtTm", now.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", Invariant));
            WriteSums(xml, transfers);
            Payment first = transfers[0].Payment;
            WriteName(xml, "InitgPty", accounts.Of(first.From, first.Amount.Currency));
            xml.WriteEndElement();
            foreach (var group in transfers.GroupBy(each => each.Payment.Amount.Currency))
            {
                WriteGroup(xml, id, group.Key, [.. group], now);
            }

            xml.WriteEndElement();
            xml.WriteEndElement();
        }

        return file.ToArray();
    }

    private static CultureInfo Invariant => CultureInfo.InvariantCulture;

    /// <summary>The same payments have the same id, so that a bank refuses them a second time.
    /// </summary>
    private static string IdOf(ImmutableArray<CreditTransfer> transfers) =>
        $"TOMADA-{transfers[0].Reference.Network}-" + Digest.Of(Encoding.UTF8.GetBytes(
            string.Join(' ', transfers.Select(each => each.Reference)))).ToString()[..12];

    private void WriteGroup(
        XmlWriter xml,
        string id,
        Currency currency,
        ImmutableArray<CreditTransfer> transfers,
        DateTimeOffset now)
    {
        PaymentAccount own = accounts.Of(transfers[0].Payment.From, currency);
        xml.WriteStartElement("PmtInf");
        xml.WriteElementString("PmtInfId", $"{id}-{currency}");
        xml.WriteElementString("PmtMtd", "TRF");
        WriteSums(xml, transfers);
        string day = now.UtcDateTime.ToString("yyyy-MM-dd", Invariant);
        xml.WriteStartElement("ReqdExctnDt");
        if (version == PainVersion.V3)
        {
            xml.WriteString(day);
        }
        else
        {
            xml.WriteElementString("Dt", day);
        }

        xml.WriteEndElement();
        WriteName(xml, "Dbtr", own);
        WriteAccount(xml, "DbtrAcct", own);
        WriteBank(xml, "DbtrAgt", own);
        // SEPA knows no other way to share the charges; elsewhere the payer bears them, so that
        // the whole amount arrives.
        xml.WriteElementString("ChrgBr", currency == Currency.Eur ? "SLEV" : "DEBT");
        foreach (CreditTransfer each in transfers)
        {
            WriteTransfer(xml, each);
        }

        xml.WriteEndElement();
    }

    private void WriteTransfer(XmlWriter xml, CreditTransfer transfer)
    {
        Money amount = transfer.Payment.Amount;
        PaymentAccount other = accounts.Of(transfer.Payment.To, amount.Currency);
        xml.WriteStartElement("CdtTrfTxInf");
        xml.WriteStartElement("PmtId");
        xml.WriteElementString("EndToEndId", transfer.Reference.ToString());
        xml.WriteEndElement();
        xml.WriteStartElement("Amt");
        xml.WriteStartElement("InstdAmt");
        xml.WriteAttributeString("Ccy", amount.Currency.Code);
        xml.WriteString(StatementCsv.Plain(amount));
        xml.WriteEndElement();
        xml.WriteEndElement();
        if (other.Bic is not null)
        {
            WriteBank(xml, "CdtrAgt", other);
        }

        WriteName(xml, "Cdtr", other);
        WriteAccount(xml, "CdtrAcct", other);
        xml.WriteStartElement("RmtInf");
        xml.WriteElementString("Ustrd", transfer.Reference.ToString());
        xml.WriteEndElement();
        xml.WriteEndElement();
    }

    private static void WriteSums(XmlWriter xml, ImmutableArray<CreditTransfer> transfers)
    {
        xml.WriteElementString("NbOfTxs", transfers.Length.ToString(Invariant));
        // Whatever the currencies, says the standard: it finds slips, and is no money.
        decimal sum = transfers.Sum(each =>
            decimal.Parse(StatementCsv.Plain(each.Payment.Amount), Invariant));
        xml.WriteElementString("CtrlSum", sum.ToString(Invariant));
    }

    private static void WriteName(XmlWriter xml, string role, PaymentAccount account)
    {
        xml.WriteStartElement(role);
        xml.WriteElementString("Nm", account.Name);
        xml.WriteEndElement();
    }

    private static void WriteAccount(XmlWriter xml, string role, PaymentAccount account)
    {
        xml.WriteStartElement(role);
        xml.WriteStartElement("Id");
        if (account.Iban is { } iban)
        {
            xml.WriteElementString("IBAN", iban);
        }
        else
        {
            WriteOther(xml, account.Number!);
        }

        xml.WriteEndElement();
        xml.WriteEndElement();
    }

    private void WriteBank(XmlWriter xml, string role, PaymentAccount account)
    {
        xml.WriteStartElement(role);
        xml.WriteStartElement("FinInstnId");
        if (account.Bic is { } bic)
        {
            xml.WriteElementString(version == PainVersion.V3 ? "BIC" : "BICFI", bic);
        }
        else
        {
            WriteOther(xml, "NOTPROVIDED");
        }

        xml.WriteEndElement();
        xml.WriteEndElement();
    }

    private static void WriteOther(XmlWriter xml, string id)
    {
        xml.WriteStartElement("Othr");
        xml.WriteElementString("Id", id);
        xml.WriteEndElement();
    }
}
