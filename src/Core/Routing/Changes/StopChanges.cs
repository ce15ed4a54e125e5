using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>What happens to a reservation so that it follows the car.</summary>
public enum StopChange
{
    Keep = 0,
    Extend = 1,
    Move = 2,
    Cancel = 3,
}

/// <summary>What the ledger allows for one reservation at this moment.</summary>
/// <param name="ExtendUntil">The latest end of its window; null if it cannot be extended.</param>
/// <param name="KeptUntil">The time after which the CPO may free it if nobody has come.</param>
/// <param name="MoveFrom">The earliest start of a new window.</param>
/// <param name="IsFree">Whether giving it up costs nothing.</param>
public sealed record ChangeTerms(
    Timestamp? ExtendUntil, Timestamp KeptUntil, Timestamp MoveFrom, bool IsFree);

/// <summary>An EVSE at the stop's location.</summary>
/// <param name="Id">The EVSE.</param>
/// <param name="Charging">How long the car would charge there.</param>
/// <param name="Busy">Its taken windows, including the driver's own.</param>
/// <param name="HasSamePrice">Whether it has the tariff of the reserved EVSE.</param>
public sealed record StopEvse(
    EvseId Id, TimeSpan Charging, IReadOnlyList<TimeWindow> Busy, bool HasSamePrice = true);

/// <summary>A car on its way to a stop.</summary>
/// <param name="Arrival">When it is expected.</param>
/// <param name="Earliest">When it can be there at the earliest.</param>
/// <param name="SlackMin">The time after charging that a window needs to be left alone.</param>
/// <param name="Slack">The time after charging that a changed window gets, if it is free.</param>
/// <param name="WaitMax">The longest wait that the driver accepts.</param>
public sealed record Approach(
    Timestamp Arrival, Timestamp Earliest, TimeSpan SlackMin, TimeSpan Slack, TimeSpan WaitMax);

/// <summary>A reservation after its change, and when the car charges.</summary>
/// <param name="Change">The change.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="Window">The window.</param>
/// <param name="ChargeUntil">When the car has its energy.</param>
/// <param name="IsShort">Whether the window ends before that, or begins after too long a wait.
/// </param>
public sealed record StopChoice(
    StopChange Change, StopEvse Evse, TimeWindow Window, Timestamp ChargeUntil,
    bool IsShort = false);

/// <summary>
/// Decides how one reservation follows a car. It never gives up time in which the car may still
/// charge, unless the new window serves it just as soon. So a change is never worse than none.
/// </summary>
public static class StopChanges
{
    /// <summary>Returns null if the car misses its window, and no other is free in time.</summary>
    /// <param name="own">The reserved EVSE.</param>
    /// <param name="window">The reserved window.</param>
    /// <param name="terms">What the ledger allows.</param>
    /// <param name="car">The car's times.</param>
    /// <param name="offered">The EVSEs that take a new reservation, which can include the own one.
    /// </param>
    public static StopChoice? Choose(
        StopEvse own, TimeWindow window, ChangeTerms terms, Approach car,
        IReadOnlyList<StopEvse> offered)
    {
        // The holder of a reservation may start early while nobody else has the EVSE.
        Timestamp ready = car.Arrival.Plus(RoutingLimits.PlugIn);
        Timestamp start = IsFree(own.Busy, ready, window.From) ? ready : window.From;
        StopChoice kept = new(StopChange.Keep, own, window, start.Plus(own.Charging));
        if (kept.ChargeUntil.Plus(car.SlackMin) <= window.Until)
        {
            return kept;
        }

        // A move must leave no wait, even for a car that is faster than expected.
        Timestamp needed = Latest(car.Earliest, window.From);
        StopChoice[] moves =
            ListMoves(terms, car with { WaitMax = RoutingLimits.MoveWaitMax }, offered);
        StopChoice? prompt = moves.FirstOrDefault(each => each.Evse.Charging <= own.Charging
            && IsFree(each.Evse.Busy, needed, each.Window.From));
        if (prompt is { Evse.HasSamePrice: true } && terms.IsFree && car.Arrival > terms.KeptUntil)
        {
            return prompt;
        }

        Timestamp wanted = SlotFinder.GridUp(kept.ChargeUntil.Plus(car.Slack));
        Timestamp until = Earliest(wanted, terms.ExtendUntil ?? window.Until);
        StopChoice longest = until > window.Until
            ? kept with { Change = StopChange.Extend, Window = window with { Until = until } }
            : kept;
        bool fits = longest.ChargeUntil <= longest.Window.Until;
        bool isTight = longest.ChargeUntil.Plus(RoutingLimits.SlackKept) > longest.Window.Until;

        // The ledger ends an extension at the trip's next window, although the EVSE is free.
        bool isHeldBack = until == terms.ExtendUntil && !own.Busy.Any(each => each.From == until);
        if (fits && !(isTight && isHeldBack))
        {
            return longest;
        }

        if ((prompt ?? FindBehind(kept, moves, needed)) is { } moved)
        {
            return moved;
        }

        if (fits)
        {
            return longest;
        }

        StopChoice? later = moves.FirstOrDefault();
        if (car.Earliest.Plus(RoutingLimits.PlugIn + RoutingLimits.ChargeMin) <= window.Until)
        {
            // A window that ends shortly before another's would leave no time for an ad hoc start.
            return Interrupt(isHeldBack ? kept : longest, start, later);
        }

        bool waitsTooLong = later?.Window.From.Since(ready) > car.WaitMax;
        return waitsTooLong ? later! with { IsShort = true } : later;
    }

