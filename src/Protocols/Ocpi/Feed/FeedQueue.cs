using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>Objects to update in one database write.</summary>
/// <param name="Tariffs">Tariffs that may have changed.</param>
/// <param name="Locations">Locations that may have changed, each with EVSEs that may be new.
/// </param>
/// <param name="Statuses">EVSEs whose status may have changed.</param>
internal sealed record FeedBatch(
    List<TariffId> Tariffs,
    List<(LocationId Id, HashSet<EvseId> Evses)> Locations,
    List<EvseId> Statuses);

/// <summary>
/// The objects that may have changed, each once and oldest first. It is only in memory, because the
/// feed compares everything after a start. Thread-safe.
/// </summary>
/// <param name="only">The only company whose objects are queued; null for all.</param>
/// <param name="added">Is set when an object is queued.</param>
internal sealed class FeedQueue(CompanyId? only, Wakeup added)
{
    private readonly Lock _gate = new();
    private readonly Pending<TariffId> _tariffs = new();
    private readonly Pending<LocationId> _locations = new();
    private readonly Pending<EvseId> _statuses = new();
    private readonly Dictionary<LocationId, HashSet<EvseId>> _newEvses = [];

    public bool Covers(CompanyId company) => only is null || company == only;

    public void Add(TariffId tariff) => Add(_tariffs, tariff, tariff.Company);

    public void AddStatus(EvseId evse) => Add(_statuses, evse, evse.Company);

    public void Add(LocationId location) => Add(_locations, location, location.Company);

    public void Add(PutEvse evse)
    {
        if (!Covers(evse.Location.Company))
        {
            return;
        }

        lock (_gate)
        {
            _newEvses.TryAdd(evse.Location, []);
            _newEvses[evse.Location].Add(evse.Evse);
            Add(evse.Location);
        }
    }

    /// <summary>Queues what a transaction may have changed.</summary>
    public void Add(Body body)
    {
        switch (body)
        {
            case PutLocation put:
                Add(put.Location);
                break;
            case PutEvse put:
                Add(put);
                break;
            case WithdrawEvse withdrawn:
                AddStatus(withdrawn.Evse);
                break;
            case PutTariff put:
                Add(put.Id);
                break;
            case PutOcpiTariff put:
                Add(put.Id);
                break;
            case WithdrawTariff withdrawn:
                Add(withdrawn.Id);
                break;
            default:
                break;
        }
    }

    /// <summary>Takes the next objects; null if there are none.</summary>
    public FeedBatch? Take()
    {
        lock (_gate)
        {
            // Locations wait for tariffs, so that a connector never names an unknown one.
            List<TariffId> tariffs = _tariffs.Take();
            List<LocationId> locations = _tariffs.IsEmpty ? _locations.Take() : [];
            List<EvseId> statuses = _statuses.Take();
            if (tariffs.Count + locations.Count + statuses.Count == 0)
            {
                return null;
            }

            return new FeedBatch(
                tariffs,
                [
                    .. locations.Select(id =>
                        (id, _newEvses.Remove(id, out HashSet<EvseId>? evses) ? evses : [])),
                ],
                statuses);
        }
    }

    private void Add<T>(Pending<T> pending, T id, CompanyId company)
    {
        if (!Covers(company))
        {
            return;
        }

        lock (_gate)
        {
            pending.Add(id);
            added.Set();
        }
    }

    private sealed class Pending<T>
    {
        private readonly HashSet<T> _known = [];
        private readonly Queue<T> _order = [];

        public bool IsEmpty => _order.Count == 0;

        public void Add(T id)
        {
            if (_known.Add(id))
            {
                _order.Enqueue(id);
            }
        }

        public List<T> Take()
        {
            List<T> taken = [];
            while (taken.Count < FeedLimits.RowsPerWriteMax && _order.TryDequeue(out T? id))
            {
                _known.Remove(id);
                taken.Add(id);
            }

            if (IsEmpty && _known.Capacity > FeedLimits.ChangesPerCallMax)
            {
                _known.TrimExcess();
                _order.TrimExcess();
            }

            return taken;
        }
    }
}
