using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common;

namespace Tomada.Node.Sqlite;

/// <summary>Where a file records which migration steps it has.</summary>
public enum VersionMarker
{
    /// <summary>In <c>PRAGMA user_version</c>. The file has one part.</summary>
    UserVersion,

    /// <summary>In the table <c>parts</c>, which has a row for each part.</summary>
    Parts,

    /// <summary>In a <c>parts</c> table that is declared <c>STRICT</c>.</summary>
    StrictParts,
}

/// <summary>What happens when the disk or the file fails.</summary>
public enum FailurePolicy
{
    /// <summary>The read or write fails, and the next one tries again.</summary>
    Reject,

    /// <summary>
    /// All later writes fail too, and the node stops. After a failed sync, pages may be lost even
    /// if a second sync succeeds.
    /// </summary>
    Stop,

    /// <summary>A damaged file is replaced by an empty one (<see cref="DerivedFile"/>).</summary>
    Replace,
}

/// <summary>Declares one SQLite file of the data directory.</summary>
/// <param name="FileName">Its name in the data directory.</param>
/// <param name="OnFailure">What happens when the disk or the file fails.</param>
/// <param name="Backup">How a backup treats it.</param>
/// <param name="ShippingOrder">Its position in a shipment; null if it is not shipped.</param>
public sealed record DatabaseSpec(
    string FileName, FailurePolicy OnFailure, BackupClass Backup, int? ShippingOrder = null)
{
    /// <summary>Tells the operator what to do with a damaged file.</summary>
    public const string Advice =
        "Stop the node, and run 'tomada recover' with your backups. See docs/how-to/recover.md.";

    public VersionMarker Marker { get; init; }

    /// <summary>The tables, as the migration steps of each part.</summary>
    public ImmutableArray<StoreExtension> Parts { get; init; } = [];

    /// <summary>Writes the first rows, in the transaction that creates the tables.</summary>
    public Action<SqliteConnection>? OnCreated { get; init; }

    /// <summary>Pragmas for connections that write.</summary>
    public string WriterSettings { get; init; } = "";

    /// <summary>Whether the writer keeps the undo log of its savepoints in memory. A migration or a
    /// rewrite still uses temporary files, because it can need the size of the database.</summary>
    public bool UndoesInMemory { get; init; }

    /// <summary>Pragmas for connections that only read.</summary>
    public string ReaderSettings { get; init; } = "";

    /// <summary>Whether its pages have checksums (<see cref="ChecksumVfs"/>).</summary>
    public bool HasPageChecksums { get; init; }

    /// <summary>Whether it names drivers, so that its <see cref="UnusedSpace"/> must be clear.
    /// </summary>
    public bool HoldsDrivers { get; init; }

    /// <summary>Receives the start and the failure of a rewrite that clears that space.</summary>
    public ILogger? Log { get; init; }

    /// <summary>Whether its folder receives the temporary files of the whole process.</summary>
    public bool HoldsTemporaryFiles { get; init; } = true;

    /// <summary>The largest file that gets an integrity check when it is opened.</summary>
    public long CheckedBytesMax { get; init; } = NodeLimits.CheckedDatabaseBytesMax;

    /// <summary>If set, a larger file still gets a check of all tables except these.</summary>
    public IReadOnlyList<string>? UncheckedTables { get; init; }

    /// <summary>Words the error for a part with a newer version than this program knows.</summary>
    public Func<StoreExtension, long, string>? DescribeNewer { get; init; }

    /// <summary>
    /// Prepares the recovery of a file that was found malformed while in use, and returns the error
    /// message. If it is set, a read that finds such damage stops the node too.
    /// </summary>
    public Func<SqliteException, string>? OnMalformed { get; init; }

    /// <summary>Sets the migration steps of a file that has one part. Only append steps.</summary>
    public DatabaseSpec WithSteps(params ImmutableArray<string> steps) =>
        this with { Parts = [new StoreExtension(FileName, steps)] };
}
