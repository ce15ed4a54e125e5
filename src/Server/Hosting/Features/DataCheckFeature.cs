using Microsoft.Data.Sqlite;
using SQLitePCL;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control.Staff;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>
/// Treats a missing, damaged or replaced database like a restore without events. It starts before
/// any feature that accepts a credential.
/// </summary>
internal sealed partial class DataCheckFeature(
    NodeSettings settings,
    NodeStore store,
    HealthSources health,
    Supervisor tasks,
    ILogger<NodeStore> logger) : NodeFeature
{
    private static readonly TimeSpan s_period = TimeSpan.FromSeconds(10);

    private volatile string[] _unusable = [];

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        bool hasCopy = settings.Config is { Standby: not null } or { Backup.ShipTo: not null };
        DateTimeOffset now = settings.Clock.GetUtcNow();
        RequireOwnNetwork();

        // Only the operator may give up a malformed file, through 'tomada recover'.
        foreach (LostFile each in
            Run(store, setsAside: false, now, settings.IsFirstOfPair, hasCopy))
        {
            LogLost(logger, each.Name, each.Why);
        }

        if (settings.IsCopyOld && store.Holds.Restore is { IsComplete: true } restore)
        {
            Record(store, restore with { IsComplete = false }, []);
            LogOldCopy(logger, restore.DataAt);
        }

        AddChecksums();
        health.Add(Check);
        tasks.Add(new Worker("database check", () =>
        {
            _unusable = LostFiles.ListUnusable(store.DataDirectory);
            return Due.In(s_period);
        })
        { Retry = new(s_period, s_period) });
        return Task.CompletedTask;
    }

    /// <summary>Checks the databases, and applies the holds. It can be repeated.</summary>
    internal static List<LostFile> Run(
        NodeStore store, bool setsAside, DateTimeOffset now, bool isFirstOfPair = false,
        bool isCopied = false)
    {
        try
        {
            bool isUnpacked = IsUnpackedBackup(store, isFirstOfPair);
            List<LostFile> lost = LostFiles.Find(store, setsAside);
            if (isUnpacked)
            {
                lost.Add(new(StoreFile.Name, "was taken from a backup without 'tomada restore'"));
            }

            string takeover = CopyCheck.TakeoverMark(store.DataDirectory);
            if (File.Exists(takeover) && !lost.Exists(each => each.Name == StoreFile.Name))
            {
                lost.Add(new(StoreFile.Name, "may be older than the copy that it has taken over"));
            }

            Suspend(store, lost, now);
            if (lost.Count > 0)
            {
                HistoryRecord.Restart(store, isCopied);
            }

            LostFiles.Accept(store, lost);
            File.Delete(takeover);
            return lost;
        }
        catch (Exception failure) when (failure is IOException
            or SqliteException { SqliteErrorCode: raw.SQLITE_FULL or raw.SQLITE_IOERR })
        {
            throw new StoreFailedException(
                $"{store.DataDirectory} cannot be written: {failure.Message.TrimEnd('.')}. Free "
                + "some space or replace the disk, then start the node again.",
                failure);
        }
        catch (Exception failure) when (Files.IsFailure(failure) || failure is SqliteException)
        {
            throw new DataDirectoryException(
                $"Cannot check the databases in {store.DataDirectory}: {failure.Message} Run the "
                + "node as the user that owns all of its files.",
                failure);
        }
    }

    /// <summary>Backups have neither the records of revisions nor the instance file.</summary>
    private static bool IsUnpackedBackup(NodeStore store, bool isFirstOfPair) =>
        !Directory.Exists(Path.Combine(store.DataDirectory, Revision.FolderName))
        && (isFirstOfPair || !File.Exists(Path.Combine(store.DataDirectory, InstanceFile.FileName)))
        && store.ReadMeta(RecoveryStore.RestoredKey) is null
        && store.Read(Revision.Of) != 0;

    private static void Suspend(NodeStore store, List<LostFile> lost, DateTimeOffset now)
    {
        if (store.ReadMeta(MetaRecord.GenesisKey) is null)
        {
            store.Gaps.NoteEmpty(now);
        }

        if (lost.Count == 0)
        {
            return;
        }

        List<Hold> holds = [.. lost.Select(each => new Hold(HoldKind.File, each.Name))];

        // An empty card list must not replace the copies at the CPOs either.
        if (lost.Exists(each => each.Name == Databases.Cards.FileName))
        {
            holds.Add(new(HoldKind.Cards));
        }

        if (lost.Exists(each => each.Name == GatewayDatabase.Name))
        {
            RestoredNumbers.Skip(Path.Combine(store.DataDirectory, GatewayDatabase.Folder), now);
        }

        Record(store, new(now, DataAt: now, IsComplete: false), holds);
    }

    private static void Record(NodeStore store, RestoreRecord restore, List<Hold> holds)
    {
        // The record comes last, because it ends the search for an old copy.
        StaffRestore.Suspend(store.DataDirectory);
        LocalRestore.Record(
            store.DataDirectory, store.Database, restore, holds,
            lacksJournal: holds.Contains(new(HoldKind.File, Databases.Drivers.FileName)));
        store.Holds.Reload();
        store.Gaps.Reload();
    }

    /// <summary>Without its ledger, a sole founder would create a second network at once. This
    /// comes before the check accepts the file, so that every start finds the loss.</summary>
    private void RequireOwnNetwork()
    {
        string path = Path.Combine(store.DataDirectory, StoreFile.Name);
        if (settings.Config.Network.Founders == 1 && store.ReadMeta(MetaRecord.GenesisKey) is null
            && store.Read(db => Revision.IsReplaced(path, db)))
        {
            throw new DataDirectoryException(
                $"{path} was lost, so this node would create a new network. Run 'tomada recover' "
                + "to restore it. Without a backup, set network.founders to 2 in tomada.json, and "
                + "join your network again. If it had no other member, pass this directory to "
                + "'tomada recover --use' to continue with a new network.");
        }
    }

    /// <summary>The files of earlier releases have none. The node also works without them.
    /// </summary>
    private void AddChecksums()
    {
        foreach (DatabaseSpec spec in
            Databases.All.Except([GatewayDatabase.Spec]).Where(each => each.HasPageChecksums))
        {
            string path = Path.Combine(store.DataDirectory, spec.FileName);
            try
            {
                if (File.Exists(path) && !Revision.IsDamaged(path))
                {
                    PageChecksums.AddTo(path, spec);
                }
            }
            catch (SqliteException failure)
            {
                LogNoChecksums(logger, spec.FileName, failure.Message);
            }
        }
    }

    private IEnumerable<HealthFinding> Check() =>
    [
        .. _unusable.Select(name => new HealthFinding(
            HealthCodes.DataLost,
            name,
            $"{name} is damaged, deleted or replaced. {DatabaseSpec.Advice}")),
        .. store.Holds.Files.Except(_unusable).Select(name => new HealthFinding(
            HealthCodes.DataLost,
            name,
            $"{name} was missing, damaged or replaced, so this node has lost data. Payments, "
            + "invoices and credentials are on hold. Run 'tomada recover'.")),
    ];

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "{File} {Why}. Payments, invoices and credentials are on hold, as after a "
            + "restore. Run 'tomada recover'.")]
    private static partial void LogLost(ILogger logger, string file, string why);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The ledger shows that the old node ran after {Time:u}, the time of the restored "
            + "copy. Sales may be missing, and credentials are on hold. Run 'tomada restore "
            + "status'.")]
    private static partial void LogOldCopy(ILogger logger, DateTimeOffset time);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot add checksums to {File}: {Why} The next start tries again. It needs free "
            + "space for two more copies of the file.")]
    private static partial void LogNoChecksums(ILogger logger, string file, string why);
}
