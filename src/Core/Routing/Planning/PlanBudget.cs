namespace Tomada.Routing;

/// <summary>
/// The work that all searches of one request may do. It is counted in steps instead of time, so a
/// busy machine gives the same plans. One caller at a time.
/// </summary>
/// <param name="checkCanceled">Called regularly. It throws to end the request.</param>
/// <param name="steps">The whole budget.</param>
public sealed class PlanBudget(
    Action? checkCanceled = null, long steps = RoutingLimits.PlanStepsMax)
{
    // A step is about one comparison of two partial plans. These weights are measured.
    internal const int DriveSteps = 4;
    internal const int SlotSteps = 20;
    internal const int SiteSteps = 150;
    internal const int PriceSteps = 2_500;
    internal const int StopSteps = 100_000;
    internal const int PairSteps = 50;

    private long _limit = steps;
    private long _nextCheck;

    /// <summary>The steps so far.</summary>
    public long Spent { get; private set; }

    public bool IsSpent => Spent >= _limit;

    /// <summary>Keeps a share of what is left for later, until the result is disposed.</summary>
    public IDisposable KeepBack(int permille)
    {
        Release release = new(this, _limit);
        _limit -= Math.Max(0, _limit - Spent) / 1000 * permille;
        return release;
    }

    internal bool CanAfford(long more) => Spent + more < _limit;

    internal void Spend(long more)
    {
        Spent += more;
        if (Spent >= _nextCheck)
        {
            _nextCheck = Spent + RoutingLimits.CancelCheckSteps;
            checkCanceled?.Invoke();
        }
    }

    private sealed class Release(PlanBudget budget, long limit) : IDisposable
    {
        public void Dispose() => budget._limit = limit;
    }
}
