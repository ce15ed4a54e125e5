namespace Tomada.Ocpp;

/// <summary>A message of a transaction, as its clock needs it.</summary>
/// <param name="Said">Its timestamp, by the charging station's clock.</param>
/// <param name="Now">When it arrived.</param>
/// <param name="ConnectedAt">Since when messages can have arrived without waiting in a queue.
/// </param>
/// <param name="EnergyTime">The least time in which its new energy can have flowed. It is negative
/// if its register is below an earlier one.</param>
internal sealed record ClockInput(
    DateTimeOffset? Said, DateTimeOffset Now, DateTimeOffset ConnectedAt,
    TimeSpan EnergyTime = default);

/// <summary>When a message of a transaction happened.</summary>
/// <param name="Clock">The clock after it.</param>
/// <param name="At">By the gateway's clock.</param>
internal sealed record ClockStep(TransactionClock Clock, DateTimeOffset At)
{
    /// <summary>How far the start and all earlier messages move.</summary>
    public TimeSpan Shift { get; init; }

    /// <summary>Whether it is unknown how much time has passed since the last message.</summary>
    public bool IsUncertain { get; init; }

    /// <summary>How much too early the previous message was placed.</summary>
    public TimeSpan Gap { get; init; }
}

/// <summary>
/// Converts the timestamps of one transaction with the offset of its start, so that a wrong clock
/// does not change its length. It is immutable and does no IO. See docs/reference/ocpp.md.
/// </summary>
/// <param name="Behind">What is added to a timestamp.</param>
/// <param name="LastAt">The time of the newest message.</param>
/// <param name="LiveAt">When a message last arrived as it happened, if its offset still holds.
/// </param>
/// <param name="Lag">How late the newest messages arrived.</param>
/// <param name="LagSince">Since when they have arrived that late.</param>
/// <param name="IsGuess">Whether only the transaction's length is known, and not its start.</param>
/// <param name="HasJumped">Whether the station's clock was changed after the start.</param>
internal sealed record TransactionClock(
    TimeSpan Behind, DateTimeOffset LastAt, DateTimeOffset? LiveAt, TimeSpan Lag,
    DateTimeOffset LagSince, bool IsGuess = false, bool HasJumped = false)
{
    // No session lasts this long, so such a step is to or from a clock that was never set.
    private static readonly TimeSpan s_resetMin = TimeSpan.FromDays(366);

    public static TransactionClock Start(
        DateTimeOffset at, DateTimeOffset? said, DateTimeOffset now, bool isGuess = false) => new(
        at - (said ?? at), at, IsSame(now - at) && !isGuess ? now : null, now - at, now, isGuess);

    /// <summary>Returns whether two times that differ by this much mean the same moment.</summary>
    public static bool IsSame(TimeSpan difference) =>
        difference.Duration() <= OcppLimits.ClockSlack;

    public static bool IsReset(TimeSpan difference) => difference.Duration() > s_resetMin;

    /// <summary>Converts a timestamp without learning from it.</summary>
    public DateTimeOffset TimeOf(DateTimeOffset? said, DateTimeOffset now) =>
        // A guessed start still moves back, so a later time can lie in the future until then.
        said + Behind is { } at && (IsGuess || at < now - OcppLimits.ClockSlack) ? at : now;

    /// <summary>Converts the timestamp of the next message.</summary>
    /// <param name="input">The message.</param>
    /// <param name="mayShift">Whether the start can still be moved.</param>
    public ClockStep Next(ClockInput input, bool mayShift)
    {
        DateTimeOffset now = input.Now;
        if (input.Said is not { } said)
        {
            return new(this with { LastAt = now }, now);
        }

        // A queue is sent faster than it filled. Messages that keep a steady lag happen now.
        TimeSpan lag = now - (said + Behind);
        bool isSteady = IsSame(lag - Lag) && LagSince >= input.ConnectedAt;
        bool isPaced = isSteady && now - LagSince > OcppLimits.ClockPaceMin;
        TransactionClock clock = isSteady ? this : this with { Lag = lag, LagSince = now };
        if (IsSame(lag) && (IsGuess || now - lag >= input.ConnectedAt))
        {
            return IsGuess && !isPaced
                ? new(clock with { LastAt = now }, now)
                : new(clock with { LastAt = now, LiveAt = now, IsGuess = false }, now);
        }

        if (isPaced && lag > TimeSpan.Zero)
        {
            // If earlier messages would move into the future, the clock was set back after them.
            return mayShift && LastAt + lag <= now + OcppLimits.ClockSlack
                ? new(Start(now, said, now) with { HasJumped = HasJumped }, now) { Shift = lag }
                : Live(said, now, lag) with
                {
                    IsUncertain = !(LiveAt >= input.ConnectedAt),
                    Gap = lag,
                };
        }

        // What the previous message was ahead is no new jump.
        TimeSpan gain = Lag < TimeSpan.Zero ? Lag - lag : -lag;
        return clock.Explain(input, said, lag, gain, mayShift);
    }

    /// <summary>Decides whether a message was delayed, or the clock is not what it was.</summary>
    private ClockStep Explain(
        ClockInput input, DateTimeOffset said, TimeSpan lag, TimeSpan gain, bool mayShift)
    {
        DateTimeOffset now = input.Now;
        DateTimeOffset at = now - lag;
        bool wasLive = LiveAt >= input.ConnectedAt;
        bool isRight = IsSame(now - said);
        bool isReset = IsReset(at - LastAt);
        bool isBefore = at < LastAt - OcppLimits.ClockSlack;
        bool isAhead = at > now && input.EnergyTime >= TimeSpan.Zero;
        bool wasTrusted = Behind.Duration() <= OcppLimits.LiveFor;
        if (isAhead && !isReset && mayShift
            && (IsGuess || (wasTrusted && -lag > OcppLimits.ClockOffMax)))
        {
            TransactionClock moved = Start(now, said, now, isGuess: true);
            return new(moved with { HasJumped = HasJumped }, now) { Shift = lag };
        }

        if (IsSame(lag))
        {
            // It waited for the connection, but only for a moment.
            return Delayed(at, now);
        }

        bool hasJumped = isReset || isAhead || (isBefore && input.EnergyTime > TimeSpan.Zero);
        if ((hasJumped && wasLive) || (isRight && (hasJumped || wasLive || isBefore)))
        {
            return Live(said, now, lag);
        }

        if (!hasJumped || (isAhead && gain <= OcppLimits.ClockOffMax))
        {
            return Delayed(at, now);
        }

        // The clock was changed during an outage. Unless it was set right, the earliest time
        // counts, because that never makes the session longer than it was.
        bool isSet = said >= LastAt && said <= now;
        at = isSet ? said : LastAt + (input.EnergyTime.Ticks > 0 ? input.EnergyTime : default);
        at = at < now ? at : now;
        TransactionClock clock = Start(at, said, now, IsGuess);
        return new(clock with { LiveAt = null, HasJumped = true }, at) { IsUncertain = isSet };
    }

    private ClockStep Delayed(DateTimeOffset at, DateTimeOffset now)
    {
        at = at < now ? at : now;
        return new(this with { LastAt = at > LastAt ? at : LastAt }, at);
    }

    /// <summary>A clock that gains a little still puts the readings in the right order.</summary>
    private ClockStep Live(DateTimeOffset said, DateTimeOffset now, TimeSpan lag) => new(
        Start(now, said, now) with
        {
            HasJumped = HasJumped || lag > TimeSpan.Zero || -lag > OcppLimits.LiveFor,
        },
        now);
}
