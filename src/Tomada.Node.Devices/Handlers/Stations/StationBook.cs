using Tomada.DeviceApi;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>Which stations live, whose EVSE is whose, and what they show.</summary>
internal sealed class StationBook(HandlerLedger ledger, TimeProvider wall)
{
    private readonly SortedDictionary<string, StationRecord> _stations =
        new(StringComparer.Ordinal);
    private readonly SortedDictionary<EvseId, StationRecord> _byEvse = [];

    /// <summary>Every EVSE that a station has said is its own.</summary>
    public IEnumerable<EvseId> Evses => _byEvse.Keys;

    private long WallMs => wall.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>The station that has said that the EVSE is its own; null when none has.</summary>
    public StationRecord? Of(EvseId evse) => _byEvse.GetValueOrDefault(evse);

    public StationRecord Record(DeviceAddress address)
    {
        if (!_stations.TryGetValue(address.User, out StationRecord? station))
        {
            _stations[address.User] = station = new StationRecord(address);
        }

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
                _byEvse[evse] = station;
                station.Claimed.Add(evse);
            }
        }

        return [.. evses.Where(evse => Of(evse) == station)];
    }

    public bool IsAlive(StationRecord station) =>
        station.Online && WallMs <= SilentFromMs(station);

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

    /// <summary>Every station in the order of their names.</summary>
    /// <param name="acknowledged">The legs that the station of an EVSE keeps it for.</param>
    public IReadOnlyList<StationShown> Describe(Func<EvseId, List<LegId>> acknowledged)
    {
        ILookup<StationRecord, EvseId> evses =
            _byEvse.ToLookup(pair => pair.Value, pair => pair.Key);
        return
        [
            .. _stations.Values.Select(station => new StationShown(
                station.Address.Id,
                IsAlive(station),
                [.. evses[station].Select(evse => new StationEvseShown(
                    evse, Shown(evse), acknowledged(evse)))])),
        ];
    }

    private EvseShown Unknown(StatusSource source) => new(
        EvseStatus.Unknown, null, ledger.Now(), new Timestamp(WallMs), source);

    private static long SilentFromMs(StationRecord station) => station.HeardMs
        + (DeviceLimits.MissedHeartbeatsMax
            * (long)DeviceLimits.HeartbeatInterval.TotalMilliseconds);
}
