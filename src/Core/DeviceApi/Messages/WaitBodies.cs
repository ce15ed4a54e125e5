using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Tomada.Primitives.Encoding;

namespace Tomada.DeviceApi;

/// <summary>Who goes first where several ask at once; the ledger's classes.</summary>
[JsonConverter(typeof(OcpiEnumConverter<TripPriority>))]
public enum TripPriority
{
    Unknown = 0,

    /// <summary>The car reaches no other station. Its company may claim few of them a day, and asks
    /// as for any other trip when they are used up.</summary>
    Emergency = 1,

    Normal = 2,

    /// <summary>The driver lets others go first.</summary>
    Flexible = 3,
}

/// <summary>What a driver takes who would rather wait than be refused.</summary>
/// <param name="WithinMs">How long he waits, by the ledger clock; default: until the time of his
/// stops has come.</param>
/// <param name="LaterMs">By how much all his stops may move; default: not at all.</param>
/// <param name="Others">Other stops that would do, the better ones first; each choice has as many
/// legs as the request. Default: none.</param>
public sealed record WaitBody(
    long? WithinMs = null, long? LaterMs = null, ImmutableArray<ChoiceBody>? Others = null)
{
    internal static BodyRules<WaitBody> Rules { get; } = new BodyRules<WaitBody>()
        .Long("withinMs", x => x.WithinMs, 1_000, DeviceLimits.WaitMaxMs)
        .Long("laterMs", x => x.LaterMs, 1, DeviceLimits.WaitMaxMs)
        .Count("others", x => x.Others?.Length ?? 0, 0, DeviceLimits.ChoicesMax)
        .Each("others", x => x.Others ?? [], ChoiceBody.Rules);
}

/// <summary>Stops that would do instead.</summary>
/// <param name="Legs">1 to 16, in driving order.</param>
public sealed record ChoiceBody(ImmutableArray<LegBody> Legs)
{
    internal static BodyRules<ChoiceBody> Rules { get; } = new BodyRules<ChoiceBody>()
        .Count("legs", x => x.Legs.IsDefault ? 0 : x.Legs.Length, 1, DeviceLimits.LegsMax)
        .Each("legs", x => x.Legs, LegBody.Rules);
}
