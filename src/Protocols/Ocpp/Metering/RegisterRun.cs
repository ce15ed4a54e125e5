namespace Tomada.Ocpp;

/// <summary>A register value at a time on the gateway's clock.</summary>
internal readonly record struct RegisterPoint(DateTimeOffset At, decimal Wh);

/// <summary>How a run of readings relates to the one before it.</summary>
internal enum RunKind
{
    /// <summary>It begins with the transaction.</summary>
    First = 0,

    /// <summary>It counts from zero.</summary>
    Reset = 1,

    /// <summary>It follows a reboot and counts from zero.</summary>
    Reboot = 2,

    /// <summary>It begins with an impossible step.</summary>
    Jump = 3,
}

/// <summary>Readings of one scale, each of which can follow the one before it.</summary>
/// <param name="Kind">How the run began.</param>
/// <param name="First">Its first reading.</param>
/// <param name="Last">Its newest reading.</param>
/// <param name="PreviousWh">The value before the newest one.</param>
/// <param name="BeforeWh">The energy of the earlier runs.</param>
/// <param name="Unmetered">The longest time before it in which energy went uncounted.</param>
/// <param name="Doubt">Why the count up to this run may be short.</param>
/// <param name="MissingWh">How short it would then be.</param>
/// <param name="HasTwo">Whether it has more than one reading.</param>
internal sealed record RegisterRun(
    RunKind Kind, RegisterPoint First, RegisterPoint Last, decimal PreviousWh,
    decimal BeforeWh = 0, TimeSpan Unmetered = default, string? Doubt = null,
    decimal MissingWh = 0, bool HasTwo = false)
{
    public static RegisterRun Of(RunKind kind, RegisterPoint first) =>
        new(kind, first, first, first.Wh);

    public bool HasRisen() => Last.Wh > First.Wh;

    public bool IsFromZero() => Kind is RunKind.Reset or RunKind.Reboot;

    /// <summary>Returns the energy that flowed whether or not the run counts from zero.</summary>
    public decimal CertainWh() => BeforeWh + Last.Wh - First.Wh;

    /// <summary>Returns the energy if the run is the transaction's true register.</summary>
    public decimal TotalWh() => CertainWh() + (IsFromZero() ? First.Wh : 0);

    public RegisterRun With(RegisterPoint point) => this with
    {
        Last = point,
        PreviousWh = point.Wh == Last.Wh ? PreviousWh : Last.Wh,
        HasTwo = true,
    };

    public RegisterRun Doubted(string why, decimal missingWh) =>
        this with { Doubt = Doubt ?? why, MissingWh = MissingWh + Math.Max(0, missingWh) };
}
