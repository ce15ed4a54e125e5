namespace Tomada.Demo.Scenario;

/// <summary>The options of <c>tomada demo</c>.</summary>
/// <param name="Once">Exit after the results.</param>
/// <param name="Kill">Kill company C's node in the middle of a reservation.</param>
/// <param name="JsonFile">Where to write the results for programs.</param>
/// <param name="ClockFactor">The highest speed of the ledger clock during the drive.</param>
/// <param name="KeepFolder">Keep the data directories and logs.</param>
/// <param name="Ocpp">Connect company B's charging stations through OCPP.</param>
/// <param name="IsStrict">Fail if a speed target is missed.</param>
/// <param name="Ocpi">Connect backends of companies A and C through OCPI.</param>
/// <param name="Companies">The number of members that the network grows to.</param>
public sealed record DemoOptions(
    bool Once,
    bool Kill,
    FileInfo? JsonFile,
    int ClockFactor,
    bool KeepFolder,
    bool Ocpp,
    bool IsStrict = false,
    bool Ocpi = false,
    int Companies = DemoOptions.Founders)
{
    public const int Founders = 3;

    public const int CompaniesMax = 10;

    /// <summary>At this speed, a drive of ten hours takes twenty seconds.</summary>
    public const int DefaultClockFactor = 1_800;

    public const int ClockFactorMin = 60;

    /// <summary>
    /// Whether to run the repeated reservations and the bank's mistakes. Programs expect their
    /// results, but they would bury the story that a person reads.
    /// </summary>
    public bool RunsEveryCheck => JsonFile is not null || IsStrict;

    /// <summary>The directory in which the network is kept and continued, if any.</summary>
    public string? Sandbox { get; init; }
}
