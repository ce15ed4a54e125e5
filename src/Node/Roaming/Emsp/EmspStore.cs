using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// Stores the sessions of the company's drivers. Writes run one after another, and those that wait
/// share one sync. It has its own file, so that consensus votes never wait for it.
/// </summary>
internal sealed class EmspStore : IDisposable
{
    private readonly UnsavedProgress<LegId, LiveProgress> _unsaved =
        new(EmspLimits.ProgressSaveInterval);

    private readonly Database _database;
    private readonly WriteQueue _writes;
    private TaskCompletionSource _written = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <param name="dataDirectory">The node's directory.</param>
    /// <param name="everyBatch">Upkeep that shares the sync of other writes.</param>
    /// <param name="log">See <see cref="DatabaseSpec.Log"/>.</param>
    public EmspStore(
        string dataDirectory, Action<SessionRows>? everyBatch = null, ILogger? log = null)
    {
        _database = Database.Open(dataDirectory, Spec with { Log = log });
        _writes = new WriteQueue(_database, EmspLimits.QueueMax, EmspLimits.BatchMax, db =>
        {
            everyBatch?.Invoke(new SessionRows(db, _unsaved));
            _database.AfterSync(SignalWritten);
        });
    }

    public static DatabaseSpec Spec { get; } =
        Databases.Drivers.WithSteps(
            SessionRows.Schema, SessionRows.BackendChanges, TermsRows.Schema, PlanRows.Schema,
            BillRows.Schema, SessionRows.Days, SessionRows.AdHoc,
            OutsidePartyRows.Schema + OutsideLineRows.Schema, OutsideLineRows.PaidByHand,
            JournalRows.Schema, OutsidePartyRows.TaxTreatment, BillRows.Repeats, ListRows.Schema);

    /// <inheritdoc cref="WriteQueue.Closed"/>
    public Task Closed => _writes.Closed;

    /// <summary>Completes when the next batch of writes is on disk.</summary>
    public Task Written => Volatile.Read(ref _written).Task;

    /// <inheritdoc cref="Database.PurgeAsync"/>
    public Task<string?> PurgeAsync() => _database.PurgeAsync();

    /// <inheritdoc cref="Database.Failed"/>
    public Task Failed => _database.Failed;

    public bool IsIdle => _writes.IsIdle;

    /// <summary>Runs a function alone, and returns its result once its writes are on disk. An
    /// exception rolls them back.</summary>
    public Task<T> WriteAsync<T>(Func<SessionRows, T> work, CancellationToken ct) =>
        _writes.WriteAsync(db => work(new SessionRows(db, _unsaved)), ct: ct);

    /// <summary>Writes at once, outside the queue. It is meant for the node's start.</summary>
    public T Write<T>(Func<SessionRows, T> work) =>
        _database.Write(db => work(new SessionRows(db, _unsaved)));

    /// <summary>Reads what is on disk, with the newest progress, from any thread.</summary>
    public T Read<T>(Func<SessionRows, T> query) =>
        _database.Read(db => query(new SessionRows(db, _unsaved)));

    /// <summary>Saves progress at intervals, and a last time when it is canceled.</summary>
    public Task SaveProgressAsync(TimeProvider wall, CancellationToken ct) => _unsaved.RunAsync(
        legs => _writes.WriteAsync(
            db => Array.ForEach(legs, leg => SaveProgress(new SessionRows(db), leg)),
            ct: CancellationToken.None),
        wall, ct);

    /// <inheritdoc cref="WriteQueue.CloseAsync"/>
    public Task CloseAsync() => _writes.CloseAsync();

    public void Dispose()
    {
        _ = _writes.CloseAsync();
        _database.Dispose();
    }

    private void SaveProgress(SessionRows onDisk, LegId leg)
    {
        LiveProgress live = _unsaved.Find(leg)!;
        if (onDisk.Find(leg) is { } stored && live.AddTo(stored) is var newer && newer != stored)
        {
            onDisk.Put(newer, live.HeardAt);
        }

        _database.AfterSync(() => _unsaved.Forget(leg, live));
    }

    private void SignalWritten() => Interlocked
        .Exchange(ref _written, new(TaskCreationOptions.RunContinuationsAsynchronously))
        .SetResult();
}
