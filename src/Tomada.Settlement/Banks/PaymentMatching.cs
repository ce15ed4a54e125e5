using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks;

/// <summary>What a bank's word means for a payment.</summary>
public enum BankWord
{
    /// <summary>All of it went, and the ledger does not know: this company reports it.</summary>
    ToReport = 1,

    /// <summary>All of it came, as its payer reported: this company confirms it.</summary>
    ToConfirm = 2,

    /// <summary>All of it came before its payer has reported it; to be confirmed then.</summary>
    NotReported = 3,

    /// <summary>The ledger has this company's word already.</summary>
    KnownBefore = 4,

    /// <summary>A part is still missing.</summary>
    TooLittle = 5,

    /// <summary>More than was owed.</summary>
    TooMuch = 6,

    /// <summary>The whole amount more than once.</summary>
    Twice = 7,

    /// <summary>In a currency that was not owed.</summary>
    OtherCurrency = 8,

    /// <summary>It names a payment that this company neither makes nor gets.</summary>
    UnknownReference = 9,

    /// <summary>Money moved for a payment that the ledger has written off.</summary>
    WrittenOff = 10,
}

/// <summary>One finding.</summary>
/// <param name="Word">What it is.</param>
/// <param name="Reference">The payment that was named.</param>
/// <param name="Booked">What the bank booked for it.</param>
/// <param name="Payment">As the ledger has it; null for an unknown one.</param>
public sealed record BankFinding(
    BankWord Word, PaymentReference Reference, Money Booked, Payment? Payment)
{
    /// <summary>Whether a person has to look at it.</summary>
    public bool NeedsCare => Word >= BankWord.TooLittle;
}

/// <summary>Compares what banks booked with the payments of the ledger.</summary>
internal static class PaymentMatching
{
    /// <summary>Finds what each payment came to, over all notifications together.</summary>
    /// <param name="company">Whose bank it is.</param>
    /// <param name="entries">What was booked; those that name no payment are left out.</param>
    /// <param name="find">The payment of a reference; null when there is none.</param>
    public static ImmutableArray<BankFinding> Of(
        CompanyId company, IEnumerable<BankEntry> entries, Func<PaymentReference, Payment?> find)
    {
        ImmutableArray<BankFinding>.Builder found = ImmutableArray.CreateBuilder<BankFinding>();
        foreach (var group in entries.Where(each => each.Reference is not null)
            .GroupBy(each => (Reference: each.Reference!, each.IsCredit)))
        {
            PaymentReference reference = group.Key.Reference;
            Payment? payment = find(reference);
            CompanyId? expected = group.Key.IsCredit ? payment?.To : payment?.From;
            if (payment is null || expected != company)
            {
                found.AddRange(group.Select(each => new BankFinding(
                    BankWord.UnknownReference, reference, each.Amount, null)));
                continue;
            }

            Currency currency = payment.Amount.Currency;
            found.AddRange(group.Where(each => each.Amount.Currency != currency).Select(each =>
                new BankFinding(BankWord.OtherCurrency, reference, each.Amount, payment)));
            Money[] booked =
                [.. group.Select(each => each.Amount).Where(each => each.Currency == currency)];
            if (booked.Length > 0)
            {
                found.AddRange(Judge(reference, payment, group.Key.IsCredit, booked));
            }
        }

        return found.ToImmutable();
    }

    private static IEnumerable<BankFinding> Judge(
        PaymentReference reference, Payment payment, bool isCredit, Money[] booked)
    {
        // A file may say what no company ever paid; the ledger's largest amount says enough.
        Money sum = payment.Amount with
        {
            Amount = (long)Int128.Clamp(
                booked.Aggregate(Int128.Zero, (all, each) => all + each.Amount),
                -Money.AmountMax,
                Money.AmountMax),
        };
        if (sum.Amount < payment.Amount.Amount)
        {
            return [new BankFinding(BankWord.TooLittle, reference, sum, payment)];
        }

        BankFinding whole = new(
            payment switch
            {
                { State: PaymentState.Confirmed } => BankWord.KnownBefore,
                { State: PaymentState.WrittenOff } => BankWord.WrittenOff,
                // Other payments stand for it, so this money went astray.
                { State: PaymentState.Returned } => BankWord.UnknownReference,
                { ReferenceHash: null } =>
                    isCredit ? BankWord.NotReported : BankWord.ToReport,
                _ => isCredit ? BankWord.ToConfirm : BankWord.KnownBefore,
            },
            reference,
            sum,
            payment);
        return sum == payment.Amount ? [whole] :
        [
            whole,
            whole with
            {
                Word = booked.Count(each => each == payment.Amount) > 1
                    ? BankWord.Twice
                    : BankWord.TooMuch,
            },
        ];
    }
}
