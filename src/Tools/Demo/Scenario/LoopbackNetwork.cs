using System.Net;
using System.Security.Cryptography;
using Tomada.Node.Configuration;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>Names, invitations and a multicast group for nodes that meet on this machine.</summary>
public static class LoopbackNetwork
{
    /// <summary>
    /// Draws an address of the site-local scope and a port: two runs never meet.
    /// </summary>
    /// <param name="prefix">How the network's name begins.</param>
    /// <param name="founders">How many companies found it.</param>
    /// <param name="simulated">Whether its clock may run faster.</param>
    public static (NetworkConfig Network, MulticastConfig Multicast) Draw(
        string prefix, int founders, bool simulated)
    {
        byte[] drawn = RandomNumberGenerator.GetBytes(2);
        string name = $"{prefix}-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(3))}";

        // Nobody types a code here: what it would hash to is drawn, and no node has to derive it.
        InvitationHash drawnHash = new(new Digest(RandomNumberGenerator.GetBytes(Digest.Size)));
        return (
            new NetworkConfig(name, null, drawnHash, founders, simulated),
            new MulticastConfig(
                new IPAddress([239, 255, drawn[0], drawn[1]]),
                RandomNumberGenerator.GetInt32(20_000, 32_000),
                "lo"));
    }
}
