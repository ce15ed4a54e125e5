using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Plans;

/// <summary>
/// Predicts whether an eMSP would pay for a whole ad hoc session, and the CPO would give it the
/// credit. Without a reservation, the driver learns that only at the stop. It is not thread-safe.
/// </summary>
internal sealed class AdHocPayment(
    LedgerState state, Timestamp now, CompanyId emsp, SessionsConfig config)
{
    // The planner asks for the same EVSE hundreds of times.
    private readonly Dictionary<(EvseId, Currency), Money?> _firstCaps = [];

    private ILookup<(LocationId, PublicKey?), PutEvse> Stations => field ??= state.Evses.Values
        .Where(each => !each.IsWithdrawn)
        .Select(each => each.Published)
        .ToLookup(each => (each.Location, each.StationKey));

    public bool Covers(EvseId evse, TariffId? connector, TimeWindow charging, long energyWh)
    {
        Money cost = TariffBook.Estimate(state, evse, charging, energyWh, connector);
        SpendingLimits limits = config.LimitsIn(cost.Currency);
        if (energyWh > limits.StopAtWh || charging.Until.Since(charging.From) > limits.StopAfter)
        {
            return false;
        }

        if (limits.CheckSession(cost) is not null)
        {
            return false;
        }

        if (!_firstCaps.TryGetValue((evse, cost.Currency), out Money? first))
        {
            first = _firstCaps[(evse, cost.Currency)] = FindFirstCap(evse, limits);
        }

        // The credit must cover the last cap, which runs ahead of the cost.
        return first is { } ahead && Vouchers.CheckCredit(
            state, emsp, evse.Company,
            cost with { Amount = cost.Amount + Math.Max(ahead.Amount, cost.Amount / 4) }) is null;
    }

    /// <summary>A card is authorized for a whole station, so all of its tariffs count.</summary>
    private Money? FindFirstCap(EvseId evse, SpendingLimits limits)
    {
        PutEvse own = state.Evses[evse].Published;
        PutEvse[] station = [own, .. Stations[(own.Location, own.StationKey)]];
        Currency currency = limits.Session.Currency;
        TariffContent[] tariffs =
        [
            .. station.SelectMany(TariffHistory.TariffsOf).Distinct()
                .Select(id => TariffHistory.FindCurrent(state, id)).OfType<TariffContent>()
                .Where(each => each.Currency == currency),
        ];
        CapPolicy policy =
            new(tariffs, station.Max(EnergyCheck.PowerOf), limits, state.Clock.Factor)
            {
                NoCredit = SpendingLimits.CheckCredit(state, emsp, evse.Company, currency),
            };
        (Money cap, LimitBreach? breach) =
            policy.First(now, state.Locations[own.Location].TimeZone);
        return breach is null ? cap : null;
    }
}
