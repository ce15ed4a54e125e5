using System.Globalization;
using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices.Rows;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting;

/// <summary>What a restore did with the company's local data.</summary>
/// <param name="Record">The time of that data, and whether it is complete.</param>
/// <param name="Events">The folder of the replayed events; null if there were none.</param>
/// <param name="Problem">Why the replay ended early; null if it did not.</param>
/// <param name="Blocks">The number of blocks that the events added.</param>
/// <param name="HasChain">Whether complete events supplied a sole member's whole chain.</param>
/// <param name="Holds">The suspended devices and cards.</param>
/// <param name="Staff">The suspended staff accounts and API tokens.</param>
public sealed record RestoreReport(
    RestoreRecord Record, string? Events, string? Problem, long Blocks, bool HasChain,
    IReadOnlyList<Hold> Holds, IReadOnlyList<string> Staff);

/// <summary>
/// Makes an unpacked backup safe to start. It replays the shipped events, and without a complete
/// replay it suspends every credential that may have been revoked since.
/// </summary>
public static class LocalRestore
{
    /// <summary>Changes a restore's staging directory.</summary>
    /// <param name="staging">The unpacked backup.</param>
    /// <param name="backupAt">When the backup was made.</param>
    /// <param name="events">The directory with the shipped events; null if there is none.</param>
    /// <param name="review">Whether to suspend the credentials even after a complete replay.
    /// </param>
    /// <param name="progress">Receives the progress.</param>
    /// <exception cref="UserException">The events are rejected, or the disk fails.</exception>
    public static RestoreReport Run(
        string staging, DateTimeOffset backupAt, string? events, bool review,
        BackupProgress progress)
    {
        try
        {
            DataHistory backup = HistoryRecord.Inspect(staging, isBackup: true);
            (ShippedGeneration? generation, long blocks, bool hasChain) = events is null
                ? default
                : Replay(staging, backupAt, backup, events, progress);
            RestoreRecord record = new(
                TimeProvider.System.GetUtcNow(),
                generation?.Last?.At ?? backupAt,
                IsComplete: generation is { Problem: null } && !review);
            RestoredNumbers.Skip(Path.Combine(staging, "ocpp"), record.At);

            // The generation begins now, so that this copy cannot replace a later restore.
            InstanceFile.BeginRestored(staging, TimeProvider.System);
            WriteHistory(staging, generation?.History ?? backup);
            (List<Hold> holds, IReadOnlyList<string> staff) = Finish(staging, record);
            return new RestoreReport(
                record, generation?.Folder, generation?.Problem, blocks,
                hasChain && record.IsComplete, holds, staff);
        }
        catch (Exception failure) when (Files.IsFailure(failure)
            || failure is SqliteException or StoreFailedException or InvalidDataException)
        {
            throw new UserException(
                ExitCodes.Disk,
                $"Cannot restore the local data: {failure.Message} Check the free space, and that "
                + "this version of Tomada is not older than the node's. Nothing was changed.");
        }
    }

    /// <summary>Moves the result of <see cref="Run"/> into place.</summary>
    public static void Install(Restoration restoration, RestoreReport report)
    {
        if (report.HasChain)
        {
            restoration.Mark = [.. "events"u8];
        }

        restoration.Install();
    }

    /// <summary>Records a restore, and suspends all credentials if it is incomplete.</summary>
    internal static (List<Hold> Holds, IReadOnlyList<string> Staff) Finish(
        string directory, RestoreRecord record)
    {
        ChangeLog.RemoveAll(directory);
        return (
            Record(directory, record), record.IsComplete ? [] : StaffRestore.Suspend(directory));
    }

    private static (ShippedGeneration, long Blocks, bool HasChain) Replay(
        string staging, DateTimeOffset backupAt, DataHistory backup, string events,
        BackupProgress progress)
    {
        if (!File.Exists(Path.Combine(staging, EventKey.FilePath)))
        {
            throw UserException.Configuration(
                $"The backup has no {EventKey.FilePath}, so it cannot decrypt the events. Use a "
                + "newer backup, or restore without --events.");
        }

        EventKey key = EventKey.Load(staging);
        progress("Verifying the events", 1, 1);
        ShippedGeneration generation =
            ShippedGeneration.Find(Path.TrimEndingDirectorySeparator(events), key, backup);
        RequireNotOlder(staging, backupAt, backup, generation.Last!);
        using EventReplay replay = new(staging, Prepare(staging));
        generation.Replay(key, replay, progress);
        return (generation, replay.Blocks, replay.HasChain);
    }

