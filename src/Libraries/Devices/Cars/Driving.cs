using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>A simulated car on the road: from place to place, with its battery.</summary>
internal sealed class Driving(
    CarOptions options, DeviceLink link, Battery battery, IProgress<CarEvent> progress)
{
    /// <summary>Where it is; null before its first drive.</summary>
    public string? Place { get; set; }

    private string Name => options.Link.Address.Id;

    /// <summary>
    /// Makes a plan's drive by the ledger clock, and returns the arrival. The car uses all the
    /// planned energy, including the margin, so that it has room for what was reserved.
    /// </summary>
    /// <exception cref="DriveFailedException">The battery ran out.</exception>
    public async Task<Timestamp> RunAsync(
        PlanBody plan, DriveBody drive, Timestamp departed, CancellationToken ct)
    {
        double usualWh = Math.Max(1, drive.Edges.Sum(battery.UsualWh));
        double factor = Math.Max(1, PlannedWh(plan, plan.Drives.IndexOf(drive)) / usualWh);
        Timestamp at = departed;
        long remainingM = drive.LengthM;
        progress.Report(new CarEvent.Departed(Name, drive.From, drive.To, at));
        foreach (EdgeBody edge in drive.Edges)
        {
            at = at.Plus(TimeSpan.FromMilliseconds(edge.LengthM * 3600L / edge.SpeedKmh, 0));
            await link.Clock.WaitUntilAsync(at, ct).ConfigureAwait(false);
            remainingM -= edge.LengthM;
            if (!battery.TryDrive(edge, factor))
            {
                throw new DriveFailedException(
                    $"The battery ran out before {edge.To}. Set its level with 'soc' to continue.");
            }

            Place = edge.To;
            progress.Report(new CarEvent.Passed(
                Name, edge.To, battery.SocPermille, remainingM, at));
            PositionBody position = new(battery.SocPermille, RangeM(edge.SpeedKmh), edge.To);
            await link.SendNowAsync(new UpTopic.Position(), position, ct).ConfigureAwait(false);
        }

        Place = drive.To;
        progress.Report(new CarEvent.Arrived(Name, drive.To, battery.SocPermille, at));
        return at;
    }

    private int PlannedWh(PlanBody plan, int drive)
    {
        if (drive == 0)
        {
            // A plan does not repeat the level at the start.
            return (plan.DrivenWh ?? 0)
                - Enumerable.Range(1, plan.Stops.Length).Sum(later => PlannedWh(plan, later));
        }

        int arrival = plan.Stops.ElementAtOrDefault(drive)?.ArrivalSocPermille
            ?? plan.ArrivalSocPermille;
        return options.Vehicle.WhAt(plan.Stops[drive - 1].DepartureSocPermille - arrival);
    }

    private long RangeM(int speedKmh) =>
        (long)(battery.EnergyWh / options.Vehicle.EnergyWh(1_000, speedKmh) * 1_000);
}
