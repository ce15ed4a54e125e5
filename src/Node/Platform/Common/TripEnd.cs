using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Common;

/// <summary>
/// Computes when a trip's stops are all in the past. A canceled or rejected trip counts with its
/// windows, because its driver usually reserves the same stops again.
/// </summary>
internal static class TripEnd
{
    public static Timestamp Of(Trip trip, IEnumerable<Session> sessions) =>
        trip.Legs.Select(leg => leg.Request)
            .Concat((trip.Waiting?.Others ?? []).SelectMany(choice => choice))
            .Select(leg => leg.Window.Until)
            .Concat(sessions.Select(session => session.LastAt))
            .Max();

    /// <summary>
    /// A rejected proposal can name any year. It counts only as far as a valid one can reach, or
    /// one typing error would hold back the public log forever.
    /// </summary>
    public static Timestamp Of(ProposeTrip proposal, Timestamp proposedAt, LedgerState state) =>
        new(Math.Clamp(
            proposal.Legs.Concat((proposal.Wait?.Others ?? []).SelectMany(choice => choice))
                .Max(leg => leg.Window.Until.UnixMs),
            proposedAt.UnixMs,
            proposedAt.UnixMs + HorizonMs(state)));

    /// <summary>Returns the time at which the oldest trip that ends after a cutoff was proposed.
    /// It is <see cref="long.MaxValue"/> if the state has none.</summary>
    public static long FirstProposedMs(LedgerState state, long cutoffMs) =>
        state.Trips.Values.Where(trip => Of(trip, []).UnixMs > cutoffMs)
            .Select(trip => trip.ProposedAt.UnixMs).DefaultIfEmpty(long.MaxValue).Min();

    /// <summary>
    /// Returns the longest time from a proposal to its trip's end: a leg can begin at the horizon,
    /// and be extended by as much again.
    /// </summary>
    public static long LongestMs(LedgerState state) =>
        (2 * HorizonMs(state)) + state.Rules.SessionGraceMs;

    /// <summary>A vote for a shorter horizon does not shorten earlier trips.</summary>
    private static long HorizonMs(LedgerState state) => Math.Max(
        state.Rules.HorizonMs,
        Math.Max(state.Genesis.Draft.Rules.HorizonMs, Rules.Default.HorizonMs));
}
