using Tomada.Node.Sqlite;

namespace Tomada.Node.Devices.Rows;

/// <summary>The tables of devices in the node's file, version by version.</summary>
internal static class DeviceTables
{
    public static StoreExtension Extension { get; } = new("devices", [
        """
        CREATE TABLE device_credentials (
            device TEXT PRIMARY KEY, hmac BLOB NOT NULL,
            sha256 BLOB NOT NULL) WITHOUT ROWID, STRICT;
        CREATE TABLE device_log (
            sequence INTEGER PRIMARY KEY AUTOINCREMENT, device TEXT NOT NULL, topic TEXT NOT NULL,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX device_log_topic ON device_log (topic);
        CREATE TABLE device_replies (
            device TEXT NOT NULL, id TEXT NOT NULL, at_ms INTEGER NOT NULL, body_hash BLOB NOT NULL,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (device, id)) WITHOUT ROWID, STRICT;
        CREATE TABLE device_reservations (
            sequence INTEGER PRIMARY KEY AUTOINCREMENT, device TEXT NOT NULL, id TEXT NOT NULL,
            trip BLOB, bytes BLOB NOT NULL, sha256 BLOB NOT NULL, UNIQUE (device, id)) STRICT;
        CREATE INDEX device_reservations_trip ON device_reservations (trip);
        """,

        // Certificates and tokens, beside the secrets of device_credentials.
        """
        CREATE TABLE device_proofs (
            device TEXT NOT NULL, kind INTEGER NOT NULL, until_ms INTEGER NOT NULL,
            proof BLOB NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (device, kind)) WITHOUT ROWID, STRICT;
        """,

        // Where the ledger was when a row was written; older rows do not know.
        """
        ALTER TABLE device_log ADD COLUMN height INTEGER;
        ALTER TABLE device_log ADD COLUMN ledger_ms INTEGER;
        """,

        // Each reply looks for those that are a day old; without this it read all of them.
        "CREATE INDEX device_replies_at ON device_replies (at_ms)",

        // How trips ended that have left the ledger's state.
        """
        ALTER TABLE device_reservations ADD COLUMN end_bytes BLOB;
        ALTER TABLE device_reservations ADD COLUMN end_sha256 BLOB;
        CREATE INDEX device_reservations_open ON device_reservations (sequence)
            WHERE trip IS NOT NULL AND end_bytes IS NULL;
        """,

        // LegWatches uses it: ledger times, a BreakReason in denied, and a LegExcuse in moved_for.
        """
        CREATE TABLE station_watches (
            leg TEXT PRIMARY KEY, usable_at INTEGER NOT NULL, denied INTEGER,
            moved_for INTEGER) WITHOUT ROWID, STRICT;
        """,
    ]);
}
