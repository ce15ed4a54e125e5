using System.Text.Json;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>How wrong a charger's clock is, as it lies on disk.</summary>
internal sealed record KeptClock(long BehindMs);

/// <summary>
/// Estimates the error of a charging station's clock, for statuses and starts that were queued
/// offline. A transaction keeps the offset of its start in its <see cref="TransactionClock"/>.
/// </summary>
internal sealed class ChargerClock
{
    private static readonly DateTimeOffset s_neverSet = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly TimeSpan s_worthKeeping = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan s_zoneStep = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan s_zoneMax = TimeSpan.FromHours(12);

    private readonly TimeProvider _wall;
    private readonly TimeSpan _liveFor;
    private readonly string _path;
    private TimeSpan _behind;
    private TimeSpan _kept;
    private (DateTimeOffset Said, DateTimeOffset Heard)? _pace;
    private long _bootedAt;

    /// <param name="folder">The charger's.</param>
    /// <param name="wall">The gateway's clock.</param>
    /// <param name="liveFor">What is older was kept.</param>
    /// <param name="warn">Logs a damaged file.</param>
    public ChargerClock(
        string folder, TimeProvider wall, TimeSpan liveFor, Action<string>? warn = null)
    {
        _wall = wall;
        _liveFor = liveFor;
        _path = Path.Combine(folder, "clock.json");
        long behindMs = JsonFile.Read(_path, ChargerJson.Default.KeptClock, warn)?.BehindMs ?? 0;
        _behind = _kept = TimeSpan.FromMilliseconds(behindMs, 0);
    }

    /// <summary>When the station last booted, since the gateway started.</summary>
    public DateTimeOffset BootedAt => new(Volatile.Read(ref _bootedAt), TimeSpan.Zero);

    public static bool WasNeverSet(DateTimeOffset? said) => said <= s_neverSet;

    /// <summary>Forgets the offset, because a station sets its clock when it boots.</summary>
    public void Rebooted()
    {
        Volatile.Write(ref _bootedAt, _wall.GetUtcNow().UtcTicks);
        _pace = null;
        Compare(_wall.GetUtcNow());
    }

    /// <summary>Something that is known to happen now: the clocks can be compared.</summary>
    public void Compare(DateTimeOffset? said)
    {
        if (said is { } time && time > s_neverSet)
        {
            _behind = _wall.GetUtcNow() - time;
            if ((_behind - _kept).Duration() > s_worthKeeping)
            {
                _kept = _behind;
                AtomicFile.WriteSynced(_path, JsonSerializer.Serialize(
                    new KeptClock((long)_kept.TotalMilliseconds), ChargerJson.Default.KeptClock));
            }
        }
    }

    /// <summary>Learns from the pace of statuses. A queue is sent faster than it filled.</summary>
    public void Follow(DateTimeOffset? said)
    {
        if (said is not { } time)
        {
            return;
        }

        DateTimeOffset now = _wall.GetUtcNow();
        if (_pace is not { } before
            || !TransactionClock.IsSame(time - before.Said - (now - before.Heard)))
        {
            _pace = (time, now);
        }
        else if (now - before.Heard > OcppLimits.ClockPaceMin)
        {
            _pace = (time, now);
            Compare(time);
        }
    }

    /// <summary>The time by the gateway's clock.</summary>
    /// <param name="said">By the charger's clock; null when it does not say.</param>
    public DateTimeOffset When(DateTimeOffset? said)
    {
        DateTimeOffset now = _wall.GetUtcNow();
        return said is { } time && time > s_neverSet && IsLate(time + _behind)
            ? time + _behind
            : now;
    }

    /// <summary>
    /// Like <see cref="When"/>, but also trusts a recent timestamp from before the connection
    /// opened, because that message was queued.
    /// </summary>
    public DateTimeOffset WhenQueued(DateTimeOffset? said, DateTimeOffset connectedAt) =>
        said is { } time && time > s_neverSet
            && time + _behind < connectedAt - OcppLimits.ClockSlack
            ? time + _behind
            : When(said);

    /// <summary>Returns true if a timestamp is in the future, or from a clock that was never set.
    /// </summary>
    public bool IsImpossible(DateTimeOffset? said) =>
        WasNeverSet(said) || said + _behind > _wall.GetUtcNow() + OcppLimits.LiveFor;

    /// <summary>Returns true if a timestamp is the present in a time zone behind UTC.</summary>
    public bool IsZoneOffset(DateTimeOffset? said)
    {
        if (said is not { } time)
        {
            return false;
        }

        TimeSpan behind = _wall.GetUtcNow() - time;
        TimeSpan zone = s_zoneStep * Math.Round(behind / s_zoneStep);
        return zone > TimeSpan.Zero && zone <= s_zoneMax && TransactionClock.IsSame(behind - zone);
    }

    /// <summary>Whether a time is so long ago that nobody heard of it then.</summary>
    public bool IsLate(DateTimeOffset at) => _wall.GetUtcNow() - at > _liveFor;
}
