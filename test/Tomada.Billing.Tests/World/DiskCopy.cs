using Tomada.Node.Sqlite;

namespace Tomada.Billing.Tests.World;

/// <summary>The databases in a node's folder at one moment.</summary>
internal sealed class DiskCopy(string folder, DateTimeOffset at)
{
    private readonly List<(string Path, byte[] Bytes)> _files =
    [
        .. Directory.GetFiles(folder, "*.db").Concat(Directory.GetFiles(folder, "*.db-wal"))
            .Concat(Directory.GetFiles(Path.Combine(folder, Revision.FolderName)))
            .Select(path => (path, File.ReadAllBytes(path))),
    ];

    public DateTimeOffset At => at;

    public void WriteBack() => _files.ForEach(each => File.WriteAllBytes(each.Path, each.Bytes));
}
