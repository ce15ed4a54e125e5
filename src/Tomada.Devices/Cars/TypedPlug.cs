using Tomada.DeviceApi;
using Tomada.Primitives;
using Tomada.Routing;
using PowerType = Tomada.Ledger.PowerType;

namespace Tomada.Devices;

/// <summary>
/// A simulated car at a simulated station, let in by the code that its driver reads from his phone.
/// </summary>
/// <param name="cableFolder">Where the sockets of this machine's stations are found.</param>
/// <param name="clock">The ledger's.</param>
/// <param name="progress">Told what flows.</param>
public sealed class TypedPlug(string cableFolder, LedgerClock clock, IProgress<CarEvent> progress)
{
    /// <summary>The station ends the charge with its window.</summary>
    private static readonly TimeSpan s_longest = TimeSpan.FromHours(12);

    /// <summary>Charges until so much has flowed, or the station ends it.</summary>
    /// <param name="evse">Where the driver stands.</param>
    /// <param name="code">As <see cref="PlugCode.TryParse"/> gives it.</param>
    /// <param name="vehicle">The car.</param>
    /// <param name="socPermille">What is in it.</param>
    /// <param name="energyWh">How much he wants.</param>
    /// <param name="ct">Pulls the plug.</param>
    /// <exception cref="DriveFailedException">No station is there, or it refused the
    /// code.</exception>
    public Task<Timestamp> ChargeAsync(
        EvseId evse, string code, VehicleModel vehicle, int socPermille, long energyWh,
        CancellationToken ct)
    {
        if (CableFolder.Find(cableFolder, evse) is null)
        {
            throw new DriveFailedException(
                $"No simulated station serves {evse} in {cableFolder}. Check the EVSE id and the "
                + "cables directory.");
        }

        Timestamp now = clock.Now;
        ReservedLegBody leg = new(
            default, evse, new TimeWindow(now, now.Plus(s_longest)), energyWh, Digest.Zero,
            Money.Zero(Currency.Brl), PlugCode.SecretOf(code));
        Battery battery = new(vehicle, vehicle.WhAt(socPermille));
        return new PlugIn("car", battery, clock, cableFolder, progress)
            .ChargeAsync(leg, PowerType.Dc, now, ct);
    }
}
