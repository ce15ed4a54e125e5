using System.Collections.Concurrent;
using Tomada.Api.Control;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>
/// Stores the status changes of this company's EVSEs. They serve only for diagnosis, so they have
/// their own file, whose writes never delay consensus. One thread writes; any thread may read.
/// </summary>
internal sealed class StatusHistory : IDisposable
{
    private const string Tables = """
        CREATE TABLE IF NOT EXISTS changes (
            evse TEXT NOT NULL, number INTEGER NOT NULL, at INTEGER NOT NULL, status TEXT NOT NULL,
            PRIMARY KEY (evse, number)) WITHOUT ROWID, STRICT;
        CREATE TABLE IF NOT EXISTS errors (
            evse TEXT NOT NULL, number INTEGER NOT NULL, error TEXT NOT NULL,
            PRIMARY KEY (evse, number)) WITHOUT ROWID, STRICT;
        CREATE TRIGGER IF NOT EXISTS change_deleted AFTER DELETE ON changes BEGIN
            DELETE FROM errors WHERE evse = old.evse AND number = old.number;
        END;
        """;

    private readonly DerivedFile _file;
    private readonly ConcurrentDictionary<string, Change> _newest;

    public StatusHistory(string dataDirectory)
    {
        _file = new DerivedFile(dataDirectory, Databases.EvseStatus, Tables);
        // SQLite takes the other columns from the row that has the maximum.
        _newest = new(_file.Use(connection => connection.Select(
            "SELECT evse, max(number), at, status FROM changes GROUP BY evse",
            row => KeyValuePair.Create(
                row.GetString(0),
                new Change(row.GetInt64(1), new Timestamp(row.GetInt64(2)), row.GetString(3))))));
    }

    /// <summary>The names of the EVSEs that have a history.</summary>
    public IEnumerable<string> Names => _newest.Keys;

    /// <summary>Returns when an EVSE got this status, or null if that is not recorded yet.
    /// </summary>
    public Timestamp? Since(EvseId evse, string status) =>
        _newest.GetValueOrDefault(evse.Name) is { } last && last.Status == status ? last.At : null;

    /// <summary>Returns the changes of an EVSE, newest first.</summary>
    public EvseStatusChangeAnswer[] Read(EvseId evse) =>
    [
        .. _file.Use(connection => connection.Select(
            """
            SELECT at, status, error FROM changes LEFT JOIN errors USING (evse, number)
            WHERE evse = ?1 ORDER BY number DESC
            """,
            row => new EvseStatusChangeAnswer(
                new Timestamp(row.GetInt64(0)), row.GetString(1),
                row.IsDBNull(2) ? null : row.GetString(2)),
            evse.Name)),
    ];

    /// <summary>Stores what has changed, and deletes the history of EVSEs that are gone.</summary>
    /// <param name="statuses">Statuses by the EVSE's name. Null for an EVSE that is gone.</param>
    /// <param name="now">The ledger clock.</param>
    /// <param name="errorOf">Returns the error that came with an EVSE's status.</param>
    public void Record(
        IReadOnlyDictionary<string, string?> statuses, Timestamp now,
        Func<string, string?>? errorOf = null)
    {
        (string Evse, Change Change)[] changes =
        [
            .. from each in statuses
               let last = _newest.GetValueOrDefault(each.Key)
               where each.Value is not null && last?.Status != each.Value
               select (each.Key, new Change((last?.Number ?? 0) + 1, now, each.Value!)),
        ];
        string[] gone =
            [.. statuses.Keys.Where(evse => statuses[evse] is null && _newest.ContainsKey(evse))];
        if (changes.Length + gone.Length == 0)
        {
            return;
        }

        _file.Write(connection =>
        {
            const string Delete = "DELETE FROM changes WHERE evse = ?1 AND number <= ?2";
            foreach ((string evse, Change change) in changes)
            {
                connection.Execute(
                    "INSERT OR REPLACE INTO changes VALUES (?1, ?2, ?3, ?4)",
                    evse, change.Number, now.UnixMs, change.Status);
                if (errorOf?.Invoke(evse) is { } error)
                {
                    connection.Execute(
                        "INSERT OR REPLACE INTO errors VALUES (?1, ?2, ?3)",
                        evse, change.Number, error);
                }

                connection.Execute(Delete, evse, change.Number - EvseLimits.HistoryMax);
            }

            Array.ForEach(gone, evse => connection.Execute(Delete, evse, long.MaxValue));
        });
        Array.ForEach(changes, each => _newest[each.Evse] = each.Change);
        Array.ForEach(gone, evse => _newest.TryRemove(evse, out _));
    }

    public void Dispose() => _file.Dispose();

    private sealed record Change(long Number, Timestamp At, string Status);
}
