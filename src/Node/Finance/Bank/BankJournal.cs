using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Settlement.Banks.Matching;
using Tomada.Settlement.Banks.Reading;

namespace Tomada.Node.Bank;

/// <summary>
/// One transaction on the SQLite file with the company's bank entries, decisions and payment files.
/// Disposing it without <see cref="Save"/> changes nothing. The entries name third parties, so
/// they must not appear in logs or exceptions.
/// </summary>
public sealed class BankJournal : IJournalReader, IDisposable
{
    private const string Schema =
        """
        CREATE TABLE imports (hash BLOB PRIMARY KEY, day INTEGER NOT NULL) WITHOUT ROWID, STRICT;
        CREATE TABLE entries (
            id TEXT NOT NULL UNIQUE, stored BLOB NOT NULL, sources TEXT NOT NULL,
            amount INTEGER NOT NULL, instructed INTEGER, counterparty TEXT,
            is_linked INTEGER NOT NULL, imported_day INTEGER NOT NULL,
            assigned TEXT, decided_ms INTEGER) STRICT;
        CREATE INDEX entries_amount ON entries (amount);
        CREATE INDEX entries_instructed ON entries (instructed) WHERE instructed IS NOT NULL;
        CREATE INDEX entries_counterparty ON entries (counterparty) WHERE counterparty IS NOT NULL;
        CREATE INDEX entries_linked ON entries (is_linked, imported_day);
        CREATE INDEX entries_decided ON entries (decided_ms) WHERE decided_ms IS NOT NULL;
        CREATE TABLE payments (
            id TEXT PRIMARY KEY, reported INTEGER NOT NULL DEFAULT 0, dismissed TEXT,
            released TEXT, closed BLOB, closed_day INTEGER) WITHOUT ROWID, STRICT;
        CREATE TABLE files (
            id TEXT NOT NULL UNIQUE, created_ms INTEGER NOT NULL, execution_day INTEGER,
            content BLOB NOT NULL) STRICT;
        CREATE TABLE orders (
            payment TEXT NOT NULL, file TEXT NOT NULL, group_id TEXT, amount INTEGER NOT NULL,
            returns_before INTEGER NOT NULL, signs TEXT NOT NULL) STRICT;
        """;

    private const string SelectEntries = "SELECT id, stored, sources, assigned FROM entries WHERE ";

    private readonly SqliteConnection _db;
    private readonly Revision? _revision;
    private int _savedChanges;

