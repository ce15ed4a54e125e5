using System.Net;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>The link between the company's active node and its standby.</summary>
/// <param name="Listen">This machine's listener for the other one (TCP with mutual TLS). It needs a
/// fixed port.</param>
/// <param name="Partner">The address at which this machine reaches standby.listen of the other one.
/// </param>
public sealed record StandbyConfig(IPEndPoint Listen, HostPort Partner)
{
    public static Codec<StandbyConfig> Codec { get; } = RecordCodec<StandbyConfig>.Part()
        .Field(1, "listen", x => x.Listen, AddressCodec.EndPoint)
        .Field(2, "partner", x => x.Partner, HostPort.Codec)
        .Convert(RequirePort, x => x);

    private static StandbyConfig RequirePort(StandbyConfig config) => config.Listen.Port == 0
        ? throw new FormatException(
            "needs a fixed port in 'listen', because the other machine connects to it.")
        : config;
}
