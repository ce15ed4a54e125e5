using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;

namespace Tomada.Node.Postgres;

/// <summary>
/// Writes the ledger's history to PostgreSQL, behind the chain and outside consensus. The position
/// is stored only in the database, so any number of nodes can write to one schema in turns.
/// </summary>
/// <param name="target">The database.</param>
/// <param name="store">The node's blocks and history index.</param>
/// <param name="ledger">Returns the newest state.</param>
/// <param name="clock">The clock for pauses.</param>
/// <param name="logger">Receives progress and failures.</param>
internal sealed partial class PostgresWriter(
    PostgresTarget target, NodeStore store, Func<LedgerState> ledger, TimeProvider clock,
    ILogger logger)
{
    private SyncStatus? _status;
    private string? _problem;
    private long _currentAt = clock.GetTimestamp();
    private long _loggedAt = clock.GetTimestamp();
    private long? _pausedAt;
    private bool _isAnnounced;

    // The periods of the last write. It is weak so that an outage keeps no old state in memory.
    private WeakReference? _periods;

    /// <summary>The last block in the database; null until the node has read it there.</summary>
    public long? Height => Volatile.Read(ref _status)?.Height;

    /// <summary>Why the last write failed; null if it succeeded.</summary>
    public string? Problem => Volatile.Read(ref _problem);

    /// <summary>Returns whether the node itself has caught up with the network.</summary>
    public Func<bool> IsNodeCurrent { get; init; } = () => true;

    /// <summary>The size of a batch. Tests lower it.</summary>
    public int BatchEntries { get; init; } = PostgresLimits.BatchEntriesMax;

    /// <summary>
    /// Returns the first block that must not be pruned. A nearly full disk ends the hold, because
    /// a follower can close a gap in the reports, but a full disk would stop the node.
    /// </summary>
    public long FirstNeeded(DiskSpace? space) =>
        space is { IsLow: true } ? long.MaxValue : (Height ?? 0) + 1;

    /// <summary>The health check. It reads only memory.</summary>
    public IEnumerable<HealthFinding> Check()
    {
        long newest = ledger().Height;
        bool isLate = Height < newest
            && clock.GetElapsedTime(Volatile.Read(ref _currentAt)) > PostgresLimits.LagMax;
        string? message = Problem ?? (isLate
            ? $"PostgreSQL at {target.Name} is at block {Height} of {newest}. If the gap does not "
                + "shrink, check the database's load and locks."
            : null);
        return message is null ? [] : [new(HealthCodes.PostgresBehind, "", message)];
    }

    /// <summary>The worker never fails. It has a health check of its own.</summary>
    public Worker CreateWorker() => new("PostgreSQL copy", StepAsync);

    /// <summary>Writes one batch, if the database is behind. Returns false if that failed.
    /// </summary>
    public async Task<bool> TryWriteAsync(CancellationToken stop)
    {
        try
        {
            bool wasNodeCurrent = IsNodeCurrent();
            SyncStatus status = await WriteAsync(stop);
            Volatile.Write(ref _status, status);
            Report(status, wasNodeCurrent);
            return true;
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            string problem = target.Explain(failure).Message;
            if (Interlocked.Exchange(ref _problem, problem) != problem)
            {
                LogFailed(logger, problem);
            }

            (_periods, _isAnnounced) = (null, false);
            return false;
        }
    }

    private async Task<SyncStatus> WriteAsync(CancellationToken stop)
    {
        LedgerState state = ledger();
        await WaitForIndexAsync(state.Height, stop);
        await using SqlTransaction sql = await SqlTransaction.BeginAsync(target, stop);
        SyncStatus status = await PostgresSchema.PrepareAsync(
            sql, target, state.Genesis, PostgresSchema.Migrations);
        _periods = status == _status ? _periods : null;
        if (status.Height >= state.Height)
        {
            await HistoryBatch.RequireSameTipAsync(sql, state);
        }
        else if (status.LedgerHeight <= state.Height)
        {
            // Otherwise this node is behind another writer, and would write older rows.
            HistoryBatch batch = new(sql, store.Chain, new(state, store.History), BatchEntries);
            bool isFirst = status.FirstHeight is null;
            status = await batch.WriteAsync(status, _periods);
            _periods = new WeakReference(state.Periods);
            if (isFirst && status.FirstHeight is > 1 and var first)
            {
                LogPartial(logger, first);
            }
        }

        await sql.SaveAsync();
        return status;
    }

    private async Task WaitForIndexAsync(long height, CancellationToken stop)
    {
        using TimeLimit late = new(PostgresLimits.StatementTimeout, clock, stop);
        try
        {
            await store.History.ReachAsync(height, late.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw UserException.Failed(
                $"Writing to PostgreSQL waits for {HistoryIndex.FileName}: "
                + (store.History.Failure ?? "the node is still reading its chain."));
        }
    }

    /// <summary>When the database is current, it lets several blocks gather for one write.
    /// </summary>
    private async Task<Due> StepAsync(CancellationToken stop)
    {
        await Task.Yield();
        if (_pausedAt is { } began && ledger().Height <= Height
            && clock.GetElapsedTime(began) < PostgresLimits.IdlePeriod)
        {
            return Due.In(PostgresLimits.WritePause);
        }

        _pausedAt = null;
        if (!await TryWriteAsync(stop))
        {
            return Due.In(PostgresLimits.RetryPause);
        }

        if (_status is { } status
            && (status.Height == status.LedgerHeight || status.LedgerHeight > ledger().Height))
        {
            _pausedAt = clock.GetTimestamp();
            return Due.In(PostgresLimits.WritePause);
        }

        return Due.Now;
    }

    private void Report(SyncStatus status, bool wasNodeCurrent)
    {
        Volatile.Write(ref _problem, null);
        bool isCurrent = status.Height == status.LedgerHeight;
        if (isCurrent)
        {
            Volatile.Write(ref _currentAt, clock.GetTimestamp());
        }

        if (isCurrent && wasNodeCurrent && !_isAnnounced)
        {
            _isAnnounced = true;
            LogCurrent(logger, target.Name, status.Height);
        }
        else if (!isCurrent && clock.GetElapsedTime(_loggedAt) >= PostgresLimits.ProgressPeriod)
        {
            (_loggedAt, _isAnnounced) = (clock.GetTimestamp(), false);
            LogProgress(logger, status.Height, status.LedgerHeight);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "PostgreSQL at {Target} is up to date at block {Height}.")]
    private static partial void LogCurrent(ILogger logger, string target, long height);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "PostgreSQL is catching up: block {Height} of {Newest}.")]
    private static partial void LogProgress(ILogger logger, long height, long newest);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "This node's history begins at block {Height}, so PostgreSQL will lack older "
            + "records. For the full history, drop the schema and use a node that keeps all "
            + "blocks.")]
    private static partial void LogPartial(ILogger logger, long height);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Problem} The node keeps retrying.")]
    private static partial void LogFailed(ILogger logger, string problem);
}
