namespace Tomada.Routing;

/// <summary>
/// What an objective counts, all as milliseconds: time itself, and what a stop, a Wh driven and a
/// minor unit of money are worth beside it.
/// </summary>
internal readonly record struct CostWeights(long StopMs, double DrivenWhMs, double MinorMs)
{
    /// <summary>
    /// So much that no time of any plan outweighs it: what it is given to is counted first.
    /// </summary>
    private const long First = 10_000_000_000;

    public bool IsTimeAlone => this == default;

    public static CostWeights Of(Objective objective) => objective switch
    {
        Objective.Fastest => default,
        Objective.Cheapest => new CostWeights(0, 0, First),
        Objective.FewestStops => new CostWeights(First, 0, 0),
        Objective.Greenest => new CostWeights(0, First / 1_000.0, 0),
        _ => throw new System.Diagnostics.UnreachableException(objective.ToString()),
    };
}

/// <summary>
/// The least cost that a label still has ahead, by two shortest ways backward over the drives
/// between stops: one that counts no charging, and one that counts every Wh driven as charged at
/// the strongest power and the lowest price anywhere. Either never overestimates, so the first
/// label that is settled at the end is the best (Hart, Nilsson and Raphael, "A formal basis for the
/// heuristic determination of minimum cost paths", 1968).
/// </summary>
internal sealed class CostAhead
{
    public const long Never = long.MaxValue / 4;

    /// <summary>Less than any cost.</summary>
    private const long Closed = -1;

    private static readonly long s_plugMs =
        (RoutingLimits.PlugIn + RoutingLimits.PlugOut).Ticks / TimeSpan.TicksPerMillisecond;

    private readonly Journey _journey;
    private readonly CostWeights _weights;
    private readonly long[] _uncharged;
    private readonly long[] _charged;
    private readonly long[] _penaltyMs;
    private readonly NodeQueue _open;
    private readonly double _whMs;
    private readonly long _roundingMs;

    /// <param name="journey">The journey.</param>
    /// <param name="weights">What is counted besides time.</param>
    /// <param name="countsPenalties">Whether to count the penalty of unreserved stops.</param>
    public CostAhead(Journey journey, CostWeights weights, bool countsPenalties = true)
    {
        _journey = journey;
        _penaltyMs = Array.ConvertAll(
            journey.Options,
            here => countsPenalties && here?.Any(each => each.IsReservable) == false
                ? (long)RoutingLimits.UnreservedPenalty.TotalMilliseconds
                : 0);
        _weights = weights;
        _whMs = (3_600_000.0 / journey.StrongestW) + (weights.MinorMs * journey.PriceFloorPerWh);

        // Each stop's price was rounded, by half a minor unit at most.
        _roundingMs = (long)(weights.MinorMs * RoutingLimits.StopsMax);
        _open = new NodeQueue(journey.StopCount);
        _uncharged = Backward(0);
        _charged = Backward(_whMs);
    }

    public bool IsPossible => _uncharged[_journey.StateOfOrigin(0)] < Never;

    /// <summary>
    /// What lies ahead of each stop of a segment without any charging; never where none can stop.
    /// </summary>
    public ReadOnlySpan<long> Uncharged(int segment) =>
        _uncharged.AsSpan(_journey.StateOf(segment, 0), _journey.StopCount);

    public long Least(int state, int energyWh)
    {
        long charged = _charged[state] - _roundingMs
            - (long)((energyWh - _journey.ArrivalWh) * _whMs);
        return Math.Max(_uncharged[state], charged);
    }

    private long[] Backward(double whMs)
    {
        long[] least = new long[_journey.StateCount];
        least[_journey.EndState] = 0;
        for (int segment = _journey.Segments.Length - 1; segment >= 0; segment--)
        {
            int origin = _journey.StateOfOrigin(segment);
            least[origin] = Settle(
                segment,
                least.AsSpan(_journey.StateOf(segment, 0), _journey.StopCount),
                least[_journey.StateOfOrigin(segment + 1)] + _journey.StayMs(segment + 1),
                _weights.DrivenWhMs + whMs);
            if (least[origin] < Never && _journey.StayWh(segment) is > 0 and double stayWh)
            {
                // A stop during the stay saves the time of plugging in and of charging.
                double savedMs = whMs == 0 ? 0 : stayWh * 3_600_000 / _journey.StrongestW;
                least[origin] -= Math.Min(_journey.StayMs(segment), s_plugMs + (long)savedMs + 1);
            }
        }

        return least;
    }

    /// <summary>Finds the least costs of a segment's stops, and gives its origin's.</summary>
    /// <param name="number">The segment.</param>
    /// <param name="least">The costs by stop.</param>
    /// <param name="beyond">What lies beyond the segment.</param>
    /// <param name="whMs">What a Wh driven counts as.</param>
    private long Settle(int number, Span<long> least, long beyond, double whMs)
    {
        Segment segment = _journey.Segments[number];
        long stopMs = s_plugMs + _weights.StopMs;
        long[] toOrigin = ToOrigin(segment, whMs);
        long start = Never;
        foreach (Leg leg in segment.Direct)
        {
            start = Math.Min(start, beyond + CostOf(leg, whMs));
        }

        _open.Clear();
        for (int stop = 0; stop < least.Length; stop++)
        {
            // Nothing is less than what stands at a stop without a plug: it is never passed.
            least[stop] = _journey.Options[stop] is null ? Closed : Never;
            foreach (Leg leg in segment.Last[stop] ?? [])
            {
                Offer(_open, least, stop, beyond + CostOf(leg, whMs) + stopMs + _penaltyMs[stop]);
            }
        }

        int mostWh = _journey.ChargeMaxWh - _journey.ReserveWh;
        long reached = 0;
        while (reached <= start + ((start - beyond) / 2) && _open.TryTake(out int stop))
        {
            reached = least[stop];
            start = Math.Min(start, reached + toOrigin[stop]);
            long cost = reached + stopMs;
            _journey.Budget.Spend(PlanBudget.SlotSteps + _journey.Legs.To(stop).Length);
            foreach (ref readonly Leg leg in _journey.Legs.To(stop))
            {
                if (leg.EnergyWh <= mostWh)
                {
                    Offer(_open, least, leg.Stop, cost + CostOf(leg, whMs) + _penaltyMs[leg.Stop]);
                }
            }
        }

        // What is farther than the origin by half is rarely asked for. It has at least what was
        // reached, and when nothing waits any more it has no way at all.
        long farther = _open.IsEmpty ? Never : reached;
        foreach (ref long each in least)
        {
            each = each == Closed ? Never : each > reached ? farther : each;
        }

        return Math.Min(start, Never);
    }

    private long[] ToOrigin(Segment segment, double whMs)
    {
        long[] costs = new long[_journey.StopCount];
        Array.Fill(costs, Never);
        foreach (Leg leg in segment.First)
        {
            costs[leg.Stop] = Math.Min(costs[leg.Stop], CostOf(leg, whMs));
        }

        return costs;
    }

    private static long CostOf(in Leg leg, double whMs) =>
        leg.TimeMs + unchecked((long)(leg.EnergyWh * whMs));

    private static void Offer(NodeQueue open, Span<long> least, int stop, long cost)
    {
        long known = least[stop];
        if (cost < known)
        {
            least[stop] = cost;
            open.Put(stop, (ulong)cost, isWaiting: known < Never);
        }
    }
}
