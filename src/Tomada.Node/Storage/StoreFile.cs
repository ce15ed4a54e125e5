using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>
/// One SQLite file with a write-ahead log, synced at every write by default. One connection writes,
/// under a lock. Readers have their own connections and see only complete writes. A malformed file
/// is set aside at the next start, and its readable rows are recovered.
/// </summary>
public sealed class StoreFile : IDisposable
{
    /// <summary>The file's name in the data directory.</summary>
    public const string Name = "node.db";

    // SQLite result codes that indicate an invalid statement (sqlite.org/rescode.html).
    private const int SqliteError = 1;
    private const int SqliteConstraint = 19;
    private const int SqliteMismatch = 20;
    private const int SqliteMisuse = 21;
    private const int SqliteRange = 25;

    private readonly Lock _writing = new();
    private readonly ConcurrentBag<SqliteConnection> _readers = [];
    private readonly string _path;
    private readonly SqliteConnection _writer;
    private readonly TaskCompletionSource _failed =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private StoreFailedException? _failure;
    private bool _disposed;
    private bool _syncs = true;

    private StoreFile(string path, SqliteConnection writer, Salvaged? salvaged)
    {
        _path = path;
        _writer = writer;
        Salvaged = salvaged;
    }

    /// <summary>
    /// What was recovered from a malformed file at this start; null if the file was intact.
    /// </summary>
    public Salvaged? Salvaged { get; }

    /// <summary>
    /// Fails when any write fails or any read finds the file malformed. The node must then stop. A
    /// malformed file is set aside at the next start.
    /// </summary>
    public Task Failed => _failed.Task;

    /// <summary>The durations of the writes to this file and to the vote log.</summary>
    internal SyncTimer Syncs { get; } = new(TimeProvider.System);

    /// <summary>Opens the file, creating what is missing.</summary>
    /// <param name="dataDirectory">Held by this process.</param>
    /// <param name="extensions">Tables beside the chain's.</param>
    /// <exception cref="DataDirectoryException">A newer version wrote the file, or nothing can be
    /// recovered from it (see <see cref="Salvage"/>).</exception>
    public static StoreFile Open(
        string dataDirectory, ImmutableArray<StoreExtension> extensions)
    {
        string path = Path.Combine(dataDirectory, Name);
        UnfinishedCopy.Refuse(path);
        SqliteConnection writer = OpenSound(dataDirectory, extensions, out Salvaged? salvaged);
        try
        {
            EditionRecord.Require(writer);
            return new StoreFile(path, writer, salvaged);
        }
        catch
        {
            writer.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Runs statements as one write, on disk when this returns.
    /// </summary>
    /// <param name="work">The statements. It must not keep the connection. An exception rolls the
    /// write back.</param>
    /// <param name="written">Runs when it is on disk, before the next write begins.</param>
    /// <param name="sync">False lets a power cut undo the write until the next synced one.</param>
    /// <exception cref="StoreFailedException">The write did not reach the disk, and the node must
    /// stop.</exception>
    public T Write<T>(Func<SqliteConnection, T> work, Action? written = null, bool sync = true)
    {
        lock (_writing)
        {
            RequireWritable();
            try
            {
                if (sync != _syncs)
                {
                    // NORMAL still syncs around checkpoints, so the file stays consistent.
                    _writer.RunScript($"PRAGMA synchronous = {(sync ? "FULL" : "NORMAL")}");
                    _syncs = sync;
                }

                T result = WriteWhole(work);
                written?.Invoke();
                return result;
            }
            catch (SqliteException defect) when (IsDefect(defect))
            {
                // This is a bug in the caller, not a disk fault. The write was rolled back.
                throw new InvariantBrokenException(
                    $"what is written keeps the store's constraints ({defect.Message})", defect);
            }
            catch (SqliteException failed)
            {
                throw Fail(
                    SqliteFiles.IsMalformed(failed) ? NoteMalformed(failed) : Unwritable(_path, failed),
                    failed);
            }
        }
    }

    /// <summary>Keeps other threads from writing until the result is disposed.</summary>
    internal Lock.Scope Hold() => _writing.EnterScope();

    /// <summary>Runs a synced write to the vote log. Its failure is a failure of this file.
    /// </summary>
    internal void WriteBeside(string path, Action write)
    {
        using Lock.Scope held = Hold();
        RequireWritable();
        Syncs.Begin();
        try
        {
            write();
        }
        catch (Exception failed) when (Files.IsFailure(failed))
        {
            throw Fail(Unwritable(path, failed), failed);
        }
        finally
        {
            Syncs.End();
        }
    }

    /// <summary>
    /// Runs a query on a connection of its own; from any thread, beside the writer.
    /// </summary>
    public T Read<T>(Func<SqliteConnection, T> query)
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        if (!_readers.TryTake(out SqliteConnection? connection))
        {
            connection = SqliteFiles.Connect(_path, SqliteOpenMode.ReadOnly);
        }

        T result;
        try
        {
            result = query(connection);
        }
        catch (SqliteException found) when (SqliteFiles.IsMalformed(found))
        {
            connection.Dispose();
            throw new StoreCorruptException(NoteMalformed(found), found);
        }
        catch
        {
            connection.Dispose();
            throw;
        }

        if (_disposed || _readers.Count >= NodeLimits.IdleReadersMax)
        {
            connection.Dispose();
        }
        else
        {
            _readers.Add(connection);
        }

        return result;
    }

    public void Dispose()
    {
        lock (_writing)
        {
            if (_disposed)
            {
                return;
            }

            _disposed = true;
            while (_readers.TryTake(out SqliteConnection? reader))
            {
                reader.Dispose();
            }

            _writer.Dispose();
        }
    }

    /// <summary>
    /// Returns whether SQLite rejected the statement itself: a constraint, a type or invalid SQL.
    /// Any other error comes from the disk or the file.
    /// </summary>
    private static bool IsDefect(SqliteException refused) => refused.SqliteErrorCode
        is SqliteError or SqliteConstraint or SqliteMismatch or SqliteMisuse or SqliteRange;

    private static string Unwritable(string path, Exception failed) =>
        $"{path} cannot be written: {failed.Message.TrimEnd('.')}. Free some space or replace the "
        + "disk, then start the node again.";

    private void RequireWritable()
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        if (_failure is not null)
        {
            // Any writer may be the one that stops the node, so each gets the original error.
            throw new StoreFailedException(_failure.Message, _failure);
        }
    }

