using System.Security.Cryptography;
using Tomada.Node.Backup;
using Tomada.Node.Devices;
using Tomada.Node.Keys;

namespace Tomada.Testing.Nodes;

/// <summary>A data directory, a place for its backup, and a target for a restore.</summary>
internal sealed class BackupSite : IDisposable
{
    // The lowest factor of two digits, so that a test can decrypt hundreds of files.
    private const int WorkFactor = 10;

    private readonly TempDirectory _root = new();

    public BackupSite(bool hasKeys = true)
    {
        (SampleConfig.Example with { KeepBlocksFor = null }).Save(Data);
        DeviceKeys.Create(SampleConfig.Example.Company, Data, TimeProvider.System);
        if (hasKeys)
        {
            NodeKeys.Create(Data, SampleConfig.Example.Company, TimeProvider.System).Dispose();
        }
    }

    public static BackupProgress Silent { get; } = (_, _, _) => { };

    public string Root => _root.Path;

    public string Data => Path.Combine(Root, "data");

    public string Archive => Path.Combine(Root, "backup");

    public string Target => Path.Combine(Root, "target");

    /// <summary>Lists the files and folders below a folder, each file with its hash.</summary>
    public static string[] Contents(string folder) =>
    [
        .. Directory.GetFileSystemEntries(folder, "*", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal)
            .Select(path => $"{Path.GetRelativePath(folder, path)} " + (File.Exists(path)
                ? Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(path)))
                : "/")),
    ];

    public void Write(string path, byte[] content)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(Data, path))!);
        File.WriteAllBytes(Path.Combine(Data, path), content);
    }

    public BackupMaker BackUp(byte[]? passphrase = null, BackupProgress? progress = null)
    {
        BackupMaker maker =
            new(Data, progress ?? Silent, TimeProvider.System) { WorkFactor = WorkFactor };
        maker.Run(Archive, passphrase);
        return maker;
    }

    public Restoration Restore(byte[]? passphrase = null, bool replace = false)
    {
        using Restoration restoration =
            Restoration.Stage(Archive, passphrase, Target, replace, Silent);
        restoration.Install();
        return restoration;
    }

    public void Dispose() => _root.Dispose();
}
