using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Common;

namespace Tomada.Api;

/// <summary>
/// Where a running node really listens: <c>endpoints.json</c> in its data directory, replaced as a
/// whole whenever something more is bound and removed when the node stops.
/// </summary>
/// <param name="Peer">Address and port for other companies' nodes.</param>
/// <param name="Control">For the company's own operator.</param>
/// <param name="Http">For everybody: public API and explorer; absent until the network is
/// formed.</param>
/// <param name="Mqtt">For the company's devices; absent until the network is formed.</param>
public sealed record NodeEndpoints(string? Peer, string? Control, string? Http, string? Mqtt)
{
    /// <summary>The file's name in the data directory.</summary>
    public const string FileName = "endpoints.json";

    /// <summary>The listener of /metrics; absent unless metrics.listen is set.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Metrics { get; init; }

    /// <summary>
    /// Reads the addresses at which this machine reaches the node. Returns null if the file is
    /// missing or incomplete.
    /// </summary>
    public static NodeEndpoints? TryLoad(string dataDirectory)
    {
        try
        {
            byte[] json = File.ReadAllBytes(Path.Combine(dataDirectory, FileName));
            return JsonSerializer.Deserialize(json, NodeEndpointsJson.Default.NodeEndpoints)
                is { } all
                ? all with
                {
                    Control = Local(all.Control),
                    Http = Local(all.Http),
                    Mqtt = Local(all.Mqtt),
                    Metrics = Local(all.Metrics),
                }
                : null;
        }
        catch (Exception missing) when (missing
            is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    public void Save(string dataDirectory) => AtomicFile.Replace(
        Path.Combine(dataDirectory, FileName),
        JsonSerializer.SerializeToUtf8Bytes(this, NodeEndpointsJson.Default.NodeEndpoints));

    public static void Remove(string dataDirectory) =>
        File.Delete(Path.Combine(dataDirectory, FileName));

    /// <summary>Replaces 0.0.0.0 and [::], to which no client can connect, by loopback.</summary>
    private static string? Local(string? address) => address?.Split(':') switch
    {
        ["0.0.0.0", var port] => $"{IPAddress.Loopback}:{port}",
        ["[", "", "]", var port] => $"[{IPAddress.IPv6Loopback}]:{port}",
        _ => address,
    };
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, WriteIndented = true)]
[JsonSerializable(typeof(NodeEndpoints))]
internal sealed partial class NodeEndpointsJson : JsonSerializerContext;
