using Tomada.Demo.Scenario;
using Tomada.Ledger;

namespace Tomada.Demo.Live;

/// <summary>The reason for the speed of the ledger clock.</summary>
internal enum PaceMode
{
    /// <summary>The demo's checks are running, and set the speed.</summary>
    Story,
    Resting,
    Watching,
    Skipping,

    /// <summary>The visitor has opened the driver app, and has reserved nothing yet.</summary>
    Planning,
    Approaching,

    /// <summary>The visitor's reserved stop has begun.</summary>
    Waiting,
    Charging,
}

/// <summary>Everything that the speed depends on.</summary>
internal sealed record PaceFacts
{
    /// <summary>The speed that <c>tomada play</c> keeps, except during a skip.</summary>
    public int? FixedFactor { get; init; }

    public bool IsWatched { get; init; }

    public bool IsSkipping { get; init; }

    /// <summary>Whether another action runs, whose deadlines a fast clock would pass.</summary>
    public bool IsActing { get; init; }

    public bool IsPlanning { get; init; }

    public bool IsCharging { get; init; }

    /// <summary>The ledger time until the visitor's next stop; negative during it.</summary>
    public TimeSpan? UntilStop { get; init; }

    /// <summary>The ledger time until the start of a trip that a simulated car is reserving.
    /// </summary>
    public TimeSpan? UntilDeparture { get; init; }

    /// <inheritdoc cref="DemoClock.Reaction"/>
    public TimeSpan Reaction { get; init; }
}

/// <summary>Chooses the speed of the ledger clock, so that nobody has to wait or hurry.</summary>
internal sealed record Pace(PaceMode Mode, int Factor)
{
    /// <summary>An hour on the road takes half a minute.</summary>
    public const int WatchingFactor = 120;

    /// <summary>A reservation of half an hour leaves three minutes to tap Start.</summary>
    private const int WaitingFactor = 10;

    private const int PlanningFactor = 30;
    private const int ChargingFactor = 60;
    private const int SkippingFactor = 1_800;

    /// <summary>The least wall time to allow for a vote before the visitor's stop.</summary>
    private static readonly TimeSpan s_voteMin = TimeSpan.FromSeconds(7);

    /// <summary>How late the visitor may arrive after such a slow vote.</summary>
    private static readonly TimeSpan s_lateMax = TimeSpan.FromMinutes(15);

    public static Pace Choose(PaceFacts facts)
    {
        Pace pace = ChooseFreely(facts);
        if (facts.FixedFactor is { } factor)
        {
            return facts.IsSkipping
                ? new(PaceMode.Skipping, Math.Max(factor, pace.Factor))
                : new(facts.IsWatched ? PaceMode.Watching : PaceMode.Resting, factor);
        }

        int most = facts.IsActing ? Math.Min(pace.Factor, WatchingFactor) : pace.Factor;
        TimeSpan left = facts.UntilDeparture ?? TimeSpan.MaxValue;
        return pace with { Factor = DemoClock.FactorWithin(left, facts.Reaction, most) };
    }

    private static Pace ChooseFreely(PaceFacts facts)
    {
        if (facts.IsCharging && !facts.IsSkipping)
        {
            return new(PaceMode.Charging, ChargingFactor);
        }

        if (facts.UntilStop <= TimeSpan.Zero)
        {
            return new(PaceMode.Waiting, WaitingFactor);
        }

        if (facts.UntilStop is { } left)
        {
            TimeSpan vote = facts.Reaction > s_voteMin ? facts.Reaction : s_voteMin;
            return new(
                PaceMode.Approaching,
                DemoClock.FactorWithin(left + s_lateMax, vote, LedgerLimits.ClockFactorMax));
        }

        if (facts.IsSkipping)
        {
            return new(PaceMode.Skipping, SkippingFactor);
        }

        if (!facts.IsWatched)
        {
            return new(PaceMode.Resting, 1);
        }

        return facts.IsPlanning
            ? new(PaceMode.Planning, PlanningFactor)
            : new(PaceMode.Watching, WatchingFactor);
    }
}
