using System.Text;
using Microsoft.Data.Sqlite;
using SQLitePCL;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// Records every change that is requested through the control API. An entry is on disk before its
/// change starts, or with its transaction (<see cref="TransactionEntries"/>). So a crash can lose
/// the result of a change but never hide the change.
/// </summary>
internal sealed partial class AuditLog(StaffDatabase database, TimeProvider wall, ILogger logger)
{
    private const string Erased = "(erased)";

    /// <summary>The most old entries that one new entry deletes.</summary>
    private const int PrunedMax = 256;

    // Under load, only some of the new entries look for old ones.
    private const int PruneEveryEntries = 16;
    private const int PruneEveryMs = 1_000;

    private const string Columns =
        "SELECT number, time, actor, address, action, subject, status FROM audit_log";

    private long _prunedAt;
    private long _newest;
    private volatile TransactionEntries? _transactions;

    // After a failed write, every change needs its entry in staff.db first, or is rejected.
    private volatile bool _hasFailed;

    /// <summary>Recovers the entries that a crash left as notes, and starts to use notes.</summary>
    public async Task UseNotesAsync(RequestNotes notes)
    {
        TransactionEntries entries = new(this, database, notes);
        _transactions = await TryWriteAsync(RecoverAsync()) ? entries : null;

        async Task RecoverAsync()
        {
            await entries.RecoverAsync();
            Volatile.Write(ref _newest, await database.ReadAsync(
                db => db.Number("SELECT coalesce(max(number), 0) FROM audit_log")));
        }
    }

    /// <summary>Adds an entry within the caller's write, and returns its number.</summary>
    public long Add(
        SqliteConnection connection, string actor, string address, string action,
        string? subject = null, int? status = null, long? timeMs = null)
    {
        long now = wall.NowMs();
        connection.Execute(
            """
            INSERT INTO audit_log (time, actor, address, action, subject, status)
            VALUES (?1, ?2, ?3, ?4, ?5, ?6)
            """,
            timeMs ?? now, actor, address, action, CardTables.OrNull(subject),
            CardTables.OrNull(status));
        long number = raw.sqlite3_last_insert_rowid(connection.Handle);
        Volatile.Write(ref _newest, number);
        if (number % PruneEveryEntries != 0 && now - _prunedAt < PruneEveryMs)
        {
            return number;
        }

        _prunedAt = now;
        connection.Execute(
            """
            DELETE FROM audit_log
            WHERE number < (SELECT min(number) FROM audit_log) + ?1 AND (time < ?2 OR number <= ?3)
            """,
            PrunedMax, now - (long)StaffLimits.AuditRetention.TotalMilliseconds,
            number - StaffLimits.AuditEntriesMax);
        return number;
    }

    /// <summary>Records a request that is about to run.</summary>
    /// <exception cref="ControlProblemException">The entry cannot be written.</exception>
    public async Task<Entry> BeginAsync(HttpContext context, Caller caller, ControlRoute route)
    {
        string address = Caller.AddressOf(context);
        if (route.OnlySubmits && !_hasFailed && _transactions is { HasRoom: true })
        {
            return new Entry(this, 0, new TransactionEntries.Draft(
                Volatile.Read(ref _newest), wall.NowMs(), caller.Actor, address, route.Name));
        }

        long number = await database.WriteAsync(
            connection => Add(connection, caller.Actor, address, route.Name), canReject: false);
        _hasFailed = false;
        return new Entry(this, number, null);
    }

    /// <summary>Returns a page of entries, newest first.</summary>
    public async Task<AuditPageAnswer> PageAsync(long? before, string? actor)
    {
        const int Rows = StaffLimits.AuditPageMax + 1;
        long end = before ?? long.MaxValue;
        await TryWriteAsync(_transactions?.StoreRunningAsync() ?? Task.CompletedTask);
        List<AuditEntryAnswer> found = await database.ReadAsync(connection => actor is null or ""
            ? connection.Select(
                $"{Columns} WHERE number < ?1 ORDER BY number DESC LIMIT ?2", Read, end, Rows)
            : connection.Select(
                $"{Columns} WHERE number < ?1 AND actor = ?3 ORDER BY number DESC LIMIT ?2",
                Read, end, Rows, actor));
        return new AuditPageAnswer(
            [.. found.Take(StaffLimits.AuditPageMax)],
            found.Count == Rows ? found[^2].Number : null);
    }

