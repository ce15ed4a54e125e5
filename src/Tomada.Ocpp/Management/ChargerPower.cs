using System.Text.Json;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>A station's charging profile, in <c>power.json</c>.</summary>
/// <param name="HeldW">The most that it can draw. Null if it may have no limit.</param>
/// <param name="IsConfirmed">Whether it has accepted a limit of exactly that power.</param>
/// <param name="HasProfile">Whether it may hold a profile, which must be cleared later.</param>
/// <param name="IsAmperes">Whether it needs amperes. Null until that is known.</param>
/// <param name="Error">Its response to the last profile, if it did not accept it.</param>
/// <param name="IsPerEvse">Whether it accepts only a limit for each transaction.</param>
/// <param name="MeasuredW">What its meter shows, while it ignores its limit.</param>
/// <param name="ExcessW">How far its meter is above a limit that it follows.</param>
public sealed record PowerState(
    long? HeldW = null, bool IsConfirmed = false, bool HasProfile = false, bool? IsAmperes = null,
    string? Error = null, bool IsPerEvse = false, long? MeasuredW = null, long? ExcessW = null)
{
    internal const string FileName = "power.json";

    /// <summary>Returns the power at which a station with this maximum counts.</summary>
    public long CountedW(long maxW) => Math.Min(Math.Max(HeldW ?? maxW, MeasuredW ?? 0), maxW);

    public static PowerState Read(string folder, Action<string>? warn = null) =>
        JsonFile.Read(Path.Combine(folder, FileName), ManagementJson.Default.PowerState, warn)
            ?? new();
}

