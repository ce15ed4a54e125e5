using System.Globalization;
using System.Text.Json;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Ocpp;

/// <summary>A charging station's records by name, and its newest finished transactions.</summary>
internal sealed record CopiedRecords(
    long Revision, Dictionary<string, string> Records, List<OcppTransaction> Finished);

/// <summary>
/// Copies one charging station's rows into a file. A node on another machine cannot open the
/// gateway's database, so its backups, shipped events and standby carry this file instead.
/// </summary>
internal sealed class RecordCopy(string folder, ChargerRecords records, TimeProvider wall)
{
    public const string FileName = GatewayDatabase.CopyName;

    // It rises in the database first, so only a lost or older database is behind the file. The
    // time keeps it rising after both were lost.
    private const string RevisionName = "copy-revision";

    private readonly string _path = Path.Combine(folder, FileName);
    private readonly TransactionRows _transactions = new(records);
    private long? _copiedChanges;
    private bool _mayExist = true;

    /// <summary>Replaces the rows if the file is newer. Returns the path of a damaged file.
    /// </summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public string[] Restore()
    {
        if (!File.Exists(_path))
        {
            return [];
        }

        if (TryRead() is not { } copy)
        {
            AtomicFile.Replace(_path + ".damaged", File.ReadAllBytes(_path));
            return [_path + ".damaged"];
        }

        if (copy.Revision > records.Store.Read(0, ReadRevision))
        {
            records.Store.Write(db => Replace(db, copy));
            _copiedChanges = records.Changes;
        }

        return [];
    }

    /// <summary>Writes the file if a row has changed. Deletes a file that is no longer wanted
    /// and has become outdated, because it has card IDs.</summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public void Update(bool isWanted)
    {
        if (!isWanted && _mayExist && _copiedChanges != records.Changes)
        {
            File.Delete(_path);
            (_mayExist, _copiedChanges) = (false, null);
        }

        if (!isWanted || _copiedChanges == records.Changes)
        {
            return;
        }

        (CopiedRecords? copy, long changes) = (null, 0);
        records.Store.Write(db => (copy, changes) = (Take(db), records.Changes));
        _mayExist = true;
        AtomicFile.Replace(
            _path, JsonSerializer.SerializeToUtf8Bytes(copy!, ChargerJson.Default.CopiedRecords));
        _copiedChanges = changes;
    }

    private static bool IsIntact(KeyValuePair<string, string> record) => record.Value is { } text
        && (!record.Key.StartsWith(TransactionRows.Folder, StringComparison.Ordinal)
            || TransactionRows.Parse(text) is { Key: not null });

    private CopiedRecords Take(SqliteConnection db)
    {
        long revision = Math.Max(ReadRevision(db) + 1, wall.GetUtcNow().ToUnixTimeMilliseconds());
        records.Put(db, RevisionName, revision.ToString(CultureInfo.InvariantCulture));
        return new(
            revision,
            db.Select(
                "SELECT name, text FROM records WHERE station = ?1",
                row => (row.GetString(0), row.GetString(1)), records.Station).ToDictionary(),
            _transactions.Newest(db, OcppLimits.TransactionsCopied));
    }

    private void Replace(SqliteConnection db, CopiedRecords copy)
    {
        db.Execute("DELETE FROM records WHERE station = ?1", records.Station);
        copy.Finished.ForEach(each => _transactions.Put(db, each));
        foreach ((string name, string text) in copy.Records)
        {
            records.Put(db, name, text);
        }
    }

    private long ReadRevision(SqliteConnection db) =>
        long.Parse(records.Select(db, RevisionName) ?? "0", CultureInfo.InvariantCulture);

    private CopiedRecords? TryRead()
    {
        try
        {
            CopiedRecords? copy = JsonSerializer.Deserialize(
                File.ReadAllBytes(_path), ChargerJson.Default.CopiedRecords);
            bool isIntact = copy is { Records: not null, Finished: not null }
                && copy.Records.GetValueOrDefault(RevisionName) == $"{copy.Revision}"
                && copy.Records.All(IsIntact)
                && copy.Finished.TrueForAll(each => each is { Key: not null });
            return isIntact ? copy : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
