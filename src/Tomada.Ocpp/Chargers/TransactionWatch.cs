using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>
/// Applies the timeouts of transactions, and follows a car from the end of its transaction until
/// the connector is free. The caller holds the gate of <see cref="TransactionFlow"/>.
/// </summary>
internal sealed class TransactionWatch(
    ChargerParts parts, ChargerClock clock, ConnectorHandler connectors, TransactionStore store,
    TransactionFlow flow)
{
    private DateTimeOffset? _rebootedAt;

    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    private ChargerContact Contact => parts.Contact;

    public void Rebooted()
    {
        _rebootedAt = Now;
        foreach (OcppTransaction each in store.Active.Where(each => each.IsOpen))
        {
            store.Save(flow.Energy.Rebooted(each));
        }

        // Nobody knows what happened at the connector while the power was off.
        foreach (OcppTransaction each in store.Active.Where(each => each.MayBeParked))
        {
            flow.Leave(each, each.ParkedUntil);
        }
    }

    /// <summary>Checks every unfinished transaction.</summary>
    public void Look()
    {
        LookAtParking();
        foreach (OcppTransaction each in store.Active.Where(each =>
            each.AwaitsSignedEnd && Now - each.HeardAt > OcppLimits.SignedEndMax))
        {
            flow.Follow(each with { AwaitsSignedEnd = false });
        }

        if (!parts.IsConnected)
        {
            return;
        }

        foreach (OcppTransaction each in store.Active.Where(each => each.IsOpen))
        {
            LookAt(each);
        }
    }

    /// <summary>Checks the connectors at which a transaction has ended.</summary>
    public void LookAtParking()
    {
        foreach (OcppTransaction each in store.Active.Where(each => each.MayBeParked))
        {
            LookAtParking(each, each.End!);
        }
    }

    private void LookAt(OcppTransaction open)
    {
        ConnectorStatusAt? status = StatusOf(open);
        if (WhyLost(open, status) is { } why)
        {
            flow.Abandon(open, open.HeardAt < _rebootedAt ? _rebootedAt.Value : Now, why);
            return;
        }

        if (open.IsLate)
        {
            if (IsQuietSince(open.HeardAt, parts.Patience.QuietMax))
            {
                flow.TakeUp(open);
            }

            return;
        }

        if (open.IsHalted)
        {
            return;
        }

        if (flow.Orders.IsOverdue(open.Number))
        {
            connectors.DoesNotStop(open.Connector);
        }

        if (open is { Name: null, Latest.Time: not TimeUse.Unbilled }
            && flow.PlugOf(open.Number) is { PowerW: 0 })
        {
            // Parking is being billed, and a lost status could hide that it should not be.
            flow.Orders.AskForStatusIfDue(open.Connector, status?.HeardAt ?? open.StartedAt);
        }

        flow.Orders.RepeatStop(open);
        flow.Orders.AskIfDue(open, PlanDueAt(open));
    }

    /// <summary>Returns the evidence that a transaction is over without a stop, if any.</summary>
    private string? WhyLost(OcppTransaction open, ConnectorStatusAt? status)
    {
        bool isQuiet = IsQuietSince(open.HeardAt, parts.Patience.QuietMax);
        if (open.IsLate && isQuiet
            && store.All.Any(each => !each.IsUnbilledEnergy
                && each.Evse == open.Evse && each.StartedAt > open.StartedAt))
        {
            return "another transaction started at its EVSE";
        }

        if (open.HeardAt < _rebootedAt && IsQuietSince(_rebootedAt.Value, parts.Patience.QuietMax)
            && !(status is { IsCharging: true } && status.HeardAt > _rebootedAt))
        {
            return "the charging station restarted and did not continue it";
        }

        if (isQuiet && status is { State: ConnectorState.Available }
            && status.HeardAt > open.HeardAt
            && IsQuietSince(status.HeardAt, parts.Patience.QuietMax))
        {
            return "its connector is free";
        }

        return !open.IsHalted && flow.Orders.IsOverdue(open.Number)
            && IsQuietSince(open.HeardAt, parts.Patience.LastWordMax)
            && status is not { IsCharging: true }
            ? "the charging station reported no stop after the request to stop"
            : null;
    }

    private bool IsQuietSince(DateTimeOffset at, TimeSpan limit) => Contact.OnlineSince(at) > limit;

    /// <summary>Returns the earliest time at which the planned energy can be reached.</summary>
    private DateTimeOffset? PlanDueAt(OcppTransaction open)
    {
        if (flow.PlugOf(open.Number) is not { PlannedWh: { } plannedWh, PowerW: not 0 }
            || parts.EvseAt(open.Connector) is not { } evse)
        {
            return null;
        }

        long leftWh = plannedWh - (open.Latest?.FlowedWh ?? 0);
        double hours = (double)leftWh / evse.PowerMaxW / parts.Clock.Factor;
        return leftWh >= 0 && hours < parts.Patience.ReadingAsked.TotalHours
            ? open.HeardAt.AddHours(hours)
            : null;
    }

    /// <summary>Parking is billed only for the time in which the car was certainly there.</summary>
    private void LookAtParking(OcppTransaction ended, TransactionEnd end)
    {
        DateTimeOffset? known = ended.ParkedUntil;
        ConnectorStatusAt? status = StatusOf(ended);
        bool? isThere = status?.HeardAt >= Contact.ConnectedAt ? IsCarThere(ended, status) : null;
        if (isThere == false)
        {
            // The next driver's attempt and the response to a request do not show when the car
            // left. Neither does a past timestamp, because the clock may have been set back.
            bool isExact = !status!.IsOccupied && (clock.IsLate(status.Since)
                ? status.Since < known
                : known >= Contact.ConnectedAt && !flow.Orders.WasAsked(status));
            flow.Leave(ended, known is not null && isExact ? status.Since : known);
        }
        else if (Now - known > OcppLimits.ParkingSilenceMax
            || known - end.At > OcppLimits.ParkingMax)
        {
            flow.Leave(ended, known);
        }
        else if (isThere == true)
        {
            // Some stations report a free connector only on request, so a heartbeat proves nothing.
            DateTimeOffset seen = status!.HeardAt > ended.HeardAt ? status.HeardAt : ended.HeardAt;
            flow.Park(ended, seen);
            flow.Orders.AskForStatusIfDue(ended.Connector, seen);
        }
        else if (known is null
            ? Now - ended.HeardAt > parts.Patience.ParkingStatusMax
            : IsQuietSince(known.Value, parts.Patience.QuietMax))
        {
            flow.Leave(ended, known);
        }
    }

    /// <summary>Returns null if a status may be left over from before the stop.</summary>
    private bool? IsCarThere(OcppTransaction ended, ConnectorStatusAt status)
    {
        if (!status.IsOccupied)
        {
            return false;
        }

        if (status.State == ConnectorState.Finishing)
        {
            return true;
        }

        if (status.HeardAt < ended.HeardAt && ended.ParkedUntil is null)
        {
            return null;
        }

        // In OCPP 1.6, Preparing begins the next attempt. In 2.0.1, it stands for Occupied, which
        // a connected station reports by itself only for the next car.
        bool isUnasked = status.HeardAt > ended.ParkedUntil
            && status.HeardAt - ended.HeardAt > OcppLimits.QuietCallMax
            && status.HeardAt - Contact.ConnectedAt > OcppLimits.QuietCallMax
            && !flow.Orders.WasAsked(status);
        return status.State != ConnectorState.Preparing || (ended.Name is not null && !isUnasked);
    }

    private ConnectorStatusAt? StatusOf(OcppTransaction transaction) =>
        connectors.StatusOf(transaction.Connector, transaction.ConnectorId);
}
