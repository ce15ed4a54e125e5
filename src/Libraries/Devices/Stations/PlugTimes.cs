using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>Times that are said at a plug, within what can be.</summary>
internal static class PlugTimes
{
    public static Timestamp Within(Timestamp at, Timestamp low, Timestamp high) =>
        at > high ? high : at < low ? low : at;

    /// <summary>Returns a line's time, within bounds. A line without one has the upper bound.
    /// </summary>
    public static Timestamp Of(CableLine line, Timestamp low, Timestamp high) =>
        Within(line.AtMs is { } ms ? new Timestamp(ms) : high, low, high);

    public static Timestamp Later(Timestamp one, Timestamp other) => one > other ? one : other;

    /// <summary>Returns the earlier of two deadlines. Null is no deadline.</summary>
    public static Timestamp? Earlier(Timestamp? one, Timestamp? other) =>
        one is null || other < one ? other : one;

    /// <summary>Whether a start follows an event, allowing for the error of the charger's clock.
    /// </summary>
    public static bool Follows(Timestamp start, Timestamp before, LedgerClock clock) =>
        start >= before.Plus(-ClientLimits.StartEarlyMax * clock.Factor);

    /// <summary>
    /// When a plug came: not in the future, not longer ago than it may say, and not before the
    /// socket was free.
    /// </summary>
    public static Timestamp Came(
        CableLine said, LedgerClock clock, TimeSpan lateMax, Timestamp freeFrom)
    {
        Timestamp now = clock.Now;
        Timestamp earliest = now.Plus(-lateMax * clock.Factor);

        // An end that is further ahead than the ledger takes was written by a wrong clock: it is
        // not on the ledger, and nobody waits for it.
        Timestamp latest = now.Plus(
            TimeSpan.FromMilliseconds(LedgerLimits.DeviceAheadMsMax * clock.Factor));
        bool binds = freeFrom > earliest && freeFrom <= latest;
        Timestamp at = said.AtMs is { } ms ? new Timestamp(ms) : now;
        return Within(at, binds ? freeFrom : earliest, now);
    }
}