    /// <summary>Returns whether another window may serve the car sooner than the chosen one.
    /// </summary>
    internal static bool ServesSooner(TimeWindow other, StopChoice chosen, Approach car)
    {
        Timestamp start = Latest(car.Earliest.Plus(RoutingLimits.PlugIn), other.From);
        return start.Plus(RoutingLimits.ChargeMin) <= other.Until
            && (!IsFree(chosen.Evse.Busy, start, chosen.Window.From)
                || (chosen.IsShort && start.Plus(chosen.Evse.Charging) < chosen.ChargeUntil));
    }

    /// <summary>
    /// Returns whether another window touches the chosen one. A session cannot continue from one
    /// into the other. Without that window, the chosen one can be extended, or started early.
    /// </summary>
    internal static bool IsInTheWay(EvseId evse, TimeWindow other, StopChoice chosen) =>
        evse == chosen.Evse.Id
        && (other.From == chosen.Window.Until || other.Until == chosen.Window.From);

    /// <summary>Ends an extension before the new windows of earlier stops at the same EVSE.
    /// </summary>
    public static ChangeTerms Limit(
        ChangeTerms terms, TimeWindow window, IEnumerable<TimeWindow> earlier) =>
        terms.ExtendUntil is not { } until ? terms : terms with
        {
            ExtendUntil = earlier.Where(each => each.Until > window.Until)
                .Select(each => each.From).Append(until).Min(),
        };

    /// <summary>Lists the first free window at each EVSE, by the end of the charging.</summary>
    public static StopChoice[] ListMoves(
        ChangeTerms terms, Approach car, IReadOnlyList<StopEvse> offered) =>
    [
        .. from evse in offered
           let found = SlotFinder.Find(
               car.Arrival, evse.Charging, terms.MoveFrom, car.WaitMax, evse.Busy,
               car.Slack < RoutingLimits.SlackKept ? car.Slack : RoutingLimits.SlackKept)
           where found is not null
           let slot = found.Value
           orderby slot.ChargeUntil, !evse.HasSamePrice
           select new StopChoice(
               StopChange.Move, evse,
               SlotFinder.Lengthen(slot.Window, slot.ChargeUntil.Plus(car.Slack), evse.Busy),
               slot.ChargeUntil),
    ];

    /// <summary>
    /// The ledger accepts a new window only behind the old one, which it then frees. So the car can
    /// start early.
    /// </summary>
    private static StopChoice? FindBehind(StopChoice kept, StopChoice[] moves, Timestamp needed) =>
        moves.FirstOrDefault(each => each.Evse.Id == kept.Evse.Id) is { } behind
        && IsFree(kept.Evse.Busy.Where(taken => taken != kept.Window), needed, behind.Window.From)
            ? behind with { ChargeUntil = kept.ChargeUntil }
            : null;

    /// <summary>The car takes the rest of its energy once an EVSE is free again.</summary>
    private static StopChoice Interrupt(StopChoice held, Timestamp start, StopChoice? later)
    {
        TimeSpan charged = Latest(start, held.Window.Until).Since(start);
        Timestamp end = Latest(later?.ChargeUntil.Plus(-charged) ?? default, held.ChargeUntil);
        return held with { ChargeUntil = end, IsShort = true };
    }

    private static bool IsFree(IEnumerable<TimeWindow> busy, Timestamp from, Timestamp until) =>
        until <= from || !busy.Any(new TimeWindow(from, until).Overlaps);

    private static Timestamp Latest(Timestamp left, Timestamp right) => left > right ? left : right;

    private static Timestamp Earliest(Timestamp left, Timestamp right) =>
        left < right ? left : right;
}
