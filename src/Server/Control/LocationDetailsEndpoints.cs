using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Ocpi;
using Tomada.Node.Control.Staff;
using Tomada.Node.Evses;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Feed;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes for a location's postcode, owner and official EVSE IDs.</summary>
internal sealed class LocationDetailsEndpoints(LedgerClient ledger, OcpiService ocpi)
{
    private static readonly ControlParameter s_location =
        new("location", typeof(string), "The ID of one of the company's locations.");

    public static void Map(ControlRoutes routes, Func<LocationDetailsEndpoints> self)
    {
        routes.Get(
            new("/location-details", "getLocationDetails", StaffRole.Look,
                "Get a location's postcode, owner and official EVSE IDs.", s_location),
            context => self().Describe(self().Find(s_location.Text(context) ?? "")));
        routes.Post(
            new("/location-details", "setLocationDetails", StaffRole.Operate,
                "Set a location's postcode or owner, or the official ID of one of its EVSEs."),
            (LocationDetailsRequest request, HttpContext context) =>
            {
                StaffGuard.SetLogSubject(
                    context, ControlProblem.Shorten(request.Evse ?? request.Location));
                return self().SetAsync(request);
            });
    }

    private async Task<LocationDetailsAnswer> SetAsync(LocationDetailsRequest request)
    {
        LocationId id = Find(request.Location);
        if (OcpiViews.SitesOf(ocpi)?.ConnectionOf(id) is { } backend)
        {
            throw ControlProblem.Unprocessable(
                $"Location {id} comes from the backend '{backend}'. Change it there.",
                $"O local {id} vem do backend '{backend}'. Altere-o lá.");
        }

        List<SiteEdit> edits = [];
        Add("postcode", SiteField.Postcode, request.Postcode, null);
        Add("owner", SiteField.Owner, request.Owner, null);
        if (request.OfficialId is not null)
        {
            EvseId evse = ListEvses(id).Where(x => $"{x}" == request.Evse).ToArray() is [var found]
                ? found
                : throw ControlProblem.Invalid(
                    "evse", request.Evse ?? "", $"an EVSE at {id}", $"um EVSE de {id}");
            Add("officialId", SiteField.OfficialId, request.OfficialId, evse);
        }

        if (edits.Count > 0)
        {
            await ocpi.Open().Context.Database.WriteAsync(
                db => OwnSiteDetails.Save(db, ledger.State, ledger.Self, edits));
        }

        return Describe(id);

        void Add(string name, SiteField kind, string? given, EvseId? at)
        {
            if (given?.Trim() is { } text)
            {
                string value = (text.Length == 0 ? "" : kind.Parse(text))
                    ?? throw ControlProblem.Invalid(
                        name, text, kind.Allowed, kind.AllowedInPortuguese);
                edits.Add(new SiteEdit(id, kind, value, at));
            }
        }
    }

    private LocationDetailsAnswer Describe(LocationId id)
    {
        JsonObject details =
            ocpi.Bridge?.Context.Database.Read(db => OwnSiteDetails.Read(db, id)) ?? [];
        return new LocationDetailsAnswer(
            SiteField.Postcode.Read(details, null),
            SiteField.Owner.Read(details, null),
            [
                .. ListEvses(id).Select(x => new OfficialEvseIdAnswer(
                    x.ToString(), SiteField.OfficialId.Read(details, x), OutgoingIds.PrintedId(x))),
            ]);
    }

    private IEnumerable<EvseId> ListEvses(LocationId id) => EvseSnapshot
        .EvsesOf(ledger.State, ledger.Self)
        .Where(each => each.Published.Location == id).Select(each => each.Published.Evse);

    private LocationId Find(string id) => ledger.State.Locations.Keys
        .Where(each => each.Company == ledger.Self && $"{each}" == id).ToArray() is [var found]
        ? found
        : throw ControlProblem.NotFound(
            $"Your company has no location '{ControlProblem.Shorten(id)}'. Check the ID.",
            $"Sua empresa não tem o local '{ControlProblem.Shorten(id)}'. Confira o ID.");
}
