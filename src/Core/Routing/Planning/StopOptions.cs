using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// Plugs of one site that serve the car of a query alike, so that the first free one is the best.
/// </summary>
/// <param name="Site">The site.</param>
/// <param name="Evses">The EVSEs, in the site's order.</param>
/// <param name="Tariff">What each of them is priced by.</param>
/// <param name="Connector">The plug that each of them has.</param>
/// <param name="Curve">What it gives the car.</param>
/// <param name="Outlook">What is known of all of them.</param>
/// <param name="IsLocked">Whether they reject other drivers during a reservation.</param>
/// <param name="IsReservable">Whether they accept new reservations.</param>
/// <param name="IsPreferred">Whether the driver likes their owner, or has no favourites.</param>
/// <param name="PriceFloorPerWh">No session there costs less per Wh, in minor units.</param>
internal sealed record StopOption(
    ChargingSite Site,
    ImmutableArray<EvseId> Evses,
    TariffId Tariff,
    PlannerConnector Connector,
    ChargingCurve Curve,
    Outlook Outlook,
    bool IsLocked,
    bool IsReservable,
    bool IsPreferred,
    double PriceFloorPerWh)
{
    /// <summary>
    /// The time penalty of a stop here, in ms: for an uncertain status, a CPO that the driver does
    /// not prefer, or a reservation that is only promised or not possible.
    /// </summary>
    public long AversionMs =>
        (IsPreferred ? 0 : (long)RoutingLimits.PreferenceWorth.TotalMilliseconds)
        + (IsLocked ? 0 : (long)RoutingLimits.PromisedPenalty.TotalMilliseconds)
        + (IsReservable ? 0 : (long)RoutingLimits.UnreservedPenalty.TotalMilliseconds)
        + (Outlook == Outlook.Good ? 0 : (long)RoutingLimits.DoubtWorth.TotalMilliseconds);
}

/// <summary>Finds the plugs that a query can use.</summary>
internal sealed class StopOptions(TripQuery query, VehicleModel car, PlannerView view)
{
    private readonly Dictionary<(PowerType, int), ChargingCurve> _curves = [];
    private readonly List<Alike> _kinds = [];

    /// <summary>Returns the options of each stop of a table; null where it has none.</summary>
    public StopOption[]?[] ByStop(LegTable legs, PlacedSite[] sites)
    {
        StopOption[]?[] byStop = new StopOption[]?[legs.Nodes.Length];
        foreach (PlacedSite site in sites)
        {
            if (At(site.Site) is { Length: > 0 } options)
            {
                ref StopOption[]? here = ref byStop[legs.StopOf(legs.Arcs.NodeOf(site.Spot))];
                here = here is null ? options : [.. here, .. options];
            }
        }

        return byStop;
    }

    public StopOption[] At(ChargingSite site)
    {
        FindKinds(site, _kinds);
        StopOption[] options = new StopOption[_kinds.Count];
        for (int i = 0; i < options.Length; i++)
        {
            Alike alike = _kinds[i];
            (PowerType Type, int PowerW) kind = (alike.Plug.PowerType, alike.Plug.PowerMaxW);
            if (!_curves.TryGetValue(kind, out ChargingCurve? curve))
            {
                _curves[kind] = curve = new ChargingCurve(car, kind.Type, kind.PowerW);
            }

            options[i] = new StopOption(
                site,
                [.. alike.Evses],
                alike.Tariff,
                alike.Plug,
                curve,
                alike.Outlook,
                alike.IsLocked,
                alike.IsReservable,
                query.PreferCompanies.IsEmpty || query.PreferCompanies.Contains(site.Id.Company),
                (double)alike.Evses.Min(view.PriceFloorPerKwh) / 1_000);
        }

        return options;
    }

    /// <summary>Puts the plugs of a site that the car can use together by what they are.</summary>
    private void FindKinds(ChargingSite site, List<Alike> kinds)
    {
        kinds.Clear();
        foreach (PlannerEvse evse in site.Evses)
        {
            if (!IsAllowed(query, evse.Id) || Best(query, car, evse) is not { } plug
                || view.Outlook(evse.Id) is var outlook && outlook == Outlook.Unusable)
            {
                continue;
            }

            TariffId tariff = plug.Tariff ?? evse.Tariff;
            bool isLocked = view.IsLocked(evse.Id);
            bool isReservable = view.IsReservable(evse.Id);
            Alike? alike = null;
            foreach (Alike each in kinds)
            {
                if (each.Tariff == tariff && each.Plug == plug && each.Outlook == outlook
                    && each.IsLocked == isLocked && each.IsReservable == isReservable)
                {
                    alike = each;
                    break;
                }
            }

            if (alike is null)
            {
                alike = new Alike(tariff, plug, outlook, isLocked, isReservable, []);
                kinds.Add(alike);
            }

            alike.Evses.Add(evse.Id);
        }
    }

    private static bool IsAllowed(TripQuery query, EvseId evse) =>
        !query.AvoidCompanies.Contains(evse.Company) && !query.AvoidEvses.Contains(evse);

    /// <summary>The plug that fills the car soonest; at a tie the first.</summary>
    private static PlannerConnector? Best(TripQuery query, VehicleModel car, PlannerEvse evse)
    {
        PlannerConnector? best = null;
        foreach (PlannerConnector each in evse.Connectors)
        {
            bool isUsable = car.Fits(each)
                && (query.Connectors.IsEmpty || query.Connectors.Contains(each.Standard));
            if (isUsable && (best is null || Filling(each) < Filling(best)))
            {
                best = each;
            }
        }

        return best;

        TimeSpan Filling(PlannerConnector plug) =>
            car.ChargingTime(0, car.BatteryWh, plug.PowerType, plug.PowerMaxW);
    }

    /// <summary>EVSEs of one site that are alike.</summary>
    private sealed record Alike(
        TariffId Tariff, PlannerConnector Plug, Outlook Outlook, bool IsLocked, bool IsReservable,
        List<EvseId> Evses);
}
