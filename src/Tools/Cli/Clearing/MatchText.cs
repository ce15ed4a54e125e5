using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Cli.Clearing;

/// <summary>Describes the results of payment matching, each with the next step.</summary>
internal sealed class MatchText(CompanyNames names, bool isDryRun = false)
{
    public static bool NeedsReview(BankReviewAnswer review) =>
        review.Omitted + review.Unmatched.Length > 0 || review.Payments.Any(x => x.NeedsReview);

    public IEnumerable<string> Review(BankReviewAnswer review)
    {
        BankPaymentAnswer[] shown = [.. review.Payments.Where(each => each.Result != "NONE")];
        int count = review.Unmatched.Length + shown.Count(each => each.NeedsReview);
        return
        [
            .. shown.SelectMany(Payment),
            .. review.Unmatched.SelectMany(each => Entry(each, "")),
            .. If(review.Omitted > 0, $"{review.Omitted} more appear when these are resolved."),
            .. If(
                !review.ChecksAccount,
                "Warning: accounts.json lacks your own account, so it is not checked. Add it."),
            count == 0
                ? "Nothing needs review."
                : $"{Display.Count(count, "item needs", "items need")} review. Decide with 'tomada "
                    + "company bank accept', 'dismiss' or 'release'.",
        ];
    }

    /// <summary>Returns a line such as "REFERENCE: 43.47 BRL to Baobá Recarga (br-bbb)".</summary>
    public string Title(BankPaymentAnswer match, Money? amount = null) =>
        $"{match.Reference}: {amount ?? match.Payment.Amount} " + (match.IsIncoming
            ? $"from {names[match.Payment.From]}"
            : $"to {names[match.Payment.To]}");

    /// <summary>Explains why a payment stays out of new payment files.</summary>
    public static string Hold(BankPaymentAnswer match) => match.Hold switch
    {
        "REPORTED" => "It is reported as paid.",
        "PAID" => "Your bank has paid it, or has announced the transfer.",
        "NEEDS_REVIEW" => "A bank entry may already have paid all or part of it.",
        "IN_FILE" => $"It is already in the payment file {match.File}.",
        "IN_PIX_CODE" => "You have already created a Pix code for it.",
        "FOUND_UNPAID" => "You reported it and it was found unpaid, but no return was imported.",
        "RESTORED" => "The node was restored or lost data, so it may lack its payment file.",
        "REPLACES_ORDERED" => "It is a share of a loss, and you have already ordered or paid the "
            + "payment that it replaces. Get that money back first.",
        "PAYEE_LATE" => "The payee is late with a payment to you. Your own deadline still applies. "
            + "Release it to pay anyway.",
        "NOT_RECEIVED" => "It returns money that you may not have received. Release it to pay "
            + "anyway.",
        _ => "It is on hold.",
    };

    public static IEnumerable<string> Entry(BankEntryAnswer entry, string indent)
    {
        string kind = entry.Amount.Amount < 0 ? "debit" : "credit";
        string marks =
            (entry.IsReversal ? ", reversal" : "") + (entry.IsPending ? ", pending" : "");
        string?[] details =
        [
            entry.Counterparty,
            entry.Text.Length > 0 ? $"Text: {entry.Text}" : null,
            entry.Remark is null ? null : $"Reason: {entry.Remark}",
            entry.Problem is null ? null : Problem(entry),
            .. entry.Suggestions.Select(each => $"Suggested: {string.Join(' ', each.References)} "
                + $"(same {string.Join(" and ", each.Reasons).ToLowerInvariant()})"),
        ];
        return
        [
            $"{indent}Entry {entry.Id}: {entry.Day ?? "no date"}, {kind} of "
                + $"{entry.Amount with { Amount = Math.Abs(entry.Amount.Amount) }}{marks}",
            .. details.OfType<string>().Select(each => $"{indent}  {each}"),
        ];
    }

    private IEnumerable<string> Payment(BankPaymentAnswer match) =>
    [
        Title(match),
        $"  {Result(match)}",
        .. If(
            match is { Result: "RETURNED", IsIncoming: false, Payment.IsOpen: true },
            $"  {Retry(match)}"),
        .. match.Step == "NONE" ? [] : (string[])[$"  {Step(match)}"],
        .. If(
            match.IsCountUncertain,
            "  Similar entries in different files count as one transfer. If there were more, "
            + "import a statement of the whole day."),
        .. match.Entries.Where(_ => match.NeedsReview).SelectMany(each => Entry(each, "  ")),
    ];

