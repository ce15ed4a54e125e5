using System.Collections.Immutable;
using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>
/// Passes a transaction's messages to its <see cref="TransactionClock"/>, and its statuses to its
/// <see cref="PowerHistory"/>. The caller saves the results.
/// </summary>
internal sealed class TransactionTime(
    ChargerParts parts, ChargerClock clock, ConnectorHandler connectors)
{
    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    /// <summary>Determines when a message happened.</summary>
    /// <param name="before">Its transaction.</param>
    /// <param name="said">Its timestamp.</param>
    /// <param name="energyTime">See <see cref="ClockInput.EnergyTime"/>.</param>
    /// <param name="isQueued">Whether it is known to have waited in a queue.</param>
    public (OcppTransaction After, DateTimeOffset At) Step(
        OcppTransaction before, DateTimeOffset? said, TimeSpan energyTime, bool isQueued)
    {
        DateTimeOffset now = Now;
        TransactionClock old = ClockOf(before);
        ClockStep step = old.Next(
            new(said, now, isQueued ? now.AddTicks(1) : parts.Contact.ConnectedAt, energyTime),
            mayShift: before is { IsLate: true, IsOpen: true, Secret: null });
        OcppTransaction after = before.Shifted(step.Shift) with { Clock = step.Clock };
        if (step.Shift != TimeSpan.Zero)
        {
            after = WithPlacedStatuses(after, old, step.Shift);
        }

        if (step.IsUncertain)
        {
            after = after with { UncertainUntil = step.At };
        }

        if (step.Gap > TimeSpan.Zero)
        {
            // The gap belongs to an earlier interval, which may have had another price.
            after = after.With(old.LastAt, OfferSource.Clock, PowerOffer.Withheld)
                .With(old.LastAt + step.Gap, OfferSource.Clock, PowerOffer.Offered);
        }

        if (step.Clock.LiveAt == now && !isQueued)
        {
            clock.Compare(said);
        }

        // A status that came after the clock's jump was put at the wrong time.
        bool hasJumped = step.Clock.Behind != old.Behind && step.Shift == TimeSpan.Zero;
        return (hasJumped ? WithStatuses(after, before.HeardAt, old) : after, step.At);
    }

    /// <summary>Returns a sample of a message, as the meter needs it, and its time.</summary>
    /// <param name="stepped">The transaction after <see cref="Step"/>.</param>
    /// <param name="sample">The sample.</param>
    /// <param name="said">The timestamp of the message.</param>
    /// <param name="at">The time of the message.</param>
    public static (MeterSample Sample, DateTimeOffset At) Place(
        OcppTransaction stepped, MeterSample sample, DateTimeOffset? said, DateTimeOffset at)
    {
        TimeSpan age = said - sample.At is { Ticks: > 0 } older && !TransactionClock.IsReset(older)
            ? older
            : TimeSpan.Zero;

        // A reading at the very start replaces the base value, and its energy would be lost.
        // A later reading has an earlier timestamp if the clock was set back.
        bool isLater =
            (said - stepped.Meter?.StationStartedAt)?.Duration() > MeterLimits.SameMoment;
        at = isLater && at == stepped.StartedAt ? at.AddMilliseconds(1) : at;
        if (stepped.Clock is not { HasJumped: true })
        {
            return (sample, at - age);
        }

        // A stop can repeat old readings. The meter places them by the clock of the start.
        bool isOld = age > TimeSpan.Zero && at - age <= (stepped.Latest?.At ?? stepped.StartedAt);
        return isOld
            ? (sample, stepped.StartedAt - OcppLimits.LiveFor)
            : (sample with { At = null }, at - age);
    }

    /// <summary>
    /// Applies the statuses that have arrived since a time, except those that were on time by the
    /// clock before a jump.
    /// </summary>
    public OcppTransaction WithStatuses(
        OcppTransaction open, DateTimeOffset since, TransactionClock? before = null) => connectors
        .Recent.Where(each => each.HeardAt >= since
            && !(each.HeardAt - (each.Report.At + before?.Behind) is { } lag
                && TransactionClock.IsSame(lag)))
        .Aggregate(open, (after, each) => WithStatus(after, each.Report, each.HeardAt));

    /// <summary>Applies a status that has just arrived.</summary>
    public OcppTransaction WithNewStatus(OcppTransaction open, StatusReport status)
    {
        open = WithPresent(open, status.At, Now);
        DateTimeOffset at = ClockOf(open).TimeOf(status.At, Now);
        OfferChange? last =
            open.Power?.Changes.LastOrDefault(x => x.Source == OfferSource.Connector);

        // It was not queued, so the clock was set back, and the previous state has ended unseen.
        bool isSetBack = status.Connector == open.Connector && !open.IsLate
            && at >= parts.Contact.ConnectedAt && at < last?.At - OcppLimits.ClockSlack;
        return isSetBack
            ? open.With(last!.At + MeterLimits.SameMoment, last.Source, PowerOffer.Withheld)
            : WithStatus(open, status, Now);
    }

    private static OcppTransaction WithStatus(
        OcppTransaction open, StatusReport status, DateTimeOffset heardAt)
    {
        DateTimeOffset at = ClockOf(open).TimeOf(status.At, heardAt);
        PowerOffer offer = PowerHistory.Of(status.State);
        if (status.Connector == 0)
        {
            // Available is the normal status of a whole station.
            return at < open.StartedAt ? open : open.With(
                at, OfferSource.Station, status.State == ConnectorState.Faulted ? offer : default);
        }

        bool isOwn = status.Connector == open.Connector
            && (status.ConnectorId ?? open.ConnectorId) == (open.ConnectorId ?? status.ConnectorId);

        // Some stations report the charging state just before the start. Any other status
        // before the start shows that such a state belonged to the previous session.
        bool isSuspended = status.State is ConnectorState.Charging or ConnectorState.SuspendedEV
            or ConnectorState.SuspendedEVSE;
        offer = at > open.StartedAt || isSuspended ? offer : PowerOffer.Offered;
        if (!isOwn || open.StartedAt - at >= OcppLimits.LiveFor)
        {
            return open;
        }

        open = isSuspended && !open.HasState ? open with { HasState = true } : open;
        return open.With(at, OfferSource.Connector, offer);
    }

    /// <summary>
    /// Places the statuses again that must not move with the start. One that would move past its
    /// arrival belongs to an earlier session. One that was dated in the future has only the time
    /// of its arrival so far.
    /// </summary>
    private OcppTransaction WithPlacedStatuses(
        OcppTransaction shifted, TransactionClock old, TimeSpan shift)
    {
        TransactionClock now = ClockOf(shifted);
        HashSet<DateTimeOffset> wrong =
        [
            .. from each in connectors.Recent
               let at = old.TimeOf(each.Report.At, each.HeardAt) + shift
               where !TransactionClock.IsSame(at - now.TimeOf(each.Report.At, each.HeardAt))
               select at,
        ];
        if (wrong.Count == 0 || shifted.Power is not { } power)
        {
            return shifted;
        }

        // A status of this session was not recorded if it repeated one of those.
        return WithStatuses(
            shifted with { Power = power.WithoutStatusesAt(wrong) },
            now.IsGuess ? clock.BootedAt : DateTimeOffset.MinValue);
    }

    /// <summary>No status comes from the future, so a new one can move a guessed start back.
    /// </summary>
    private static OcppTransaction WithPresent(
        OcppTransaction open, DateTimeOffset? said, DateTimeOffset heardAt)
    {
        if (open is not { IsLate: true, Secret: null, Clock: { IsGuess: true } guess }
            || !ChargerClock.WasNeverSet(said)
            || said + guess.Behind - heardAt is not { Ticks: > 0 } ahead
            || TransactionClock.IsReset(ahead))
        {
            return open;
        }

        return open.Shifted(-ahead) with
        {
            Clock = guess with { Behind = guess.Behind - ahead, LastAt = guess.LastAt - ahead },
        };
    }

    /// <summary>Applies the gateway's own power limit, whatever status the station shows for it.
    /// </summary>
    public OcppTransaction WithLimit(OcppTransaction open) => open.With(
        Now, OfferSource.PowerLimit,
        parts.HasNoPower && !open.IsHalted ? PowerOffer.Withheld : PowerOffer.Offered);

    /// <summary>Returns whether the use of the time up to a reading is left to a later one.
    /// </summary>
    public bool IsUndecided(OcppTransaction open, LateReading to, int? powerW)
    {
        LateReading from = open.Latest ?? new LateReading(open.StartedAt, 0);
        (TimeSpan length, long wh) = (to.At - from.At, to.FlowedWh - from.FlowedWh);
        PowerHistory power = open.Power ?? PowerHistory.Empty;

        // A second reading of the same moment must not start or end parking.
        if (length <= MeterLimits.SameMoment)
        {
            return wh == 0 || (from.Time == TimeUse.Parking && wh < OcppLimits.ParkedDrawWh);
        }

        // The status that follows a short gap shows whether parking has continued.
        if (IsUnseen(open, from.At))
        {
            return power.OfferAt(to.At, OfferSource.Connector) == PowerOffer.Declined
                && wh < OcppLimits.ParkedDrawWh && from.At >= parts.Contact.SteadySince
                && parts.Contact.MayBeReplaying(OcppLimits.ShortGapMax)
                && connectors.FreshStatusOf(open) is null;
        }

        // A coarse meter stands still between its steps.
        return open is { HasState: true, IsLate: false }
            && power.OfferDuring(from.At, to.At) == PowerOffer.Offered
            && wh == 0 && powerW is null && length < OcppLimits.MeterStepMax;
    }

    /// <summary>Divides the time from the newest reading to another one by its use.</summary>
    public ImmutableArray<LateReading> Split(
        OcppTransaction open, LateReading to, bool isFault, long stepWh)
    {
        LateReading from = open.Latest ?? new LateReading(open.StartedAt, 0);
        to = to.At > from.At ? to : to with { At = from.At };

        // The power failed in the last interval before a boot, or in a gap of the stored readings.
        bool isCut = open.Meter?.Reboots.Any(boot => boot > from.At
            && (to.At > boot - OcppLimits.LiveFor || to.At - from.At > MeterLimits.UnmeteredMax))
            ?? false;

        PowerOffer least = IsUnseen(open, from.At) ? PowerOffer.Unsure : PowerOffer.Offered;
        bool isWatched = least == PowerOffer.Offered && parts.Contact.SteadySince <= from.At;
        bool isUncertain = isFault || (isCut && !isWatched) || open.UncertainUntil > from.At;
        MeterSettings meter = open.Meter?.Settings ?? new(open.Connector, int.MaxValue);
        ImmutableArray<LateReading> readings = (open.Power ?? PowerHistory.Empty).Split(
            from, to,
            isUncertain ? PowerOffer.Withheld : least,
            (long)meter.PowerMaxW * meter.ClockFactor,
            open.HasState,
            connectors.Recent
                .Where(each => each.HeardAt >= parts.Contact.ConnectedAt
                    && each.Report.Connector == open.Connector
                    && each.Report.State == ConnectorState.SuspendedEV)
                .Min(each => (DateTimeOffset?)ClockOf(open).TimeOf(each.Report.At, each.HeardAt)),
            stepWh);

        // A boot after a short gap may have interrupted charging, but a parked car has stayed.
        return isCut
            ? [.. readings.Select(each => each with { Time = each.Time ?? TimeUse.Unbilled })]
            : readings;
    }

    /// <summary>Adds the time up to a reading if a missing status may have hidden parking.
    /// </summary>
    public OcppTransaction WithUnseenTime(OcppTransaction open, LateReading to)
    {
        DateTimeOffset from = open.Latest?.At ?? open.StartedAt;
        bool lacksEvent =
            open.Power?.OfferAt(from, OfferSource.ChargingState) == PowerOffer.Unsure;
        return to.Time == TimeUse.Unbilled && (lacksEvent || IsUnseen(open, from))
            ? open with { UnseenTime = open.UnseenTime + (to.At - from) }
            : open;
    }

    /// <summary>Returns whether the station has booted since a transaction's newest reading.
    /// </summary>
    public bool HasBootedSince(OcppTransaction open) =>
        (open.Meter?.Reboots ?? []).Append(clock.BootedAt).Max()
            >= (open.Latest?.At ?? open.StartedAt) - OcppLimits.ClockSlack;

    /// <summary>OCPP 1.6 does not require a station to store its statuses while it is offline.
    /// </summary>
    private bool IsUnseen(OcppTransaction open, DateTimeOffset from) => open.Name is null
        && from + OcppLimits.ClockSlack
            < (connectors.FreshStatusOf(open)?.WatchedSince ?? parts.Contact.ConnectedAt);

    private static TransactionClock ClockOf(OcppTransaction transaction) => transaction.Clock
        ?? TransactionClock.Start(
            transaction.StartedAt, transaction.Meter?.StationStartedAt, transaction.HeardAt);
}
