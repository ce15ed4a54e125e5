using Tomada.Node.Common;

namespace Tomada.Node.Chain;

/// <summary>
/// Delays the pruning of what may be the network's last full log, and warns meanwhile. It does not
/// prevent it, because a follower or an audit mirror may have a copy.
/// </summary>
/// <param name="hasOtherCopy">Returns whether another member keeps all blocks.</param>
/// <param name="clock">The node's clock.</param>
internal sealed class LastCopyHold(Func<bool> hasOtherCopy, TimeProvider clock)
{
    private const long Never = long.MinValue;
    private long _untilMs = Never;

    private long RemainingMs =>
        Interlocked.Read(ref _untilMs) is var untilMs and not Never && !hasOtherCopy()
            ? untilMs - clock.MonotonicMs()
            : 0;

    /// <summary>Returns whether block 1 must stay for now. The first call starts the delay.
    /// </summary>
    public bool Holds()
    {
        if (hasOtherCopy())
        {
            return false;
        }

        long delayMs = (long)NodeLimits.LastCopyDelay.TotalMilliseconds;
        Interlocked.CompareExchange(ref _untilMs, clock.MonotonicMs() + delayMs, Never);
        return RemainingMs > 0;
    }

    public IEnumerable<HealthFinding> Check()
    {
        if (RemainingMs is > 0 and var ms)
        {
            yield return new(
                HealthCodes.LastFullLog,
                "",
                $"This node will prune its oldest blocks within {(ms / 3_600_000) + 1} h, and no "
                + "other member reports that it keeps them. An audit needs the whole log. Remove "
                + "keepBlocksFor, or make sure that a follower or an audit mirror has a copy.");
        }
    }
}
