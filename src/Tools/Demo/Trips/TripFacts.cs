using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Trips;

/// <summary>What became of one trip, as far as its driver cares.</summary>
/// <param name="Id">The trip.</param>
/// <param name="Company">The driver's company, as it calls itself.</param>
/// <param name="State">Where the trip stands.</param>
/// <param name="AskedAt">When it was asked for.</param>
/// <param name="Stops">In driving order.</param>
public sealed record TripFacts(
    TripId Id,
    string Company,
    TripState State,
    Timestamp AskedAt,
    ImmutableArray<StopFacts> Stops)
{
    /// <summary>When the last owner said yes; null when not all did.</summary>
    public Timestamp? PromisedAt { get; init; }

    /// <summary>Until when it is decided; null of a trip that was refused at once.</summary>
    public Timestamp? DecideBy { get; init; }

    /// <summary>Until when it could wait; null when it never was on the waiting list.</summary>
    public Timestamp? WaitsUntil { get; init; }

    /// <summary>When the time that it waited for became free; null when it did not.</summary>
    public Timestamp? ServedAt { get; init; }

    /// <summary>Whether its stops are another of the driver's choices than the first.</summary>
    public bool IsOtherChoice { get; init; }

    /// <summary>Whether it was asked for in the place of another trip.</summary>
    public bool IsInstead { get; init; }

    /// <summary>Why nothing was reserved; null when nobody refused it.</summary>
    public RefusalFacts? Refusal { get; init; }

    /// <summary>Whether all its stops were promised, whatever came later.</summary>
    public bool WasPromised => PromisedAt is not null;
}

/// <summary>Why a trip was refused: by an owner, or by the rules.</summary>
/// <param name="Stop">Number of the stop; null when it is about none.</param>
/// <param name="ByOwner">What its owner said.</param>
/// <param name="ByRules">The rule.</param>
/// <param name="Text">The rule's own sentence, in the language of the story.</param>
public sealed record RefusalFacts(
    int? Stop, RefusalReason? ByOwner, ReasonCode? ByRules = null, string? Text = null);

/// <summary>One stop.</summary>
/// <param name="Number">From 1.</param>
/// <param name="Place">The site's name and city.</param>
/// <param name="TimeZone">The site's, as America/Bahia.</param>
/// <param name="Owner">Whose station it is, as that company calls itself.</param>
/// <param name="Window">When it is the car's.</param>
/// <param name="EnergyWh">As asked for.</param>
/// <param name="PriceCap">The most that it may cost.</param>
/// <param name="State">Where it stands.</param>
public sealed record StopFacts(
    int Number,
    string Place,
    string TimeZone,
    string Owner,
    TimeWindow Window,
    long EnergyWh,
    Money PriceCap,
    LegState State)
{
    /// <summary>Whether the station is of the driver's own company.</summary>
    public bool IsOwn { get; init; }

    /// <summary>The end that was asked for first; null when the driver did not want more.</summary>
    public Timestamp? FirstUntil { get; init; }

    /// <summary>The trip that took its place; null also where edition 1 does not say it.</summary>
    public TripId? ReplacedBy { get; init; }

    /// <summary>What was charged; null when no car came.</summary>
    public ChargeFacts? Charge { get; init; }

    /// <summary>What its owner owes for having broken it; null also when it is not
    /// known.</summary>
    public BreakFacts? Break { get; init; }

    /// <summary>What the driver's company owes because nobody came; null when nothing.</summary>
    public BreakFacts? Missed { get; init; }

    /// <summary>What credits have taken off its price, fee or penalty; null without any.</summary>
    public Money? Credit { get; init; }

    /// <summary>What is paid for the stop; null when nothing is.</summary>
    public Money? Price => Charge?.Price ?? Missed?.Penalty;
}

/// <summary>What flowed at a stop.</summary>
/// <param name="From">When it began.</param>
/// <param name="Until">When it ended; null while it runs.</param>
/// <param name="EnergyWh">So far.</param>
/// <param name="Price">What it costs; null until it has ended.</param>
/// <param name="Netted">The settlement period that has it; null while it is open.</param>
public sealed record ChargeFacts(
    Timestamp From, Timestamp? Until, long EnergyWh, Money? Price, PeriodFacts? Netted);

/// <summary>What is owed for a stop that was not kept.</summary>
/// <param name="Reason">Why it was not.</param>
/// <param name="Penalty">Zero when nothing is owed.</param>
/// <param name="Netted">The settlement period that has it; null while it is open.</param>
public sealed record BreakFacts(BreakReason Reason, Money Penalty, PeriodFacts? Netted);

/// <summary>A settlement period.</summary>
/// <param name="Number">Its number.</param>
/// <param name="IsPaid">Whether every payment of it has come.</param>
public sealed record PeriodFacts(int Number, bool IsPaid);

/// <summary>What a chain of trips comes to in one currency.</summary>
/// <param name="Stops">What the driver's company pays for charging, and for empty plugs.</param>
/// <param name="OwnStops">The part of it that it pays to itself, at its own stations.</param>
/// <param name="Penalties">What it gets for stops that owners broke.</param>
public sealed record TripSum(Money Stops, Money OwnStops, Money Penalties)
{
    /// <summary>What is left to pay; negative when more comes than goes.</summary>
    public Money Left => Stops - Penalties;

    /// <summary>One for each currency in which anything is owed.</summary>
    public static ImmutableArray<TripSum> Of(ImmutableArray<TripFacts> trips)
    {
        StopFacts[] stops = [.. trips.SelectMany(trip => trip.Stops)];
        Money[] prices = Prices(stops);
        Money[] own = Prices(stops.Where(stop => stop.IsOwn));
        Money[] penalties = [.. stops.Select(stop => stop.Break?.Penalty).OfType<Money>()];
        return
        [
            .. prices.Concat(penalties).Where(each => each.Amount != 0)
                .Select(each => each.Currency).Distinct()
                .OrderBy(each => each.Code, StringComparer.Ordinal)
                .Select(currency => new TripSum(
                    Sum(prices, currency), Sum(own, currency), Sum(penalties, currency))),
        ];
    }

    private static Money[] Prices(IEnumerable<StopFacts> stops) =>
        [.. stops.Select(stop => stop.Price).OfType<Money>()];

    private static Money Sum(Money[] all, Currency currency) => all
        .Where(each => each.Currency == currency)
        .Aggregate(Money.Zero(currency), (sum, each) => sum + each);
}
