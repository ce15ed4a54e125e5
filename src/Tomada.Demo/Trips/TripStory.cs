using System.Collections.Immutable;
using Tomada.Audit;
using Tomada.Demo.Cars;
using Tomada.Ledger;

namespace Tomada.Demo.Trips;

/// <summary>
/// Describes a trip and the trips that it replaced. The amounts of the stops add up to the total,
/// because both come from the same facts.
/// </summary>
/// <param name="Lines">For people.</param>
/// <param name="Sums">One for each currency in which anything is owed.</param>
public sealed record TripStory(ImmutableArray<string> Lines, ImmutableArray<TripSum> Sums)
{
    private static readonly EnglishStory s_english = new();
    private static readonly PortugueseStory s_portuguese = new();

    /// <param name="trips">The oldest first; each took the place of an earlier one, or of a stop.
    /// </param>
    /// <param name="language">Of the sentences.</param>
    public static TripStory Tell(ImmutableArray<TripFacts> trips, Language language)
    {
        IStoryLanguage words = language == Language.English ? s_english : s_portuguese;
        StoryClock clock = new(
            trips.SelectMany(trip => trip.Stops).Select(stop => stop.TimeZone), words.Day);
        ImmutableArray<TripSum> sums = TripSum.Of(trips);
        List<string> lines = [];
        if (clock.Only is { } zone)
        {
            lines.Add(words.ZoneOfAll(zone));
        }

        foreach (TripFacts trip in trips)
        {
            lines.Add(string.Join(' ', Beginning(trip, clock, words)));
            lines.AddRange(trip.Stops.Select(stop => Line(trip, stop, clock, words)));
        }

        lines.Add(string.Join(' ', End(trips, sums, words)));
        return new TripStory([.. lines], sums);
    }

    /// <summary>Describes the request and its outcome.</summary>
    private static IEnumerable<string> Beginning(
        TripFacts trip, StoryClock clock, IStoryLanguage words)
    {
        string zone = trip.Stops[0].TimeZone;
        yield return words.Asked(trip, clock.At(trip.AskedAt, zone));
        bool isServed = trip.ServedAt is not null;
        if (trip.WaitsUntil is not null)
        {
            yield return words.Waited(trip.ServedAt is { } at ? clock.At(at, zone) : null);
        }

        if (trip.IsOtherChoice)
        {
            yield return words.OtherChoice;
        }

        yield return trip switch
        {
            { PromisedAt: { } at } => words.Confirmed(trip, clock.At(at, zone)),
            { Refusal: { } refusal } => words.Refused(refusal),
            { State: TripState.Waiting } => words.StillWaits(clock.At(trip.DecideBy!.Value, zone)),
            { State: TripState.Held } =>
                words.AwaitsOperators(clock.At(trip.DecideBy!.Value, zone)),
            { State: TripState.Canceled } => words.Canceled,
            { WaitsUntil: not null } when !isServed => words.WaitExpired,
            _ => words.Expired,
        };
        if (trip is { IsInstead: true, WasPromised: false })
        {
            yield return words.EarlierUnchanged;
        }
    }

    private static string Line(
        TripFacts trip, StopFacts stop, StoryClock clock, IStoryLanguage words)
    {
        string what = $"  {stop.Number}. {stop.Place}, {clock.Span(stop.Window, stop.TimeZone)}, "
            + CarText.Energy(stop.EnergyWh)
            + (stop.FirstUntil is { } first
                ? $" ({words.Extended(StoryClock.Hour(first, stop.TimeZone))})"
                : "");
        string? charged = stop.Charge is { } charge
            ? StoryClock.Hour(charge.From, stop.TimeZone)
                + (charge.Until is { } until ? $"–{StoryClock.Hour(until, stop.TimeZone)}" : "")
            : null;
        string instead = stop is { ReplacedBy: not null, State: not LegState.Replaced }
            ? $" {words.Replaced}"
            : "";
        string credit = stop.Credit is { Amount: > 0 } amount ? $" {words.Credited(amount)}" : "";
        return trip.WasPromised
            ? $"{what}: {words.Outcome(stop, charged)}{credit}{instead}"
            : $"{what}.";
    }

    /// <summary>Describes the total and its settlement.</summary>
    private static IEnumerable<string> End(
        ImmutableArray<TripFacts> trips, ImmutableArray<TripSum> sums, IStoryLanguage words)
    {
        bool isOver = trips.All(trip => trip.State
            is not (TripState.Waiting or TripState.Held or TripState.Confirmed));
        StopFacts[] stops = [.. trips.SelectMany(trip => trip.Stops)];
        bool isUnknown = stops.Any(stop => stop is { State: LegState.Broken, Break: null });
        if (sums.IsEmpty && !isUnknown)
        {
            yield return words.Nothing(isOver);
        }

        foreach (TripSum sum in sums)
        {
            yield return words.Sum(trips[^1].Company, sum, isOver);
        }

        PeriodFacts?[] netted =
        [
            .. stops.Where(stop => stop.Charge?.Price is { Amount: not 0 })
                .Select(stop => stop.Charge!.Netted),
            .. stops.Select(stop => stop.Break ?? stop.Missed).OfType<BreakFacts>()
                .Where(each => each.Penalty.Amount != 0).Select(each => each.Netted),
        ];

        // The facts do not say which period nets a credit.
        if (netted.Length > 0 && !stops.Any(stop => stop.Credit?.Amount > 0))
        {
            yield return words.Settled(
                [.. netted.OfType<PeriodFacts>().Distinct().OrderBy(each => each.Number)],
                netted.Contains(null));
        }

        if (isUnknown)
        {
            yield return words.UnknownPenalty;
        }
    }
}
