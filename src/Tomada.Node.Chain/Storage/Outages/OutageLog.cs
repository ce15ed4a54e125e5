using Tomada.Node.Sqlite;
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
        """;

    private readonly DerivedFile _file;
    private readonly HashSet<EvseId> _down;
    private int _version;

    public OutageLog(string dataDirectory)
    {
        _file = new DerivedFile(dataDirectory, Databases.Outages, Tables);
        _down = [.. Read(new Timestamp(Ongoing - 1)).Select(each => each.Evse)];
    }

    /// <summary>Changes whenever an outage starts or ends.</summary>
    public int Version => Volatile.Read(ref _version);

    /// <summary>Records one check of all EVSEs. It writes only if something has changed.</summary>
    /// <param name="evses">Whether each EVSE on the ledger is up. Null keeps its state.</param>
    /// <param name="previous">The previous check, which is when new outages start.</param>
    /// <param name="now">The time of this check.</param>
    public void Record(IReadOnlyDictionary<EvseId, bool?> evses, Timestamp previous, Timestamp now)
    {
        EvseId[] started =
        [
            .. evses.Where(each => each.Value == false && !_down.Contains(each.Key))
                .Select(each => each.Key),
        ];
        EvseId[] ended = [.. _down.Where(each => evses.GetValueOrDefault(each, true) == true)];
        if (started.Length + ended.Length == 0)
        {
            return;
        }

        _file.Write(connection =>
        {
            foreach (EvseId evse in ended)
            {
                connection.Execute(
                    "UPDATE outages SET until = max(start, ?3) WHERE until = ?1 AND evse = ?2",
                    Ongoing, evse.ToString(), now.UnixMs);
            }

            foreach (EvseId evse in started)
            {
                connection.Execute(
                    "INSERT INTO outages (evse, start, until) VALUES (?1, ?2, ?3)",
                    evse.ToString(), previous.UnixMs, Ongoing);
            }

            connection.Execute(
                """
                DELETE FROM outages WHERE id <= (SELECT max(id) FROM outages) - ?1 AND until <> ?2
                """,
                OutageLimits.OutagesMax, Ongoing);
        });
        _down.ExceptWith(ended);
        _down.UnionWith(started);
        Interlocked.Increment(ref _version);
    }

    /// <summary>Lists the outages that lasted beyond a time, oldest first.</summary>
    public List<Outage> Read(Timestamp since) => _file.Use(connection => connection.Select(
        "SELECT evse, start, until FROM outages WHERE until > ?1 ORDER BY id",
        row => new Outage(EvseId.Parse(row.GetString(0)), row.GetInt64(1), row.GetInt64(2)),
        since.UnixMs));

    public void Dispose() => _file.Dispose();
}
