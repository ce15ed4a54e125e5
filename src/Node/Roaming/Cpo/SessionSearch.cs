using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Finds the stored sessions that match a filter, through the narrowest index.</summary>
internal static class SessionSearch
{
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

            // Most sessions are billed, so an eMSP narrows the search more than that state does.
            { State: not null } and not { State: CpoState.Billed, Home: not null } =>
                SelectByDay("cpo_sessions_state_day WHERE state = ?2"),
            { Home: not null, From: null, Until: null } =>
                Select("INDEXED BY cpo_sessions_home WHERE home = ?3"),
            { Home: not null } => SelectByDay("cpo_sessions_home_day WHERE home = ?3"),
            { From: not null } or { Until: not null } => SelectByDay("cpo_sessions_day WHERE true"),
            _ => Select("NOT INDEXED WHERE true"),
        };

        List<long> SelectByDay(string index) => DayIndex.Find(
            connection, "cpo_sessions", from, until, limit,
            (day, above) => Select($"INDEXED BY {index} AND {DayIndex.Day} = ?9", above, day));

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
