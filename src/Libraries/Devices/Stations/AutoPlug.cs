using System.Threading.Channels;
using Tomada.DeviceApi;
using Tomada.Routing;
using PowerType = Tomada.Ledger.PowerType;

namespace Tomada.Devices;

/// <summary>Plugs a simulated car in after each remote start that no other car uses.</summary>
/// <param name="parts">The EVSE.</param>
/// <param name="reservedWh">Returns the energy of the reservation that a secret opens.</param>
internal sealed class AutoPlug(SocketParts parts, Func<byte[], long?> reservedWh)
    : IProgress<CarEvent>
{
    private const int StartSocPermille = 50;
    private const long AdHocWh = 20_000;

    /// <summary>A simulated car on this machine plugs itself in within this time.</summary>
    private static readonly TimeSpan s_delay = TimeSpan.FromSeconds(1);

    private readonly Channel<bool> _starts = Channel.CreateBounded<bool>(1);

    public void Wake() => _starts.Writer.TryWrite(true);

    public async Task RunAsync(CancellationToken ct)
    {
        LedgerClock clock = parts.Link.Clock;
        await foreach (bool _ in _starts.Reader.ReadAllAsync(ct).ConfigureAwait(false))
        {
            await Task.Delay(s_delay, clock.Wall, ct).ConfigureAwait(false);
            if (parts.Invitation.Find(clock.Now, clock) is { Command: var start })
            {
                await ChargeAsync(start, ct).ConfigureAwait(false);
            }
        }
    }

    public void Report(CarEvent value)
    {
        // The station's own events describe the session.
    }

    private async Task ChargeAsync(StartCommand start, CancellationToken ct)
    {
        if ((start.Secret is { } secret ? reservedWh(secret) : AdHocWh) is not { } energyWh)
        {
            return;
        }

        // The driver's car is unknown, and the fastest one finishes within any planned window.
        VehicleModel car = VehicleModels.All.MinBy(each =>
            each.WhAt(StartSocPermille) is var from && from + energyWh <= each.BatteryWh
                ? each.ChargingTime(from, from + energyWh, PowerType.Dc, parts.Evse.PowerMaxW)
                : TimeSpan.MaxValue)!;
        try
        {
            await new TypedPlug(parts.Options.CableFolder, parts.Link.Clock, this)
                .ChargeAsync(new(start.Evse), car, StartSocPermille, energyWh, ct)
                .ConfigureAwait(false);
        }
        catch (DriveFailedException failed)
        {
            parts.Progress.Report(new StationEvent.Warned(parts.Name, failed.Message));
        }
    }
}
