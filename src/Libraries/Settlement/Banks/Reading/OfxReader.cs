using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Reading;

/// <summary>Streams the bank statements of an OFX 1 or OFX 2 file.</summary>
internal sealed partial class OfxReader(BankText text, int entriesMax)
{
    private const string DayFormat = "yyyyMMdd";

    private readonly ImmutableArray<BankEntry>.Builder _entries =
        ImmutableArray.CreateBuilder<BankEntry>();

    private readonly Dictionary<string, string> _statement = [];
    private readonly Dictionary<string, string> _transfer = [];
    private int _statements;
    private bool _isInTransfer;
    private bool _isPending;
    private bool _isConverted;
    private string? _repeated;
    private DateOnly? _downloadedOn;

    public static bool Recognizes(string head) => Start().IsMatch(head);

    /// <exception cref="FormatException">The file is incomplete or invalid.</exception>
    public ImmutableArray<BankEntry> Read()
    {
        bool isComplete = false;
        int depth = 0;
        foreach ((string tag, string value) in new OfxTags(text).Read())
        {
            isComplete = tag == "/OFX" || (isComplete && tag != "OFX");

            // Without end tags, only a run of tags that have no value shows nesting.
            depth = tag[0] == '/' || value.Length > 0 ? 0 : depth + 1;
            if (depth > BankFileLimits.DepthMax)
            {
                throw new FormatException(
                    $"the file has more than {BankFileLimits.DepthMax} levels of nesting; "
                    + BankFile.Remedy);
            }

            Apply(tag, value);
        }

        if (!isComplete)
        {
            throw new FormatException($"the file ends before </OFX>; {BankFile.DownloadAgain}");
        }

        return _statements > 0
            ? _entries.DrainToImmutable()
            : throw new FormatException($"the OFX file has no statement; {BankFile.DownloadAgain}");
    }

    /// <summary>Reads a signed amount. Its last comma or point is the decimal separator.</summary>
    /// <returns>The amount, and whether it had a fraction of a cent, which is left out.</returns>
    private static (Money Amount, bool IsCut) AmountOf(string written, string currency)
    {
        Match form = Amount().Match(written);
        if (!form.Success)
        {
            // This throws, with the text as the bank wrote it.
            return (BankAmounts.Parse(written, currency), false);
        }

        string whole = string.Concat(form.Groups["whole"].Value.Where(char.IsAsciiDigit));
        string cents = form.Groups["cents"].Value.TrimEnd('0');
        int decimals = BankAmounts.Parse($"0{whole}", currency).Currency.Exponent;
        Money amount =
            BankAmounts.Parse($"0{whole}.{cents[..Math.Min(decimals, cents.Length)]}", currency);
        return (written[0] == '-' ? -amount : amount, cents.Length > decimals);
    }

    private void Apply(string tag, string value)
    {
        switch (tag)
        {
            case "STMTRS" or "CCSTMTRS" or "INVSTMTRS":
                EndTransfer();
                _statement.Clear();
                _statements++;
                break;
            case "STMTTRN" or "STMTTRNP":
                EndTransfer();
                (_isInTransfer, _isPending) = (true, tag == "STMTTRNP");
                break;
            case "/STMTTRN" or "/STMTTRNP" or "/BANKTRANLIST" or "/OFX":
                EndTransfer();
                break;
            case "ORIGCURRENCY" when _isInTransfer:
                _isConverted = true;
                break;
            case "TRNTYPE" or "DTPOSTED" or "DTTRAN" or "TRNAMT" or "FITID" or "CORRECTFITID"
                or "NAME" or "EXTDNAME" or "MEMO" or "REFNUM" or "CHECKNUM" or "ACCTID" or "CURSYM"
                when _isInTransfer && value.Length > 0:
                _repeated = _transfer.TryAdd(tag, value) ? _repeated : tag;
                break;
            case "DTSERVER":
                _downloadedOn = BankValues.Day(value, DayFormat);
                break;
            case "CURDEF" or "BANKID" or "BRANCHID" or "ACCTID" or "DTSTART" or "DTEND"
                when !_isInTransfer && value.Length > 0:
                _ = _statement.TryAdd(tag, value);
                break;
            default:
                break;
        }
    }

    private void EndTransfer()
    {
        if (_isInTransfer && !IsBalance())
        {
            _entries.Add(Transfer());
            BankFile.RequireRoom(_entries.Count, entriesMax);
        }

        _transfer.Clear();
        (_isInTransfer, _isConverted, _repeated) = (false, false, null);
    }

    /// <summary>Some banks list balances as transfers without an amount or without an ID.</summary>
    private bool IsBalance() => Field("TRNAMT") is null or "."
        || (Field("FITID") is null && Texts() is [_, ..] texts && texts.All(Balance().IsMatch));

