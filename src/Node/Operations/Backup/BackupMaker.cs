using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Backup;

/// <summary>Backs up a data directory, whether its node is running or not.</summary>
/// <param name="dataDirectory">The node's directory, as a full path.</param>
/// <param name="progress">Receives the progress.</param>
/// <param name="wall">Dates the backup.</param>
public sealed class BackupMaker(string dataDirectory, BackupProgress progress, TimeProvider wall)
{
    /// <summary>Locked while a backup runs.</summary>
    internal const string LockName = "backup.lock";

    private const string KeysFolder = "keys";
    private const string ScratchName = "backup.tmp";

    /// <summary>The folder for the temporary copy; null for the data directory.</summary>
    public string? TempDirectory { get; init; }

    /// <summary>Whether a large backup also holds the blocks that another member keeps.</summary>
    public bool CopiesAllBlocks { get; init; }

    /// <summary>How many backup files to keep, including the new one.</summary>
    public int Keep { get; init; } = 1;

    /// <summary>Wraps each step that creates files in the data directory.</summary>
    public Func<IDisposable?> ActAsOwner { get; init; } = () => null;

    /// <summary>Problems of the last run that did not prevent the backup.</summary>
    public List<string> Warnings { get; } = [];

    internal int WorkFactor { get; init; } = BackupLimits.WorkFactor;

    internal long WholeChainBytesMax { get; init; } = BackupLimits.WholeChainBytesMax;

    /// <summary>Writes a backup. An existing file is replaced only by a complete one.</summary>
    /// <param name="path">The backup file, as a full path.</param>
    /// <param name="passphrase">Encrypts the file; null leaves it unencrypted.</param>
    /// <exception cref="UserException">The backup failed.</exception>
    public BackupManifest Run(string path, byte[]? passphrase) => Make(
        path,
        (scratch, manifest, own) => AtomicFile.Replace(path, file =>
        {
            Write(file, scratch, manifest, own, passphrase, sync: () =>
            {
                RequireSpace(Path.GetDirectoryName(path)!);
                DiskSync.File(file);
            });
            DiskSync.File(file);
            Warnings.AddRange(EarlierBackups.Rotate(path, own, passphrase, Keep));
        }));

    /// <summary>Writes a backup to a stream, which stays incomplete after a failure.</summary>
    /// <exception cref="UserException">The backup failed.</exception>
    public BackupManifest Run(Stream output, byte[]? passphrase) => Make(
        null,
        (scratch, manifest, own) => Write(output, scratch, manifest, own, passphrase));

    private BackupManifest Make(string? path, Action<string, BackupManifest, Lineage> write)
    {
        NodeConfig config = NodeConfig.Load(dataDirectory);

        // A backup without a database would push out those that have it.
        if (LostFiles.ListUnusable(dataDirectory) is [var lost, ..])
        {
            throw DatabaseSnapshot.Unreadable(
                Path.Combine(dataDirectory, lost), "the database is missing or malformed");
        }

        RequireOutput(path);
        using FileStream locked = Lock();
        Digest node = Digest.Of(
            Encoding.UTF8.GetBytes($"{config.Network.Name} {config.Company} {dataDirectory}"));
        string prefix = $"tomada-backup-{node.ToShortString()}-";
        string scratch = TempDirectory is null
            ? Path.Combine(dataDirectory, ScratchName)
            : Path.Combine(TempDirectory, $"{prefix}{Guid.NewGuid():N}");
        try
        {
            DeleteLeftovers(prefix);
            (Timestamp time, OmittedBlocks? omitted, string? mark) = CopyTo(scratch, config);
            DataHistory history = HistoryRecord.Inspect(scratch, isBackup: true);
            BackupManifest manifest = Describe(scratch, config, time) with { Omitted = omitted };
            WarnOfGaps(scratch, manifest);
            write(scratch, manifest, Lineage.Of(manifest, history) with
            {
                Restore = DatabaseSnapshot.ReadRestore(scratch),
                Mark = mark,
                Marks = BackupMarks.Read(scratch),
            });
            Record(manifest);
            return manifest;
        }
        catch (Exception failure) when (failure is SqliteException or StoreCorruptException)
        {
            throw DatabaseSnapshot.Unreadable(
                Path.Combine(dataDirectory, StoreFile.Name), failure.Message);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw new UserException(
                failure is IOException ? ExitCodes.Disk : ExitCodes.Configuration,
                $"The backup failed: {failure.Message} Check that the targets of --out and "
                + "--temp-dir are writable and have free space.");
        }
        finally
        {
            PrivateFiles.DeleteDirectory(scratch);
        }
    }

    private static void RequireSpace(string folder)
    {
        if (new DriveInfo(folder).AvailableFreeSpace < BackupLimits.FreeBytesMin)
        {
            throw new IOException(
                $"The disk of {folder} has less than {BackupLimits.FreeBytesMin / 1_024 / 1_024} "
                + "MiB free.");
        }
    }

