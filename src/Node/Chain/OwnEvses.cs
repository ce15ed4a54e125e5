using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Chain;

/// <summary>One of this company's EVSEs, as the ledger and its station describe it.</summary>
internal sealed class OwnEvse(EvseId id)
{
    public EvseId Id => id;

    /// <summary>Its record on the ledger, or null.</summary>
    public Evse? Record { get; set; }

    /// <summary>Its reservations, or null if the calendar has none.</summary>
    public ImmutableArray<Booking>? Bookings { get; set; }

    /// <summary>The station or backend that reports it, or null.</summary>
    public string? Station { get; set; }

    public EvseShown? Shown { get; set; }

    public EvseStatus Status => Shown?.Status ?? EvseStatus.Unknown;
}

/// <summary>
/// Joins the ledger's records of this company's EVSEs with their live statuses, and finds the ones
/// that changed. Its inputs keep their unchanged objects, so it compares references and skips an
/// unchanged table or list. Not thread-safe: each reader has its own.
/// </summary>
internal sealed class OwnEvses(CompanyId self)
{
    private readonly Dictionary<EvseId, OwnEvse> _all = [];
    private readonly List<OwnEvse> _published = [];
    private readonly List<OwnEvse> _booked = [];
    private readonly List<StationEvseShown> _reports = [];
    private object? _evses;
    private object? _calendar;
    private object? _stations;

    /// <summary>Those on the ledger, in the order of their IDs.</summary>
    public IReadOnlyList<OwnEvse> Published => _published;

    public OwnEvse? Find(EvseId evse) => _all.GetValueOrDefault(evse);

    /// <summary>Returns the EVSEs whose record, reservations or status changed.</summary>
    public HashSet<OwnEvse> Update(
        ImmutableSortedDictionary<EvseId, Evse> evses,
        ImmutableSortedDictionary<EvseId, ImmutableArray<Booking>> calendar,
        IReadOnlyList<StationShown> stations)
    {
        HashSet<OwnEvse> changed = [];
        if (evses != _evses)
        {
            Merge(
                evses, _published, changed, (row, evse) => ReferenceEquals(row.Record, evse),
                (row, evse) => row.Record = evse);
        }

        if (calendar != _calendar)
        {
            Merge(
                calendar, _booked, changed, (row, booked) => row.Bookings == booked,
                (row, booked) => row.Bookings = booked.IsDefault ? null : booked);
        }

        (_evses, _calendar) = (evses, calendar);
        changed.UnionWith(Update(stations));
        foreach (OwnEvse each in changed.Where(IsGone))
        {
            _all.Remove(each.Id);
        }

        return changed;
    }

    /// <summary>Returns the EVSEs whose status changed. A repeated status does not count.</summary>
    public List<OwnEvse> Update(IReadOnlyList<StationShown> stations)
    {
        if (ReferenceEquals(stations, _stations))
        {
            return [];
        }

        _stations = stations;
        (List<EvseId> left, List<(string, StationEvseShown)> came) = CompareReports(stations);
        Dictionary<OwnEvse, EvseShown?> before = [];
        left.ForEach(evse => Set(evse, null, null));
        foreach ((string station, StationEvseShown report) in came)
        {
            Set(report.Evse, station, report.Shown);
        }

        return
        [
            .. before.Where(each => Gist(each.Key.Shown) != Gist(each.Value))
                .Select(each => each.Key),
        ];

        void Set(EvseId evse, string? station, EvseShown? shown)
        {
            OwnEvse row = GetOrAdd(evse);
            before.TryAdd(row, row.Shown);
            (row.Station, row.Shown) = (station, shown);
        }
    }

    private static (EvseStatus?, LegId?) Gist(EvseShown? shown) =>
        (shown?.Status, shown?.Reservation);

    private static bool IsGone(OwnEvse row) => row is { Record: null, Bookings: null, Shown: null };

    private (List<EvseId> Left, List<(string, StationEvseShown)> Came) CompareReports(
        IReadOnlyList<StationShown> stations)
    {
        (List<EvseId> left, List<(string, StationEvseShown)> came) = ([], []);
        int at = 0;
        foreach (StationShown station in stations)
        {
            for (int i = 0, count = station.Evses.Count; i < count; i++, at++)
            {
                StationEvseShown report = station.Evses[i];
                if (at == _reports.Count)
                {
                    _reports.Add(report);
                    came.Add((station.Id, report));
                }
                else if (!ReferenceEquals(_reports[at], report))
                {
                    left.Add(_reports[at].Evse);
                    _reports[at] = report;
                    came.Add((station.Id, report));
                }
            }
        }

        left.AddRange(_reports.Skip(at).Select(each => each.Evse));
        _reports.RemoveRange(at, _reports.Count - at);
        return (left, came);
    }

    /// <summary>Makes a sorted list of rows match this company's part of a table.</summary>
    private void Merge<T>(
        ImmutableSortedDictionary<EvseId, T> table, List<OwnEvse> rows, HashSet<OwnEvse> changed,
        Func<OwnEvse, T, bool> has, Action<OwnEvse, T?> set)
    {
        (HashSet<OwnEvse> removed, List<OwnEvse> added) = ([], []);
        int at = 0;
        foreach ((EvseId id, T value) in table
            .SkipWhile(each => each.Key.Company != self)
            .TakeWhile(each => each.Key.Company == self))
        {
            if (at < rows.Count && has(rows[at], value))
            {
                at++;
                continue;
            }

            while (at < rows.Count && rows[at].Id < id)
            {
                removed.Add(rows[at++]);
            }

            bool isKnown = at < rows.Count && rows[at].Id == id;
            OwnEvse row = isKnown ? rows[at++] : GetOrAdd(id);
            added.AddRange(isKnown ? [] : [row]);
            if (!has(row, value))
            {
                set(row, value);
                changed.Add(row);
            }
        }

        removed.UnionWith(rows.Skip(at));
        foreach (OwnEvse row in removed)
        {
            set(row, default);
            changed.Add(row);
        }

        rows.RemoveAll(row => removed.Count > 0 && removed.Contains(row));
        if (added.Count > 0)
        {
            rows.AddRange(added);
            rows.Sort((one, other) => one.Id.CompareTo(other.Id));
        }
    }

    private OwnEvse GetOrAdd(EvseId evse) => Find(evse) ?? (_all[evse] = new OwnEvse(evse));
}
