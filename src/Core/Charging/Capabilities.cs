namespace Tomada.Charging;

/// <summary>How admission, faults and reservations depend on the protocol of an EVSE.</summary>
/// <param name="HasCalendar">The EVSE stores its reservations. Each one then blocks ad hoc charging
/// until the ledger frees its window, even if it was canceled or its car has arrived. The EVSE
/// accepts the secret while it is offline, and ends other sessions before the window.</param>
/// <param name="FollowsOffer">An EVSE that the ledger shows as out of service admits nobody and
/// cannot honor a reservation, whatever status it reports.</param>
/// <param name="InoperativeIsFault">INOPERATIVE is published as a fault. Otherwise the operator has
/// set it, and it counts as an unknown status.</param>
/// <param name="UnknownRestartsDelay">An unknown status restarts the delay before a fault or a
/// repair is published. Otherwise it only postpones the publication.</param>
/// <param name="FaultDelay">How long a fault lasts before it is published.</param>
/// <param name="FaultedFor">How long a fault lasts before a leg is moved or broken.</param>
/// <param name="CountsWallTime">The delays before a leg is moved or broken are in wall time.
/// Otherwise they are in ledger time.</param>
public sealed record Capabilities(
    bool HasCalendar, bool FollowsOffer, bool InoperativeIsFault, bool UnknownRestartsDelay,
    TimeSpan FaultDelay, TimeSpan FaultedFor, bool CountsWallTime)
{
    /// <summary>A charging station that is connected by MQTT or OCPP.</summary>
    public static Capabilities Station { get; } = new(
        HasCalendar: true, FollowsOffer: false, InoperativeIsFault: false,
        UnknownRestartsDelay: false, FaultDelay: ChargingLimits.StationTroubleDelay,
        FaultedFor: ChargingLimits.StationTroubleDelay, CountsWallTime: true);

    /// <summary>An EVSE of an OCPI backend.</summary>
    public static Capabilities Backend { get; } = new(
        HasCalendar: false, FollowsOffer: true, InoperativeIsFault: true,
        UnknownRestartsDelay: true, FaultDelay: ChargingLimits.BackendFaultDelay,
        FaultedFor: ChargingLimits.BackendFaultedFor, CountsWallTime: false);
}
