namespace Tomada.Ocpp;

/// <summary>Limits for configuring and managing OCPP charging stations.</summary>
public static class ManagementLimits
{
    /// <summary>Maximum number of configuration keys that one request can name.</summary>
    public const int KeysMax = 20;

    /// <summary>Settings that are returned from one station. Further ones are dropped.</summary>
    public const int EntriesMax = 5_000;

    /// <summary>Maximum length of the URL of a firmware or diagnostics file.</summary>
    public const int UrlLengthMax = 512;

    /// <summary>Times that a rejected setting is sent after each boot of the station.</summary>
    public const int RejectedTries = 3;

    /// <summary>Recent card IDs per station that are also masked in free text.</summary>
    public const int MaskedIdsKept = 16;

    /// <summary>Highest power limit of a location, in W.</summary>
    public const int PowerLimitMaxW = 1_000_000_000;

    /// <summary>Highest limit of one phase of a location, in A.</summary>
    public const int PhaseLimitMaxA = 100_000;

    /// <summary>Lowest grid voltage of a location, from phase to neutral, in V.</summary>
    public const int VoltageMinV = 100;

    /// <summary>Highest grid voltage of a location, from phase to neutral, in V.</summary>
    public const int VoltageMaxV = 400;

    /// <summary>Lowest voltage across one phase of a station that counts as measured, in V.
    /// </summary>
    public const int MeasuredMinV = 90;

    /// <summary>Highest such voltage, in V.</summary>
    public const int MeasuredMaxV = 300;

    /// <summary>A measured voltage or efficiency that is only this much better is ignored, in
    /// percent.</summary>
    public const int SupplyNoisePercent = 3;

    /// <summary>The efficiency of a DC station that reports no power at its inlet, in percent.
    /// </summary>
    public const int DcEfficiencyPercent = 90;

    /// <summary>The smallest raise of a car's limit that is sent at once, in percent.</summary>
    public const int RaiseMinPercent = 10;

    /// <summary>The smallest raise for a station at which no car wants more, in percent.</summary>
    public const int IdleRaiseMinPercent = 100;

    /// <summary>Rejections in a row after which a profile's unit or purpose may change.</summary>
    public const int FormTries = 20;

    /// <summary>How far a station's readings may exceed its power limit, in percent. Beyond
    /// that, it counts as ignoring the limit.</summary>
    public const int DrawTolerancePercent = 10;

    /// <summary>How far they may exceed a low limit, in W.</summary>
    public const int DrawToleranceW = 300;

    /// <summary>A reading this far above a power limit counts as the meter's error, in percent.
    /// </summary>
    public const int MeterErrorPercent = 1;

    /// <summary>The same for a low limit, in W.</summary>
    public const int MeterErrorW = 100;

    /// <summary>What cars that leave power unused keep above their draw, in percent.</summary>
    public const int HeadroomPercent = 12;

    /// <summary>The same for a low draw, in mA.</summary>
    public const int HeadroomMa = 1_500;

    /// <summary>The current that a charging car gets before empty stations get any, in A.</summary>
    public const int PreferredCurrentA = 16;

    /// <summary>Maximum length of a station's existing password.</summary>
    public const int PasswordLengthMax = 128;

    /// <summary>New passwords that a station has not used yet. The oldest is dropped.</summary>
    public const int NewPasswordsMax = 4;

    /// <summary>Cards in a local authorization list. Those added later are left out.</summary>
    public const int LocalCardsMax = 1_000;

    /// <summary>Cards in one SendLocalList request, unless the station accepts fewer.</summary>
    public const int LocalCardsPerRequest = 20;

    /// <summary>Maximum length of the name of an OCPP action.</summary>
    public const int ActionLengthMax = 50;

    /// <summary>Stations that get the same request at once. The others wait.</summary>
    public const int SendsAtOnce = 50;

    /// <summary>How long a station may keep an accepted card in its cache.</summary>
    public static TimeSpan CachedFor { get; } = TimeSpan.FromHours(24);

    /// <summary>How long a local authorization list is valid. It is renewed daily.</summary>
    public static TimeSpan LocalListValidFor { get; } = TimeSpan.FromDays(7);

    /// <summary>Least time between two restarts of a station to apply its settings.</summary>
    public static TimeSpan ResetPause { get; } = TimeSpan.FromHours(24);

    /// <summary>How long readings may exceed a limit before the station counts as ignoring it.
    /// </summary>
    public static TimeSpan DrawGrace { get; } = TimeSpan.FromSeconds(15);

    /// <summary>How often the node checks the power limits and the local list.</summary>
    public static TimeSpan NodeCheckPeriod { get; } = TimeSpan.FromSeconds(30);

    /// <summary>Interval between checks for operators' requests and their results.</summary>
    public static TimeSpan OrderPoll { get; } = TimeSpan.FromMilliseconds(100);

    /// <summary>Timeout for the result of an operator's request.</summary>
    public static TimeSpan OrderDoneMax { get; } = TimeSpan.FromSeconds(90);

    /// <summary>Timeout for an OCPP 2.0.1 station to report all its settings.</summary>
    public static TimeSpan ReportMax { get; } = TimeSpan.FromSeconds(45);

    /// <summary>How long a command follows a firmware update or diagnostics upload.</summary>
    public static TimeSpan TransferFollowMax { get; } = TimeSpan.FromMinutes(30);

    /// <summary>
    /// How long requests wait for the first message on a new connection, which may be a
    /// BootNotification.
    /// </summary>
    public static TimeSpan FirstMessageMax { get; } = TimeSpan.FromSeconds(2);

    /// <summary>Pause between a station's boot and the first request for its status.</summary>
    public static TimeSpan BootSettles { get; } = TimeSpan.FromSeconds(1);

    /// <summary>First pause before a status or setting is requested again. It doubles.</summary>
    public static TimeSpan RetryFirst { get; } = TimeSpan.FromSeconds(4);

    /// <summary>Longest pause before a status or setting is requested again.</summary>
    public static TimeSpan RetryMax { get; } = TimeSpan.FromMinutes(5);

    /// <summary>Pause before a failed charging profile or availability is sent again.</summary>
    public static TimeSpan ResendAfter { get; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Time for a car to follow a lower power limit, before another station gets that power.
    /// </summary>
    public static TimeSpan PowerSettles { get; } = TimeSpan.FromSeconds(5);

    /// <summary>The age of a station's profile from which a car also gets a small raise.</summary>
    public static TimeSpan SmallRaiseAfter { get; } = TimeSpan.FromMinutes(15);

    /// <summary>A car that declines power for this long yields its share to other cars.</summary>
    public static TimeSpan YieldAfter { get; } = TimeSpan.FromSeconds(15);

    /// <summary>After this time, a car that has yielded is offered power again.</summary>
    public static TimeSpan YieldFor { get; } = TimeSpan.FromMinutes(15);

    /// <summary>
    /// How long a station that ignored its limit still counts at its peak while its car pauses, and
    /// the longest time over which the power of a coarse meter is averaged.
    /// </summary>
    public static TimeSpan DrawMemory { get; } = TimeSpan.FromMinutes(10);
}
