using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Cars;

/// <summary>Charges a simulated car with a code from the driver app, or with a card.</summary>
public static class CodePlug
{
    private const int StartSocPermille = 300;

    /// <param name="directory">The data directory of a running node, for the ledger clock.</param>
    /// <param name="cables">The directory with the stations' cable sockets.</param>
    /// <param name="presented">The EVSE, and the code or the card.</param>
    /// <param name="energyWh">The energy to charge.</param>
    /// <param name="progress">Receives the car's events.</param>
    /// <param name="stop">Unplugs the car.</param>
    /// <exception cref="UserException">The station rejected the driver.</exception>
    public static async Task ChargeAsync(
        string directory,
        string cables,
        Presented presented,
        long energyWh,
        IProgress<CarEvent> progress,
        CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(directory);
        StatusAnswer status = await control.StatusAsync(stop);
        LedgerClock clock = new(TimeProvider.System);
        clock.Set(Timestamp.Parse(status.LedgerNow), clock.WallNow, status.ClockFactor);
        try
        {
            await new TypedPlug(cables, clock, progress).ChargeAsync(
                presented, VehicleModels.All[0], StartSocPermille, energyWh, stop);
        }
        catch (DriveFailedException failed)
        {
            throw UserException.Failed(failed.Message);
        }
    }
}
