using System.Text.Json.Serialization;

namespace Tomada.Ocpp;

/// <summary>What the gateway keeps of a charger, in its folder.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(OcppTransaction))]
[JsonSerializable(typeof(PendingTransaction[]))]
[JsonSerializable(typeof(ExpectedStart[]))]
[JsonSerializable(typeof(HeldReservation[]))]
[JsonSerializable(typeof(ChargerSeen))]
[JsonSerializable(typeof(KeptClock))]
[JsonSerializable(typeof(CopiedRecords))]
internal sealed partial class ChargerJson : JsonSerializerContext;
