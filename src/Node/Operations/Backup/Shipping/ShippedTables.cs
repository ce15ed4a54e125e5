using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Backup.Shipping;

/// <summary>A table whose rows are shipped.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Keys">The columns that identify a row.</param>
/// <param name="Columns">All columns, including the keys.</param>
internal sealed record ShippedTable(
    string Name, ImmutableArray<string> Keys, ImmutableArray<string> Columns)
{
    public string ColumnList => string.Join(", ", Columns.Select(Quote));

    /// <summary>The condition that selects one row by the parameters ?1, ?2 and so on.</summary>
    public string KeyCondition =>
        string.Join(" AND ", Keys.Select((key, at) => $"{Quote(key)} IS ?{at + 1}"));

    /// <summary>The statement that stores a shipped row.</summary>
    public string Insert => $"INSERT OR REPLACE INTO {Quote(Name)} ({ColumnList}) "
        + $"VALUES ({string.Join(", ", Columns.Select((_, at) => $"?{at + 1}"))})";

    /// <summary>The statement that deletes a row by its key.</summary>
    public string Delete => $"DELETE FROM {Quote(Name)} WHERE {KeyCondition}";

    public static string Quote(string name) =>
        $"`{name.Replace("`", "``", StringComparison.Ordinal)}`";
}

/// <summary>Decides which tables of which databases are shipped.</summary>
internal static class ShippedTables
{
    /// <summary>The names of the shipped databases, in the order in which they are read.</summary>
    public static ImmutableArray<string> Files { get; } =
    [
        .. from spec in Databases.All
           where spec.ShippingOrder is not null
           orderby spec.ShippingOrder
           select spec.FileName,
    ];

    /// <summary>
    /// The tables that are not shipped, in the databases that have such tables. Every other table
    /// is shipped. A test lists them, so that a new table needs a decision.
    /// </summary>
    private static readonly Dictionary<string, string[]> s_excluded = new(StringComparer.Ordinal)
    {
        [StoreFile.Name] =
        [
            // The peers have the chain and the waiting transactions.
            "blocks", "certificates", "transactions", "governance", "damaged", "pending",
            "cosigned_heads", "heard_votes", "found_evidence", "found_heads",

            // A copy that lags by a second cannot prove what this node has signed.
            "votes", "cosign_record",

            // These describe the tables above.
            "meta", "parts",
        ],

        // The other eMSPs send their lists again.
        [Databases.Cards.FileName] = ["lists", "listed", "conflicts"],
    };

    /// <summary>Lists the shipped databases that a data directory has.</summary>
    public static IEnumerable<string> In(string dataDirectory, bool exceptGateway = false) =>
        Files.Where(each => File.Exists(Path.Combine(dataDirectory, each))
            && !(exceptGateway && each == GatewayDatabase.Name)
            && !GatewayDatabase.IsRemote(dataDirectory, each));

    /// <summary>Lists those that only the node changes, and that therefore order its copies. A
    /// separate gateway keeps writing after a handover.</summary>
    public static IEnumerable<string> OfNode(string dataDirectory) =>
        In(dataDirectory, exceptGateway: true);

    /// <summary>Lists the tables of a database that are not shipped.</summary>
    /// <param name="database">Its file name.</param>
    /// <param name="isForStandby">Whether the reader is a standby. It must authorize cards as soon
    /// as it takes over, so it cannot wait for the other members' lists.</param>
    public static string[] ExcludedFrom(string database, bool isForStandby) =>
        isForStandby && database == Databases.Cards.FileName
            ? []
            : s_excluded.GetValueOrDefault(database, []);

    public static IEnumerable<string> NamesOf(
        SqliteConnection db, string database, bool isForStandby) => db.Select(
            "SELECT name FROM sqlite_schema WHERE type = 'table' "
            + "AND name NOT GLOB 'sqlite_*' AND name NOT GLOB 'shipping_*' ORDER BY name",
            row => row.GetString(0))
        .Except(ExcludedFrom(database, isForStandby));

    public static List<ShippedTable> Of(
        SqliteConnection db, string database, bool isForStandby = false) =>
        [.. NamesOf(db, database, isForStandby).Select(name => Describe(db, name))];

    public static ShippedTable Describe(SqliteConnection db, string table)
    {
        List<(string Name, long Key)> columns = db.Select(
            "SELECT name, pk FROM pragma_table_info(?1)",
            row => (row.GetString(0), row.GetInt64(1)),
            table);
        ImmutableArray<string> names = [.. columns.Select(each => each.Name)];
        ImmutableArray<string> keys =
            [.. columns.Where(each => each.Key > 0).OrderBy(each => each.Key).Select(x => x.Name)];
        return keys.IsEmpty
            ? new ShippedTable(table, ["rowid"], ["rowid", .. names])
            : new ShippedTable(table, keys, names);
    }
}
