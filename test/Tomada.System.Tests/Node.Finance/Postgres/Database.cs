using System.Globalization;
using Npgsql;
using Tomada.Node.Configuration;

namespace Tomada.Node.Finance.Tests.Postgres;

/// <summary>The tests share one server and run one at a time, because some of them kill it.
/// </summary>
[CollectionDefinition(nameof(Database))]
public sealed class DatabaseUsers : ICollectionFixture<Database>;

/// <summary>Debian's PostgreSQL. Each test uses a schema of its own.</summary>
public sealed class Database : IAsyncLifetime
{
    private PostgresServer? _server;
    private int _schemas;

    internal PostgresServer Server
    {
        get
        {
            CheckLevel.RequireTool("postgresql", _server is not null);
            return _server;
        }
    }

    public async ValueTask InitializeAsync() => _server =
        PostgresServer.Programs is null ? null : await PostgresServer.CreateAsync(syncs: false);

    public ValueTask DisposeAsync() => _server?.DisposeAsync() ?? ValueTask.CompletedTask;

    public PostgresConfig NewSchema() => new(Server.UrlWithPassword, null, $"test_{++_schemas}");

    /// <summary>Runs SQL, and returns each row as its values joined by bars.</summary>
    public async Task<List<string>> QueryAsync(PostgresConfig schema, string query)
    {
        await using NpgsqlConnection connection = await Server.OpenAsync(schema.Schema!);
        return await QueryAsync(connection, query);
    }

    public static async Task<List<string>> QueryAsync(NpgsqlConnection connection, string query)
    {
        await using NpgsqlCommand command = new(query, connection);
        await using NpgsqlDataReader reader = await command.ExecuteReaderAsync();
        List<string> rows = [];
        do
        {
            while (await reader.ReadAsync())
            {
                rows.Add(string.Join('|', Enumerable.Range(0, reader.FieldCount).Select(
                    i => Convert.ToString(reader.GetValue(i), CultureInfo.InvariantCulture))));
            }
        }
        while (await reader.NextResultAsync());
        return rows;
    }

    /// <summary>Returns every row of every table but sync_status.</summary>
    public async Task<List<string>> DumpAsync(PostgresConfig schema)
    {
        List<string> tables = await QueryAsync(
            schema,
            "SELECT tablename FROM pg_tables WHERE schemaname = current_schema "
            + "AND tablename <> 'sync_status' ORDER BY 1");
        return tables is [] ? [] : await QueryAsync(schema, string.Concat(
            tables.Select(each => $"SELECT '{each}', t::text FROM {each} t ORDER BY 2;")));
    }

    /// <summary>Waits until the schema exists and has reached a block.</summary>
    public async Task ReachAsync(PostgresConfig schema, long height)
    {
        await using NpgsqlConnection sql = await Server.OpenAsync(schema.Schema!);
        await Eventually.UntilAsync(async () =>
            await QueryAsync(sql, "SELECT to_regclass('sync_status') IS NULL") is ["False"]
            && await QueryAsync(sql, $"SELECT height >= {height} FROM sync_status") is ["True"]);
    }
}
