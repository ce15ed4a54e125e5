using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Backup;

/// <summary>
/// Restores a backup in two steps: <see cref="Stage"/> unpacks it, and <see cref="Install"/> moves
/// it into place. Disposing it between the two leaves the data directory as it was.
/// </summary>
public sealed class Restoration : IDisposable
{
    internal const string StagingName = "restore.tmp";

    private const string ReplacedName = "replaced";
    private const string LockName = "lock";

    private static readonly string[] s_ignored =
        [LockName, StagingName, ReplacedName, "lost+found"];

    private static readonly string[] s_roads = [BackupClasses.Roads, "roads.cache"];

    private readonly string _directory;
    private readonly bool _hadDirectory;
    private readonly bool _hadLock;
    private readonly DataLock _lock;
    private bool _isInstalled;

    private Restoration(string directory, BackupManifest manifest)
    {
        (_directory, Manifest) = (directory, manifest);
        _hadDirectory = Directory.Exists(directory);
        _hadLock = File.Exists(Path.Combine(directory, LockName));
        _lock = DataLock.Take(directory);
    }

    public BackupManifest Manifest { get; }

    /// <summary>
    /// The unpacked data directory. It is inside the target, which may be a mount point.
    /// </summary>
    public string Staging => Path.Combine(_directory, StagingName);

    /// <summary>Where <see cref="Install"/> moved the earlier files; null if there were none.
    /// </summary>
    public string? Replaced { get; private set; }

    /// <summary>The value with which <see cref="Install"/> marks node.db as restored.</summary>
    public byte[] Mark { get; set; } = [.. "backup"u8];

    /// <summary>Verifies a backup and unpacks it into <see cref="Staging"/>.</summary>
    /// <param name="archive">The backup file.</param>
    /// <param name="passphrase">Null for a file that is not encrypted.</param>
    /// <param name="dataDirectory">The target. It is created if it is missing.</param>
    /// <param name="replace">Whether the target may hold a stopped node of the same company.
    /// </param>
    /// <param name="progress">Receives the progress.</param>
    /// <param name="keepsLinks">Whether the caller keeps a symbolic link at <c>ocpp/</c>, so that a
    /// gateway behind it may keep running.</param>
    /// <param name="replacesNamesake">Whether the operator has chosen the backup over a directory
    /// that has the same names in another network.</param>
    /// <exception cref="UserException">The backup or the target is rejected.</exception>
    public static Restoration Stage(
        string archive, byte[]? passphrase, string dataDirectory, bool replace,
        BackupProgress progress, bool keepsLinks = false, bool replacesNamesake = false)
    {
        Restoration? restoration = null;
        try
        {
            RequireUnused(dataDirectory, keepsLinks);
            using ArchiveReader reader = Open(archive, passphrase, progress);
            RequireReplaceable(dataDirectory, reader.Manifest, replace, replacesNamesake);
            restoration = new Restoration(dataDirectory, reader.Manifest);
            restoration.Unpack(reader, progress);
            return restoration;
        }
        catch (Exception failure)
        {
            restoration?.Dispose();
            if (failure is InvalidDataException)
            {
                throw UserException.Configuration(
                    $"{archive} {failure.Message} Nothing was changed.");
            }

            if (Files.IsFailure(failure))
            {
                throw CannotWrite(dataDirectory, failure, "Nothing was changed.");
            }

            throw;
        }
    }

    /// <summary>Returns whether two directories have the same names in different networks.
    /// </summary>
    public static bool AreNamesakes(string one, string other) =>
        ReadLineage(one) is { } first && ReadLineage(other)?.KinshipOf(first) == Kinship.Namesake;

    /// <summary>Returns whether a restore would have nothing to move aside.</summary>
    internal static bool IsFree(string directory) =>
        !File.Exists(directory) && Contents(directory) is [];

    /// <summary>Moves a directory's files to a new folder, and returns it if there were any.
    /// </summary>
    internal static string? MoveAside(string directory, IEnumerable<string> kept)
    {
        if (Contents(directory).Except(kept).ToArray() is not { Length: > 0 } earlier)
        {
            return null;
        }

        string folder = Path.Combine(
            directory,
            ReplacedName,
            TimeProvider.System.GetUtcNow().ToString(
                "yyyyMMdd'T'HHmmss.fff'Z'", CultureInfo.InvariantCulture));
        PrivateFiles.CreateDirectory(folder);
        Move(earlier.OrderBy(name => name != NodeConfig.FileName), directory, folder);
        return folder;
    }

    /// <summary>Moves the earlier files aside, and the unpacked ones into place.</summary>
    /// <exception cref="UserException">A file cannot be moved.</exception>
    public void Install()
    {
        try
        {
            WriteMark();
            foreach (string folder in
                Directory.GetDirectories(Staging, "*", SearchOption.AllDirectories))
            {
                DiskSync.Folder(folder);
            }

            // The configuration leaves first and arrives last. No node starts without it, so an
            // interrupted restore never runs with a mix of old and new files.
            Replaced = MoveAside(_directory, KeptRoads());
            PrivateFiles.Restrict(_directory);
            Move(
                Contents(Staging).OrderBy(name => name == NodeConfig.FileName),
                Staging,
                _directory);
            _isInstalled = true;
        }
        catch (Exception failure) when (Files.IsFailure(failure) || failure is SqliteException)
        {
            throw CannotWrite(_directory, failure, "Then restore again with --replace.");
        }
    }

