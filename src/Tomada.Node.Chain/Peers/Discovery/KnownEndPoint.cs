using System.Net;
using Tomada.Node.Configuration;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Peers.Discovery;

/// <summary>An endpoint that is remembered over a restart.</summary>
internal sealed record KnownEndPoint(CompanyId Company, IPEndPoint EndPoint)
{
    public static Codec<KnownEndPoint> Codec { get; } = RecordCodec<KnownEndPoint>.Versioned(1)
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "endPoint", x => x.EndPoint, AddressCodec.EndPoint);
}
