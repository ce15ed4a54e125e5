using System.Collections.Immutable;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>Asks what a reservation of these legs can cost. Nothing is reserved.</summary>
/// <param name="Legs">1 to 16, as in request/reserve.</param>
public sealed record PreviewRequest(ImmutableArray<LegBody> Legs) : IDeviceBody<PreviewRequest>
{
    public static JsonTypeInfo<PreviewRequest> Json => DeviceJson.Default.PreviewRequest;

    public static BodyRules<PreviewRequest> Rules { get; } = new BodyRules<PreviewRequest>()
        .Count("legs", x => x.Legs.IsDefault ? 0 : x.Legs.Length, 1, DeviceLimits.LegsMax)
        .Each("legs", x => x.Legs, LegBody.Rules);
}

/// <summary>The terms of each leg, in the order of the request.</summary>
public sealed record PreviewReply(ImmutableArray<LegTermsBody> Legs) : IDeviceBody<PreviewReply>
{
    public static JsonTypeInfo<PreviewReply> Json => DeviceJson.Default.PreviewReply;

    public static BodyRules<PreviewReply> Rules { get; } = new BodyRules<PreviewReply>()
        .Count("legs", x => x.Legs.IsDefault ? 0 : x.Legs.Length, 1, DeviceLimits.LegsMax);
}

/// <summary>The terms on which a leg would be reserved now.</summary>
/// <param name="Tariff">The tariff's hash. Send it with the leg to get exactly these terms.</param>
/// <param name="PriceCap">The most that the leg can cost, with all fees and taxes.</param>
/// <param name="NoShowFee">The fee if the driver does not arrive. A late cancellation costs at most
/// this much.</param>
/// <param name="FreeUntil">The ledger time until which cancellation is free.</param>
/// <param name="Estimate">The cost of the leg's energy at the connector's full power, or of as much
/// as the window allows.</param>
/// <param name="TakenUntil">Present if the window is taken: the next time at which the EVSE has no
/// reservation for as long.</param>
/// <param name="Plan">The version of the driver's retail plan, if they have one.</param>
public sealed record LegTermsBody(
    Digest Tariff,
    Money PriceCap,
    Money NoShowFee,
    Timestamp FreeUntil,
    Money? Estimate = null,
    Timestamp? TakenUntil = null,
    Digest? Plan = null);
