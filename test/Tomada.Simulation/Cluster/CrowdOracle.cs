using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Consensus;

namespace Tomada.Simulation.Cluster;

/// <summary>
/// What must hold after every block however many want the same plugs. It follows from trips alone,
/// not from the calendar or the sums that the rules keep of them.
/// </summary>
internal static class CrowdOracle
{
    public static void Judge(LedgerState state)
    {
        Leg[] taken =
        [
            .. state.Trips.Values.SelectMany(trip => trip.Legs).Where(leg => leg.State
                is LegState.Held or LegState.Accepted or LegState.Confirmed or LegState.Charging),
        ];
        ILookup<EvseId, TimeWindow> windows =
            taken.ToLookup(leg => leg.Request.Evse, leg => leg.Request.Window);
        foreach (IGrouping<EvseId, TimeWindow> evse in windows)
        {
            TimeWindow[] inOrder = [.. evse.OrderBy(window => window.From)];
            ViolationException.Unless(
                inOrder.Zip(inOrder.Skip(1)).All(each => each.First.Until <= each.Second.From),
                $"{evse.Key} is promised twice");
        }

        ViolationException.Unless(
            state.Holds.Values.Sum(hold => hold.Amount.Amount)
                == taken.Sum(leg => leg.Request.PriceCap.Amount),
            "what is held is what the legs that stand may cost");
        ViolationException.Unless(
            state.Accounts.Values.Sum(account => account.Debits - account.Credits) == 0,
            "what one company is owed another one owes");
        ViolationException.Unless(
            !state.Trips.Values.Any(trip => Starves(state, trip, windows)),
            "nobody waits for what is free");
    }

    private static bool Starves(
        LedgerState state, Trip trip, ILookup<EvseId, TimeWindow> windows) =>
        trip.Waiting is { } waiting
        && waiting.Others.Prepend([.. trip.Legs.Select(leg => leg.Request)])
            .Any(legs => legs.All(leg => leg.Window.From > state.Time
                && !windows[leg.Evse].Any(taken => taken.Overlaps(leg.Window))
                && !AwaitsOffer(state, leg, waiting.Place)));

    /// <summary>Returns whether an offer of the leg's time has yet to reach this place.</summary>
    private static bool AwaitsOffer(LedgerState state, LegRequest leg, WaitPlace place) =>
        (state.Of(Tables.FreeForWaiting).TryGetValue(leg.Evse, out TimeWindow free)
            && free.Overlaps(leg.Window))
        || (state.Of(Tables.PendingOffers).TryGetValue(leg.Evse, out PendingOffer? offer)
            && ((offer.Next <= place && offer.Window.Overlaps(leg.Window))
                || offer.Later?.Overlaps(leg.Window) == true));
}
