using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.DeviceApi;

/// <summary>The reason why a plan request has no result.</summary>
[JsonConverter(typeof(OcpiEnumConverter<NoPlanReason>))]
public enum NoPlanReason
{
    Unknown = 0,

    /// <summary>A position is too far from the node's road map.</summary>
    OffMap = 1,

    /// <summary>Two consecutive points of the journey are at the same place of the map.</summary>
    SamePlace = 2,

    /// <summary>No road connects two points of the journey.</summary>
    NoRoad = 3,

    /// <summary>The car cannot reach the next usable charger or the destination.</summary>
    OutOfRange = 4,

    /// <summary>The search reached its limit. Split the journey.</summary>
    TooComplex = 5,
}

/// <summary>Why no plan exists, and which changes to the request would each produce one.</summary>
/// <param name="Reason">OFF_MAP, SAME_PLACE, NO_ROAD, OUT_OF_RANGE or TOO_COMPLEX.</param>
/// <param name="Field">For OFF_MAP and SAME_PLACE: from, to or via.</param>
/// <param name="From">For NO_ROAD and OUT_OF_RANGE: the name of the place where the impossible
/// drive starts.</param>
/// <param name="To">The name of the place where it ends.</param>
/// <param name="NeedWh">The energy that this drive needs, including the reserve.</param>
/// <param name="HaveWh">The most energy that the car can have at its start.</param>
/// <param name="StartSocPermille">The lowest state of charge at departure that is enough.</param>
/// <param name="ReserveSocPermille">The highest reserve that allows a plan.</param>
/// <param name="ArrivalSocPermille">The highest state of charge on arrival that allows a plan.
/// </param>
/// <param name="WaitMaxMs">A wait at one stop that allows a plan.</param>
/// <param name="PriceMax">A total price that allows a plan.</param>
/// <param name="PricePerKwhMax">A price per kWh that allows a plan.</param>
/// <param name="Connectors">Further OCPI connector types that allow a plan.</param>
/// <param name="Companies">Avoided companies whose EVSEs allow a plan.</param>
/// <param name="SpeedMaxKmh">The highest top speed that allows a plan.</param>
public sealed record NoPlanBody(
    NoPlanReason Reason,
    string? Field = null,
    string? From = null,
    string? To = null,
    int? NeedWh = null,
    int? HaveWh = null,
    int? StartSocPermille = null,
    int? ReserveSocPermille = null,
    int? ArrivalSocPermille = null,
    long? WaitMaxMs = null,
    Money? PriceMax = null,
    Money? PricePerKwhMax = null,
    ImmutableArray<string>? Connectors = null,
    ImmutableArray<string>? Companies = null,
    int? SpeedMaxKmh = null);
