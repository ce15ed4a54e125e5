using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks;

/// <summary>Compares bank entries with the payments on the ledger.</summary>
public static class BankFindings
{
    /// <summary>Matches the bank's entries with the payments that they name.</summary>
    public static async Task<ImmutableArray<BankFinding>> FindAsync(
        ControlClient control,
        CompanyId company,
        string network,
        IReadOnlyList<BankEntry> entries,
        CancellationToken stop)
    {
        int open = (await control.MoneyAsync(stop)).Period;
        Dictionary<int, Period> periods = [];
        foreach (int number in entries.Where(IsOurs)
            .Select(each => each.Reference!.Period).Distinct().Where(each => each < open))
        {
            periods[number] = await control.PeriodAsync(number, stop);
        }

        return PaymentMatching.Of(company, entries.Where(IsOurs), reference =>
            periods.GetValueOrDefault(reference.Period)?.Payments
                .FirstOrDefault(each => each.Number == reference.Number));

        // A company may be in several networks, and have one bank.
        bool IsOurs(BankEntry entry) =>
            entry.Reference?.Network == network[..PaymentReference.NetworkDigits];
    }

    /// <summary>Returns the transaction to submit for a finding, if any.</summary>
    public static Body? BodyOf(BankFinding found) => found.Word switch
    {
        BankWord.ToReport => new ReportPayment(
            found.Reference.Period, found.Reference.Number, found.Reference.Hash),
        BankWord.ToConfirm => new ConfirmPayment(
            found.Reference.Period, found.Reference.Number, found.Reference.Hash),
        _ => null,
    };

    public static string Words(BankFinding found)
    {
        Payment? payment = found.Payment;
        return $"{found.Reference}: " + found.Word switch
        {
            BankWord.ToReport => $"paid {payment!.Amount} to {payment.To}",
            BankWord.ToConfirm => $"received {payment!.Amount} from {payment.From}",
            BankWord.NotReported => $"received {payment!.Amount}, but {payment.From} has not "
                + "reported it yet; read this file again after it has",
            BankWord.KnownBefore => $"{payment!.Amount}, already recorded on the ledger",
            BankWord.TooLittle => $"UNDERPAID: {found.Booked} of {payment!.Amount}; when the rest "
                + "is booked, read all notifications together",
            BankWord.TooMuch => $"OVERPAID: {found.Booked} instead of {payment!.Amount}; the "
                + $"difference must be refunded to {payment.From}",
            BankWord.Twice => $"PAID TWICE: {found.Booked} in total; "
                + $"{found.Booked - payment!.Amount} are to go back to {payment.From}",
            BankWord.WrittenOff => $"WRITTEN OFF: {found.Booked} was booked for a payment that "
                + "the members wrote off; record it in your own books",
            BankWord.OtherCurrency => $"WRONG CURRENCY: {found.Booked} instead of "
                + $"{payment!.Amount}; check the transfer with your bank",
            _ => $"UNKNOWN REFERENCE: {found.Booked} matches none of your payments; compare the "
                + "reference with 'tomada company payments'",
        };
    }
}
