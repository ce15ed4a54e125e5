using System.Xml.Linq;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Finance.Months;

/// <summary>Executes payment files, and writes bank statements.</summary>
internal sealed class Bank(TimeProvider clock)
{
    private readonly List<Transfer> _transfers = [];

    /// <summary>Executes a pain.001 file, or only half of each transfer in it.</summary>
    public void Execute(Member payer, byte[] file, bool isPartial)
    {
        using MemoryStream stream = new(file);
        XElement root = XElement.Load(stream);
        XNamespace xml = root.Name.Namespace;
        foreach (XElement each in root.Descendants(xml + "CdtTrfTxInf"))
        {
            XElement amount = each.Descendants(xml + "InstdAmt").Single();
            _transfers.Add(new(
                _transfers.Count + 1, clock.GetUtcNow(), payer.Iban,
                each.Descendants(xml + "IBAN").Single().Value,
                new((long)(100 * (decimal)amount) / (isPartial ? 2 : 1),
                    Currency.Parse(amount.Attribute("Ccy")!.Value)),
                each.Descendants().First(x => x.Name.LocalName is "Ustrd" or "Ref").Value));
        }
    }

    public long BalanceOf(Member company, Currency currency) => ListOf(company)
        .Where(each => each.Amount.Currency == currency)
        .Sum(each => each.To == company.Iban ? each.Amount.Amount : -each.Amount.Amount);

    /// <summary>Returns a camt.053 statement with all entries so far, or null if there are none.
    /// </summary>
    public string? StatementOf(Member company)
    {
        string entries = string.Concat(ListOf(company).Select(each => FormattableString.Invariant(
            $"""
            <Ntry><Amt Ccy="{each.Amount.Currency}">{each.Amount.Amount / 100m:F2}</Amt>
            <CdtDbtInd>{(each.To == company.Iban ? "CRDT" : "DBIT")}</CdtDbtInd>
            <Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>{each.At:yyyy-MM-dd}</Dt></BookgDt>
            <AcctSvcrRef>{each.Number}</AcctSvcrRef>
            <NtryDtls><TxDtls><RmtInf><Ustrd>{each.Text}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
            """)));
        return entries.Length == 0 ? null : $"""
            <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt>
            <Id>{_transfers.Count}</Id><Acct><Id><IBAN>{company.Iban}</IBAN></Id></Acct>
            {entries}</Stmt></BkToCstmrStmt></Document>
            """;
    }

    private IEnumerable<Transfer> ListOf(Member company) =>
        _transfers.Where(each => each.From == company.Iban || each.To == company.Iban);

    private sealed record Transfer(
        int Number, DateTimeOffset At, string From, string To, Money Amount, string Text);
}
