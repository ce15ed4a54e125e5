using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Reading;

/// <summary>The header of a camt statement, which applies to all its entries.</summary>
internal sealed record CamtStatement(string? Account)
{
    /// <summary>The statement's position in its file, from 0.</summary>
    public int Position { get; init; }

    public static CamtStatement Of(XmlPart header) => new(AccountIn(header.At("Acct")));

    public static string? AccountIn(XmlPart? account) => BankValues.Account(
        account?.TextAt("Id", "IBAN") ?? account?.TextAt("Id", "Othr", "Id")
        ?? account?.TextAt("Id", "BBAN") ?? account?.TextAt("Id", "PrtryAcct", "Id"));

    public static DateOnly? DayOf(string? text) => BankValues.Day(text, "yyyy-MM-dd");
}

/// <summary>
/// The amounts that a camt entry or one of its transfers states, without signs. Each is optional.
/// </summary>
/// <param name="Own">The element Amt.</param>
/// <param name="Transferred">The amount that moved between the banks.</param>
/// <param name="Instructed">The amount that the payer ordered.</param>
/// <param name="Converted">The amount after a currency conversion.</param>
/// <param name="Fees">The fees, except those that the bank books separately.</param>
/// <param name="AreFeesIncluded">Whether the file states that the booking includes them.</param>
internal sealed record CamtAmounts(
    Money? Own, Money? Transferred, Money? Instructed, Money? Converted, Money? Fees,
    bool AreFeesIncluded)
{
    public static CamtAmounts Of(XmlPart part)
    {
        // Version 2 repeats Chrgs, and later versions have records in it.
        XmlPart[] fees = part.At("Chrgs") is null ? [] :
        [
            .. part.All("Chrgs").SelectMany(each => each.All("Rcrd").DefaultIfEmpty(each))
                .Where(each => each.CodeAt("ChrgInclInd") is not ("FALSE" or "0")),
        ];
        return new CamtAmounts(
            MoneyIn(part.At("Amt")),
            MoneyIn(part.At("AmtDtls", "TxAmt", "Amt")),
            MoneyIn(part.At("AmtDtls", "InstdAmt", "Amt")),
            MoneyIn(part.At("AmtDtls", "CntrValAmt", "Amt")),
            Sum(fees),
            fees.Length > 0 && fees.All(each => each.CodeAt("ChrgInclInd") is "TRUE" or "1"));
    }

    /// <summary>Returns an amount's minor units if it is in a currency.</summary>
    public static long? In(Currency currency, Money? amount) =>
        amount?.Currency == currency ? amount?.Amount : null;

    /// <summary>Fills in what is missing from the amounts of the surrounding entry.</summary>
    public CamtAmounts Within(CamtAmounts entry) => new(
        Own,
        Transferred ?? entry.Transferred,
        Instructed ?? entry.Instructed,
        Converted ?? entry.Converted,
        Fees ?? entry.Fees,
        Fees is null ? entry.AreFeesIncluded : AreFeesIncluded);

    /// <summary>Returns a transfer's part of a collective booking.</summary>
    public long? ShareIn(Currency currency) => In(currency, Own) ?? In(currency, Transferred)
        ?? In(currency, Converted) ?? In(currency, Instructed);

    private static Money? MoneyIn(XmlPart? amount) =>
        amount is null ? null : BankAmounts.TryParse(amount.Text, amount.Currency ?? "");

    private static Money? Sum(XmlPart[] fees)
    {
        Money? sum = null;
        foreach (XmlPart fee in fees)
        {
            if (MoneyIn(fee.At("Amt") ?? fee.At("TtlChrgsAndTaxAmt")) is not { Amount: > 0 } amount)
            {
                continue;
            }

            if (sum is { } before && before.Currency != amount.Currency)
            {
                return null;
            }

            long total = amount.Amount + (sum?.Amount ?? 0);
            sum = amount with { Amount = Math.Min(total, Money.AmountMax) };
        }

        return sum;
    }
}

/// <summary>One transfer of a camt entry: the element TxDtls.</summary>
internal sealed record CamtDetail
{
    public required CamtAmounts Amounts { get; init; }

    public bool? IsCredit { get; init; }

    public string? Id { get; init; }

    public string? EndToEndId { get; init; }

    public string? MessageId { get; init; }

    public string? PaymentInformationId { get; init; }

    public ImmutableArray<string> Texts { get; init; } = [];

    public string? CounterpartyName { get; init; }

    public string? CounterpartyAccount { get; init; }

    public bool IsReversal { get; init; }

    public string? ReturnReason { get; init; }

