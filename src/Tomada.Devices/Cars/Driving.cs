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

    /// <summary>Drives by the ledger clock; when it is there.</summary>
    /// <exception cref="DriveFailedException">The battery ran out.</exception>
    public async Task<Timestamp> RunAsync(
        DriveBody drive, Timestamp departed, CancellationToken ct)
    {
        Timestamp at = departed;
        long remainingM = drive.LengthM;
        progress.Report(new CarEvent.Departed(Name, drive.From, drive.To, at));
        foreach (EdgeBody edge in drive.Edges)
        {
            at = at.Plus(TimeSpan.FromMilliseconds(edge.LengthM * 3600L / edge.SpeedKmh, 0));
            await link.Clock.WaitUntilAsync(at, ct).ConfigureAwait(false);
            remainingM -= edge.LengthM;
            if (!battery.TryDrive(edge))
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

    private long RangeM(int speedKmh) =>
        (long)(battery.EnergyWh / options.Vehicle.EnergyWh(1_000, speedKmh) * 1_000);
}
