using System.Globalization;

namespace Tomada.Ocpp;

/// <summary>
/// Explains the readings of a transaction, in order of time, as runs of one register. If two
/// explanations are possible, it takes the one with less energy.
/// </summary>
/// <param name="Current">The run that is counted. Null before the first reading.</param>
/// <param name="Former">The run before it, to which the register may still return.</param>
/// <param name="Aside">The newest readings, if they do not belong to either.</param>
internal sealed record RegisterTrail(
    RegisterRun? Current = null, RegisterRun? Former = null, RegisterRun? Aside = null)
{
    private const int WhPerKwh = 1_000;

    /// <summary>Returns the trail after a reading that is not older than the last one.</summary>
    public RegisterTrail With(RegisterPoint point, MeterBounds bounds)
    {
        if (Current is null)
        {
            TimeSpan unmetered = point.At - bounds.StartedAt;
            return new(RegisterRun.Of(RunKind.First, point) with { Unmetered = unmetered });
        }

        return Returned(point, bounds, isStop: false)
            ?? Continued(point, bounds, isStop: false)
            ?? Rescaled(point, bounds)
            ?? SetAside(point, bounds);
    }

    /// <summary>Returns the final run, which ends at the stop unless that was set aside.</summary>
    /// <param name="stop">The final reading, if there is one.</param>
    /// <param name="origin">The run of the start reading, if there is one.</param>
    /// <param name="bounds">The transaction's bounds.</param>
    public RegisterRun? Finish(RegisterPoint? stop, RegisterRun? origin, MeterBounds bounds)
    {
        if (stop is not { } point)
        {
            return Aside switch
            {
                not null when Aside.HasRisen() => Aside,

                // No later reading shows whether the value or its time was wrong.
                not null when Aside.Last.Wh > Current!.Last.Wh => Current.Doubted(
                    $"The last reading of {Show(Aside.Last.Wh)} cannot follow the reading of "
                        + $"{Show(Current.Last.Wh)}.",
                    Aside.Last.Wh - Current.Last.Wh),
                _ => Current,
            };
        }

        if (Current is null)
        {
            return With(point, bounds).Current;
        }

        if ((Returned(point, bounds, isStop: true) ?? Continued(point, bounds, isStop: true))
            is { } known)
        {
            return known.Current;
        }

        RegisterTrail after = SetAside(point, bounds);
        if (after.Aside is not { } aside)
        {
            return after.Current;
        }

        // Zero means "no value" here. The readings before it are all that is known.
        if (point.Wh == 0)
        {
            return Finish(null, origin, bounds);
        }

        if (origin is not null && bounds.Reaches(origin, point) && !IsElsewhere(point, bounds))
        {
            return aside.HasRisen() && point.Wh < Current.Last.Wh
                ? origin.With(point).Doubted(MayHaveReset(Current), Current.Last.Wh)
                : origin.With(point);
        }

        return aside.HasTwo ? aside : Finish(null, origin, bounds);
    }

    /// <summary>
    /// Returns the energy if the newest readings and the stop count from zero. They must rise,
    /// unlike a value that was saved before a power cut. Null if they do not fit such a count.
    /// </summary>
    public decimal? TotalIfReset(RegisterPoint stop, MeterBounds bounds)
    {
        if ((Aside ?? Current) is not { } run || stop.Wh <= run.First.Wh)
        {
            return null;
        }

        // After a reboot, readings are set aside if they resemble kWh or a saved value.
        bool mayCountFromZero = Aside is null
            ? run.IsFromZero()
            : bounds.HasRebooted(Current!.Last.At, run.First.At)
                && run.First.Wh < Current.Last.Wh
                && run.First.Wh <= bounds.MostWh(Current.Last.At, run.First.At);
        return mayCountFromZero && bounds.Follows(run, stop) ? run.BeforeWh + stop.Wh : null;
    }

    internal static string Show(decimal wh) =>
        wh.ToString("0.###", CultureInfo.InvariantCulture) + " Wh";

    /// <summary>Handles a register that is back on the scale that it had before.</summary>
    private RegisterTrail? Returned(RegisterPoint point, MeterBounds bounds, bool isStop)
    {
        if (Former is null || !bounds.Follows(Former, point))
        {
            return null;
        }

        RegisterRun returned = Former.With(point);
        if (!bounds.Follows(Current!, point))
        {
            return new(returned);
        }

        // The reading fits both runs. After a return, the energy cannot be less than was counted.
        if (Current!.Kind == RunKind.Jump || returned.CertainWh() < Current.CertainWh())
        {
            return null;
        }

        // Start and stop show the meter's total, and the readings between count from zero.
        if (Current.Kind == RunKind.Reset && !Former.HasRisen())
        {
            return isStop ? new(returned) : null;
        }

        // A small register that fell at a reboot has passed its old value within one interval.
        if (Current.Kind == RunKind.Reboot && Former.Last.Wh <= Ledger.EnergyCheck.ToleranceWh)
        {
            return null;
        }

        return new(returned.Doubted(MayHaveReset(Former), Former.Last.Wh));
    }

    /// <summary>Handles the ordinary reading.</summary>
    private RegisterTrail? Continued(RegisterPoint point, MeterBounds bounds, bool isStop)
    {
        // Stop minus start is preferred even if the last step is too large: the readings between
        // may have been stale, or in kWh.
        RegisterRun current = Current!;
        bool fits = isStop
            ? point.Wh >= current.Last.Wh && bounds.Reaches(current, point)
            : bounds.Follows(current, point);
        if (!fits || IsElsewhere(point, bounds))
        {
            return null;
        }

        RegisterRun next = current.With(point);
        if (Aside is { } low && low.HasRisen() && low.First.Wh < current.Last.Wh
            && low.First.Wh <= bounds.MostWh(current.Last.At, low.First.At)
            && !MayBeKwh(low.Last, bounds) && bounds.Follows(low, point))
        {
            next = next.Doubted(MayHaveReset(current), current.Last.Wh);
        }

        bool hasPassedFormer = Former is not null && current.IsFromZero()
            && (Former.HasRisen() || current.Kind == RunKind.Reboot) && point.Wh > Former.Last.Wh;
        return new(next, hasPassedFormer ? null : Former);
    }

    /// <summary>
    /// Returns whether a reading continues a register that was too high from its first value. Such
    /// a register would otherwise become plausible just because time passes.
    /// </summary>
    private bool IsElsewhere(RegisterPoint point, MeterBounds bounds) =>
        Aside is { HasTwo: true } aside
        && aside.First.Wh > Current!.Last.Wh
        && !bounds.Reaches(Current, aside.First)
        && bounds.Follows(aside, point);

    /// <summary>
    /// Handles readings in kWh that name no unit. Two rising readings with decimals must fit,
    /// because a count from zero can look like one of them.
    /// </summary>
    private RegisterTrail? Rescaled(RegisterPoint point, MeterBounds bounds)
    {
        if (Aside is not { } aside || point.Wh <= aside.Last.Wh)
        {
            return null;
        }

        bool hasDecimals = point.Wh % 1 != 0 || aside.Last.Wh % 1 != 0;
        if (!hasDecimals || !bounds.Follows(Current!, InWh(aside.First)))
        {
            return null;
        }

        RegisterRun before = Current!.With(InWh(aside.Last));
        return bounds.Follows(Current, before.Last) && bounds.Follows(before, InWh(point))
            ? new(before.With(InWh(point)), Former)
            : null;
    }

    /// <summary>Sets a reading aside, and counts the run of such readings once it is credible.
    /// </summary>
    private RegisterTrail SetAside(RegisterPoint point, MeterBounds bounds)
    {
        RegisterRun current = Current!;
        RegisterRun aside = Aside is not null && bounds.Follows(Aside, point)
            ? Begin(Aside.First, point, bounds).With(Aside.Last).With(point)
            : Begin(point, point, bounds);
        bool isCredible = aside.Kind switch
        {
            RunKind.Reboot => true,
            RunKind.Reset => aside.HasRisen(),

            // A start of zero that the meter never left was a placeholder.
            _ => aside.HasRisen() && current.Last.Wh == 0 && !bounds.Reaches(current, aside.First),
        };
        if (!isCredible)
        {
            return this with { Aside = aside };
        }

        // A run that showed only zero is no scale to return to.
        bool isEmpty = current.IsFromZero() && current.Last.Wh == 0;
        return new(aside, isEmpty ? Former : current);
    }

    /// <summary>Begins a run at a reading. The run's newest reading helps to classify it.</summary>
    private RegisterRun Begin(RegisterPoint point, RegisterPoint newest, MeterBounds bounds)
    {
        RegisterRun current = Current!;
        TimeSpan gap = point.At - current.Last.At;
        RunKind kind = MayBeKwh(newest, bounds) ? RunKind.Jump : KindOf(point, bounds);
        RegisterRun run = RegisterRun.Of(kind, point) with
        {
            BeforeWh = current.TotalWh(),
            Unmetered = gap > current.Unmetered ? gap : current.Unmetered,
            Doubt = current.Doubt,
            MissingWh = current.MissingWh,
        };

        // A reading at the very start replaces the base value, and nothing is lost.
        bool isBase = !current.HasRisen() && point.At <= bounds.StartedAt;
        return run.Kind == RunKind.Jump && !isBase
            ? run.Doubted(
                $"The meter jumped from {Show(current.Last.Wh)} to {Show(point.Wh)}.",
                point.Wh - current.Last.Wh)
            : run;
    }

    private RunKind KindOf(RegisterPoint point, MeterBounds bounds)
    {
        RegisterRun current = Current!;
        if (point.Wh >= current.Last.Wh || point.Wh > bounds.MostWh(current.Last.At, point.At))
        {
            return RunKind.Jump;
        }

        if (current.TotalWh() + point.Wh > bounds.MostWh(bounds.StartedAt, point.At))
        {
            return RunKind.Jump;
        }

        // A small fall is a stale or rounded value, or one that was restored after a power cut.
        if (point.Wh * 2 >= current.Last.Wh && current.Last.Wh > Ledger.EnergyCheck.ToleranceWh)
        {
            return RunKind.Jump;
        }

        if (bounds.HasRebooted(current.Last.At, point.At))
        {
            return RunKind.Reboot;
        }

        // If it is above the last reading but one, the last reading may have been too high.
        bool hasFallenFar = point.Wh < current.First.Wh
            || (point.Wh <= current.PreviousWh && point.Wh * 2 < current.Last.Wh);
        return hasFallenFar ? RunKind.Reset : RunKind.Jump;
    }

    /// <summary>Returns whether a reading can be the current register in kWh, perhaps rounded.
    /// </summary>
    private bool MayBeKwh(RegisterPoint point, MeterBounds bounds)
    {
        decimal stepWh = InWh(point).Wh - Current!.Last.Wh;
        return point.Wh > 0 && stepWh > -WhPerKwh
            && stepWh <= bounds.MostWh(Current.Last.At, point.At);
    }

    private static RegisterPoint InWh(RegisterPoint kwh) => kwh with { Wh = kwh.Wh * WhPerKwh };

    private static string MayHaveReset(RegisterRun run) =>
        $"The meter fell from {Show(run.Last.Wh)} and then rose again. It may have been reset.";
}
