using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>
/// Sends the commands of legs to their stations. A new command leaves at once, and repeats are
/// paced. A station's acknowledgements count against its rate limit, so unpaced repeats would
/// queue up faster than it can respond, and every hold behind them would time out.
/// </summary>
internal sealed class LegCommands(
    DeviceBroker broker, StationBook stations, LegBook legs, TimeProvider wall)
{
    private readonly Dictionary<StationRecord, TokenBucket> _paces = [];
    private readonly List<LegWork> _repeats = [];

    private long WallMs => wall.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Sends a command if it is due, or leaves it to <see cref="SendRepeats"/>.</summary>
    public void Tell<T>(LegId id, TimeWindow window, LegWork work, CommandOp op, T body)
        where T : class, IDeviceBody<T>
    {
        bool isNew = false;
        if (work.Command is not { } command || command.Op != op)
        {
            command = new PendingCommand(op, broker.NewId());
            (isNew, work.IsResumed) = (!work.IsResumed, false);
            legs.Expect(id, work, command);
        }

        command.Window = window;
        command.Send = to => broker.TrySend(to, new DownTopic.Command(op), command.Id, body);
        if (!IsDue(command))
        {
            return;
        }

        // A hold ends within seconds, so it cannot wait and its repeats cannot pile up.
        if (isNew || op == CommandOp.Hold)
        {
            TrySend(work);
        }
        else
        {
            _repeats.Add(work);
        }
    }

    /// <summary>Sends as many repeats as each station's pace allows, earliest window first.
    /// </summary>
    public void SendRepeats()
    {
        foreach (LegWork work in _repeats.OrderBy(each => each.Command?.Window.From))
        {
            if (!IsDue(work.Command) || stations.Of(work.Evse) is not { } station)
            {
                continue;
            }

            TokenBucket pace = PaceOf(station);
            if (pace.TryTake() && !TrySend(work))
            {
                pace.Return();
            }
        }

        _repeats.Clear();
    }

    private bool IsDue(PendingCommand? command) => command is not null
        && (command.SentMs is not { } sentMs
            || WallMs - sentMs >= (long)HandlerLimits.CommandRetry.TotalMilliseconds);

    private TokenBucket PaceOf(StationRecord station) => _paces.GetValueOrDefault(station)
        ?? (_paces[station] = BrokerLimits.DeviceRate(wall, HandlerLimits.RepeatsPerSecond));

    private bool TrySend(LegWork work)
    {
        PendingCommand command = work.Command!;
        if (stations.Of(work.Evse) is not { } station)
        {
            return false;
        }

        if (command.Op != CommandOp.Release && !TryReleaseWindow(work.Evse, command.Window))
        {
            return false;
        }

        if (!command.Send!(station.Address))
        {
            return false;
        }

        (command.SentMs, work.WasAsked) = (WallMs, true);
        return true;
    }

    /// <summary>A station rejects a window that it still keeps for a leg that has ended.</summary>
    private bool TryReleaseWindow(EvseId evse, TimeWindow window) => legs.At(evse)
        .Select(leg => leg.Work)
        .Where(work => work.Command is { Op: CommandOp.Release, SentMs: null } release
            && release.Window.Overlaps(window))
        .All(TrySend);
}
