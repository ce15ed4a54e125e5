using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Devices.Broker;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>
/// Releases the EVSEs that legs have left. A station that missed the release would keep accepting
/// the secret, and the ledger would reject the session.
/// </summary>
internal sealed class MovedLegs(DeviceBroker broker, TimeProvider wall)
{
    private readonly Dictionary<MessageId, (ReleaseCommand Command, long? SentAt)> _releases = [];

    public void Add(LegId leg, EvseId left) =>
        _releases[broker.NewId()] = (new ReleaseCommand(leg, left, "MOVED"), null);

    /// <summary>Adds the EVSEs that a leg may have left. The ledger names only the first.</summary>
    public void AddAll(LedgerState state, LegId id, Leg leg)
    {
        if (leg.MovedFrom is not { } first)
        {
            return;
        }

        LocationId? location = state.Evses.GetValueOrDefault(leg.Request.Evse)?.Published.Location;
        IEnumerable<EvseId> left = leg.Moves > 1
            ? state.Evses.Where(each => each.Value.Published.Location == location)
                .Select(each => each.Key)
            : [first];
        foreach (EvseId evse in left)
        {
            Add(id, evse);
        }
    }

    /// <summary>Returns the release that an acknowledgement is for, or null.</summary>
    public ReleaseCommand? OnAck(MessageId command) =>
        _releases.Remove(command, out var release) ? release.Command : null;

    /// <summary>Repeats each release until it is acknowledged or no longer needed.</summary>
    public void Send(StationBook stations, LedgerState state, Timestamp now)
    {
        foreach ((MessageId id, (ReleaseCommand command, long? sentAt)) in _releases.ToArray())
        {
            LegRequest? request = state.FindLeg(command.Leg)?.Request;
            bool isDue = sentAt is null
                || wall.GetElapsedTime(sentAt.Value) >= HandlerLimits.CommandRetry;
            if (request is null || request.Evse == command.Evse || request.Window.Until <= now)
            {
                _releases.Remove(id);
            }
            else if (isDue && stations.Of(command.Evse) is { } station && stations.IsAlive(station)
                && broker.TrySend(
                    station.Address, new DownTopic.Command(CommandOp.Release), id, command))
            {
                _releases[id] = (command, wall.GetTimestamp());
            }
        }
    }
}
