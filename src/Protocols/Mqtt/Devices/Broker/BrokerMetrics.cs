using System.Diagnostics.Metrics;

namespace Tomada.Node.Devices.Broker;

/// <summary>What the broker counts, on the meter "Tomada.Node".</summary>
internal static class BrokerMetrics
{
    public const string MeterName = "Tomada.Node";

    private static readonly Meter s_meter = new(MeterName);

    private static readonly Counter<long> s_received = s_meter.CreateCounter<long>(
        "tomada.mqtt.received",
        description: "Messages received from devices, by kind.");

    private static readonly Counter<long> s_refused = s_meter.CreateCounter<long>(
        "tomada.mqtt.refused",
        description: "Rejected logins, subscriptions and messages, by reason.");

    private static readonly Counter<long> s_held = s_meter.CreateCounter<long>(
        "tomada.mqtt.held",
        description: "Pauses in reading from a device that sent too fast.");

    private static readonly UpDownCounter<long> s_connections = s_meter.CreateUpDownCounter<long>(
        "tomada.mqtt.connections",
        description: "Open device connections, with or without a login.");

    private static readonly Counter<long> s_lost = s_meter.CreateCounter<long>(
        "tomada.mqtt.workers.lost",
        description: "Lost or failed connections to an external broker.");

    private static readonly Counter<long> s_gaps = s_meter.CreateCounter<long>(
        "tomada.mqtt.gaps",
        description: "Gaps in a device's sequence numbers, by how they ended.");

    public static void Lost() => s_lost.Add(1);

    public static void Gap(string end) =>
        s_gaps.Add(1, new KeyValuePair<string, object?>("end", end));

    public static void Received(string kind) =>
        s_received.Add(1, new KeyValuePair<string, object?>("kind", kind));

    public static void Refused(string reason) =>
        s_refused.Add(1, new KeyValuePair<string, object?>("reason", reason));

    public static void Held() => s_held.Add(1);

    public static void Opened() => s_connections.Add(1);

    public static void Closed() => s_connections.Add(-1);
}