/// <summary>Sends power limits to one station, and tracks the most that it can draw.</summary>
/// <param name="parts">The charging station's shared state.</param>
/// <param name="wantsPower">Whether a car at an EVSE would take power.</param>
/// <param name="standby">Returns an EVSE's claim while its car would not.</param>
internal sealed class ChargerPower(
    ChargerParts parts, Func<ChargerEvse, bool> wantsPower,
    Func<ChargerEvse, PowerStandby> standby)
{
    /// <summary>IEC 61851 cannot signal a lower current to a car.</summary>
    public const int AcCurrentMinA = 6;

    /// <summary>A DC station may apply amperes to its output, at up to this voltage.</summary>
    private const int DcVoltageMaxV = 1_000;
    private const int StepW = 10;
    private const int ThreePhases = 3;

    private readonly Lock _gate = new();
    private readonly Dictionary<int, MeterSample> _samples = [];
    private volatile PowerState _state = PowerState.Read(parts.Folder, parts.Odd);
    private volatile PowerLimit? _limit;
    private MeasuredDraw _draw = DrawOf(PowerState.Read(parts.Folder));
    private volatile PowerNeed _need = new();
    private long? _repeatedAt;
    private long? _failedAt;
    private int _boots;
    private volatile int _connections;
    private volatile int _acceptedConnection;
    private int _isSending;
    private volatile bool _hasAskedForAmperes;

    public string Charger => parts.Config.Id;

    /// <summary>Whether a profile of the gateway may be stored in the station.</summary>
    public bool HasProfile => _state.HasProfile;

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

    private int Phases => parts.Config.Phases ?? ThreePhases;

    public PowerUser Describe(PowerLimit limit)
    {
        (PowerState state, int voltageV) = (_state, limit.VoltageV);
        ChargerEvse[] busy = [.. parts.Config.Evses.Where(wantsPower)];
        PowerStandby[] claims = [.. parts.Config.Evses.Select(standby)];
        long maxW = parts.Config.PowerMaxW;

        // With a limit for each transaction, every EVSE takes an equal part of the station's share.
        int count = CountOf(state.IsPerEvse);
        long stepW = (state.IsAmperes == true ? WattsPerAmpere(voltageV) : StepW) * count;
        long carW = AcCurrentMinA * GridAmpereW(voltageV);
        long MinW(int cars) => ((carW * cars) + stepW - 1) / stepW * stepW;
        bool isConfirmed =
            state.IsConfirmed && _acceptedConnection == _connections && !MayChangeUnit(limit);

        // Otherwise, a car can use its whole limit with less than the share.
        bool showsNeed = count == 1 && !(Phases == 0 && state.IsAmperes == true);
        return new PowerUser(
            maxW, state.IsPerEvse ? maxW : busy.Sum(each => (long)each.PowerMaxW), busy.Length,
            MinW(count), stepW, state.CountedW(maxW), isConfirmed,
            IsControllable && state.MeasuredW is null)
        {
            Load = PhaseLoad.Of(parts.Config, state),
            AllCarsMinW = MinW(busy.Length),
            ConnectedMinW = MinW(claims.Count(each => each != PowerStandby.NoCar)),
            NeedW = showsNeed ? _need.For(busy.Length, maxW) : null,
            Standby = claims.Max(),
            ExcessW = state.ExcessW ?? 0,
        };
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

    /// <summary>Compares a connector's reading with the station's limit.</summary>
    public void Measure(int connector, MeterSample sample)
    {
        lock (_gate)
        {
            long? powerW = sample.PowerW;
            MeterSample? before = _samples.GetValueOrDefault(connector);
            if (!MeasuredDraw.IsTooSoon(before, sample))
            {
                powerW ??= MeasuredDraw.PowerBetween(before, sample, parts.Config.MeterFactor);
                _samples[connector] = sample;
            }

            if (_limit is not { } limit || _state.HeldW is not { } heldW)
            {
                return;
            }

            TimeSpan now = parts.Wall.GetElapsedTime(0);
            if (PowerNeed.DrawOf(sample, Phases, limit.VoltageV) is { } drawW)
            {
                _need = _need.After(connector, now, drawW, heldW, GridAmpereW(limit.VoltageV));
            }

            // With watts alone, the voltage may be just the default. DC is not the grid's current.
            bool hasAmperes = Phases > 0 && (_state.IsAmperes == true || limit.PhaseA is not null);
            long voltageV = limit.VoltageV * PhaseLoad.Of(parts.Config, _state).Spread;
            long? currentW = hasAmperes ? sample.PhaseCurrentMa * voltageV / 1_000 : null;
            (powerW, currentW) = (Plausible(powerW), Plausible(currentW));
            if ((powerW ?? currentW) is not null)
            {
                _draw = _draw.After(connector, new(now, powerW ?? 0, currentW ?? 0), heldW);
            }
        }

        // A value with a wrong unit must not take the power from the other stations.
        long? Plausible(long? watts) =>
            watts <= ThreePhases * parts.Config.PowerMaxW ? watts : null;
    }

    /// <summary>Stores what the readings of the connectors with a session have shown.</summary>
    public void Look(int[] inUse)
    {
        lock (_gate)
        {
            (_draw, _need) = (_draw.Keep(inUse), _need.Keep(inUse));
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
    public void Forget()
    {
        lock (_gate)
        {
            _boots++;
            _failedAt = null;
            if (_state.HasProfile)
            {
                Save(new PowerState(HasProfile: true));
            }
        }
    }

    /// <summary>Sends a limit. If that fails, the station is not controllable for a while.
    /// </summary>
    public Task LimitAsync(long limitW, PowerLimit limit) => SendAloneAsync(async () =>
    {
        (bool? isAmperes, int voltageV) = (_state.IsAmperes, limit.VoltageV);
        if (isAmperes is null || MayChangeUnit(limit))
        {
            _hasAskedForAmperes = PrefersAmperes(limit);
            isAmperes = await ReadUnitAsync(_hasAskedForAmperes).ConfigureAwait(false) ?? isAmperes;
        }

        bool[] units = isAmperes is { } known ? [known] : [false, true];
        bool[] scopes = _state.IsPerEvse ? [true] : [false, true];
        CallEnd end = CallEnd.None("no profile was sent");
        foreach ((bool isPerEvse, bool unit) in scopes.SelectMany(x => units.Select(y => (x, y))))
        {
            end = await SendAsync(limitW, voltageV, unit, isPerEvse).ConfigureAwait(false);
            if (end is not { IsAnswered: true, IsAccepted: false })
            {
                break;
            }
        }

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
    });

    /// <summary>Removes the gateway's profile from a station that no longer has a limit.</summary>
    public Task ClearAsync() => SendAloneAsync(async () =>
    {
        Change(_ => new PowerState(HasProfile: true));
        CallEnd end = await parts.TellAsync(
            "clear power limit", version => version.Management.ClearPowerLimit())
            .ConfigureAwait(false);
        bool isCleared = end.Status is "Accepted" or "Unknown" || ChargerSetup.IsUnsupported(end);
        Change(_ => new PowerState(HasProfile: !isCleared));
        return isCleared;
    });

    private static MeasuredDraw DrawOf(PowerState state) =>
        new(state.MeasuredW) { Excess = new(state.ExcessW ?? 0) };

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
    /// Only amperes are certain to limit a single-phase car at a three-phase station. A limit in
    /// watts alone stays in watts, because its voltage may be just the default.
    /// </summary>
    private bool PrefersAmperes(PowerLimit limit) =>
        limit.PhaseA is not null && Phases == ThreePhases && parts.Config.PhaseMaxW is null;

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

    private async Task<CallEnd> SendAsync(long limitW, int voltageV, bool isAmperes, bool isPerEvse)
    {
        long unitW = (isAmperes ? WattsPerAmpere(voltageV) : 1) * CountOf(isPerEvse);
        long sentW = limitW - (limitW % unitW);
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
            Save(before with
            {
                HeldW = before.HeldW is { } heldW ? Math.Max(heldW, sentW) : null,
                IsConfirmed = false,
                HasProfile = true,
            });
        }

        // The profile starts in the past, so that it applies even if the station's clock is slow.
        ProfileLimit limit = new(
            sentW / unitW, isAmperes, Phases == 1, parts.Wall.GetUtcNow().AddDays(-1), isPerEvse);
        CallEnd end = await parts.TellAsync(
            "power limit", version => version.Management.LimitPower(limit)).ConfigureAwait(false);
        lock (_gate)
        {
            if (boots == _boots && end.Status is not null)
            {
                _acceptedConnection = end.IsAccepted ? connection : _acceptedConnection;
                Save(end.IsAccepted
                    ? new PowerState(sentW, true, true, isAmperes, IsPerEvse: isPerEvse)
                    : before);
            }
        }

        return end;
    }

    private int CountOf(bool isPerEvse) => isPerEvse ? parts.Config.Evses.Length : 1;

    private long GridAmpereW(int voltageV) => (Phases == 0 ? ThreePhases : Phases) * voltageV;

    private long WattsPerAmpere(int voltageV) =>
        Phases == 0 ? Math.Max(DcVoltageMaxV, ThreePhases * voltageV) : Phases * voltageV;

    private void Change(Func<PowerState, PowerState> change)
    {
        lock (_gate)
        {
            Save(change(_state));
        }
    }

    private void Save(PowerState state)
    {
        _draw = state.HeldW is null ? new() : _draw;
        long? excessW = _draw is { PeakW: null, Excess.Watts: > 0 } ? _draw.Excess.Watts : null;
        state = state with { MeasuredW = _draw.PeakW, ExcessW = excessW };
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
