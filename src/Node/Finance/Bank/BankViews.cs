using System.Globalization;
using Tomada.Api.Control;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;
using Tomada.Settlement.Banks.Reading;
using Tomada.Settlement.Banks.Writing;

namespace Tomada.Node.Bank;

/// <summary>Converts the results of matching to the records of the control API.</summary>
internal static class BankViews
{
    public const string DayFormat = "yyyy-MM-dd";

    public static BankPaymentAnswer Of(PaymentMatch match, PaymentAccounts accounts)
    {
        OwnPayment own = match.Own;
        Money? toPay = match is { IsOwed: true, Hold: null } ? match.Remainder : null;
        bool offersPix = match.Hold == PaymentHold.InPixCode
            || (toPay is { } due && PixCode.ObstacleTo(accounts.FindPix(own.Partner), due) is null);
        return new BankPaymentAnswer(
            own.Reference.ToString(),
            own.Reference.Short,
            own.Id.Period,
            own.Payment,
            own.IsIncoming,
            NameOf(match.Result),
            match.Booked,
            NameOf(match.Step),
            match.NeedsReview,
            match.IsCountUncertain,
            [.. match.Shares.Select(each => Of(each.Entry, each.Problem, own.Reference.Network))],
            toPay,
            match.Hold is { } hold ? NameOf(hold) : null,
            match.Orders.LastOrDefault(each => each.Group is not null)?.File,
            offersPix,
            own.Reference.IsRebate,
            own.IsOutside,
            own.IsOutside ? match.Expected : null);
    }

    public static BankEntryAnswer Of(UnmatchedEntry unmatched, string network) =>
        Of(unmatched.Entry, unmatched.Problem, network) with
        {
            Suggestions =
            [
                .. unmatched.Suggestions.Select(each => new BankSuggestionAnswer(
                    [.. each.Payments.Select(payment => payment.Reference.ToString())],
                    [.. each.Reasons.Select(NameOf)])),
            ],
        };

    public static BankEntryAnswer Of(JournalEntry entry, EntryProblem? problem, string network)
    {
        BankEntry bank = entry.Bank;
        return new BankEntryAnswer(
            entry.Id,
            bank.Day is { } day ? Day(day) : null,
            bank.Amount,
            Line(bank.Account),
            Line(bank.CounterpartyName, bank.CounterpartyAccount),
            Line([bank.EndToEndId, .. bank.Texts]) ?? Line(bank.MessageId) ?? "",
            bank.IsPending,
            bank.IsReversal,
            Line(bank.ReturnReason, bank.Doubt),
            problem is { } known ? NameOf(known) : null,
            [],
            entry.Assigned
                ?.Select(each => PaymentReference.Of(network, each.Period, each.Number).ToString())
                .ToArray());
    }

    public static string Day(DateOnly day) => day.ToString(DayFormat, CultureInfo.InvariantCulture);

    /// <summary>Joins a bank's texts into one short line that is safe for a terminal.</summary>
    public static string? Line(params string?[] texts)
    {
        string line = string.Concat(string.Join(", ", texts.OfType<string>().Distinct())
            .EnumerateRunes()
            .Take(BankJournalLimits.ShownTextMax)
            .Select(each => System.Text.Rune.GetUnicodeCategory(each)
                is UnicodeCategory.Control or UnicodeCategory.Format ? " " : each.ToString()));
        return line.Length == 0 ? null : line;
    }

    private static string NameOf<T>(T value)
        where T : struct, Enum => EnumNames.UpperSnake(value.ToString());
}
