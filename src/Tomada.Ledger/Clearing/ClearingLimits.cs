namespace Tomada.Ledger;

/// <summary>The limits of clearing that apply from edition 3 on.</summary>
public static class ClearingLimits
{
    /// <summary>
    /// Most that one company may owe another before reservations between them are rejected, and
    /// most that it may hold at its own EVSEs, in minor units. A CDR costs at most eleven times
    /// its price cap, so every amount stays within the range of money.
    /// </summary>
    public const long DebtMax = 1_000_000_000_000;

    /// <summary>
    /// Sum of all postings to a company's suspense and clearing accounts in one currency, in minor
    /// units, above which its reservations with other companies are rejected. Accounts only grow,
    /// and this leaves room to finish everything that is open.
    /// </summary>
    public const long TurnoverMax = 100_000_000_000_000_000;

    /// <summary>Most penalties, credits and CDRs without a period that one block nets.</summary>
    public const int NettingStepMax = 250;

    /// <summary>
    /// Most waiting records of each kind that one netting step reads. Records behind so many that
    /// do not qualify wait for the next period.
    /// </summary>
    public const int NettingScanMax = 1_000;

    /// <summary>
    /// Most sums by debtor, creditor and currency that a cut-off nets at once. CDRs that move no
    /// money may use half of them. Other CDRs are netted in the steps after the cut-off.
    /// </summary>
    public const int DueSumsMax = 2_000;

    /// <summary>
    /// Currencies in which one company's CDRs reserve a position in the open period. Its CDRs in
    /// further currencies get the positions that are left at the cut-off.
    /// </summary>
    public const int DueCurrenciesMax = 16;

    /// <summary>Most CDRs without a deadline of their own that one block accepts.</summary>
    public const int UndatedStepMax = 64;

    /// <summary>
    /// Where the rules set a payment time but no period length: most periods that can be closed
    /// within <see cref="ManualClosingsMs"/>, or within the payment time if that is shorter.
    /// </summary>
    public const int ManualClosingsMax = 10;

    /// <summary>The time in which manual closings are counted, in ms: a day.</summary>
    public const long ManualClosingsMs = 24L * 60 * 60 * 1_000;

    /// <summary>
    /// Open disputes of one debtor with one creditor up to which a missing response credits the
    /// charge. With more of them, the other members vote instead.
    /// </summary>
    public const int DisputesByDefaultMax = 20;
}
