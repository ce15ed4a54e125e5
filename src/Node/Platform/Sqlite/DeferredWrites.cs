using Microsoft.Data.Sqlite;

namespace Tomada.Node.Sqlite;

/// <summary>
/// Changes that wait for a database's next synced write, and run before it. Reads do not see them
/// until then. That write includes all of them, so a crash leaves a state that the program really
/// had. If it fails, they keep waiting. Thread-safe.
/// </summary>
public sealed class DeferredWrites
{
    private readonly Lock _gate = new();

    // Only the newest change of each record waits, so the number of records is the limit.
    private readonly Dictionary<object, Change> _waiting = [];
    private long _newest;
    private long _synced;

    /// <summary>The number of the newest change.</summary>
    public long Newest => Volatile.Read(ref _newest);

    /// <summary>Lets a change wait in place of the record's earlier one. Returns its number.
    /// </summary>
    /// <param name="record">Names the record.</param>
    /// <param name="work">The statements. Only the disk may fail them.</param>
    public long Add(object record, Action<SqliteConnection> work)
    {
        lock (_gate)
        {
            _waiting[record] = new Change(++_newest, work);
            return _newest;
        }
    }

    /// <summary>Returns the number of a record's waiting change, or 0.</summary>
    public long Find(object record)
    {
        lock (_gate)
        {
            return _waiting.GetValueOrDefault(record)?.Number ?? 0;
        }
    }

    /// <summary>Returns whether a change, and all before it, are on disk.</summary>
    public bool IsSynced(long change) => change <= Volatile.Read(ref _synced);

    /// <summary>Runs the changes inside a write, and returns the number of the newest.</summary>
    internal long Run(SqliteConnection db)
    {
        Change[] changes;
        long newest;
        lock (_gate)
        {
            (changes, newest) = ([.. _waiting.Values], _newest);
        }

        Array.ForEach(changes, each => each.Work(db));
        return newest;
    }

    /// <summary>Drops the changes up to a number, once they are on disk.</summary>
    internal void NoteSynced(long newest)
    {
        lock (_gate)
        {
            foreach ((object record, Change change) in _waiting)
            {
                if (change.Number <= newest)
                {
                    _waiting.Remove(record);
                }
            }

            Volatile.Write(ref _synced, newest);
        }
    }

    private sealed record Change(long Number, Action<SqliteConnection> Work);
}
