using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Matching;

/// <summary>
/// Compares the bank journal with the ledger. The result depends on the journal's content, and not
/// on the order in which files were imported.
/// </summary>
public static class PaymentMatching
{
    public static BankMatches Match(MatchInput input, IJournalReader journal)
    {
        IReadOnlyList<PaymentOrder> orders = journal.Orders();
        EntryAllocation allocation = new(input, orders);
        allocation.Allocate(journal.Linked());
        EntrySuggestions suggestions = new(input, journal, allocation);
        suggestions.AddPossibleReturns();

        ILookup<PaymentId, PaymentOrder> ordersOf = orders.ToLookup(each => each.Payment);
        HashSet<int> withLoss = [.. input.Open.Where(IsOwnLoss).Select(each => each.Id.Period)];
        IEnumerable<OwnPayment> ordered = orders
            .Where(each => withLoss.Contains(each.Payment.Period))
            .Select(each => allocation.Find(each.Payment)).OfType<OwnPayment>();
        PaymentMatch[] weighed =
        [
            .. from own in input.Open.Union(allocation.Shares.Keys).Union(ordered)
               orderby own.Id
               let match = PaymentEvidence.Weigh(own, allocation.Shares.GetValueOrDefault(own, []))
               select match with { Orders = [.. ordersOf[own.Id]] },
        ];
        ImmutableArray<UnmatchedEntry> unmatched = suggestions.List(weighed, orders);
        HashSet<PaymentId> suggested =
        [
            .. from entry in unmatched
               from suggestion in entry.Suggestions
               from payment in suggestion.Payments
               select payment.Id,
        ];
        var replaced = weighed.Where(IsReplacedButSent).Select(x => DebtOf(x.Own)).ToHashSet();
        return new BankMatches(
            [
                .. weighed.Select(each => Decide(
                    each with { IsSuggested = suggested.Contains(each.Own.Id) },
                    journal.NotesOf(each.Own.Id),
                    IsOwnLoss(each.Own) && replaced.Contains(DebtOf(each.Own)),
                    input)),
            ],
            unmatched);
    }

    /// <summary>Returns why an entry cannot pay some payments, or null if it can.</summary>
    public static EntryProblem? CheckAssignment(JournalEntry entry, OwnPayment[] payments)
    {
        if (payments.DistinctBy(x => (x.IsIncoming, x.Payment.Amount.Currency)).Count() > 1)
        {
            return EntryProblem.SharedTransfer;
        }

        return EntryAllocation.ValueOf(entry.Bank, payments[0].Payment.Amount.Currency) is null
            ? EntryProblem.OtherCurrency
            : null;
    }

    private static bool IsOwnLoss(OwnPayment own) =>
        own is { IsIncoming: false, Payment.Kind: PaymentKind.Loss };

    private static (int Period, Currency Currency) DebtOf(OwnPayment own) =>
        (own.Id.Period, own.Payment.Amount.Currency);

    /// <summary>Shares of a loss are the same debt as the payment that they replace.</summary>
    private static bool IsReplacedButSent(PaymentMatch match) =>
        match.Own is { IsIncoming: false, Payment.State: PaymentState.Returned }
        && (match.Booked.Amount > 0 || match.HasPending || match.Result == MatchResult.Unclear
            || match.Returns < match.Orders.Length);

    private static PaymentMatch Decide(
        PaymentMatch match, PaymentNotes notes, bool replacesSent, MatchInput input)
    {
        // The transfers that a withdrawn or refuted report covered do not justify another report.
        if (IsPaid(match) && match is { IsOwed: true, Own.IsReported: false }
            && match.Transfers <= notes.Reported)
        {
            match = match with { Result = MatchResult.NotOnLedger };
        }

        // A payee that becomes late, or pays, does not bring back a hold that staff have released.
        string basis = (match with { Own = match.Own with { PayeeHold = null } }).Situation;
        bool isReleased = notes.Released == basis
            || notes.Released == basis + PaymentHold.PayeeLate
            || notes.Released == basis + PaymentHold.NotReceived;
        if (!isReleased && match is { IsOwed: true, Orders: [.., var last] }
            && last.Signs == match.Signs)
        {
            // Nothing has happened since the last order, which took these entries into account.
            return match with { Hold = HoldOf(last) };
        }

        PaymentHold? hold = isReleased ? match.Own.PayeeHold : HoldOf(match, replacesSent);
        return match with
        {
            Step = isReleased ? MatchStep.None : StepOf(match),
            Hold = match.IsOwed && notes.Released != match.Situation ? hold : null,
            NeedsReview = NeedsReview(match) && !isReleased && notes.Dismissed != match.Evidence,
        };
    }

    private static bool IsPaid(PaymentMatch match) =>
        match.Result is MatchResult.Paid or MatchResult.Overpaid;

    private static MatchStep StepOf(PaymentMatch match)
    {
        OwnPayment own = match.Own;
        if (!IsPaid(match) || !own.Payment.IsOpen || own.IsOutside)
        {
            return MatchStep.None;
        }

        if (!own.IsIncoming)
        {
            return own.IsReported ? MatchStep.None : MatchStep.Report;
        }

        return MatchStep.Confirm;
    }

    private static bool NeedsReview(PaymentMatch match) => match.Result switch
    {
        MatchResult.None or MatchResult.Pending or MatchResult.Paid => false,

        // Sending the money back is right for a payment that was written off or replaced.
        MatchResult.Returned =>
            match.Own.Payment is { IsOpen: true } or { State: PaymentState.Confirmed }
            && !(match.IsOwed && match.Orders is [.., var last]
                && last.ReturnsBefore >= match.Returns && !LacksEarlierTransfer(match)),
        _ => true,
    };

    /// <summary>A return cannot undo a later transfer, so a statement is missing.</summary>
    private static bool LacksEarlierTransfer(PaymentMatch match) =>
        match.Shares.LastOrDefault(each => !each.Entry.Bank.IsPending)?.Amount > 0;

    private static PaymentHold HoldOf(PaymentOrder order) =>
        order.Group is null ? PaymentHold.InPixCode : PaymentHold.InFile;

    private static PaymentHold? HoldOf(PaymentMatch match, bool replacesSent)
    {
        if (match.Own.IsReported)
        {
            return PaymentHold.Reported;
        }

        if (IsPaid(match) || match.Result == MatchResult.NotOnLedger || match.HasPending)
        {
            return PaymentHold.Paid;
        }

        bool isBack = match is
        { Result: MatchResult.Returned, Booked.Amount: <= 0, IsCountUncertain: false };
        if (match.IsSuggested || !(isBack || match.Result == MatchResult.None))
        {
            return PaymentHold.NeedsReview;
        }

        // Every order needs its own return, and one of them must be newer than the last order.
        if (match.Orders is [.., var last]
            && (match.Returns < match.Orders.Length || match.Returns <= last.ReturnsBefore))
        {
            return HoldOf(last);
        }

        // One return can count twice, or hide a later transfer, if the entries do not pair up.
        if (LacksEarlierTransfer(match) || (match.Booked.Amount < 0 && match.Returns > 1))
        {
            return PaymentHold.NeedsReview;
        }

        if (replacesSent)
        {
            return PaymentHold.ReplacesOrdered;
        }

        if (match.Own.Loss != default)
        {
            return PaymentHold.Restored;
        }

        return match.Own.Payment.ReferenceHash is null || isBack
            ? match.Own.PayeeHold
            : PaymentHold.FoundUnpaid;
    }
}
