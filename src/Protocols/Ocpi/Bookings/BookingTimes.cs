using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>Converts between OCPI's wall times and the ledger's clock and grid.</summary>
internal static class BookingTimes
{
    private const long SecondMs = 1_000;

    public static Timestamp Floor(Timestamp time, long stepMs) =>
        new(time.UnixMs / stepMs * stepMs);

    public static Timestamp Ceiling(Timestamp time, long stepMs) =>
        Floor(new Timestamp(time.UnixMs + stepMs - 1), stepMs);

    public static Timestamp Earlier(Timestamp one, Timestamp other) => one < other ? one : other;

    public static Timestamp Later(Timestamp one, Timestamp other) => one > other ? one : other;

    /// <summary>Converts a wall time. One before the ledger's first time becomes 0.</summary>
    public static Timestamp ToLedger(LedgerState state, DateTimeOffset wall) =>
        Later(state.Clock.ToLedger(new Timestamp(wall.ToUnixTimeMilliseconds())), new Timestamp(0));

    /// <summary>Returns the earliest start that the ledger accepts for a new trip.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="now">The ledger time.</param>
    /// <param name="legs">Only a trip of one leg can use the grid step that has begun.</param>
    public static Timestamp EarliestStart(LedgerState state, Timestamp now, int legs)
    {
        Timestamp decidedAt = now.Plus(BookingLimits.StartMargin * state.Clock.Factor);
        return legs == 1
            ? Floor(decidedAt, state.Rules.GridMs)
            : Ceiling(decidedAt, state.Rules.GridMs);
    }

    public static string Write(LedgerState state, Timestamp time) =>
        OcpiJson.Time(state.Clock.ToWall(time).ToDateTimeOffset());

    /// <summary>
    /// Writes a window as a Timeslot. The seconds are rounded inward, so that the period does not
    /// grow by a grid step when a backend sends it back to a network with a fast clock.
    /// </summary>
    public static JsonObject Write(LedgerState state, TimeWindow window)
    {
        Timestamp from = state.Clock.ToWall(window.From);
        if (state.Clock.ToLedger(from) < window.From)
        {
            from = new Timestamp(from.UnixMs + 1);
        }

        return new JsonObject
        {
            ["start_date_time"] = OcpiJson.Time(Ceiling(from, SecondMs).ToDateTimeOffset()),
            ["end_date_time"] = Write(state, window.Until),
        };
    }

    /// <summary>Converts a ledger duration to minutes of wall time.</summary>
    public static decimal ToMinutes(LedgerState state, long ms) =>
        Math.Round(ms / 60_000m / state.Clock.Factor, 4);
}
