using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>
/// Chooses the EVSEs that the handlers check in one tick: those that changed, those that a handler
/// waits for, and the next share of all others.
/// </summary>
internal sealed class DueEvses
{
    private readonly HashSet<EvseId> _known = [];
    private readonly Queue<EvseId> _round = [];
    private SortedSet<EvseId> _now = [];
    private SortedSet<EvseId> _next = [];

    public IReadOnlyCollection<EvseId> Now => _now;

    /// <summary>The wall time within which every EVSE is checked again.</summary>
    public TimeSpan Round => HandlerLimits.Tick * (1 + (_round.Count / Math.Max(1, Share)));

    private int Share =>
        (int)Math.Ceiling(_round.Count * (HandlerLimits.Tick / HandlerLimits.Sweep));

    /// <summary>Adds an EVSE that changed. Do not call it while you read <see cref="Now"/>.
    /// </summary>
    public void Add(EvseId evse)
    {
        if (_known.Add(evse))
        {
            _round.Enqueue(evse);
        }

        _now.Add(evse);
        Keep(evse);
    }

    /// <summary>Has an EVSE checked in the next tick too.</summary>
    public void Keep(EvseId evse) => _next.Add(evse);

    public void Tick()
    {
        (_now, _next) = (_next, []);
        for (int i = Share; i > 0; i--)
        {
            EvseId evse = _round.Dequeue();
            _round.Enqueue(evse);
            _now.Add(evse);
        }
    }
}
