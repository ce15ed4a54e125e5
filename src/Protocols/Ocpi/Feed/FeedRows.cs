using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>A location as backends get it. Times are wall times in Unix seconds.</summary>
/// <param name="Number">Its position in the order of creation.</param>
/// <param name="Id">Its ledger ID.</param>
/// <param name="IsFromBackend">Whether it came from one of this company's backends.</param>
/// <param name="Updated">The time of the last change, including its EVSEs and their statuses.
/// </param>
/// <param name="Version">Counts those changes.</param>
/// <param name="ContentVersion">The version of the last change that was not only a status.</param>
/// <param name="Json">Its fields, without party, EVSEs and time.</param>
internal sealed record LocationRow(
    long Number, LocationId Id, bool IsFromBackend, long Updated, long Version,
    long ContentVersion, string Json);

/// <summary>An EVSE as backends get it.</summary>
/// <param name="Location">The number of its location.</param>
/// <param name="Id">Its ledger ID.</param>
/// <param name="Status">Its OCPI status.</param>
/// <param name="Updated">The time of the last change, including its status.</param>
/// <param name="ContentUpdated">The time of the last change that was not only a status.</param>
/// <param name="Version">Its location's version at the last change.</param>
/// <param name="Json">Its fields, without status and times.</param>
internal sealed record EvseRow(
    long Location, EvseId Id, string Status, long Updated, long ContentUpdated, long Version,
    string Json)
{
    public const string Removed = "REMOVED";
}

/// <summary>A tariff as backends get it.</summary>
internal sealed record TariffRow(
    long Number, TariffId Id, bool IsFromBackend, long Updated, TariffContent Content);

/// <summary>The feed's tables in ocpi.db. They keep the network's EVSEs out of memory.</summary>
internal static class FeedRows
{
    public const string Schema =
        """
        CREATE TABLE feed_locations (
            number INTEGER PRIMARY KEY AUTOINCREMENT,
            ledger_id TEXT NOT NULL UNIQUE,
            ocpi_id TEXT NOT NULL UNIQUE COLLATE NOCASE,
            company TEXT NOT NULL,
            from_backend INTEGER NOT NULL,
            updated INTEGER NOT NULL,
            version INTEGER NOT NULL,
            content_version INTEGER NOT NULL,
            json TEXT NOT NULL);
        CREATE TABLE feed_evses (
            location INTEGER NOT NULL,
            ledger_id TEXT NOT NULL,
            ocpi_id TEXT NOT NULL COLLATE NOCASE,
            status TEXT NOT NULL,
            updated INTEGER NOT NULL,
            content_updated INTEGER NOT NULL,
            version INTEGER NOT NULL,
            json TEXT NOT NULL,
            UNIQUE (location, ledger_id));
        CREATE INDEX feed_evses_ocpi_id ON feed_evses (ocpi_id);
        CREATE INDEX feed_evses_removed ON feed_evses (updated) WHERE status = 'REMOVED';
        CREATE TABLE feed_tariffs (
            number INTEGER PRIMARY KEY AUTOINCREMENT,
            ledger_id TEXT NOT NULL UNIQUE,
            company TEXT NOT NULL,
            from_backend INTEGER NOT NULL,
            updated INTEGER NOT NULL,
            content BLOB NOT NULL);
        """;

    public const string Locations =
        """
        SELECT number, ledger_id, from_backend, updated, version, content_version, json
        FROM feed_locations
        """;

    public const string Tariffs =
        "SELECT number, ledger_id, from_backend, updated, content FROM feed_tariffs";

    private const string Evses =
        """
        SELECT location, ledger_id, status, updated, content_updated, version, json FROM feed_evses
        """;

    public static LocationRow? FindLocation(SqliteConnection db, string ocpiId) =>
        db.Select(Locations + " WHERE ocpi_id = ?1", ReadLocation, ocpiId).FirstOrDefault();

    public static LocationRow? FindLocation(SqliteConnection db, long number) =>
        db.Select(Locations + " WHERE number = ?1", ReadLocation, number).FirstOrDefault();

    public static TariffRow? FindTariff(SqliteConnection db, TariffId id) =>
        db.Select(Tariffs + " WHERE ledger_id = ?1", ReadTariff, id.ToString()).FirstOrDefault();

    /// <summary>Lists a location's EVSEs that changed after a version.</summary>
    public static List<EvseRow> EvsesAt(SqliteConnection db, long location, long after = 0) =>
        db.Select(
            Evses + " WHERE location = ?1 AND version > ?2 ORDER BY ledger_id", ReadEvse,
            location, after);

    /// <summary>
    /// Lists the rows of an EVSE, the current one first. It has several if it was withdrawn and
    /// later published at another location.
    /// </summary>
    public static List<EvseRow> RowsOf(SqliteConnection db, string uid) => db.Select(
        Evses + " WHERE ocpi_id = ?1 ORDER BY status = 'REMOVED', updated DESC", ReadEvse, uid);

    /// <summary>Stores a location. A new one has the number 0. Returns its number.</summary>
    public static long Put(SqliteConnection db, LocationRow row) => db.Select(
        """
        INSERT OR REPLACE INTO feed_locations VALUES (nullif(?1, 0), ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)
        RETURNING number
        """,
        read => read.GetInt64(0),
        row.Number, row.Id.ToString(), OutgoingIds.Of(row.Id), row.Id.Company.Value,
        row.IsFromBackend, row.Updated, row.Version, row.ContentVersion, row.Json)[0];

    public static void Put(SqliteConnection db, EvseRow row) => db.Execute(
        """
        INSERT INTO feed_evses VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)
        ON CONFLICT DO UPDATE
        SET status = ?4, updated = ?5, content_updated = ?6, version = ?7, json = ?8
        """,
        row.Location, row.Id.ToString(), OutgoingIds.Of(row.Id), row.Status, row.Updated,
        row.ContentUpdated, row.Version, row.Json);

    /// <summary>Stores a tariff. A new one has the number 0.</summary>
    public static void Put(SqliteConnection db, TariffRow row) => db.Execute(
        "INSERT OR REPLACE INTO feed_tariffs VALUES (nullif(?1, 0), ?2, ?3, ?4, ?5, ?6)",
        row.Number, row.Id.ToString(), row.Id.Company.Value, row.IsFromBackend, row.Updated,
        TariffContent.Codec.Encode(row.Content));

    public static LocationRow ReadLocation(SqliteDataReader row) => new(
        row.GetInt64(0), LocationId.Parse(row.GetString(1)), row.GetBoolean(2), row.GetInt64(3),
        row.GetInt64(4), row.GetInt64(5), row.GetString(6));

    public static TariffRow ReadTariff(SqliteDataReader row) => new(
        row.GetInt64(0), TariffId.Parse(row.GetString(1)), row.GetBoolean(2), row.GetInt64(3),
        TariffContent.Codec.Decode(row.Blob(4)));

    private static EvseRow ReadEvse(SqliteDataReader row) => new(
        row.GetInt64(0), EvseId.Parse(row.GetString(1)), row.GetString(2), row.GetInt64(3),
        row.GetInt64(4), row.GetInt64(5), row.GetString(6));
}
