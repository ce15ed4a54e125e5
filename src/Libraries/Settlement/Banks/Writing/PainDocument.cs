using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Xml;
using System.Xml.Linq;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Writing;

/// <summary>Builds the XML of a pain.001 file.</summary>
internal sealed class PainDocument(PainVersion version, Func<CreditTransfer, TransferRoute> routeOf)
{
    private const int NameLengthMax = 70;

    private readonly XNamespace _space =
        $"urn:iso:std:iso:20022:tech:xsd:pain.001.001.0{(int)version}";

    private static CultureInfo Culture => CultureInfo.InvariantCulture;

    /// <summary>Returns a text as the file has it; null if it cannot be written.</summary>
    public static string? TextOf(string? text, bool isPlain, int lengthMax = NameLengthMax)
    {
        string? written = isPlain
            ? BankCharacters.Convert(text ?? "", lengthMax)
            : BankCharacters.Fit(text ?? "", lengthMax);
        return written == "" ? null : written;
    }

    /// <summary>Writes an amount without its currency, such as 12.30.</summary>
    public static string Digits(Money amount) => amount.ToString().Split(' ')[0];

    public byte[] Write(
        string id, ImmutableArray<PainGroup> groups, DateTimeOffset now, DateOnly executionDay)
    {
        CreditTransfer[] all = [.. groups.SelectMany(each => each.Transfers)];
        TransferRoute strictest = Strictest(all);
        XElement header = Part(
            "GrpHdr",
            Part("MsgId", id),
            Part("CreDtTm", now.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", Culture)),
            Sums(all),
            Part("InitgPty", Part("Nm", TextOf(strictest.Payer.Name, strictest.NeedsPlainText))));
        XElement document = Part(
            "Document",
            Part("CstmrCdtTrfInitn", header, groups.Select(each => Group(each, executionDay))));

        using MemoryStream file = new();
        XmlWriterSettings settings = new() { Indent = true, Encoding = new UTF8Encoding(false) };
        using (XmlWriter xml = XmlWriter.Create(file, settings))
        {
            document.Save(xml);
        }

        return file.ToArray();
    }

    private XElement Group(PainGroup group, DateOnly executionDay)
    {
        TransferRoute route = Strictest(group.Transfers);
        string day = executionDay.ToString("O", Culture);
        return Part(
            "PmtInf",
            Part("PmtInfId", group.Id),
            Part("PmtMtd", "TRF"),
            // One booking for each transfer, so that the statement shows each reference.
            Part("BtchBookg", "false"),
            Sums(group.Transfers),
            route.IsSepa ? Part("PmtTpInf", Part("SvcLvl", Part("Cd", "SEPA"))) : null,
            Part("ReqdExctnDt", version == PainVersion.V3 ? day : Part("Dt", day)),
            Party("Dbtr", route.Payer, route),
            Account("DbtrAcct", route.Payer),
            Bank("DbtrAgt", route.Payer)
                ?? Part("DbtrAgt", Part("FinInstnId", Other("NOTPROVIDED"))),
            Part("ChrgBr", route.FeeBearer),
            group.Transfers.Select(Transfer));
    }

    private XElement Transfer(CreditTransfer transfer)
    {
        TransferRoute route = routeOf(transfer);
        Money amount = transfer.Payment.Amount;
        XAttribute currency = new("Ccy", amount.Currency.Code);
        return Part(
            "CdtTrfTxInf",
            Part("PmtId", Part("EndToEndId", transfer.Reference.ToString())),
            Part("Amt", Part("InstdAmt", currency, Digits(amount))),
            Bank("CdtrAgt", route.Payee),
            Party("Cdtr", route.Payee, route),
            Account("CdtrAcct", route.Payee),
            // A payee with an older version of Tomada recognizes only the long form.
            Part("RmtInf", Part("Ustrd", transfer.Reference.IsRebate
                ? transfer.Reference.Short
                : $"{transfer.Reference} {transfer.Reference.Short}")));
    }

    /// <summary>The control sum adds all amounts, whatever their currencies.</summary>
    private XElement[] Sums(IReadOnlyList<CreditTransfer> transfers) =>
    [
        Part("NbOfTxs", transfers.Count),
        Part("CtrlSum", transfers.Sum(each => decimal.Parse(Digits(each.Payment.Amount), Culture))),
    ];

    private TransferRoute Strictest(IEnumerable<CreditTransfer> transfers) =>
        transfers.Select(routeOf).MaxBy(each => (each.NeedsAddresses, each.NeedsPlainText))!;

    private XElement Party(string role, PaymentAccount account, TransferRoute route)
    {
        // The German banks' SEPA schema of version 3 rejects a structured address.
        bool omitsAddress = version == PainVersion.V3 && route.IsSepa && !route.NeedsAddresses;
        return Part(
            role,
            Part("Nm", TextOf(account.Name, route.NeedsPlainText)),
            omitsAddress ? null : Address(account, route.NeedsPlainText));
    }

    /// <summary>Builds a structured address, which needs at least a town and a country.</summary>
    private XElement? Address(PaymentAccount account, bool isPlain)
    {
        return account.Country is null || Field("TwnNm", account.Town, 35) is not { } town
            ? null
            : Part(
                "PstlAdr",
                Field("StrtNm", account.Address, 70),
                Field("PstCd", account.Postcode, 16),
                town,
                Field("CtrySubDvsn", account.State, 35),
                Part("Ctry", account.Country));

        XElement? Field(string name, string? text, int lengthMax) =>
            TextOf(text, isPlain, lengthMax) is { } written ? Part(name, written) : null;
    }

    private XElement Account(string role, PaymentAccount account) => Part(
        role, Part("Id", account.Iban is { } iban ? Part("IBAN", iban) : Other(account.Number!)));

    /// <summary>Identifies an account's bank; null if nothing but the account does.</summary>
    private XElement? Bank(string role, PaymentAccount account)
    {
        // An IBAN contains the bank code and the branch.
        bool isNational = account.Iban is null;
        string? code = isNational ? TextOf(account.BankCode, isPlain: true, 35) : null;
        string? branch = isNational ? TextOf(account.Branch, isPlain: true, 35) : null;
        if (account.Bic is null && code is null)
        {
            return null;
        }

        string bic = version == PainVersion.V3 ? "BIC" : "BICFI";
        return Part(
            role,
            Part(
                "FinInstnId",
                account.Bic is null ? null : Part(bic, account.Bic),
                code is null ? null : Part("ClrSysMmbId", Part("MmbId", code))),
            branch is null ? null : Part("BrnchId", Part("Id", branch)));
    }

    private XElement Other(string id) => Part("Othr", Part("Id", BankCharacters.Fit(id, 34)));

    private XElement Part(string name, params object?[] content) => new(_space + name, content);
}
