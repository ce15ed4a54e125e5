using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks;

/// <summary>Compares bank entries with the payments on the ledger.</summary>
public static class BankFindings
{
    /// <summary>What the bank's word means for each payment that it names.</summary>
    public static async Task<ImmutableArray<BankFinding>> FindAsync(
        ControlClient control,
        CompanyId company,
        string network,
        IReadOnlyList<BankEntry> entries,
        CancellationToken stop)
    {
        int open = (await control.MoneyAsync(stop)).GetProperty("period").GetInt32();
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

    /// <summary>What the company says on the ledger then; null: nothing.</summary>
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
            BankWord.ToReport => $"{payment!.Amount} went to {payment.To}",
            BankWord.ToConfirm => $"{payment!.Amount} came from {payment.From}",
            BankWord.NotReported => $"{payment!.Amount} came, and {payment.From} has not reported "
                + "it yet; read the file again when it has",
            BankWord.KnownBefore => $"{payment!.Amount}, as the ledger knows",
            BankWord.TooLittle => $"TOO LITTLE: {found.Booked} of {payment!.Amount}; when the rest "
                + "is booked, give all notifications together",
            BankWord.TooMuch => $"TOO MUCH: {found.Booked} instead of {payment!.Amount}",
            BankWord.Twice => $"TWICE: {found.Booked} in all; {found.Booked - payment!.Amount} are "
                + $"to go back to {payment.From}",
            BankWord.WrittenOff => $"WRITTEN OFF: {found.Booked} was booked for a payment that "
                + "the members wrote off; record it in your own books",
            BankWord.OtherCurrency =>
                $"OTHER CURRENCY: {found.Booked} instead of {payment!.Amount}",
            _ => $"UNKNOWN REFERENCE: {found.Booked}, for no payment between this company and "
                + "another",
        };
    }
}
