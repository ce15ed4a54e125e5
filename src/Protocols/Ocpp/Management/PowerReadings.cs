namespace Tomada.Ocpp;

/// <summary>
/// Finds a station's supply, draw and need from its meter values. It does no IO, and is not
/// thread-safe.
/// </summary>
/// <param name="stored">What earlier readings have shown.</param>
internal sealed class PowerReadings(PowerState stored)
{
    private readonly Dictionary<int, MeterSample> _samples = [];
    private MeasuredDraw _draw = new(stored.MeasuredW) { Excess = new(stored.ExcessW ?? 0) };
    private PowerNeed _need = new();
    private int? _voltageV = stored.VoltageV;
    private int? _efficiencyPercent = stored.EfficiencyPercent;

    /// <summary>Compares a connector's reading with the station's limit.</summary>
    public void Measure(PowerScale scale, int connector, MeterSample sample, TimeSpan now)
    {
        long? powerW = sample.PowerW;
        MeterSample? before = _samples.GetValueOrDefault(connector);
        if (!MeasuredDraw.IsTooSoon(before, sample))
        {
            powerW ??= MeasuredDraw.PowerBetween(before, sample, scale.Charger.MeterFactor);
            _samples[connector] = sample;
        }

        // A high voltage raises the power of amperes, and a low one the current of watts.
        _voltageV = Follow(
            _voltageV, scale.VoltageOf(sample), isHighWorse: scale.IsAmperes && !scale.IsDc);
        _efficiencyPercent = Follow(_efficiencyPercent, EfficiencyOf(scale, sample), false);
        scale = scale with { State = AddTo(scale.State) };
        if (scale.State.HeldW is not { } heldW)
        {
            return;
        }

        // A single-phase car uses a station's whole limit with a third of its power.
        long? ShareOf(long? watts) => watts * scale.ShareVoltageV / scale.VoltageV;
        long? drawW = sample.PhaseCurrentMa is { } currentMa
            ? Math.Max(ShareOf(sample.PowerW) ?? 0, currentMa * scale.AmpereW / 1_000)
            : ShareOf(sample.PowerW) * Math.Max(1, scale.Phases);
        if (drawW is not null)
        {
            _need = _need.After(connector, now, drawW.Value, heldW, scale.AmpereW);
        }

        // With watts alone, the voltage may be just the default. DC is not the grid's current.
        long? currentW = !scale.IsDc && (scale.IsAmperes || scale.Limit.PhaseA is not null)
            ? (long?)sample.PhaseCurrentMa * scale.ShareVoltageV * scale.Load.Spread / 1_000
            : null;
        (powerW, currentW) = (Plausible(ShareOf(powerW)), Plausible(currentW));
        if ((powerW ?? currentW) is not null)
        {
            _draw = _draw.After(connector, new(now, powerW ?? 0, currentW ?? 0), heldW);
        }

        // A value with a wrong unit must not take the power from the other stations.
        long? Plausible(long? watts) => watts <= PhaseLoad.Phases * scale.MaxW ? watts : null;
    }

    /// <summary>Forgets all connectors except those that have a session.</summary>
    public void Keep(int[] inUse) => (_draw, _need) = (_draw.Keep(inUse), _need.Keep(inUse));

    /// <summary>Returns a state with what the readings have shown.</summary>
    public PowerState AddTo(PowerState state)
    {
        _draw = state.HeldW is null ? new() : _draw;
        return state with
        {
            MeasuredW = _draw.PeakW,
            ExcessW = _draw is { PeakW: null, Excess.Watts: > 0 } ? _draw.Excess.Watts : null,
            VoltageV = _voltageV,
            EfficiencyPercent = _efficiencyPercent,
        };
    }

    /// <summary>Describes the station to the allocator.</summary>
    /// <param name="scale">The station.</param>
    /// <param name="busy">The EVSEs at which a car would take power.</param>
    /// <param name="claims">The claim of each EVSE.</param>
    /// <param name="age">The age of its profile. Null if the location's limit is newer.</param>
    public PowerUser Describe(
        PowerScale scale, ChargerEvse[] busy, PowerStandby[] claims, TimeSpan? age)
    {
        PowerState state = scale.State;
        long maxW = scale.OwnMaxW ?? scale.MaxW;
        long demandW = scale.ShareOf(busy.Sum(each => (long)each.PowerMaxW));

        // Otherwise, a car can use its whole limit with less than the share.
        bool showsNeed = scale.Parts == 1 && !(scale.IsDc && scale.IsAmperes);
        long? needW = showsNeed ? _need.For(busy.Length, maxW) : null;
        bool wantsMore = claims.Contains(PowerStandby.Preparing)
            || (busy.Length > 0 && (needW ?? maxW) > scale.CountedW);
        return new PowerUser(
            maxW, state.IsPerEvse ? maxW : Math.Min(maxW, demandW), busy.Length,
            scale.MinW(scale.Parts), scale.StepW, scale.CountedW, state.IsConfirmed,
            IsControllable: state.MeasuredW is null)
        {
            Load = scale.Load,
            AllCarsMinW = scale.MinW(busy.Length),
            ConnectedMinW = scale.MinW(claims.Count(each => each != PowerStandby.NoCar)),
            NeedW = needW,
            Standby = claims.Max(),
            ExcessW = state.ExcessW ?? 0,
            RaiseMinPercent = age switch
            {
                null => 0,
                _ when !wantsMore => ManagementLimits.IdleRaiseMinPercent,
                _ => age < ManagementLimits.SmallRaiseAfter ? ManagementLimits.RaiseMinPercent : 0,
            },
        };
    }

    /// <summary>Takes a worse value at once, but ignores the noise above it.</summary>
    private static int? Follow(int? known, int? measured, bool isHighWorse) =>
        (isHighWorse ? known - measured : measured - known) is int gain and > 0
        && gain * 100 <= known * ManagementLimits.SupplyNoisePercent
            ? known
            : measured ?? known;

    /// <summary>
    /// A low draw says little about the losses at the limit. A ratio outside the range comes from a
    /// copied value, or from an inlet that also feeds another connector.
    /// </summary>
    private static int? EfficiencyOf(PowerScale scale, MeterSample sample) =>
        scale.IsDc && sample.InletW > 0 && sample.PowerW >= scale.State.HeldW / 2
        && 100L * sample.PowerW / sample.InletW is long percent and >= 70 and <= 98
            ? (int)percent
            : null;
}
