namespace Tomada.Charging;

/// <summary>How admission, faults and reservations depend on the protocol of an EVSE.</summary>
/// <param name="HasCalendar">The EVSE stores its reservations. Each one then blocks ad hoc charging
/// until the ledger frees its window, even if it was canceled or its car has arrived.</param>
/// <param name="FollowsOffer">An EVSE that the ledger shows as out of service admits nobody and
/// cannot honor a reservation, whatever status it reports.</param>
/// <param name="InoperativeIsFault">INOPERATIVE is published as a fault. Otherwise the operator has
/// set it, and it counts as an unknown status.</param>
/// <param name="UnknownRestartsDelay">An unknown status restarts the delay before a fault or a
/// repair is published. Otherwise it only postpones the publication.</param>
/// <param name="FaultDelay">How long a fault lasts before it is published.</param>
/// <param name="FaultedFor">How long a fault lasts before a leg is moved or broken.</param>
/// <param name="TakenFor">The same for an EVSE that is taken or offline.</param>
/// <param name="HasLegWatch">A <see cref="LegWatch"/> ends unused and canceled legs, and waives
/// their fees. Otherwise the fee is waived only if the leg is broken.</param>
public sealed record Capabilities(
    bool HasCalendar, bool FollowsOffer, bool InoperativeIsFault, bool UnknownRestartsDelay,
    TimeSpan FaultDelay, TimeSpan FaultedFor, TimeSpan TakenFor, bool HasLegWatch)
{
    /// <summary>A charging station that is connected by MQTT or OCPP.</summary>
    public static Capabilities Station { get; } = new(
        HasCalendar: true, FollowsOffer: false, InoperativeIsFault: false,
        UnknownRestartsDelay: false, FaultDelay: ChargingLimits.StationTroubleDelay,
        FaultedFor: ChargingLimits.StationTroubleDelay,
        TakenFor: ChargingLimits.StationTroubleDelay, HasLegWatch: false);

    /// <summary>An EVSE of an OCPI backend.</summary>
    public static Capabilities Backend { get; } = new(
        HasCalendar: false, FollowsOffer: true, InoperativeIsFault: true,
        UnknownRestartsDelay: true, FaultDelay: ChargingLimits.BackendFaultDelay,
        FaultedFor: ChargingLimits.BackendFaultedFor, TakenFor: ChargingLimits.BackendTakenFor,
        HasLegWatch: true);
}
