using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp.Trips;

/// <summary>How a driver's patience becomes the ledger's, and what he is told while he waits.
/// </summary>
internal static class WaitMaking
{
    /// <summary>What must hold before other choices can be priced.</summary>
    public static (ReplyCode Code, string Why)? Refuse(LedgerState state, ReserveRequest request)
    {
        if (request.Wait is not { } wait)
        {
            return null;
        }

        ImmutableArray<ChoiceBody> others = wait.Others ?? [];
        if (others.Length > OthersMax(request))
        {
            return (
                ReplyCode.Invalid,
                $"body.wait.others: {others.Length} items; the limit for a trip with "
                    + $"{request.Legs.Length} legs is {OthersMax(request)}");
        }

        for (int i = 0; i < others.Length; i++)
        {
            if (others[i].Legs.Length != request.Legs.Length)
            {
                return (
                    ReplyCode.Invalid,
                    $"body.wait.others[{i}].legs: {others[i].Legs.Length} items; expected "
                        + $"{request.Legs.Length}, as in the trip");
            }

            if (ReservationMaking.Refuse(state, new ReserveRequest(others[i].Legs))
                is var (code, why))
            {
                return (code, why.Replace(
                    "body.", $"body.wait.others[{i}].", StringComparison.Ordinal));
            }
        }

        return null;
    }

    /// <summary>
    /// Each leg has one secret, whichever choice comes. What may be later is asked for in as many
    /// steps as there is room for.
    /// </summary>
    public static WaitRequest? Make(
        LedgerState state, Timestamp now, ReserveRequest request, ImmutableArray<byte[]> secrets)
    {
        if (request.Wait is not { } wait)
        {
            return null;
        }

        IEnumerable<ImmutableArray<LegBody>> others =
            (wait.Others ?? []).Select(choice => choice.Legs).Concat(Later(state, now, request));

        // The rules end a wait in any case when the time of every choice has come.
        return new WaitRequest(
            new Timestamp(now.UnixMs + (wait.WithinMs ?? state.Rules.HorizonMs)),
            [
                .. others.Select(legs => ImmutableArray.CreateRange(
                    legs.Select((leg, i) => ReservationMaking.Pin(state, leg, secrets[i])))),
            ]);
    }

    /// <summary>What a driver reads while he waits.</summary>
    public static string Why(LedgerState state, Trip trip)
    {
        EvseId[] taken = [.. trip.Legs.Where(leg => IsTaken(state, leg.Request))
            .Select(leg => leg.Request.Evse).Distinct()];
        int before = taken.Select(evse => state.Of(Tables.WaitingAt)
            .GetValueOrDefault(evse, []).IndexOf(trip.Waiting!.Place)).Append(0).Max();
        string what = taken.Length == 0 ? "the window" : string.Join(", ", taken);
        return $"{what} is taken; the trip waits until {trip.DecideBy}"
            + (before == 0 ? "" : $", with {before} ahead of it");
    }

    /// <summary>Every leg of every choice is in the one transaction that asks.</summary>
    private static int OthersMax(ReserveRequest request) => Math.Min(
        LedgerLimits.ChoicesMax, (EmspLimits.WaitingLegsMax / request.Legs.Length) - 1);

    private static IEnumerable<ImmutableArray<LegBody>> Later(
        LedgerState state, Timestamp now, ReserveRequest request)
    {
        long horizonMs = now.UnixMs + state.Rules.HorizonMs;
        long gridMs = state.Rules.GridMs;
        long most = (request.Wait!.LaterMs ?? 0) / gridMs;
        long room = OthersMax(request) - (request.Wait.Others?.Length ?? 0);
        for (long step = 1; step <= Math.Min(most, room); step++)
        {
            TimeSpan by = TimeSpan.FromMilliseconds(
                step * most / Math.Min(most, room) * gridMs, 0);
            if (request.Legs.Any(leg => leg.Window.Until.Plus(by).UnixMs > horizonMs))
            {
                yield break;
            }

            yield return
            [
                .. request.Legs.Select(leg => leg with
                {
                    Window = new TimeWindow(leg.Window.From.Plus(by), leg.Window.Until.Plus(by)),
                }),
            ];
        }
    }

    private static bool IsTaken(LedgerState state, LegRequest leg) =>
        state.Calendar.GetValueOrDefault(leg.Evse, [])
            .Any(booked => booked.Window.Overlaps(leg.Window));
}
