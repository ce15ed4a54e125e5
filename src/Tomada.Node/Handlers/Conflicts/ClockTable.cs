using System.Collections.Immutable;
using System.Globalization;

namespace Tomada.Node.Handlers.Conflicts;

/// <summary>A row of the table; the first that holds counts.</summary>
/// <param name="Name">The case.</param>
/// <param name="When">When it is so.</param>
/// <param name="Does">What is done, for readers.</param>
/// <param name="TellsTime">Whether the station is told dn/node again.</param>
/// <param name="Holds">Whether the row is about a clock so far ahead; behind is negative.</param>
internal sealed record ClockRow(
    string Name, string When, string Does, bool TellsTime, Func<TimeSpan, bool> Holds);

/// <summary>
/// A station's clock against the node's. Nobody rewrites what a station signed: it is taken, it
/// waits, or the rules refuse it.
/// </summary>
internal static class ClockTable
{
    private static readonly string s_bound = string.Create(
        CultureInfo.InvariantCulture, $"{HandlerLimits.StationAhead.TotalSeconds:0} s");

    private static readonly string s_pause = string.Create(
        CultureInfo.InvariantCulture, $"{HandlerLimits.TimeToldPause.TotalMinutes:0} min");

    public static ImmutableArray<ClockRow> Rows { get; } =
    [
        new(
            "the clock is ahead", $"more than {s_bound} ahead",
            $"The node sends `dn/node` again, at most every {s_pause}. It holds signed messages "
                + "until the ledger clock reaches their time, because the rules reject future "
                + "times (OUT_OF_RULES).",
            true, ahead => ahead > HandlerLimits.StationAhead),
        new(
            "the clock is behind",
            $"more than {s_bound} behind, measured on heartbeats because they are never queued",
            $"The node sends `dn/node` again, at most every {s_pause}. The rules reject a start "
                + "before the window (OUT_OF_RULES) and a step before the previous one "
                + "(NOT_MONOTONIC).",
            true, ahead => ahead < -HandlerLimits.StationAhead),
        new(
            "the clock is correct", "otherwise", "None.", false, _ => true),
    ];

    /// <summary>The row that the clock is in.</summary>
    public static ClockRow Decide(TimeSpan ahead) => Rows.First(row => row.Holds(ahead));
}
