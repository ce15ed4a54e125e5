using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// Estimates the time that a typical stop at a location would cost one trip. It only ranks
/// candidates: the plan itself uses exact drives, calendars and prices.
/// </summary>
internal sealed class StopEstimate(
    TripQuery query, VehicleModel car, PlannerView view, PlanBudget budget)
{
    /// <summary>The cost of a location that the trip cannot use as it was requested.</summary>
    private const double UnusableMs = 1e15;

    /// <summary>Ranks a location that is taken after every free one that is in reach.</summary>
    private const double TakenMs = 1e13;

    /// <summary>The worth of a minor unit to a driver who wants a low price.</summary>
    private const double MinorMs = 12_000;

    private const int TypicalPowerW = 100_000;

    /// <summary>A slow connector is used only to reach a faster one, so it needs no more.</summary>
    private static readonly TimeSpan s_stayMax = TimeSpan.FromHours(2);

    private readonly HashSet<LocationId> _unusable = [];
    private readonly int _fromWh = car.WhAt(150);
    private readonly int _toWh = car.WhAt(700);
    private readonly Dictionary<int, double> _chargingMs = [];
    private readonly StopOptions _options = new(query, car, view);

    /// <summary>Returns whether a cost is that of a location that can be used in time.</summary>
    public static bool IsFree(double costMs) => costMs < TakenMs / 2;

    /// <summary>Returns whether a cost is that of a location that suits the request.</summary>
    public static bool IsUsable(double costMs) => costMs < UnusableMs;

    /// <summary>Returns a bound for <see cref="CostMs"/> that reads no calendar or price.</summary>
    public double LeastMs(PlacedSite site) =>
        Math.Min(ChargingMs(site.DcW, isDc: true), ChargingMs(site.AcW, isDc: false));

    /// <param name="site">The location.</param>
    /// <param name="near">Where the car leaves its route for it.</param>
    /// <param name="countsPrice">Whether a lower price counts as saved time.</param>
    /// <param name="slowness">How many times longer than usual the earlier stops take.</param>
    public double CostMs(PlacedSite site, Milestone near, bool countsPrice, int slowness)
    {
        if (_unusable.Contains(site.Site.Id))
        {
            return UnusableMs;
        }

        double chargedWh = near.EnergyWh - (car.WhAt(query.StartSocPermille) - _fromWh);
        double stopsMs = slowness * Math.Max(0, chargedWh) / (_toWh - _fromWh)
            * Math.Min(ChargingMs(TypicalPowerW, isDc: true), s_stayMax.TotalMilliseconds);
        Timestamp early = new(query.Departure.UnixMs + near.TimeMs + (long)stopsMs);
        Timestamp late = new(early.UnixMs + (long)(stopsMs / 2));
        double least = UnusableMs;
        budget.Spend(PlanBudget.SiteSteps * site.Site.Evses.Length);
        foreach (StopOption option in _options.At(site.Site))
        {
            TimeSpan charging = option.Curve.TimeBetween(_fromWh, _toWh);
            TimeSpan stay = charging < s_stayMax ? charging : s_stayMax;
            budget.Spend(PlanBudget.PriceSteps);
            Money? price = view.PriceOf(
                option, option.Evses[0], _toWh - _fromWh, new(early, early.Plus(stay)));
            if (price is not { } money
                || !(query.MixCurrencies || money.Currency == query.Currency))
            {
                continue;
            }

            if (query.PricePerKwhMax is { } cap && cap.Currency == money.Currency
                && money.Amount * 1000m > (decimal)cap.Amount * (_toWh - _fromWh))
            {
                continue;
            }

            double waitMs = (WaitMs(option, early, stay) + WaitMs(option, late, stay)) / 2;
            least = Math.Min(least, charging.TotalMilliseconds + waitMs + option.AversionMs
                + (countsPrice ? money.Amount * MinorMs : 0));
        }

        if (!IsUsable(least))
        {
            _unusable.Add(site.Site.Id);
        }

        return least;
    }

    private double WaitMs(StopOption option, Timestamp arrival, TimeSpan charging)
    {
        double least = TakenMs;
        for (int i = 0; i < option.Evses.Length && least > 0; i++)
        {
            if (SlotFinder.Find(
                arrival, charging, query.Departure, query.WaitMax, view.Busy(option.Evses[i]))
                is { } slot)
            {
                TimeSpan wait = slot.ChargeFrom.Since(arrival) - RoutingLimits.PlugIn;
                least = Math.Min(least, wait.TotalMilliseconds);
            }
        }

        return least;
    }

    private double ChargingMs(int powerW, bool isDc)
    {
        if (powerW == 0)
        {
            return UnusableMs;
        }

        int key = isDc ? powerW : -powerW;
        if (!_chargingMs.TryGetValue(key, out double ms))
        {
            PowerType type = isDc ? PowerType.Dc : PowerType.Ac3Phase;
            _chargingMs[key] = ms =
                car.ChargingTime(_fromWh, _toWh, type, powerW).TotalMilliseconds;
        }

        return ms;
    }
}
