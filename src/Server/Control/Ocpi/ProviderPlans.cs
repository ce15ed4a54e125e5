using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Control.Ocpi;

/// <summary>Checks the plans of payment providers and roaming partners, and passes on changes.
/// </summary>
internal static class ProviderPlans
{
    public static bool IsProvider(OcpiService ocpi, string? holder) =>
        ListProviders(ocpi).Any(each => BackendUse.LabelOf(each.Name) == holder);

    /// <summary>Rejects a plan if one of its holders is a provider that could not show it.
    /// </summary>
    public static ControlProblemException? Reject(
        OcpiService ocpi, RetailPlan? plan, IEnumerable<string?> holders)
    {
        if (!holders.Any(each => IsProvider(ocpi, each?.Split('/')[0])))
        {
            return null;
        }

        OcpiContext context = ocpi.Bridge!.Context;
        LedgerState state = context.Ledger.State();
        foreach ((TariffId id, Digest hash) in state.TariffHashes)
        {
            if (id.Company == context.Ledger.Self && !OcpiViews.SitesOf(ocpi)!.Owns(id)
                && GuestPrices.WhyNot(state, plan, id, TariffContent.Find(state, hash)!)
                    is { } why)
            {
                return ControlProblem.Unprocessable(why.English, why.Portuguese);
            }
        }

        return null;
    }

    /// <summary>Makes each provider's feed check whether its plan has changed.</summary>
    public static void Announce(OcpiService ocpi)
    {
        foreach (OcpiPartner provider in ListProviders(ocpi))
        {
            ocpi.Bridge!.Context.Partners.Announce(provider, PartnerChange.Configured);
        }
    }

    private static IEnumerable<OcpiPartner> ListProviders(OcpiService ocpi) =>
        (ocpi.Bridge?.Context.Partners.All ?? []).Where(each =>
            each.Connection is { IsOwnBackend: false, State: not ConnectionState.Removing });
}
