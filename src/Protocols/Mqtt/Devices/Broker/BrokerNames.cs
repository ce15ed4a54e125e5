using System.Collections.Immutable;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Tomada.Node.Devices.Broker;

/// <summary>By which names and addresses devices find a broker on this machine.</summary>
internal static class BrokerNames
{
    /// <summary>
    /// What the company gave, this machine's name, and the addresses that the broker listens at.
    /// </summary>
    /// <param name="listen">Its address; 0.0.0.0 and [::] stand for all of this machine.</param>
    /// <param name="given">DNS names and addresses that only the company knows, as those of a
    /// router in front.</param>
    public static ImmutableSortedSet<string> Of(IPAddress listen, IEnumerable<string> given)
    {
        IEnumerable<IPAddress> addresses =
            listen.Equals(IPAddress.Any) || listen.Equals(IPAddress.IPv6Any)
                ? OwnAddresses(listen.AddressFamily)
                : [listen];
        string[] own = ["localhost", Environment.MachineName, $"{IPAddress.Loopback}"];
        return own.Concat(given).Concat(addresses.Select(each => $"{each}"))
            .ToImmutableSortedSet(StringComparer.Ordinal);
    }

    /// <summary>Who listens for IPv6 is reached over both.</summary>
    private static IEnumerable<IPAddress> OwnAddresses(AddressFamily family) =>
        NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(each => each.GetIPProperties().UnicastAddresses)
            .Select(each => each.Address)
            .Where(each => !each.IsIPv6LinkLocal
                && (family == AddressFamily.InterNetworkV6 || each.AddressFamily == family))
            .Take(BrokerLimits.OwnAddressesMax);
}
