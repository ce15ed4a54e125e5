using System.Collections.Immutable;
using System.Globalization;
using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>The result of one reading.</summary>
/// <param name="Meter">The meter after it.</param>
/// <param name="PowerW">The present power, at most the EVSE's. Null if the reading is of another
/// connector or is not the newest, and so shows nothing about the present.</param>
/// <param name="Notes">Lines for the log.</param>
internal sealed record MeterStep(TransactionMeter Meter, int? PowerW, ImmutableArray<string> Notes);

/// <summary>The result of a transaction.</summary>
/// <param name="EnergyWh">The energy to bill. It is at least the meter's certain energy.</param>
/// <param name="Doubt">Present if the readings do not establish the energy.</param>
/// <param name="SignedValues">What the meter signed.</param>
/// <param name="Notes">Lines for the log.</param>
internal sealed record MeterResult(
    long EnergyWh, EnergyDoubt? Doubt, ImmutableArray<SignedValue> SignedValues,
    ImmutableArray<string> Notes);

/// <summary>
/// Counts the energy that flowed through one connector in one transaction. It is immutable, does no
/// IO and is stored with the transaction as JSON. See docs/concepts/sessions.md.
/// </summary>
/// <param name="Settings">The EVSE's limits when the transaction started.</param>
/// <param name="StartedAt">By the gateway's clock.</param>
/// <param name="StationStartedAt">By the station's clock.</param>
/// <param name="Origin">The start reading.</param>
/// <param name="Settled">The readings before <paramref name="Recent"/>.</param>
/// <param name="Recent">The newest readings, in order of time.</param>
/// <param name="Reboots">When the station rebooted.</param>
/// <param name="SignedValues">The signed values that are kept.</param>
/// <param name="CertainWh">The energy so far. It never decreases.</param>
/// <param name="End">The reading with the context Transaction.End.</param>
/// <param name="NoteCount">How many notes were logged.</param>
/// <param name="HasUnusable">Whether a value could not be used.</param>
internal sealed record TransactionMeter(
    MeterSettings Settings, DateTimeOffset StartedAt, DateTimeOffset? StationStartedAt,
    RegisterRun? Origin, RegisterTrail Settled, ImmutableArray<RegisterPoint> Recent,
    ImmutableArray<DateTimeOffset> Reboots, ImmutableArray<SignedValue> SignedValues,
    long CertainWh = 0, RegisterPoint? End = null, int NoteCount = 0, bool HasUnusable = false)
{
    // A meter that counts kWh reports a thousandth, and even a full car draws more than this share.
    private const double PowerShareMin = 0.002;

    // A shorter transaction can deliver almost no energy.
    private static readonly TimeSpan s_shortMax = TimeSpan.FromMinutes(5);

    /// <summary>Starts counting.</summary>
    /// <param name="settings">The EVSE's limits.</param>
    /// <param name="at">The start by the gateway's clock.</param>
    /// <param name="stationAt">The start by the station's clock, uncorrected.</param>
    /// <param name="register">meterStart. If null, a later Transaction.Begin reading is used.
    /// </param>
    public static TransactionMeter Start(
        MeterSettings settings, DateTimeOffset at, DateTimeOffset? stationAt,
        RegisterValue? register)
    {
        TransactionMeter meter = new(settings, at, stationAt, null, new(), [], [], []);
        return register is { } value ? meter.WithBase(value) : meter;
    }

    /// <summary>Continues a transaction that an earlier version stored.</summary>
    public static TransactionMeter Resume(
        MeterSettings settings, DateTimeOffset startedAt, DateTimeOffset heardAt, EnergyCount count)
    {
        TransactionMeter meter = Start(settings, startedAt, null, null);
        if ((count.BeforeFallWh ?? count.RegisterWh) is not { } registerWh)
        {
            return meter;
        }

        RegisterRun run = RegisterRun.Of(RunKind.First, new(startedAt, registerWh));
        run = count.FlowedWh <= meter.Bounds().MostWh(startedAt, heardAt)
            ? run with { BeforeWh = count.FlowedWh }
            : run.Doubted("The stored energy is more than the EVSE can deliver.", count.FlowedWh);
        return meter with { Origin = run, Settled = new(run), CertainWh = (long)run.BeforeWh };
    }

    /// <summary>Records a reboot of the station, at which its meter may restart from zero.
    /// </summary>
    public TransactionMeter Rebooted(DateTimeOffset at) =>
        this with { Reboots = [.. Reboots.Add(at).TakeLast(MeterLimits.RebootsMax)] };

    /// <summary>Takes a reading. Readings may be repeated and may arrive in any order.</summary>
    /// <param name="sample">The reading.</param>
    /// <param name="at">Its time by the gateway's clock.</param>
    /// <param name="connector">The connector that the message names, if any.</param>
    public MeterStep Add(MeterSample sample, DateTimeOffset at, int? connector = null)
    {
        if (connector is { } other && other != Settings.Connector)
        {
            return Note(null, $"ignored a reading of connector {other}, which is another meter");
        }

        TransactionMeter meter = sample.Begin is { } begin ? WithBase(begin) : this;
        meter = meter with
        {
            SignedValues = SignedValueList.Add(SignedValues, sample.SignedValues),
            HasUnusable = HasUnusable || sample.Unusable is not null,
        };
        MeterStep step = meter.Count(sample, TimeOf(at, sample.At));
        if (sample.Unusable is { } why)
        {
            MeterStep noted = step.Meter.Note(step.PowerW, why);
            step = step with { Meter = noted.Meter, Notes = step.Notes.AddRange(noted.Notes) };
        }

        return step;
    }

    /// <summary>
    /// Returns the least time from the highest recent reading to a register value. It is negative
    /// for a lower value.
    /// </summary>
    public TimeSpan LeastTime(RegisterValue register)
    {
        decimal? highestWh = Recent.Max(each => (decimal?)each.Wh) ?? Origin?.Last.Wh;
        double hours = (double)(InWh(register) - highestWh ?? 0)
            / Math.Max(1, Settings.PowerMaxW) / Settings.ClockFactor;
        return TimeSpan.FromHours(Math.Clamp(hours, -1, OcppLimits.LateMax.TotalHours));
    }

    /// <summary>Returns the result. Add the readings of the stop message first.</summary>
    /// <param name="at">When energy stopped flowing, by the gateway's clock.</param>
    /// <param name="stationAt">The same by the station's clock, uncorrected.</param>
    /// <param name="register">meterStop. If null, the Transaction.End reading is used.</param>
    /// <param name="isPowerCut">Whether the stop names a power loss or a reboot as its reason.
    /// </param>
    public MeterResult Finish(
        DateTimeOffset at, DateTimeOffset? stationAt, RegisterValue? register,
        bool isPowerCut = false)
    {
        DateTimeOffset until = ((DateTimeOffset[])
            [at, TimeOf(at, stationAt), StartedAt, .. Recent.Select(each => each.At)]).Max();
        decimal? stopWh = register is { } value ? InWh(value) : End?.Wh;
        MeterResult result = FinishAt(until, stopWh);
        if (result.Doubt is not null && End is { } end && end.Wh != stopWh
            && FinishAt(until, end.Wh) is { Doubt: null } better)
        {
            string note = $"set aside meterStop {RegisterTrail.Show(stopWh!.Value)}: the reading "
                + "with the context Transaction.End is used";
            return better with { Notes = better.Notes.Add(note) };
        }

        result = FinishWithoutSavedValue(until, stopWh, isPowerCut, result) ?? result;
        return stopWh is { } wh ? WithDoubtOfReset(result, new(until, wh)) : result;
    }

    /// <summary>
    /// Adds a doubt if the last readings also fit a reset, which would give more energy. The energy
    /// stays the same, because the other explanation could overcharge.
    /// </summary>
    private MeterResult WithDoubtOfReset(MeterResult result, RegisterPoint stop)
    {
        MeterBounds bounds = Bounds();
        long claimedWh = Claim(Walk(Recent, bounds).TotalIfReset(stop, bounds) ?? 0);
        if (result.Doubt is not null || claimedWh <= result.EnergyWh)
        {
            return result;
        }

        EnergyDoubt doubt = new("The last readings may count from zero after a reset.", claimedWh);
        return result with
        {
            Doubt = doubt,
            Notes = result.Notes.Add(NoteOf(doubt, result.EnergyWh)),
        };
    }

    private static string NoteOf(EnergyDoubt doubt, long energyWh) =>
        $"the energy is in doubt, and {energyWh} Wh are certain. {doubt.Why}";

    /// <summary>
    /// Ends at the last reading before a power cut if the final value is below it. Stations save
    /// their register only now and then, so that value neither refutes energy nor adds any.
    /// </summary>
    /// <returns>Null if no power cut explains the final value.</returns>
    private MeterResult? FinishWithoutSavedValue(
        DateTimeOffset until, decimal? stopWh, bool isPowerCut, MeterResult withValue)
    {
        // The newest readings can have that value too, as those of the stop message do.
        decimal? finalWh = stopWh > 0 || Recent.IsEmpty ? stopWh : Recent[^1].Wh;
        int repeats = Recent.Reverse().TakeWhile(each => each.Wh == finalWh).Count();
        TransactionMeter before = this with { Recent = Recent[..^repeats] };
        RegisterTrail trail = Walk(before.Recent, Bounds());
        if (trail.Current is not { } run || !(finalWh < run.Last.Wh)
            || trail.Aside?.HasRisen() == true)
        {
            return null;
        }

        // A transaction that has outlasted a reboot can have counted on from zero.
        bool isNewCount = finalWh < run.First.Wh && withValue.Doubt is null;
        bool hasRebooted = Bounds().HasRebooted(run.Last.At, Reboots.Append(until).Max());
        return isPowerCut || (hasRebooted && !isNewCount) ? before.FinishAt(until, null) : null;
    }

    private MeterResult FinishAt(DateTimeOffset until, decimal? stopWh)
    {
        RegisterPoint? stop = stopWh is { } wh ? new RegisterPoint(until, wh) : null;
        MeterBounds bounds = Bounds();
        RegisterRun? run = Walk(Recent, bounds).Finish(stop, Origin, bounds);
        long energyWh = Math.Max(CertainWh, (long)(run?.TotalWh() ?? 0));
        EnergyDoubt? doubt = DoubtOf(run, stop, until, energyWh);
        List<string> notes = [];
        if (doubt is not null)
        {
            // A value after a fall may be an older one that the station saved, not new energy.
            if (run is not null && !(doubt.ClaimedWh <= energyWh))
            {
                energyWh = Math.Max(CertainWh, (long)run.CertainWh());
            }

            notes.Add(NoteOf(doubt, energyWh));
        }
        else if (run?.Last != stop || stop is null)
        {
            notes.Add($"has no usable final reading: {energyWh} Wh flowed up to the last one");
        }

        TimeSpan time = (until - StartedAt) * Settings.ClockFactor;
        if (time > s_shortMax && energyWh > 0 && Settings.UnitWh == 1
            && energyWh < Settings.PowerMaxW * time.TotalHours * PowerShareMin)
        {
            notes.Add(string.Create(
                CultureInfo.InvariantCulture,
                $"reports {energyWh} Wh in {time.TotalMinutes:F0} min at up to "
                + $"{Settings.PowerMaxW} W. If its meter counts kWh, run 'tomada ocpp add' again "
                + $"with --meter-kwh."));
        }

        return new MeterResult(energyWh, doubt, SignedValues, [.. notes]);
    }

    private EnergyDoubt? DoubtOf(
        RegisterRun? run, RegisterPoint? stop, DateTimeOffset until, long energyWh)
    {
        if (run is null || (Origin is null && !run.HasTwo))
        {
            return HasUnusable || until - StartedAt > MeterLimits.UnmeteredMax
                ? new EnergyDoubt("The station sent too few usable readings of the energy.")
                : null;
        }

        if (IsTruncatedAttempt(stop, energyWh))
        {
            return null;
        }

        // A stop that is a little below a rounded reading is no contradiction.
        if (stop is { Wh: > 0 } point && run.Last != point
            && !(point.Wh <= run.Last.Wh && run.Last.Wh - point.Wh <= MeterLimits.RoundingWh))
        {
            // Only a value below the whole run can count from zero. Any other may refute it.
            return new EnergyDoubt(
                $"The final reading of {RegisterTrail.Show(point.Wh)} cannot follow the reading of "
                + $"{RegisterTrail.Show(run.Last.Wh)}.",
                Claim(run.TotalWh() + point.Wh - (point.Wh >= run.First.Wh ? run.Last.Wh : 0)));
        }

        // With a clock that stands still, the final reading looks like a better start reading.
        if (until <= StartedAt && stop?.Wh - Origin?.First.Wh - energyWh is { } restWh
            && restWh > MeterLimits.RoundingWh)
        {
            return new EnergyDoubt(
                "The meter rose, but the start and the stop have the same timestamp.",
                Claim(energyWh + restWh));
        }

        if (energyWh - run.TotalWh() > MeterLimits.RoundingWh)
        {
            return new EnergyDoubt(
                $"The readings during the session add up to {energyWh} Wh, which is more than "
                + "the final reading allows.",
                Claim(run.TotalWh()));
        }

        if (run.Doubt is not null)
        {
            return new EnergyDoubt(run.Doubt, Claim(run.TotalWh() + run.MissingWh));
        }

        TimeSpan unmetered = ((TimeSpan[])[run.Unmetered, until - run.Last.At]).Max();
        return unmetered > MeterLimits.UnmeteredMax
            ? new EnergyDoubt(
                $"The meter was reset or sent no reading, so {(long)unmetered.TotalMinutes} "
                + "minutes of the session are not metered.")
            : null;
    }

    /// <summary>A final reading in whole kWh can be below the start of a failed attempt.</summary>
    private bool IsTruncatedAttempt(RegisterPoint? stop, long energyWh) =>
        stop is { } point && Origin?.First.Wh - point.Wh is > 0 and < 1_000
        && point.Wh > Bounds().MostWh(StartedAt, point.At)
        && energyWh < Ledger.LedgerLimits.FailedAttemptWh
        && point.At - StartedAt <= MeterLimits.UnmeteredMax;

    private static long Claim(decimal wh) => (long)Math.Clamp(wh, 0, DeviceLimits.MeterWhMax);

    private MeterStep Count(MeterSample sample, DateTimeOffset time)
    {
        if (time < StartedAt - MeterLimits.SameMoment)
        {
            return sample.Register is null
                ? new MeterStep(this, null, [])
                : Note(null, "set aside a reading from before the start");
        }

        if (sample.Register is not { } register)
        {
            return new MeterStep(this, Limit(sample.PowerW), []);
        }

        RegisterPoint point = new(time > StartedAt ? time : StartedAt, InWh(register));
        TransactionMeter meter = sample.IsEnd ? this with { End = point } : this;
        return Recent.Contains(point) || point.At < (Settled.Aside ?? Settled.Current)?.Last.At
            ? new MeterStep(meter, null, [])
            : meter.Insert(point, sample.PowerW);
    }

    private MeterStep Insert(RegisterPoint point, int? powerW)
    {
        MeterBounds bounds = Bounds();
        int place = Recent.Count(each => each.At <= point.At);
        RegisterTrail before = Walk(Recent[..place], bounds);
        RegisterTrail with = before.With(point, bounds);
        RegisterTrail after =
            Recent[place..].Aggregate(with, (trail, each) => trail.With(each, bounds));
        ImmutableArray<RegisterPoint> recent = Recent.Insert(place, point);
        bool isFull = recent.Length > MeterLimits.RecentReadingsMax;
        TransactionMeter meter = this with
        {
            Settled = isFull ? Settled.With(recent[0], bounds) : Settled,
            Recent = isFull ? recent.RemoveAt(0) : recent,
            CertainWh = Math.Max(CertainWh, (long)after.Current!.CertainWh()),
        };

        double hours = (point.At - before.Current?.Last.At)?.TotalHours ?? 0;
        double? meanW =
            hours > 0 ? (meter.CertainWh - CertainWh) / hours / Settings.ClockFactor : 0;
        int? presentW = place == Recent.Length ? Limit(powerW ?? meanW) : null;
        if (before.Current is not { } run
            || (with.Aside is null && with.Current!.First == run.First))
        {
            return new MeterStep(meter, presentW, []);
        }

        string step = $"{RegisterTrail.Show(point.Wh)} after {RegisterTrail.Show(run.Last.Wh)}";
        return with.Aside is null
            ? meter.Note(presentW, $"the meter changed its scale or was reset: {step}")
            : meter.Note(
                place == Recent.Length ? Limit(powerW) : null,
                $"set aside a reading that cannot be true: {step}");
    }

    private TransactionMeter WithBase(RegisterValue register)
    {
        RegisterPoint point = new(StartedAt, InWh(register));
        if (Origin is not null)
        {
            // meterStart was a placeholder if Transaction.Begin is far above it.
            bool isBetter = Origin.First.Wh == 0 && !Settled.Current!.HasTwo
                && !Bounds().Follows(Origin, point) && !Recent.Contains(point);
            return isBetter && Settled.Aside is null ? Insert(point, null).Meter : this;
        }

        // The settled readings count only if they are on the scale of this one.
        RegisterRun origin = RegisterRun.Of(RunKind.First, point);
        RegisterTrail settled = new(origin);
        if (Settled.Current is { } run)
        {
            settled = run.Kind == RunKind.First && Bounds().Follows(origin, run.First)
                ? Settled with { Current = run with { First = point, Unmetered = default } }
                : Settled;
        }

        return this with { Origin = origin, Settled = settled };
    }

    /// <summary>
    /// Returns the time of a message. The station's clock orders readings that arrive late or
    /// together, but only as long as it agrees with the gateway's clock.
    /// </summary>
    private DateTimeOffset TimeOf(DateTimeOffset at, DateTimeOffset? stationAt)
    {
        if (stationAt - StationStartedAt is not { } elapsed)
        {
            return at;
        }

        bool agrees = (elapsed - (at - StartedAt)).Duration() <= OcppLimits.LiveFor;
        bool isBetter = at < StartedAt && elapsed >= TimeSpan.Zero && elapsed <= OcppLimits.LateMax;
        return agrees || isBetter ? StartedAt + elapsed : at;
    }

    private MeterStep Note(int? powerW, string note) => NoteCount < MeterLimits.NotesMax
        ? new MeterStep(this with { NoteCount = NoteCount + 1 }, powerW, [note])
        : new MeterStep(this, powerW, []);

    private RegisterTrail Walk(ImmutableArray<RegisterPoint> points, MeterBounds bounds) =>
        points.Aggregate(Settled, (trail, each) => trail.With(each, bounds));

    private MeterBounds Bounds() => new(Settings, StartedAt, Reboots);

    private decimal InWh(RegisterValue value) => value.Wh * (value.IsKwh ? 1 : Settings.UnitWh);

    private int? Limit(double? powerW) =>
        powerW is { } value ? (int)Math.Clamp(value, 0, Settings.PowerMaxW) : null;
}
