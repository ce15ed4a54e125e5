using Tomada.Devices;
using Key = (int Connector, int? ConnectorId);

namespace Tomada.Ocpp;

/// <summary>Tracks the status of each connector, and derives the status of each EVSE.</summary>
/// <param name="parts">The charging station's shared state.</param>
/// <param name="clock">Converts the station's timestamps.</param>
internal sealed class ConnectorHandler(ChargerParts parts, ChargerClock clock)
{
    private readonly Lock _gate = new();
    private readonly Lock _publishing = new();
    private readonly SortedDictionary<Key, ConnectorStatusAt> _current = [];

    // Statuses that were queued offline. They wait in case a newer one follows.
    private readonly Dictionary<Key, ConnectorStatusAt> _queued = [];
    private readonly Queue<(StatusReport Report, DateTimeOffset HeardAt)> _recent = [];
    private readonly HashSet<int> _stuck = [];
    private int[] _faultedInUse = [];
    private int[] _lost = [];
    private bool _isSilent = true;

    /// <summary>Whether a queued status waits to apply.</summary>
    public bool HasTimeouts => _queued.Count > 0;

    /// <summary>Every connector that has reported a status, in order.</summary>
    public ConnectorStatusAt[] All
    {
        get
        {
            lock (_gate)
            {
                return [.. _current.Values];
            }
        }
    }

    /// <summary>The newest statuses as the station sent them, in order of arrival.</summary>
    public (StatusReport Report, DateTimeOffset HeardAt)[] Recent
    {
        get
        {
            lock (_gate)
            {
                return [.. _recent];
            }
        }
    }

    /// <summary>Returns a connector's status, or null if it has reported none.</summary>
    /// <param name="connector">The connector number in OCPP 1.6, the EVSE number in 2.0.1.</param>
    /// <param name="connectorId">The connector within the EVSE. Null selects the occupied one, or
    /// else the one that changed last.</param>
    public ConnectorStatusAt? StatusOf(int connector, int? connectorId = null) => All
        .Where(each => each.Connector == connector)
        .Where(each => connectorId is null || (each.ConnectorId ?? connectorId) == connectorId)
        .MaxBy(each => (each.IsOccupied, each.Since));

    /// <summary>Returns the status of a transaction's connector, if this connection has sent one.
    /// </summary>
    public ConnectorStatusAt? FreshStatusOf(OcppTransaction transaction) =>
        StatusOf(transaction.Connector, transaction.ConnectorId) is { } status
        && status.HeardAt >= parts.Contact.ConnectedAt
            ? status
            : null;

    /// <summary>Returns true unless the station reports a car at the connector.</summary>
    public bool IsFree(int connector, int? connectorId = null) =>
        StatusOf(connector, connectorId) is not { IsOccupied: true };

    /// <summary>Applies a status. The newest one wins, whatever the order of arrival.</summary>
    public void Hear(StatusReport report)
    {
        if (report is not
            {
                State: { } state,
                Connector: >= 0 and <= OcppLimits.ConnectorMax,
                ConnectorId: null or (>= 0 and <= OcppLimits.ConnectorMax),
            })
        {
            parts.Warn($"ignored a status of connector {report.Connector}: the status is unknown, "
                + $"or a connector number is not between 0 and {OcppLimits.ConnectorMax}");
            return;
        }

        clock.Follow(report.At);
        Key key = (report.Connector, report.Connector == 0 ? null : report.ConnectorId);
        ConnectorStatusAt status = new(
            key.Connector, key.ConnectorId, state, report.Error, clock.When(report.At),
            parts.Wall.GetUtcNow())
        {
            HasErrorCode = report.HasErrorCode,
        };
        lock (_gate)
        {
            _recent.Enqueue((report, status.HeardAt));
            if (_recent.Count > OcppLimits.StatusesKept)
            {
                _recent.Dequeue();
            }

            if (clock.IsLate(status.Since))
            {
                if (_queued.GetValueOrDefault(key) is not { } other || other.Since <= status.Since)
                {
                    _queued[key] = status;
                }

                return;
            }

            Apply(status);
        }

        Say();
    }

