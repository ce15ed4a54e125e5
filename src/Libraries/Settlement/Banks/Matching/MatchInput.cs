using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Matching;

/// <summary>A payment that this company makes or receives.</summary>
/// <param name="Reference">Its reference.</param>
/// <param name="Payment">The ledger's record.</param>
/// <param name="IsIncoming">Whether this company is the payee.</param>
/// <param name="ClosedOn">The day on which its period closed.</param>
public sealed record OwnPayment(
    PaymentReference Reference, Payment Payment, bool IsIncoming, DateOnly ClosedOn)
{
    public PaymentId Id => new(Reference.Period, Reference.Number);

    public CompanyId Partner => IsIncoming ? Payment.From : Payment.To;

    /// <summary>Whether an eMSP outside the network pays it.</summary>
    public bool IsOutside { get; init; }

    /// <summary>What staff have recorded as settled, if such an eMSP pays it.</summary>
    public SettledByHand ByHand { get; init; }

    /// <summary>The minor units that such an eMSP's credits cover. They are negative if a surplus
    /// of this payment covers its other invoices.</summary>
    public long SetOff { get; init; }

    /// <summary>The partner's name on the ledger.</summary>
    public string? PartnerName { get; init; }

    /// <summary>Whether the payer reported it again after it was found unpaid.</summary>
    public bool IsReportedAgain { get; init; }

    /// <summary>A loss of data after the period closed.</summary>
    public DataLoss Loss { get; init; }

    /// <summary>The hold that follows from what the payee has not paid.</summary>
    public PaymentHold? PayeeHold { get; init; }

    /// <summary>Whether the ledger has a report that was not found to be wrong.</summary>
    public bool IsReported => Payment.ReferenceHash is not null
        && (Payment.State != PaymentState.Overdue || IsReportedAgain);
}

/// <summary>A sum of set-offs and transfers, some of which the journal may have too.</summary>
/// <param name="Amount">The sum in minor units.</param>
/// <param name="Day">The day on which staff recorded it.</param>
public readonly record struct SettledByHand(long Amount, DateOnly Day)
{
    /// <summary>Returns the part that cannot be any of these transfers. A bank can book a transfer
    /// after staff have recorded it, so one of the same amount never counts twice.</summary>
    internal long Beyond(IEnumerable<EntryShare> transfers)
    {
        (long amount, DateOnly day) = (Amount, Day.AddDays(BankJournalLimits.BookingLagDays));
        decimal included = transfers
            .Where(x => x.Amount == amount || (x.Amount < amount && !(x.Entry.Bank.Day > day)))
            .Sum(each => (decimal)each.Amount);
        return (long)Math.Max(0, amount - included);
    }
}

/// <summary>A payment in a payment file or a Pix code that the node has issued.</summary>
/// <param name="Payment">The payment.</param>
/// <param name="File">The file's MsgId, or the Pix code's ID.</param>
/// <param name="Group">The PmtInfId; null for a Pix code.</param>
/// <param name="Amount">The ordered amount in minor units.</param>
/// <param name="ReturnsBefore">The returns that the journal had for the payment then.</param>
/// <param name="Signs">The payment's <see cref="PaymentMatch.Signs"/> then.</param>
public sealed record PaymentOrder(
    PaymentId Payment, string File, string? Group, long Amount, int ReturnsBefore, string Signs);

/// <summary>What the journal remembers about a payment.</summary>
/// <param name="Reported">The outgoing transfers that a report on the ledger has covered.</param>
/// <param name="Dismissed">The <see cref="PaymentMatch.Evidence"/> that a person reviewed.</param>
/// <param name="Released">The <see cref="PaymentMatch.Situation"/> in which a person allowed
/// another transfer.</param>
public sealed record PaymentNotes(
    int Reported = 0, string? Dismissed = null, string? Released = null);

/// <summary>The queries that matching needs. None of them reads the whole journal.</summary>
public interface IJournalReader
{
    /// <summary>Lists the entries that have a decision or pass
    /// <see cref="JournalEntry.IsLinked"/>.</summary>
    IReadOnlyList<JournalEntry> Linked();

    /// <summary>Lists the entries that transferred or instructed an amount, with either sign.
    /// </summary>
    IReadOnlyList<JournalEntry> WithAmount(long amount);

    /// <summary>Lists the entries from or to an account.</summary>
    IReadOnlyList<JournalEntry> WithCounterparty(string account);

    /// <summary>Lists all orders, the oldest first.</summary>
    IReadOnlyList<PaymentOrder> Orders();

    PaymentNotes NotesOf(PaymentId payment);
}

/// <summary>What matching needs to know about the company and the ledger.</summary>
/// <param name="Network">The network's ID.</param>
/// <param name="Company">The company that owns the journal.</param>
/// <param name="Accounts">The known bank accounts.</param>
/// <param name="Open">The company's open payments.</param>
/// <param name="Find">Finds one of the company's payments of any age.</param>
public sealed record MatchInput(
    string Network,
    CompanyId Company,
    PaymentAccounts Accounts,
    ImmutableArray<OwnPayment> Open,
    Func<PaymentId, OwnPayment?> Find)
{
    /// <summary>The other companies that may have issued the document of an adjustment.</summary>
    public ImmutableArray<CompanyId> Sellers { get; init; } = [];

    /// <summary>Whether the company has listed an account with which to compare files.</summary>
    public bool ChecksAccount { get; } =
        Accounts.Accounts.Any(each => each.Company == Company && each.HasAccount);
}
