using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>
/// All trips with their legs and money, and who has and who awaits each EVSE: in the same words by
/// the ledger and by the reference.
/// </summary>
internal static class TripTelling
{
    public static string Of(PlainTrips plain) => string.Join('\n',
    [
        .. plain.All.OrderBy(trip => trip.Name, StringComparer.Ordinal).Select(trip => OfTrip(
            trip.Name, trip.State, trip.DecideBy,
            trip.Legs.Select(leg => (
                leg.Evse, leg.From, leg.Until, leg.State, leg.Owes, leg.IsGivenUp,
                leg.ReplacedBy)))),
        .. TripDeeds.Evses.Select(evse => OfEvse(
            evse,
            from trip in plain.All
            from leg in trip.Legs
            where leg.Takes && leg.Evse == $"{evse}"
            orderby leg.From
            select (leg.From, leg.Until, trip.Name),
            from trip in plain.All
            where trip.State == TripState.Waiting
                && trip.Choices.Any(legs => legs.Any(leg => leg.Evse == $"{evse}"))
            orderby trip.Priority, trip.Place
            select trip.Name)),
    ]);

    public static string Of(LedgerState state) => string.Join('\n',
    [
        .. state.Trips.Values.Select(trip => OfTrip(
            $"{trip.Id.Digest}", trip.State, trip.DecideBy.UnixMs,
            trip.Legs.Select(leg => (
                $"{leg.Request.Evse}", leg.Request.Window.From.UnixMs,
                leg.Request.Window.Until.UnixMs, leg.State,
                OwedFor(state, new LegId(trip.Id, leg.Number)), leg.GivenUpAt is not null,
                $"{leg.ReplacedBy?.Digest}")))),
        .. TripDeeds.Evses.Select(evse => OfEvse(
            evse,
            state.Calendar.GetValueOrDefault(evse, []).Select(each => (
                each.Window.From.UnixMs, each.Window.Until.UnixMs, $"{each.Leg.Trip.Digest}")),
            state.Of(Tables.WaitingAt).GetValueOrDefault(evse, [])
                .Select(each => $"{each.Trip.Digest}"))),
    ]);

    private static string OfTrip(
        string trip, TripState state, long decideBy,
        IEnumerable<(string Evse, long From, long Until, LegState State, long Owes,
            bool IsGivenUp, string ReplacedBy)> legs) =>
        $"{trip} {state} {decideBy}: {string.Join(' ', legs)}";

    private static string OfEvse(
        EvseId evse, IEnumerable<(long From, long Until, string Trip)> taken,
        IEnumerable<string> waiting) =>
        $"{evse}: {string.Join(' ', taken)}; {string.Join(' ', waiting)} wait";

    private static long OwedFor(LedgerState state, LegId leg) =>
        state.Cdrs.TryGetValue(new SessionId(leg, 1), out Cdr? cdr) ? cdr.Total.Amount
        : state.Of(Tables.BrokenLegs).TryGetValue(leg, out BrokenLeg? broken)
            ? -broken.Penalty.Amount
        : 0;
}
