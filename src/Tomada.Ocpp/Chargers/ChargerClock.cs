using System.Text.Json;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>How wrong a charger's clock is, as it lies on disk.</summary>
internal sealed record KeptClock(long BehindMs);

/// <summary>
/// When something happened at a charger. What it says at once has the gateway's own time; for what
/// it kept while it had no network its own clock counts, corrected by how wrong it was the last
/// time that it could be compared: some are off by their time zone for ever.
/// </summary>
internal sealed class ChargerClock
{
    private static readonly DateTimeOffset s_neverSet = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    // What was kept comes faster than it happened. What comes as fast as it says, for so long and
    // so exactly, happens now.
    private static readonly TimeSpan s_paceMin = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan s_paceOff = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan s_worthKeeping = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan s_zoneStep = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan s_zoneMax = TimeSpan.FromHours(12);

    private readonly TimeProvider _wall;
    private readonly TimeSpan _liveFor;
    private readonly string _path;
    private TimeSpan _behind;
    private TimeSpan _kept;
    private (DateTimeOffset Said, DateTimeOffset Heard)? _pace;

    /// <param name="folder">The charger's.</param>
    /// <param name="wall">The gateway's clock.</param>
    /// <param name="liveFor">What is older was kept.</param>
    public ChargerClock(string folder, TimeProvider wall, TimeSpan liveFor)
    {
        _wall = wall;
        _liveFor = liveFor;
        _path = Path.Combine(folder, "clock.json");
        long behindMs = JsonFile.Read(_path, ChargerJson.Default.KeptClock)?.BehindMs ?? 0;
        _behind = _kept = TimeSpan.FromMilliseconds(behindMs, 0);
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

    /// <summary>A reading, which tells by its pace whether it happens now.</summary>
    public void Follow(DateTimeOffset? said)
    {
        if (said is not { } time)
        {
            return;
        }

        DateTimeOffset now = _wall.GetUtcNow();
        if (_pace is not { } before
            || (time - before.Said - (now - before.Heard)).Duration() > s_paceOff)
        {
            _pace = (time, now);
        }
        else if (now - before.Heard > s_paceMin)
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
        said is { } time && time > s_neverSet && time + _behind < connectedAt - s_paceOff
            ? time + _behind
            : When(said);

    /// <summary>Returns true if a timestamp is the present in a time zone behind UTC.</summary>
    public bool IsZoneOffset(DateTimeOffset? said)
    {
        if (said is not { } time)
        {
            return false;
        }

        TimeSpan behind = _wall.GetUtcNow() - time;
        TimeSpan zone = s_zoneStep * Math.Round(behind / s_zoneStep);
        return zone > TimeSpan.Zero && zone <= s_zoneMax && (behind - zone).Duration() < s_paceOff;
    }

    /// <summary>Whether a time is so long ago that nobody heard of it then.</summary>
    public bool IsLate(DateTimeOffset at) => _wall.GetUtcNow() - at > _liveFor;
}