    /// <summary>Opens the file, creating it if needed, and begins the transaction.</summary>
    /// <exception cref="DataDirectoryException">A newer version wrote the file, or it was replaced
    /// while the node ran.</exception>
    /// <exception cref="SqliteException">The file is damaged, or the disk is failing.</exception>
    public BankJournal(string dataDirectory)
    {
        _db = SqliteFiles.Open(dataDirectory, Spec, out _);
        try
        {
            string path = Path.Combine(dataDirectory, Spec.FileName);
            if (Revision.IsReplaced(path, _db))
            {
                Revision.NoteDamage(path);
                throw new DataDirectoryException(
                    "It was deleted or replaced, so it may lack payments that you have ordered. "
                    + "Restart the node, which then puts open payments on hold.");
            }

            _revision = Revision.Open(path, _db);
            _db.BeginWrite();
            _savedChanges = Revision.CountChanges(_db);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public static DatabaseSpec Spec { get; } = Databases.Bank.WithSteps(Schema);

    public long EntryCount => _db.Number("SELECT count(*) FROM entries");

    /// <summary>Writes the changes to disk, and begins the next transaction.</summary>
    public void Save()
    {
        _revision?.Raise(_db, _savedChanges);
        _db.Finish();
        _revision?.Record();
        _savedChanges = Revision.CountChanges(_db);
        _db.BeginWrite();
    }

    public void Dispose()
    {
        _db.Dispose();
        _revision?.Dispose();
    }

    /// <summary>Adds a file's entries, and returns how many of them are new.</summary>
    /// <param name="file">A file that was read.</param>
    /// <param name="hash">A hash that identifies the file.</param>
    /// <param name="network">The network's ID.</param>
    /// <param name="today">The day from which the entries are kept.</param>
    public int Add(BankFile file, Digest hash, string network, DateOnly today)
    {
        if (_db.Execute(
            "INSERT OR IGNORE INTO imports VALUES (?1, ?2)", hash.ToArray(), today.DayNumber) == 0)
        {
            return 0;
        }

        int added = 0;
        foreach ((JournalEntry entry, byte[] stored) in JournalEntry.From(file, hash))
        {
            BankEntry bank = entry.Bank;
            string source = FormattableString.Invariant(
                $"{entry.Sources[0].Statement}:{entry.Sources[0].Format} ");
            if (_db.Execute(
                "INSERT OR IGNORE INTO entries VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, NULL, NULL)",
                entry.Id, stored, source, Math.Abs(bank.Amount.Amount),
                OrNull(bank.Instructed is { } sent ? Math.Abs(sent.Amount) : null),
                OrNull(bank.CounterpartyAccount?.ToUpperInvariant()),
                JournalEntry.IsLinked(bank, network), today.DayNumber) == 1)
            {
                added++;
                continue;
            }

            _db.Execute(
                "UPDATE entries SET imported_day = ?3, sources = "
                + "iif(instr(sources, ?2) > 0, sources, sources || ?2) WHERE id = ?1",
                entry.Id, source, today.DayNumber);
        }

        return added;
    }

    /// <summary>Deletes old entries that concern no payment.</summary>
    public void Prune(DateOnly today)
    {
        int before = today.DayNumber - BankJournalLimits.UnrelatedKeptDays;
        _db.Execute(
            "DELETE FROM entries WHERE is_linked = 0 AND imported_day < ?1 AND assigned IS NULL",
            before);
        _db.Execute("DELETE FROM imports WHERE day < ?1", before);
    }

    public JournalEntry? Find(string id) => Entries("id = ?1", id).SingleOrDefault();

    public IReadOnlyList<JournalEntry> Linked() =>
        [.. Entries("is_linked = 1"), .. Entries("decided_ms IS NOT NULL AND NOT is_linked")];

    public IReadOnlyList<JournalEntry> WithAmount(long amount) =>
        Entries("amount = ?1 OR instructed = ?1", amount);

    public IReadOnlyList<JournalEntry> WithCounterparty(string account) =>
        Entries("counterparty = ?1", account.ToUpperInvariant());

    /// <summary>Lists the entries with the latest decisions, newest first.</summary>
    public IReadOnlyList<JournalEntry> Decided() => Entries(
        "decided_ms IS NOT NULL ORDER BY decided_ms DESC LIMIT ?1", BankJournalLimits.ListedMax);

    /// <summary>Sets <see cref="JournalEntry.Assigned"/>.</summary>
    public void Decide(string id, PaymentId[]? assigned, Timestamp now) => _db.Execute(
        "UPDATE entries SET assigned = ?2, decided_ms = ?3 WHERE id = ?1",
        id, OrNull(assigned is null ? null : string.Join(' ', assigned)),
        OrNull(assigned is null ? null : now.UnixMs));

    public PaymentNotes NotesOf(PaymentId payment) => _db.Select(
        "SELECT reported, dismissed, released FROM payments WHERE id = ?1",
        row => new PaymentNotes(row.GetInt32(0), TextOrNull(row, 1), TextOrNull(row, 2)),
        payment.ToString()).SingleOrDefault() ?? new PaymentNotes();

    public void SetNotes(PaymentId payment, PaymentNotes notes) => _db.Execute(
        "INSERT INTO payments (id, reported, dismissed, released) VALUES (?1, ?2, ?3, ?4) "
        + "ON CONFLICT (id) DO UPDATE SET reported = ?2, dismissed = ?3, released = ?4",
        payment.ToString(), notes.Reported, OrNull(notes.Dismissed), OrNull(notes.Released));

    /// <summary>Keeps a closed payment, so that it is still known when the node has pruned it.
    /// </summary>
    public void KeepClosed(OwnPayment own) => _db.Execute(
        "INSERT INTO payments (id, closed, closed_day) VALUES (?1, ?2, ?3) "
        + "ON CONFLICT (id) DO UPDATE SET closed = ?2, closed_day = ?3 WHERE closed IS NULL",
        own.Id.ToString(), Payment.Codec.Encode(own.Payment), own.ClosedOn.DayNumber);

    public (Payment Payment, DateOnly ClosedOn)? FindClosed(PaymentId payment) => _db.Select(
        "SELECT closed, closed_day FROM payments WHERE id = ?1 AND closed IS NOT NULL",
        (Payment, DateOnly)? (row) =>
            (Payment.Codec.Decode(row.Blob(0)), DateOnly.FromDayNumber(row.GetInt32(1))),
        payment.ToString()).SingleOrDefault();

    public IReadOnlyList<PaymentOrder> Orders() => _db.Select(
        "SELECT payment, file, group_id, amount, returns_before, signs FROM orders ORDER BY rowid",
        row => new PaymentOrder(
            PaymentId.Parse(row.GetString(0)), row.GetString(1), TextOrNull(row, 2),
            row.GetInt64(3), row.GetInt32(4), row.GetString(5)));

    /// <summary>Stores a payment file, or a Pix code, which has no execution day.</summary>
    public void AddFile(
        string id, Timestamp now, DateOnly? executionDay, byte[] content,
        IEnumerable<PaymentOrder> orders)
    {
        _db.Execute(
            "INSERT INTO files VALUES (?1, ?2, ?3, ?4)",
            id, now.UnixMs, OrNull(executionDay?.DayNumber), content);
        foreach (PaymentOrder each in orders)
        {
            _db.Execute(
                "INSERT INTO orders VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
                each.Payment.ToString(), id, OrNull(each.Group), each.Amount, each.ReturnsBefore,
                each.Signs);
        }
    }

    /// <summary>Lists the latest payment files, newest first.</summary>
    public List<(string Id, Timestamp CreatedAt, DateOnly ExecutionDay)> Files() => _db.Select(
        "SELECT id, created_ms, execution_day FROM files WHERE execution_day IS NOT NULL "
        + "ORDER BY rowid DESC LIMIT ?1",
        row => (
            row.GetString(0), new Timestamp(row.GetInt64(1)),
            DateOnly.FromDayNumber(row.GetInt32(2))),
        BankJournalLimits.ListedMax);

    public byte[]? ContentOf(string file) => _db.Select(
        "SELECT content FROM files WHERE id = ?1", row => row.Blob(0), file).SingleOrDefault();

    private List<JournalEntry> Entries(string condition, params ReadOnlySpan<object> values) =>
        _db.Select(
            SelectEntries + condition,
            row => new JournalEntry(
                row.GetString(0),
                StoredEntry.Read(row.Blob(1)),
                [.. Words(row.GetString(2)).Select(ParseSource)],
                TextOrNull(row, 3) is { } list ? [.. Words(list).Select(PaymentId.Parse)] : null),
            values);

    private static EntrySource ParseSource(string text)
    {
        string[] parts = text.Split(':');
        return new EntrySource(long.Parse(parts[0], CultureInfo.InvariantCulture), parts[1]);
    }

    private static string[] Words(string text) =>
        text.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static object OrNull(object? value) => value ?? DBNull.Value;

    private static string? TextOrNull(SqliteDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.GetString(column);
}
