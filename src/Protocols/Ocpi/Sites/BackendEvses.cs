using Tomada.Node.Chain;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>
/// Maps between the IDs of the company's backends and those of the ledger, and holds the last
/// status of each EVSE. It mirrors what is on disk. Thread-safe.
/// </summary>
internal sealed class BackendEvses(HandlerLedger ledger, TimeProvider clock)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<EvseId, Entry> _evses = [];
    private readonly Dictionary<LocationId, List<Entry>> _atLocation = [];
    private readonly Dictionary<BackendKey, LocationId> _locations = [];
    private readonly Dictionary<BackendKey, TariffId> _tariffs = [];
    private readonly Dictionary<TariffId, string> _tariffIds = [];
    private readonly Dictionary<string, Backend> _backends = new(StringComparer.Ordinal);

    /// <summary>
    /// Raised when the result of <see cref="StatusOf"/> may have changed, also for each EVSE of a
    /// backend that goes offline or returns. A handler must be quick, and must not write.
    /// </summary>
    public event Action<EvseId>? StatusChanged;

    /// <summary>The number of locations, EVSEs and tariffs.</summary>
    public int Count => Read(() => _locations.Count + _evses.Count + _tariffs.Count);

    /// <summary>Finds an EVSE, also a removed one.</summary>
    public BackendEvse? Find(EvseId evse) => Read(() => _evses.GetValueOrDefault(evse)?.Evse);

    /// <summary>Finds an EVSE, also a removed one. A null party matches every party.</summary>
    public BackendEvse? Find(string connection, OcpiParty? party, string locationId, string uid) =>
        Read(() => KeysOf(connection, party, locationId).Where(_locations.ContainsKey)
            .SelectMany(key => _atLocation[_locations[key]], (_, each) => each.Evse)
            .FirstOrDefault(each => each.Uid.Equals(uid, StringComparison.OrdinalIgnoreCase)));

    public LocationId? FindLocation(string connection, OcpiParty? party, string locationId) =>
        Find(_locations, connection, party, locationId);

    public TariffId? FindTariff(string connection, OcpiParty? party, string tariffId) =>
        Find(_tariffs, connection, party, tariffId);

    /// <summary>Lists the EVSEs of a location that are neither removed nor only planned.</summary>
    public IReadOnlyList<BackendEvse> At(LocationId location) => Read(() =>
        _atLocation.GetValueOrDefault(location, []).Where(each => each.Status.Exists())
            .Select(each => each.Evse).ToList());

    /// <summary>Lists the EVSEs of one connection, or of all, including removed ones.</summary>
    public IReadOnlyList<BackendEvse> All(string? connection = null) => Read(() => _evses.Values
        .Select(each => each.Evse).Where(each => each.Connection == (connection ?? each.Connection))
        .ToList());

    /// <summary>Lists the locations of one connection, or of all.</summary>
    public IReadOnlyList<LocationId> Locations(string? connection = null) => Read(() => _locations
        .Where(each => each.Key.Connection == (connection ?? each.Key.Connection))
        .Select(each => each.Value).ToList());

    /// <summary>Returns whether a tariff comes from a backend.</summary>
    public bool Owns(TariffId tariff) => Read(() => _tariffIds.ContainsKey(tariff));

    /// <summary>Returns the connection that a location's EVSEs come from, or null.</summary>
    public string? ConnectionOf(LocationId location) =>
        Read(() => _atLocation.GetValueOrDefault(location)?.FirstOrDefault()?.Backend.Name);

    /// <summary>Returns the connection that a tariff comes from, or null.</summary>
    public string? ConnectionOf(TariffId tariff) =>
        Read(() => _tariffIds.GetValueOrDefault(tariff));

    /// <summary>Counts a connection's EVSEs that are neither removed nor only planned.</summary>
    public int CountEvses(string connection) => Read(() =>
        _backends.GetValueOrDefault(connection)?.Evses.Count(each => each.Status.Exists()) ?? 0);

    /// <summary>Returns the last status; unknown while the backend is offline.</summary>
    public BackendStatus StatusOf(EvseId evse) => Read(() =>
        _evses.GetValueOrDefault(evse) is { Backend.IsReachable: true } found
            ? found.Status
            : BackendStatus.Unknown);

    /// <summary>Describes each backend as one station. Only what has changed is rebuilt.</summary>
    /// <param name="claimed">The EVSEs of charging stations, which take precedence.</param>
    public IReadOnlyList<StationShown> Describe(IEnumerable<EvseId> claimed)
    {
        lock (_lock)
        {
            HashSet<EvseId> taken = _evses.Count == 0 ? [] : [.. claimed.Where(_evses.ContainsKey)];
            return
            [
                .. _backends.Values.Where(each => each.Evses.Count > 0).Select(Describe)
                    .Select(station => taken.Count == 0 ? station : station with
                    {
                        Evses = [.. station.Evses.Where(each => !taken.Contains(each.Evse))],
                    }),
            ];
        }
    }

    public void Add(BackendKey key, LocationId location)
    {
        lock (_lock)
        {
            BackendOf(key.Connection).Parties.Add(key.Party);
            _locations[key] = location;
            _atLocation.TryAdd(location, []);
        }
    }

    public void Add(BackendKey key, TariffId tariff)
    {
        lock (_lock)
        {
            BackendOf(key.Connection).Parties.Add(key.Party);
            _tariffs[key] = tariff;
            _tariffIds[tariff] = key.Connection;
        }
    }

    /// <summary>Adds or replaces an EVSE of a known location.</summary>
    public void Put(BackendEvse evse, BackendStatus status)
    {
        lock (_lock)
        {
            if (!_evses.TryGetValue(evse.Id, out Entry? entry))
            {
                _evses[evse.Id] = entry = new Entry(evse, BackendOf(evse.Connection));
                entry.Backend.Evses.Add(entry);
                _atLocation[evse.Location].Add(entry);
            }

            entry.Evse = evse;
            if (entry.Status == status && entry.Since != default)
            {
                return;
            }

            (entry.Status, entry.Since) = (status, ledger.Now());
            (entry.Shown, entry.Backend.Shown) = (null, null);
        }

        StatusChanged?.Invoke(evse.Id);
    }

    public void SetReachable(string connection, bool isReachable)
    {
        EvseId[] changed;
        lock (_lock)
        {
            Backend backend = BackendOf(connection);
            if (backend.IsReachable == isReachable)
            {
                return;
            }

            (backend.IsReachable, backend.ValidUntil) = (isReachable, default);
            changed = [.. backend.Evses.Select(each => each.Evse.Id)];
        }

        Array.ForEach(changed, each => StatusChanged?.Invoke(each));
    }

    /// <summary>Forgets everything of a connection.</summary>
    public void Remove(string connection)
    {
        lock (_lock)
        {
            BackendOf(connection).Evses.ForEach(each => _evses.Remove(each.Evse.Id));
            _backends.Remove(connection);
            foreach (BackendKey key in _locations.Keys.Where(x => x.Connection == connection))
            {
                _locations.Remove(key, out LocationId location);
                _atLocation.Remove(location);
            }

            foreach (BackendKey key in _tariffs.Keys.Where(x => x.Connection == connection))
            {
                _tariffs.Remove(key, out TariffId tariff);
                _tariffIds.Remove(tariff);
            }
        }
    }

    private StationShown Describe(Backend backend)
    {
        Timestamp now = new(clock.GetUtcNow().ToUnixTimeMilliseconds());
        if (backend.ValidUntil <= now.Plus(OcpiLimits.OfflineAfter - OcpiLimits.PingEvery))
        {
            (backend.ValidUntil, backend.Shown) = (now.Plus(OcpiLimits.OfflineAfter), null);
            backend.Evses.ForEach(each => each.Shown = null);
        }

        return backend.Shown ??= new StationShown(
            $"ocpi:{backend.Name}",
            backend.IsReachable,
            [.. backend.Evses.Where(each => each.Status.Exists()).Select(Describe)]);
    }

    private static StationEvseShown Describe(Entry entry)
    {
        (BackendStatus status, StatusSource source) = entry switch
        {
            { Backend.IsReachable: false } => (BackendStatus.Unknown, StatusSource.Silence),
            { Status: BackendStatus.Unknown } => (BackendStatus.Unknown, StatusSource.Offline),
            _ => (entry.Status, StatusSource.Station),
        };
        return entry.Shown ??= new StationEvseShown(
            entry.Evse.Id,
            new EvseShown(status.ToStation(), null, entry.Since, entry.Backend.ValidUntil, source),
            []);
    }

    private T? Find<T>(
        Dictionary<BackendKey, T> ids, string connection, OcpiParty? party, string id)
        where T : struct =>
        Read(() => KeysOf(connection, party, id).Where(ids.ContainsKey)
            .Select(key => (T?)ids[key]).FirstOrDefault());

    private IEnumerable<BackendKey> KeysOf(string connection, OcpiParty? party, string id) =>
        from each in _backends.GetValueOrDefault(connection)?.Parties ?? []
        where each == (party ?? each)
        select new BackendKey(connection, each, id);

    private Backend BackendOf(string connection) => _backends.GetValueOrDefault(connection)
        ?? (_backends[connection] = new Backend(connection));

    private T Read<T>(Func<T> read)
    {
        lock (_lock)
        {
            return read();
        }
    }

    private sealed class Backend(string name)
    {
        public string Name => name;

        public HashSet<OcpiParty> Parties { get; } = [];

        public List<Entry> Evses { get; } = [];

        public bool IsReachable { get; set; }

        public StationShown? Shown { get; set; }

        /// <summary>The wall time until which the cached statuses are valid.</summary>
        public Timestamp ValidUntil { get; set; }
    }

    private sealed class Entry(BackendEvse evse, Backend backend)
    {
        public BackendEvse Evse { get; set; } = evse;

        public Backend Backend => backend;

        public BackendStatus Status { get; set; }

        public Timestamp Since { get; set; }

        public StationEvseShown? Shown { get; set; }
    }
}
