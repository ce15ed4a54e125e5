namespace Tomada.Ocpp;

/// <summary>How long a gateway waits for what chargers say late, or never.</summary>
public sealed record Patience
{
    /// <summary>
    /// A message that says it is older than this was kept by its charger while it had no network.
    /// </summary>
    public TimeSpan LiveFor { get; init; } = OcppLimits.LiveFor;

    /// <summary>After so long without a message a charger is asked for one.</summary>
    public TimeSpan SilenceAsked { get; init; } = OcppLimits.SilenceAsked;

    /// <summary>After so long without a message it counts as gone.</summary>
    public TimeSpan SilenceMax { get; init; } = OcppLimits.SilenceMax;

    /// <summary>After so long without a reading of a transaction it is asked for one.</summary>
    public TimeSpan ReadingAsked { get; init; } = OcppLimits.ReadingAsked;

    /// <summary>
    /// How long a transaction may stay silent after its charger started anew, or began while it had
    /// no network; then it is taken for ended, or for running.
    /// </summary>
    public TimeSpan QuietMax { get; init; } = OcppLimits.QuietMax;

    /// <summary>How long after a stop a status can show that the car is parked.</summary>
    public TimeSpan ParkingStatusMax { get; init; } = OcppLimits.ParkingStatusMax;

    /// <inheritdoc cref="OcppLimits.ParkingAsked"/>
    public TimeSpan ParkingAsked { get; init; } = OcppLimits.ParkingAsked;

    /// <summary>How long a charger may take to say what had flowed when it was stopped.</summary>
    public TimeSpan LastWordMax { get; init; } = OcppLimits.LastWordMax;

    /// <summary>
    /// What a connector showed long ago counts after so long without a newer word of it.
    /// </summary>
    public TimeSpan OldStatusWaits { get; init; } = OcppLimits.OldStatusWaits;

    /// <summary>How long the plug page waits for a start before it says to plug in.</summary>
    public TimeSpan StartMax { get; init; } = TimeSpan.FromSeconds(5);

    /// <inheritdoc cref="OcppLimits.SecretRetry"/>
    public TimeSpan SecretRetry { get; init; } = OcppLimits.SecretRetry;

    /// <inheritdoc cref="ManagementLimits.BootSettles"/>
    public TimeSpan BootSettles { get; init; } = ManagementLimits.BootSettles;

    /// <inheritdoc cref="ManagementLimits.RetryFirst"/>
    public TimeSpan RetryFirst { get; init; } = ManagementLimits.RetryFirst;

    /// <inheritdoc cref="ManagementLimits.PowerSettles"/>
    public TimeSpan PowerSettles { get; init; } = ManagementLimits.PowerSettles;
}
