using System.Text.Json.Serialization;

namespace Tomada.Ocpp;

/// <summary>Serializes the files through which operators manage charging stations.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(OperatorOrder))]
[JsonSerializable(typeof(OperatorAnswer))]
[JsonSerializable(typeof(KeptAvailability))]
[JsonSerializable(typeof(PowerState))]
[JsonSerializable(typeof(LocalCard[]))]
[JsonSerializable(typeof(SentPasswords))]
internal sealed partial class ManagementJson : JsonSerializerContext;
