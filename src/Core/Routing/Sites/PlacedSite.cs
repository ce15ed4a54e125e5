namespace Tomada.Routing;

/// <summary>A location, with what the choice of candidates reads for every one of them.</summary>
/// <param name="Site">The location.</param>
/// <param name="Spot">Where it is attached.</param>
/// <param name="At">Its position.</param>
/// <param name="AcW">The power of its strongest AC connector, or 0.</param>
/// <param name="DcW">The power of its strongest DC connector, or 0.</param>
internal sealed record PlacedSite(ChargingSite Site, Spot Spot, GlobePoint At, int AcW, int DcW)
{
    /// <summary>Returns null if the location's place is not on the map.</summary>
    public static PlacedSite? Of(RoadGraph roads, ChargingSite site)
    {
        (int acW, int dcW) = (0, 0);
        foreach (PlannerEvse evse in site.Evses)
        {
            foreach (PlannerConnector plug in evse.Connectors)
            {
                ref int powerW = ref plug.PowerType == Ledger.PowerType.Dc ? ref dcW : ref acW;
                powerW = Math.Max(powerW, plug.PowerMaxW);
            }
        }

        Spot spot = Spot.Of(roads, site.Place, site.Access);
        return spot.Node < 0 ? null : new(site, spot, GlobePoint.Of(spot.On(roads)), acW, dcW);
    }
}
