using System.Collections.Immutable;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Node.Storage.Outages;

namespace Tomada.Node.Storage;

/// <summary>
/// Declares the SQLite files of a data directory. The feature that owns a file adds its migration
/// steps. A file is shipped before those that it refers to: <c>ocpi.db</c> refers to sessions, and
/// a session in <c>drivers.db</c> refers to a card.
/// </summary>
internal static class Databases
{
    // Deleted rows can hold card IDs and names, so they are overwritten.
    private const string Erases = "PRAGMA secure_delete = ON;";

    // The log shrinks to 8 MiB after a large write.
    private const string ShrinksLog = "PRAGMA journal_size_limit = 8388608;";

    // Each write empties the caches of all readers, and the operating system caches the file.
    private const string SmallCache = "PRAGMA cache_size = -256;";

    public static DatabaseSpec Ocpi { get; } =
        new("ocpi.db", FailurePolicy.Reject, BackupClass.Essential, ShippingOrder: 1)
        {
            Marker = VersionMarker.Parts,
            HasPageChecksums = true,
            WriterSettings = Erases + ShrinksLog + "PRAGMA cache_size = -2048;",
            UndoesInMemory = true,
            ReaderSettings = SmallCache,
        };

    public static DatabaseSpec Main { get; } =
        new(StoreFile.Name, FailurePolicy.Stop, BackupClass.Essential, ShippingOrder: 2)
        {
            Marker = VersionMarker.StrictParts,

            // On macOS, only fullfsync also flushes the disk's own cache.
            WriterSettings = Erases + "PRAGMA fullfsync = ON;",
            HoldsDrivers = true,
            UndoesInMemory = true,
            DescribeNewer = (part, version) =>
                $"The database schema '{part.Name}' has version {version}, but this version of "
                + $"Tomada supports only up to {part.Migrations.Length}. Install the newer version "
                + "that wrote the database.",
        };

    public static DatabaseSpec Drivers { get; } =
        new("drivers.db", FailurePolicy.Stop, BackupClass.Essential, ShippingOrder: 3)
        {
            WriterSettings = Erases,
            HoldsDrivers = true,

            // A search of the sessions has a temporary table that names drivers.
            ReaderSettings = SmallCache + "PRAGMA temp_store = MEMORY;",
        };

    public static DatabaseSpec Cards { get; } =
        new("cards.db", FailurePolicy.Reject, BackupClass.Essential, ShippingOrder: 4)
        {
            HasPageChecksums = true,
            WriterSettings = Erases + ShrinksLog + "PRAGMA cache_size = -16384;",
            HoldsDrivers = true,
        };

    public static DatabaseSpec Staff { get; } =
        new("staff.db", FailurePolicy.Reject, BackupClass.Essential, ShippingOrder: 5)
        {
            HasPageChecksums = true,
            WriterSettings = Erases,
            HoldsDrivers = true,
        };

    public static DatabaseSpec Bank { get; } =
        new("bank.db", FailurePolicy.Reject, BackupClass.Essential, ShippingOrder: 6)
        {
            HasPageChecksums = true,
            WriterSettings = Erases + "PRAGMA cache_size = -16000;",

            // Every request opens the file, so only a start and a backup check it.
            CheckedBytesMax = 0,
        };

    public static DatabaseSpec Outages { get; } =
        new(OutageLog.FileName, FailurePolicy.Replace, BackupClass.Replaceable);

    public static DatabaseSpec Snapshots { get; } =
        new(SnapshotStore.FileName, FailurePolicy.Replace, BackupClass.Derived);

    public static DatabaseSpec Log { get; } =
        new(LogStore.FileName, FailurePolicy.Replace, BackupClass.Derived);

    public static DatabaseSpec History { get; } =
        new(HistoryIndex.FileName, FailurePolicy.Replace, BackupClass.Derived);

    /// <summary>Kept for diagnosis only.</summary>
    public static DatabaseSpec EvseStatus { get; } =
        new("evse-status.db", FailurePolicy.Replace, BackupClass.Excluded);

    public static ImmutableArray<DatabaseSpec> All { get; } =
    [
        Ocpi, Main, Drivers, Cards, Staff, Bank, GatewayDatabase.Spec, Outages, Snapshots, Log,
        History, EvseStatus,
    ];

    /// <summary>Lists those that this machine may open in a data directory.</summary>
    public static IEnumerable<DatabaseSpec> LocalTo(string dataDirectory) =>
        All.Where(each => !GatewayDatabase.IsRemote(dataDirectory, each.FileName));

    public static bool HoldsDrivers(string fileName) =>
        All.Any(each => each.HoldsDrivers && each.FileName == fileName);

    public static bool HasPageChecksums(string fileName) =>
        All.Any(each => each.HasPageChecksums && each.FileName == fileName);
}
