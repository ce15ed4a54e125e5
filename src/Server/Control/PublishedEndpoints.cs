using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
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
        "kind", typeof(string),
        "Only `tariffs`, only `locations`, or the `withdrawn` EVSEs that the ledger still keeps. "
            + "Default: everything that is published.");

    private static readonly ControlParameter s_location = new(
        "location", typeof(string), "Only this location and its EVSEs, as COMPANY/LOCATION.");

    public static void Map(ControlRoutes routes, Func<LedgerClient> ledger)
    {
        routes.Get(
            new("/published", "listPublished", StaffRole.Look,
                "List this company's tariffs, locations and EVSEs as transactions.", s_kind,
                s_location),
            context => List(ledger().State, ledger().Self, context));
        routes.Get(
            new("/prices", "listTariffs", StaffRole.Look,
                "List every company's tariffs as transactions."),
            _ => PublishedRecords.PricesOf(ledger().State).ToArray());
    }

    private static Body[] List(LedgerState state, CompanyId self, HttpContext context)
    {
        IEnumerable<Body> all = PublishedRecords.BodiesOf(state, self);
        all = s_kind.Text(context) switch
        {
            null => all,
            "tariffs" => all.TakeWhile(each => each is PutTariff or PutOcpiTariff),
            "locations" => all.OfType<PutLocation>(),
            "withdrawn" => PublishedRecords.WithdrawnOf(state, self),
            var kind => throw ControlProblem.Invalid(
                "kind", kind, "'tariffs', 'locations' or 'withdrawn'"),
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
}
