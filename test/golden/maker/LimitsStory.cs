using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>
/// What is refused only where a limit is reached. It takes thousands of transactions, so it is a
/// chain of one company by itself.
/// </summary>
internal static class LimitsStory
{
    private const int ClosingLane = 1;
    private const int TripLane = 2;
    private const int TripsOfBlock = 200;

    // Ids decide the order within a block; so many in a row are found by trying.
    private const int ClosingsOfBlock = 200;

    private static readonly SignMessage s_unsigned = _ => new byte[64];

    public static Chain Tell()
    {
        Chain chain = new("golden limits", isSimulated: true, Start, A);
        Periods(chain);
        Members(chain);
        Evidence(chain);
        Deadlines(chain);
        Faster(chain);
        return chain;
    }

    /// <summary>A thousand periods within the first minutes: the next must wait.</summary>
    private static void Periods(Chain chain)
    {
        for (int first = 1; first <= LedgerLimits.PeriodsAheadMax; first += ClosingsOfBlock)
        {
            for (int i = 0; i < ClosingsOfBlock; i++)
            {
                chain.Add(ClosingAt(chain, first + i, i), null);
            }

            chain.Seal();
        }

        chain.No(
            A,
            new ClosePeriod(LedgerLimits.PeriodsAheadMax + 1),
            "period: 1001 may be closed from 2026-10-24T13:00:00.000Z on; many were closed");
        chain.Seal();
    }

    /// <summary>Closes a period in a transaction whose id puts it at this place.</summary>
    private static SignedTransaction ClosingAt(Chain chain, int period, int place)
    {
        ClosePeriod body = new(period);
        Timestamp until = chain.Next;
        while (true)
        {
            until = new Timestamp(until.UnixMs + 1);
            TransactionId id = chain.Sign(
                A, body, ClosingLane, period, until, s_unsigned).Id;
            byte[] bytes = id.Digest.ToArray();
            int at = ((bytes[0] << 8) + bytes[1]) * ClosingsOfBlock >> 16;
            if (at == place)
            {
                return chain.Sign(A, body, ClosingLane, period, until, null);
            }
        }
    }

    private static void Members(Chain chain)
    {
        chain.No(A, new Leave(), "0 members are not between 1 and 100");
        foreach (string name in (string[])["one", "two", "three"])
        {
            chain.Ok(A, new ProposeMember(new MemberChange.Admit(chain[B].Member(name))));
        }

        chain.Seal();
        chain.No(
            A,
            new ProposeMember(new MemberChange.Admit(chain[B].Member("four"))),
            "3 proposals of br-aaa and 3 in all are open");
        chain.Seal();
    }

    private static void Evidence(Chain chain)
    {
        for (int height = 1; height <= LedgerLimits.GuiltsPerCompanyMax; height++)
        {
            chain.Ok(A, new ReportEquivocation(KeyStory.Contradiction(chain, A, height)));
        }

        chain.Seal();
        chain.No(
            A,
            new ReportEquivocation(KeyStory.Contradiction(chain, A, 99)),
            "evidence: so many proofs against br-aaa are on the ledger already");
        chain.Seal();
    }

    /// <summary>
    /// More falls due at once than a block acts on: what is left counts as passed all the same.
    /// </summary>
    private static void Deadlines(Chain chain)
    {
        chain.Ok(A, Location(A));
        chain.Ok(A, new PutTariff(TariffOf(A), Simple(A)));
        chain.Seal();
        chain.Ok(A, Plug(Evse(A)));
        chain.Ok(A, Plug(Evse(A, 2)));
        chain.Seal();
        StationStory.Offer(chain, [A]);
        chain.Seal();
        TimeWindow window = Window("2026-10-24T13:00", 5);
        Plug unused = new(chain, TripStory.Confirm(
            chain, A, Trip(Leg(chain, Evse(A, 2), window))));

        chain.At(window.Until.Plus(TimeSpan.FromDays(1)).Plus(TimeSpan.FromSeconds(-10)));
        TimeWindow next = Window("2026-10-26T00:00", 5);
        LegRequest leg = Leg(chain, Evse(A), next);
        for (int i = 0; i < 2 * TripsOfBlock; i++)
        {
            ProposeTrip trip = Trip(leg with { Window = next }) with { DecideWithinMs = 5_000 };
            chain.Add(chain.Sign(A, trip, TripLane), null);
            next = new TimeWindow(next.Until, next.Until.Plus(TimeSpan.FromMinutes(5)));
            if ((i + 1) % TripsOfBlock == 0)
            {
                chain.Seal();
            }
        }

        TripId last = new(chain.Ok(
            A, Trip(leg with { Window = next }) with { DecideWithinMs = 6_000 }).Digest);
        chain.Seal();
        chain.At(chain.Next.Plus(TimeSpan.FromSeconds(8)));
        chain.No(A, new AnswerLeg(new LegId(last, 1), null), "leg 1: the trip expired at");
        chain.No(A, new CancelTrip(last), "trip: it expired at");
        chain.No(
            A,
            unused.Break(BreakReason.Faulted, chain.Next, true),
            "leg 1: its window's grace is over");
        chain.No(
            A, unused.Begin(window.From), "session: the window's grace is over");
        chain.Seal();
        chain.Drain();
    }

    /// <summary>Only a simulated network may do so; and its rules name no penalty.</summary>
    private static void Faster(Chain chain)
    {
        chain.Ok(A, new SetRules(chain.State.Rules with
        {
            Version = 2,
            ClockFactor = 60,
            BreakPenaltyPermille = null,
            IdleCapPermille = null,
        }));
        chain.Seal();
        Plug broken = new(chain, TripStory.Confirm(
            chain, A, Trip(Leg(chain, Evse(A), Window("2026-11-10T00:00")))));
        chain.Ok(A, broken.Break(
            BreakReason.Inoperative, chain.Next.Plus(TimeSpan.FromSeconds(90)), true));
        chain.Seal();
    }
}
