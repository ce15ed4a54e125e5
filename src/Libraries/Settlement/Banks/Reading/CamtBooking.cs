using System.Globalization;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Reading;

/// <summary>
/// Converts one camt entry (Ntry) to its transfers. The entry's amount is what the bank booked, so
/// details that do not add up to it are marked as doubtful.
/// </summary>
internal sealed class CamtBooking
{
    private static readonly CamtDetail s_noDetail =
        new() { Amounts = new CamtAmounts(null, null, null, null, null, false) };

    private readonly XmlPart _entry;
    private readonly List<CamtDetail> _details;
    private readonly CamtAmounts _amounts;
    private readonly bool _isCredit;

    // Holds the fields that all transfers of the booking share.
    private readonly BankEntry _whole;

    /// <exception cref="FormatException">The entry has no valid amount or direction.</exception>
    public CamtBooking(CamtStatement statement, XmlPart entry, List<CamtDetail> details)
    {
        (_entry, _details, _amounts) = (entry, details, CamtAmounts.Of(entry));
        Money amount = _amounts.Own
            ?? BankAmounts.Parse(entry.TextAt("Amt") ?? "", entry.At("Amt")?.Currency ?? "");
        _isCredit = CamtDetail.DirectionOf(entry) ?? throw new FormatException(
            $"the entry of {amount} is neither a credit nor a debit (CdtDbtInd); ask your bank "
            + "for a valid file");
        XmlPart? batch = entry.All("Btch").Count() == 1 ? entry.At("Btch") : null;
        _whole = new BankEntry
        {
            Account = statement.Account,
            Day = DayAt("BookgDt") ?? DayAt("ValDt"),
            Amount = _isCredit ? amount : -amount,
            Booked = _isCredit ? amount : -amount,
            EntryId = BankValues.Id(entry.TextAt("AcctSvcrRef")),
            MessageId = BankValues.Id(batch?.TextAt("MsgId")),
            PaymentInformationId = BankValues.Id(batch?.TextAt("PmtInfId")),
            Texts = entry.TextAt("AddtlNtryInf") is { } text ? [text] : [],
            IsReversal = CamtDetail.IsUndoing(entry),
            IsFee = !_isCredit && entry.CodeAt("BkTxCd", "Domn", "Fmly", "SubFmlyCd")
                is "CHRG" or "FEES" or "COMM",
            IsPending = (entry.CodeAt("Sts") ?? entry.CodeAt("Sts", "Cd")) != "BOOK",
            Statement = statement.Position,
        };
    }

    private Currency Currency => _whole.Booked.Currency;

    public BankEntry[] Entries()
    {
        if (_details.Count <= 1)
        {
            return [Single(_details.FirstOrDefault() ?? s_noDetail)];
        }

        bool hasShares = _details.TrueForAll(each => each.Amounts.ShareIn(Currency) is not null);
        return hasShares && !IsNamedOnlyAsWhole() ? Split() : [Undivided()];
    }

    private static long Signed(long amount, bool isCredit) => isCredit ? amount : -amount;

    private DateOnly? DayAt(string name) =>
        CamtStatement.DayOf(_entry.TextAt(name, "Dt") ?? _entry.TextAt(name, "DtTm"));

    private BankEntry Single(CamtDetail detail)
    {
        BankEntry entry = Transfer(detail, detail.Amounts.Within(_amounts), _whole.Booked.Amount);
        bool hasCount = int.TryParse(
            _entry.TextAt("Btch", "NbOfTxs"), NumberStyles.None, CultureInfo.InvariantCulture,
            out int count);
        bool isOpposite = detail.IsCredit == !_isCredit && !entry.IsReversal;
        return entry with
        {
            Texts = [.. detail.Texts.Union(_whole.Texts)],
            BatchCount = hasCount && (count > 1 || _details.Count == 0) ? count : null,
            Doubt = isOpposite ? "the entry is marked as both a credit and a debit" : entry.Doubt,
        };
    }

    /// <summary>Checks whether only the booking's own text has a payment reference.</summary>
    private bool IsNamedOnlyAsWhole() => !PaymentReference.FindAll(_whole.Texts).IsEmpty
        && _details.TrueForAll(each =>
            PaymentReference.FindAll(each.Texts.Append(each.EndToEndId ?? "")).IsEmpty);

