using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Keys;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting;

/// <summary>Checks a restored directory without starting a node, so it contacts nobody.</summary>
public static class Rehearsal
{
    /// <summary>Checks the keys, the settings, the databases and the chain.</summary>
    /// <param name="staging">A restore that is discarded afterwards.</param>
    /// <param name="progress">Receives the progress.</param>
    /// <returns>What was rebuilt and compared. The state is left out unless all blocks are there.
    /// </returns>
    /// <exception cref="UserException">A database is malformed.</exception>
    public static IReadOnlyList<Rebuilt> Check(string staging, BackupProgress progress)
    {
        NodeKeys.Load(staging).Dispose();
        foreach (DatabaseSpec spec in Databases.All)
        {
            if (Path.Combine(staging, spec.FileName) is var path && File.Exists(path))
            {
                DatabaseSnapshot.Check(path, why => UserException.Configuration(
                    $"The restored {spec.FileName} is damaged: {why}. Use another backup."));
            }
        }

        RebuildParts parts = RebuildParts.Devices;
        using (NodeStore store = NodeHost.OpenStore(staging))
        {
            if (store.ReadMeta(MetaRecord.GenesisKey) is not null
                && Rebuild.WhyNotState(store) is null)
            {
                parts |= RebuildParts.State;
            }
        }

        return Rebuild.Run(staging, parts, (part, done, total) => progress(
            part == RebuildParts.State ? "Executing the blocks" : "Checking the devices",
            done < total ? 0 : 1, 1));
    }
}