    private string Step(BankPaymentAnswer match)
    {
        string verb = match.Step == "REPORT" ? "report" : "confirm";
        return isDryRun
            ? $"The import would {verb} it."
            : $"Ready to {verb}: run 'tomada company bank submit'.";
    }

    private string Result(BankPaymentAnswer match)
    {
        Money owed = match.Expected ?? match.Payment.Amount;
        return match.Result switch
        {
            "PENDING" => "The bank has announced a transfer, but has not booked it yet.",
            "PAID" when match.Hold == "REPORTED" => "Paid in full, and reported.",
            "PAID" => match.IsIncoming ? "Received in full." : "Paid in full.",
            "OVERPAID" when match.Booked == owed + owed =>
                $"PAID TWICE: {match.Booked} in total; {owed} are to go back to "
                + $"{names[match.Payment.From]}.",
            "OVERPAID" => $"OVERPAID: {match.Booked} in total. {match.Booked - owed} must be "
                + $"refunded to {names[match.Payment.From]}.",
            "UNDERPAID" => $"UNDERPAID: {match.Booked} was booked, and {owed - match.Booked} is "
                + "missing. Later entries are added to it.",
            "RETURNED" => "RETURNED: the money went back to the payer."
                + (match.Booked.Amount > 0 ? $" {match.Booked} did not go back." : "")
                + (match is { Payment.State: Ledger.PaymentState.Confirmed, Outside: false }
                    ? " The payment is already confirmed, so settle this outside the ledger."
                    : ""),
            "FEE_DEDUCTED" => "FEE DEDUCTED: the full amount was sent, but a bank kept a fee. If "
                + "you bear the fee, accept the entry.",
            "WRONG_DIRECTION" => "WRONG DIRECTION: the entries move money from the payee to the "
                + "payer. Import the earlier statements, or dismiss the entries.",
            "NOT_ON_LEDGER" => "NOT ON THE LEDGER: your bank paid it, but your report was "
                + "withdrawn or found to be wrong. Ask your bank. Then report it again with "
                + "'tomada company report-payment', or release it to pay again.",
            "WRITTEN_OFF" => $"WRITTEN OFF: {match.Booked} was booked for a payment that the "
                + "members wrote off. Record it in your own books.",
            "REPLACED" => $"REPLACED: {match.Booked} was booked, but other payments have replaced "
                + "this one. The money must go back.",
            "TOO_MANY_ENTRIES" => "TOO MANY ENTRIES: check your statement, and report or confirm "
                + "the payment by hand.",
            _ => "UNCLEAR: accept or dismiss each entry that has a problem.",
        };
    }

    private static string Retry(BankPaymentAnswer match) => match.Hold switch
    {
        null => "Your next payment file has it again. Check the payee's account first.",
        "REPORTED" when match.Rebate =>
            $"To pay again, first run 'tomada company bank release {match.Reference}'.",
        "REPORTED" => "The ledger still has your report. To pay again, first run "
            + $"'tomada company withdraw-payment-report {match.Reference}'.",
        "NEEDS_REVIEW" =>
            $"To pay again, first run 'tomada company bank release {match.Reference}'.",
        _ => Hold(match),
    };

    private static string Problem(BankEntryAnswer entry) => entry.Problem switch
    {
        "OTHER_ACCOUNT" => $"Its account ({entry.Account ?? "not stated"}) is not one of yours in "
            + "accounts.json.",
        "OTHER_PAYEE" => "It went to an account that accounts.json does not list for the payee.",
        "OTHER_CURRENCY" => "It states no amount in the payment's currency.",
        "SHARED_TRANSFER" =>
            "It covers several transfers or payments, and the amounts do not agree.",
        "AMBIGUOUS_REFERENCE" => "Its reference can mean several payments.",
        "REVERSAL_SIGN" => "It is a reversal with the sign of the payment itself. If you accept "
            + "it, it counts as money that went back.",
        "POSSIBLE_RETURN" => "It may have sent this payment back.",
        "CONTRADICTORY" => "The bank's file contradicts itself.",
        "NO_REFERENCE" => "It has no payment reference.",
        "DAMAGED_REFERENCE" => "Its payment reference is damaged.",
        "UNKNOWN_REFERENCE" => "Its reference names no payment that you make or receive.",
        "POSSIBLE_DUPLICATE" => "Another file may list the same transfer, which already counts for "
            + "a payment. Accept it only if there were two transfers.",
        _ => "It needs a decision.",
    };

    private static string[] If(bool condition, string line) => condition ? [line] : [];
}
