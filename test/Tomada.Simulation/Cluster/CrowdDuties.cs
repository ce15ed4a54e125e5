using System.Collections.Concurrent;
using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Simulation.Cluster;

/// <summary>
/// Many drivers of all companies want the same few EVSEs within the same minutes, and wait for
/// them. Owners refuse some, leave some unanswered and break some; some drivers change their minds;
/// nobody charges.
/// </summary>
internal static class CrowdDuties
{
    /// <summary>Drivers of one company who ask at a time.</summary>
    private const int AskingMax = 16;

    private const long MinuteMs = 60_000;
    private const int FirstInMinutes = 17;
    private const int SpreadMinutes = 10;

    private static readonly ConcurrentDictionary<(CompanyId, int), Digest> s_drivers = [];

    public static IEnumerable<Duty> Of(HandlerView view)
    {
        int evses = view.Plan.N * view.Plan.EvsesEach;
        return view.State.Evses.Values.Count(evse => evse.IsOffered(view.Now)) < evses
            ? []
            : Together(view, Answers(view)).Concat(Proposals(view));
    }

    /// <summary>Every other company accepts all that it can by one transaction.</summary>
    private static IEnumerable<Duty> Together(HandlerView view, IEnumerable<Duty> duties)
    {
        bool isBusy = view.State.Members.Keys.TakeWhile(each => each != view.Self).Count() % 2 == 0;
        ILookup<bool, Duty> accepts = duties.ToLookup(
            duty => isBusy && duty.Body is AnswerLeg { Accepted: true });
        return accepts[false].Concat(
            accepts[true].Chunk(LedgerLimits.AcceptedLegsMax).Select(some => new Duty(
                some[0].Key,
                new AcceptLegs([.. some.Select(each => ((AnswerLeg)each.Body).Leg)]))));
    }

    private static IEnumerable<Duty> Answers(HandlerView view)
    {
        foreach (Trip trip in view.Booked)
        {
            byte mind = trip.Driver.ToArray()[0];
            if (trip.Home == view.Self && trip.State == TripState.Confirmed && mind % 3 == 0
                && view.Now.UnixMs
                    < trip.Legs[0].Request.Window.From.UnixMs - view.State.Rules.LeadMs - MinuteMs)
            {
                yield return new Duty($"cancel {trip.Id}", new CancelTrip(trip.Id));
            }

            if (trip.State == TripState.Confirmed && mind % 16 == 5
                && trip.Legs.FirstOrDefault(leg => leg.State == LegState.Confirmed) is { } torn
                && torn.Owner == view.Self)
            {
                LegId id = new(trip.Id, torn.Number);
                yield return new Duty($"break {id}", new BreakLeg(
                    new LegBreak(id, torn.Request.Evse, BreakReason.Faulted, trip.ProposedAt),
                    null));
            }

            if (trip.State != TripState.Held || view.Now >= trip.DecideBy)
            {
                continue;
            }

            foreach (Leg leg in trip.Legs.Where(
                leg => leg.Owner == view.Self && leg.State == LegState.Held && mind % 16 != 1))
            {
                LegId id = new(trip.Id, leg.Number);
                yield return new Duty($"answer {id}", new AnswerLeg(
                    id, mind % 8 == 2 ? RefusalReason.Occupied : null));
            }
        }
    }

    private static IEnumerable<Duty> Proposals(HandlerView view) => Enumerable
        .Range(0, view.Proposed.Count < view.Plan.Crowd ? view.Plan.Crowd : 0)
        .Where(i => !view.Proposed.Contains(DriverOf(view.Self, i)))
        .Take(AskingMax)
        .Select(i => new Duty($"crowd {i}", Propose(view, DriverOf(view.Self, i))));

    private static Digest DriverOf(CompanyId company, int number) => s_drivers.GetOrAdd(
        (company, number),
        who => Digest.Of(System.Text.Encoding.ASCII.GetBytes($"{who.Item1} {who.Item2}")));

    private static ProposeTrip Propose(HandlerView view, Digest driver)
    {
        byte[] wish = driver.ToArray();
        long first = (view.Now.UnixMs / MinuteMs) + FirstInMinutes + (wish[1] % SpreadMinutes);
        ImmutableArray<LegRequest> legs =
        [
            .. Enumerable.Range(0, 1 + (wish[2] % 3)).Select(i =>
            {
                CompanyId owner = ClusterCompanies.Company(wish[3 + i] % view.Plan.N);
                long from = (first + (2 * i)) * MinuteMs;
                return new LegRequest(
                    ClusterCompanies.Evse(owner, 1 + (wish[6 + i] % view.Plan.EvsesEach)),
                    new TimeWindow(new Timestamp(from), new Timestamp(from + (2 * MinuteMs))),
                    20_000,
                    ClusterCompanies.Price(owner).Hash(),
                    new Money(10_000, Currency.Brl),
                    LegRequest.HashSecret(wish));
            }),
        ];
        return new ProposeTrip(
            driver, wish[9] % 4 == 0 ? PriorityClass.Flexible : PriorityClass.Normal,
            view.Plan.DecideWithinMs, legs, null,
            new WaitRequest(legs[0].Window.From, [[.. legs.Select(Later)]]));
    }

    private static LegRequest Later(LegRequest leg) => leg with
    {
        Window = new TimeWindow(
            leg.Window.From.Plus(TimeSpan.FromMinutes(4)),
            leg.Window.Until.Plus(TimeSpan.FromMinutes(4))),
    };
}
