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
    private Task<Dictionary<EvseId, EvseShown>>? _seen;
    private long _seenAt;

    /// <summary>The uptime with observed outages; null if none are recorded.</summary>
    internal Storage.Outages.UptimeReport? Uptime { get; init; }

    internal OutlookView Owners => owners();

    internal Timestamp WallNow => new(wall.GetUtcNow().ToUnixTimeMilliseconds());

    /// <summary>
    /// Of this moment, or of one that is <see cref="PublicApiLimits.StationsSeenFor"/> ago at the
    /// most: strangers ask here, and must not keep the desks busy.
    /// </summary>
    internal Task<Dictionary<EvseId, EvseShown>> OwnEvsesAsync(CancellationToken stop)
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

    private async Task<Dictionary<EvseId, EvseShown>> ReadAsync() =>
        (await stationsAsync(CancellationToken.None)).SelectMany(each => each.Evses)
            .ToDictionary(each => each.Evse, each => each.Shown);
}

/// <summary>
/// The status of EVSEs now: the ledger says whose time it is, the station whether it works and who
/// stands there. Where nobody can say so it is UNKNOWN, never free.
/// </summary>
internal sealed class LiveStatus
{
    private readonly CompanyId _self;
    private readonly Dictionary<EvseId, EvseShown> _own;
    private readonly OutlookView _owners;
    private readonly Timestamp _wallNow;

    private LiveStatus(CompanyId self, Dictionary<EvseId, EvseShown> own, LiveSources sources) =>
        (_self, _own, _owners, _wallNow) = (self, own, sources.Owners, sources.WallNow);

    public static async Task<LiveStatus?> LookAsync(
        CompanyId self, LiveSources? sources, CancellationToken stop) => sources is null
        ? null
        : new LiveStatus(self, await sources.OwnEvsesAsync(stop), sources);

    /// <summary>Puts what is seen over what the ledger says.</summary>
    public LedgerStatus Over(LedgerStatus ledger, LedgerState state, EvseId evse) =>
        ledger.Status is "INOPERATIVE" or "OUTOFORDER" ? ledger
        : evse.Company == _self ? OverOwn(ledger, state, _own.GetValueOrDefault(evse))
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
