using System.Diagnostics.CodeAnalysis;
using Tomada.DeviceApi;
using Tomada.Node.Devices;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>
/// What stations were told of legs, found by leg, by EVSE and by the command that waits for its
/// acknowledgement: nothing that a device says makes anybody go through all legs.
/// </summary>
internal sealed class LegBook(TimeProvider wall)
{
    private readonly long _backMs =
        (wall.GetUtcNow() + HandlerLimits.StationsReturn).ToUnixTimeMilliseconds();

    private readonly Dictionary<LegId, LegWork> _legs = [];
    private readonly Dictionary<EvseId, SortedSet<LegId>> _byEvse = [];
    private readonly Dictionary<MessageId, LegId> _byCommand = [];

    /// <summary>Trips of which it has legs, in no order.</summary>
    public IEnumerable<TripId> Trips => _legs.Keys.Select(leg => leg.Trip).Distinct();

    /// <summary>The EVSEs whose legs have changed. Its reader clears it.</summary>
    public HashSet<EvseId> Changed { get; } = [];

    public LegWork GetOrAdd(LegId id, EvseId evse, long nowMs)
    {
        if (!_legs.TryGetValue(id, out LegWork? work))
        {
            _legs[id] = work = new LegWork(evse, nowMs)
            {
                PatienceMs = (long)HandlerLimits.HoldAnswer.TotalMilliseconds
                    + Math.Max(0, _backMs - nowMs),
            };
            if (!_byEvse.TryGetValue(evse, out SortedSet<LegId>? there))
            {
                _byEvse[evse] = there = [];
            }

            there.Add(id);
            Changed.Add(evse);
        }

        return work;
    }

    /// <summary>The legs at an EVSE.</summary>
    public IEnumerable<(LegId Id, LegWork Work)> At(EvseId evse) =>
        _byEvse.TryGetValue(evse, out SortedSet<LegId>? there)
            ? there.Select(id => (id, _legs[id]))
            : [];

    /// <summary>A command of a leg waits for its acknowledgement; it replaces the one before.
    /// </summary>
    public void Expect(LegId id, LegWork work, PendingCommand command)
    {
        Drop(work);
        work.Command = command;
        _byCommand[command.Id] = id;
    }

    /// <summary>Takes an acknowledgement; false when no leg waits for it.</summary>
    public bool TryAnswer(
        MessageId command, CommandOp op, ReplyCode code, [NotNullWhen(true)] out LegId? id)
    {
        if (!_byCommand.TryGetValue(command, out LegId leg) || _legs[leg].Command!.Op != op)
        {
            id = null;
            return false;
        }

        LegWork work = _legs[leg];
        work.Acknowledged[op] = code;
        Drop(work);
        id = leg;
        return true;
    }

    /// <summary>A station that starts anew knows nothing of its legs.</summary>
    public void Forget(LegWork work)
    {
        Drop(work);
        work.Acknowledged.Clear();
    }

    /// <summary>Nothing of the trip is owed to any station any more.</summary>
    public void Remove(TripId trip)
    {
        for (int number = 1; number <= LegId.NumberMax; number++)
        {
            Remove(new LegId(trip, number));
        }
    }

    /// <summary>Forgets a leg, with the command that waits for its acknowledgement.</summary>
    public void Remove(LegId id)
    {
        if (_legs.Remove(id, out LegWork? work))
        {
            Drop(work);
            SortedSet<LegId> there = _byEvse[work.Evse];
            there.Remove(id);
            if (there.Count == 0)
            {
                _byEvse.Remove(work.Evse);
            }
        }
    }

    private void Drop(LegWork work)
    {
        Changed.Add(work.Evse);
        if (work.Command is { } command)
        {
            _byCommand.Remove(command.Id);
            work.Command = null;
        }
    }
}
