using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>Keeps the stations of each location within its power limit.</summary>
internal sealed class PowerSharing(GatewayOptions options, IProgress<ChargerEvent> progress)
{
    private readonly Dictionary<LocationId, Task> _steps = [];
    private readonly HashSet<LocationId> _exceeded = [];

    /// <summary>Starts the next step at each location that has finished its last one.</summary>
    public void Look(ImmutableArray<PowerLimit> limits, IEnumerable<Charger> chargers)
    {
        Dictionary<LocationId, PowerLimit> byLocation =
            limits.DistinctBy(each => each.Location).ToDictionary(each => each.Location);
        ILookup<PowerLimit?, Charger> groups = chargers.ToLookup(
            each => each.Config.Location is { } at ? byLocation.GetValueOrDefault(at) : null);
        foreach (Charger each in groups[null].Where(each => each.Manager.Power.HasProfile))
        {
            _ = Task.Run(each.Manager.Power.ReleaseAsync);
        }

        foreach (PowerLimit limit in byLocation.Values)
        {
            if (_steps.GetValueOrDefault(limit.Location) is not { IsCompleted: false })
            {
                Step(limit, [.. groups[limit].Select(each => each.Manager.Power)
                    .Where(each => each.IsCounted)
                    .OrderBy(each => each.Charger, StringComparer.Ordinal)]);
            }
        }
    }

    private void Step(PowerLimit limit, ChargerPower[] stations)
    {
        Array.ForEach(stations, each => each.Enforce(limit));
        PowerUser[] users = [.. stations.Select(each => each.Describe(limit))];
        ImmutableArray<PowerChange> changes = PowerAllocator.NextChanges(limit, users);
        if (!changes.IsEmpty)
        {
            _steps[limit.Location] = Task.Run(() => SendAsync(limit, stations, users, changes));
            return;
        }

        (long heldW, long load) = limit.DrawOf([.. users.Select(each => (each.Load, each.HeldW))]);
        if (heldW <= limit.LimitW && load <= limit.LoadMax)
        {
            _exceeded.Remove(limit.Location);
        }
        else if (_exceeded.Add(limit.Location))
        {
            string excess = heldW > limit.LimitW
                ? $"{heldW} W, but its limit is {limit.LimitW} W"
                : $"{load / PhaseLoad.Phases} W on one phase, but its limit is "
                    + $"{limit.LoadMax / PhaseLoad.Phases} W";
            progress.Report(new ChargerEvent.Odd(
                string.Empty,
                $"location {limit.Location} can draw {excess}. "
                + "'tomada ocpp power-limits' shows which stations are offline or reject it."));
        }
    }

    private async Task SendAsync(
        PowerLimit limit, ChargerPower[] stations, PowerUser[] users,
        ImmutableArray<PowerChange> changes)
    {
        await Task.WhenAll(changes.Select(
            each => stations[each.Index].LimitAsync(each.LimitW, limit)))
            .ConfigureAwait(false);
        if (changes.Any(each => users[each.Index].Cars > 0
            && stations[each.Index].Describe(limit).HeldW < users[each.Index].HeldW))
        {
            await Task.Delay(options.Patience.PowerSettles, options.Wall).ConfigureAwait(false);
        }
    }
}
