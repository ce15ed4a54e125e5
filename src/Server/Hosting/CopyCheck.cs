using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting;

/// <summary>Marks a directory that may be older than another copy, before its node starts.
/// </summary>
internal static class CopyCheck
{
    public static void Run(string dataDirectory, bool takesOver, TimeProvider clock)
    {
        bool hasData = Has(StoreFile.Name);
        if (takesOver && hasData && RoleFile.Read(dataDirectory).Role == PairRole.Active)
        {
            MarkTakeover(dataDirectory);
        }

        // New keys come with a control token, so these keys were copied from another directory.
        if (!takesOver && !hasData && !Has(InstanceFile.FileName) && !Has(ControlToken.FileName))
        {
            using DataLock held = DataLock.Take(dataDirectory);
            InstanceFile.BeginRestored(dataDirectory, clock);
        }

        bool Has(string name) => File.Exists(Path.Combine(dataDirectory, name));
    }

    /// <summary>The file that exists from a takeover until its holds are on disk.</summary>
    public static string TakeoverMark(string dataDirectory) =>
        Path.Combine(dataDirectory, Revision.FolderName, "taken-over");

    public static void MarkTakeover(string dataDirectory)
    {
        using DataLock held = DataLock.Take(dataDirectory);
        PrivateFiles.CreateDirectory(Path.Combine(dataDirectory, Revision.FolderName));
        AtomicFile.Replace(TakeoverMark(dataDirectory), []);
    }
}
