using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>
/// Returns published locations, tariffs and EVSEs as the transactions that would create them, so
/// that a client can skip what is already on the ledger.
/// </summary>
internal static class PublishedEndpoints
{
    private static readonly ControlParameter s_kind = new(
        "kind", typeof(string), "Only `tariffs` or only `locations`. Default: everything.");

    private static readonly ControlParameter s_location = new(
        "location", typeof(string), "Only this location and its EVSEs, as COMPANY/LOCATION.");

    public static void Map(ControlRoutes routes, Func<LedgerClient> ledger)
    {
        routes.Get(
            new("/published", "listPublished", StaffRole.Look,
                "List this company's tariffs, locations and EVSEs as transactions.", s_kind,
                s_location),
            context => Filter(BodiesOf(ledger().State, ledger().Self), context));
        routes.Get(
            new("/prices", "listTariffs", StaffRole.Look,
                "List every company's tariffs as transactions."),
            _ => PricesOf(ledger().State).ToArray());
    }

    /// <summary>Lists every company's tariffs.</summary>
    internal static IEnumerable<Body> PricesOf(LedgerState state) =>
        state.TariffHashes.Select(each => PricesOf(state, each.Key, each.Value));

    private static Body PricesOf(LedgerState state, TariffId id, Digest hash) =>
        state.Tariffs.TryGetValue(hash, out Tariff? tariff)
            ? new PutTariff(id, tariff)
            : new PutOcpiTariff(id, state.OcpiTariffs[hash]);

    private static Body[] Filter(IEnumerable<Body> all, HttpContext context)
    {
        all = s_kind.Text(context) switch
        {
            null => all,
            "tariffs" => all.TakeWhile(each => each is PutTariff or PutOcpiTariff),
            "locations" => all.OfType<PutLocation>(),
            var kind => throw ControlProblem.Invalid("kind", kind, "'tariffs' or 'locations'"),
        };
        if (s_location.Text(context) is not { } location)
        {
            return [.. all];
        }

        Body[] bodies = [.. all];
        HashSet<EvseId> evses =
        [
            .. bodies.OfType<PutEvse>()
                .Where(each => each.Location.ToString() == location).Select(each => each.Evse),
        ];
        return Array.FindAll(bodies, body => body switch
        {
            PutLocation each => each.Location.ToString() == location,
            PutEvse each => evses.Contains(each.Evse),
            SetEvseAvailability each => evses.Contains(each.Evse),
            _ => false,
        });
    }

    /// <summary>Lists the transactions in an order that the ledger accepts.</summary>
    private static IEnumerable<Body> BodiesOf(LedgerState state, CompanyId company)
    {
        foreach ((TariffId id, Digest hash) in state.TariffHashes
            .Where(each => each.Key.Company == company))
        {
            yield return PricesOf(state, id, hash);
        }

        foreach (PutLocation each in state.Locations.Values
            .Where(each => each.Location.Company == company))
        {
            yield return each;
        }

        // A withdrawn EVSE is omitted, so that publishing it again restores it.
        foreach (Evse each in state.Evses.Values.Where(
            each => each.Published.Evse.Company == company && !each.IsWithdrawn))
        {
            yield return each.Published;
            yield return new SetEvseAvailability(
                each.Published.Evse, each.Availability, each.AvailableUntil, each.Reservable);
        }
    }
}
