using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// The attempts at one request, from the strictest to the loosest: in each currency, with more
/// candidates, and at last with EVSEs that cannot be reserved.
/// </summary>
/// <param name="ways">The map and the car.</param>
/// <param name="sites">All locations.</param>
/// <param name="cache">The tables of drives.</param>
/// <param name="budget">The budget of all attempts.</param>
internal sealed class PlanAttempts(
    AccessWays ways, PlacedSite[] sites, LegCache cache, PlanBudget budget)
{
    private Attempt[] _attempts = [];
    private bool _isCutShort;

    private IEnumerable<Attempt> Searched => _attempts.Where(each => each.Last is not null);

    public PlanResult Run(TripQuery query, PlannerView view)
    {
        BestPlan? found;
        bool hasUnreserved = false;
        PlannerView reservable = view.WithUnreserved(_ =>
        {
            hasUnreserved = true;
            return false;
        });
        bool isLow = query.FirstStopSocPermille < query.ReserveSocPermille;
        bool mayRetry = query.AllowUnreserved || isLow;
        using (budget.KeepBack(mayRetry ? RoutingLimits.RetrySharePermille : 0))
        {
            found = Find(query, reservable);
        }

        if (found is null && query.AllowUnreserved && (hasUnreserved || WasStopped()))
        {
            found = Find(query, view);
        }

        if (found is not null)
        {
            found = SaveReserve(
                found, query, query.AllowUnreserved ? [reservable, view] : [reservable]);
            Journey journey = found.Journey;
            return new PlanResult.Found([.. found.Ranked()
                .Select(end => OtherStops.AddTo(journey, end, PlanReader.Read(journey, end)))]);
        }

        if (IsTooLarge())
        {
            return new PlanResult.SearchTooLarge();
        }

        // The currency in which the car gets farthest explains best what is missing.
        BestPlan none = Searched.Select(each => each.Last!)
            .MaxBy(each => each.Explore().MostWh.Sum(wh => (long)wh))!;
        PlanResult.NoPlan advice = NoPlanAdvice.For(none, asked => Searched
            .Select(each => SearchAgain(each, asked))
            .FirstOrDefault(each => each?.HasPlan == true) ?? none);

        // More candidates might have given a plan, but advice that works is still worth more.
        return _isCutShort && advice.Changes.IsEmpty ? new PlanResult.SearchTooLarge() : advice;
    }

    /// <summary>Lists the query once for each choice of currencies, in the order to try.</summary>
    private static IEnumerable<TripQuery> ByCurrency(TripQuery query)
    {
        TripQuery single = query with { MixCurrencies = false };

        // A cap limits only the stops in its own currency.
        if (query.PriceMax is not null || query.PricePerKwhMax is not null)
        {
            return query.MixCurrencies ? [single, query] : [single];
        }

        IEnumerable<Currency> all = query.OtherCurrencies.Prepend(query.Currency).Distinct();
        return query.MixCurrencies ? [query] : all.Select(each => single with { Currency = each });
    }

    private static Spot[] SpotsOf(PlacedSite[] chosen) =>
        [.. chosen.Select(site => site.Spot).Distinct()];

    private bool WasStopped() => _isCutShort || IsTooLarge();

    private bool IsTooLarge() => Searched.Any(each => each.Last!.IsTooLarge);

    private BestPlan? Find(TripQuery query, PlannerView view)
    {
        _isCutShort = false;
        _attempts = [.. ByCurrency(query).Select(each => new Attempt(each, view))];
        for (Attempt[] open = _attempts; open.Length > 0; open = [.. open.Where(x => x.CanWiden)])
        {
            foreach (Attempt attempt in open.Where(Widen))
            {
                attempt.Last = Search(attempt, attempt.Query, attempt.Stops.Legs);
                if (attempt.Last.HasPlan)
                {
                    return attempt.Last;
                }

                attempt.CanWiden &= !attempt.Last.IsTooLarge;
            }
        }

        return null;
    }

    /// <summary>
    /// Keeps the whole reserve on the first drive if that gives a plan. Otherwise it bisects for
    /// the most that can be left, which leads to the nearest usable charger.
    /// </summary>
    private BestPlan SaveReserve(BestPlan found, TripQuery query, PlannerView[] views)
    {
        (PlacedSite[] chosen, LegTable legs) = _attempts.First(each => each.Last == found).Stops;
        (int possible, int tooHigh) = (query.FirstStopSocPermille, query.ReserveSocPermille + 1);
        for (int next = query.ReserveSocPermille; next > possible; next = (possible + tooHigh) / 2)
        {
            IEnumerable<BestPlan> searches =
                from view in views
                from asked in ByCurrency(query with { RaisedFirstStopPermille = next })
                where !budget.IsSpent
                select new BestPlan(new Journey(asked, ways.Car, legs, chosen, view, budget));
            if (searches.FirstOrDefault(each => each.HasPlan) is { } safer)
            {
                (found, possible) = (safer, next);
            }
            else
            {
                tooHigh = next;
            }
        }

        return found;
    }

    /// <summary>Gives an attempt its next stops. Returns whether to search with them.</summary>
    private bool Widen(Attempt attempt)
    {
        // Every result needs one table and one search, whatever is left of the budget.
        bool isFirst = !Searched.Any();
        attempt.CanWiden = false;
        if (!isFirst && budget.IsSpent)
        {
            _isCutShort = true;
            return false;
        }

        Spot[] ends = Spot.EndsOf(ways.Roads, attempt.Query);
        Candidates candidates = attempt.Candidates ??=
            new(ways, sites, cache.StopsOf(ways, ends), attempt.Query, attempt.View, budget);
        PlacedSite[] chosen = candidates.Widen();
        if (!isFirst && candidates.AreUnusable)
        {
            attempt.CanWiden = candidates.CanWiden;
            return false;
        }

        LegTable? legs = isFirst
            ? cache.ForTrip(ways, ends, SpotsOf(chosen))
            : TryBuyTable(ways, attempt.Query, chosen);
        if (legs is null)
        {
            _isCutShort = true;
            return false;
        }

        (attempt.Stops, attempt.CanWiden) = ((chosen, legs), candidates.CanWiden);
        return true;
    }

    /// <summary>Returns a further table, if as many steps are left to search it.</summary>
    private LegTable? TryBuyTable(AccessWays car, TripQuery query, PlacedSite[] chosen)
    {
        (Spot[] ends, Spot[] stops) = (Spot.EndsOf(car.Roads, query), SpotsOf(chosen));
        long steps = cache.StepsOf(car, ends, stops);
        if (!budget.CanAfford(2 * steps))
        {
            return null;
        }

        budget.Spend(steps);
        return cache.ForTrip(car, ends, stops);
    }

    /// <summary>
    /// Searches a changed query with an attempt's stops and currencies. Another speed needs other
    /// drives. Returns null if the budget does not allow it.
    /// </summary>
    private BestPlan? SearchAgain(Attempt attempt, TripQuery asked)
    {
        if (budget.IsSpent)
        {
            return null;
        }

        AccessWays car = ways with { SpeedMaxKmh = asked.SpeedMaxKmh };
        LegTable? legs = asked.SpeedMaxKmh == ways.SpeedMaxKmh
            ? attempt.Stops.Legs
            : TryBuyTable(car, asked, attempt.Stops.Sites);
        asked = asked with
        {
            Currency = attempt.Query.Currency,
            MixCurrencies = attempt.Query.MixCurrencies,
        };
        return legs is null ? null : Search(attempt, asked, legs);
    }

    private BestPlan Search(Attempt attempt, TripQuery asked, LegTable legs) =>
        new(new Journey(asked, ways.Car, legs, attempt.Stops.Sites, attempt.View, budget));

    private sealed class Attempt(TripQuery query, PlannerView view)
    {
        public TripQuery Query => query;

        public PlannerView View => view;

        public Candidates? Candidates { get; set; }

        public bool CanWiden { get; set; }

        public (PlacedSite[] Sites, LegTable Legs) Stops { get; set; }

        public BestPlan? Last { get; set; }
    }
}
