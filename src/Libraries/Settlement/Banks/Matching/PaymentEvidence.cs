using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks.Reading;

namespace Tomada.Settlement.Banks.Matching;

/// <summary>Adds up all entries of one payment, in both directions.</summary>
internal static class PaymentEvidence
{
    public static PaymentMatch Weigh(OwnPayment own, IReadOnlyList<EntryShare> shares)
    {
        Money nothing = Money.Zero(own.Payment.Amount.Currency);
        if (shares.Count > BankJournalLimits.PaymentEntriesMax)
        {
            return new PaymentMatch(own, MatchResult.TooManyEntries, nothing);
        }

        EntryShare[] booked = [.. shares.Where(each => !each.Entry.Bank.IsPending)];
        EntryShare[] clear = [.. booked.Where(each => each.Problem is null)];
        var forward = Duplicates.Count([.. clear.Where(each => each.Amount > 0)]);
        var back = Duplicates.Count([.. clear.Where(each => each.Amount < 0)]);
        EntryShare[] pending =
            [.. shares.Where(each => each.Entry.Bank.IsPending && !IsBookedSince(each, booked))];

        // A file can state more than any company has paid.
        long net = (long)Math.Clamp(
            forward.Counted.Sum(each => (decimal)each.Amount)
                - back.Counted.Sum(each => (decimal)Undone(own, each, forward.Counted)),
            -Money.AmountMax,
            Money.AmountMax);
        IEnumerable<EntryShare> listed =
            [.. forward.Counted, .. back.Counted, .. booked.Except(clear), .. pending];
        long byHand = own.ByHand.Beyond(forward.Counted);
        long elsewhere = byHand + Math.Clamp(
            own.Payment.Amount.Amount - net - byHand, Math.Min(0, own.SetOff),
            Math.Max(0, own.SetOff));
        if (net + elsewhere >= own.Payment.Amount.Amount)
        {
            // The payment looks complete, so whatever could still reduce it needs a decision.
            listed = listed.Concat(clear.Where(each => back.IsUncertain && each.Amount < 0))
                .Distinct()
                .Select(each => MayReduce(each, back.IsUncertain)
                    ? each with { Problem = EntryProblem.PossibleReturn }
                    : each);
        }

        PaymentMatch match = new(own, MatchResult.None, nothing with { Amount = net })
        {
            Shares =
            [
                .. listed.OrderBy(each => each.Entry.Bank.Day).ThenBy(each => each.Amount < 0)
                    .ThenBy(each => each.Entry.Id, StringComparer.Ordinal),
            ],
            SettledElsewhere = elsewhere,
            Received = SumReceived(own, net, byHand, [.. booked.Except(clear), .. pending]),
            Transfers = forward.Counted.Count,
            Returns = back.Counted.Count,
            IsCountUncertain = forward.IsUncertain || back.IsUncertain,
            HasPending = pending.Length > 0,
        };
        return match with { Result = ResultOf(match) };
    }

    /// <summary>An entry that may be a return keeps a payment open until a person decides, but it
    /// neither reopens one nor undoes what staff have recorded.</summary>
    private static long SumReceived(OwnPayment own, long net, long byHand, EntryShare[] unsure)
    {
        long total = own.Payment.Amount.Amount;
        decimal doubted = own.Payment.IsOpen ? unsure.Sum(x => Math.Min(0m, x.Amount)) : 0;
        decimal sum = Math.Max(net + byHand + doubted, Math.Min(net + byHand, own.ByHand.Amount));

        // Only the bank proves a surplus, and staff clear it by marking the payment as settled.
        return (long)Math.Clamp(sum, 0, own.ByHand.Amount == total ? total : Math.Max(total, net));
    }

    private static MatchResult ResultOf(PaymentMatch match)
    {
        Payment payment = match.Own.Payment;
        long net = match.Booked.Amount;
        if (match.Shares.Any(each => each.Problem is not null))
        {
            return MatchResult.Unclear;
        }

        if (match.Transfers + match.Returns == 0)
        {
            return match.HasPending ? MatchResult.Pending : MatchResult.None;
        }

        if (net != 0 && payment is { IsOpen: false, State: not PaymentState.Confirmed })
        {
            return payment.State == PaymentState.WrittenOff
                ? MatchResult.WrittenOff
                : MatchResult.Replaced;
        }

        if (net >= match.Expected.Amount)
        {
            MatchResult full =
                net == match.Expected.Amount ? MatchResult.Paid : MatchResult.Overpaid;
            return match.Own.IsIncoming && match.Shares.Any(LostFee)
                ? MatchResult.FeeDeducted
                : full;
        }

        if (match.Shares.Any(each => each.Entry.Bank is { IsReversal: true, IsPending: false }))
        {
            return MatchResult.Returned;
        }

        if (match.Transfers == 0)
        {
            return MatchResult.WrongDirection;
        }

        return net <= 0 ? MatchResult.Returned : MatchResult.Underpaid;
    }

    /// <summary>
    /// A bank returns a whole transfer, and may keep a fee that it does not state. A refund by the
    /// payee, which has no reason or the reason MD06, can be a part.
    /// </summary>
    private static long Undone(OwnPayment own, EntryShare back, IEnumerable<EntryShare> transfers)
    {
        long stated = -back.Amount;
        bool isByBank = back.Entry is { Assigned: null, Bank.ReturnReason: { } reason }
            && !reason.StartsWith("MD06", StringComparison.Ordinal);
        IEnumerable<long> candidates =
            from each in transfers
            where each.Amount >= stated && !(each.Entry.Bank.Day > back.Entry.Bank.Day)
            select each.Amount;
        return isByBank && !own.IsIncoming ? candidates.DefaultIfEmpty(stated).Min() : stated;
    }

    private static bool MayReduce(EntryShare share, bool isCountUncertain) =>
        share.Amount < 0 && share.Problem is null && share.Entry.Assigned is null
        && (isCountUncertain || share.Entry.Bank.IsPending);

    private static bool LostFee(EntryShare share)
    {
        BankEntry bank = share.Entry.Bank;
        return share.Amount > 0 && share.Entry.Assigned is null && !bank.IsPending
            && bank.Booked.Amount < bank.Amount.Amount;
    }

    private static bool IsBookedSince(EntryShare pending, EntryShare[] booked) =>
        booked.Any(each => each.Amount == pending.Amount
            && !each.Entry.Sources.Any(pending.Entry.Sources.Contains)
            && !(each.Entry.Bank.Day?.DayNumber
                < pending.Entry.Bank.Day?.DayNumber - BankJournalLimits.BookingLagDays));
}