    /// <summary>After a failed sync, pages may be lost even if a second sync succeeds.</summary>
    private StoreFailedException Fail(string why, Exception failed)
    {
        _failure = new StoreFailedException(why, failed);
        _failed.TrySetException(_failure);
        return _failure;
    }

    /// <summary>Runs the work in one transaction.</summary>
    private T WriteWhole<T>(Func<SqliteConnection, T> work)
    {
        _writer.Execute("BEGIN IMMEDIATE");
        try
        {
            T result = work(_writer);
            FinishWrite();
            return result;
        }
        catch
        {
            UndoWrite();
            throw;
        }
    }

    private void FinishWrite()
    {
        Syncs.Begin();
        try
        {
            _writer.Execute("COMMIT");
        }
        finally
        {
            Syncs.End();
        }
    }

    private void UndoWrite()
    {
        try
        {
            _writer.Execute("ROLLBACK");
        }
        catch (SqliteException)
        {
            // SQLite has already rolled back, as it does when the disk fails.
        }
    }

    /// <summary>Opens the file, recovering it first if it is malformed.</summary>
    private static SqliteConnection OpenSound(
        string dataDirectory,
        ImmutableArray<StoreExtension> extensions,
        out Salvaged? salvaged)
    {
        Salvage.Finish(dataDirectory);
        string path = Path.Combine(dataDirectory, Name);
        string mark = Path.Combine(dataDirectory, Salvage.MarkName);
        bool isUnclean = File.Exists(path + "-wal") || File.Exists(mark);
        salvaged = null;
        if (TryOpen(path, extensions, isUnclean, out SqliteConnection? writer) is { } why)
        {
            salvaged = Salvage.Run(dataDirectory, extensions, why);
            if (TryOpen(path, extensions, false, out writer) is { } still)
            {
                throw new DataDirectoryException(
                    $"{path} is malformed immediately after being written: {still}. Replace the "
                    + "disk.");
            }
        }

        File.Delete(mark);
        return writer!;
    }

    /// <summary>Tries to open the file. Returns why it is malformed, or null on success.</summary>
    private static string? TryOpen(
        string path,
        ImmutableArray<StoreExtension> extensions,
        bool isUnclean,
        out SqliteConnection? writer)
    {
        SqliteConnection connection = SqliteFiles.Connect(path, SqliteOpenMode.ReadWriteCreate);
        string? why;
        try
        {
            // FULL syncs the log at each write, so an acknowledged write survives a power cut.
            // On macOS, only fullfsync also flushes the disk's own cache.
            connection.RunScript(
                "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON;");
            why = Salvage.WhyMalformed(connection, path, isUnclean);
            if (why is null)
            {
                StoreSchema.Migrate(connection, extensions);
                writer = connection;
                return null;
            }
        }
        catch (SqliteException refused) when (SqliteFiles.IsMalformed(refused))
        {
            why = refused.Message;
        }
        catch
        {
            connection.Dispose();
            throw;
        }

        connection.Dispose();
        writer = null;
        return why;
    }

    /// <summary>Marks the file as malformed, and stops the node.</summary>
    private string NoteMalformed(SqliteException found)
    {
        string why = $"{_path} is malformed ({found.Message}). Start the node again. It will move "
            + "the file aside, recover the readable records and fetch missing blocks from its "
            + "peers.";
        try
        {
            File.WriteAllText(
                Path.Combine(Path.GetDirectoryName(_path)!, Salvage.MarkName),
                found.Message);
        }
        catch (IOException)
        {
            // A killed process leaves its log, and the next start checks the file because of that.
        }

        _failed.TrySetException(new StoreFailedException(why, found));
        return why;
    }
}
