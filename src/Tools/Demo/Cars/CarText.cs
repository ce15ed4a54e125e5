using System.Globalization;
using Tomada.DeviceApi;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Demo.Cars;

/// <summary>Formats and parses the values that a driver sees and types.</summary>
public static class CarText
{
    private const long MinuteMs = 60_000;

    /// <summary>Below this confidence, the plan warns that a stop may not work.</summary>
    private const int SurePermille = 900;

    /// <summary>A shorter estimated length gets no note.</summary>
    private const int NoticeableM = 1_000;

    public static string Percent(int permille) => permille % 10 == 0
        ? string.Create(CultureInfo.InvariantCulture, $"{permille / 10} %")
        : string.Create(CultureInfo.InvariantCulture, $"{permille / 10m:F1} %");

    /// <exception cref="FormatException">The text is not a percentage.</exception>
    public static int Permille(string text) =>
        decimal.TryParse(
            text.TrimEnd('%').Trim(),
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out decimal percent)
        && percent <= 100 && percent * 10 == Math.Floor(percent * 10)
            ? (int)(percent * 10)
            : throw new FormatException(
                $"'{text}' is not a percentage. Use 0 to 100 with at most one decimal, such as 12 "
                + "or 12.5%.");

    /// <exception cref="FormatException">The text is not an energy in kWh.</exception>
    public static decimal Kwh(string text) =>
        decimal.TryParse(
            text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out decimal kwh)
        && kwh <= int.MaxValue && decimal.Round(kwh, 3) == kwh
            ? kwh
            : throw new FormatException(
                $"'{text}' is not an energy in kWh. Use at most three decimals, such as 20 "
                + "or 0.3.");

    public static string Energy(long wh) =>
        string.Create(CultureInfo.InvariantCulture, $"{wh / 1000m:F1} kWh");

    public static string Span(Timestamp from, Timestamp to)
    {
        TimeSpan span = to.Since(from);
        return string.Create(
            CultureInfo.InvariantCulture, $"{(int)span.TotalHours} h {span.Minutes:00} min");
    }

    /// <summary>Compares the arrival time and price of two plans.</summary>
    public static string Difference(PlanBody before, PlanBody now)
    {
        TimeSpan later = now.Arrival.Since(before.Arrival);
        string minutes = string.Create(
            CultureInfo.InvariantCulture, $"{Math.Ceiling(later.Duration().TotalMinutes):F0} min");
        string when = later.Ticks switch
        {
            0 => "it arrives at the same time",
            > 0 => $"it arrives {minutes} later",
            _ => $"it arrives {minutes} earlier",
        };
        if (before.Price.Currency != now.Price.Currency)
        {
            return $"{when} and costs {now.Price}";
        }

        long extra = now.Price.Amount - before.Price.Amount;
        Money difference = new(Math.Abs(extra), now.Price.Currency);
        return extra switch
        {
            0 => $"{when} and costs the same",
            > 0 => $"{when} and costs {difference} more",
            _ => $"{when} and costs {difference} less",
        };
    }

    /// <summary>
    /// Lists what the tables omit: waits, uncertain stops, alternatives and special roads.
    /// </summary>
    public static IEnumerable<string> Notes(PlanBody plan)
    {
        for (int i = 0; i < plan.Stops.Length; i++)
        {
            StopBody stop = plan.Stops[i];
            if (stop.WaitMs >= MinuteMs)
            {
                yield return $"Stop {i + 1}: wait {stop.WaitMs / MinuteMs} min before charging.";
            }

            if (stop.ConfidencePermille < SurePermille)
            {
                yield return $"Stop {i + 1}: its current status is unknown, so it may not work.";
            }

            if (stop.Others is [var other, ..])
            {
                yield return $"Stop {i + 1}: {other.Evse} is an alternative, for {other.Price}"
                    + (other.LaterMs / MinuteMs) switch
                    {
                        0 => ".",
                        < 0 and var minutes => $" and {-minutes} min earlier.",
                        var minutes => $" and {minutes} min later.",
                    };
            }
        }

        if (plan is { TemperatureC: { } celsius, PayloadKg: { } kg })
        {
            yield return $"Planned for {celsius} °C and a load of {kg} kg.";
        }

        if (plan.SumEstimatedM() is >= NoticeableM and long estimatedM)
        {
            yield return $"The plan includes an estimated {(estimatedM + 500) / 1000} km that the "
                + "road map does not cover.";
        }

        EdgeBody[] roads = [.. plan.Drives.SelectMany(drive => drive.Edges)];
        if (roads.Any(each => each.Toll == true))
        {
            yield return "The route has tolls, which the prices do not include.";
        }

        if (roads.Any(each => each.Ferry == true))
        {
            yield return "The route includes a ferry.";
        }

        int riseM = roads.Sum(each => each.RiseM ?? 0);
        int fallM = roads.Sum(each => each.FallM ?? 0);
        if (riseM + fallM > 0)
        {
            yield return $"The route climbs {riseM} m and descends {fallM} m, where elevation is "
                + "known.";
        }
    }

    public static string Short(TripId trip) => trip.ToString()[..12] + "…";

    public static string State(ReservationState state) => EnumNames.UpperSnake(state.ToString());

    /// <summary>Explains a connection failure.</summary>
    public static string Offline(string why) =>
        why.Contains("BadUserNameOrPassword", StringComparison.Ordinal)
        || why.Contains("NotAuthorized", StringComparison.Ordinal)
            ? $"the company rejected this car's secret ({why}). Enroll the car again with "
                + "'tomada device enrol'"
            : why;

    /// <summary>Parses a requested leg in the form EVSE,FROM,UNTIL,WH.</summary>
    public static LegBody Leg(string text)
    {
        string[] parts = text.Split(',');
        return parts is [var evse, var from, var until, var energy]
            && long.TryParse(energy, CultureInfo.InvariantCulture, out long wh)
            ? new LegBody(
                EvseId.Parse(evse),
                new TimeWindow(Timestamp.Parse(from), Timestamp.Parse(until)),
                wh)
            : throw new FormatException($"'{text}' is not a stop. Use EVSE,FROM,UNTIL,WH.");
    }
}