    private static AuditEntryAnswer Read(SqliteDataReader row) => new(
        row.GetInt64(0), row.TimeOrNull(1)!.Value, row.GetString(2), row.GetString(3),
        row.GetString(4), row.TextOrNull(5), row.IsDBNull(6) ? null : row.GetInt32(6));

    private Task<bool> UpdateAsync(long number, string? subject, int? status) =>
        TryWriteAsync(database.WriteAsync(
            connection => connection.Execute(
                "UPDATE audit_log SET subject = ?2, status = ?3 WHERE number = ?1",
                number, CardTables.OrNull(subject), CardTables.OrNull(status)),
            isSynced: false,
            canReject: false));

    private async Task<bool> TryWriteAsync(Task write)
    {
        try
        {
            await write;
            return true;
        }
        catch (ControlProblemException failure)
        {
            // The change may be made already, so the client must still get its response.
            LogIncomplete(logger, failure.Message);
            _hasFailed = true;
            return false;
        }
    }

    /// <summary>Only staff.db reaches a standby, so an entry must not stay a note for long.
    /// </summary>
    private async Task StoreIfSlowAsync(Task request)
    {
        while (!request.IsCompleted)
        {
            await request.WaitAsync(StaffLimits.AuditNoteAgeMax, wall)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!request.IsCompleted)
            {
                await TryWriteAsync(_transactions!.StoreRunningAsync());
            }
        }

        await request;
    }

    private async Task<string?> EraseAsync(string subject)
    {
        await database.WriteAsync(connection => connection.Execute(
            "UPDATE audit_log SET subject = ?2 WHERE subject = ?1", subject, Erased));
        return await database.PurgeAsync();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The audit log is incomplete. {Why}")]
    private static partial void LogIncomplete(ILogger logger, string why);

    /// <summary>The entry of a running request. It has either a number or a draft.</summary>
    internal sealed class Entry(AuditLog log, long number, TransactionEntries.Draft? draft)
    {
        private Task? _finished;

        public string? Subject { get; private set; }

        /// <summary>Waits for the request.</summary>
        public Task FollowAsync(Task request) =>
            draft is null ? request : log.StoreIfSlowAsync(request);

        /// <summary>Stores the subject now, in case the process ends during the request.</summary>
        /// <param name="subject">The object of the change.</param>
        /// <param name="isLast">Whether the result follows at once, and stores it instead.</param>
        public void SetSubject(string subject, bool isLast = false)
        {
            // A subject can quote a request, which must not forge lines in a log or a terminal.
            bool isPlain = subject.Length <= StaffLimits.SubjectLengthMax
                && !subject.AsSpan().ContainsAnyExceptInRange(' ', '~');
            string text = isPlain ? subject : string.Concat(
                subject.EnumerateRunes().Take(StaffLimits.SubjectLengthMax)
                    .Select(each => Rune.IsControl(each) ? " " : each.ToString()));
            bool isNew = text != Subject;
            Subject = text;
            if (isNew && !isLast && draft is null)
            {
                _ = log.UpdateAsync(number, text, null);
            }
        }

        /// <summary>Stores the subject of a transaction that is about to be queued.</summary>
        public void SetTransaction(string subject)
        {
            if (draft is null)
            {
                SetSubject(subject);
                return;
            }

            Subject = subject;
            log._transactions!.Note(draft, subject);
        }

        /// <summary>Removes the subject from this entry and from all earlier ones.</summary>
        /// <inheritdoc cref="Database.PurgeAsync" path="/returns"/>
        public Task<string?> EraseSubjectAsync()
        {
            string subject = Subject!;
            Subject = Erased;
            return log.EraseAsync(subject);
        }

        /// <summary>Stores the result. Only the first call counts.</summary>
        public Task FinishAsync(int? status) => _finished ??= draft is null
            ? log.UpdateAsync(number, Subject, status)
            : log.TryWriteAsync(log._transactions!.FinishAsync(draft, Subject, status));
    }
}
