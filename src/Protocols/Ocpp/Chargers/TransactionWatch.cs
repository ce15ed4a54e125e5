using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>
/// Applies the timeouts of transactions, and finds those that ended without a stop. The caller
/// holds the gate of <see cref="TransactionFlow"/>.
/// </summary>
internal sealed class TransactionWatch(
    ChargerParts parts, ConnectorHandler connectors, TransactionStore store, TransactionFlow flow)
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
    }

    /// <summary>Checks every unfinished transaction.</summary>
    public void Look()
    {
        LookForLost();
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

    /// <summary>
    /// Returns when time alone makes the next check of a transaction necessary, if it does. Silence
    /// counts only up to the station's newest message, which causes a check anyway.
    /// </summary>
    public DateTimeOffset? FindDueAt(OcppTransaction transaction)
    {
        if (transaction.AwaitsSignedEnd)
        {
            return transaction.HeardAt + OcppLimits.SignedEndMax;
        }

        if (!parts.IsConnected || !transaction.IsOpen || transaction.IsLate || transaction.IsHalted)
        {
            return null;
        }

        DateTimeOffset statusAt = StatusOf(transaction)?.HeardAt ?? transaction.StartedAt;
        DateTimeOffset?[] deadlines =
        [
            flow.Orders.StopDueAt(transaction.Number),
            flow.Orders.ReadingDueAt(transaction),
            PlanDueAt(transaction),
            NeedsStatus(transaction)
                ? flow.Orders.StatusDueAt(transaction.Connector, statusAt)
                : null,
        ];
        return deadlines.Min();
    }

    /// <summary>
    /// Lets the next driver use a connector that was free after a reboot. Its transaction stays
    /// open, because a stored stop may still bring the final reading.
    /// </summary>
    public void LookForLost() => connectors.SetLost(
    [
        .. from open in store.Active
           where open.HeardAt < _rebootedAt && StatusOf(open) is { IsCharging: false }
           where connectors.Recent.Any(each => each.HeardAt >= _rebootedAt
               && each.Report.Connector == open.Connector
               && each.Report.State == ConnectorState.Available)
           select open.Connector,
    ]);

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

        if (NeedsStatus(open))
        {
            flow.Orders.AskForStatusIfDue(open.Connector, status?.HeardAt ?? open.StartedAt);
        }

        flow.Orders.RepeatStop(open);
        flow.Orders.AskIfDue(open, PlanDueAt(open));
    }

    /// <summary>Parking is being billed, and a lost status could hide that it should not be.
    /// </summary>
    private bool NeedsStatus(OcppTransaction open) =>
        open is { Name: null, Latest.Time: not TimeUse.Unbilled }
        && (open.Latest.Time == TimeUse.Parking || flow.PlugOf(open.Number) is { PowerW: 0 });

    /// <summary>Returns the evidence that a transaction is over without a stop, if any.</summary>
    private string? WhyLost(OcppTransaction open, ConnectorStatusAt? status)
    {
        bool isQuiet = IsQuietSince(open.HeardAt, parts.Patience.QuietMax);
        if (open.IsLate && isQuiet
            && store.At(open.Evse).Any(
                each => !each.IsUnbilledEnergy && each.StartedAt > open.StartedAt))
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

    private ConnectorStatusAt? StatusOf(OcppTransaction transaction) =>
        connectors.StatusOf(transaction.Connector, transaction.ConnectorId);
}
