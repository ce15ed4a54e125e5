using Npgsql;

namespace Tomada.Node.Postgres;

/// <summary>
/// One database transaction that has the schema to itself among all nodes. Disposing it rolls back
/// everything unless <see cref="SaveAsync"/> was called.
/// </summary>
internal sealed class SqlTransaction : IAsyncDisposable
{
    private readonly NpgsqlConnection _connection;
    private readonly CancellationToken _stop;
    private NpgsqlTransaction? _transaction;

    private SqlTransaction(NpgsqlConnection connection, CancellationToken stop) =>
        (_connection, _stop) = (connection, stop);

    /// <summary>Connects, and waits until no other node is writing to the schema.</summary>
    public static async Task<SqlTransaction> BeginAsync(
        PostgresTarget target, CancellationToken stop)
    {
        SqlTransaction sql = new(await target.OpenAsync(stop), stop);
        try
        {
            // Npgsql's default isolation level lets later statements see what the last holder of
            // the lock wrote, whatever the server's default is.
            sql._transaction = await sql._connection.BeginTransactionAsync(stop);
            await sql.RunAsync(
                """
                SELECT set_config('search_path', quote_ident($1), true),
                  set_config('idle_in_transaction_session_timeout', $2::text, true),
                  pg_advisory_xact_lock(hashtext('tomada'), hashtext($1))
                """,
                target.Schema, (int)PostgresLimits.StatementTimeout.TotalMilliseconds);
            return sql;
        }
        catch
        {
            await sql.DisposeAsync();
            throw;
        }
    }

    public async Task RunAsync(string text, params object[] values)
    {
        await using NpgsqlCommand command = Command(text, values);
        await command.ExecuteNonQueryAsync(_stop);
    }

    /// <summary>Runs a migration, which can take long on large tables.</summary>
    public async Task MigrateAsync(string script)
    {
        await using NpgsqlCommand command = Command(script, []);
        command.CommandTimeout = (int)PostgresLimits.MigrationTimeout.TotalSeconds;
        await command.ExecuteNonQueryAsync(_stop);
    }

    public async Task<List<T>> SelectAsync<T>(
        string text, Func<NpgsqlDataReader, T> read, params object[] values)
    {
        await using NpgsqlCommand command = Command(text, values);
        await using NpgsqlDataReader reader = await command.ExecuteReaderAsync(_stop);
        List<T> rows = [];
        while (await reader.ReadAsync(_stop))
        {
            rows.Add(read(reader));
        }

        return rows;
    }

    public Task SaveAsync() => _transaction!.CommitAsync(_stop);

    public ValueTask DisposeAsync() => _connection.DisposeAsync();

    private NpgsqlCommand Command(string text, object[] values)
    {
        NpgsqlCommand command = new(text, _connection, _transaction);
        foreach (object value in values)
        {
            command.Parameters.Add(value as NpgsqlParameter ?? new() { Value = value });
        }

        return command;
    }
}
