using System.Buffers.Binary;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>An EVSE of a backend's location, with its IDs on the ledger and in the backend.
/// </summary>
/// <param name="Evse">Its ledger ID.</param>
/// <param name="Uid">Its OCPI uid in the backend.</param>
/// <param name="Connectors">The backend's connector IDs, by the ledger's numbers.</param>
internal sealed record SiteEvse(
    EvseId Evse, string Uid, IReadOnlyDictionary<int, string> Connectors);

/// <summary>
/// Stores the details of locations: their OCPI fields that the ledger lacks. They stay off the
/// ledger because they change often and may name people. The table holds the company's own details
/// and those fetched from other members.
/// </summary>
internal static class SiteDetails
{
    /// <summary>The hash of details that were removed.</summary>
    public const long Removed = 0;

    // A replaced row gets a new number, which lets other members ask for changes.
    public const string Schema =
        """
        CREATE TABLE feed_details (
            number INTEGER PRIMARY KEY AUTOINCREMENT,
            location TEXT NOT NULL UNIQUE,
            company TEXT NOT NULL,
            hash INTEGER NOT NULL,
            bytes INTEGER NOT NULL,
            json TEXT NOT NULL);
        CREATE INDEX feed_details_company ON feed_details (company, number, bytes);
        """;

    /// <summary>Stores the details of one of the company's locations, if they have changed.
    /// </summary>
    /// <param name="db">ocpi.db, within a write.</param>
    /// <param name="id">The location's ledger ID.</param>
    /// <param name="location">The backend's Location object.</param>
    /// <param name="evses">Its published EVSEs.</param>
    /// <returns>False if the details were cut to <see cref="FeedLimits.DetailBytesMax"/>.</returns>
    public static bool Put(
        SqliteConnection db, LocationId id, JsonObject location, IEnumerable<SiteEvse> evses)
    {
        JsonObject keyed = location.DeepClone().AsObject();
        ILookup<string, JsonObject> given = ById(location["evses"], "uid");
        JsonObject named = [];
        foreach (SiteEvse evse in evses.OrderBy(each => each.Evse))
        {
            if (given[evse.Uid].FirstOrDefault()?.DeepClone() is JsonObject json)
            {
                ILookup<string, JsonObject> connectors = ById(json["connectors"], "id");
                json["connectors"] = evse.Connectors.OrderBy(each => each.Key).Aggregate(
                    new JsonObject(),
                    (all, each) => all.With(
                        OutgoingIds.Connector(each.Key),
                        connectors[each.Value].FirstOrDefault()?.DeepClone()));
                named[evse.Evse.Name] = json;
            }
        }

        keyed["evses"] = named;
        keyed.Remove(OwnSiteDetails.Mark);
        JsonObject details = DetailFields.Clean(keyed);
        bool isWhole = Fits(details);
        string text = (isWhole ? details : Shorten(details)).ToJsonString();
        long hash = Hash(Encoding.UTF8.GetBytes(text));
        if (HashOf(db, id) != hash)
        {
            Store(db, id, hash, text);
        }

        return isWhole;
    }

    /// <summary>Erases the details of one of the company's locations, here and at the members.
    /// </summary>
    public static void Remove(SqliteConnection db, LocationId id)
    {
        if (HashOf(db, id) != Removed)
        {
            Store(db, id, Removed, "{}");
        }
    }

    /// <summary>Hashes details. The result is odd, so it is never <see cref="Removed"/>.</summary>
    public static long Hash(byte[] json) =>
        1 | BinaryPrimitives.ReadInt64BigEndian(Digest.Of(json).ToArray());

    public static void Store(SqliteConnection db, LocationId id, long hash, string json) =>
        db.Execute(
            """
            INSERT OR REPLACE INTO feed_details (location, company, hash, bytes, json)
            VALUES (?1, ?2, ?3, ?4, ?5)
            """,
            id.ToString(), id.Company.Value, hash, json.Length, json);

    /// <summary>Deletes the copy of another member's details.</summary>
    public static void Delete(SqliteConnection db, LocationId id) =>
        db.Execute("DELETE FROM feed_details WHERE location = ?1", id.ToString());

    public static long HashOf(SqliteConnection db, LocationId id) => db.Select(
        "SELECT hash FROM feed_details WHERE location = ?1", row => row.GetInt64(0), id.ToString())
        .FirstOrDefault(Removed);

    /// <summary>Returns a location's details as JSON; null if it has none.</summary>
    public static string? Find(SqliteConnection db, LocationId id) => db.Select(
        "SELECT json FROM feed_details WHERE location = ?1", row => row.GetString(0), id.ToString())
        .FirstOrDefault();

    /// <summary>Counts the stored locations of a company, and the size of their details.</summary>
    public static (long Count, long Bytes) Measure(SqliteConnection db, CompanyId company) =>
        db.Select(
            "SELECT count(*), ifnull(sum(bytes), 0) FROM feed_details WHERE company = ?1",
            row => (row.GetInt64(0), row.GetInt64(1)), company.Value)[0];

    /// <summary>Lists a company's changes after a number, oldest first.</summary>
    public static List<(long Number, DetailChange Change)> ChangesOf(
        SqliteConnection db, CompanyId company, long after) => db.Select(
            """
            SELECT number, location, hash FROM feed_details
            WHERE company = ?1 AND number > ?2 ORDER BY number LIMIT ?3
            """,
            row => (
                row.GetInt64(0),
                new DetailChange(LocationId.Parse(row.GetString(1)).Name, row.GetInt64(2))),
            company.Value, after, FeedLimits.ChangesPerCallMax);

    private static ILookup<string, JsonObject> ById(JsonNode? items, string field) =>
        (items as JsonArray ?? []).OfType<JsonObject>()
            .ToLookup(each => each[field]?.ToString() ?? "", StringComparer.OrdinalIgnoreCase);

    // The JSON is ASCII, because other characters are escaped.
    private static bool Fits(JsonObject details) =>
        details.ToJsonString().Length <= FeedLimits.DetailBytesMax;

    private static JsonObject Shorten(JsonObject details)
    {
        JsonObject evses = details["evses"]!.AsObject();
        string[] leastNeeded =
        [
            "images", "directions", "related_locations", "parking", "parking_places", "energy_mix",
        ];
        foreach (string field in leastNeeded)
        {
            details.Remove(field);
            foreach (KeyValuePair<string, JsonNode?> evse in evses)
            {
                evse.Value!.AsObject().Remove(field);
            }

            if (Fits(details))
            {
                return details;
            }
        }

        for (int excess = details.ToJsonString().Length - FeedLimits.DetailBytesMax;
            excess > 0 && evses.Count > 0;
            evses.RemoveAt(evses.Count - 1))
        {
            (string name, JsonNode? last) = evses.GetAt(evses.Count - 1);
            excess -= name.Length + last!.ToJsonString().Length;
        }

        return details;
    }
}
