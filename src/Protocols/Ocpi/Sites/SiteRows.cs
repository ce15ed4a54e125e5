using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>A stored location.</summary>
/// <param name="Id">Its ledger ID.</param>
/// <param name="Key">Its ID in the backend.</param>
/// <param name="Updated">The time of the last update to the location itself.</param>
/// <param name="Json">The Location, without the statuses and times that have columns.</param>
internal sealed record LocationRow(
    LocationId Id, BackendKey Key, DateTimeOffset Updated, string Json)
{
    /// <summary>Returns the whole Location.</summary>
    public JsonObject Compose(IEnumerable<EvseRow> evses)
    {
        JsonObject location = JsonNode.Parse(Json)!.AsObject();
        location["last_updated"] = SiteJson.Time(Updated);
        Dictionary<string, EvseRow> rows = EvseRow.ByUid(evses);
        foreach (JsonObject evse in location.Items("evses"))
        {
            EvseRow row = rows[evse.IdOf("uid")];
            (evse["status"], evse["last_updated"]) =
                (row.Status.ToOcpi(), SiteJson.Time(row.Updated));
        }

        return location;
    }
}

/// <summary>A stored EVSE. The row outlives the EVSE, because a CDR can arrive later.</summary>
/// <param name="Evse">Its IDs.</param>
/// <param name="Status">Its last status.</param>
/// <param name="Updated">Its <c>last_updated</c>.</param>
/// <param name="Missed">The complete pulls that have lacked it since it was last received.</param>
internal sealed record EvseRow(
    BackendEvse Evse, BackendStatus Status, DateTimeOffset Updated, int Missed)
{
    public static Dictionary<string, EvseRow> ByUid(IEnumerable<EvseRow> rows) =>
        rows.ToDictionary(each => each.Evse.Uid, StringComparer.OrdinalIgnoreCase);
}

/// <summary>A stored tariff.</summary>
/// <param name="Id">Its ledger ID.</param>
/// <param name="Key">Its ID in the backend.</param>
/// <param name="Json">The newest version; empty after it was deleted.</param>
/// <param name="Previous">The version that applies until the newest one starts, or empty.</param>
/// <param name="Missed">The complete pulls that have lacked it since it was last received.</param>
internal sealed record TariffRow(
    TariffId Id, BackendKey Key, string Json, string Previous, int Missed)
{
    /// <summary>Lists the stored versions, newest first.</summary>
    public IEnumerable<JsonObject> Versions => ((string[])[Json, Previous])
        .Where(each => each.Length > 0).Select(each => JsonNode.Parse(each)!.AsObject());

    /// <summary>Returns the version that is valid at a wall time; null if none is.</summary>
    public JsonObject? At(DateTimeOffset time) =>
        Versions.FirstOrDefault(each => !(time < each.TimeOf("start_date_time"))) is { } started
        && !(time >= started.TimeOf("end_date_time"))
            ? started
            : null;
}

/// <summary>Reads and writes the tables of the backends' locations, EVSEs and tariffs.</summary>
internal sealed class SiteRows(CompanyId company)
{
    private const string ByKey = "connection = ?1 AND party = ?2 AND id = ?3";

    public static StoreExtension Tables { get; } = new("sites", [
        """
        CREATE TABLE site_locations (
            name TEXT PRIMARY KEY, connection TEXT NOT NULL, party TEXT NOT NULL,
            id TEXT NOT NULL COLLATE NOCASE, updated INTEGER NOT NULL, json TEXT NOT NULL,
            UNIQUE (connection, party, id));
        CREATE TABLE site_evses (
            name TEXT PRIMARY KEY, location TEXT NOT NULL, uid TEXT NOT NULL COLLATE NOCASE,
            connectors TEXT NOT NULL, capabilities TEXT NOT NULL, status INTEGER NOT NULL,
            updated INTEGER NOT NULL, missed INTEGER NOT NULL, UNIQUE (location, uid));
        CREATE TABLE site_tariffs (
            name TEXT PRIMARY KEY, connection TEXT NOT NULL, party TEXT NOT NULL,
            id TEXT NOT NULL COLLATE NOCASE, json TEXT NOT NULL, previous TEXT NOT NULL,
            missed INTEGER NOT NULL, UNIQUE (connection, party, id));
        CREATE INDEX site_tariffs_deleted ON site_tariffs (name) WHERE json = '';
        """,
        """
        -- When a backend last showed that a total of 0 can be a price.
        CREATE TABLE site_pricing (connection TEXT PRIMARY KEY, seen_at INTEGER NOT NULL);
        """,
    ]);

    /// <summary>Returns whether a row of a table has a ledger name.</summary>
    public static bool Has(SqliteConnection db, string table, string name) =>
        db.Select($"SELECT 1 FROM {table} WHERE name = ?1", _ => true, name).Count > 0;

    public LocationRow? FindLocation(SqliteConnection db, BackendKey key) =>
        SelectLocation(db, ByKey, key.Connection, key.Party.ToString(), key.Id);

    public LocationRow? FindLocation(SqliteConnection db, LocationId id) =>
        SelectLocation(db, "name = ?1", id.Name);

