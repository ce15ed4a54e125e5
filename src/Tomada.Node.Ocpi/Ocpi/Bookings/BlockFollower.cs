using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>Reads the ledger's blocks for bookings and calendars.</summary>
internal static class BlockFollower
{
    /// <summary>Passes on the current state and each later block, or a state after a gap.</summary>
    public static async Task RunAsync(
        HandlerLedger ledger, Func<LedgerState, Task> catchUp, Func<AppliedBlock, Task> follow,
        CancellationToken ct)
    {
        while (true)
        {
            ct.ThrowIfCancellationRequested();
            LedgerState state = ledger.State();
            await catchUp(state);
            try
            {
                await foreach (AppliedBlock block in ledger.Follow(state.Height, ct))
                {
                    await follow(block);
                }
            }
            catch (FollowerTooSlowException)
            {
                // The next state has the results of the skipped blocks.
            }
        }
    }

    /// <summary>Runs endless loops. If one fails, it stops the others and throws.</summary>
    public static async Task RunTogetherAsync(
        Func<CancellationToken, Task>[] loops, CancellationToken ct)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        Task[] running = [.. loops.Select(loop => loop(stop.Token))];
        try
        {
            await await Task.WhenAny(running);
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Lists the trips that a block changed, also if it then retired them.</summary>
    public static IEnumerable<Trip> ListChangedTrips(AppliedBlock block) =>
        HandlerLedger.EffectsOf(block).Select(TripOf).OfType<TripId>().Distinct()
            .Select(id => block.After.Trips.GetValueOrDefault(id)
                ?? block.Retired.Trips.FirstOrDefault(each => each.Trip.Id == id)?.Trip)
            .OfType<Trip>();

    private static TripId? TripOf(Effect effect) => effect switch
    {
        TripHeld each => each.Trip,
        TripConfirmed each => each.Trip,
        TripRefused each => each.Leg.Trip,
        TripExpired each => each.Trip,
        TripEnded each => each.Trip,
        LegEnded each => each.Leg.Trip,
        LegExtended each => each.Leg.Trip,
        LegGivenUp each => each.Leg.Trip,
        LegMoved each => each.Leg.Trip,
        SessionStarted each => each.Session.Leg.Trip,
        AttemptFailed each => each.Session.Leg.Trip,
        _ => null,
    };
}
