using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>Which stations live, whose EVSE is whose, and what they show.</summary>
internal sealed class StationBook(HandlerLedger ledger, DeviceBroker broker, TimeProvider wall)
{
    private readonly SortedDictionary<string, StationRecord> _stations =
        new(StringComparer.Ordinal);
    private readonly SortedDictionary<EvseId, StationRecord> _byEvse = [];
    private ImmutableList<StationShown> _described = [];

    /// <summary>Every EVSE that a station has said is its own.</summary>
    public IEnumerable<EvseId> Evses => _byEvse.Keys;

    private long WallMs => wall.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>The station that has said that the EVSE is its own; null when none has.</summary>
    public StationRecord? Of(EvseId evse) => _byEvse.GetValueOrDefault(evse);

    /// <summary>Returns the record of a station, which the caller may change.</summary>
    public StationRecord Record(DeviceAddress address)
    {
        if (!_stations.TryGetValue(address.User, out StationRecord? station))
        {
            _stations[address.User] = station = new StationRecord(address);
        }

        station.Described = null;
        return station;
    }

    /// <summary>A station names its EVSEs; those that are its own from now on.</summary>
    public IReadOnlyList<EvseId> Claim(DeviceAddress from, IReadOnlyCollection<EvseId> evses)
    {
        StationRecord station = Record(from);
        foreach (EvseId evse in evses)
        {
            // Its key alone would not tell: whoever is there and lives is not replaced by a claim.
            bool isTaken = _byEvse.TryGetValue(evse, out StationRecord? other)
                && other != station && IsAlive(other);
            if (evse.Company == ledger.Self && !isTaken)
            {
                other?.Described = null;
                _byEvse[evse] = station;
                station.Claimed.Add(evse);
            }
        }

        return [.. evses.Where(evse => Of(evse) == station)];
    }

    public bool IsAlive(StationRecord station)
    {
        // A station of the embedded gateway sends no heartbeats. Its connection counts instead.
        long nowMs = WallMs;
        if (nowMs - station.HeardMs >= DeviceLimits.HeartbeatInterval.TotalMilliseconds
            && broker.IsInProcess(station.Address))
        {
            station.HeardMs = nowMs;
        }

        return station.Online && nowMs <= SilentFromMs(station);
    }

    public EvseShown Shown(EvseId evse)
    {
        if (Of(evse) is not { } station || !station.Shown.TryGetValue(evse, out EvseShown? said))
        {
            return Unknown(StatusSource.Nobody);
        }

        return !station.Online ? Unknown(StatusSource.Offline)
            : !IsAlive(station) ? Unknown(StatusSource.Silence)
            : said.ValidUntil.UnixMs <= WallMs ? Unknown(StatusSource.Expired)
            : said with
            {
                ValidUntil = new Timestamp(
                    Math.Min(said.ValidUntil.UnixMs, SilentFromMs(station))),
            };
    }

    /// <summary>Lists the stations by name. Only those that changed are new objects.</summary>
    /// <param name="acknowledged">The legs that the station of an EVSE keeps it for.</param>
    public ImmutableList<StationShown> Describe(Func<EvseId, List<LegId>> acknowledged)
    {
        bool hasNew = _described.Count != _stations.Count;
        ImmutableList<StationShown>.Builder all = (hasNew ? [] : _described).ToBuilder();
        (int at, long nowMs) = (0, WallMs);
        foreach (StationRecord station in _stations.Values)
        {
            bool isCurrent = nowMs < station.Described?.UntilMs;
            station.Described = isCurrent ? station.Described : Describe(station, acknowledged);
            if (hasNew)
            {
                all.Add(station.Described!.Value.Shown);
            }
            else if (!isCurrent)
            {
                all[at] = station.Described!.Value.Shown;
            }

            at++;
        }

        return _described = all.ToImmutable();
    }

    private (StationShown, long) Describe(
        StationRecord station, Func<EvseId, List<LegId>> acknowledged)
    {
        bool isAlive = IsAlive(station);
        StationEvseShown[] evses =
        [
            .. station.Claimed.Where(evse => Of(evse) == station)
                .Select(evse => new StationEvseShown(evse, Shown(evse), acknowledged(evse))),
        ];
        long untilMs = evses.Where(each => each.Shown.Source == StatusSource.Station)
            .Select(each => each.Shown.ValidUntil.UnixMs)
            .Append(isAlive ? SilentFromMs(station) : long.MaxValue).Min();
        if (isAlive && broker.IsInProcess(station.Address))
        {
            // No heartbeat renews it, and clients show a status only while it is valid.
            untilMs = Math.Min(
                untilMs, station.HeardMs + (long)DeviceLimits.HeartbeatInterval.TotalMilliseconds);
        }

        return (new StationShown(station.Address.Id, isAlive, evses), untilMs);
    }

    private EvseShown Unknown(StatusSource source) => new(
        EvseStatus.Unknown, null, ledger.Now(), new Timestamp(WallMs), source);

    private static long SilentFromMs(StationRecord station) => station.HeardMs
        + (DeviceLimits.MissedHeartbeatsMax
            * (long)DeviceLimits.HeartbeatInterval.TotalMilliseconds);
}
