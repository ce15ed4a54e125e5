using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// Fits credit limits to currencies. The network's limit is one number of minor units, so it can
/// fit only currencies of about the same value.
/// </summary>
public static class CreditDefaults
{
    private const long LimitEuros = 1_000_000;

    /// <summary>The network's limit no longer fits when it is this many times off.</summary>
    private const long MisfitFactor = 100;

    /// <summary>Returns the default limit in minor units.</summary>
    public static long In(Currency currency) => CurrencyScale.Like(LimitEuros, currency).Amount;

    /// <summary>
    /// Returns whether a node may set limits by itself. It must not override a vote, or raise the
    /// risk of a network that an earlier release created, whose genesis has no report time.
    /// </summary>
    public static bool AreAutomatic(LedgerState state) =>
        state.Genesis.Draft.Rules is { ReportMs: not null } first
        && first.CreditLimit == state.Rules.CreditLimit;

    /// <summary>Returns a CPO's own limit, or null if it cannot improve on the network's.</summary>
    public static long? FindOwnLimit(long networkLimit, Currency currency)
    {
        long fitting = In(currency);
        long possible = Math.Min(fitting, LedgerLimits.CreditorLimitMax);
        bool isTooLow = networkLimit <= fitting / MisfitFactor && networkLimit < possible;
        bool isTooHigh = networkLimit / MisfitFactor >= fitting;
        return isTooLow || isTooHigh ? possible : null;
    }

    /// <summary>Lists the limits that a CPO's tariffs need, whether or not it has any.</summary>
    public static IEnumerable<SetCreditLimit> List(LedgerState state, CompanyId cpo) =>
        !AreAutomatic(state) || !state.Members.ContainsKey(cpo) ? [] :
        from currency in state.TariffHashes.Where(each => each.Key.Company == cpo)
            .Select(each => TariffBook.CurrencyOf(state, each.Value)).OfType<Currency>().Distinct()
        let limit = FindOwnLimit(state.Rules.CreditLimit, currency)
        where limit is not null
        from debtor in state.Members.Keys
        where debtor != cpo
        select new SetCreditLimit(debtor, currency, limit);
}
