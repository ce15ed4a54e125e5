namespace Tomada.Ocpp;

/// <summary>
/// Ends a charging station's transactions, and decides whether the end was a fault and whether the
/// car may still be parked.
/// </summary>
internal sealed class StopHandler(
    ChargerParts parts, ChargerClock clock, ConnectorHandler connectors, TransactionStore store,
    TransactionTime time, TransactionFlow flow, TransactionFinder finder, ReadingHandler readings,
    ParkingWatch parking, UnbilledEnergy unbilled)
{
    /// <summary>Handles a StopTransaction of OCPP 1.6.</summary>
    /// <returns>The transaction as it was before, or null if it is unknown.</returns>
    public OcppTransaction? Stop(StopReport stop)
    {
        lock (flow.Gate)
        {
            OcppTransaction? transaction = finder.Find(stop);
            if (transaction is null)
            {
                unbilled.ReportStop(stop, finder.FindForeignConnector(stop.Transaction));
                return null;
            }

            Stop(transaction, stop);
            return transaction;
        }
    }

    /// <summary>Ends a transaction. The caller holds the gate.</summary>
    public void Stop(OcppTransaction transaction, StopReport stop)
    {
        if (transaction.End is { IsAssumed: false })
        {
            return;
        }

        (OcppTransaction counted, DateTimeOffset at) =
            readings.Step(transaction, stop.At, stop.Register, stop.IsOffline);
        counted = readings.Count(counted, stop.Readings, stop.At, at, stop.IsFault);
        TransactionEnd end = flow.Energy.Finish(counted, stop, at) with { Key = stop.Key };
        bool seemsFaulted = connectors.FreshStatusOf(transaction) is { IsFaulted: true }
            || (stop.IsUnexplained && SuggestsFault(counted, end));

        // The node takes missing readings before a fault for a power cut, and does not list them.
        // The end reason does not decide whether a doubt that claims energy is listed.
        bool lacksReadings = end.Doubt is { ClaimedWh: null };
        if (seemsFaulted && (!lacksReadings || time.HasBootedSince(counted)))
        {
            end = end with { IsFault = true };
        }

        if (transaction.Evse.Length == 0)
        {
            unbilled.ReportUnassigned(transaction, end);
            return;
        }

        if (transaction.End is not null || transaction.IsDone)
        {
            unbilled.ReportRest(transaction, end);
            return;
        }

        // A stop that arrives as it happens shows that a late transaction was still running.
        bool isLive = counted is { Secret: null, Clock: { IsGuess: false } own }
            && !stop.IsOffline && own.LiveAt == at;
        counted = isLive ? counted with { IsLate = false } : counted;
        bool mayStay = !seemsFaulted && MayStay(counted, stop, end);
        bool canFollow = CanFollowCar(counted, end);
        bool mayBeParked =
            mayStay && canFollow && !connectors.IsFree(counted.Connector, counted.ConnectorId);
        end = end with { MayHaveParked = mayStay && !canFollow };
        DateTimeOffset now = parts.Wall.GetUtcNow();
        end = TransactionClock.IsSame(now - end.At) ? end : end with { ArrivedAt = now };
        flow.Stop(counted, end, mayBeParked);
        parking.Look();
        if (mayBeParked && store[counted.Number] is { MayBeParked: true, ParkedUntil: null })
        {
            parts.Tell(
                "status", version => version.Trigger("StatusNotification", counted.Connector));
        }
    }

    private bool SuggestsFault(OcppTransaction transaction, TransactionEnd end) =>
        end.FlowedWh < Ledger.LedgerLimits.FailedAttemptWh
        || (transaction.Meter?.Reboots is [.., var boot] && !HasContinued(transaction, boot))
        || connectors.Recent
            .Where(each => each.HeardAt >= transaction.StartedAt)
            .Select(each => each.Report)
            .Where(each => each.Connector == 0 || each.Connector == transaction.Connector)
            .Any(each => each.HasErrorCode || each.State == ConnectorState.Faulted);

    /// <summary>Returns whether a status shows that a transaction has outlasted a boot.</summary>
    private bool HasContinued(OcppTransaction transaction, DateTimeOffset boot) =>
        connectors.Recent.Any(each => each.HeardAt >= boot
            && !(each.Report.At < boot - OcppLimits.ClockSlack)
            && each.Report.Connector == transaction.Connector
            && each.Report.State is ConnectorState.Charging or ConnectorState.SuspendedEV
                or ConnectorState.SuspendedEVSE);

    /// <summary>A failed attempt does not park, so that the driver can try again at once.</summary>
    private static bool MayStay(OcppTransaction transaction, StopReport stop, TransactionEnd end) =>
        !end.IsFault && !stop.HasLeft && !transaction.IsRefused
        && end.FlowedWh >= Ledger.LedgerLimits.FailedAttemptWh;

    /// <summary>
    /// Statuses have no sequence numbers, so after a stored stop they can be the next car's. If a
    /// stop got its earliest possible time, the car may have charged until now.
    /// </summary>
    private bool CanFollowCar(OcppTransaction transaction, TransactionEnd end) =>
        transaction is { IsLate: false, Clock: not { HasJumped: true, LiveAt: null } }
        && !clock.IsLate(end.At)
        && connectors.StatusOf(transaction.Connector, transaction.ConnectorId) is not null;
}
