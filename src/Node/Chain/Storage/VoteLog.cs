using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>
/// Makes a step of consensus durable with one append and one sync. While the log is open, it holds
/// the newest votes and pending transactions, and blocks go to <c>node.db</c> without a sync.
/// Closing it brings the database up to date, so a stopped node has no log.
/// </summary>
internal sealed class VoteLog : IDisposable
{
    private readonly string _path;
    private readonly Database _database;
    private readonly ChainStore _chain;
    private readonly MemoryStream _record = new();
    private readonly BinaryWriter _encoder;
    private VoteLogFile? _file;
    private volatile LoggedRows? _rows;
    private bool _isInterrupted;

    public VoteLog(string dataDirectory, Database database, ChainStore chain)
    {
        _path = Path.Combine(dataDirectory, VoteLogFile.Name);
        (_database, _chain) = (database, chain);
        _encoder = new BinaryWriter(_record);
        Notes = new RequestNotes(database);
    }

    /// <summary>They go into the next record, or into the database when the log closes.</summary>
    public RequestNotes Notes { get; }

    /// <summary>The size of the file. Tests choose a small one before the first append.</summary>
    public int FileBytes { get; set; } = VoteLogLimits.FileBytes;

    public bool IsPending(TransactionId id) =>
        _rows?.IsPending(id) ?? _database.Read(db => PendingRows.Contains(db, id));

    /// <summary>Writes a batch through the log. Returns false if the log cannot take it.</summary>
    /// <exception cref="StoreFailedException">The disk failed, and the node must stop.</exception>
    public bool TryAppend(StoreBatch batch)
    {
        if (batch.HasLoggedRows && Notes.TakeNew() is { Length: > 0 } notes)
        {
            batch = batch with { Notes = notes };
        }

        long size = VoteLogRecord.SizeOf(batch);
        if (batch.Also is not null || !batch.Meta.IsEmpty || size > VoteLogLimits.RecordBytesMax)
        {
            return false;
        }

        using Lock.Scope held = _database.Hold();
        if (_isInterrupted || (_rows is not null && !_file!.HasRoomFor((int)size)))
        {
            return false;
        }

        LoggedRows rows = _rows ?? Open();
        rows.RequireConsistent(batch.Votes);
        _chain.RequireNext(batch.Blocks);

        // After an exception, the file may have a record that the rows lack. It was never sent, and
        // the next write drops it by closing the log.
        _isInterrupted = true;
        if (batch.HasLoggedRows)
        {
            _record.SetLength(0);
            VoteLogRecord.Write(_encoder, batch);
            Invariant.Require(
                _record.Length == size && _file!.HasRoomFor((int)size), "a record fits the log");
            _database.WriteBeside(
                _path, () => _file!.Append(_record.GetBuffer().AsSpan(0, (int)size)));
        }

        if (!batch.Blocks.IsEmpty || batch.Expendable is not null)
        {
            WriteUnsynced(batch);
        }

        rows.Apply(batch);
        _isInterrupted = false;
        return true;
    }

    /// <summary>Closes the log, and runs statements in the same synced write.</summary>
    /// <inheritdoc cref="Database.Write{T}(Func{SqliteConnection, T}, Action, bool)"/>
    public void CloseAndWrite(Action<SqliteConnection>? work, Action? written) => _database.Write(
        db =>
        {
            if (_rows is { } rows)
            {
                rows.Write(db);
                new VoteLogMark(_file!.Stamp, 0, _chain.TipHeight).Write(db);
            }

            RequestNotes.Write(db, Notes.List());
            work?.Invoke(db);
            return true;
        },
        () =>
        {
            written?.Invoke();
            (_rows, _isInterrupted) = (null, false);
        });

    /// <summary>Moves the log's content to the database, if it is open.</summary>
    /// <exception cref="StoreFailedException">The disk failed, and the node must stop.</exception>
    public void Close()
    {
        if (_rows is not null)
        {
            CloseAndWrite(null, null);
        }
    }

    public void Dispose()
    {
        using Lock.Scope held = _database.Hold();
        try
        {
            Close();
            _file?.Dispose();

            // A failed write may still have stored the mark that opens the log.
            if (_file is not null && !_database.Failed.IsFaulted)
            {
                File.Delete(_path);
            }
        }
        catch (Exception failure) when (
            failure is StoreFailedException or InvariantBrokenException || Files.IsFailure(failure))
        {
            // The next start replays the file.
        }
        finally
        {
            _file?.Dispose();
            (_file, _rows) = (null, null);
            _encoder.Dispose();
            _record.Dispose();
        }
    }

    /// <summary>The file gets its stamp first, so an open mark always has a matching file.
    /// </summary>
    private LoggedRows Open()
    {
        _database.WriteBeside(
            _path, () => (_file ??= VoteLogFile.Create(_path, FileBytes)).Restart());
        LoggedRows rows = _database.Write(db =>
        {
            new VoteLogMark(_file!.Stamp, FileBytes, _chain.TipHeight).Write(db);
            return new LoggedRows(db);
        });
        _rows = rows;
        return rows;
    }

    private void WriteUnsynced(StoreBatch batch) => _database.Write(
        db =>
        {
            _chain.Append(db, batch.Blocks);
            batch.Expendable?.Invoke(db);
            return true;
        },
        () => _chain.Appended(batch.Blocks),
        sync: false);
}
