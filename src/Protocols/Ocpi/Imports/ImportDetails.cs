using System.Text.Json.Nodes;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Imports;

/// <summary>Compares imported postcodes, owners and official EVSE IDs with the stored ones. The
/// database is null while OCPI is off.</summary>
internal sealed class ImportDetails(LedgerState state, CompanyId self, Database? database)
{
    private readonly HashSet<string> _claimed = [];

    private readonly ILookup<string, EvseId> _holders = OwnSiteDetails.GroupById(
        state, self, database?.Read(db => OwnSiteDetails.ReadIds(db, self)) ?? []);

    public List<SiteEdit> Changes { get; } = [];

    /// <summary>Values that are invalid, or are the ID of another EVSE.</summary>
    public int Ignored { get; private set; }

    /// <summary>Adds a location with those of its EVSEs that are imported.</summary>
    public void Add(StationSite site, StationEvse[] evses)
    {
        JsonObject stored = database?.Read(db => OwnSiteDetails.Read(db, site.Id)) ?? [];
        if (evses.Length == 0 || OwnSiteDetails.IsFromBackend(stored))
        {
            return;
        }

        Compare(SiteField.Postcode, site.Postcode, null);
        Compare(SiteField.Owner, site.Owner, null);
        Array.ForEach(evses, each => Compare(SiteField.OfficialId, each.OfficialId, each.Id));

        void Compare(SiteField kind, string? text, EvseId? evse)
        {
            if (string.IsNullOrWhiteSpace(text))
            {
                return;
            }

            if (kind.Parse(text.Trim()) is not { } value
                || (evse is { } id && !TryClaim(OwnSiteDetails.KeyOf(value), id)))
            {
                Ignored++;
            }
            else if (value != kind.Read(stored, evse))
            {
                Changes.Add(new SiteEdit(site.Id, kind, value, evse));
            }
        }
    }

    private bool TryClaim(string key, EvseId evse) =>
        _holders[key].All(each => each == evse) && _claimed.Add(key);
}
