using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Protocol.Versions;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>Selects and writes the feed's objects for one connection, or for the public.</summary>
/// <param name="connection">Decides the parties, the version and the members left out.</param>
/// <param name="publicOf">For the public feed, the company. The feed has all its objects and no
/// others. Null for a backend.</param>
/// <param name="only">The member that a request to a hub names; null for all.</param>
/// <param name="plan">The plan of a payment provider.</param>
/// <param name="state">The ledger, which a view with a plan needs.</param>
internal sealed class FeedView(
    OcpiConnection connection, CompanyId? publicOf = null, CompanyId? only = null,
    RetailPlan? plan = null, LedgerState? state = null)
{
    private const string Matching =
        """
         WHERE iif(?1 = '', NOT from_backend AND instr(?2, company) = 0, company = ?1)
        AND updated >= ?3 AND updated < ?4 AND ?5 IN ('', company)
        """;

    private const string Paged = Matching + " AND number > ?6 ORDER BY number LIMIT ?7 OFFSET ?8";

    private bool Is230 => connection.Version >= OcpiVersion.V230;

    public bool Shows(CompanyId company, bool isFromBackend) => publicOf is null
        ? !isFromBackend && !connection.LeavesOut(company)
        : company == publicOf;

    /// <summary>Returns a page of locations, in the order of their creation.</summary>
    public OcpiReply ListLocations(SqliteConnection db, PageQuery query, long cursor)
    {
        object[] filter = FilterOf(query);
        List<long> numbers = db.Select(
            "SELECT number FROM feed_locations" + Paged, row => row.GetInt64(0),
            [.. filter, cursor, query.Limit + 1, query.Offset]);
        List<JsonObject> page = [];
        long bytes = 0;
        while (page.Count < Math.Min(query.Limit, numbers.Count) && bytes < FeedLimits.PageBytesMax)
        {
            LocationRow row = FeedRows.FindLocation(db, numbers[page.Count])!;
            List<EvseRow> evses = FeedRows.EvsesAt(db, row.Number);
            bytes += row.Json.Length + evses.Sum(each => each.Json.Length);
            page.Add(Write(row, evses));
        }

        return OcpiReply.Page(
            page,
            db.Select("SELECT count(*) FROM feed_locations" + Matching, Count, filter)[0],
            page.Count < numbers.Count ? CursorOf(numbers[page.Count - 1]) : null);
    }

    /// <summary>Returns a page of tariffs, in the order of their creation.</summary>
    public OcpiReply ListTariffs(SqliteConnection db, PageQuery query, long cursor)
    {
        object[] filter = FilterOf(query);
        List<TariffRow> rows;
        long total;
        if (plan is null)
        {
            rows = db.Select(
                FeedRows.Tariffs + Paged, FeedRows.ReadTariff,
                [.. filter, cursor, query.Limit + 1, query.Offset]);
            total = db.Select("SELECT count(*) FROM feed_tariffs" + Matching, Count, filter)[0];
        }
        else
        {
            // SQL cannot tell which tariffs the plan withholds. These are only the company's own.
            rows = db.Select(
                FeedRows.Tariffs + Matching + " ORDER BY number", FeedRows.ReadTariff, filter);
            total = rows.Count - rows.RemoveAll(each => ContentOf(each) is null);
            rows = [.. rows.Where(each => each.Number > cursor).Skip(query.Offset)];
        }

        return OcpiReply.Page(
            rows.Take(query.Limit).Select(each => Write(each)!), total,
            rows.Count > query.Limit ? CursorOf(rows[query.Limit - 1].Number) : null);
    }

    /// <summary>Returns a location, one of its EVSEs or one of their connectors.</summary>
    public OcpiReply Get(SqliteConnection db, string locationId, string? uid, string? connectorId)
    {
        if (FeedRows.FindLocation(db, locationId) is not { } row
            || !Shows(row.Id.Company, row.IsFromBackend))
        {
            return OcpiReply.UnknownLocation("location_id is not a location of this feed.");
        }

        JsonNode location = Write(row, FeedRows.EvsesAt(db, row.Number));
        if ((uid is null ? location : Find(location["evses"], "uid", uid)) is not { } evse)
        {
            return OcpiReply.UnknownLocation("evse_uid is not an EVSE of this location.");
        }

        JsonNode? data = connectorId is null ? evse : Find(evse["connectors"], "id", connectorId);
        return data is not null
            ? OcpiReply.Ok(data.DeepClone())
            : OcpiReply.UnknownLocation("connector_id is not a connector of this EVSE.");
    }

    /// <summary>Returns null if a payment provider's plan cannot be applied to it.</summary>
    public JsonObject? Write(TariffRow row) => ContentOf(row) is { } content
        ? OutgoingTariff.Write(
            connection, row.Id.Company, content, OutgoingIds.Of(row.Id),
            DateTimeOffset.FromUnixTimeSeconds(row.Updated))
            .With("start_date_time", connection.IsGireve ? FeedJson.Time(row.Updated) : null)
        : null;

    public JsonObject Write(LocationRow row, IEnumerable<EvseRow> evses)
    {
        OcpiParty party = connection.PartyOf(row.Id.Company);
        JsonObject json = Write(row, evses, Is230);
        if (connection.Version == OcpiVersion.V211)
        {
            Locations211.RemoveUnnamedConnectors(json);
        }

        foreach (JsonNode? evse in connection.IsOutside ? json["evses"]!.AsArray() : [])
        {
            (evse!["capabilities"] as JsonArray)?.RemoveAll(each => (string?)each == "RESERVABLE");
        }

        json.Insert(0, "country_code", party.CountryCode);
        json.Insert(1, "party_id", party.PartyId);
        return json;
    }

    /// <summary>Writes a location without its party.</summary>
    public static JsonObject Write(LocationRow row, IEnumerable<EvseRow> evses, bool is230)
    {
        JsonObject json = FeedJson.Parse(row.Json);
        if (!is230)
        {
            json.Remove("parking_places");
            json.Remove("help_phone");
        }

        json["evses"] = FeedJson.ListOf(evses.Select(each => Write(each, is230))) ?? [];
        json["last_updated"] = FeedJson.Time(row.Updated);
        return json;
    }

    /// <summary>Returns the name that OCPI 2.2.1 has for a connector type; null if none.</summary>
    public static string? StandardBefore230(string standard) => standard switch
    {
        "SAE_J3400" => "TESLA_S",
        "MCS" => null,
        _ => standard,
    };

    private static JsonObject? Write(EvseRow row, bool is230)
    {
        JsonObject json = FeedJson.Parse(row.Json);
        JsonArray connectors = json["connectors"]!.AsArray();
        foreach (JsonObject connector in connectors.OfType<JsonObject>())
        {
            connector["last_updated"] = FeedJson.Time(row.ContentUpdated);
            if (!is230)
            {
                connector["standard"] = StandardBefore230((string)connector["standard"]!);
            }
        }

        if (!is230)
        {
            json.Remove("parking");
            connectors.RemoveAll(each => each!["standard"] is null);
        }

        json["status"] = row.Status;
        json["last_updated"] = FeedJson.Time(row.Updated);
        return connectors.Count > 0 ? json : null;
    }

    private static JsonNode? Find(JsonNode? items, string field, string id) =>
        items!.AsArray().FirstOrDefault(
            each => id.Equals((string?)each![field], StringComparison.OrdinalIgnoreCase));

    private static long Count(SqliteDataReader row) => row.GetInt64(0);

    private static string CursorOf(long number) => number.ToString(CultureInfo.InvariantCulture);

    private TariffContent? ContentOf(TariffRow row)
    {
        if (connection.IsOwnBackend)
        {
            return row.Content;
        }

        return plan is null
            ? new GuestTariff(null, row.Content).Show()
            : VoucherTariffs.ForGuests(state!, plan, row.Id, row.Content).Show();
    }

    // Times are stored in whole seconds. A fraction in date_from must not hide a change that came
    // later in the same second, so both limits are rounded down.
    private object[] FilterOf(PageQuery query) =>
    [
        publicOf?.Value ?? "",
        connection.Get(OcpiSettings.LeaveOut),
        query.From?.ToUnixTimeSeconds() ?? long.MinValue,
        query.To?.ToUnixTimeSeconds() ?? long.MaxValue,
        (connection.GuestsOf ?? only)?.Value ?? "",
    ];
}
