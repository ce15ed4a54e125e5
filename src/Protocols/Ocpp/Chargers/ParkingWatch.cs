namespace Tomada.Ocpp;

/// <summary>
/// Follows a car after its transaction. It is parked while the connector's status shows that, and
/// any other status ends its session. The caller holds the gate of <see cref="TransactionFlow"/>.
/// </summary>
internal sealed class ParkingWatch(
    ChargerParts parts, ChargerClock clock, ConnectorHandler connectors, TransactionStore store,
    TransactionFlow flow)
{
    // For each connector, the first free status after a request, and the transaction that it ends.
    private readonly Dictionary<int, (int Number, ConnectorStatusAt Status)> _freed = [];

    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    public void Look()
    {
        foreach (OcppTransaction each in store.Active.Where(each => each.MayBeParked))
        {
            ConnectorStatusAt? status = connectors.FreshStatusOf(each);
            if (parts.Contact.SteadySince > (each.ParkedUntil ?? each.HeardAt))
            {
                // Nobody knows what happened at the connector during a long outage.
                flow.LoseTrack(each);
            }
            else if (each.ParkedUntil is { } known)
            {
                Continue(each, known, status);
            }
            else
            {
                Begin(each, status);
            }
        }
    }

    /// <summary>Returns when time alone can end parking or call for a status, if it can.</summary>
    public DateTimeOffset? FindDueAt(OcppTransaction ended)
    {
        if (!ended.MayBeParked)
        {
            return null;
        }

        if (ended.ParkedUntil is not { } known)
        {
            return ended.HeardAt + parts.Patience.ParkingStatusMax;
        }

        if (FindFreed(ended) is { } first)
        {
            return first.HeardAt + parts.Patience.ParkingStatusMax;
        }

        DateTimeOffset overAt = known + OcppLimits.ParkingSilenceMax;
        if (!parts.IsConnected || connectors.FreshStatusOf(ended) is not { } status)
        {
            return overAt;
        }

        DateTimeOffset askAt = flow.Orders.StatusDueAt(ended.Connector, SeenAt(ended, status));
        return askAt < overAt ? askAt : overAt;
    }

    private static DateTimeOffset SeenAt(OcppTransaction ended, ConnectorStatusAt status) =>
        status.HeardAt > ended.HeardAt ? status.HeardAt : ended.HeardAt;

    /// <summary>In OCPP 2.0.1, Preparing stands for Occupied.</summary>
    private static bool ShowsParking(OcppTransaction ended, ConnectorStatusAt status) =>
        ended.Name is null
            ? status.State is ConnectorState.Finishing or ConnectorState.SuspendedEV
                && !status.HasErrorCode
            : status.State == ConnectorState.Preparing;

    /// <summary>Waits a moment for the first status that is not left over from the transaction.
    /// </summary>
    private void Begin(OcppTransaction ended, ConnectorStatusAt? status)
    {
        bool isNew = status?.HeardAt >= ended.HeardAt || status?.State == ConnectorState.Finishing;
        if (status is { IsOccupied: false })
        {
            flow.Leave(ended, null);
        }
        else if (status?.WatchedSince > ended.HeardAt)
        {
            flow.LoseTrack(ended);
        }
        else if (isNew && ShowsParking(ended, status!))
        {
            Park(ended, status!);
        }
        else if ((isNew && !status!.IsCharging)
            || Now - ended.HeardAt > parts.Patience.ParkingStatusMax)
        {
            flow.LoseTrack(ended);
        }
    }

    private void Continue(OcppTransaction ended, DateTimeOffset known, ConnectorStatusAt? status)
    {
        if (FindFreed(ended) is { } first)
        {
            AwaitRepeat(ended, first, status);
        }
        else if (status is { IsOccupied: false } && status.WatchedSince <= known)
        {
            Free(ended, status);
        }
        else if (IsOver(ended, known, status))
        {
            flow.LoseTrack(ended);
        }
        else if (status is not null)
        {
            Park(ended, status);
        }
    }

    private ConnectorStatusAt? FindFreed(OcppTransaction ended) =>
        _freed.GetValueOrDefault(ended.Connector) is var (number, first) && number == ended.Number
            ? first
            : null;

    /// <summary>Returns whether parking ends at the last status that showed the car.</summary>
    private bool IsOver(OcppTransaction ended, DateTimeOffset known, ConnectorStatusAt? status)
    {
        if (Now - known > OcppLimits.ParkingSilenceMax
            || known - ended.End!.At > OcppLimits.ParkingMax)
        {
            return true;
        }

        if (status is null)
        {
            return parts.Contact.OnlineSince(known) > parts.Patience.QuietMax;
        }

        // After an outage, even the same status can be the next car's.
        if (status.WatchedSince > known || !ShowsParking(ended, status))
        {
            return true;
        }

        // Occupied fits any car, so even the silence before a short outage counts.
        if (ended.Name is not null && parts.Contact.UnbrokenSince > known)
        {
            return true;
        }

        // A connected station reports Occupied by itself only for the next car.
        return ended.Name is not null && status.HeardAt > known
            && status.HeardAt - ended.HeardAt > OcppLimits.QuietCallMax
            && status.HeardAt - parts.Contact.ConnectedAt > OcppLimits.QuietCallMax
            && !flow.Orders.WasAsked(status);
    }

    /// <summary>Some stations report a free connector only on request, so a heartbeat proves
    /// nothing.</summary>
    private void Park(OcppTransaction ended, ConnectorStatusAt status)
    {
        DateTimeOffset seen = SeenAt(ended, status);
        flow.Park(ended, seen);
        flow.Orders.AskForStatusIfDue(ended.Connector, seen);
    }

    /// <summary>Only a live status that the station sends by itself shows when the car left.
    /// </summary>
    private void Free(OcppTransaction ended, ConnectorStatusAt status)
    {
        if (clock.IsLate(status.Since))
        {
            flow.LoseTrack(ended);
            return;
        }

        if (flow.Orders.WasAskedOnce(status))
        {
            _freed[ended.Connector] = (ended.Number, status);
            return;
        }

        flow.Leave(ended, flow.Orders.WasAsked(status) ? ended.ParkedUntil : status.Since);
    }

    /// <summary>A request has one response, so a second status shows that the car has just left.
    /// </summary>
    private void AwaitRepeat(
        OcppTransaction ended, ConnectorStatusAt first, ConnectorStatusAt? status)
    {
        if (status?.State != first.State || Now - first.HeardAt > parts.Patience.ParkingStatusMax)
        {
            flow.Leave(ended, ended.ParkedUntil);
        }
        else if (!ReferenceEquals(status, first))
        {
            // A station that boots or reconnects repeats its status, however old that is.
            bool isSecond = flow.Orders.WasAskedOnce(status)
                && clock.BootedAt <= first.HeardAt && parts.Contact.ConnectedAt <= first.HeardAt;
            flow.Leave(ended, isSecond ? first.Since : ended.ParkedUntil);
        }
    }
}
