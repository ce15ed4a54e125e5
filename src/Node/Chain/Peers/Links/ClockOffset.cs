using Tomada.Node.Common;

namespace Tomada.Node.Peers.Links;

/// <summary>
/// How far a peer's wall clock is ahead of this node's. The network delay is unknown, so only
/// bounds are known. A delayed heartbeat widens its bounds and never looks like a wrong clock.
/// </summary>
internal sealed record ClockOffset(long LeastMs, long MostMs)
{
    /// <summary>The offset if it certainly exceeds the limit; otherwise zero.</summary>
    public TimeSpan Skew =>
        Math.Max(LeastMs, -MostMs) > HealthLimits.ClockSkewMax.TotalMilliseconds
            ? TimeSpan.FromMilliseconds((LeastMs + MostMs) / 2, 0)
            : TimeSpan.Zero;

    /// <summary>Adds a measurement. If it contradicts these bounds, a clock has changed.</summary>
    public ClockOffset With(ClockOffset latest) =>
        latest.LeastMs > MostMs || latest.MostMs < LeastMs
            ? latest
            : new(Math.Max(LeastMs, latest.LeastMs), Math.Min(MostMs, latest.MostMs));
}
