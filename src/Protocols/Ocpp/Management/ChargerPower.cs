using System.Text.Json;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>Sends power limits to one station, and tracks the most that it can draw.</summary>
/// <param name="parts">The charging station's shared state.</param>
/// <param name="wantsPower">Whether a car at an EVSE would take power.</param>
/// <param name="standby">Returns an EVSE's claim while its car would not.</param>
internal sealed class ChargerPower(
    ChargerParts parts, Func<ChargerEvse, bool> wantsPower,
    Func<ChargerEvse, PowerStandby> standby)
{
    /// <summary>Stands in for a removed limit, to convert a station's own maximum.</summary>
    private static readonly PowerLimit s_noLimit = new(default, 0, VoltageV: 230);

    private readonly Lock _gate = new();
    private readonly PowerReadings _readings = new(PowerState.Read(parts.Folder));
    private volatile PowerState _state = PowerState.Read(parts.Folder, parts.Odd);
    private volatile PowerLimit? _limit;
    private (PowerLimit? Limit, long UnitW, int Connection, long At) _accepted;
    private long? _repeatedAt;
    private long? _failedAt;
    private int _boots;
    private int _rejections;
    private volatile int _connections;
    private int _isSending;
    private volatile bool _hasAskedForAmperes;

    public string Charger => parts.Config.Id;

    /// <summary>Whether the gateway may have changed the station's profiles.</summary>
    public bool HasProfile => _state is { HasProfile: true } or { Own: not null };

    /// <inheritdoc cref="PowerState.HeldW"/>
    public long? HeldW => _state.HeldW;

    /// <summary>
    /// A station counts from its first connection. While it is empty, that waits for the clearing
    /// of its old profiles, so that the other stations do not lose their power for those seconds.
    /// </summary>
    public bool IsCounted => HasProfile || (parts.Profile.Seen.HasConnected
        && (!parts.IsConnected || !parts.Profile.Has(Leftover.Profiles)
            || parts.Config.Evses.Any(each => standby(each) != PowerStandby.NoCar)));

    private bool IsControllable
    {
        get
        {
            lock (_gate)
            {
                return parts.IsConnected && !parts.Stopping.IsCancellationRequested
                    && !parts.Profile.Has(Leftover.Profiles)
                    && (_failedAt is not { } at
                        || parts.Wall.GetElapsedTime(at) >= ManagementLimits.ResendAfter);
            }
        }
    }

    public PowerUser Describe(PowerLimit limit)
    {
        ChargerEvse[] busy = [.. parts.Config.Evses.Where(wantsPower)];
        PowerStandby[] claims = [.. parts.Config.Evses.Select(standby)];
        lock (_gate)
        {
            PowerScale scale = new(parts.Config, _state, limit);
            PowerUser user = _readings.Describe(
                scale, busy, claims,
                _accepted.Limit == limit ? parts.Wall.GetElapsedTime(_accepted.At) : null);
            return user with
            {
                IsConfirmed = user.IsConfirmed && _accepted.Connection == _connections
                    && _accepted.UnitW == scale.UnitW && !MayChangeUnit(limit),
                IsControllable = user.IsControllable && IsControllable,
            };
        }
    }

    /// <summary>Returns whether a profile with this purpose could override the gateway's.</summary>
    public bool YieldsTo(string purpose) => HasProfile
        && (_state.IsPerEvse || purpose is not ("TxProfile" or "TxDefaultProfile"));

    /// <summary>Repeats a limit that the station ignores. Some obey only the second one.</summary>
    public void Enforce(PowerLimit limit)
    {
        _limit = limit;
        if (_state is not { MeasuredW: not null, HeldW: { } heldW })
        {
            return;
        }

        if (_repeatedAt is { } at && parts.Wall.GetElapsedTime(at) < ManagementLimits.ResendAfter)
        {
            return;
        }

        _repeatedAt = parts.Wall.GetTimestamp();
        _ = Task.Run(() => LimitAsync(heldW, limit));
    }

    /// <inheritdoc cref="PowerReadings.Measure"/>
    public void Measure(int connector, MeterSample sample)
    {
        lock (_gate)
        {
            if (_limit is { } limit)
            {
                _readings.Measure(
                    new(parts.Config, _state, limit), connector, sample,
                    parts.Wall.GetElapsedTime(0));
            }
        }
    }

    /// <summary>Stores what the readings of the connectors with a session have shown.</summary>
    public void Look(int[] inUse)
    {
        lock (_gate)
        {
            _readings.Keep(inUse);
            Save(_state);
        }
    }

    /// <summary>Some stations drop their profile with the connection, so it is sent again.
    /// </summary>
    public void Connected()
    {
        lock (_gate)
        {
            _failedAt = null;
            _connections++;
        }
    }

    /// <summary>Counts the station at full power again, because it may have lost its profile.
    /// </summary>
    /// <param name="dropsOwn">Whether an operator has cleared its maximum on purpose.</param>
    public void Forget(bool dropsOwn = false)
    {
        lock (_gate)
        {
            _boots++;
            _failedAt = null;
            if (_state.HasProfile)
            {
                // New firmware may accept a limit for the whole station.
                Save(new PowerState(
                    HasProfile: true, IsAmperes: _state.IsPerEvse ? null : _state.IsAmperes,
                    Own: dropsOwn ? null : _state.Own));
            }
        }
    }

    /// <summary>Sends a limit. If that fails, the station is not controllable for a while.
    /// </summary>
    public Task LimitAsync(long limitW, PowerLimit limit) => SendAloneAsync(() =>
    {
        PowerScale from = new(parts.Config, _state, limit);
        return SetAsync(
            limit, to => Math.Min(to.Convert(limitW, from), to.OwnMaxW ?? long.MaxValue));
    });

    /// <summary>Gives a station that has no limit its own maximum back, or else clears the
    /// gateway's profile.</summary>
    public Task ReleaseAsync() => SendAloneAsync(async () =>
    {
        if (_state.Own is { } own)
        {
            static long ShareOf(PowerScale to) => Math.Max(to.OwnW ?? 0, to.MinW(to.Parts));
            if (!await SetAsync(_limit ?? s_noLimit, ShareOf).ConfigureAwait(false))
            {
                return false;
            }

            Change(_ => new PowerState());
            if (own.Limit == 0)
            {
                parts.Odd("had a maximum of 0, and now charges with the lowest current. Give its "
                    + "location a power limit, or send ClearChargingProfile for its full power.");
            }

            return true;
        }

        Change(_ => new PowerState(HasProfile: true));
        CallEnd end = await parts.TellAsync(
            "clear power limit", version => version.Management.ClearPowerLimit())
            .ConfigureAwait(false);
        bool isCleared = end.Status is "Accepted" or "Unknown" || ChargerSetup.IsUnsupported(end);
        Change(_ => new PowerState(HasProfile: !isCleared));
        return isCleared;
    });

    /// <summary>Replaces an own maximum of 0, with which the station would never charge.</summary>
    public Task EndPauseAsync() => SendAloneAsync(async () =>
    {
        bool isPaused = !HasProfile
            && await OwnMaximum.ReadAsync(parts).ConfigureAwait(false) is { Limit: 0 };
        bool isDone = isPaused ? await TakeOverAsync().ConfigureAwait(false) : parts.IsConnected;
        if (isDone)
        {
            parts.Profile.Cleared(Leftover.Pause);
        }

        return isDone;
    });

    private async Task SendAloneAsync(Func<Task<bool>> send)
    {
        if (!IsControllable || Interlocked.Exchange(ref _isSending, 1) == 1)
        {
            return;
        }

        bool isDone = false;
        try
        {
            isDone = await send().ConfigureAwait(false);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            parts.Odd($"cannot store its power limit: {failure.Message}");
        }
        finally
        {
            lock (_gate)
            {
                _failedAt = isDone || !parts.IsConnected ? null : parts.Wall.GetTimestamp();
            }

            Volatile.Write(ref _isSending, 0);
        }
    }

    /// <summary>
    /// Stores the station's own maximum, and clears it. It would override the gateway's profile
    /// from a higher stack level, and in OCPP 2.0.1 it would cause a rejection at the same level.
    /// </summary>
    private async Task<bool> TakeOverAsync()
    {
        (int connection, OwnMaximum? stored) = (_connections, _state.Own);
        OwnMaximum? own = stored ?? await OwnMaximum.ReadAsync(parts).ConfigureAwait(false);
        if (!parts.IsConnected || connection != _connections)
        {
            return false;
        }

        Change(state => state with { Own = own });
        CallEnd end = await parts.TellAsync(
            "clear own maximum", version => version.Management.ClearProfiles(isPerEvse: false))
            .ConfigureAwait(false);
        if (!parts.IsConnected || connection != _connections)
        {
            return false;
        }

        // Without such a profile, the schedule showed only what the station still applies itself.
        bool hadNone = end is { IsAnswered: true, IsAccepted: false };
        Change(state => state with { HasProfile = true, Own = hadNone ? stored : own });
        return true;
    }

    /// <summary>Sends a share in each possible form, until the station accepts one.</summary>
    private async Task<bool> SetAsync(PowerLimit limit, Func<PowerScale, long> shareOf)
    {
        if (!_state.HasProfile && !await TakeOverAsync().ConfigureAwait(false))
        {
            return false;
        }

        CallEnd end = CallEnd.None("no profile was sent");
        foreach ((bool isAmperes, bool isPerEvse) in await FormsAsync(limit).ConfigureAwait(false))
        {
            PowerScale scale = new(
                parts.Config, _state with { IsAmperes = isAmperes, IsPerEvse = isPerEvse }, limit);
            end = await SendAsync(scale, shareOf(scale)).ConfigureAwait(false);
            if (end is not { IsAnswered: true, IsAccepted: false })
            {
                break;
            }
        }

        _rejections = end.IsAccepted ? 0 : _rejections + (end.IsAnswered ? 1 : 0);
        if (end.IsAccepted)
        {
            return true;
        }

        string error = ChargerProfile.Clean(end.ToString());
        if (_state.Error != error)
        {
            parts.Odd($"did not accept its power limit ({error}); the other stations at its "
                + "location get only the power that it cannot draw");
        }

        Change(state => state with { Error = error });
        return false;
    }

    /// <summary>
    /// Returns the forms of a profile to try. A station may reject one only because it is busy, and
    /// a later form can halve its power. So it keeps an accepted form, and gets a new one twice.
    /// </summary>
    private async Task<(bool IsAmperes, bool IsPerEvse)[]> FormsAsync(PowerLimit limit)
    {
        bool? isAmperes = _rejections < ManagementLimits.FormTries ? _state.IsAmperes : null;
        bool isKnown = isAmperes is not null;
        if (!isKnown || _state.HeldW is null || MayChangeUnit(limit))
        {
            _hasAskedForAmperes = PrefersAmperes(limit);
            isAmperes = await ReadUnitAsync(_hasAskedForAmperes).ConfigureAwait(false) ?? isAmperes;
        }

        bool first = _state.Own?.IsAmperes == true && parts.Config.Phases != 0;
        bool[] units = isAmperes is { } known ? [known] : [first, !first];
        return isKnown
            ? [(units[0], _state.IsPerEvse)]
            : [.. from isPerEvse in (bool[])[false, true]
                  from unit in units
                  from form in Enumerable.Repeat((unit, isPerEvse), 2)
                  select form];
    }

    /// <summary>
    /// Only amperes are certain to limit a single-phase car at a three-phase station. A limit in
    /// watts alone stays in watts, because its voltage may be just the default.
    /// </summary>
    private bool PrefersAmperes(PowerLimit limit) =>
        (limit.PhaseA is not null || _state.Own?.IsAmperes == true)
        && parts.Config is { Phases: null or PhaseLoad.Phases, PhaseMaxW: null };

    private bool MayChangeUnit(PowerLimit limit) =>
        _state.IsAmperes == false && PrefersAmperes(limit) && !_hasAskedForAmperes;

    /// <summary>Returns whether to send amperes, or null if the station reports no unit.</summary>
    private async Task<bool?> ReadUnitAsync(bool prefersAmperes)
    {
        IOcppManagement? used = null;
        CallEnd end = await parts.TellAsync(
            "charging rate unit", version => (used = version.Management).Get(used.RateUnitKey))
            .ConfigureAwait(false);
        string[] units = end.Payload is { } payload
            ? [.. used!.ReadEntries(payload).SelectMany(
                each => (each.Value ?? string.Empty).ToUpperInvariant()
                    .Split(',', StringSplitOptions.TrimEntries))]
            : [];
        bool takesAmperes = units.Any(each => each is "CURRENT" or "A");
        if (units.Any(each => each is "POWER" or "W"))
        {
            return takesAmperes && prefersAmperes;
        }

        return takesAmperes ? true : null;
    }

    private async Task<CallEnd> SendAsync(PowerScale scale, long shareW)
    {
        long sentW = shareW - (shareW % scale.UnitW);
        PowerState before;
        int boots, connection;
        lock (_gate)
        {
            if (parts.Stopping.IsCancellationRequested)
            {
                return CallEnd.None("the gateway is stopping");
            }

            // Stored first: if the response is lost, the station may have either limit.
            (before, boots, connection) = (_state, _boots, _connections);
            long mayHoldW = (scale with { State = before }).Convert(sentW, scale);
            Save(before with
            {
                HeldW = before.HeldW is { } heldW ? Math.Max(heldW, mayHoldW) : null,
                IsConfirmed = false,
            });
        }

        // The profile starts in the past, so that it applies even if the station's clock is slow.
        ProfileLimit limit = new(
            sentW / scale.UnitW, scale.IsAmperes, scale.Phases == 1,
            parts.Wall.GetUtcNow().AddDays(-1), scale.State.IsPerEvse);
        CallEnd end = await parts.TellAsync(
            "power limit", version => version.Management.LimitPower(limit)).ConfigureAwait(false);
        lock (_gate)
        {
            if (boots == _boots && end.IsAccepted)
            {
                _accepted = (scale.Limit, scale.UnitW, connection, parts.Wall.GetTimestamp());
                Save(scale.State with { HeldW = sentW, IsConfirmed = true, Error = null });
            }
            else if (boots == _boots && end.Status is not null)
            {
                Save(before);
            }
        }

        return end;
    }

    private void Change(Func<PowerState, PowerState> change)
    {
        lock (_gate)
        {
            Save(change(_state));
        }
    }

    private void Save(PowerState state)
    {
        state = _readings.AddTo(state);
        if (state != _state && !parts.Stopping.IsCancellationRequested)
        {
            AtomicFile.WriteSynced(
                Path.Combine(parts.Folder, PowerState.FileName),
                JsonSerializer.Serialize(state, ManagementJson.Default.PowerState));
            _state = state;

            // Time without power is not billed, so transactions must learn of the new limit.
            parts.Wakeup.Set();
        }
    }
}
