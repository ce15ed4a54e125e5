using System.Collections.Immutable;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>The database's tables and their migrations.</summary>
internal static class StoreSchema
{
    public const string Core = "core";

    private static readonly StoreExtension s_core = new(Core, [
        """
        CREATE TABLE meta (
            key TEXT PRIMARY KEY, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) WITHOUT ROWID, STRICT;
        CREATE TABLE votes (
            height INTEGER NOT NULL, kind INTEGER NOT NULL, ballot INTEGER NOT NULL,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (height, kind, ballot)) WITHOUT ROWID, STRICT;
        CREATE TABLE blocks (
            height INTEGER PRIMARY KEY, first_index INTEGER NOT NULL UNIQUE,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE TABLE certificates (
            height INTEGER PRIMARY KEY, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE TABLE transactions (
            id BLOB PRIMARY KEY, height INTEGER NOT NULL, log_index INTEGER NOT NULL,
            sha256 BLOB NOT NULL) WITHOUT ROWID, STRICT;
        CREATE TABLE pending (
            arrival INTEGER PRIMARY KEY AUTOINCREMENT, id BLOB NOT NULL UNIQUE,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        """,
        """
        CREATE TABLE damaged (
            height INTEGER PRIMARY KEY, block BLOB, block_sha256 BLOB,
            certificate BLOB, certificate_sha256 BLOB) STRICT;
        CREATE TABLE governance (
            root BLOB PRIMARY KEY, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) WITHOUT ROWID, STRICT;
        """,

        // No table changes. The version keeps out programs that would not read the vote log.
        "SELECT 1",
    ]);

    /// <summary>Returns the spec of <c>node.db</c> with the tables of other parts.</summary>
    public static DatabaseSpec With(ImmutableArray<StoreExtension> extensions) =>
        Databases.Main with { Parts = [s_core, .. extensions] };
}