    public List<(BackendKey Key, LocationId Id)> ListLocations(SqliteConnection db) => db.Select(
        "SELECT name, connection, party, id FROM site_locations",
        row => (KeyOf(row), new LocationId(company, row.GetString(0))));

    public static void Put(SqliteConnection db, LocationRow row) => db.Execute(
        """
        INSERT INTO site_locations VALUES (?1, ?2, ?3, ?4, ?5, ?6)
        ON CONFLICT (name) DO UPDATE SET updated = ?5, json = ?6
        """,
        row.Id.Name, row.Key.Connection, row.Key.Party.ToString(), row.Key.Id,
        row.Updated.ToUnixTimeMilliseconds(), row.Json);

    public EvseRow? FindEvse(SqliteConnection db, BackendKey location, string uid) => SelectEvses(
        db, ByKey + " AND uid = ?4", location.Connection, location.Party.ToString(), location.Id,
        uid).FirstOrDefault();

    public List<EvseRow> ListEvses(SqliteConnection db, LocationId location) =>
        SelectEvses(db, "l.name = ?1", location.Name);

    public List<EvseRow> ListEvses(SqliteConnection db, string connection) =>
        SelectEvses(db, "connection = ?1", connection);

    public static void Put(SqliteConnection db, EvseRow row) => db.Execute(
        """
        INSERT INTO site_evses VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)
        ON CONFLICT (name) DO UPDATE
        SET connectors = ?4, capabilities = ?5, status = ?6, updated = ?7, missed = ?8
        """,
        row.Evse.Id.Name, row.Evse.Location.Name, row.Evse.Uid,
        string.Join('\n', row.Evse.Connectors.Select(each => $"{each.Number} {each.Id}")),
        string.Join('\n', row.Evse.Capabilities), (int)row.Status,
        row.Updated.ToUnixTimeMilliseconds(), row.Missed);

    public TariffRow? FindTariff(SqliteConnection db, BackendKey key) =>
        SelectTariffs(db, ByKey, key.Connection, key.Party.ToString(), key.Id).FirstOrDefault();

    public List<TariffRow> ListTariffs(SqliteConnection db, string connection) =>
        SelectTariffs(db, "connection = ?1", connection);

    public List<TariffRow> ListDeletedTariffs(SqliteConnection db) =>
        SelectTariffs(db, "json = ''");

    public static void Put(SqliteConnection db, TariffRow row) => db.Execute(
        """
        INSERT INTO site_tariffs VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)
        ON CONFLICT (name) DO UPDATE SET json = ?5, previous = ?6, missed = ?7
        """,
        row.Id.Name, row.Key.Connection, row.Key.Party.ToString(), row.Key.Id, row.Json,
        row.Previous, row.Missed);

    public static void Delete(SqliteConnection db, string connection)
    {
        db.Execute(
            "DELETE FROM site_evses WHERE location IN "
            + "(SELECT name FROM site_locations WHERE connection = ?1)",
            connection);
        db.Execute("DELETE FROM site_locations WHERE connection = ?1", connection);
        db.Execute("DELETE FROM site_tariffs WHERE connection = ?1", connection);
    }

    private static BackendKey KeyOf(SqliteDataReader row) =>
        new(string.Intern(row.GetString(1)), OcpiParty.Parse(row.GetString(2)), row.GetString(3));

    private static string[] Lines(string text) =>
        text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private LocationRow? SelectLocation(
        SqliteConnection db, string condition, params ReadOnlySpan<object> values) => db.Select(
        "SELECT name, connection, party, id, updated, json FROM site_locations WHERE " + condition,
        row => new LocationRow(
            new LocationId(company, row.GetString(0)), KeyOf(row),
            DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(4)), row.GetString(5)),
        values).FirstOrDefault();

    private List<TariffRow> SelectTariffs(
        SqliteConnection db, string condition, params ReadOnlySpan<object> values) => db.Select(
        "SELECT name, connection, party, id, json, previous, missed FROM site_tariffs WHERE "
        + condition,
        row => new TariffRow(
            new TariffId(company, row.GetString(0)), KeyOf(row), row.GetString(4),
            row.GetString(5), row.GetInt32(6)),
        values);

    private List<EvseRow> SelectEvses(
        SqliteConnection db, string condition, params ReadOnlySpan<object> values) => db.Select(
        "SELECT e.name, connection, party, id, location, uid, connectors, capabilities, status, "
        + "e.updated, missed FROM site_locations l JOIN site_evses e ON e.location = l.name WHERE "
        + condition,
        ReadEvse, values);

    private EvseRow ReadEvse(SqliteDataReader row)
    {
        BackendKey key = KeyOf(row);
        BackendEvse evse = new(
            new EvseId(company, row.GetString(0)), new LocationId(company, row.GetString(4)),
            key.Connection, key.Party, key.Id, row.GetString(5),
            [
                .. Lines(row.GetString(6)).Select(line => line.Split(' ', 2)).Select(parts =>
                    new BackendConnector(
                        int.Parse(parts[0], CultureInfo.InvariantCulture), parts[1])),
            ],
            [.. Lines(row.GetString(7))]);
        return new EvseRow(
            evse, (BackendStatus)row.GetInt32(8),
            DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(9)), row.GetInt32(10));
    }
}
