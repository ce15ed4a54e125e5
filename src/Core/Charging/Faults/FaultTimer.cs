using Tomada.DeviceApi;

namespace Tomada.Charging;

/// <summary>
/// Decides when an EVSE's fault, or its repair, has lasted long enough for the ledger. Every member
/// stores each change, so a loose contact must not cause many. Times are wall times since any fixed
/// origin, and the default value has seen nothing.
/// </summary>
/// <param name="IsFault">What the EVSE has shown since <paramref name="Since"/>.</param>
/// <param name="Since">When that changed.</param>
/// <param name="PublishedAt">When the last change was published.</param>
public readonly record struct FaultTimer(bool? IsFault, TimeSpan Since, TimeSpan? PublishedAt)
{
    /// <summary>Returns whether a status is a fault, or null if it proves nothing.</summary>
    public static bool? Classify(EvseStatus status, Capabilities can) => status switch
    {
        EvseStatus.Unknown => null,
        EvseStatus.Inoperative => can.InoperativeIsFault ? true : null,
        _ => status == EvseStatus.OUTOFORDER,
    };

    /// <summary>Adds an observation from <see cref="Classify"/>.</summary>
    public FaultTimer See(bool? isFault, Capabilities can, TimeSpan now) =>
        isFault == IsFault || (isFault is null && !can.UnknownRestartsDelay)
            ? this
            : this with { IsFault = isFault, Since = now };

    /// <summary>Returns when the published state must change, or null if it is correct.</summary>
    public TimeSpan? FindDueTime(bool isPublishedAsFault, Capabilities can)
    {
        TimeSpan lasted =
            Since + (isPublishedAsFault ? ChargingLimits.RecoveryDelay : can.FaultDelay);
        TimeSpan? paused = PublishedAt + ChargingLimits.FaultPause;
        return IsFault == !isPublishedAsFault ? (paused > lasted ? paused : lasted) : null;
    }
}
