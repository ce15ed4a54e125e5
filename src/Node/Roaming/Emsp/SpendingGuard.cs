using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// Knows which limits apply to a session, counts the daily budgets, and reports the limits that
/// were reached as health warnings. Thread-safe.
/// </summary>
/// <param name="ledger">The ledger.</param>
/// <param name="history">The company's settings since each time, the present ones first.</param>
internal sealed class SpendingGuard(
    HandlerLedger ledger, List<(long FromMs, SessionsConfig Config)> history)
{
    private readonly ConcurrentDictionary<(CompanyId, string), (string What, Timestamp At)>
        _breaches = [];

    public SessionsConfig Present => history[0].Config;

    /// <summary>Returns the limits of a session that started at a time.</summary>
    public SpendingLimits LimitsAt(Timestamp start, Currency currency)
    {
        SessionsConfig then =
            history.FirstOrDefault(each => each.FromMs <= start.UnixMs, history[^1]).Config;
        return Present.LimitsIn(currency).Or(then.LimitsIn(currency));
    }

    /// <summary>Returns what was signed for a CPO today, or null for the company itself.</summary>
    public long? SignedToday(SessionRows rows, CompanyId owner, Currency currency) =>
        owner == ledger.Self ? null : rows.Terms.SignedOn(ledger.Now(), owner, currency);

    /// <inheritdoc cref="SpendingLimits.CheckCredit"/>
    public LimitBreach? CheckCredit(CompanyId owner, Currency currency) =>
        SpendingLimits.CheckCredit(ledger.State(), ledger.Self, owner, currency);

    /// <summary>Counts a signed cap against the budget, less the cap that it replaces.</summary>
    public void Count(SessionRows rows, Voucher voucher, Money? replaced)
    {
        long more = voucher.Cap.Amount
            - (replaced?.Currency == voucher.Cap.Currency ? replaced.Value.Amount : 0);
        if (more > 0 && voucher.Owner != ledger.Self)
        {
            rows.Terms.AddSigned(ledger.Now(), voucher.Owner, voucher.Cap with { Amount = more });
        }
    }

    /// <summary>Returns why the node must not accept a CDR by itself, or null.</summary>
    public string? WhyNotAccept(Cdr cdr)
    {
        LimitBreach? breach = LimitsAt(cdr.Period.From, cdr.Total.Currency)
            .CheckCdr(cdr.Total, isReserved: cdr.Voucher is null);
        if (breach is not null)
        {
            Report(cdr.Owner, breach, $"CDR {cdr.Session} is not accepted");
        }

        return breach?.Why;
    }

    /// <summary>Returns whether the company has set a limit for a kWh that a CDR's tariff meets.
    /// </summary>
    public bool AllowsPriceOf(LedgerState state, Cdr cdr) =>
        (Present.KwhPriceMax ?? []).Any(each => each.Currency == cdr.Total.Currency)
        && TariffContent.Find(state, cdr.Tariff) is { } tariff
        && Present.LimitsIn(tariff.Currency).Check(tariff) is null;

    /// <summary>Raises a health warning.</summary>
    /// <param name="owner">The CPO.</param>
    /// <param name="breach">The limit.</param>
    /// <param name="result">What happened to the session.</param>
    public void Report(CompanyId owner, LimitBreach breach, string result) =>
        _breaches[(owner, breach.Setting)] =
            ($"{result}: {breach.What}. To allow it, {breach.Remedy}", ledger.Now());

    public IEnumerable<HealthFinding> CheckHealth()
    {
        Timestamp now = ledger.Now();
        foreach (((CompanyId owner, _), (string what, Timestamp at)) in _breaches)
        {
            if (now.Since(at) < EmspLimits.BreachShownFor)
            {
                yield return new HealthFinding(
                    HealthCodes.SpendingLimit, owner.ToString(), $"At {owner}, {what}.");
            }
        }
    }
}
