using System.Buffers.Text;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using Tomada.Node.Configuration;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Replication;

namespace Tomada.Node.Peers.Bootstrap;

/// <summary>
/// An invitation from a member to a new company. It names the network, a block of its chain and the
/// first peers to dial. It holds no secret; the invitation code is sent separately.
/// </summary>
/// <param name="Name">The network's name.</param>
/// <param name="Network">The network id.</param>
/// <param name="Anchor">The inviting member's newest block.</param>
/// <param name="Peers">Where members' nodes listen; at most 16.</param>
/// <param name="Breaks">The breaks in the log that the inviting member accepted, if any.</param>
public sealed record JoinInvitation(
    string Name, Digest Network, TrustAnchor Anchor, ImmutableArray<HostPort> Peers,
    ImmutableArray<Digest>? Breaks = null)
{
    /// <summary>The maximum number of addresses.</summary>
    public const int PeersMax = 16;

    /// <summary>The maximum number of breaks. The new member accepts older ones itself.</summary>
    public const int BreaksMax = 64;

    /// <summary>The maximum length of an invitation's text.</summary>
    public const int TextMax = 4_096;

    private const string Prefix = "tomada-join-";
    private const string StoreKey = "join";

    public static Codec<JoinInvitation> Codec { get; } = RecordCodec<JoinInvitation>.Versioned(1)
        .Field(1, "name", x => x.Name, Codecs.Text(1, Ledger.LedgerLimits.TextMax))
        .Field(2, "network", x => x.Network, Digest.Codec)
        .Field(3, "anchor", x => x.Anchor, TrustAnchor.Codec)
        .Field(4, "peers", x => x.Peers, Codecs.List(HostPort.PeerCodec, 0, PeersMax))
        .OptionalValue(5, "breaks", x => x.Breaks, Codecs.List(Digest.Codec, 1, BreaksMax));

    /// <summary>Whether it names an address that another machine could reach.</summary>
    public bool IsReachable => Peers.Any(each =>
        !(IPAddress.TryParse(each.Host, out IPAddress? address) && IPAddress.IsLoopback(address)));

    /// <summary>
    /// Lists the breaks that a person must still confirm. One member can sign a break alone, so its
    /// invitation could lead to a fork of the network.
    /// </summary>
    public string[] ListUnconfirmedBreaks(string[]? accepted) =>
        [.. (Breaks ?? []).Select(each => $"{each}").Except(accepted ?? [])];

    /// <summary>One line that survives a chat window.</summary>
    public string ToText() => Prefix + Base64Url.EncodeToString(Codec.Encode(this));

    /// <summary>Reads the line.</summary>
    public static bool TryParse(
        string? text,
        [NotNullWhen(true)] out JoinInvitation? invitation,
        [NotNullWhen(false)] out string? why)
    {
        invitation = null;
        string trimmed = text?.Trim() ?? "";
        if (trimmed.Length > TextMax || !trimmed.StartsWith(Prefix, StringComparison.Ordinal))
        {
            why = $"this is not an invitation, which starts with {Prefix} and has at most "
                + $"{TextMax} characters; ask a member to run 'tomada network invite'";
            return false;
        }

        ReadOnlySpan<char> body = trimmed.AsSpan(Prefix.Length);
        if (!Base64Url.IsValid(body))
        {
            why = "the invitation is damaged; copy the whole line and try again";
            return false;
        }

        return Codec.TryDecode(Base64Url.DecodeFromChars(body), out invitation, out why);
    }

    /// <summary>Reads the accepted invitation; null on a founder's node.</summary>
    public static JoinInvitation? ReadFrom(NodeStore store) =>
        store.ReadMeta(StoreKey) is { } bytes ? Codec.Decode(bytes) : null;

    /// <summary>Stores the invitation, so that it survives a restart.</summary>
    public void WriteTo(NodeStore store) => store.Write(
        new StoreBatch { Meta = [new MetaRecord(StoreKey, Codec.Encode(this))] });
}
