using System.Globalization;
using System.Text.Json;
using Npgsql;
using NpgsqlTypes;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Postgres;

/// <summary>A table of the schema.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Key">The columns of its primary key, separated by commas.</param>
internal sealed record SqlTable(string Name, string Key);

/// <summary>
/// The values of one row by column: text, numbers, booleans, times, money, enums, IDs, null, or a
/// function that writes JSON. All rows of a table have the same columns.
/// </summary>
internal sealed class SqlRow(SqlTable table) : Dictionary<string, object?>
{
    public SqlTable Table => table;
}

/// <summary>
/// Collects rows and inserts or updates them with one statement for each table. They travel as
/// JSON, which PostgreSQL converts to the types of the columns without loss.
/// </summary>
internal sealed class RowBuffer(SqlTransaction sql)
{
    // One statement cannot write a key twice, so the newest row replaces an earlier one.
    private readonly Dictionary<SqlTable, Dictionary<string, SqlRow>> _tables = [];
    private int _count;

    public async ValueTask AddAsync(IEnumerable<SqlRow> rows)
    {
        foreach (SqlRow row in rows)
        {
            if (!_tables.TryGetValue(row.Table, out Dictionary<string, SqlRow>? table))
            {
                _tables[row.Table] = table = [];
            }

            table[string.Join('\n', row.Table.Key.Split(", ").Select(each => row[each]))] = row;
            if (++_count >= PostgresLimits.BufferedRowsMax)
            {
                await SendAsync();
            }
        }
    }

    public async Task SendAsync()
    {
        foreach ((SqlTable table, Dictionary<string, SqlRow> rows) in _tables)
        {
            string columns = string.Join(
                ", ", rows.Values.First().Keys.Select(each => $"{each} = excluded.{each}"));
            byte[] json = Json(rows.Values);
            await sql.RunAsync(
                $"""
                INSERT INTO {table.Name} AS stored
                SELECT * FROM json_populate_recordset(NULL::{table.Name}, $1)
                ON CONFLICT ({table.Key}) DO UPDATE SET {columns}
                WHERE stored IS DISTINCT FROM excluded
                """,
                new NpgsqlParameter { NpgsqlDbType = NpgsqlDbType.Json, Value = json });
        }

        _tables.Clear();
        _count = 0;
    }

    public static byte[] Json(IEnumerable<SqlRow> rows) => JsonBytes.Of(json =>
    {
        json.WriteStartArray();
        foreach (SqlRow row in rows)
        {
            json.WriteStartObject();
            foreach ((string column, object? value) in row.Where(x => x.Value is not null))
            {
                json.WritePropertyName(column);
                Write(json, value!);
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
    });

    private static void Write(Utf8JsonWriter json, object value)
    {
        switch (value)
        {
            case bool flag:
                json.WriteBooleanValue(flag);
                break;
            case Action<Utf8JsonWriter> write:
                write(json);
                break;
            case Money money:
                json.WriteNumberValue(LedgerRows.Scaled(money.Amount, money.Currency.Exponent));
                break;
            case Enum name:
                json.WriteStringValue(EnumNames.UpperSnake(name.ToString()));
                break;
            default:
                json.WriteStringValue(Convert.ToString(value, CultureInfo.InvariantCulture));
                break;
        }
    }
}
