using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>The most that the company pays for one session of one of its drivers.</summary>
/// <param name="EnergyMaxWh">The energy at which a session is stopped, in Wh. Default: 500,000.
/// </param>
/// <param name="HoursMax">The duration at which a session is stopped, in hours. Default: 72.
/// </param>
/// <param name="CostMax">The highest price of an ad hoc session, with one amount for each currency.
/// Default: only the energy and the duration limit the price.</param>
public sealed record SessionsConfig(
    long? EnergyMaxWh = null, int? HoursMax = null, ImmutableArray<Money>? CostMax = null)
{
    public static Codec<SessionsConfig> Codec { get; } = RecordCodec<SessionsConfig>.Part()
        .OptionalValue(
            1, "energyMaxWh", x => x.EnergyMaxWh, Codecs.Long(1_000, LedgerLimits.EnergyWhMax))
        .OptionalValue(2, "hoursMax", x => x.HoursMax, Codecs.Int(1, 480))
        .OptionalValue(
            3, "costMax", x => x.CostMax,
            Codecs.List(Money.Codec, 1, LedgerLimits.LimitCurrenciesMax))
        .Convert(RequirePositive, x => x);

    public long StopAtWh => EnergyMaxWh ?? 500_000;

    public TimeSpan StopAfter => TimeSpan.FromHours(HoursMax ?? 72);

    /// <summary>Returns the highest price in a currency, in minor units.</summary>
    public long CostMaxIn(Currency currency) => (CostMax ?? [])
        .Where(each => each.Currency == currency)
        .Select(each => each.Amount)
        .Append(VoucherLimits.CapMax)
        .Min();

    private static SessionsConfig RequirePositive(SessionsConfig config) =>
        (config.CostMax ?? []).All(each => each.Amount > 0)
            ? config
            : throw new FormatException("needs amounts above 0 in costMax.");
}
