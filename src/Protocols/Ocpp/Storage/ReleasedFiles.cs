using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>
/// Moves a charging station's records from the files of earlier releases into the database. The
/// files are deleted after one synced write. If a crash brings them back, the rows are newer.
/// </summary>
internal sealed class ReleasedFiles(string folder, ChargerRecords records)
{
    private const int KeyParts = 3;

    private readonly StationFiles _files = new(folder);
    private readonly TransactionRows _transactions = new(records);

    public static string Explain(string damagedPath) =>
        $"cannot read {damagedPath}. If its session was running, it ends at the last reading, and "
        + "its stop is listed for staff. Delete the file after that.";

    /// <summary>Returns the paths of the damaged files, which stay in place.</summary>
    /// <exception cref="IOException">The disk is full or failing.</exception>
    public string[] Move()
    {
        string[] folders = Array.FindAll(
            [TransactionRows.Folder, AdHocJournal.Folder], x => Directory.Exists(_files.Locate(x)));
        (string Path, Action<SqliteConnection>? Store)[] all =
        [
            .. folders.SelectMany(ListFolder).Concat(ListSingleFiles())
                .Select(name => (_files.Locate(name), Convert(name))),
        ];
        var intact = Array.FindAll(all, each => each.Store is not null);
        if (intact.Length > 0)
        {
            records.Store.Write(db => Array.ForEach(intact, each => each.Store!(db)));
            Array.ForEach(intact, each => File.Delete(each.Path));
        }

        foreach (string empty in folders.Select(_files.Locate)
            .Where(each => !Directory.EnumerateFileSystemEntries(each).Any()))
        {
            Directory.Delete(empty);
        }

        return [.. all.Where(each => each.Store is null).Select(each => each.Path)];
    }

    private static bool IsList<T>(string text, JsonTypeInfo<T[]> type) =>
        JsonSerializer.Deserialize(text, type)?.All(each => each is not null) == true;

    private static bool IsIntact(string name, string text) => name switch
    {
        StartOrders.RecordName => IsList(text, ChargerJson.Default.ExpectedStartArray),
        TransactionEvents.RecordName => IsList(text, ChargerJson.Default.PendingTransactionArray),
        ReservationOrders.RecordName => IsList(text, ChargerJson.Default.HeldReservationArray),
        _ when IsMeter(name) => long.TryParse(text, CultureInfo.InvariantCulture, out _),
        _ => AdHocRecord.Parse(text) is { } session && name == AdHocJournal.NameOf(session.Id),
    };

    private static bool IsMeter(string name) =>
        name.StartsWith(EvseMeter.Prefix, StringComparison.Ordinal)
        && !name.EndsWith(".new", StringComparison.Ordinal);

    /// <summary>
    /// Converts a file without a session ID. Its key ends with the tag, and without a reservation
    /// it was accepted as free.
    /// </summary>
    private static OcppTransaction Upgrade(OcppTransaction old)
    {
        OcppTransaction upgraded = old with
        {
            Session = Guid.CreateVersion7(),
            Key = string.Join(' ', old.Key.Split(' ').Take(KeyParts)),
            IsFree = old is { Secret: null, IsRefused: false },
        };
        return old.IsDone ? upgraded.Finished() : upgraded;
    }

    private IEnumerable<string> ListFolder(string name) =>
        _files.List(name, name == TransactionRows.Folder ? "*.json" : "*.jsonl");

    private IEnumerable<string> ListSingleFiles() =>
        from path in Directory.GetFiles(folder)
        let name = Path.GetFileName(path)
        where IsMeter(name) || name
            is StartOrders.RecordName or TransactionEvents.RecordName
            or ReservationOrders.RecordName
        select name;

    /// <summary>Returns null for a damaged file.</summary>
    private Action<SqliteConnection>? Convert(string name)
    {
        try
        {
            string text = File.ReadAllText(_files.Locate(name));
            if (!name.StartsWith(TransactionRows.Folder, StringComparison.Ordinal))
            {
                return IsIntact(name, text)
                    ? db => records.Put(db, name, records.Select(db, name) ?? text)
                    : null;
            }

            return TransactionRows.Parse(text) is { Key: not null } transaction
                && name == TransactionRows.NameOf(transaction.Number)
                ? db => Store(db, transaction)
                : null;
        }
        catch (Exception failure) when (failure is JsonException || Files.IsFailure(failure))
        {
            return null;
        }
    }

    /// <summary>An earlier release that ran after the move has used the numbers again.</summary>
    private void Store(SqliteConnection db, OcppTransaction file)
    {
        if (_transactions.Find(db, file.Number) is not { } row || file.HeardAt > row.HeardAt)
        {
            _transactions.Put(db, file.Session is null ? Upgrade(file) : file);
        }
    }
}
