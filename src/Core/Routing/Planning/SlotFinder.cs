using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>When power flows at a stop, and what has to be reserved for it.</summary>
internal readonly record struct Slot(
    TimeWindow Window, Timestamp ChargeFrom, Timestamp ChargeUntil);

/// <summary>The first free slot of an EVSE for a car that arrives at some time.</summary>
internal static class SlotFinder
{
    /// <summary>
    /// Finds the earliest start whose window, slack included and on the grid, meets no busy window.
    /// Null when the wait or the window would be too long.
    /// </summary>
    /// <param name="arrival">When the car is there.</param>
    /// <param name="charging">How long power must flow.</param>
    /// <param name="notBefore">
    /// No window starts before this: the departure, or the end of the trip's window before.
    /// </param>
    /// <param name="waitMax">Longest wait for others' windows.</param>
    /// <param name="busy">Windows that are taken, in any order.</param>
    /// <param name="slackAfter">Default: <see cref="RoutingLimits.SlackAfter"/>.</param>
    public static Slot? Find(
        Timestamp arrival,
        TimeSpan charging,
        Timestamp notBefore,
        TimeSpan waitMax,
        IReadOnlyList<TimeWindow> busy,
        TimeSpan? slackAfter = null)
    {
        Timestamp ready = Later(
            arrival.Plus(RoutingLimits.PlugIn), GridUp(notBefore).Plus(RoutingLimits.SlackBefore));
        Timestamp start = ready;
        while (start.Since(ready) <= waitMax)
        {
            TimeWindow window =
                WindowOf(start, charging + (slackAfter ?? RoutingLimits.SlackAfter));
            if (window.Length > RoutingLimits.WindowMax)
            {
                return null;
            }

            Timestamp? free = EndOfOverlaps(window, busy);
            if (free is null)
            {
                return new Slot(window, start, start.Plus(charging));
            }

            start = GridUp(free.Value).Plus(RoutingLimits.SlackBefore);
        }

        return null;
    }

    /// <summary>Returns the slack after a stop, which grows with the driving before it.</summary>
    public static TimeSpan SlackAfter(TimeSpan driven) => RoutingLimits.SlackAfter
        + TimeSpan.FromTicks(Math.Min(
            driven.Ticks / 1000 * RoutingLimits.SlackGrowthPermille,
            RoutingLimits.SlackGrowthMax.Ticks));

    /// <summary>Moves a free window's end towards a time, as far as the EVSE is free.</summary>
    public static TimeWindow Lengthen(
        TimeWindow window, Timestamp until, IEnumerable<TimeWindow> busy)
    {
        Timestamp end = busy.Where(taken => taken.Until > window.Until)
            .Select(taken => GridDown(taken.From))
            .Append(GridUp(until))
            .Append(window.From.Plus(RoutingLimits.WindowMax))
            .Min();
        return window with { Until = Later(window.Until, end) };
    }

    /// <summary>The next instant of the grid that is not before the time.</summary>
    internal static Timestamp GridUp(Timestamp time) =>
        GridDown(new Timestamp(time.UnixMs + GridMs - 1));

    private static long GridMs => RoutingLimits.Grid.Ticks / TimeSpan.TicksPerMillisecond;

    private static Timestamp GridDown(Timestamp time) => new(time.UnixMs - (time.UnixMs % GridMs));

    private static TimeWindow WindowOf(Timestamp start, TimeSpan length) =>
        new(GridDown(start.Plus(-RoutingLimits.SlackBefore)), GridUp(start.Plus(length)));

    private static Timestamp? EndOfOverlaps(TimeWindow window, IReadOnlyList<TimeWindow> busy)
    {
        Timestamp? end = null;
        foreach (TimeWindow taken in busy)
        {
            if (taken.Overlaps(window) && (end is null || taken.Until > end.Value))
            {
                end = taken.Until;
            }
        }

        return end;
    }

    private static Timestamp Later(Timestamp left, Timestamp right) => left > right ? left : right;
}
