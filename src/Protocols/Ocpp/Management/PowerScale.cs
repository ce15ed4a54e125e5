namespace Tomada.Ocpp;

/// <summary>
/// Converts a station's share to its profile, and to its draw at the grid. A share is the profile's
/// watts, or its amperes at the location's voltage, so a new reading never changes its meaning.
/// </summary>
/// <param name="Charger">The station.</param>
/// <param name="State">What is known about its profile and its supply.</param>
/// <param name="Limit">Its location's limit.</param>
public sealed record PowerScale(ChargerConfig Charger, PowerState State, PowerLimit Limit)
{
    /// <summary>IEC 61851 cannot signal a lower current to a car.</summary>
    internal const int AcCurrentMinA = 6;

    /// <summary>A DC station may apply amperes to its output, at up to this voltage.</summary>
    private const int DcVoltageMaxV = 1_000;

    /// <summary>Below this voltage, only a small station is wired from phase to neutral.</summary>
    private const int LowVoltageV = 150;
    private const int SmallStationA = 20;
    private const int WattsStepW = 10;

    private static readonly double s_betweenPhases = Math.Sqrt(PhaseLoad.Phases);

    /// <summary>The share at which it draws its rated power.</summary>
    public long MaxW => ShareOf(Charger.PowerMaxW);

    /// <summary>The share at which it counts, because it may be drawing that much.</summary>
    public long CountedW => Math.Min(Math.Max(State.HeldW ?? MaxW, State.MeasuredW ?? 0), MaxW);

    /// <summary>
    /// The share that its own maximum allows. No fuse is as weak as the lowest charging current, so
    /// such a value is only the last share of an earlier backend.
    /// </summary>
    public long? OwnMaxW => OwnW > MinW(1) && OwnW < MaxW ? OwnW : null;

    public PhaseLoad Load
    {
        get
        {
            // With a limit in watts alone, the location's voltage may be just the default.
            double perWatt = Limit.PhaseA is null
                ? Math.Min(1, (double)Limit.VoltageV / VoltageV)
                : (double)Limit.VoltageV / VoltageV;
            double power = IsDc
                ? 100.0 / (State.EfficiencyPercent ?? ManagementLimits.DcEfficiencyPercent)
                : (double)VoltageV / ShareVoltageV;

            // A limit in amperes applies to each phase, but one in watts could be drawn from one.
            bool isBalanced = Charger.PhaseMaxW is null && Phases is 0 or PhaseLoad.Phases;
            bool isPair = Charger.GridPhase > PhaseLoad.Phases;
            bool isSpread = IsAmperes && !IsDc && !IsBetweenPhases && !isPair;
            return new PhaseLoad(
                isBalanced || isSpread ? GridPhases : 1,
                Charger.PhaseMaxW is { } phaseMaxW ? ShareOf(phaseMaxW) : null,
                IsBetweenPhases && !isPair ? null : Charger.GridPhase, power, power * perWatt);
        }
    }

    /// <summary>The station's phases, or 0 for DC.</summary>
    internal int Phases => Charger.Phases ?? PhaseLoad.Phases;

    internal bool IsDc => Phases == 0;

    internal bool IsAmperes => State.IsAmperes == true;

    /// <summary>Until it is measured, a large station in a 127/220 V grid counts at 220 V.
    /// </summary>
    internal int VoltageV => State.VoltageV
        ?? (IsSinglePhase && Limit.VoltageV < LowVoltageV
            && Charger.Evses.Any(each => each.PowerMaxW > SmallStationA * Limit.VoltageV)
                ? (int)Math.Round(Limit.VoltageV * s_betweenPhases)
                : Limit.VoltageV);

    /// <summary>The watts of a share for one ampere on one phase.</summary>
    internal int ShareVoltageV => IsAmperes && !IsDc ? Limit.VoltageV : VoltageV;

    /// <summary>The watts of a share for one ampere on all its phases.</summary>
    internal long AmpereW => (long)GridPhases * ShareVoltageV;

    /// <summary>With a limit for each transaction, every EVSE takes an equal part of the share.
    /// </summary>
    internal int Parts => State.IsPerEvse ? Charger.Evses.Length : 1;

    /// <summary>The watts of a share for one unit of the profile.</summary>
    internal long UnitW =>
        Parts * (!IsAmperes ? 1 : IsDc ? Math.Max(DcVoltageMaxV, AmpereW) : AmpereW);

    internal long StepW => IsAmperes ? UnitW : UnitW * WattsStepW;

    internal long? OwnW => State.Own switch
    {
        null => null,
        { IsAmperes: true } own => own.Limit * (IsAmperes ? UnitW / Parts : AmpereW),
        var own => IsDc ? own.Limit : own.Limit * ShareVoltageV / VoltageV,
    };

    private int GridPhases => IsDc ? PhaseLoad.Phases : Phases;

    private bool IsSinglePhase =>
        Phases is 1 or 2 || (!IsDc && Charger.PhaseMaxW >= Charger.PowerMaxW);

    private bool IsBetweenPhases => IsSinglePhase && IsFarAbove(VoltageV, Limit.VoltageV);

    /// <summary>Returns the lowest share at which so many cars can charge.</summary>
    internal long MinW(int cars)
    {
        // A station may convert watts with its measured voltage, or with the nominal one.
        long carW = AcCurrentMinA * GridPhases * Math.Max(ShareVoltageV, Limit.VoltageV);
        return ((carW * cars) + StepW - 1) / StepW * StepW;
    }

    /// <summary>Returns the share for a rated power, which refers to the nominal voltage.</summary>
    internal long ShareOf(long ratedW) =>
        IsAmperes && IsBetweenPhases ? (long)Math.Ceiling(ratedW / s_betweenPhases) : ratedW;

    /// <summary>Returns the share for the same draw as a share in another unit.</summary>
    internal long Convert(long shareW, PowerScale from) =>
        shareW * ShareVoltageV / from.ShareVoltageV;

    /// <summary>Returns the voltage across one of its phases, if a reading shows it.</summary>
    internal int? VoltageOf(MeterSample sample)
    {
        double? volts = sample.InletV ?? (IsDc ? null : sample.OutletV);
        if (!IsSinglePhase)
        {
            bool isBetween =
                IsFarAbove(volts, Limit.VoltageV) || volts > ManagementLimits.MeasuredMaxV;
            volts = isBetween ? volts / s_betweenPhases : volts;
        }
        else if (sample is { PowerW: { } powerW, PhaseCurrentMa: int currentMa and > 0 }
            && IsFarAbove(powerW * 1_000.0 / currentMa, volts ?? Limit.VoltageV))
        {
            // A station between two phases may report each of them against neutral.
            volts = (volts * s_betweenPhases) ?? (powerW * 1_000.0 / currentMa);
        }

        return volts is >= ManagementLimits.MeasuredMinV and <= ManagementLimits.MeasuredMaxV
            && sample.PowerW != 0 ? (int)Math.Round(volts.Value) : null;
    }

    private static bool IsFarAbove(double? volts, double neutralV) => volts > 1.5 * neutralV;
}