    /// <summary>Keeps a collective booking as one transfer with the texts of all.</summary>
    private BankEntry Undivided() => Single(s_noDetail) with
    {
        BatchCount = _details.Count,
        MessageId = _whole.MessageId ?? Shared(each => each.MessageId),
        PaymentInformationId =
            _whole.PaymentInformationId ?? Shared(each => each.PaymentInformationId),
        Texts =
        [
            .. _details.SelectMany(each => each.Texts.Prepend(each.EndToEndId)).OfType<string>()
                .Union(_whole.Texts),
        ],
        IsReversal = _whole.IsReversal || _details.Exists(each => each.IsReversal),
        ReturnReason = Shared(each => each.ReturnReason),
        Doubt = "the file does not show how this booking divides among its transfers",
    };

    private string? Shared(Func<CamtDetail, string?> field) =>
        _details.TrueForAll(each => field(each) == field(_details[0])) ? field(_details[0]) : null;

    private BankEntry[] Split()
    {
        long[] shares =
        [
            .. _details.Select(each =>
                Signed(each.Amounts.ShareIn(Currency)!.Value, each.IsCredit ?? _isCredit)),
        ];
        long[] afterFees =
        [
            .. _details.Select((each, i) =>
                shares[i] - (CamtAmounts.In(Currency, each.Amounts.Fees) ?? 0)),
        ];
        long[]? booked = Array.Find([shares, afterFees], each => Gap(each) == 0);

        // A fee for the whole booking belongs to no transfer, so it becomes an entry of its own.
        long fee = CamtAmounts.In(Currency, _amounts.Fees) ?? 0;
        bool hasOwnFee = booked is null && Gap(shares) == fee;
        string? doubt = booked is not null || hasOwnFee
            ? null
            : $"the transfers of this booking do not add up to its amount, {_whole.Booked}";
        IEnumerable<BankEntry> transfers = _details
            .Select((each, i) => Transfer(each, each.Amounts, (booked ?? shares)[i]))
            .Select(each => doubt is null ? each : each with { Doubt = doubt });
        return hasOwnFee ? [.. transfers, FeeEntry(fee)] : [.. transfers];
    }

    private Int128 Gap(long[] parts) =>
        parts.Aggregate(Int128.Zero, (sum, each) => sum + each) - _whole.Booked.Amount;

    private BankEntry FeeEntry(long fee) => _whole with
    {
        Amount = Money.Zero(Currency),
        Booked = new Money(-fee, Currency),
        Fees = new Money(fee, Currency),
        IsFee = true,
        MessageId = null,
        PaymentInformationId = null,
        Texts = [],
    };

    private BankEntry Transfer(CamtDetail detail, CamtAmounts amounts, long booked)
    {
        bool isCredit = booked > 0;
        (long transferred, string? doubt) = Transferred(amounts, Math.Abs(booked), isCredit);
        Money? foreign = Array.Find(
            [amounts.Instructed, amounts.Transferred, amounts.Own],
            each => each is { } amount && amount.Currency != Currency);
        return _whole with
        {
            Amount = new Money(Signed(transferred, isCredit), Currency),
            Booked = new Money(booked, Currency),
            Fees = amounts.Fees,
            Instructed = isCredit ? foreign : -foreign,
            DetailId = detail.Id,
            EndToEndId = detail.EndToEndId,
            MessageId = detail.MessageId ?? _whole.MessageId,
            PaymentInformationId = detail.PaymentInformationId ?? _whole.PaymentInformationId,
            Texts = detail.Texts,
            CounterpartyName = detail.CounterpartyName,
            CounterpartyAccount = detail.CounterpartyAccount,
            IsReversal = _whole.IsReversal || detail.IsReversal,
            ReturnReason = detail.ReturnReason,
            Doubt = doubt,
        };
    }

    /// <summary>Finds the amount before fees. It is never more than the file proves.</summary>
    private (long Amount, string? Doubt) Transferred(
        CamtAmounts amounts, long booked, bool isCredit)
    {
        long? stated = CamtAmounts.In(Currency, amounts.Transferred)
            ?? CamtAmounts.In(Currency, amounts.Own);
        long beforeFees = booked + Signed(CamtAmounts.In(Currency, amounts.Fees) ?? 0, isCredit);
        bool isExplained = stated == beforeFees
            || CamtAmounts.In(Currency, amounts.Instructed) == beforeFees
            || (amounts.AreFeesIncluded && (stated ?? booked) == booked);
        if (isExplained && beforeFees is >= 0 and <= Money.AmountMax)
        {
            return (beforeFees, null);
        }

        return stated is not { } other || other == booked
            ? (booked, null)
            : (Math.Min(other, booked),
                $"the bank booked {new Money(booked, Currency)} for a transfer of "
                + $"{new Money(other, Currency)}, and states no fee for the difference");
    }
}