    /// <summary>Adds the blocks that a power cut has left only in the vote log.</summary>
    private static void AddLoggedBlocks(string scratch, byte[] log)
    {
        if (VoteLogReplay.NewestBlockOf(log) is > 0 and var newest
            && DatabaseSnapshot.ReadChain(scratch) is (not null, var height) && height < newest)
        {
            using (FileStream copy = PrivateFiles.Create(Path.Combine(scratch, VoteLogFile.Name)))
            {
                copy.Write(log);
            }

            // This replays the copy of the log, and deletes it.
            NodeStore.OpenFile(scratch, []).Dispose();
        }
    }

    private void RequireOutput(string? path)
    {
        string? folder = Path.GetDirectoryName(path);
        if (path is not null
            && (!Directory.Exists(folder) || Directory.Exists(path) || folder == "/dev"))
        {
            throw UserException.Configuration(
                $"Cannot write the backup to {path}. Name a regular file in an existing folder.");
        }

        foreach (string? each in (string?[])[folder, TempDirectory])
        {
            string relative = Path.GetRelativePath(dataDirectory, each ?? "..");
            if (each is not null && relative.Split(Path.DirectorySeparatorChar)[0] != ".."
                && !Path.IsPathRooted(relative))
            {
                throw UserException.Usage(
                    $"{each} is in the data directory, so the backup would contain itself. "
                    + "Choose a folder outside it.");
            }
        }
    }

    /// <summary>Deletes the unencrypted copies that killed backups of this node left.</summary>
    private void DeleteLeftovers(string prefix)
    {
        string[] outside = Directory.Exists(TempDirectory)
            ? Directory.GetDirectories(TempDirectory, prefix + "*")
            : [];
        foreach (string folder in outside.Append(Path.Combine(dataDirectory, ScratchName)))
        {
            try
            {
                PrivateFiles.DeleteDirectory(folder);
            }
            catch (Exception failure) when (Files.IsFailure(failure) && outside.Contains(folder))
            {
                Warnings.Add($"Delete {folder}, which may hold your keys: {failure.Message}");
            }
        }
    }

    private FileStream Lock()
    {
        try
        {
            using IDisposable? owner = ActAsOwner();
            return new FileStream(
                Path.Combine(dataDirectory, LockName), FileMode.OpenOrCreate, FileAccess.ReadWrite,
                FileShare.None, bufferSize: 0, FileOptions.DeleteOnClose);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration(
                $"Cannot lock {dataDirectory} for a backup: {failure.Message} Wait until the other "
                + "backup has finished, and run the command as the node's user.");
        }
    }

    /// <summary>Returns a member that can supply the old blocks; null to copy them all.</summary>
    private CompanyId? FindKeeper()
    {
        FileInfo chain = new(Path.Combine(dataDirectory, StoreFile.Name));
        if (CopiesAllBlocks || !chain.Exists || chain.Length <= WholeChainBytesMax)
        {
            return null;
        }

        Timestamp now = new(wall.GetUtcNow().ToUnixTimeMilliseconds());
        return DatabaseSnapshot.ReadMeta(dataDirectory, OtherCopy.Key) is { } bytes
            && OtherCopy.Codec.Decode(bytes) is var other
            && other.IsWithin(BackupLimits.OtherCopyAgeMax, now)
                ? other.Member
                : null;
    }

    /// <summary>Copies the directory. Returns the time that the databases show.</summary>
    private (Timestamp Time, OmittedBlocks? Omitted, string? Mark) CopyTo(
        string scratch, NodeConfig config)
    {
        using IDisposable? owner = TempDirectory is null ? ActAsOwner() : null;
        PrivateFiles.CreateDirectory(scratch);
        bool isPruned = config.KeepBlocksFor is not null
            || DatabaseSnapshot.ReadMeta(dataDirectory, ChainStore.KeptKey) is not null;
        CompanyId? keeper = FindKeeper();
        FileSnapshot files =
            new(dataDirectory, scratch, NeedsDerived, () => Report("Copying", 0, 1));
        ILookup<bool, string> names = files.Names.ToLookup(BackupClasses.IsDatabase);

        // A charging station's journal must not be newer than node.db. The station deletes a
        // session that the node has stored, but sending one again does no harm.
        foreach (string name in names[false].Except([KeysFolder, BackupMarks.FileName]))
        {
            files.Copy(name);
        }

        CopyGatewayDatabase(scratch, (step, _, _) => Report(step, 0, 1));
        string? mark = TryMark();
        files.Copy(BackupMarks.FileName);

        // The log must not be newer than the databases, so it is read first.
        byte[] votes = ReadVoteLog();
        Timestamp time = new(wall.GetUtcNow().ToUnixTimeMilliseconds());
        using DatabaseSnapshot databases = new(dataDirectory, names[true].Where(files.Includes));

        // The keys must not be older than node.db, because its ledger may name a new key.
        files.Copy(KeysFolder);
        OmittedBlocks? omitted = keeper is { } member ? databases.FindOmitted(member) : null;
        databases.CopyTo(scratch, Report, omitted);
        AddLoggedBlocks(scratch, votes);

        // This comes last, because opening a copy without the mark would rewrite it.
        foreach (string name in names[true].Where(files.Includes).Where(Databases.HoldsDrivers))
        {
            using SqliteConnection copy = DatabaseSnapshot.Open(Path.Combine(scratch, name));
            UnusedSpace.Unmark(copy);
        }

        Warnings.AddRange(files.Warnings);
        return (time, omitted, mark);

        // Fetching all blocks rebuilds the history and the log's tree, but no past state.
        bool NeedsDerived(string path) => isPruned
            || (keeper is not null && path is not (HistoryIndex.FileName or LogStore.FileName));

        void Report(string step, long done, long total)
        {
            RequireSpace(scratch);
            progress(step, done, total);
        }
    }

