using System.Text.Json.Serialization;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.DeviceApi;

/// <summary>How a reservation follows the car.</summary>
[JsonConverter(typeof(OcpiEnumConverter<StopAction>))]
public enum StopAction
{
    Unknown = 0,

    /// <summary>Send request/extend with the end and the energy of the new leg.</summary>
    Extend = 1,

    /// <summary>Send request/replace for this one leg.</summary>
    Move = 2,

    /// <summary>Send request/cancel for this one leg.</summary>
    Cancel = 3,
}

/// <summary>A change to one reservation. It helps even if another change fails.</summary>
/// <param name="Leg">The reservation.</param>
/// <param name="Action">EXTEND, MOVE or CANCEL.</param>
/// <param name="Fee">The most that the driver pays for giving up the old window.</param>
/// <param name="To">For EXTEND and MOVE: the reservation after the change.</param>
/// <param name="PriceCap">For EXTEND and MOVE: the most that the stop can then cost.</param>
/// <param name="NoShowFee">For EXTEND and MOVE: the fee if the driver then does not come.</param>
/// <param name="Used">For CANCEL: true if the car has already charged there. Send such a change
/// without asking the driver.</param>
/// <param name="Credited">For MOVE: true if the CPO credits the fee when the driver comes for the
/// new reservation.</param>
public sealed record StopChangeBody(
    LegId Leg,
    StopAction Action,
    Money Fee,
    LegBody? To = null,
    Money? PriceCap = null,
    Money? NoShowFee = null,
    bool? Used = null,
    bool? Credited = null);
