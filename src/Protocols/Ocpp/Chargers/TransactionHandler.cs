namespace Tomada.Ocpp;

/// <summary>
/// Connects the parts that handle a charging station's transactions, and applies their timeouts.
/// Each report counts once, however often and however late it arrives, and is on disk before it is
/// answered.
/// </summary>
internal sealed class TransactionHandler
{
    private readonly ChargerParts _parts;
    private readonly ChargerClock _clock;
    private readonly TransactionStore _store;
    private readonly TransactionTime _time;
    private readonly TransactionFlow _flow;
    private readonly TransactionWatch _watch;
    private readonly ParkingWatch _parking;

    public TransactionHandler(
        ChargerParts parts, ChargerClock clock, ConnectorHandler connectors, TransactionStore store)
    {
        _parts = parts;
        _clock = clock;
        _store = store;
        _time = new TransactionTime(parts, clock, connectors);
        _flow = new TransactionFlow(parts, store, _time);
        UnbilledEnergy unbilled = new(parts, store, _flow);
        Tags = new TagAuthorizer(parts, store);
        TransactionStarts starts = new(parts, clock, connectors, store, Tags);
        _watch = new TransactionWatch(parts, connectors, store, _flow);
        _parking = new ParkingWatch(parts, clock, connectors, store, _flow);
        TransactionFinder finder = new(parts, clock, store, _flow.Energy);
        Starts = new StartHandler(parts, clock, connectors, store, _time, _flow, starts, Tags);
        Readings = new ReadingHandler(parts, clock, store, _time, _flow, finder);
        Stops = new StopHandler(
            parts, clock, connectors, store, _time, _flow, finder, Readings, _parking, unbilled);
        Events = new TransactionEvents(
            parts, connectors, store, _flow, starts, Tags, unbilled, Starts, Readings, Stops);
    }

    public TagAuthorizer Tags { get; }

    public StartHandler Starts { get; }

    public ReadingHandler Readings { get; }

    public StopHandler Stops { get; }

    /// <summary>Handles the events of OCPP 2.0.1.</summary>
    public TransactionEvents Events { get; }

    private DateTimeOffset Now => _parts.Wall.GetUtcNow();

    /// <summary>Completes when every reading is on disk.</summary>
    public Task SyncAsync() => _store.SyncAsync();

    /// <summary>Searches the transactions that are not done. It takes no lock.</summary>
    public bool Has(Func<OcppTransaction, bool> which) => _store.Active.Any(which);

    /// <summary>Returns whether a transaction with a leg's secret ended before a time.</summary>
    public bool HasEnded(byte[] secret, DateTimeOffset before)
    {
        string text = Convert.ToHexStringLower(secret);
        lock (_flow.Gate)
        {
            return _store.WithSecret(text).Any(each => each.End?.At < before);
        }
    }

    /// <summary>Offers every unfinished transaction to a station that has just started.</summary>
    public void Begin() => Locked(_flow.Resume);

    /// <summary>Ends the running transactions, unless the charging station continues.</summary>
    public void Rebooted() => Locked(() =>
    {
        _parts.Contact.Booted();
        _clock.Rebooted();
        _watch.Rebooted();
    });

    public void StatusChanged(StatusReport status) => Locked(() =>
    {
        ChangeOpen(each => status.State is null ? each : _time.WithNewStatus(each, status));
        _parking.Look();
        _watch.LookForLost();
    });

    /// <summary>Returns the time until the next check, or null without a transaction.</summary>
    public TimeSpan? FindTimeout()
    {
        lock (_flow.Gate)
        {
            return Events.HasPending ? TimeSpan.Zero : _store.Active.Min(TimeoutOf);
        }

        TimeSpan? TimeoutOf(OcppTransaction each) =>
            new[] { _watch.FindDueAt(each), _parking.FindDueAt(each) }.Min() - Now
            ?? OcppLimits.IdleWatchMax;
    }

    /// <summary>Applies the timeouts. Call it after each message, and when one is due.</summary>
    public void Look() => Locked(() =>
    {
        _parts.Starts.Look();
        Events.Look();
        ChangeOpen(_time.WithLimit);
        _parking.Look();
        _watch.Look();
    });

    /// <summary>Waits for the response to the stop of an EVSE's transaction, if one runs.</summary>
    public Task<Devices.RemoteResult> WaitForStopAsync(ChargerEvse evse)
    {
        lock (_flow.Gate)
        {
            return _flow.Orders.WaitForStopAsync(_store.Active.FirstOrDefault(
                each => each.IsOpen && evse.Connectors.Contains(each.Connector)));
        }
    }

    /// <summary>Requests a stop. Returns false if no transaction is open there.</summary>
    public bool StopAt(int connector)
    {
        lock (_flow.Gate)
        {
            OcppTransaction[] open =
                [.. _store.Active.Where(each => each.IsOpen && each.Connector == connector)];
            Array.ForEach(open, _flow.Orders.Stop);
            return open.Length > 0;
        }
    }

    private void Locked(Action action)
    {
        lock (_flow.Gate)
        {
            action();
        }
    }

    private void ChangeOpen(Func<OcppTransaction, OcppTransaction> change)
    {
        foreach (OcppTransaction before in _store.Active.Where(each => each.IsOpen))
        {
            if (change(before) is var after && !ReferenceEquals(before, after))
            {
                _store.Save(after);
            }
        }
    }
}
