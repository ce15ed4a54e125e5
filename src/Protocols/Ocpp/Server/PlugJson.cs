using System.Text.Json.Serialization;

namespace Tomada.Ocpp;

/// <summary>What a driver shows; one of both.</summary>
/// <param name="Code">The code that he can type.</param>
/// <param name="Secret">The leg's secret: 64 hexadecimal digits.</param>
internal sealed record PlugBody(string? Code = null, string? Secret = null);

/// <summary>What becomes of it.</summary>
internal sealed record PlugReply(string State, string Why);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(PlugBody))]
[JsonSerializable(typeof(PlugReply))]
internal sealed partial class PlugJson : JsonSerializerContext;
