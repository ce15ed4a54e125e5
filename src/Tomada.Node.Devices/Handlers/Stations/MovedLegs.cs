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

    public void OnAck(MessageId command) => _releases.Remove(command);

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
