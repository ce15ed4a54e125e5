using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>A limit that kept an eMSP's node from signing or accepting an amount.</summary>
/// <param name="Setting">The setting in tomada.json, or the rule, that has the limit.</param>
/// <param name="What">The amount and the limit.</param>
public sealed record LimitBreach(string Setting, string What)
{
    public const string Budget = "sessions.dailyBudget";

    public const string Credit = "creditLimit";

    /// <summary>The reason that the CPO gets.</summary>
    public string Why => Setting == Credit
        ? $"{What} (the CPO has set no credit limit for the eMSP)"
        : $"{What} (the eMSP's {Setting})";

    /// <summary>What the eMSP's staff can do.</summary>
    public string Remedy => Setting == Credit
        ? "pay the debt, or ask the CPO to run 'tomada company set-credit-limit'"
        : $"change {Setting} in tomada.json and restart the node";
}

/// <summary>What an eMSP's node promises by itself in one currency.</summary>
/// <param name="IsAccepted">Whether it pays in the currency at all.</param>
/// <param name="Session">The ceiling of one session.</param>
/// <param name="Kwh">The ceiling of a tariff's price per kWh.</param>
/// <param name="Daily">The most that it signs for one CPO in a day.</param>
/// <param name="StopAtWh">The energy at which a session is stopped.</param>
/// <param name="StopAfter">The duration at which a session is stopped.</param>
public sealed record SpendingLimits(
    bool IsAccepted, Money Session, Money Kwh, Money Daily, long StopAtWh, TimeSpan StopAfter)
{
    /// <summary>
    /// Returns the higher of each limit. A session gets this of the present limits and those at its
    /// start: lowering a limit changes nothing for it, and raising one lets it through. The daily
    /// budget stays, because a CPO could backdate any number of starts.
    /// </summary>
    public SpendingLimits Or(SpendingLimits other) => new(
        IsAccepted || other.IsAccepted, Max(Session, other.Session), Max(Kwh, other.Kwh),
        Daily, Math.Max(StopAtWh, other.StopAtWh),
        StopAfter > other.StopAfter ? StopAfter : other.StopAfter);

    /// <summary>
    /// Checks that one CPO does not use up the network's credit limit, which would lock the eMSP
    /// out at the others. A debt under the CPO's own limit does not count against the network's.
    /// </summary>
    public static LimitBreach? CheckCredit(
        LedgerState state, CompanyId home, CompanyId owner, Currency currency)
    {
        DebtId debt = new(new DebtorId(owner, home), currency);
        if (home == owner || state.Members.Count <= 2)
        {
            return null;
        }

        if (CreditRules.LimitOf(state, debt) is not null)
        {
            return null;
        }

        Money owed = new(CreditRules.OwedIn(state, debt), currency);
        Money limit = new(state.Rules.CreditLimit, currency);
        return owed.Amount > limit.Amount / 5 * 4
            ? new(
                LimitBreach.Credit,
                $"a debt of {owed} is above 80% of the network's credit limit of {limit}")
            : null;
    }

    /// <summary>Checks a tariff's currency and its prices per kWh, as the tariff states them.
    /// </summary>
    public LimitBreach? Check(TariffContent tariff)
    {
        if (!IsAccepted)
        {
            return new("sessions.currencies", $"the currency {tariff.Currency} is not accepted");
        }

        IEnumerable<long> prices = PriceUnits.Of(tariff)
            .Where(each => each.Type == PriceDimension.Energy).Select(each => each.Micros);
        Money price = CurrencyScale.FromMicros(prices.DefaultIfEmpty().Max(), tariff.Currency);
        return price.Amount > Kwh.Amount
            ? new("sessions.kwhPriceMax", $"a price of {price} per kWh is above the limit of {Kwh}")
            : null;
    }

    public LimitBreach? CheckSession(Money cost) => cost.Amount > Session.Amount
        ? new("sessions.costMax", $"a cost of {cost} is above the limit of {Session} per session")
        : null;

    /// <summary>Checks a CDR. A low costMax does not apply to reservations.</summary>
    public LimitBreach? CheckCdr(Money total, bool isReserved)
    {
        SpendingLimits limits =
            isReserved ? Or(new SessionsConfig().LimitsIn(total.Currency)) : this;
        return limits.CheckSession(total);
    }

    /// <summary>Checks the sum that would be signed for one CPO today.</summary>
    public LimitBreach? CheckDay(Money sum) => sum.Amount > Daily.Amount
        ? new(LimitBreach.Budget, $"vouchers for {sum} today are above the budget of {Daily}")
        : null;

    private static Money Max(Money left, Money right) => left.Amount > right.Amount ? left : right;
}
