using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>
/// More no-shows than one block can end and one step can net. They need few transactions, because
/// deadlines create the charges.
/// </summary>
internal static class NettingStory
{
    private const int LegsPerTrip = 16;

    public static Chain Tell()
    {
        Chain chain = new("golden netting", isSimulated: false, Start, A, B, C);
        StationStory.Publish(chain);
        SessionId disputed = ChargingStory.Charge(chain, A, Evse(B), Later(chain));
        Timestamp end = Reserve(chain);

        // The dispute's deadline comes after all of theirs, so the next block does not reach it.
        MembershipStory.Change(chain, chain.State.Rules with { AcceptanceMs = 12 * 86_400_000L });
        chain.Apply(A, new DisputeCdr(disputed, DisputeReason.LessTime, Nothing, Brl(0)));
        chain.At(end.Plus(TimeSpan.FromDays(12)));
        chain.No(B, new CreditCdr(disputed), ReasonCode.DisputeDecided);
        chain.Seal();
        chain.Drain();

        MembershipStory.Change(chain, chain.State.Rules with { PeriodMs = 3_600_000 });
        chain.Skip(TimeSpan.FromHours(1));
        chain.No(C, new ClosePeriod(2), ReasonCode.PeriodStillNetted);
        chain.No(A, new ReportPayment(1, 1, Nothing), ReasonCode.PeriodStillNetted);
        chain.Seal();
        chain.Drain();
        chain.Expect(chain.State.Periods[1].State == PeriodState.Closed, "period 1 is netted");
        return chain;
    }

    /// <summary>Reserves one EVSE for a day in short legs, and returns the end.</summary>
    private static Timestamp Reserve(Chain chain)
    {
        TimeSpan length = TimeSpan.FromMinutes(5);
        LegRequest first = Leg(chain, Evse(B, 2), Later(chain, 1, 5));
        Timestamp from = first.Window.From;
        List<LegId> legs = [];
        while (legs.Count <= ClearingLimits.NettingStepMax)
        {
            TripId trip = new(
                chain.Ok(A, Trip([.. Enumerable.Range(0, LegsPerTrip).Select(Next)])).Digest);
            legs.AddRange(Enumerable.Range(1, LegsPerTrip).Select(leg => new LegId(trip, leg)));
        }

        chain.Seal();
        foreach (LegId[] some in legs.Chunk(LedgerLimits.AcceptedLegsMax))
        {
            chain.Ok(B, new AcceptLegs([.. some]));
        }

        chain.Seal();
        return from;

        LegRequest Next(int leg)
        {
            TimeWindow window = new(from, from.Plus(length));
            from = window.Until;
            return first with { Window = window };
        }
    }
}
