using Tomada.Charging;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>What only the eMSP knows of a reserved leg.</summary>
/// <param name="Driver">The id of the driver's car device.</param>
/// <param name="Secret">The 32 bytes that start its session.</param>
/// <param name="IsUntilFull">Whether the reservation allows more than the planned energy.</param>
internal sealed record DriverLeg(string Driver, byte[] Secret, bool IsUntilFull)
{
    /// <summary>Present if an OCPI backend made the reservation.</summary>
    public BackendUse? Backend { get; init; }

    /// <summary>The driver's retail plan at the time of the reservation, if any.</summary>
    public PinnedPlan? Plan { get; init; }
}
