using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Tomada.Node.Common;

/// <summary>A network interface of this machine as it is at this moment.</summary>
/// <param name="Address">Its IPv4 address.</param>
/// <param name="Index">Its number at the system.</param>
public sealed record LocalInterface(IPAddress Address, int Index)
{
    /// <summary>The names of all, for who asked for another one.</summary>
    public static string Names =>
        string.Join(", ", NetworkInterface.GetAllNetworkInterfaces().Select(each => each.Name));

    /// <summary>Null when this machine has none of that name or address, or it has no IPv4
    /// address now. "lo" is the loopback interface on every system, although macOS calls it
    /// "lo0".</summary>
    public static LocalInterface? Find(string nameOrAddress) => All()
        .FirstOrDefault(each => each.Name == nameOrAddress
            || each.Found.Address.ToString() == nameOrAddress
            || (nameOrAddress == "lo" && each.Found.Address.Equals(IPAddress.Loopback))).Found;

    /// <summary>Whether something can listen at an address here.</summary>
    public static bool Has(IPAddress address) => IPAddress.IsLoopback(address)
        || address.Equals(IPAddress.Any)
        || address.AddressFamily != AddressFamily.InterNetwork
        || All().Any(each => each.Found.Address.Equals(address));

    private static IEnumerable<(string Name, LocalInterface Found)> All() =>
        from each in NetworkInterface.GetAllNetworkInterfaces()
        let properties = each.GetIPProperties()
        from unicast in properties.UnicastAddresses
        where unicast.Address.AddressFamily == AddressFamily.InterNetwork
        select (
            each.Name,
            new LocalInterface(unicast.Address, properties.GetIPv4Properties().Index));
}
