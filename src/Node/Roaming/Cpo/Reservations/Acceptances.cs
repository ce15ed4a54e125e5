using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo.Reservations;

/// <summary>
/// Which of an owner's acceptances go together. A few go at once, each alone; what comes while they
/// are on their way shares the next transaction. So only a busy owner's answers wait, for one
/// block, and their number does not grow with its trips.
/// </summary>
public sealed class Acceptances
{
    /// <summary>Transactions that are on their way while acceptances fit into them.</summary>
    public const int OnTheirWayMax = 4;

    private readonly HashSet<LegId> _known = [];
    private readonly Queue<LegId> _waiting = [];
    private int _onTheirWay;

    /// <summary>The legs that a transaction of <see cref="Take"/> accepts.</summary>
    public static IReadOnlyList<LegId> LegsOf(Body body) =>
        body is AcceptLegs many ? many.Legs : [((AnswerLeg)body).Leg];

    /// <summary>Whether its acceptance waits or is on its way.</summary>
    public bool Has(LegId leg) => _known.Contains(leg);

    /// <summary>Accepts a leg, unless that is being done.</summary>
    public void Add(LegId leg)
    {
        if (_known.Add(leg))
        {
            _waiting.Enqueue(leg);
        }
    }

    /// <summary>What is to be submitted now; each is given to <see cref="Ended"/> later.</summary>
    /// <param name="isOwed">Whether a leg that waited still needs its answer.</param>
    public List<Body> Take(Func<LegId, bool> isOwed)
    {
        List<Body> bodies = [];
        // A full one gains nothing by waiting.
        while (_waiting.Count >= (_onTheirWay < OnTheirWayMax ? 1 : LedgerLimits.AcceptedLegsMax))
        {
            bool isAlone = _waiting.Count <= OnTheirWayMax - _onTheirWay;
            List<LegId> legs = Next(isAlone ? 1 : LedgerLimits.AcceptedLegsMax, isOwed);
            if (legs.Count > 0)
            {
                _onTheirWay++;
                bodies.Add(
                    legs is [var one] ? new AnswerLeg(one, null) : new AcceptLegs([.. legs]));
            }
        }

        return bodies;
    }

    /// <summary>It is on its way no more; who still owes its legs adds them again.</summary>
    public void Ended(Body body)
    {
        _onTheirWay--;
        _known.ExceptWith(LegsOf(body));
    }

    private List<LegId> Next(int max, Func<LegId, bool> isOwed)
    {
        List<LegId> legs = [];
        while (legs.Count < max && _waiting.TryDequeue(out LegId leg))
        {
            if (isOwed(leg))
            {
                legs.Add(leg);
            }
            else
            {
                _known.Remove(leg);
            }
        }

        return legs;
    }
}
