using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>The most that the company pays for the sessions of its drivers.</summary>
/// <param name="EnergyMaxWh">The energy at which a session is stopped, in Wh. Default: 950,000.
/// </param>
/// <param name="HoursMax">The duration at which a session is stopped, in hours. Default: 72.
/// </param>
/// <param name="CostMax">The highest price of an ad hoc session, with one amount for each currency.
/// Default: 10,000 EUR, and the same order of magnitude in other currencies.</param>
/// <param name="KwhPriceMax">The highest price of a kWh in the tariff of an ad hoc session, with
/// one amount for each currency. Default: 100 EUR, and the same order of magnitude in other
/// currencies.</param>
/// <param name="DailyBudget">The most that the node signs in vouchers for one CPO in one UTC day,
/// with one amount for each currency. Default: 10,000,000 EUR, and the same order of magnitude in
/// other currencies.</param>
/// <param name="Currencies">The currencies in which the company pays for ad hoc sessions. Default:
/// all that a tariff can have.</param>
/// <param name="OfflineBudget">The most that one CPO can bill under standing vouchers within about
/// the network's report time, with one amount for each currency. Default: 100,000 EUR and the same
/// order of magnitude in other currencies, but at most dailyBudget and a tenth of the network's
/// credit limit.</param>
/// <param name="AtOnceMax">The most running sessions of one card at all CPOs together. It limits
/// the use of a copied card, but a session whose end is not reported counts for a day. Default: no
/// such limit.</param>
public sealed record SessionsConfig(
    long? EnergyMaxWh = null, int? HoursMax = null, ImmutableArray<Money>? CostMax = null,
    ImmutableArray<Money>? KwhPriceMax = null, ImmutableArray<Money>? DailyBudget = null,
    ImmutableArray<Currency>? Currencies = null, ImmutableArray<Money>? OfflineBudget = null,
    int? AtOnceMax = null)
{
    private static readonly Codec<ImmutableArray<Money>> s_amounts =
        Codecs.List(Money.Codec, 1, LedgerLimits.LimitCurrenciesMax);

    public static Codec<SessionsConfig> Codec { get; } = RecordCodec<SessionsConfig>.Part()
        .OptionalValue(
            1, "energyMaxWh", x => x.EnergyMaxWh, Codecs.Long(1_000, LedgerLimits.EnergyWhMax))
        .OptionalValue(2, "hoursMax", x => x.HoursMax, Codecs.Int(1, 480))
        .OptionalValue(3, "costMax", x => x.CostMax, s_amounts)
        .OptionalValue(4, "kwhPriceMax", x => x.KwhPriceMax, s_amounts)
        .OptionalValue(5, "dailyBudget", x => x.DailyBudget, s_amounts)
        .OptionalValue(
            6, "currencies", x => x.Currencies,
            Codecs.List(Currency.Codec, 1, TariffCurrencies.All.Count))
        .OptionalValue(7, "offlineBudget", x => x.OfflineBudget, s_amounts)
        .OptionalValue(8, "atOnceMax", x => x.AtOnceMax, Codecs.Int(1, 1_000))
        .Convert(RequirePositive, x => x);

    // The default leaves room for the energy that flows until the stop, within the ledger's limit.
    public long StopAtWh => EnergyMaxWh ?? 950_000;

    public TimeSpan StopAfter => TimeSpan.FromHours(HoursMax ?? 72);

    /// <summary>Returns the limits in one currency, with their defaults.</summary>
    public SpendingLimits LimitsIn(Currency currency)
    {
        Money session = Pick(CostMax, ChargingLimits.SessionCeilingEuros);
        return new SpendingLimits(
            Currencies?.Contains(currency) ?? TariffCurrencies.All.Contains(currency),
            session with { Amount = Math.Min(session.Amount, VoucherLimits.CapMax) },
            Pick(KwhPriceMax, ChargingLimits.KwhCeilingEuros),
            Pick(DailyBudget, ChargingLimits.DailyBudgetEuros),
            StopAtWh,
            StopAfter);

        Money Pick(ImmutableArray<Money>? set, long euros) => (set ?? [])
            .Where(each => each.Currency == currency)
            .DefaultIfEmpty(CurrencyScale.Like(euros, currency))
            .MinBy(each => each.Amount);
    }

    /// <summary>Returns the terms of a standing voucher: its cap per session and its total.
    /// </summary>
    public (Money SessionCap, Money Total) OfflineLimitsIn(Currency currency, Rules rules)
    {
        SpendingLimits limits = LimitsIn(currency);
        long usual = Math.Min(
            CurrencyScale.Like(ChargingLimits.OfflineBudgetEuros, currency).Amount,
            rules.CreditLimit / 10);
        long total = (OfflineBudget ?? []).Where(each => each.Currency == currency)
            .Select(each => each.Amount).DefaultIfEmpty(Math.Min(usual, limits.Daily.Amount)).Min();
        long cap = Math.Min(
            Math.Min(limits.Session.Amount, total),
            CurrencyScale.Like(ChargingLimits.StandingSessionEuros, currency).Amount);
        return (new Money(cap, currency), new Money(total, currency));
    }

    private static SessionsConfig RequirePositive(SessionsConfig config)
    {
        Require(config.CostMax, "costMax");
        Require(config.KwhPriceMax, "kwhPriceMax");
        Require(config.DailyBudget, "dailyBudget");
        Require(config.OfflineBudget, "offlineBudget");
        return config;

        static void Require(ImmutableArray<Money>? amounts, string name)
        {
            if ((amounts ?? []).Any(each => each.Amount <= 0))
            {
                throw new FormatException($"needs amounts above 0 in {name}.");
            }
        }
    }
}
