using System.Text;
using Microsoft.Data.Sqlite;
using SQLitePCL;
using Tomada.Common;

namespace Tomada.Node.Sqlite;

/// <summary>
/// Declares the OCPP gateway's database. It is in the gateway's folder, which several machines can
/// share. SQLite's write-ahead log works on one machine only, so a file names that machine.
/// </summary>
internal static class GatewayDatabase
{
    public const string Folder = "ocpp";
    public const string ChargersFolder = "chargers";
    public const string FileName = "gateway.db";
    public const string LockFileName = "gateway.lock";
    public const string HostFileName = "gateway.host";
    public const string CopyRequestName = "copy-records";
    public const string CopyName = "records.json";

    /// <summary>Its path in a data directory.</summary>
    public const string Name = $"{Folder}/{FileName}";

    // The first line outlasts a reboot, and the second is the same in all containers of a machine.
    private static readonly string[] s_thisMachine =
    [
        string.Join(' ', [Environment.MachineName, .. ReadLines("/etc/machine-id")]),
        .. ReadLines("/proc/sys/kernel/random/boot_id"),
    ];

    /// <summary>
    /// It is copied before node.db. A station forgets a session that the node has stored, but
    /// sending one again does no harm.
    /// </summary>
    public static DatabaseSpec Spec { get; } =
        new(Name, FailurePolicy.Reject, BackupClass.Essential, ShippingOrder: 0)
        {
            HasPageChecksums = true,
            HoldsTemporaryFiles = false,
            WriterSettings = "PRAGMA secure_delete = ON; PRAGMA temp_store = MEMORY; "
                + "PRAGMA journal_size_limit = 8388608;",
            ReaderSettings = "PRAGMA cache_size = -256;",
        };

    /// <summary>Returns whether a database belongs to a gateway on another machine. This process
    /// must then not open it.</summary>
    public static bool IsRemote(string dataDirectory, string name) =>
        name == Name && IsRemote(Path.Combine(dataDirectory, Folder));

    /// <inheritdoc cref="IsRemote(string, string)"/>
    public static bool IsRemote(string gatewayFolder) =>
        ReadHost(gatewayFolder) is [_, ..] host && !host.Intersect(s_thisMachine).Any();

    /// <summary>Asks a gateway on another machine to copy its rows into files, which this node can
    /// back up. Withdraws the request if the gateway runs here.</summary>
    public static void RequestCopies(string gatewayFolder)
    {
        string path = Path.Combine(gatewayFolder, CopyRequestName);
        switch (IsRemote(gatewayFolder), File.Exists(path))
        {
            case (true, false):
                AtomicFile.Replace(path, []);
                break;
            case (false, true):
                File.Delete(path);
                break;
        }
    }

    /// <summary>Returns whether the gateway has begun to write the requested copies.</summary>
    public static bool HasCopies(string gatewayFolder) => AreCopiesRequested(gatewayFolder)
        && Directory.EnumerateFiles(gatewayFolder, CopyName, SearchOption.AllDirectories).Any();

    public static bool AreCopiesRequested(string gatewayFolder) =>
        File.Exists(Path.Combine(gatewayFolder, CopyRequestName));

    /// <summary>Records that the gateway runs on this machine.</summary>
    /// <param name="gatewayFolder">The gateway's folder.</param>
    /// <param name="isEmbedded">Whether the gateway runs inside its node.</param>
    /// <exception cref="IOException">Another machine may still have the database open.</exception>
    public static void Claim(string gatewayFolder, bool isEmbedded)
    {
        string path = Path.Combine(gatewayFolder, HostFileName);
        string database = Path.Combine(gatewayFolder, FileName);
        bool mayHaveMoved = File.Exists(path)
            ? IsRemote(gatewayFolder)
            : !isEmbedded && IsOnNetwork(gatewayFolder);
        using SqliteConnection? alone =
            mayHaveMoved && File.Exists(database) ? OpenAlone(database) : null;
        if (isEmbedded && new DirectoryInfo(gatewayFolder).LinkTarget is null)
        {
            File.Delete(path);
        }
        else if (!ReadHost(gatewayFolder).SequenceEqual(s_thisMachine))
        {
            AtomicFile.Replace(path, Encoding.UTF8.GetBytes(string.Join('\n', s_thisMachine)));
        }
    }

    // DriveInfo rejects the paths of Windows network shares.
    private static bool IsOnNetwork(string folder) =>
        folder is ['\\', '\\', ..] || new DriveInfo(folder).DriveType == DriveType.Network;

    private static SqliteConnection OpenAlone(string path)
    {
        SqliteConnection? db = null;
        try
        {
            db = SqliteFiles.Connect(path, SqliteOpenMode.ReadWrite);
            db.DefaultTimeout = 1;
            db.RunScript("PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; COMMIT;");
            return db;
        }
        catch (SqliteException failure)
        {
            db?.Dispose();
            throw new IOException(failure.SqliteErrorCode == raw.SQLITE_BUSY
                ? $"{path} may be open on the gateway's previous machine. Stop the node, start "
                    + "the gateway, and then start the node again."
                : $"Cannot open {path}: {failure.Message} {Database.AdviceFor(failure)}", failure);
        }
    }

    private static string[] ReadHost(string gatewayFolder) =>
        ReadLines(Path.Combine(gatewayFolder, HostFileName));

    private static string[] ReadLines(string path)
    {
        try
        {
            return File.Exists(path) ? File.ReadAllLines(path) : [];
        }
        catch (FileNotFoundException)
        {
            return [];
        }
    }
}