    public void Dispose()
    {
        PrivateFiles.DeleteDirectory(Staging);
        _lock.Dispose();
        if (_isInstalled || _hadLock)
        {
            return;
        }

        File.Delete(Path.Combine(_directory, LockName));
        if (!_hadDirectory && Directory.GetFileSystemEntries(_directory) is [])
        {
            Directory.Delete(_directory);
        }
    }

    /// <summary>Roads that no backup can hold stay, unless this one brings others.</summary>
    private string[] KeptRoads() =>
        new FileInfo(Path.Combine(_directory, BackupClasses.Roads))
            is { Exists: true, Length: > BackupLimits.RoadsBytesMax }
            ? [.. s_roads.Except(Contents(Staging))]
            : [];

    private static ArchiveReader Open(string archive, byte[]? passphrase, BackupProgress progress)
    {
        try
        {
            return new ArchiveReader(archive, passphrase, progress);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw new InvalidDataException($"cannot be read: {failure.Message}");
        }
    }

    private static UserException CannotWrite(string directory, Exception failure, string next) =>
        new(
            failure is UnauthorizedAccessException ? ExitCodes.Configuration : ExitCodes.Disk,
            $"Cannot restore into {directory}: {failure.Message} Check that it is writable and "
            + $"has free space. {next}");

    /// <summary>A running set-up keeps its mark, but a restore replaces a killed one's.</summary>
    private static string[] Contents(string directory) => Directory.Exists(directory)
        ? [.. from path in Directory.GetFileSystemEntries(directory)
              let name = Path.GetFileName(path)
              where !s_ignored.Contains(name)
                  && !(name == UnfinishedSetup.FileName && DataLock.IsLocked(path))
              select name]
        : [];

    private static void Move(IEnumerable<string> names, string from, string to)
    {
        foreach (string name in names)
        {
            AtomicFile.Move(Path.Combine(from, name), Path.Combine(to, name));
        }
    }

    /// <summary>Rejects a directory that a node, a gateway or a backup is using.</summary>
    private static void RequireUnused(string directory, bool keepsLinks)
    {
        if (File.Exists(directory))
        {
            throw UserException.Configuration($"{directory} is a file. Choose another --data.");
        }

        bool isLink = new DirectoryInfo(Path.Combine(directory, "ocpp")).LinkTarget is not null;
        string[] gateway = keepsLinks && isLink ? [] : ["ocpp/gateway.lock"];
        foreach (string path in ((string[])[LockName, BackupMaker.LockName, .. gateway])
            .Select(name => Path.Combine(directory, name))
            .Where(File.Exists))
        {
            try
            {
                File.Open(path, FileMode.Open, FileAccess.Read, FileShare.None).Dispose();
            }
            catch (IOException)
            {
                throw UserException.Configuration(
                    $"{directory} is in use: another process has locked {path}. Stop that process, "
                    + "or choose another --data. Nothing was changed.");
            }
        }
    }

    private static void RequireReplaceable(
        string directory, BackupManifest backup, bool replace, bool replacesNamesake)
    {
        if (Contents(directory) is [])
        {
            return;
        }

        Lineage? own = ReadLineage(directory);
        Kinship? kinship = own?.KinshipOf(Lineage.Of(backup));
        if (kinship == Kinship.Foreign)
        {
            throw Rejected("Choose another backup or another --data.");
        }

        if (!replace)
        {
            throw UserException.Configuration(
                $"{directory} is not empty. Choose a new directory, or add --replace to move its "
                + "files aside. Nothing was changed.");
        }

        if (kinship == Kinship.Namesake && !replacesNamesake)
        {
            throw Rejected("To choose between them, run 'tomada recover' with this backup.");
        }

        UserException Rejected(string advice) => UserException.Configuration(
            $"The backup belongs to {Lineage.Of(backup)}, but {directory} belongs to {own}. "
            + $"{advice} Nothing was changed.");
    }

    private static Lineage? ReadLineage(string directory) =>
        NodeConfig.TryLoad(directory, out NodeConfig? config, out _)
            ? Lineage.Of(directory, config)
            : null;

    private void Unpack(ArchiveReader reader, BackupProgress progress)
    {
        PrivateFiles.DeleteDirectory(Staging);
        PrivateFiles.CreateDirectory(Staging);
        reader.Extract(Staging, progress);
    }

    /// <summary>Tells the node that its database may lack blocks that it has voted for.</summary>
    private void WriteMark()
    {
        if (DatabaseSnapshot.ReadMeta(Staging, MetaRecord.GenesisKey) is null)
        {
            return;
        }

        using SqliteConnection store =
            SqliteFiles.Connect(Path.Combine(Staging, StoreFile.Name), SqliteOpenMode.ReadWrite);
        store.RunScript("PRAGMA synchronous = FULL;");
        MetaRows.Write(store, new MetaRecord("restored", Mark));
        // The only member that holds a forgotten vote may be offline, so the key is always retired.
        MetaRows.Write(store, new MetaRecord(Salvage.VotesLostKey, [1]));
    }
}
