using System.Collections.Immutable;
using System.Globalization;
using Microsoft.Data.Sqlite;

namespace Tomada.Ocpp;

/// <summary>
/// Stores a charging station's newest transactions. Only those that are not done stay in memory.
/// The caller serializes access, except to <see cref="Active"/> and <see cref="SyncAsync"/>.
/// </summary>
internal sealed class TransactionStore
{
    private readonly ChargerRecords _records;
    private readonly TransactionRows _rows;
    private readonly int _first;
    private readonly int[] _damaged;
    private volatile ImmutableSortedDictionary<int, OcppTransaction> _active;
    private int _last;

    // The numbers of the newest deferred change, and of the newest that finished a transaction.
    private long _changed;
    private long _finished;

    /// <param name="records">The charging station's records.</param>
    /// <param name="first">The lowest number for a new transaction.</param>
    /// <param name="damagedFiles">Unreadable files of an earlier release. Their numbers stay used.
    /// </param>
    public TransactionStore(ChargerRecords records, int first, IEnumerable<string> damagedFiles)
    {
        (_records, _rows, _first) = (records, new TransactionRows(records), first);
        _damaged = [.. damagedFiles
            .Select(path => ParseNumber(Path.GetFileNameWithoutExtension(path))).OfType<int>()];
        _active = records.ReadAll(TransactionRows.Folder)
            .Select(each => TransactionRows.Parse(each.Text))
            .ToImmutableSortedDictionary(each => each.Number, each => each);
        _last = _damaged.Concat(_active.Keys).Append(records.Store.Read(0, _rows.Last)).Max();
    }

    /// <summary>A snapshot of those that are not done, the oldest first.</summary>
    public IEnumerable<OcppTransaction> Active => _active.Values;

    public int NextNumber => Math.Max(_first, _last + 1);

    public OcppTransaction this[int number] =>
        Find(number) ?? throw new KeyNotFoundException($"There is no transaction {number}.");

    /// <summary>Returns the newest transaction with an ID.</summary>
    public OcppTransaction? Find(string? id, bool isName)
    {
        if (id is null)
        {
            return null;
        }

        if (!isName)
        {
            return ParseNumber(id) is { } number && Find(number) is { } found
                && found.IsCalled(id, isName) ? found : null;
        }

        return _active.GetValueOrDefault(_last) is { } newest && newest.Name == id
            ? newest
            : Search("name = ?2", id, each => each.Name == id).LastOrDefault();
    }

    public IEnumerable<OcppTransaction> WithStartKey(string key) =>
        Search("start_key = ?2", key, each => each.Key == key);

    public IEnumerable<OcppTransaction> WithStopKey(string? key) =>
        key is null ? [] : Search("json ->> '$.end.key' = ?2", key, each => each.End?.Key == key);

    public IEnumerable<OcppTransaction> WithSecret(string secret) =>
        Search("json ->> '$.secret' = ?2", secret, each => each.Secret == secret);

    public IEnumerable<OcppTransaction> At(string evse) =>
        Search("json ->> '$.evse' = ?2", evse, each => each.Evse == evse);

    /// <summary>Returns whether an unknown ID has an unreadable file, or precedes a restore.
    /// </summary>
    public bool IsLost(string? id) =>
        ParseNumber(id) is { } number && (_damaged.Contains(number) || WasSkipped(number));

    /// <summary>Writes a transaction to disk before it returns.</summary>
    public OcppTransaction Save(OcppTransaction changed)
    {
        _records.Store.Write(db => Write(db, changed));
        return Remember(changed);
    }

    /// <summary>
    /// Lets a change share a later sync. Await <see cref="SyncAsync"/> before you acknowledge the
    /// message that caused it.
    /// </summary>
    public OcppTransaction SaveLater(OcppTransaction changed)
    {
        long change = _records.Store.Defer(
            _records.Station, TransactionRows.NameOf(changed.Number), db => Write(db, changed));
        Volatile.Write(ref _changed, change);
        _finished = changed.IsDone ? change : _finished;
        return Remember(changed);
    }

    /// <summary>Completes when every change is on disk.</summary>
    public Task SyncAsync() =>
        _records.Store.SyncAsync(_records.Station, Volatile.Read(ref _changed));

    private static int? ParseNumber(string? text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out int number) ? number : null;

    private bool WasSkipped(int number) =>
        number > 0 && number < _first && NextNumber - _first < OcppLimits.TransactionsKept;

    private OcppTransaction? Find(int number) => _active.GetValueOrDefault(number)
        ?? _records.Store.Read(_finished, db => _rows.Find(db, number));

    /// <summary>Returns those that meet a condition, in SQL and in C#, the oldest first.</summary>
    private IEnumerable<OcppTransaction> Search(
        string condition, string value, Func<OcppTransaction, bool> meets) =>
        _records.Store.Read(_finished, db => _rows.Finished(db, condition, value))
            .Where(each => !_active.ContainsKey(each.Number))
            .Concat(Active.Where(meets))
            .OrderBy(each => each.Number);

    private OcppTransaction Remember(OcppTransaction changed)
    {
        _last = Math.Max(_last, changed.Number);
        _active = changed.IsDone
            ? _active.Remove(changed.Number)
            : _active.SetItem(changed.Number, changed);
        return changed;
    }

    private void Write(SqliteConnection db, OcppTransaction transaction)
    {
        _rows.Put(db, transaction);
        if (transaction.IsDone)
        {
            _rows.Prune(db, except: transaction.Number);
        }
    }
}
