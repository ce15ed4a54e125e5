using Tomada.Api.Public;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Replication;

namespace Tomada.Node.PublicApi.Stations;

/// <summary>What a node knows of EVSEs beyond the ledger.</summary>
/// <param name="stationsAsync">What the company's own stations show now.</param>
/// <param name="owners">What other companies say of theirs.</param>
/// <param name="wall">The wall clock.</param>
public sealed class LiveSources(
    Func<CancellationToken, Task<IReadOnlyList<StationShown>>> stationsAsync,
    Func<OutlookView> owners,
    TimeProvider wall)
{
    private readonly Lock _gate = new();

    // It follows only the statuses, so it needs no company.
    private readonly OwnEvses _own = new(default);
    private Task? _seen;
    private long _seenAt;

    /// <summary>The uptime with observed outages; null if none are recorded.</summary>
    internal Storage.Outages.UptimeReport? Uptime { get; init; }

    internal OutlookView Owners => owners();

    internal Timestamp WallNow => new(wall.GetUtcNow().ToUnixTimeMilliseconds());

    /// <summary>
    /// Reads the stations, at most once in <see cref="PublicApiLimits.StationsSeenFor"/>, so that
    /// public requests cannot keep the handlers busy.
    /// </summary>
    internal Task RefreshAsync(CancellationToken stop)
    {
        lock (_gate)
        {
            if (_seen is not { IsFaulted: false, IsCanceled: false }
                || wall.GetElapsedTime(_seenAt) >= PublicApiLimits.StationsSeenFor)
            {
                // Others wait for the same answer: one who goes away does not take it from them.
                _seen = ReadAsync();
                _seenAt = wall.GetTimestamp();
            }

            return _seen.WaitAsync(stop);
        }
    }

    internal EvseShown? Shown(EvseId evse)
    {
        lock (_gate)
        {
            return _own.Find(evse)?.Shown;
        }
    }

    private async Task ReadAsync()
    {
        IReadOnlyList<StationShown> stations = await stationsAsync(CancellationToken.None);
        lock (_gate)
        {
            _own.Update(stations);
        }
    }
}

/// <summary>
/// The status of EVSEs now: the ledger says whose time it is, the station whether it works and who
/// stands there. Where nobody can say so it is UNKNOWN, never free.
/// </summary>
internal sealed class LiveStatus
{
    private readonly CompanyId _self;
    private readonly LiveSources _sources;
    private readonly OutlookView _owners;
    private readonly Timestamp _wallNow;

    private LiveStatus(CompanyId self, LiveSources sources) =>
        (_self, _sources, _owners, _wallNow) = (self, sources, sources.Owners, sources.WallNow);

    public static async Task<LiveStatus?> LookAsync(
        CompanyId self, LiveSources? sources, CancellationToken stop)
    {
        await (sources?.RefreshAsync(stop) ?? Task.CompletedTask);
        return sources is null ? null : new LiveStatus(self, sources);
    }

    /// <summary>Puts what is seen over what the ledger says.</summary>
    public LedgerStatus Over(LedgerStatus ledger, LedgerState state, EvseId evse) =>
        ledger.Status is "INOPERATIVE" or "OUTOFORDER" ? ledger
        : evse.Company == _self ? OverOwn(ledger, state, _sources.Shown(evse))
        : OverOther(ledger, _owners.Of(evse), state.Clock.ToLedger(_wallNow));

    internal static LedgerStatus OverOther(LedgerStatus ledger, Believed forecast, Timestamp now) =>
        forecast.Condition switch
        {
            // An ad hoc session reaches the ledger only after its end.
            EvseCondition.Working when ledger.Status == "AVAILABLE"
                && forecast.Taken.Any(each => each.Contains(now)) =>
                new("CHARGING", EvseStatusSource.Owner, null),
            EvseCondition.Working => ledger,
            EvseCondition.Unusable => new("OUTOFORDER", EvseStatusSource.Owner, null),
            _ => new("UNKNOWN", EvseStatusSource.Silence, null),
        };

    private static LedgerStatus OverOwn(LedgerStatus ledger, LedgerState state, EvseShown? shown)
    {
        if (shown is not { Source: StatusSource.Station })
        {
            StatusSource why = shown?.Source ?? StatusSource.Nobody;
            return new("UNKNOWN", (EvseStatusSource)why, null);
        }

        // A station that is free but not offered, or not yet told of a booking, is not free.
        if (shown.Status == EvseStatus.Available && ledger.Status != "AVAILABLE")
        {
            return ledger;
        }

        Timestamp until = state.Clock.ToLedger(shown.ValidUntil);
        return new(
            EnumNames.UpperSnake(shown.Status.ToString()),
            EvseStatusSource.Station,
            ledger.ValidUntil is { } earlier && earlier < until ? earlier : until);
    }
}
