namespace Tomada.Ocpp;

/// <summary>What an EVSE shows about its car's need for power.</summary>
internal enum CarDemand
{
    NoCar = 0,

    /// <summary>It charges, or has not said that it is full.</summary>
    Charging = 1,

    /// <summary>It gets no power, so its need is unknown.</summary>
    Waiting = 2,

    /// <summary>It takes none of the power that is on offer.</summary>
    Declining = 3,
}

/// <summary>
/// Lets a car that declines power yield its share. Without power, a full car looks like a waiting
/// one, so it gets another turn only after a while. It is immutable and does no IO.
/// </summary>
/// <param name="Since">The time since which the car has declined or yielded; null if it has not.
/// </param>
internal readonly record struct PowerDemand(TimeSpan? Since)
{
    /// <summary>Applies what the EVSE shows at a time.</summary>
    public PowerDemand After(CarDemand shown, TimeSpan now) => shown switch
    {
        CarDemand.Declining => new(Since ?? now),
        CarDemand.Waiting when Yields(now) && now - Since < ManagementLimits.YieldFor => this,
        _ => default,
    };

    public bool Yields(TimeSpan now) => now - Since >= ManagementLimits.YieldAfter;
}
