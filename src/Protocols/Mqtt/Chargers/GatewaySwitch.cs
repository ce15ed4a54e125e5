using System.Net;
using System.Text;
using Tomada.Common;
using Tomada.Node.Configuration;

namespace Tomada.Node.Chargers;

/// <summary>
/// The file <c>ocpp/listen</c>, with which staff start the gateway in a running node. It is apart
/// from <c>tomada.json</c>, which belongs to the machine's administrator and may be read-only.
/// </summary>
internal static class GatewaySwitch
{
    /// <summary>
    /// Returns where the node's own gateway listens, or null if it is off. With onePort, it runs
    /// until staff switch it off, and its own port does not matter.
    /// </summary>
    public static IPEndPoint? Find(string dataDirectory, NodeConfig node) => node.Ocpp?.Listen
        ?? (node.OnePortUrl is null || File.Exists(PathOf(dataDirectory))
            ? Read(dataDirectory)
            : new IPEndPoint(IPAddress.Loopback, 0));

    /// <summary>Returns the address to listen on, or null if the gateway is off.</summary>
    public static IPEndPoint? Read(string dataDirectory)
    {
        string path = PathOf(dataDirectory);
        try
        {
            return File.Exists(path)
                && IPEndPoint.TryParse(File.ReadAllText(path).Trim(), out IPEndPoint? listen)
                    ? listen
                    : null;
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            return null;
        }
    }

    public static void Write(string dataDirectory, IPEndPoint? listen) => AtomicFile.Replace(
        PathOf(dataDirectory), Encoding.UTF8.GetBytes($"{listen?.ToString() ?? "off"}\n"));

    private static string PathOf(string dataDirectory) =>
        Path.Combine(dataDirectory, "ocpp", "listen");
}
