using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Handlers;

/// <summary>Estimates what one driver pays at the published tariffs. It is not thread-safe.
/// </summary>
/// <param name="state">The ledger.</param>
/// <param name="plan">The driver's retail plan; null for list prices.</param>
internal sealed class Estimates(LedgerState state, RetailPlan? plan)
{
    // The planner asks for the same EVSE hundreds of times.
    private readonly Dictionary<(EvseId, TariffId?), RetailTariff> _known = [];
    private readonly Dictionary<(Digest, string, TimeWindow), List<TimeWindow>> _gaps = [];

    /// <summary>Prices energy that is charged evenly; null if the plan excludes the EVSE.</summary>
    public Money? At(EvseId evse, TimeWindow charging, long energyWh, TariffId? connector = null)
    {
        if (RetailAt(evse, connector) is not { } retail)
        {
            return TariffBook.Estimate(state, evse, charging, energyWh, connector);
        }

        string timeZone = state.Locations[state.Evses[evse].Published.Location].TimeZone;
        return retail.IsAllowed ? retail.Estimate(timeZone, charging, energyWh) : null;
    }

    /// <summary>Lists the times that can be reserved, but for which a connector has no price.
    /// </summary>
    public IEnumerable<TimeWindow> ListUnpriced(EvseId evse, Timestamp now)
    {
        TimeWindow ahead = new(now, new Timestamp(now.UnixMs + state.Rules.HorizonMs));
        string zone = EvseTerms.Find(state, evse)!.TimeZone;
        return Offer.At(state, evse).Select(each => each.Tariff).Distinct().SelectMany(tariff =>
            _gaps.GetValueOrDefault((tariff, zone, ahead))
            ?? (_gaps[(tariff, zone, ahead)] = state.ListPriceGaps(evse, tariff, ahead)));
    }

    /// <summary>Applies the plan to an EVSE's or a connector's tariff; null without a plan.
    /// </summary>
    public RetailTariff? RetailAt(EvseId evse, TariffId? connector = null)
    {
        if (plan is not null && !_known.ContainsKey((evse, connector)))
        {
            Digest tariff = state.TariffHashes[connector ?? state.Evses[evse].Published.Tariff];
            _known[(evse, connector)] = plan.At(state, evse, tariff);
        }

        return _known.GetValueOrDefault((evse, connector));
    }
}
