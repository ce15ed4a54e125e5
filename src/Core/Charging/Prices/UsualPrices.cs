using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// Compares the energy prices of CDRs with the network's published ones. It remembers its results
/// while the tariffs stay the same, and is not thread-safe.
/// </summary>
/// <remarks>Each company counts once, so that none can set the usual price with many tariffs.
/// </remarks>
/// <param name="isCreditor">Whether it judges for the CPO, which must not trust the debtor's
/// tariffs. The debtor trusts the CPO's only if nobody else has a price.</param>
public sealed class UsualPrices(bool isCreditor = false)
{
    /// <summary>Amounts within this factor of the usual cost count as fair.</summary>
    public const int FairFactor = 2;

    private readonly Dictionary<(CompanyId, CompanyId, Digest), long?> _usualMicros = [];
    private object? _tariffs;

    /// <summary>
    /// Returns what a CDR would cost if its energy prices of at least ten times the usual one were
    /// the usual one. Returns null if it has no such price, or if its total is fair anyway.
    /// </summary>
    /// <param name="state">The ledger, which contains the CDR.</param>
    /// <param name="cdr">The CDR.</param>
    /// <param name="listEarlier">Lists the EVSE's earlier tariffs. They count if the network has no
    /// other price in the currency.</param>
    public Money? FindFairTotal(
        LedgerState state, Cdr cdr, Func<IEnumerable<TariffContent>>? listEarlier = null)
    {
        if (!ReferenceEquals(_tariffs, state.TariffHashes))
        {
            _tariffs = state.TariffHashes;
            _usualMicros.Clear();
        }

        if (!_usualMicros.TryGetValue((cdr.Owner, cdr.Home, cdr.Tariff), out long? published))
        {
            TariffId own = state.TariffHashes
                .FirstOrDefault(x => x.Key.Company == cdr.Owner && x.Value == cdr.Tariff).Key;
            Dictionary<CompanyId, long> prices = state.TariffHashes.Where(x => x.Key != own)
                .GroupBy(x => x.Key.Company, x => TariffContent.Find(state, x.Value)!)
                .ToDictionary(x => x.Key, x => MedianOf(x) ?? 0);
            prices.Remove(isCreditor ? cdr.Home : cdr.Owner, out long doubted);
            published = _usualMicros[(cdr.Owner, cdr.Home, cdr.Tariff)] =
                PriceUnits.MedianOf(prices.Values) ?? (doubted > 0 && !isCreditor ? doubted : null);
        }

        published ??= MedianOf((listEarlier?.Invoke() ?? []).Where(x => x.Hash() != cdr.Tariff));
        return published is { } usual && Reprice(state, cdr, usual) is var fair
            && cdr.Total.Amount > fair?.Amount * FairFactor
            ? fair
            : null;

        long? MedianOf(IEnumerable<TariffContent> tariffs) => PriceUnits.MedianOf(
            from tariff in tariffs
            where tariff.Currency == cdr.Total.Currency
            let energy = PriceUnits.Of(tariff).Where(each => each.Type == PriceDimension.Energy)
            select PriceUnits.MedianOf(energy.Select(each => each.Micros)) ?? 0);
    }

    private static Money? Reprice(LedgerState state, Cdr cdr, long usualMicros)
    {
        CdrPrice? price = state.Of(Tables.CdrPrices).GetValueOrDefault(cdr.Session);
        IEnumerable<(bool, long, long)> lines = price?.Lines.Select(
            each => (each.Type == PriceDimension.Energy, each.PriceMicros, each.CostMicros))
            ?? cdr.Lines.Select(
                each => (each.Type == TariffDimension.Energy, each.PriceMicros, each.CostMicros));
        (Int128 billed, Int128 fair) = (0, 0);
        foreach ((bool isEnergy, long micros, long cost) in lines)
        {
            billed += cost;
            fair += isEnergy && micros >= usualMicros * PriceUnits.UnusualFactor
                ? (Int128)cost * usualMicros / micros
                : cost;
        }

        // The lines may lack the tax, and a cap or the CPO may have lowered the total.
        Money sum = CurrencyScale.FromMicros((long)billed, cdr.Total.Currency);
        return fair < billed
            ? sum with { Amount = (long)(Math.Max(sum.Amount, cdr.Total.Amount) * fair / billed) }
            : null;
    }
}
