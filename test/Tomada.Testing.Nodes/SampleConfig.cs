using System.Net;
using Tomada.Node.Configuration;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes;

internal static class SampleConfig
{
    public static NodeConfig Example { get; } = new(
        CompanyId.Parse("br-abc"),
        "Alfa Recargas",
        new NetworkConfig("nordeste", "dendê-e-coco", null, 3, Simulated: true),
        new MulticastConfig(IPAddress.Parse("239.255.84.68"), 8468, "lo"),
        new ListenConfig(IPEndPoint.Parse("127.0.0.1:0")),
        new MqttConfig(MqttMode.Embedded, IPEndPoint.Parse("127.0.0.1:0")),
        new ListenConfig(IPEndPoint.Parse("[::1]:8080")),
        new ListenConfig(IPEndPoint.Parse("127.0.0.1:0")),
        Seeds: null,
        Advertise: HostPort.Parse("alfa.example.org:8443"),
        KeepBlocksFor: TimeSpan.FromDays(400));
}
