using System.Collections.Immutable;
using System.Text;
using System.Text.RegularExpressions;
using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Node.Postgres;

/// <summary>The position of the writers, from the table sync_status.</summary>
/// <param name="FirstHeight">The first block that was written; null before that.</param>
/// <param name="Height">The last block that was written.</param>
/// <param name="Digest">The hash of that block.</param>
/// <param name="LedgerHeight">The newest state that any row was read from.</param>
/// <param name="Edition">The edition of the next block; null before the first write.</param>
internal sealed record SyncStatus(
    long? FirstHeight, long Height, string? Digest, long LedgerHeight, int? Edition);

/// <summary>Creates and migrates the schema, and rejects one that this node must not write.
/// </summary>
internal static partial class PostgresSchema
{
    /// <summary>The scripts in order. The n-th brings the schema to version n.</summary>
    public static ImmutableArray<string> Migrations => field.IsDefault
        ? field = [.. typeof(PostgresSchema).Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith("postgres/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .Select(ReadScript)]
        : field;

    /// <summary>Brings the schema to the newest version within the caller's transaction.</summary>
    /// <param name="sql">The transaction.</param>
    /// <param name="target">The database.</param>
    /// <param name="genesis">The node's network; null if it has none yet.</param>
    /// <param name="migrations">The scripts.</param>
    /// <exception cref="UserException">The schema is newer, or of another network.</exception>
    public static async Task<SyncStatus> PrepareAsync(
        SqlTransaction sql, PostgresTarget target, Genesis? genesis,
        ImmutableArray<string> migrations)
    {
        int version = await ReadVersionAsync(sql, target, genesis, migrations.Length);
        if (version == 0)
        {
            await CreateAsync(sql, target);
        }

        foreach (string script in migrations[version..])
        {
            await sql.MigrateAsync(WithComments(script));
        }

        if (version == 0)
        {
            await sql.RunAsync(
                "INSERT INTO sync_status (schema_version, network_id, network_name) "
                + "VALUES ($1, $2, $3)",
                migrations.Length, genesis?.NetworkId.ToString() ?? "",
                genesis?.Draft.Name ?? "");
        }
        else if (version < migrations.Length)
        {
            await sql.RunAsync("UPDATE sync_status SET schema_version = $1", migrations.Length);
        }

        return (await sql.SelectAsync(
            "SELECT first_height, height, block_digest, ledger_height, edition FROM sync_status",
            row => new SyncStatus(
                row.GetFieldValue<long?>(0), row.GetInt64(1), row.GetValue(2) as string,
                row.GetInt64(3), row.GetFieldValue<int?>(4))))[0];
    }

    /// <summary>Checks that this node can write to the database, and changes nothing.</summary>
    /// <exception cref="UserException">It cannot.</exception>
    public static async Task CheckAsync(
        PostgresTarget target, Genesis? genesis, CancellationToken stop)
    {
        try
        {
            // Neither change is saved. They show whether the user is allowed to write.
            await using SqlTransaction sql = await SqlTransaction.BeginAsync(target, stop);
            if (await ReadVersionAsync(sql, target, genesis, Migrations.Length) == 0)
            {
                await PrepareAsync(sql, target, genesis, Migrations);
            }

            await sql.RunAsync("UPDATE sync_status SET height = height WHERE false");
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            throw target.Explain(failure);
        }
    }

    /// <returns>0 if the schema has no tables of Tomada.</returns>
    private static async Task<int> ReadVersionAsync(
        SqlTransaction sql, PostgresTarget target, Genesis? genesis, int newest)
    {
        // A query of the catalog sees tables that were created while this one waited for the lock.
        if (await sql.SelectAsync(
            "SELECT 1 FROM pg_tables WHERE schemaname = $1 AND tablename = 'sync_status'",
            _ => true, target.Schema) is [])
        {
            return 0;
        }

        // A newer schema may have changed every column but this one.
        if (await sql.SelectAsync("SELECT schema_version FROM sync_status", row => row.GetInt32(0))
            is not [> 0 and var version])
        {
            throw UserException.Configuration(
                $"The table sync_status in PostgreSQL at {target.Name} was changed by hand. Drop "
                + "the schema, and the node writes it again.");
        }

        if (version > newest)
        {
            throw UserException.Configuration(
                $"PostgreSQL at {target.Name} has schema version {version}, but this version of "
                + $"Tomada supports only up to {newest}. Upgrade Tomada, or choose another "
                + "schema.");
        }

        (string id, string name) = (await sql.SelectAsync(
            "SELECT network_id, network_name FROM sync_status",
            row => (row.GetString(0), row.GetString(1))))[0];
        return genesis is null || id == genesis.NetworkId.ToString()
            ? version
            : throw UserException.Configuration(
                $"PostgreSQL at {target.Name} holds the history of the network '{name}' ({id}), "
                + $"but this node belongs to '{genesis.Draft.Name}' ({genesis.NetworkId}). "
                + "Choose another schema or database.");
    }

    private static async Task CreateAsync(SqlTransaction sql, PostgresTarget target)
    {
        (string encoding, bool exists) = (await sql.SelectAsync(
            "SELECT current_setting('server_encoding'), "
            + "EXISTS (SELECT 1 FROM pg_namespace WHERE nspname = $1)",
            row => (row.GetString(0), row.GetBoolean(1)), target.Schema))[0];
        if (encoding != "UTF8")
        {
            throw UserException.Configuration(
                $"PostgreSQL at {target.Name} has the encoding {encoding}, which cannot store "
                + "every name. Create the database with ENCODING 'UTF8'.");
        }

        // IF NOT EXISTS would need a privilege that the owner of an existing schema may lack.
        if (!exists)
        {
            await sql.RunAsync($"CREATE SCHEMA \"{target.Schema}\"");
        }
    }

    /// <summary>Appends a COMMENT statement for each commented table, view and column.</summary>
    private static string WithComments(string script)
    {
        StringBuilder all = new(script);
        foreach (Match table in CommentedTable().Matches(script))
        {
            string name = table.Groups["name"].Value;
            Add($"{table.Groups["kind"]} {name}", table);
            foreach (Match column in CommentedColumn().Matches(table.Groups["columns"].Value))
            {
                Add($"COLUMN {name}.{column.Groups["name"]}", column);
            }
        }

        return all.ToString();

        void Add(string subject, Match match) => all
            .Append("\nCOMMENT ON ").Append(subject).Append(" IS '")
            .Append(match.Groups["text"].Value.Replace("'", "''", StringComparison.Ordinal))
            .Append("';");
    }

    private static string ReadScript(string name)
    {
        using StreamReader reader =
            new(typeof(PostgresSchema).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    [GeneratedRegex(
        @"^-- (?<text>.+)\nCREATE (?<kind>TABLE|VIEW) (?<name>\w+) \(\n(?<columns>(  .+\n)+)",
        RegexOptions.Multiline)]
    private static partial Regex CommentedTable();

    [GeneratedRegex(@"^  (?<name>\w+).* -- (?<text>.+)$", RegexOptions.Multiline)]
    private static partial Regex CommentedColumn();
}
