using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// Audit entries of requests whose only change is a transaction. Such an entry gets to disk as a
/// note, in the sync that its transaction needs anyway. It enters staff.db once, with its result,
/// and the note is kept until that file is synced. Thread-safe.
/// </summary>
internal sealed class TransactionEntries(AuditLog log, StaffDatabase database, RequestNotes notes)
{
    private readonly Lock _gate = new();
    private readonly HashSet<Draft> _running = [];
    private List<string> _unsynced = [];

    public bool HasRoom => notes.Count < StaffLimits.AuditNotesMax;

    /// <summary>Adds the entries that the last process left only as notes.</summary>
    /// <exception cref="ControlProblemException">staff.db cannot be written.</exception>
    public async Task RecoverAsync()
    {
        if (notes.List() is not { Length: > 0 } left)
        {
            return;
        }

        Draft[] drafts = [.. left.Select(Draft.Parse).OrderBy(each => each.TimeMs)];
        await database.WriteAsync(db =>
        {
            // The subject has the transaction's ID, so it identifies the entry.
            HashSet<string> stored = [.. db.Select(
                "SELECT subject FROM audit_log WHERE number > ?1 AND subject IS NOT NULL",
                row => row.GetString(0), drafts.Min(each => each.After))];
            return Store(db, drafts.Where(each => !stored.Contains(each.Subject!)), null);
        });

        // The last process may not have synced the entries that were found.
        await database.CheckpointAsync();
        notes.Release(left);
    }

    /// <summary>Call it before the transaction is submitted.</summary>
    public void Note(Draft draft, string subject)
    {
        // A transaction is sent again if its record was archived just before it ran.
        if (draft.Note is { } rejected)
        {
            notes.Release([rejected]);
        }

        draft.Subject = subject;
        notes.Add(draft.Note = draft.Format());
        lock (_gate)
        {
            _running.Add(draft);
        }
    }

    /// <summary>Stores the entries of running requests, for a reader or a standby.</summary>
    /// <exception cref="ControlProblemException">staff.db cannot be written.</exception>
    public Task StoreRunningAsync()
    {
        Draft[] running;
        lock (_gate)
        {
            running = [.. _running];
            _running.Clear();
        }

        return running.Length == 0
            ? Task.CompletedTask
            : database.WriteAsync(db => Store(db, running, null), isSynced: false);
    }

    /// <exception cref="ControlProblemException">staff.db cannot be written.</exception>
    public async Task FinishAsync(Draft draft, string? subject, int? status)
    {
        draft.Subject ??= subject;
        List<string>? covered = null;
        lock (_gate)
        {
            _running.Remove(draft);

            // Without a status the write may change nothing, and SQLite would then skip the sync.
            if (status is not null && _unsynced.Count >= StaffLimits.AuditEntriesPerSync)
            {
                (covered, _unsynced) = (_unsynced, []);
            }
        }

        // Only an applied transaction is certain to have taken its note to disk.
        await database.WriteAsync(
            db => Store(db, [draft], status),
            isSynced: covered is not null || status != StatusCodes.Status200OK,
            canReject: false);
        if (covered is not null)
        {
            notes.Release(covered);
        }

        if (draft.Note is { } note)
        {
            lock (_gate)
            {
                _unsynced.Add(note);
            }
        }
    }

    private bool Store(SqliteConnection db, IEnumerable<Draft> drafts, int? status)
    {
        foreach (Draft draft in drafts)
        {
            // The subject is compared because the write that assigned the number may have failed.
            bool exists = draft.Number is { } number && db.Execute(
                """
                UPDATE audit_log SET status = coalesce(?3, status)
                WHERE number = ?1 AND subject = ?2
                """,
                number, draft.Subject!, status ?? (object)DBNull.Value) > 0;
            if (!exists)
            {
                draft.Number = log.Add(
                    db, draft.Actor, draft.Address, draft.Action, draft.Subject, status,
                    draft.TimeMs);
            }
        }

        return true;
    }

    /// <summary>An entry that need not be in staff.db yet.</summary>
    internal sealed class Draft(
        long after, long timeMs, string actor, string address, string action)
    {
        /// <summary>The number of an earlier entry, which bounds the search for this one.</summary>
        public long After => after;

        public long TimeMs => timeMs;

        public string Actor => actor;

        public string Address => address;

        public string Action => action;

        public string? Subject { get; set; }

        public string? Note { get; set; }

        /// <summary>Only the database's writer uses it.</summary>
        public long? Number { get; set; }

        public static Draft Parse(string note)
        {
            string[] fields = note.Split('\t');
            return new Draft(At(0), At(1), fields[2], fields[3], fields[4]) { Subject = fields[5] };

            long At(int index) => long.Parse(fields[index], CultureInfo.InvariantCulture);
        }

        public string Format() => string.Create(
            CultureInfo.InvariantCulture,
            $"{after}\t{timeMs}\t{actor}\t{address}\t{action}\t{Subject}");
    }
}
