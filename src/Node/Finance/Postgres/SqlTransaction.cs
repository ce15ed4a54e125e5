using Npgsql;

namespace Tomada.Node.Postgres;

/// <summary>
/// One database transaction that has the schema to itself among all nodes. Disposing it rolls back
/// everything unless <see cref="SaveAsync"/> was called.
/// </summary>
/// <remarks>
/// Npgsql blocks the thread that cancels a statement until the server responds. It therefore never
/// gets the node's token, so that a hung server cannot delay a shutdown or a handover.
/// </remarks>
internal sealed class SqlTransaction : IAsyncDisposable
{
    private readonly CancellationTokenSource _abandoned = new();
    private readonly CancellationToken _stop;
    private NpgsqlConnection? _connection;
    private NpgsqlTransaction? _transaction;
    private Task _running = Task.CompletedTask;

    private SqlTransaction(CancellationToken stop) => _stop = stop;

    /// <summary>Connects, and waits until no other node is writing to the schema.</summary>
    public static async Task<SqlTransaction> BeginAsync(
        PostgresTarget target, CancellationToken stop)
    {
        SqlTransaction sql = new(stop);
        try
        {
            await sql.CallAsync(async abandoned =>
            {
                sql._connection = await target.OpenAsync(abandoned);
                // Npgsql's default isolation level lets later statements see what the last holder
                // of the lock wrote, whatever the server's default is.
                sql._transaction = await sql._connection.BeginTransactionAsync(abandoned);
            });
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

    public Task RunAsync(string text, params object[] values) => CallAsync(async abandoned =>
    {
        await using NpgsqlCommand command = Command(text, values);
        await command.ExecuteNonQueryAsync(abandoned);
    });

    /// <summary>Runs a migration, which can take long on large tables.</summary>
    public Task MigrateAsync(string script) => CallAsync(async abandoned =>
    {
        await using NpgsqlCommand command = Command(script, []);
        command.CommandTimeout = (int)PostgresLimits.MigrationTimeout.TotalSeconds;
        await command.ExecuteNonQueryAsync(abandoned);
    });

    public async Task<List<T>> SelectAsync<T>(
        string text, Func<NpgsqlDataReader, T> read, params object[] values)
    {
        List<T> rows = [];
        await CallAsync(async abandoned =>
        {
            await using NpgsqlCommand command = Command(text, values);
            await using NpgsqlDataReader reader = await command.ExecuteReaderAsync(abandoned);
            while (await reader.ReadAsync(abandoned))
            {
                rows.Add(read(reader));
            }
        });
        return rows;
    }

    public Task SaveAsync() => CallAsync(stop => _transaction!.CommitAsync(stop));

    /// <summary>Closes the connection. After a stop, that continues in the background.</summary>
    public async ValueTask DisposeAsync() => await CloseAsync().WaitAsync(_stop)
        .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private async Task CloseAsync()
    {
        using (_abandoned)
        {
            await _abandoned.CancelAsync();
            await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await (_connection?.DisposeAsync() ?? ValueTask.CompletedTask);
        }
    }

    private Task CallAsync(Func<CancellationToken, Task> call)
    {
        _stop.ThrowIfCancellationRequested();
        _running = call(_abandoned.Token);
        return _running.WaitAsync(_stop);
    }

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
