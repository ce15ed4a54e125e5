using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Finds the stored sessions that match a filter, through the narrowest index.</summary>
internal static class SessionSearch
{
    private const long DayMs = 86_400_000;

    // It must equal the expression of the index cpo_sessions_day.
    private const string Day = "started_ms / 86400000";

    /// <summary>Lists the sequence numbers before another one, the newest first.</summary>
    public static List<long> Find(
        SqliteConnection connection, SessionFilter filter, long before, int limit)
    {
        long from = filter.From?.UnixMs ?? long.MinValue;
        long until = filter.Until?.UnixMs ?? long.MaxValue;
        return filter switch
        {
            { Evse: not null } => Select("INDEXED BY cpo_sessions_evse WHERE evse = ?4"),
            { NeedsReview: true } => Select("INDEXED BY cpo_sessions_review WHERE true"),
            { From: not null } or { Until: not null } => SelectByDay(),
            { Home: not null } => Select("INDEXED BY cpo_sessions_home WHERE home = ?3"),
            _ => Select("NOT INDEXED WHERE true"),
        };

        // Within a day, the index is in the order of the result, so no query sorts the whole range.
        List<long> SelectByDay()
        {
            List<long> found = [];
            for (long last = until / DayMs; LastDay(last) is [var day]; last = day - 1)
            {
                List<long> more = Select(
                    $"INDEXED BY cpo_sessions_day WHERE {Day} = ?9",
                    above: found.Count == limit ? found.LastOrDefault() : 0, day);
                found = [.. found.Concat(more).OrderDescending().Take(limit)];
            }

            return found;
        }

        List<long> LastDay(long last) => connection.Select(
            $"SELECT {Day} FROM cpo_sessions WHERE {Day} BETWEEN ?1 AND ?2 ORDER BY 1 DESC LIMIT 1",
            row => row.GetInt64(0), from / DayMs, last);

        List<long> Select(string source, long above = 0, long day = 0) => connection.Select(
            $"SELECT sequence FROM cpo_sessions {source} AND sequence < ?1 AND sequence > ?8 "
            + (filter.NeedsReview ? "AND needs_review = 1 " : "")
            + "AND ?2 IN (0, state) AND ?3 IN ('', home) AND ?4 IN ('', evse) "
            + "AND started_ms >= ?5 AND started_ms < ?6 ORDER BY sequence DESC LIMIT ?7",
            row => row.GetInt64(0),
            before, (int)(filter.State ?? 0), $"{filter.Home}", $"{filter.Evse}", from, until,
            limit, above, day);
    }
}
