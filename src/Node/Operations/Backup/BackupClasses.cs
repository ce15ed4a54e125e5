using System.Collections.Immutable;
using System.IO.Enumeration;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Backup;

/// <summary>Assigns every file of the data directory to a backup class.</summary>
public static class BackupClasses
{
    internal const string Roads = "roads.graph";

    /// <summary>The first matching pattern decides. <c>*</c> also matches <c>/</c>.</summary>
    public static ImmutableArray<(string Pattern, BackupClass Class)> Table { get; } =
    [
        // Unfinished writes. A database's log is read through SQLite, with the database.
        ("*.new", BackupClass.Excluded),
        ("*.db-wal", BackupClass.Excluded),
        ("*.db-shm", BackupClass.Excluded),
        ("*.db-journal", BackupClass.Excluded),
        ("node.db.*", BackupClass.Excluded),
        ("backup.tmp/*", BackupClass.Excluded),
        ("restore.tmp/*", BackupClass.Excluded),
        ("map.tmp/*", BackupClass.Excluded),
        ("shipping.tmp*", BackupClass.Excluded),

        // A restored node retires its voting key, so it has no use for the newest votes.
        ("node.db-votes", BackupClass.Excluded),

        // The state of a running process.
        ("lock", BackupClass.Excluded),
        ("disk-probe.tmp", BackupClass.Excluded),
        ("backup.lock", BackupClass.Excluded),
        ("endpoints.json", BackupClass.Excluded),
        ("broker/mosquitto.pid", BackupClass.Excluded),
        ("ocpp/gateway.lock", BackupClass.Excluded),
        ("ocpp/gateway.host", BackupClass.Excluded),
        ("ocpp/copy-records", BackupClass.Excluded),
        ("ocpp/chargers/*/heard", BackupClass.Excluded),
        ("cables/*", BackupClass.Excluded),
        ("ocpp/turn", BackupClass.Excluded),
        ("ocpp/orders/*", BackupClass.Excluded),
        ("ocpp/chargers/*/trace", BackupClass.Excluded),

        // A restore begins a new generation, which makes the directory the newest copy.
        ("follower", BackupClass.Excluded),
        ("instance.json", BackupClass.Excluded),
        ("standby.json", BackupClass.Excluded),
        ("standby.events", BackupClass.Excluded),
        ("last-backup.json", BackupClass.Excluded),
        (DailyBackup.FileName, BackupClass.Excluded),
        ("ocpp/local-list.json", BackupClass.Excluded),
        ("revisions/*", BackupClass.Excluded),
        ("ocpp/revisions/*", BackupClass.Excluded),

        // Kept for diagnosis only.
        ("last-import.json", BackupClass.Excluded),
        ("damaged/*", BackupClass.Excluded),
        ("replaced/*", BackupClass.Excluded),
        ("lost+found/*", BackupClass.Excluded),
        ("ocpp/chargers/*/messages/*", BackupClass.Excluded),

        // Public data, and often larger than everything else together.
        ("basemap.pmtiles", BackupClass.Excluded),
        ("roads.cache/*", BackupClass.Excluded),

        .. Databases.All.Select(each => (each.FileName, each.Backup)),

        ("tomada.json", BackupClass.Essential),
        ("control.token", BackupClass.Essential),
        ("accounts.json", BackupClass.Essential),
        ("map.json", BackupClass.Essential),
        ("revoked-tokens", BackupClass.Essential),
        ("invoices/*", BackupClass.Essential),
        ("keys/*", BackupClass.Essential),
        ("ocpp/*", BackupClass.Essential),
        ("broker/*", BackupClass.Essential),

        (Roads, BackupClass.Replaceable),
        (BackupMarks.FileName, BackupClass.Replaceable),

        ("states/synced", BackupClass.Derived),
        ("states/periods.*", BackupClass.Derived),

        // The states of the last day expire within a day anyway.
        ("states/*", BackupClass.Excluded),
    ];

    /// <summary>Returns a file's class, or null if Tomada does not write such a file.</summary>
    /// <param name="path">Relative to the data directory, with <c>/</c> between folders.</param>
    public static BackupClass? Of(string path)
    {
        foreach ((string pattern, BackupClass found) in Table)
        {
            if (FileSystemName.MatchesSimpleExpression(pattern, path, ignoreCase: false))
            {
                return found;
            }
        }

        return null;
    }

    /// <summary>Returns whether a path is one of the node's SQLite databases.</summary>
    public static bool IsDatabase(string path) => Databases.All.Any(each => each.FileName == path);
}
