using CsCheck;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>
/// The same random wishes, answers and second thoughts go to the ledger and to a reference that has
/// none of its code; after each block both tell the same of every trip and every EVSE.
/// </summary>
public class TripModelTests
{
    private static readonly Rules s_rules = Rules.Default with { SessionGraceMs = 600_000 };

    private static readonly Gen<TripStep> s_step = Gen.Frequency<TripStep>(
        (6, Gen.Select(
            Gen.Select(Gen.Int[0, 2], Gen.Int[0, 9]),
            Gen.Select(Gen.Int[0, 3], Gen.Int[0, 7], Gen.Int[1, 2]).Array[1, 2],
            Gen.Int[0, 3],
            Gen.Int[0, 9],
            (who, legs, wait, replaced) =>
                (TripStep)new TripStep.Ask(who.Item1, who.Item2, legs, wait, replaced))),
        (8, Picked((pick, leg, word) => new TripStep.Answer(pick, leg, word))),
        (2, Picked((pick, leg, word) => new TripStep.Cancel(pick, leg, word))),
        (2, Picked((pick, leg, word) => new TripStep.Extend(pick, leg, word))),
        (1, Picked((pick, minutes, word) => new TripStep.Snooze(pick, minutes, word))),
        (1, Picked((pick, leg, word) => new TripStep.Break(pick, leg, word))),
        (4, Picked((pick, leg, word) => new TripStep.Charge(pick, leg, word))),
        (1, Gen.Select(
            Gen.Int[0, 3], Gen.Bool, (evse, on) => (TripStep)new TripStep.Offer(evse, on))));

    private static int Histories { get; } =
        CheckLevel.IsLong ? 3_000 : 30;

    [Fact]
    public void Trips_become_what_the_plainest_reference_makes_of_them()
    {
        HashSet<LegState> met = [];
        Gen.Select(Gen.Int[0, 9], s_step.Array[1, 5]).Array[1, 40].Sample(
            blocks =>
            {
                LedgerWorld world = LedgerWorld.WithStations(s_rules);
                PlainTrips plain = new(
                    s_rules.LeadMs, s_rules.SessionGraceMs, s_rules.GridMs, TripDeeds.CapCents);
                TripDeeds deeds = new(world, plain);
                foreach ((int clock, TripStep[] steps) in blocks)
                {
                    Append(world, plain, clock, [.. steps.SelectMany(deeds.Of)]);
                    Assert.Equal(TripTelling.Of(plain), TripTelling.Of(world.State));
                    met.UnionWith(
                        plain.All.SelectMany(trip => trip.Legs).Select(leg => leg.State));
                }
            },
            iter: Histories);
        Assert.Equal(Enum.GetValues<LegState>(), met.Order());
    }

    /// <summary>A block some time later; ledger and reference allow and refuse the same.</summary>
    private static void Append(LedgerWorld world, PlainTrips plain, int clock, TripDeed[] deeds)
    {
        CompanyId proposer = world.State.Members.Keys.ElementAt((int)(world.State.Height % 3));
        AppliedBlock block =
            world.AppendAt(Later(world.State, clock), [.. deeds.Select(each => each.Transaction)]);
        plain.Begin(world.State.Time.UnixMs);
        TripDeed[] inOrder =
        [
            .. deeds.OrderBy(each => each.Transaction.Content.Body is ProposeTrip trip
                    ? trip.Priority : PriorityClass.Normal)
                .ThenBy(each => each.Transaction.Content.Company == proposer)
                .ThenBy(each => each.Transaction.Id),
        ];
        foreach ((TripDeed deed, TransactionEntry entry) in inOrder.Zip(
            block.Entries.OfType<TransactionEntry>()))
        {
            Assert.True(
                deed.Plainly() == entry.Outcome.IsApplied,
                $"{deed.Transaction.Content.Body}: {entry.Outcome.Code} {entry.Outcome.Detail}");
        }
    }

    private static Timestamp Later(LedgerState state, int clock)
    {
        Timestamp soon = state.Time.Plus(TimeSpan.FromSeconds(1));
        return clock switch
        {
            0 when state.NextDeadline is { } due && due > soon => due,
            1 => soon.Plus(TimeSpan.FromSeconds(20)),
            2 => soon.Plus(TimeSpan.FromMinutes(8)),
            _ => soon,
        };
    }

    private static Gen<TripStep> Picked(Func<int, int, int, TripStep> step) =>
        Gen.Select(Gen.Int[0, 30], Gen.Int[0, 2], Gen.Int[0, 9], step);
}
