using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Ledger;

/// <summary>A table while a block runs.</summary>
public abstract class WorkingTable
{
    /// <summary>The rows now.</summary>
    internal abstract object Snapshot { get; }

    /// <summary>How many rows of the state tree may differ from before the block.</summary>
    internal abstract int ProvenTouched { get; }

    /// <summary>Takes the newest write back.</summary>
    internal abstract void Undo();

    /// <summary>
    /// Adds what differs from the rows before the block, and the bytes of what is there now.
    /// </summary>
    internal abstract void AddChangesTo(
        List<StateChange> changes, ImmutableArray<StateValue>.Builder values);
}

/// <summary>What a block did to one row so far.</summary>
/// <param name="Key">The row's.</param>
/// <param name="Was">Whether there was one before the block.</param>
/// <param name="Before">That one.</param>
/// <param name="IsNow">Whether there is one now.</param>
/// <param name="Now">That one.</param>
internal readonly record struct RowChange<TKey, TValue>(
    TKey Key, bool Was, TValue? Before, bool IsNow, TValue? Now);

/// <summary>
/// The rows of one table while a block runs: read and write them here only. What is written lies
/// beside the sorted rows until somebody asks for them, so a row that every transaction writes is
/// sorted in once for the block.
/// </summary>
public sealed class WorkingTable<TKey, TValue> : WorkingTable
    where TKey : notnull
{
    private readonly Table<TKey, TValue> _table;
    private readonly ImmutableSortedDictionary<TKey, TValue> _before;
    private readonly Stack<WorkingTable> _written;
    private readonly WorkMeter _work;

    // Survives a roll-back: a row that was touched and restored is found equal at the end. Its own
    // order reaches nothing.
    private Dictionary<TKey, TouchedRow>? _touched;

    private ImmutableSortedDictionary<TKey, TValue> _rows;
    private TouchedRow? _unsorted;
    private Overwritten? _newest;
    private RowChange<TKey, TValue>[]? _changes = [];

    /// <param name="table">Which.</param>
    /// <param name="rows">Before the block.</param>
    /// <param name="written">Is told of each write, to take them back in order.</param>
    /// <param name="work">Counts the writes to a proven table.</param>
    internal WorkingTable(
        Table<TKey, TValue> table, ImmutableSortedDictionary<TKey, TValue> rows,
        Stack<WorkingTable> written, WorkMeter work)
    {
        _work = work;
        _table = table;
        _before = rows;
        _rows = rows;
        _written = written;
    }

    /// <summary>All rows now, by key; the very ones of before the block while no write
    /// stands.</summary>
    public ImmutableSortedDictionary<TKey, TValue> Rows =>
        _newest is null ? _before : _unsorted is null ? _rows : SortIn();

    internal override object Snapshot => Rows;

    internal override int ProvenTouched => _table.IsProven ? _touched?.Count ?? 0 : 0;

    /// <summary>The rows that this block may have changed, by key.</summary>
    internal RowChange<TKey, TValue>[] Changes => _changes ??= ListChanges();

    public bool TryGet(TKey key, [MaybeNullWhen(false)] out TValue value)
    {
        if (_touched is null || !_touched.TryGetValue(key, out TouchedRow? row))
        {
            return _before.TryGetValue(key, out value);
        }

        value = row.Change.Now;
        return row.Change.IsNow;
    }

    public bool Contains(TKey key) => TryGet(key, out _);

    /// <summary>A row that must exist.</summary>
    public TValue Get(TKey key)
    {
        bool exists = TryGet(key, out TValue? value);
        Invariant.Require(exists, $"row {key} of table {_table.Name} exists");
        return value!;
    }

    /// <summary>Adds or replaces a row.</summary>
    public void Put(TKey key, TValue value) => Write(key, true, value);

    /// <summary>Removes a row; nothing happens when there is none.</summary>
    public void Remove(TKey key) => Write(key, false, default);

    internal override void Undo()
    {
        Set(_newest!.Row, _newest.Was, _newest.Value);
        _newest = _newest.Earlier;
    }

    internal override void AddChangesTo(
        List<StateChange> changes, ImmutableArray<StateValue>.Builder values)
    {
        if (!_table.IsProven || _newest is null)
        {
            return;
        }

        foreach (RowChange<TKey, TValue> row in Changes)
        {
            if (row.IsNow)
            {
                if (!row.Was || !ReferenceEquals(row.Before, row.Now))
                {
                    StateValue value = new(_table.PathOf(row.Key), _table.Value.Encode(row.Now!));
                    values.Add(value);
                    changes.Add(new StateChange(value.Path, Digest.Of(value.Bytes)));
                }
            }
            else if (row.Was)
            {
                changes.Add(new StateChange(_table.PathOf(row.Key), null));
            }
        }
    }

    private void Write(TKey key, bool isNow, TValue? now)
    {
        ref TouchedRow? row = ref CollectionsMarshal.GetValueRefOrAddDefault(
            _touched ??= [], key, out _);
        if (row is null)
        {
            bool was = _before.TryGetValue(key, out TValue? before);
            row = new TouchedRow { Change = new(key, was, before, was, before) };
            _changes = null;
        }

        // Also if the value is equal: arrays compare by reference, which differs between members.
        if (isNow || row.Change.IsNow)
        {
            Count(row, isNow, now);
        }

        if (row.Change.IsNow != isNow
            || !EqualityComparer<TValue>.Default.Equals(row.Change.Now, now))
        {
            _newest = new Overwritten(row, row.Change.IsNow, row.Change.Now, _newest);
            _written.Push(this);
            Set(row, isNow, now);
        }
    }

    private void Count(TouchedRow row, bool isNow, TValue? now)
    {
        if (!_table.IsProven)
        {
            return;
        }

        int size = isNow ? _table.SizeSteps?.Invoke(now!) ?? 0 : 0;
        _work.Add(row.IsCounted
            ? 1 + (size / WorkMeter.RewritesPerHashing)
            : WorkMeter.RowSteps + size);
        row.IsCounted = true;
    }

    private void Set(TouchedRow row, bool isNow, TValue? now)
    {
        row.Change = row.Change with { IsNow = isNow, Now = now };
        _changes = null;
        if (!row.IsUnsorted)
        {
            (row.IsUnsorted, row.NextUnsorted, _unsorted) = (true, _unsorted, row);
        }
    }

    private ImmutableSortedDictionary<TKey, TValue> SortIn()
    {
        ImmutableSortedDictionary<TKey, TValue>.Builder all = _rows.ToBuilder();
        for (; _unsorted is { } row; _unsorted = row.NextUnsorted)
        {
            row.IsUnsorted = false;
            if (row.Change.IsNow)
            {
                all[row.Change.Key] = row.Change.Now!;
            }
            else
            {
                all.Remove(row.Change.Key);
            }
        }

        return _rows = all.ToImmutable();
    }

    private RowChange<TKey, TValue>[] ListChanges()
    {
        TouchedRow[] rows = new TouchedRow[_touched!.Count];
        _touched.Values.CopyTo(rows, 0);
        IComparer<TKey> keys = _before.KeyComparer;
        Array.Sort(rows, (one, other) => keys.Compare(one.Change.Key, other.Change.Key));
        return Array.ConvertAll(rows, row => row.Change);
    }

    private sealed class TouchedRow
    {
        public RowChange<TKey, TValue> Change { get; set; }

        /// <summary>Whether the sorted rows may have it otherwise.</summary>
        public bool IsUnsorted { get; set; }

        public bool IsCounted { get; set; }

        public TouchedRow? NextUnsorted { get; set; }
    }

    /// <summary>What a row was before a write, and the table's write before that one.</summary>
    private sealed record Overwritten(
        TouchedRow Row, bool Was, TValue? Value, Overwritten? Earlier);
}