    private BankEntry Transfer()
    {
        string currency = (_isConverted ? null : Field("CURSYM"))
            ?? _statement.GetValueOrDefault("CURDEF")
            ?? throw new FormatException(
                "the statement has no currency (CURDEF); ask your bank for a valid file");
        (Money amount, bool isCut) = AmountOf(Field("TRNAMT")!, currency.ToUpperInvariant());
        string? type = Field("TRNTYPE")?.ToUpperInvariant();
        bool hasWrongSign = type == (amount.Amount > 0 ? "DEBIT" : "CREDIT") && amount.Amount != 0;
        amount = hasWrongSign && amount.Amount > 0 ? -amount : amount;
        ImmutableArray<string> texts = Texts();
        DateOnly? day = BankValues.Day(Field("DTPOSTED") ?? Field("DTTRAN"), DayFormat);
        DateOnly? from = BankValues.Day(_statement.GetValueOrDefault("DTSTART"), DayFormat);
        DateOnly? until = BankValues.Day(_statement.GetValueOrDefault("DTEND"), DayFormat);

        // Some banks list scheduled transfers, which only their date marks.
        bool isScheduled = day > until || (day > _downloadedOn && !(_downloadedOn < from));
        return new BankEntry
        {
            Account = BankValues.Account(_statement.GetValueOrDefault("ACCTID")),
            BankCode = BankValues.Id(_statement.GetValueOrDefault("BANKID")),
            Branch = BankValues.Id(_statement.GetValueOrDefault("BRANCHID")),
            Day = day,
            Amount = amount,
            Booked = amount,
            EntryId = BankValues.Id(Field("FITID")),
            Texts = texts,
            CounterpartyName = Field("EXTDNAME") ?? Field("NAME"),
            CounterpartyAccount = BankValues.Account(Field("ACCTID")),
            IsReversal = texts.Any(Reversal().IsMatch),
            IsFee = amount.Amount < 0 && (type is "FEE" or "SRVCHG" || texts.Any(Fee().IsMatch)),
            IsPending = _isPending || type == "HOLD" || isScheduled,
            Statement = _statements - 1,
            Doubt = isCut
                ? $"the amount {BankValues.Shorten(Field("TRNAMT")!, 40)} has a fraction of a cent"
                : Doubt(hasWrongSign),
        };
    }

    /// <summary>Lists the texts. Banks use the name and the numbers for free text too.</summary>
    private ImmutableArray<string> Texts()
    {
        string?[] numbers = [Field("REFNUM"), Field("CHECKNUM")];
        string?[] texts =
        [
            Field("MEMO"),
            Field("EXTDNAME") ?? Field("NAME"),
            .. numbers.Where(each => each is not null && each.Any(char.IsAsciiLetter)),
        ];
        return [.. texts.OfType<string>().Distinct()];
    }

    private string? Doubt(bool hasWrongSign)
    {
        if (_repeated is not null)
        {
            return $"the entry has more than one {_repeated}";
        }

        if (Field("CORRECTFITID") is { } corrected)
        {
            return $"the entry replaces or deletes the entry {BankValues.Shorten(corrected, 40)}";
        }

        return hasWrongSign ? "the entry's sign contradicts its type (TRNTYPE)" : null;
    }

    private string? Field(string tag) => _transfer.GetValueOrDefault(tag);

    [GeneratedRegex(@"^OFXHEADER|<\?OFX|<OFX[\s>]", RegexOptions.IgnoreCase)]
    private static partial Regex Start();

    [GeneratedRegex(
        @"^[+-]? *(?=[.,]?[0-9])((?<whole>[0-9]*)([.,](?<cents>[0-9]*))?"
        + @"|(?<whole>[0-9]{1,3}(\.[0-9]{3})+),(?<cents>[0-9]+)"
        + @"|(?<whole>[0-9]{1,3}(,[0-9]{3})+)\.(?<cents>[0-9]+))$",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Amount();

    [GeneratedRegex(@"^S ?A ?L ?D ?O( ANTERIOR| DO DIA| FINAL)?$", RegexOptions.IgnoreCase)]
    private static partial Regex Balance();

    // OFX has no mark for a reversal, so banks write it in the text.
    [GeneratedRegex(
        @"\b(ESTORN|DEVOLU[CÇ]|DEVOLVID|DEV\.? (PIX|TED|DOC)\b|REVERSAL|RETURNED)",
        RegexOptions.IgnoreCase)]
    private static partial Regex Reversal();

    // Many banks give a fee the type DEBIT, and repeat the transfer's text after this word.
    [GeneratedRegex(@"^(TARIFA|TAR|(BANK |TRANSFER |WIRE )?FEE)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Fee();
}