    private static void RequireNotOlder(
        string staging, DateTimeOffset backupAt, DataHistory backup, SegmentHeader events)
    {
        // Files have no position, so the time decides if the databases are the same.
        bool isOlder = events.History is { } history
            ? backup.Contains(history) && (!history.Contains(backup) || events.At < backupAt)
            : events.At < backupAt
                || (ChangeLog.PlaceOf(staging) is var (lineage, position)
                    && lineage == events.Lineage && position > events.Position);
        if (isOlder)
        {
            throw UserException.Configuration(string.Create(
                CultureInfo.InvariantCulture,
                $"The events end at {events.At:u}, and the backup from {backupAt:u} is newer. "
                + $"Restore without --events."));
        }
    }

    private static void WriteHistory(string staging, DataHistory history)
    {
        if (File.Exists(Path.Combine(staging, StoreFile.Name)))
        {
            using Database file = NodeStore.OpenFile(staging, NodeHost.Extensions);
            file.Write(db =>
            {
                // The backup does not know a standby that was admitted after it.
                MetaRows.Remove(db, Admission.Key);
                ChangeLog.LeavePlace(db);
                return new HistoryRecord(history).Write(db);
            });
        }
    }

    /// <summary>Brings the tables to this version.</summary>
    /// <returns>The backup's newest block; null if it has no network.</returns>
    private static long? Prepare(string staging)
    {
        Database.Open(staging, CardTables.Spec).Dispose();
        using Database file = NodeStore.OpenFile(staging, NodeHost.Extensions);

        // A start looks for unindexed transactions only in the newest blocks.
        ChainStore chain = new(file);
        chain.CompleteIndex();
        return MetaRows.Read(file, MetaRecord.GenesisKey) is null ? null : chain.TipHeight;
    }

    private static List<Hold> Record(string staging, RestoreRecord record)
    {
        if (!File.Exists(Path.Combine(staging, StoreFile.Name)))
        {
            return [];
        }

        using Database file = NodeStore.OpenFile(staging, NodeHost.Extensions);
        return Record(staging, file, record, []);
    }

    /// <summary>Records a restore in an open <c>node.db</c>, with further holds.</summary>
    internal static List<Hold> Record(
        string directory, Database file, RestoreRecord record, IReadOnlyList<Hold> further,
        bool lacksJournal = false)
    {
        List<Hold> holds = record.IsComplete || !HasCards(directory)
            ? [.. further]
            : [.. further, new(HoldKind.Cards)];

        // Devices behind an external broker reconnect only if this number grows.
        long last = MetaRows.Read(file, MetaRecord.DeviceEpochKey) is { } stored
            ? long.Parse(stored, CultureInfo.InvariantCulture)
            : 0;
        byte[] epoch = Encoding.ASCII.GetBytes(
            Math.Max(last, record.At.ToUnixTimeSeconds()).ToString(CultureInfo.InvariantCulture));
        return file.Write(db =>
        {
            MetaRows.Write(db, new MetaRecord(MetaRecord.DeviceEpochKey, epoch));
            return RestoreHolds.Begin(
                db, record, record.IsComplete ? holds : [.. holds, .. DevicesOf(db)], lacksJournal);
        });
    }

    /// <summary>An eMSP backend can start sessions without any stored card.</summary>
    private static bool HasCards(string staging)
    {
        using Database cards = Database.Open(staging, CardTables.Spec);
        return cards.Read(db => db.Number("SELECT card_count FROM settings")) > 0
            || OcpiService.ReadConnections(staging).Exists(x => x.PartiesAs(OcpiRole.Emsp).Any());
    }

    private static IEnumerable<Hold> DevicesOf(SqliteConnection db) =>
        CredentialRows.Read(db).Select(each => each.Device)
            .Concat(ProofRows.Read(db).Select(each => each.Device))
            .Select(user => user.Split('/'))
            .Select(user => new Hold(
                user[0] == DeviceAddress.KindName(DeviceKind.Car) ? HoldKind.Car : HoldKind.Station,
                user[1]));
}
