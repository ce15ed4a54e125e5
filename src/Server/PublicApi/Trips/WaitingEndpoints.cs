using System.Collections.Immutable;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Trips;

/// <summary>The waiting list, in the order in which the rules serve it.</summary>
internal sealed class WaitingEndpoints(LedgerClient desk)
{
    /// <summary>Every <see cref="Timestamp"/> fits into so many bits.</summary>
    private const int TimeBits = 48;

    private Sorted _newest = new(-1, []);

    /// <summary>All that wait, or those for whom one EVSE would do.</summary>
    public Answer<PageAnswer<WaitingAnswer>> List(HttpContext context)
    {
        ApiQuery query = new(context);
        int limit = query.Limit();
        long after = query.Before(CursorKind.Waiting) ?? -1;
        LedgerState state = desk.State;
        Visitor? visitor = Visitor.Of(context);
        ImmutableArray<WaitPlace> places = query.Evse() is not { } evse ? All(state)
            : visitor is null ? state.Of(Tables.WaitingAt).GetValueOrDefault(evse, [])
            : throw visitor.Deny();
        int first = places.TakeWhile(each => PositionOf(each) <= after).Count();
        int end = Math.Min(first + limit, places.Length);
        return new PageAnswer<WaitingAnswer>(
            places[first..end].Select(
                (each, i) => Describe(state, each, first + i + 1, visitor is not null)),
            end < places.Length
                ? ApiQuery.Cursor(CursorKind.Waiting, PositionOf(places[end - 1]))
                : null,
            state.Size);
    }

    // A cursor names a place and no count, so that trips which leave make a reader miss nobody.
    private static long PositionOf(WaitPlace place) =>
        ((((long)place.Priority << TimeBits) + place.Since.UnixMs)
            * LedgerLimits.BlockTransactionsMax) + place.Number - 1;

    private static WaitingAnswer Describe(
        LedgerState state, WaitPlace place, int number, bool isWithheld)
    {
        Trip trip = state.Trips[place.Trip];
        IEnumerable<LegRequest> shown = isWithheld ? [] : trip.Legs.Select(leg => leg.Request);
        return new(
            number,
            trip.Id,
            trip.Home,
            place.Priority,
            place.Since,
            trip.DecideBy,
            trip.Waiting!.SnoozedUntil,
            shown.Select(leg => new WantedLegAnswer(
                leg.Evse,
                state.Evses.GetValueOrDefault(leg.Evse)?.Published.Location.ToString(),
                leg.Window,
                leg.EnergyWh)),
            trip.Waiting.Others.Length,
            isWithheld
                ? WithheldAnswer.OfCaps(trip.Legs.Select(leg => leg.Request.PriceCap))
                : null);
    }

    // Sorted once for each block, however many pages are read of it.
    private ImmutableArray<WaitPlace> All(LedgerState state)
    {
        Sorted known = Volatile.Read(ref _newest);
        if (known.Height != state.Height)
        {
            known = new Sorted(
                state.Height,
                [.. state.Of(Tables.WaitingAt).Values.SelectMany(row => row).Distinct().Order()]);
            Volatile.Write(ref _newest, known);
        }

        return known.Places;
    }

    private sealed record Sorted(long Height, ImmutableArray<WaitPlace> Places);
}
