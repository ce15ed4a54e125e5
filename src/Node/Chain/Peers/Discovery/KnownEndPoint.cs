using System.Collections.Immutable;
using System.Net;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Peers.Discovery;

/// <summary>The address of a company's node, which is remembered over a restart.</summary>
/// <param name="Company">The company.</param>
/// <param name="EndPoint">With a URL or a name, only the node's own view of its address.</param>
/// <param name="Url">Its public URL, if peers connect there.</param>
/// <param name="Name">Its DNS name, if peers connect directly.</param>
internal sealed record KnownEndPoint(
    CompanyId Company, IPEndPoint EndPoint, PageOrigin? Url = null, HostPort? Name = null)
{
    private const string DirectKey = "peers";

    // Stored data has the endpoints with a URL under a key of their own.
    private const string UrlKey = "peer-urls";

    public static Codec<KnownEndPoint> Codec { get; } = RecordCodec<KnownEndPoint>.Versioned(1)
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "endPoint", x => x.EndPoint, AddressCodec.EndPoint)
        .Optional(3, "url", x => x.Url, PageOrigin.Codec)
        .Optional(4, "name", x => x.Name, HostPort.Codec);

    /// <summary>The address to dial.</summary>
    public HostPort Address => Url is { } url ? HostPort.Of(url) : Name ?? HostPort.Of(EndPoint);

    private static Codec<ImmutableArray<KnownEndPoint>> ListCodec { get; } =
        Codecs.List(Codec, 0, PeerLimits.KnownPeersMax);

    public static KnownEndPoint[] Read(Func<string, byte[]?> readMeta) =>
    [
        .. readMeta(DirectKey) is { } direct ? ListCodec.Decode(direct) : [],
        .. readMeta(UrlKey) is { } urls ? ListCodec.Decode(urls) : [],
    ];

    public static (string Key, byte[] Bytes)[] Encode(KnownEndPoint[] all) =>
    [
        (DirectKey, ListCodec.Encode([.. all.Where(each => each.Url is null)])),
        (UrlKey, ListCodec.Encode([.. all.Where(each => each.Url is not null)])),
    ];
}