    /// <summary>Applies queued statuses that are due, and finds faults in a transaction.</summary>
    /// <param name="hasTransaction">Whether a transaction is open at a connector number. It is
    /// called outside locks.</param>
    public void Look(Func<int, bool> hasTransaction)
    {
        DateTimeOffset due = parts.Wall.GetUtcNow() - parts.Patience.OldStatusWaits;
        ConnectorStatusAt[] ready;
        lock (_gate)
        {
            ready = [.. _queued.Values.Where(each => each.HeardAt <= due)];
            Array.ForEach(ready, Apply);
        }

        int[] faultedInUse = [.. All.Where(each => each.IsFaulted)
            .Select(each => each.Connector).Where(hasTransaction)];
        if (ready.Length == 0 && faultedInUse.SequenceEqual(_faultedInUse))
        {
            return;
        }

        _faultedInUse = faultedInUse;
        Say();
    }

    /// <summary>Shows a fault while a connector keeps charging after a request to stop.</summary>
    public void DoesNotStop(int connector)
    {
        lock (_gate)
        {
            if (StatusOf(connector)?.IsCharging != true || !_stuck.Add(connector))
            {
                return;
            }
        }

        parts.Odd($"connector {connector} does not stop; unplug the car or cut the power");
        Say();
    }

    /// <summary>Sets the connectors whose session no longer keeps the next driver out.</summary>
    public void SetLost(int[] lost)
    {
        lock (_gate)
        {
            if (lost.SequenceEqual(_lost))
            {
                return;
            }

            _lost = lost;
        }

        Say();
    }

    /// <summary>Shows the EVSEs as switched off while the station sends nothing.</summary>
    public void SetSilent(bool isSilent)
    {
        lock (_gate)
        {
            if (_isSilent == isSilent)
            {
                return;
            }

            _isSilent = isSilent;
        }

        Say();
    }

    /// <summary>Passes the status of each EVSE to the station.</summary>
    public void Say()
    {
        // Without the lock, an older status could overtake a newer one.
        lock (_publishing)
        {
            foreach (ChargerEvse evse in parts.Config.Evses)
            {
                parts.Station.Hear(evse.Id, ReportOf(evse));
            }
        }
    }

    /// <summary>Returns the connector with a waiting car, or else the first working one.</summary>
    public int ConnectorOf(ChargerEvse evse) => evse.Connectors.MaxBy(
        each => StatusOf(each)?.State switch
        {
            ConnectorState.Preparing => 2,
            ConnectorState.Faulted or ConnectorState.Unavailable => 0,
            _ => 1,
        });

    private void Apply(ConnectorStatusAt status)
    {
        Key key = (status.Connector, status.ConnectorId);
        _queued.Remove(key);
        ConnectorStatusAt? before = _current.GetValueOrDefault(key);

        // The times before and after a boot can be from different clocks.
        if (before?.Since > status.Since && before.HeardAt >= clock.BootedAt)
        {
            return;
        }

        ChargerContact contact = parts.Contact;
        bool isContinued = before?.HeardAt >= contact.ConnectedAt
            || (before?.HeardAt >= contact.SteadySince && before.State == status.State);
        _current[key] = status with
        {
            WatchedSince = isContinued ? before!.WatchedSince : contact.ConnectedAt,
            FaultedWithCar =
                status.IsFaulted && before is { IsOccupied: true } or { FaultedWithCar: true },
        };
        if (!status.IsCharging)
        {
            _stuck.Remove(status.Connector);
        }
    }

    private SocketReport ReportOf(ChargerEvse evse)
    {
        lock (_gate)
        {
            if (evse.Connectors.Any(_stuck.Contains))
            {
                return new SocketReport("does not stop");
            }

            ConnectorStatusAt?[] own = [.. evse.Connectors.SelectMany(number =>
                _current.Values.Where(each => each.Connector == number).DefaultIfEmpty())];
            SocketReport report = ConnectorStatusAt.Combine(
                _current.GetValueOrDefault((0, null)), own, each => _faultedInUse.Contains(each));
            return report with
            {
                IsOff = report.IsOff || (_isSilent && report.Fault is null),
                IsSessionLost = evse.Connectors.Intersect(_lost).Any(),
            };
        }
    }
}
