namespace Tomada.Ledger;

/// <summary>Limits of clearing that apply from edition 3 on.</summary>
public static class ClearingLimits
{
    /// <summary>
    /// Maximum debt of one company to another, in minor units. Above it, reservations between them
    /// are rejected. It also limits a company's holds at its own EVSEs. A CDR costs at most eleven
    /// times its price cap, so no amount can overflow.
    /// </summary>
    public const long DebtMax = 1_000_000_000_000;

    /// <summary>
    /// Sum of all postings to a company's suspense and clearing accounts in one currency, in minor
    /// units, above which its reservations with other companies are rejected. Accounts only grow,
    /// and this leaves room to finish everything that is open.
    /// </summary>
    public const long TurnoverMax = 100_000_000_000_000_000;

    /// <summary>
    /// Maximum number of penalties, credits and CDRs without a period that one block nets. Later
    /// blocks continue.
    /// </summary>
    public const int NettingStepMax = 250;

    /// <summary>
    /// Waiting records of each kind that one netting step reads. Records behind this many
    /// ineligible ones wait for the next period.
    /// </summary>
    public const int NettingScanMax = 1_000;

    /// <summary>
    /// Maximum number of sums (by debtor, creditor and currency) that are netted at a period's
    /// cut-off. CDRs that move no money can use half of them. Other CDRs are netted in later steps.
    /// </summary>
    public const int DueSumsMax = 2_800;

    /// <summary><see cref="DueSumsMax"/> on edition 3.</summary>
    public const int EarlierDueSumsMax = 2_000;

    /// <summary>
    /// Currencies in which one company's CDRs reserve a position in the open period. Its CDRs in
    /// further currencies get the positions that are left at the cut-off.
    /// </summary>
    public const int DueCurrenciesMax = 16;

    /// <summary>Maximum number of CDRs without their own deadline that one block accepts.</summary>
    public const int UndatedStepMax = 64;

    /// <summary>
    /// Periods that can be closed within <see cref="ManualClosingsMs"/>, or within the payment time
    /// if that is shorter. It applies when the rules set a payment time but no period length.
    /// </summary>
    public const int ManualClosingsMax = 10;

    /// <summary>
    /// Unpaid periods of one member at which no other can close a period by hand. It applies when
    /// periods close only with the month.
    /// </summary>
    public const int ManualUnpaidPeriodsMax = UnpaidPeriodsMax - 2;

    /// <summary>The interval in which manual closings of periods are counted.</summary>
    public const long ManualClosingsMs = 24L * 60 * 60 * 1_000;

    /// <summary>
    /// Open disputes of one debtor with one creditor up to which the CDR is credited if the
    /// creditor does not respond. With more open disputes, the other members vote instead.
    /// </summary>
    public const int DisputesByDefaultMax = 20;

    /// <summary>
    /// Number of periods that have netted changes of one charge, from which on a further credit or
    /// dispute of it is rejected.
    /// </summary>
    public const int NettedChangesMax = 6;

    /// <summary>
    /// Maximum number of unpaid debts that one period sets off. The largest go first. Half as many
    /// more are set off at its payment deadline.
    /// </summary>
    public const int SetOffsMax = 8;

    /// <summary>Steps of work after which a search for overdue payments reads no more periods.
    /// </summary>
    public const int SetOffSearchStepsMax = 8_000;

    /// <summary>
    /// Unpaid periods of one debtor that a credit check reads. With more, all that it owes
    /// counts against each creditor's limit.
    /// </summary>
    public const int UnpaidPeriodsMax = 32;

    /// <summary>
    /// Most positions of a period in which former and overdue members are settled directly, and
    /// most direct payments. Beyond it they are netted, and a loss is shared afterwards.
    /// </summary>
    public const int DirectPositionsMax = 200;
}
