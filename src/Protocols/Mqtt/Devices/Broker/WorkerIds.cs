using System.Text;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// Chooses the client IDs of the node's connections to an external broker. Brokers log them, so
/// they contain only a hash of the secret group name.
/// </summary>
internal static class WorkerIds
{
    /// <summary>Holds the hash of the group whose IDs still contain its name; else empty.</summary>
    private const string FileName = "client-ids";

    /// <summary>
    /// Returns the common start of the IDs. Version 1.1 used the group's name. Its sessions would
    /// stay in the group and take messages away from new IDs, so a node that ran that version keeps
    /// its IDs until the group changes.
    /// </summary>
    /// <param name="company">The node's company.</param>
    /// <param name="group">The name of the shared subscription.</param>
    /// <param name="folder">The broker's folder, before this start has written to it.</param>
    public static string PrefixOf(CompanyId company, string group, string folder)
    {
        string hash = Digest.Tagged("tomada/v1/client-id", Encoding.UTF8.GetBytes(group))
            .ToString()[..16];
        string path = Path.Combine(folder, FileName);
        if (!File.Exists(path))
        {
            bool hasRun = File.Exists(Path.Combine(folder, MosquittoFiles.Certificates));
            PrivateFiles.CreateDirectory(folder);
            AtomicFile.Replace(path, Encoding.ASCII.GetBytes(hasRun ? hash : ""));
        }

        return $"tomada-{company}-{(File.ReadAllText(path) == hash ? group : hash)}";
    }
}
