using Tomada.Billing.Tests.Stories;
using static Tomada.Billing.Tests.Stories.Distortion;

namespace Tomada.Billing.Tests.Truth;

/// <summary>
/// A session as it happened, and what may be billed for it. It uses no code of the product.
/// Amounts are in cents.
/// </summary>
/// <param name="Number">Counts the sessions of a story, from 1.</param>
/// <param name="Story">The whole story.</param>
/// <param name="Episode">Its distortions.</param>
/// <param name="Visit">What happened.</param>
/// <param name="Start">The true start.</param>
/// <param name="Prices">The tariff at that time.</param>
internal sealed record TrueSession(
    int Number, Story Story, Episode Episode, Visit Visit, DateTimeOffset Start, Prices Prices)
{
    private const int FailedAttemptSeconds = 600;

    public DateTimeOffset End => Start.AddSeconds(Visit.Seconds);

    /// <summary>How far its charging station's clock is ahead at the start.</summary>
    public TimeSpan ClockError =>
        TimeSpan.FromSeconds(Episode.Has(ClockWrong) ? Episode.ClockError : 0);

    /// <summary>The price by the tariff.</summary>
    public long Price => IsFailedAttempt ? 0 : PriceOf(Prices, Visit.Phases, Visit.Lingers);

    /// <summary>The total that a backend's CDR states.</summary>
    public long Total => Story.Habit switch
    {
        _ when IsFailedAttempt || Episode.Has(LosesCdr) => Price,
        Habit.GivesGrace => PriceOf(Prices, Visit.Phases, graceSeconds: 60),
        Habit.RoundsDown => Price - (Price % 5),
        Habit.WaivesSmall when Visit.Wh < 500 => 0,
        _ => Price,
    };

    public long Credit => Episode.Has(CreditsPart) ? Total / 4 : 0;

    /// <summary>What the driver owes.</summary>
    public long Due => Total - Credit;

    /// <summary>One cent of rounding, and the seconds by which clocks may differ.</summary>
    public long Tolerance => 1 + (long)Math.Ceiling(
        (Story.IsOcpp ? 5 : 1) * Math.Max(Prices.PerChargingHour, Prices.PerParkingHour) / 3_600m
        * (100 + Prices.VatPercent) / 100);

    /// <summary>The time that it may seem to take up. A wrong clock can make sessions overlap.
    /// </summary>
    private (DateTimeOffset From, DateTimeOffset Until) Reach => Story.IsOcpp && !HidesStart
        ? (Start, End)
        : (new[] { Start, Start + ClockError }.Min(), new[] { End, End + ClockError }.Max());

    private bool HasOutage => Episode.IsDelayed || Episode.Has(GatewayRestarts);

    private bool IsFailedAttempt =>
        (Visit.Wh < 100 && Visit.Seconds <= FailedAttemptSeconds)
        || (Visit.Wh == 0 && Episode.Has(PowerCut));

    /// <summary>The phases whose energy a message certainly shows.</summary>
    private IEnumerable<Phase> Metered => Episode.Has(PowerCut) && Episode.Has(LosesStop)
        ? Visit.Phases.SkipLast(HidesReadings ? Visit.Phases.Length : 1)
        : Visit.Phases;

    /// <summary>A reading without a transaction ID fits no session if it is dated before the start.
    /// </summary>
    private bool HidesReadings => Episode.Has(LosesReadings)
        || (Story.Protocol == Protocol.Ocpp16 && Episode.Has(LacksIds)
            && Episode.Has(ClockJumps) && Episode.ClockJump < 0);

    private bool LooksLikeFailedAttempt => Metered.All(each => each.Wh == 0)
        && (HidesTime || HidesPauses || (HidesStart && Episode.Has(CardBlockedAfter)));

    /// <summary>
    /// Whether only a wrong clock shows the start, and so which tariff applies. A backend may also
    /// ask about a card after an offline start, which looks like a clock that is behind.
    /// </summary>
    private bool HidesStart => Episode.Has(ClockWrong, ClockJumps, ClockResets)
        && (Episode.IsDelayed
            || (!Story.IsOcpp && (Episode.Has(CachedCard) || Episode.ClockError < 0)));

    /// <summary>
    /// Whether the messages do not show how long the phases were. A clock that is set back looks
    /// like a message that was delayed, and no time is billed from a queue with wrong timestamps.
    /// </summary>
    private bool HidesTime => Story.IsOcpp && (Episode.Has(PowerCut)
        || (Episode.Has(ClockJumps) && (HasOutage || Episode.ClockJump < 0))
        || HidesStart);

    /// <summary>
    /// Whether a change of state may be missing. OCPP 1.6 does not queue its statuses, and in 2.0.1
    /// any lost event may have been such a change.
    /// </summary>
    private bool HidesPauses => Story.Protocol == Protocol.Ocpp16
        ? HasOutage
        : Story.IsOcpp && Episode.Has(LosesReadings);

    /// <summary>Whether only the sum of each kind of time is known, and no total.</summary>
    private bool HidesOrder =>
        Story.Protocol >= Protocol.Ocpi211 && Episode.Has(SumsPeriods) && Episode.Has(LosesCdr);

    /// <summary>
    /// Whether power may have been withheld between two readings with energy, or a pause may have
    /// lasted until the station returned.
    /// </summary>
    private bool HidesCharging => HidesPauses
        && (Episode.Has(LosesReadings) || Visit.Phases.Any(each => each.Use == Use.Withheld
            || (each.Use == Use.Declining && Episode.Has(LosesLink) && Episode.Has(RegainsLink))));

    /// <summary>
    /// Only a connected station shows that a car is still there, once a minute. A status just after
    /// a request looks like its response, which does not show when the car left.
    /// </summary>
    private int ProvenLinger => HasOutage
        ? 0
        : Math.Max(0, Visit.Lingers - (Episode.Has(LeavesSilently) ? 120 : 10));

    public static long PriceOf(
        Prices prices, IEnumerable<Phase> phases, int lingers = 0, int graceSeconds = 0)
    {
        (int at, int wh, int charging, int parking) = (0, 0, 0, 0);
        foreach (Phase phase in phases.Append(new(Use.Declining, lingers)))
        {
            (at, wh) = (at + phase.Seconds, wh + phase.Wh);
            charging += phase.Use == Use.Charging ? phase.Seconds : 0;
            parking += phase.Use == Use.Declining
                ? Math.Clamp(at - prices.FreeParkingSeconds, 0, phase.Seconds)
                : 0;
        }

        int cheapWh = prices.TierWh > 0 ? Math.Max(0, wh - prices.TierWh) : 0;
        decimal cents = prices.PerSession + ((wh - (cheapWh / 2m)) * prices.PerKwh / 1_000)
            + (charging * prices.PerChargingHour / 3_600m)
            + (Math.Max(0, parking - graceSeconds) * prices.PerParkingHour / 3_600m);
        return (long)Math.Round(
            cents * (100 + prices.VatPercent) / 100, MidpointRounding.AwayFromZero);
    }

    /// <summary>Returns the price of the part that the messages prove.</summary>
    public long FindProven(IEnumerable<TrueSession> all)
    {
        bool hasOtherClock = all.Any(MayGetClockOf);
        bool hidesTariff = HidesStart || hasOtherClock
            || all.Any(other => other != this && MayUseAuthorizationOf(other));
        long proven = (hidesTariff ? Story.AllPrices : [Prices])
            .Min(each => ProvenAt(each, HidesTime || hasOtherClock));
        return IsFailedAttempt || LooksLikeFailedAttempt ? 0 : Math.Min(Total, proven) - Credit;
    }

    /// <summary>Returns whether the messages leave a doubt that a person may have to resolve.
    /// </summary>
    public bool MayBeHeld(IEnumerable<TrueSession> all) =>
        HidesStart || (HidesTime && Episode.Has(ClockJumps))
        || all.Any(other => other != this && (MayOverlap(other) || MayUseAuthorizationOf(other)
            || MaySendStopOf(other) || MayRepeat(other) || MayHidePowerCut(other)));

    public override string ToString() =>
        $"session {Number} (driver {Visit.Driver}, EVSE {Visit.Evse}, {Start:dd HH:mm:ss} to "
        + $"{End:HH:mm:ss}, {Visit.Wh} Wh, due {Due}, {Prices})";

    private bool MayOverlap(TrueSession other) => other.Visit.Evse == Visit.Evse
        && other.Reach.From < Reach.Until && Reach.From < other.Reach.Until;

    /// <summary>
    /// A clock that is behind leaves an authorization unused. Only a total shows whether the card's
    /// next start used it.
    /// </summary>
    private bool MayUseAuthorizationOf(TrueSession other) =>
        Episode.Has(LosesCdr) && (Episode.IsDelayed || Episode.Has(CachedCard))
        && other.Visit.Driver == Visit.Driver && other.ClockError < TimeSpan.Zero;

    /// <summary>
    /// A CDR without IDs and without a session can fit the card's earlier session whose CDR is
    /// lost. Both are billed, but this one with the other's authorization and clock.
    /// </summary>
    private bool MayGetClockOf(TrueSession other) =>
        other != this && other.Visit.Driver == Visit.Driver && MayOverlap(other)
        && other.Episode.Has(LosesCdr) && Episode.Has(OnlyCdr)
        && (Story.Protocol == Protocol.Ocpi211 || Episode.Has(LacksIds));

    /// <summary>A restarted gateway no longer knows that a boot preceded a queued start.</summary>
    private bool MayHidePowerCut(TrueSession other) =>
        Episode.Has(LosesStop) && Episode.IsDelayed
        && other.Start > Start && other.Episode.Has(GatewayRestarts);

    /// <summary>A stop without an ID also fits the card's transaction that never got its own.
    /// </summary>
    private bool MaySendStopOf(TrueSession other) =>
        Story.Protocol == Protocol.Ocpp16 && Episode.Has(LacksIds) && Episode.IsDelayed
        && other.Episode.Has(PowerCut) && other.Episode.Has(LosesStop) && other.Episode.IsDelayed
        && other.Visit.Driver == Visit.Driver && other.Visit.Evse != Visit.Evse
        && other.Start < Start;

    /// <summary>
    /// The same ID, card and EVSE look like one session that is sent again, if the energy is the
    /// same or one has no CDR.
    /// </summary>
    private bool MayRepeat(TrueSession other) =>
        !Story.IsOcpp && Episode.Has(ReusesIds) && other.Episode.Has(ReusesIds)
        && (other.Visit.Driver, other.Visit.Evse) == (Visit.Driver, Visit.Evse)
        && (other.Visit.Wh == Visit.Wh || Episode.Has(LosesCdr));

    private long ProvenAt(Prices prices, bool hidesTime)
    {
        Prices proven = prices with
        {
            PerChargingHour = hidesTime || HidesCharging ? 0 : prices.PerChargingHour,
            PerParkingHour = hidesTime || HidesPauses ? 0 : prices.PerParkingHour,
        };

        // Parking is cheapest at the start, where it may be free.
        return PriceOf(
            proven, HidesOrder ? Metered.OrderBy(each => each.Use != Use.Declining) : Metered,
            ProvenLinger);
    }
}
