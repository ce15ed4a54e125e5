using System.Text;
using Tomada.Node.Configuration;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Peers.Discovery;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Fuzz.Tests;

/// <summary>
/// What a node reads of somebody whom it does not know yet, as it reads it: signatures pass here.
/// </summary>
internal static class PeerTargets
{
    private const string Group = "Node";

    private static readonly Invitation s_invitation =
        new(new NetworkConfig("Vectors", "a shared code", null, 3, Simulated: true));

    public static IEnumerable<Target> All { get; } = [Datagram(), JoinText()];

    private static Target Datagram() => new(Group, "Datagram", bytes =>
        Announcement.TryOpen(bytes, s_invitation, (_, _, _) => true, out _, out _, out _))
    {
        Seeds =
        [
            .. CodecTargets.Vectors[nameof(Announcement)].Select(each =>
                (Announcement.Codec.Decode(each.Bytes) with { Tag = s_invitation.Tag })
                    .Seal(_ => new byte[Signing.SignatureSize], s_invitation)),
        ],
    };

    /// <summary>A line that people copy: spaces around it are let through.</summary>
    private static Target JoinText() => new(Group, "JoinText", bytes =>
    {
        if (!JoinInvitation.TryParse(
            Encoding.UTF8.GetString(bytes), out JoinInvitation? invitation, out _))
        {
            return false;
        }

        string written = invitation.ToText();
        if (!JoinInvitation.TryParse(written, out JoinInvitation? again, out string? why))
        {
            throw new FindingException($"what it writes is refused: {why}");
        }

        Target.Same(Encoding.UTF8.GetBytes(written), Encoding.UTF8.GetBytes(again.ToText()));
        return true;
    })
    {
        Seeds =
        [
            Encoding.UTF8.GetBytes(new JoinInvitation(
                "Nordeste",
                Digest.Of([1]),
                new TrustAnchor(7, Digest.Of([2])),
                [HostPort.Parse("127.0.0.1:9000")]).ToText()),
        ],
    };
}
