using System.Threading.Channels;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// Stores the sessions of the company's drivers. Writes run one after another, and those that wait
/// share one sync. It has its own file, so that consensus votes never wait for it.
/// </summary>
internal sealed class EmspStore : IDisposable
{
    /// <summary>The file's name in the data directory.</summary>
    public const string FileName = "drivers.db";

    private static readonly string[] s_steps = [SessionRows.Schema, SessionRows.BackendChanges];

    private readonly Channel<IWrite> _writes = Channel.CreateBounded<IWrite>(EmspLimits.QueueMax);
    private readonly Lock _reading = new();
    private readonly string _path;
    private readonly SqliteConnection _writer;
    private readonly SqliteConnection _reader;
    private TaskCompletionSource _written = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <exception cref="DataDirectoryException">The file is damaged or too new.</exception>
    public EmspStore(string dataDirectory)
    {
        _path = Path.Combine(dataDirectory, FileName);
        try
        {
            CardDatabase.CreatePrivate(_path);
            _writer = SqliteFiles.Connect(_path, SqliteOpenMode.ReadWriteCreate);
            Migrate();
            _reader = SqliteFiles.Connect(_path, SqliteOpenMode.ReadOnly);
        }
        catch (Exception failed) when (failed is SqliteException or InvalidDataException)
        {
            _writer?.Dispose();
            throw new DataDirectoryException(
                $"{_path} cannot be opened: {failed.Message} Restore it from a backup. If you move "
                    + "it away instead, the node loses the list of your drivers' sessions.",
                failed);
        }
    }

    private interface IWrite
    {
        void Run(SessionRows rows);

        void Complete();
    }

    /// <summary>Completes when the next batch of writes is on disk.</summary>
    public Task Written => Volatile.Read(ref _written).Task;

    /// <summary>Runs a function alone, and returns its result once its writes are on disk.
    /// </summary>
    public async Task<T> WriteAsync<T>(Func<SessionRows, T> work, CancellationToken ct)
    {
        Write<T> write = new(work);
        await _writes.Writer.WriteAsync(write, ct).ConfigureAwait(false);
        return await write.Done.Task.WaitAsync(ct).ConfigureAwait(false);
    }

    /// <summary>Reads what is on disk, from any thread.</summary>
    public T Read<T>(Func<SessionRows, T> query)
    {
        lock (_reading)
        {
            return query(new SessionRows(_reader));
        }
    }

    /// <summary>Performs the writes until it is canceled.</summary>
    /// <param name="everyBatch">Upkeep that shares the sync of other writes.</param>
    /// <param name="ct">Stops it.</param>
    /// <exception cref="StoreFailedException">A write failed, so the node must stop.</exception>
    public async Task RunAsync(Action<SessionRows> everyBatch, CancellationToken ct)
    {
        SessionRows rows = new(_writer);
        List<IWrite> batch = [];
        try
        {
            while (await _writes.Reader.WaitToReadAsync(ct).ConfigureAwait(false))
            {
                _writer.Execute("BEGIN IMMEDIATE");
                while (batch.Count < EmspLimits.BatchMax && _writes.Reader.TryRead(out var write))
                {
                    write.Run(rows);
                    batch.Add(write);
                }

                everyBatch(rows);
                _writer.Execute("COMMIT");
                batch.ForEach(each => each.Complete());
                batch.Clear();
                Interlocked.Exchange(
                    ref _written, new(TaskCreationOptions.RunContinuationsAsynchronously))
                    .SetResult();
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // Nothing that still waits was acknowledged.
        }
        catch (SqliteException failed)
        {
            throw new StoreFailedException(
                $"{_path} cannot be written: {failed.Message} Free some space or restore the file "
                    + "from a backup, then start the node again.",
                failed);
        }
    }

    public void Dispose()
    {
        lock (_reading)
        {
            _reader.Dispose();
        }

        _writer.Dispose();
    }

    private void Migrate()
    {
        _writer.RunScript(
            "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON;");
        int found = _writer.Select("PRAGMA user_version", row => row.GetInt32(0))[0];
        if (found > s_steps.Length)
        {
            throw new InvalidDataException($"A newer version of Tomada wrote it (schema {found}).");
        }

        if (found < s_steps.Length)
        {
            _writer.RunScript(
                $"BEGIN; {string.Concat(s_steps[found..])} "
                    + $"PRAGMA user_version = {s_steps.Length}; COMMIT;");
        }
    }

    private sealed class Write<T>(Func<SessionRows, T> work) : IWrite
    {
        private T _result = default!;

        public TaskCompletionSource<T> Done { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Run(SessionRows rows)
        {
            try
            {
                _result = work(rows);
            }
            catch (Exception failed) when (failed is not SqliteException)
            {
                // One member's request must not stop the node or the rest of the batch.
                Done.SetException(failed);
            }
        }

        public void Complete() => Done.TrySetResult(_result);
    }
}
