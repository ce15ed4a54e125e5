using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// Resolves the IDs that eMSP backends send, and supplies the location data for sessions and CDRs.
/// Thread-safe.
/// </summary>
internal sealed class FeedDirectory(OcpiContext context)
{
    private const int CdrAddressCharsMax = 45;

    /// <summary>Returns the location of an OCPI ID; null if it is not on the ledger.</summary>
    public LocationId? FindLocation(string id)
    {
        LocationId? found = OutgoingIds.Parse(id) is var (company, name)
            ? new LocationId(company, name)
            : context.Database.Read(db => FeedRows.FindLocation(db, id))?.Id;
        return found is { } location && context.Ledger.State().Locations.ContainsKey(location)
            ? found
            : null;
    }

    /// <summary>Returns the EVSE of an OCPI uid; null if it is not on the ledger.</summary>
    public EvseId? FindEvse(string uid)
    {
        EvseId? found = OutgoingIds.Parse(uid) is var (company, name)
            ? new EvseId(company, name)
            : context.Database.Read(db => FeedRows.RowsOf(db, uid)).FirstOrDefault()?.Id;
        return found is { } evse && context.Ledger.State().Evses.ContainsKey(evse) ? found : null;
    }

    /// <summary>Lists the EVSEs that the feed has at a location, also removed ones.</summary>
    public List<EvseId> ListEvses(LocationId location) => context.Database.Read(db =>
        FeedRows.FindLocation(db, OutgoingIds.Of(location)) is { } row
            ? FeedRows.EvsesAt(db, row.Number).ConvertAll(each => each.Id)
            : []);

    /// <summary>
    /// Returns whether a backend gets a location. It does not get those of members that it leaves
    /// out, or those that came from one of the company's backends.
    /// </summary>
    public bool IsSentTo(OcpiConnection connection, LocationId location) =>
        !connection.LeavesOut(location.Company)
        && (location.Company != context.Ledger.Self
            || context.Database.Read(db =>
                !OwnSiteDetails.IsFromBackend(OwnSiteDetails.Read(db, location))
                && FeedRows.FindLocation(db, OutgoingIds.Of(location))?.IsFromBackend != true));

    /// <summary>Returns whether an EVSE is on the ledger, and a backend gets it.</summary>
    public bool IsSentTo(OcpiConnection connection, EvseId evse) =>
        context.Ledger.State().Evses.TryGetValue(evse, out Evse? known)
        && IsSentTo(connection, known.Published.Location);

    /// <summary>Returns an EVSE's location with only that EVSE, without a party.</summary>
    /// <remarks>If nothing is known about the EVSE any more, the values are placeholders, because a
    /// CDR must be sent all the same.</remarks>
    public JsonObject LocationOf(EvseId evse, bool is230 = false)
    {
        (LocationRow location, EvseRow row) = context.Database.Read(db => Find(db, evse));
        return FeedView.Write(location, [row], is230);
    }

    /// <summary>Returns a valid CdrLocation, also for an EVSE that has left the ledger.</summary>
    /// <param name="evse">The EVSE.</param>
    /// <param name="connector">The connector's number; null for the EVSE's first one.</param>
    public JsonObject CdrLocation(EvseId evse, int? connector)
    {
        JsonObject location = LocationOf(evse, is230: true);
        JsonNode json = location["evses"]![0]!;
        JsonArray connectors = json["connectors"]!.AsArray();
        string id =
            connector is { } number ? OutgoingIds.Connector(number) : (string)connectors[0]!["id"]!;
        JsonNode used = connectors.FirstOrDefault(each => (string?)each!["id"] == id)
            ?? connectors[0]!;
        JsonObject result = [];
        foreach (string field in (string[])
            ["id", "name", "city", "postal_code", "state", "country", "coordinates"])
        {
            result.With(field, location[field]?.DeepClone());
        }

        // The field is required, so a type that OCPI 2.2.1 lacks needs a substitute.
        string standard =
            FeedView.StandardBefore230((string)used["standard"]!) ?? "IEC_62196_T2_COMBO";
        return result
            .With("address", FeedJson.Cut((string)location["address"]!, CdrAddressCharsMax))
            .With("evse_uid", OutgoingIds.Of(evse))
            .With("evse_id", OcpiJson.TextOf(json, "evse_id"))
            .With("connector_id", id)
            .With("connector_standard", standard)
            .With("connector_format", OcpiJson.TextOf(used, "format"))
            .With("connector_power_type", OcpiJson.TextOf(used, "power_type"));
    }

    private (LocationRow, EvseRow) Find(SqliteConnection db, EvseId id)
    {
        if (FeedRows.RowsOf(db, OutgoingIds.Of(id)) is [var stored, ..])
        {
            return (FeedRows.FindLocation(db, stored.Location)!, stored);
        }

        LedgerState state = context.Ledger.State();
        PutEvse evse = state.Evses.GetValueOrDefault(id)?.Published ?? new PutEvse(
            id, new LocationId(id.Company, "unknown"), null,
            [new Connector(1, ConnectorStandard.Iec62196T2, PowerType.Ac3Phase, 22_000)],
            new TariffId(id.Company, "unknown"));
        PutLocation location = state.Locations.GetValueOrDefault(evse.Location)
            ?? new PutLocation(evse.Location, "Unknown", "Unknown", "Unknown", 0, 0, "UTC");
        JsonObject details = FeedJson.Parse(SiteDetails.Find(db, evse.Location) ?? "{}");
        long now = context.Clock.GetUtcNow().ToUnixTimeSeconds();
        return (
            new LocationRow(
                0, evse.Location, false, now, 0, 0,
                LocationJson.Write(state, location, details).ToJsonString()),
            new EvseRow(
                0, id, "UNKNOWN", now, now, 0, LocationJson.Write(evse, details).ToJsonString()));
    }
}
