using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Roaming;

/// <summary>
/// Pages through a table's sessions of a time range, with an index on the day of their start.
/// Within a day, the index is in the order of the result, so no query sorts the whole range.
/// </summary>
internal static class DayIndex
{
    /// <summary>It must equal the expression of the index.</summary>
    public const string Day = "started_ms / 86400000";

    private const long DayMs = 86_400_000;

    /// <summary>Returns the highest row IDs of a day that are above another one, in order.
    /// </summary>
    public delegate List<long> SelectDay(long day, long above);

    /// <summary>Lists the highest row IDs of all days in a range of Unix ms, in order.</summary>
    public static List<long> Find(
        SqliteConnection connection, string table, long from, long until, int limit,
        SelectDay select)
    {
        List<long> found = [];
        for (long last = until / DayMs; LastDay(last) is [var day]; last = day - 1)
        {
            List<long> more = select(day, above: found.Count == limit ? found.LastOrDefault() : 0);
            found = [.. found.Concat(more).OrderDescending().Take(limit)];
        }

        return found;

        List<long> LastDay(long last) => connection.Select(
            $"SELECT {Day} FROM {table} WHERE {Day} BETWEEN ?1 AND ?2 ORDER BY 1 DESC LIMIT 1",
            row => row.GetInt64(0), from / DayMs, last);
    }
}
