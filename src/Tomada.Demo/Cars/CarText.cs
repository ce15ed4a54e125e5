using System.Globalization;
using Tomada.DeviceApi;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Demo.Cars;

/// <summary>Numbers, times and names as a driver reads and writes them.</summary>
public static class CarText
{
    private const long MinuteMs = 60_000;

    /// <summary>Below it somebody doubts that the stop can be had.</summary>
    private const int SurePermille = 900;

    private const string PercentAllowed = "0 to 100 with at most one decimal, as 12 or 12.5%";

    public static string Percent(int permille) => permille % 10 == 0
        ? string.Create(CultureInfo.InvariantCulture, $"{permille / 10} %")
        : string.Create(CultureInfo.InvariantCulture, $"{permille / 10m:F1} %");

    /// <exception cref="FormatException">It is none.</exception>
    public static int Permille(string text) =>
        decimal.TryParse(
            text.TrimEnd('%').Trim(),
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out decimal percent)
        && percent <= 100 && percent * 10 == Math.Floor(percent * 10)
            ? (int)(percent * 10)
            : throw new FormatException($"'{text}' is no percentage; allowed is {PercentAllowed}.");

    public static string Energy(long wh) =>
        string.Create(CultureInfo.InvariantCulture, $"{wh / 1000m:F1} kWh");

    public static string Time(Timestamp time) =>
        time.ToDateTimeOffset().ToString("MM-dd HH:mm'Z'", CultureInfo.InvariantCulture);

    public static string Clock(Timestamp time) =>
        time.ToDateTimeOffset().ToString("HH:mm", CultureInfo.InvariantCulture);

    public static string Span(Timestamp from, Timestamp to)
    {
        TimeSpan span = to.Since(from);
        return string.Create(
            CultureInfo.InvariantCulture, $"{(int)span.TotalHours} h {span.Minutes:00} min");
    }

    /// <summary>What a plan takes and costs more than another, or less.</summary>
    public static string Difference(PlanBody before, PlanBody now)
    {
        TimeSpan later = now.Arrival.Since(before.Arrival);
        string minutes = string.Create(
            CultureInfo.InvariantCulture, $"{Math.Ceiling(later.Duration().TotalMinutes):F0} min");
        string when = later == TimeSpan.Zero ? "it arrives at the same time"
            : later > TimeSpan.Zero ? $"it arrives {minutes} later"
            : $"it arrives {minutes} earlier";
        if (before.Price.Currency != now.Price.Currency)
        {
            return $"{when} and costs {now.Price}";
        }

        long dearer = now.Price.Amount - before.Price.Amount;
        Money difference = new(Math.Abs(dearer), now.Price.Currency);
        return dearer == 0 ? $"{when} and costs the same"
            : dearer > 0 ? $"{when} and costs {difference} more"
            : $"{when} and costs {difference} less";
    }

    /// <summary>
    /// What the tables do not show: waits, doubts, what else would do, and special roads.
    /// </summary>
    public static IEnumerable<string> Notes(PlanBody plan)
    {
        for (int i = 0; i < plan.Stops.Length; i++)
        {
            StopBody stop = plan.Stops[i];
            if (stop.WaitMs >= MinuteMs)
            {
                yield return $"stop {i + 1}: waits {stop.WaitMs / MinuteMs} min for a free plug";
            }

            if (stop.ConfidencePermille < SurePermille)
            {
                yield return $"stop {i + 1}: nobody knows whether it works now";
            }

            if (stop.Others is [var other, ..])
            {
                yield return $"stop {i + 1}: {other.Evse} would do too, {other.Price}, "
                    + $"{Math.Abs(other.LaterMs) / MinuteMs} min "
                    + (other.LaterMs < 0 ? "earlier" : "later");
            }
        }

        EdgeBody[] roads = [.. plan.Drives.SelectMany(drive => drive.Edges)];
        if (roads.Any(each => each.Toll == true))
        {
            yield return "a part of the way costs a toll, which is in no price here";
        }

        if (roads.Any(each => each.Ferry == true))
        {
            yield return "a ferry carries the car for a part of the way";
        }

        int riseM = roads.Sum(each => each.RiseM ?? 0);
        int fallM = roads.Sum(each => each.FallM ?? 0);
        if (riseM + fallM > 0)
        {
            yield return $"it goes up {riseM} m and down {fallM} m, where heights are known";
        }
    }

    public static string Short(TripId trip) => trip.ToString()[..12] + "…";

    public static string State(ReservationState state) => EnumNames.UpperSnake(state.ToString());

    /// <summary>Why there is no connection, in words that say what to do.</summary>
    public static string Offline(string why) =>
        why.Contains("BadUserNameOrPassword", StringComparison.Ordinal)
        || why.Contains("NotAuthorized", StringComparison.Ordinal)
            ? $"the company does not take this car's secret: enrol it again ({why})"
            : why;

    /// <summary>EVSE,FROM,UNTIL,WH as a leg that is asked for.</summary>
    public static LegBody Leg(string text)
    {
        string[] parts = text.Split(',');
        return parts is [var evse, var from, var until, var energy]
            && long.TryParse(energy, CultureInfo.InvariantCulture, out long wh)
            ? new LegBody(
                EvseId.Parse(evse),
                new TimeWindow(Timestamp.Parse(from), Timestamp.Parse(until)),
                wh)
            : throw new FormatException($"'{text}' is not EVSE,FROM,UNTIL,WH.");
    }
}
