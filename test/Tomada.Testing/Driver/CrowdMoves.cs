using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Moves that make more work than one block may do.</summary>
internal static class CrowdMoves
{
    private const int EvsesPerCompany = 3;

    public static void PublishLocations(Turn turn)
    {
        foreach (CompanyId company in turn.State.Members.Keys)
        {
            turn.Send(company, LedgerWorld.Site(company));
            turn.Send(company, new PutTariff(LedgerWorld.TariffOf(company), LedgerWorld.Price));
        }
    }

    public static void PublishEvses(Turn turn) => turn.Sent.AddRange(
        from company in turn.State.Members.Keys
        from number in Enumerable.Range(1, EvsesPerCompany)
        select (company, (Body)LedgerWorld.Plug(LedgerWorld.Evse(company, number))));

    /// <summary>Books about as many legs as one block can net as penalties.</summary>
    public static void ProposeToNet(Turn turn) =>
        Propose(turn, LedgerLimits.NettingStepMax + turn.Dice.Of(0, 1, 50));

    /// <summary>Books about as many legs as one block can give to waiting trips.</summary>
    public static void ProposeToServe(Turn turn) =>
        Propose(turn, LedgerLimits.ServedMax + turn.Dice.Of(0, 1, 50));

    public static void WaitForAll(Turn turn)
    {
        WaitRequest wait = new(turn.In(Turn.DayMs), []);
        foreach (TripLeg leg in turn.Legs)
        {
            turn.Send(turn.AnyMember, LedgerWorld.Trip(leg.Request) with { Wait = wait });
        }
    }

    public static void AcceptAll(Turn turn) => turn.Sent.AddRange(
        from leg in turn.Legs
        where leg.Leg.State == LegState.Held
        group leg.Id by leg.Leg.Owner into owned
        from some in owned.Chunk(LedgerLimits.AcceptedLegsMax)
        select (owned.Key, (Body)new AcceptLegs([.. some])));

    public static void BreakAll(Turn turn)
    {
        foreach (TripLeg leg in turn.Legs.Where(each => each.Leg.State == LegState.Confirmed))
        {
            turn.Send(leg.Leg.Owner, new BreakLeg(
                new LegBreak(leg.Id, leg.Request.Evse, BreakReason.Faulted, turn.Now), null));
        }
    }

    private static void Propose(Turn turn, int legs)
    {
        long gridMs = turn.State.Rules.GridMs;
        long from = ((turn.Now.UnixMs / gridMs) + 6) * gridMs;
        foreach (int[] slots in Enumerable.Range(0, legs).Chunk(LegId.NumberMax))
        {
            CompanyId home = turn.AnyMember;
            EvseId[] others = [.. LegRequests.Offered(turn).Where(each => each.Company != home)];
            if (others.Length == 0)
            {
                continue;
            }

            ProposeTrip trip = LedgerWorld.Trip([.. slots.Select(
                slot => LedgerWorld.Leg(turn.Dice.Of<EvseId>(others), 0) with
                {
                    Window = new TimeWindow(
                        new Timestamp(from + (slot * gridMs)),
                        new Timestamp(from + ((slot + 1) * gridMs))),
                    EnergyWh = 5_000,
                })]);
            turn.Send(home, trip with { DecideWithinMs = turn.State.Rules.DecisionMaxMs });
        }
    }
}
