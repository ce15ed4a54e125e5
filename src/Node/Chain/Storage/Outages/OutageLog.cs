using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Storage.Outages;

/// <summary>A time in which an EVSE was offline or faulty, by the ledger clock.</summary>
/// <param name="Evse">The EVSE.</param>
/// <param name="FromMs">The start.</param>
/// <param name="UntilMs">The end, or <see cref="OutageLog.Ongoing"/>.</param>
internal readonly record struct Outage(EvseId Evse, long FromMs, long UntilMs);

/// <summary>
/// Stores the outages that this node has observed. The ledger does not record whether a charging
/// station is connected. One thread records, and any thread may read.
/// </summary>
internal sealed class OutageLog : IDisposable
{
    public const string FileName = "outages.db";
    public const long Ongoing = long.MaxValue;

    private const string Tables =
        """
        CREATE TABLE IF NOT EXISTS outages (
            id INTEGER PRIMARY KEY, evse TEXT NOT NULL, start INTEGER NOT NULL,
            until INTEGER NOT NULL) STRICT;
        CREATE INDEX IF NOT EXISTS outages_by_end ON outages (until, evse);
        CREATE INDEX IF NOT EXISTS outages_by_evse ON outages (evse, start, until);
        """;

    private readonly DerivedFile _file;

    // The EVSEs that are down, each with the last check that found it so.
    private readonly Dictionary<EvseId, long> _down;
    private long _checks;
    private int _version;

    public OutageLog(string dataDirectory)
    {
        _file = new DerivedFile(dataDirectory, Databases.Outages, Tables);
        _down = _file.Use(connection => connection.Select(
            "SELECT DISTINCT evse FROM outages WHERE until = ?1",
            row => EvseId.Parse(row.GetString(0)), Ongoing)).ToDictionary(each => each, _ => 0L);
    }

    /// <summary>Changes whenever an outage starts or ends.</summary>
    public int Version => Volatile.Read(ref _version);

    /// <summary>Records one check of all EVSEs. It writes only if something has changed.</summary>
    /// <param name="down">The EVSEs that are down.</param>
    /// <param name="isUnchecked">Whether another EVSE keeps its state instead of being up.</param>
    /// <param name="previous">The previous check, which is when new outages start.</param>
    /// <param name="now">The time of this check.</param>
    public void Record(
        IEnumerable<EvseId> down, Func<EvseId, bool> isUnchecked, Timestamp previous, Timestamp now)
    {
        _checks++;
        List<EvseId> started = [];
        foreach (EvseId evse in down)
        {
            if (_down.ContainsKey(evse))
            {
                _down[evse] = _checks;
            }
            else
            {
                started.Add(evse);
            }
        }

        List<EvseId> ended =
            [.. _down.Where(x => x.Value != _checks && !isUnchecked(x.Key)).Select(x => x.Key)];
        if (started.Count + ended.Count == 0)
        {
            return;
        }

        _file.Write(connection =>
        {
            ended.ForEach(evse => End(connection, evse.ToString(), now));
            started.ForEach(evse => connection.Execute(
                "INSERT INTO outages (evse, start, until) VALUES (?1, ?2, ?3)",
                evse.ToString(), previous.UnixMs, Ongoing));
            connection.Execute(
                "DELETE FROM outages WHERE until < ?1",
                now.UnixMs - (Uptime.YearDays * DayRows.DayMs));
        });
        ended.ForEach(evse => _down.Remove(evse));
        started.ForEach(evse => _down.Add(evse, _checks));
        Interlocked.Increment(ref _version);
    }

    /// <summary>Lists the outages of an EVSE that lasted beyond a time, oldest first.</summary>
    public List<Outage> Read(EvseId evse, Timestamp since) => _file.Use(db => db.Select(
        "SELECT start, until FROM outages WHERE evse = ?1 AND +until > ?2 ORDER BY start",
        row => new Outage(evse, row.GetInt64(0), row.GetInt64(1)), evse.ToString(), since.UnixMs));

    public void Dispose() => _file.Dispose();

    /// <summary>Ends an outage. Above the limit, joins the EVSE's two closest ones.</summary>
    private static void End(SqliteConnection db, string evse, Timestamp now)
    {
        db.Execute(
            "UPDATE outages SET until = max(start, ?3) WHERE until = ?1 AND evse = ?2",
            Ongoing, evse, now.UnixMs);
        List<(long Id, long From, long Until)> all = db.Select(
            "SELECT id, start, until FROM outages WHERE evse = ?1 ORDER BY start",
            row => (row.GetInt64(0), row.GetInt64(1), row.GetInt64(2)), evse);
        if (all.Count > OutageLimits.OutagesPerEvseMax)
        {
            // The second moves up to the first, so the total downtime stays the same.
            int at = Enumerable.Range(1, all.Count - 1).MinBy(i => all[i].From - all[i - 1].Until);
            db.Execute("DELETE FROM outages WHERE id = ?1", all[at].Id);
            db.Execute(
                "UPDATE outages SET until = until + ?2 WHERE id = ?1",
                all[at - 1].Id, all[at].Until - all[at].From);
        }
    }
}