    /// <param name="detail">The element TxDtls.</param>
    /// <param name="entry">The elements of the entry that come before it.</param>
    /// <param name="statement">The statement's header.</param>
    public static CamtDetail Of(XmlPart detail, XmlPart entry, CamtStatement statement)
    {
        bool isReversal = IsUndoing(detail);
        bool? isCredit = DirectionOf(detail);
        XmlPart? parties = detail.At("RltdPties");
        string role = CounterpartyRole(
            parties,
            statement,
            (isCredit ?? DirectionOf(entry) ?? false) != (isReversal || IsUndoing(entry)));
        return new CamtDetail
        {
            Amounts = CamtAmounts.Of(detail),
            IsCredit = isCredit,
            Id = BankValues.Id(detail.TextAt("Refs", "AcctSvcrRef")),
            EndToEndId = BankValues.Id(detail.TextAt("Refs", "EndToEndId")),
            MessageId = BankValues.Id(detail.TextAt("Refs", "MsgId")),
            PaymentInformationId = BankValues.Id(detail.TextAt("Refs", "PmtInfId")),
            Texts = TextsOf(detail),
            CounterpartyName = parties?.TextAt(role, "Nm") ?? parties?.TextAt(role, "Pty", "Nm"),
            CounterpartyAccount = AccountOf(parties, role),
            IsReversal = isReversal,
            ReturnReason = ReasonOf(detail.At("RtrInf")),
        };
    }

    /// <summary>Returns true for a credit, false for a debit, and null for neither.</summary>
    public static bool? DirectionOf(XmlPart part) => part.CodeAt("CdtDbtInd") switch
    {
        "CRDT" => true,
        "DBIT" => false,
        _ => null,
    };

    /// <summary>Checks each of the ways in which banks mark a reversal or a return.</summary>
    public static bool IsUndoing(XmlPart part) =>
        part.CodeAt("RvslInd") is "TRUE" or "1"
        || part.At("RtrInf") is not null
        || part.CodeAt("BkTxCd", "Domn", "Fmly", "SubFmlyCd")
            is "RRTN" or "RPCR" or "UPDD" or "PRDD" or "ARET" or "AREV"
        || part.CodeAt("BkTxCd", "Prtry", "Cd") is ['N', 'R', 'T', 'I', ..];

    /// <summary>The parties of a return usually keep their roles in the original.</summary>
    private static string CounterpartyRole(XmlPart? parties, CamtStatement statement, bool isPayee)
    {
        (string usual, string other) = isPayee ? ("Dbtr", "Cdtr") : ("Cdtr", "Dbtr");
        return statement.Account is { } own && AccountOf(parties, usual) == own ? other : usual;
    }

    private static string? AccountOf(XmlPart? parties, string role) =>
        CamtStatement.AccountIn(parties?.At(role == "Dbtr" ? "DbtrAcct" : "CdtrAcct"));

    private static ImmutableArray<string> TextsOf(XmlPart detail)
    {
        List<string> texts = [];
        if (detail.At("RmtInf") is { } remittance)
        {
            texts.Add(Lines(remittance, "Ustrd"));
            foreach (XmlPart structured in remittance.All("Strd"))
            {
                structured.Collect(each => each.Name is "Ref" or "CdtrRef" or "Nb", texts);
                texts.Add(Lines(structured, "AddtlRmtInf"));
            }
        }

        texts.Add(Lines(detail, "AddtlTxInf"));
        detail.Collect(HasStrayReference, texts);
        return [.. texts.Where(each => each.Length > 0).Distinct()];
    }

    private static string Lines(XmlPart part, string name) =>
        string.Join('\n', part.All(name).Select(each => each.Text.Trim()));

    /// <summary>Finds a reference in a field that is not meant for it, such as InstrId.</summary>
    private static bool HasStrayReference(XmlPart part) =>
        part.Name is not ("Ustrd" or "AddtlRmtInf" or "EndToEndId" or "MsgId" or "PmtInfId")
        && (part.Text.StartsWith("RF", StringComparison.Ordinal)
            || part.Text.Contains("TOMADA", StringComparison.OrdinalIgnoreCase))
        && !PaymentReference.FindAll([part.Text]).IsEmpty;

    private static string? ReasonOf(XmlPart? returned)
    {
        string? code = returned?.TextAt("Rsn", "Cd") ?? returned?.TextAt("Rsn", "Prtry");
        string? meaning = MeaningOf(code) ?? returned?.TextAt("AddtlInf");
        return code is null || meaning is null ? code ?? meaning : $"{code} ({meaning})";
    }

    /// <summary>Explains the return reasons of a SEPA credit transfer.</summary>
    private static string? MeaningOf(string? code) => code switch
    {
        "AC01" or "AC03" => "wrong account number",
        "AC04" => "account closed",
        "AC06" => "account blocked",
        "AG01" => "transfer not allowed on this account",
        "AM04" => "insufficient funds",
        "AM05" or "DUPL" => "duplicate payment",
        "BE04" => "payee's address missing",
        "CNOR" => "payee's bank not reachable",
        "FOCR" => "recalled by the payer",
        "MS02" => "rejected by the payee",
        "MS03" => "no reason given",
        "RC01" => "wrong BIC",
        "RR01" or "RR02" => "payer's details missing",
        "RR03" => "payee's name or address missing",
        "RR04" => "regulatory reason",
        _ => null,
    };
}
