using Microsoft.Data.Sqlite;
using Tomada.Node.Common;

namespace Tomada.Node.Sqlite;

/// <summary>Brings a file's tables to this program's version.</summary>
internal static class Migrations
{
    /// <summary>
    /// Applies the missing steps in one transaction, so that a failed step changes nothing and
    /// event shipping sees all new tables or none.
    /// </summary>
    /// <exception cref="DataDirectoryException">A newer version wrote the file.</exception>
    public static void Run(SqliteConnection connection, DatabaseSpec spec) =>
        connection.Transact(db =>
        {
            if (spec.Marker != VersionMarker.UserVersion)
            {
                db.RunScript(
                    "CREATE TABLE IF NOT EXISTS parts "
                    + "(name TEXT PRIMARY KEY, version INTEGER NOT NULL)"
                    + (spec.Marker == VersionMarker.StrictParts ? " STRICT" : ""));
            }

            bool isNew = spec.Parts.All(part => ReadVersion(db, spec, part) == 0);
            foreach (StoreExtension part in spec.Parts)
            {
                Upgrade(db, spec, part);
            }

            if (isNew)
            {
                spec.OnCreated?.Invoke(db);
            }

            return true;
        });

    private static void Upgrade(SqliteConnection db, DatabaseSpec spec, StoreExtension part)
    {
        long version = ReadVersion(db, spec, part);
        if (version > part.Migrations.Length)
        {
            throw new DataDirectoryException(
                spec.DescribeNewer?.Invoke(part, version)
                ?? $"{db.DataSource} was written by a newer version of Tomada. Start the node with "
                + "that version.");
        }

        if (version < 0)
        {
            throw SqliteFiles.Malformed("the schema version is negative");
        }

        for (int next = (int)version + 1; next <= part.Migrations.Length; next++)
        {
            db.RunScript(part.Migrations[next - 1]);
            if (spec.Marker == VersionMarker.UserVersion)
            {
                db.RunScript(FormattableString.Invariant($"PRAGMA user_version = {next}"));
            }
            else
            {
                db.Execute("INSERT OR REPLACE INTO parts VALUES (?1, ?2)", part.Name, next);
            }
        }
    }

    private static long ReadVersion(SqliteConnection db, DatabaseSpec spec, StoreExtension part) =>
        spec.Marker == VersionMarker.UserVersion
            ? db.Number("PRAGMA user_version")
            : db.Number("SELECT ifnull(max(version), 0) FROM parts WHERE name = ?1", part.Name);
}
