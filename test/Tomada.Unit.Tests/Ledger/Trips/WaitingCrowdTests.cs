using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>More trips wait than one block may serve or let expire.</summary>
public class WaitingCrowdTests
{
    private const int CapAmount = 5_000;
    private static readonly TimeSpan s_step = TimeSpan.FromMinutes(5);
    private static readonly Timestamp s_from = LedgerWorld.Slot(0).From;

    private static EvseId[] Evses { get; } =
    [
        .. LedgerWorld.Companies.SelectMany(
            company => new[] { LedgerWorld.Evse(company, 1), LedgerWorld.Evse(company, 2) }),
    ];

    private static int Waiting =>
        Evses.Length * LedgerWorld.Companies.Length * LedgerLimits.WaitingPerCompanyMax;

    [Fact]
    public void What_one_block_cannot_serve_the_next_one_does()
    {
        (LedgerWorld world, SignedTransaction[] cancels) = Crowded(Rules.Default);

        world.Append(cancels);
        Assert.Equal(LedgerLimits.ServedMax, Held(world));
        Assert.NotEmpty(world.State.Of(Tables.FreeForWaiting));
        // A block is due though nothing else is.
        Assert.Equal(world.State.Time, world.State.NextDeadline);

        world.Append();
        Assert.Equal(Waiting, Held(world));
        Assert.Empty(world.State.Of(Tables.FreeForWaiting));
    }

    [Fact]
    public void A_wait_that_is_over_but_not_yet_swept_gives_nobody_credit()
    {
        (LedgerWorld world, _) = Crowded(Rules.Default with { CreditLimit = 2 * CapAmount });
        Timestamp over = world.State.Trips.Values.Where(trip => trip.Waiting is not null)
            .Select(trip => trip.DecideBy).Max();

        world.AppendAt(new Timestamp(over.UnixMs - 1));

        // Three caps where two are allowed, while hundreds of its own waits are still to be swept.
        TimeWindow later =
            new(s_from.Plus(TimeSpan.FromDays(3)), s_from.Plus(TimeSpan.FromDays(4)));
        AppliedBlock block = world.AppendAt(over, world.Transaction(
            LedgerWorld.A, LedgerWorld.Trip(Leg(Evses[2], later, 3 * CapAmount))));
        Assert.Contains(
            world.State.Trips.Values,
            trip => trip.State == TripState.Waiting && trip.Home == LedgerWorld.A);
        Assert.Equal(
            ReasonCode.CreditExceeded,
            Assert.Single(block.Entries.OfType<TransactionEntry>()).Outcome.Reason!.Code);
    }

    [Fact]
    public void No_wait_outlasts_the_horizon_whatever_it_asks_for()
    {
        LedgerWorld world = LedgerWorld.WithStations();
        world.Hold(LedgerWorld.A, LedgerWorld.Leg(Evses[2], 1));
        Timestamp never = Timestamp.Parse("9999-12-31T23:00:00Z");
        LegRequest far = LedgerWorld.Leg(Evses[2], 1) with
        {
            Window = new TimeWindow(never, never.Plus(TimeSpan.FromMinutes(59))),
        };
        TripId id = Assert.IsType<TripWaits>(Assert.Single(world.Submit(
            LedgerWorld.C,
            LedgerWorld.Trip(LedgerWorld.Leg(Evses[2], 1)) with
            {
                Wait = new WaitRequest(never, [[far]]),
            }).Effects)).Trip;
        Assert.Equal(
            world.State.Time.UnixMs + Rules.Default.HorizonMs,
            world.State.Trips[id].DecideBy.UnixMs);
    }

    private static int Held(LedgerWorld world) =>
        world.State.Trips.Values.Count(trip => trip.State == TripState.Held);

    private static LegRequest Leg(EvseId evse, TimeWindow window, long capAmount) =>
        LedgerWorld.Leg(evse, 0, capAmount) with { Window = window };

    /// <summary>
    /// Each EVSE is taken for days, and as many wait for a time of their own there as may; with the
    /// transactions that give it all back. Only edition 2 fits all that into one block.
    /// </summary>
    private static (LedgerWorld World, SignedTransaction[] Cancels) Crowded(Rules rules)
    {
        LedgerWorld world = LedgerWorld.WithStations(rules with { Edition = 2 });
        TimeWindow days = new(s_from, s_from.Plus(TimeSpan.FromDays(2)));
        TripId[] taken = [.. Evses.Select(
            evse => world.Confirm(LedgerWorld.B, Leg(evse, days, capAmount: 0)))];
        int number = 0;
        world.Append(
        [
            .. from evse in Evses
               from company in LedgerWorld.Companies
               from i in Enumerable.Range(0, LedgerLimits.WaitingPerCompanyMax)
               let start = s_from.Plus(s_step * (number++ % (Waiting / Evses.Length)))
               let window = new TimeWindow(start, start.Plus(s_step))
               select world.Transaction(
                   company,
                   LedgerWorld.Trip(Leg(evse, window, CapAmount)) with
                   {
                       Wait = new WaitRequest(s_from, []),
                   }),
        ]);
        Assert.Equal(Waiting, world.State.Trips.Values.Count(trip => trip.Waiting is not null));
        return (
            world, [.. taken.Select(id => world.Transaction(LedgerWorld.B, new CancelTrip(id)))]);
    }
}
