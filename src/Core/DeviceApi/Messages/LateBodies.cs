using System.Collections.Immutable;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>Reports a delay, and asks for later times. It changes no reservation.</summary>
/// <param name="Legs">The car's remaining confirmed legs in driving order; 1 to 16.</param>
/// <param name="Arrival">The ledger time at which the car will reach the first one.</param>
/// <param name="StayMs">The time needed at the first one, if an earlier delay has extended it. The
/// default and the maximum is the length of its window.</param>
/// <param name="Preview">True if the driver is only trying out a time, so nothing is reported.
/// </param>
public sealed record LateRequest(
    ImmutableArray<LegId> Legs, Timestamp Arrival, long? StayMs = null, bool? Preview = null)
    : IDeviceBody<LateRequest>
{
    public static JsonTypeInfo<LateRequest> Json => DeviceJson.Default.LateRequest;

    public static BodyRules<LateRequest> Rules { get; } = new BodyRules<LateRequest>()
        .Count("legs", x => x.Legs.IsDefault ? 0 : x.Legs.Length, 1, DeviceLimits.LegsMax)
        .Long("stayMs", x => x.StayMs, 1, int.MaxValue);
}

/// <summary>
/// What makes room for the delay. Nothing is held yet. Send either the changes, or one request for
/// the moves or the extension.
/// </summary>
/// <param name="Moves">A new leg for each old one, to send in one request/replace. Empty if there
/// is an extension.</param>
/// <param name="Extension">The first leg as it would be after request/extend.</param>
/// <param name="NoShowFee">The fee if the driver does not use the extended leg.</param>
/// <param name="Changes">The change of each leg that needs one, in driving order.</param>
/// <param name="Problem">The first stop at which the car cannot charge in full even so.</param>
public sealed record LateReply(
    ImmutableArray<LateMoveBody> Moves, ExtendReply? Extension = null, Money? NoShowFee = null,
    ImmutableArray<StopChangeBody>? Changes = null, CheckProblemBody? Problem = null)
    : IDeviceBody<LateReply>
{
    public static JsonTypeInfo<LateReply> Json => DeviceJson.Default.LateReply;

    public static BodyRules<LateReply> Rules { get; } = new BodyRules<LateReply>()
        .Count("moves", x => x.Moves.IsDefault ? 0 : x.Moves.Length, 0, DeviceLimits.LegsMax);
}

/// <summary>A later reservation at the same location.</summary>
/// <param name="Leg">The new leg.</param>
/// <param name="Fee">The most that the old leg costs if it is replaced now.</param>
public sealed record LateMoveBody(LegBody Leg, Money Fee);
