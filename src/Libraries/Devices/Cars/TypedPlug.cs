using Tomada.DeviceApi;
using Tomada.Primitives;
using Tomada.Routing;
using PowerType = Tomada.Ledger.PowerType;

namespace Tomada.Devices;

/// <summary>What a driver presents at a station.</summary>
/// <param name="Evse">The EVSE.</param>
/// <param name="Code">A plug code, as <see cref="PlugCode.TryParse"/> returns it.</param>
/// <param name="Card">The id of a card.</param>
public sealed record Presented(EvseId Evse, string? Code = null, string? Card = null);

/// <summary>A simulated car at a simulated station, authorized by a plug code or a card.</summary>
/// <param name="cableFolder">Where the sockets of this machine's stations are found.</param>
/// <param name="clock">The ledger clock.</param>
/// <param name="progress">Receives the car's events.</param>
public sealed class TypedPlug(string cableFolder, LedgerClock clock, IProgress<CarEvent> progress)
{
    /// <summary>The station ends the charge with its window.</summary>
    private static readonly TimeSpan s_longest = TimeSpan.FromHours(12);

    /// <summary>Charges until so much has flowed, or the station ends it.</summary>
    /// <param name="presented">The EVSE, and the code or the card.</param>
    /// <param name="vehicle">The car.</param>
    /// <param name="socPermille">Its state of charge.</param>
    /// <param name="energyWh">The energy to charge.</param>
    /// <param name="ct">Pulls the plug.</param>
    /// <exception cref="DriveFailedException">No station is there, or it rejected the driver.
    /// </exception>
    public Task<Timestamp> ChargeAsync(
        Presented presented, VehicleModel vehicle, int socPermille, long energyWh,
        CancellationToken ct)
    {
        if (CableFolder.Find(cableFolder, presented.Evse) is null)
        {
            throw new DriveFailedException(
                $"No simulated station serves {presented.Evse} in {cableFolder}. Check the EVSE id "
                + "and the cables directory.");
        }

        Timestamp now = clock.Now;
        ReservedLegBody leg = new(
            default, presented.Evse, new TimeWindow(now, now.Plus(s_longest)), energyWh,
            Digest.Zero, Money.Zero(Currency.Brl),
            presented.Code is { } code ? PlugCode.SecretOf(code) : []);
        Battery battery = new(vehicle, vehicle.WhAt(socPermille));
        return new PlugIn("car", battery, clock, cableFolder, progress) { Card = presented.Card }
            .ChargeAsync(leg, PowerType.Dc, now, ct);
    }
}
