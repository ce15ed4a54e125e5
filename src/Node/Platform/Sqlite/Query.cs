using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;

namespace Tomada.Node.Sqlite;

/// <summary>
/// Short forms for statements with positional parameters: ?1, ?2 and so on. Each text is compiled
/// once for a connection and kept with it, because compiling costs more than most statements do.
/// Transactions are begun and ended by statements too: a kept statement would refuse to run in
/// another <see cref="SqliteTransaction"/> than its first.
/// </summary>
public static class Query
{
    /// <summary>Statements kept for one connection; more are compiled at each use.</summary>
    private const int KeptStatementsMax = 128;

    private static readonly
        ConditionalWeakTable<SqliteConnection, Dictionary<string, SqliteCommand>> s_kept = [];

    /// <summary>Runs a statement; returns the rows it changed.</summary>
    public static int Execute(
        this SqliteConnection connection, string sql, params ReadOnlySpan<object> values)
    {
        SqliteCommand command = Take(connection, sql, values);
        int changed = command.ExecuteNonQuery();
        Keep(connection, command);
        return changed;
    }

    /// <summary>Runs a query and reads every row.</summary>
    public static List<T> Select<T>(
        this SqliteConnection connection,
        string sql,
        Func<SqliteDataReader, T> read,
        params ReadOnlySpan<object> values)
    {
        SqliteCommand command = Take(connection, sql, values);
        List<T> rows = [];
        using (SqliteDataReader reader = command.ExecuteReader())
        {
            while (reader.Read())
            {
                rows.Add(read(reader));
            }
        }

        Keep(connection, command);
        return rows;
    }

    /// <summary>Runs a query whose rows may not fit into memory.</summary>
    public static void ForEach(
        this SqliteConnection connection,
        string sql,
        Action<SqliteDataReader> read,
        params ReadOnlySpan<object> values)
    {
        using SqliteCommand command = Take(connection, sql, values);
        using SqliteDataReader reader = command.ExecuteReader();
        while (reader.Read())
        {
            read(reader);
        }
    }

    /// <summary>Runs a query that returns one integer.</summary>
    public static long Number(
        this SqliteConnection connection, string sql, params ReadOnlySpan<object> values) =>
        connection.Select(sql, row => row.GetInt64(0), values)[0];

    /// <summary>Runs statements without parameters, and does not keep them compiled.</summary>
    public static void RunScript(this SqliteConnection connection, string sql)
    {
        using SqliteCommand command = connection.CreateCommand();
#pragma warning disable CA2100 // The text is a constant of this program, never input.
        command.CommandText = sql;
#pragma warning restore CA2100
        // ExecuteNonQuery would hide the failure of any statement after one that returns rows.
        using SqliteDataReader results = command.ExecuteReader();
        while (results.NextResult())
        {
        }
    }

    /// <summary>Returns the subquery for a parameter from <see cref="ToList"/>.</summary>
    public static string ListAt(int parameter) => $"(SELECT value FROM json_each(?{parameter}))";

    /// <summary>Returns the value of a parameter that holds a list.</summary>
    public static string ToList(IEnumerable<string> items) =>
        new JsonArray([.. items.Select(each => JsonValue.Create(each))]).ToJsonString();

    /// <summary>A column that holds bytes.</summary>
    public static byte[] Blob(this SqliteDataReader reader, int column) =>
        reader.GetFieldValue<byte[]>(column);

    /// <summary>
    /// The statement leaves the kept ones while it is used: a query inside another finds its own.
    /// </summary>
    private static SqliteCommand Take(
        SqliteConnection connection, string sql, ReadOnlySpan<object> values)
    {
        if (s_kept.GetOrCreateValue(connection).Remove(sql, out SqliteCommand? command))
        {
            for (int i = 0; i < values.Length; i++)
            {
                command.Parameters[i].Value = values[i];
            }

            return command;
        }

        command = connection.CreateCommand();
#pragma warning disable CA2100 // Statements are constants of this program; values are parameters.
        command.CommandText = sql;
#pragma warning restore CA2100
        for (int i = 0; i < values.Length; i++)
        {
            command.Parameters.AddWithValue(FormattableString.Invariant($"?{i + 1}"), values[i]);
        }

        return command;
    }

    private static void Keep(SqliteConnection connection, SqliteCommand command)
    {
        Dictionary<string, SqliteCommand> kept = s_kept.GetOrCreateValue(connection);
        if (kept.Count >= KeptStatementsMax || !kept.TryAdd(command.CommandText, command))
        {
            command.Dispose();
        }
    }
}