    private void CopyGatewayDatabase(string scratch, BackupProgress report)
    {
        if (!File.Exists(Path.Combine(dataDirectory, GatewayDatabase.Name)))
        {
            return;
        }

        string folder = Path.Combine(dataDirectory, GatewayDatabase.Folder);
        if (GatewayDatabase.IsRemote(folder))
        {
            if (!GatewayDatabase.HasCopies(folder))
            {
                Warnings.Add(
                    $"{GatewayDatabase.Name} is not in the backup, because its gateway last ran on "
                    + "another machine. Start the node and the gateway, so that the gateway copies "
                    + "its running transactions. Then back up again.");
            }

            return;
        }

        PrivateFiles.CreateDirectory(Path.Combine(scratch, GatewayDatabase.Folder));
        using DatabaseSnapshot gateway = new(dataDirectory, [GatewayDatabase.Name]);
        gateway.CopyTo(scratch, report, omitted: null);
    }

    /// <summary>Returns null if the change logs show a rollback, or if no node has started yet.
    /// </summary>
    private string? TryMark()
    {
        string path = Path.Combine(dataDirectory, StoreFile.Name);
        using IDisposable? owner = TempDirectory is null ? null : ActAsOwner();
        using SqliteConnection? db = File.Exists(path) ? DatabaseSnapshot.Open(path) : null;
        if (db is null || ChangeLog.IsInstalled(db) || HistoryRecord.Read(db).Branch.Length == 0)
        {
            return null;
        }

        try
        {
            return BackupMarks.Add(dataDirectory);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            // A full data disk must not prevent a backup, and Record warns of it.
            return null;
        }
    }

    private byte[] ReadVoteLog()
    {
        string path = Path.Combine(dataDirectory, VoteLogFile.Name);
        try
        {
            // A running node must be able to write and delete the file meanwhile.
            using FileStream file = new(
                path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            byte[] bytes = new byte[file.Length];
            file.ReadExactly(bytes);
            return bytes;
        }
        catch (FileNotFoundException)
        {
            return [];
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            Warnings.Add(
                $"The backup may lack the newest blocks, because {path} cannot be read: "
                + failure.Message);
            return [];
        }
    }

    private BackupManifest Describe(string scratch, NodeConfig config, Timestamp time)
    {
        PublicKey identity;
        try
        {
            using NodeKeys keys = NodeKeys.Load(scratch);
            identity = keys.IdentityKey;
        }
        catch (DataDirectoryException invalid)
        {
            throw UserException.Configuration(
                invalid.Message.Replace(scratch, dataDirectory, StringComparison.Ordinal));
        }

        (Digest? network, long height) = DatabaseSnapshot.ReadChain(scratch);
        FileInfo[] files = ArchiveWriter.FilesOf(scratch);
        return new BackupManifest(
            config.Company, config.Network.Name, network, height, time, identity,
            NodeProgram.Own.Version, files.Length, files.Sum(each => each.Length));
    }

    private void WarnOfGaps(string scratch, BackupManifest manifest)
    {
        long omitted = manifest.Omitted is { } range ? range.To - range.From + 1 : 0;
        long count = manifest.Height == 0
            ? 0
            : DatabaseSnapshot.CountMissing(scratch, manifest.Height) - omitted;
        if (count > 0)
        {
            Warnings.Add(
                $"The backup lacks {Display.Count(count, "block")} that this node has yet to fetch "
                + "from the other members. Back up again when it has them.");
        }
    }

    private void Write(
        Stream target, string scratch, BackupManifest manifest, Lineage own,
        byte[]? passphrase, Action? sync = null)
    {
        (long written, long synced) = (0, 0);
        using CallbackStream output = new(write: bytes =>
        {
            target.Write(bytes);
            written += bytes.Length;
            if (written - synced >= BackupLimits.SyncBytes)
            {
                sync?.Invoke();
                synced = written;
            }

            progress("Writing", Math.Min(written, manifest.Bytes), manifest.Bytes);
        });
        ArchiveWriter.Write(output, scratch, manifest, own.Comment, passphrase, WorkFactor);
    }

    private void Record(BackupManifest manifest)
    {
        try
        {
            using IDisposable? owner = ActAsOwner();
            LastBackup.Save(dataDirectory, manifest);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            Warnings.Add($"The node will not know of this backup: {failure.Message}");
        }
    }
}
