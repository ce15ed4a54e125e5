using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Fleet;

/// <summary>The ledger as a fleet needs it: its clock, and what it has of the sessions.</summary>
internal sealed class FleetLedger : IDisposable
{
    private readonly PublicClient _public;
    private readonly string _data;

    public FleetLedger(string data, NodeEndpoints node)
    {
        _data = data;
        _public = PublicClient.ForSimulation(node, data);
        Log = new LogTail(_public);
    }

    public LogTail Log { get; }

    /// <summary>Sets how fast the clock runs, as the only member of a simulated network.</summary>
    public async Task SetClockAsync(int factor, CancellationToken stop)
    {
        await Log.UpdateAsync(stop);
        Rules now = Log.Applied.OfType<SetRules>().LastOrDefault()?.Rules ?? Rules.Default;
        if (now.ClockFactor == factor)
        {
            return;
        }

        SetRules rules = new(now with
        {
            Version = now.Version + 1,
            ClockFactor = factor,
            // Stations answer in wall time: what they have of it must not shrink with the factor.
            DecisionMaxMs = Math.Min(
                Rules.DecisionMostMs, Rules.Default.DecisionMaxMs * factor),
        });
        using ControlClient control = ControlClient.Open(_data);
        SubmitAnswer answer = await control.SubmitAsync(rules, stop);
        if (answer.Outcome != nameof(OutcomeCode.Applied)
            || (await control.StatusAsync(stop)).ClockFactor != factor)
        {
            throw UserException.Failed(
                $"Cannot set the ledger clock ({answer.Message()}). --clock-factor needs a "
                + "simulated network in which this company is the only member.");
        }
    }

    /// <summary>What the journals of these stations and the ledger say of their sessions.</summary>
    public async Task<FleetCheck> CheckAsync(FleetDevices devices, CancellationToken stop)
    {
        await Log.UpdateAsync(stop);
        HashSet<EvseId> evses =
            [.. devices.Stations.SelectMany(each => each.Evses).Select(each => each.Id)];
        HashSet<SessionId> ours = [.. Log.Applied.OfType<StartSession>()
            .Where(each => evses.Contains(each.Start.Evse)).Select(each => each.Start.Session)];
        return FleetCheck.Of(
            devices.Stations.SelectMany(each => KeptSession.ReadAll(each.Link.Folder))
                .SelectMany(each => each.Messages),
            Log.Applied.Where(each => each switch
            {
                StartSession start => ours.Contains(start.Start.Session),
                ReportMeter meter => ours.Contains(meter.Reading.Session),
                EndSession end => ours.Contains(end.End.Session),
                _ => false,
            }));
    }

    /// <summary>Reservations that may still become something, as id and state.</summary>
    public async Task<IReadOnlyList<string>> OpenTripsAsync(CancellationToken stop) =>
        await _public.Trips().Where(each => each.State is TripState.Held or TripState.Confirmed)
            .Select(each => $"{each.Id} {each.State.ToString().ToUpperInvariant()}")
            .ToListAsync(stop);

    public void Dispose() => _public.Dispose();
}
