namespace Tomada.Charging;

/// <summary>Limits of retail plans and roaming agreements.</summary>
public static class PriceLimits
{
    /// <summary>Price rules in one plan or agreement. A longer list is rejected.</summary>
    public const int RulesMax = 200;

    /// <summary>The highest share of the list amount in a price rule: ten times.</summary>
    public const int BasisPointsMax = 10 * PriceRule.Whole;

    /// <summary>The highest price in a price rule, in millionths of a currency's unit.</summary>
    public const long PriceMicrosMax = 1_000_000_000_000;

    /// <summary>The retail plans of one company. A further one is rejected.</summary>
    public const int PlansMax = 100;

    /// <summary>The longest name of a retail plan, in bytes of UTF-8.</summary>
    public const int PlanNameBytesMax = 100;

    /// <summary>The changes that are kept of one plan, and of one driver's choice of plan. A
    /// session that began offline before all of them costs the list price.</summary>
    public const int PlanChangesKeptMax = 1_000;

    /// <summary>The agreements that one company can propose to one partner.</summary>
    public const int AgreementsMax = 200;

    /// <summary>The longest notice period and time to pay of an agreement, in days.</summary>
    public const int DaysMax = 366;

    /// <summary>The longest reason of an agreement, in bytes of UTF-8.</summary>
    public const int ReasonBytesMax = 2_000;

    /// <summary>The credits that one company can give to one partner for charges that have left
    /// the ledger. A further one is rejected.</summary>
    public const int CreditsMax = 5_000;

    /// <summary>The days within which the refund of such a credit is paid.</summary>
    public const int CreditPaymentDays = 30;

    /// <summary>Combinations of currency and tax rate in one rebate.</summary>
    public const int RebateSumsMax = 1_000;

    /// <summary>
    /// The size of everything that one company has signed for one partner. It is enough for
    /// centuries of monthly rebates. Further records are rejected.
    /// </summary>
    public const int SignedBytesMax = 4 * 1024 * 1024;
}
