using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>How the accounts of a company are read.</summary>
internal static class Books
{
    /// <summary>The company's account of a kind, in the amount's currency.</summary>
    public static AccountId Of(CompanyId company, AccountKind kind, Money amount) =>
        new(company, kind, amount.Currency);

    /// <summary>What the account is owed (positive) or owes (negative), in minor units.</summary>
    public static long BalanceOf(
        ImmutableSortedDictionary<AccountId, Account> accounts, AccountId id) =>
        accounts.TryGetValue(id, out Account? account) ? account.Debits - account.Credits : 0;

    /// <summary>Whether the CDR moves money between two companies.</summary>
    public static bool Moves(Cdr cdr) => PeriodRules.ClaimOf(cdr).MovesMoney;

    /// <summary>The kind of account that holds a payment's amount.</summary>
    public static AccountKind KindOf(Payment payment) => payment.State switch
    {
        PaymentState.Confirmed or PaymentState.SetOff => AccountKind.Paid,
        PaymentState.WrittenOff => AccountKind.WrittenOff,
        _ => AccountKind.Settlement,
    };

    /// <summary>Whether amounts in such an account are no longer owed.</summary>
    public static bool IsFinal(AccountKind kind) =>
        kind is AccountKind.Paid or AccountKind.WrittenOff;
}
