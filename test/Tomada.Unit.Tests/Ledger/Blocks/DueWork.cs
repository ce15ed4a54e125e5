using System.Diagnostics;
using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Blocks;

/// <summary>A ledger whose next block has one kind of timer work to do.</summary>
/// <param name="World">Before that block.</param>
/// <param name="Work">The work.</param>
/// <param name="IsDone">Whether a state shows that the work was done.</param>
/// <param name="Time">Of the block.</param>
/// <param name="Transactions">Of the block.</param>
internal sealed record DueWork(
    LedgerWorld World, TimerWork Work, Func<LedgerState, bool> IsDone, Timestamp Time,
    params SignedTransaction[] Transactions)
{
    public static DueWork Of(TimerKind kind) => kind switch
    {
        TimerKind.Deadline => Expiry(WithStations()),
        TimerKind.WaitingTrip => Serving(WithStations()),
        TimerKind.TripRetirement => TripRetirement(WithStations()),
        TimerKind.PeriodRetirement => PeriodRetirement(Empty()),
        TimerKind.TariffCleanup => TariffCleanup(Empty()),
        TimerKind.EvseCleanup => EvseCleanup(WithStations()),
        TimerKind.MemberChange => Departure(WithStations()),

        // It has nothing to schedule here, so it is done as soon as it is not parked.
        TimerKind.PeriodSchedule => Next(
            Empty(), TimerWork.All(kind), state => state.Of(Tables.Parked).IsEmpty),
        TimerKind.EditionUpgrade => Next(
            Empty(), TimerWork.All(kind), state => !state.Of(Tables.UpgradedTo).IsEmpty),
        TimerKind.Archiving => Archiving(WithStations(Rules.Default with { ArchiveThreshold = 0 })),
        _ => throw new UnreachableException(kind.ToString()),
    };

    public static DueWork Expiry(LedgerWorld world)
    {
        TripId trip = world.Hold(A, Leg(Evse(B), 2));
        return new DueWork(
            world,
            TimerWork.Of(new DeadlineSubject(DeadlineKind.TripDecision, trip.ToString())),
            state => state.Trips[trip].State == TripState.Expired,
            world.State.Trips[trip].DecideBy);
    }

    public static DueWork Serving(LedgerWorld world)
    {
        TripId holder = world.Hold(A, Leg(Evse(B), 2));
        TransactionEntry entry = world.Submit(
            C, Trip(Leg(Evse(B), 2)) with { Wait = new WaitRequest(Slot(9).From, []) });
        TripId trip = ((TripWaits)entry.Effects[0]).Trip;
        return Next(
            world,
            new TimerWork(TimerKind.WaitingTrip, trip.ToString()),
            state => state.Trips[trip].State == TripState.Held,
            world.Transaction(A, new CancelTrip(holder)));
    }

    public static DueWork Departure(LedgerWorld world)
    {
        Digest id = new MemberChange.Depart(C).Id;
        world.Submit(C, new Leave());
        Ready ready = new(id, world.State.Height, world.State.Tip, world.State.Time);
        world.Submit(A, ready);
        return Next(
            world,
            new TimerWork(TimerKind.MemberChange, id.ToString()),
            state => !state.Members.ContainsKey(C),
            world.Transaction(B, ready));
    }

    private static DueWork Archiving(LedgerWorld world)
    {
        world.Owes(A, B, 100);
        return Next(world, TimerWork.All(TimerKind.Archiving), state => state.Cdrs.IsEmpty);
    }

    /// <summary>Builds the block, and parks whatever fails.</summary>
    public BlockAttempt Attempt() =>
        Containment.Build(World.State, Transactions, Time, A, [1], Verify);

    /// <summary>Builds the block with the work parked, whether it fails or not.</summary>
    public AppliedBlock Parking() =>
        BlockExecution.Build(World.State, Transactions, Time, A, [1], Verify, [Work]);

    private static DueWork TripRetirement(LedgerWorld world)
    {
        TripId trip = world.Hold(A, Leg(Evse(B), 2));
        world.Submit(A, new CancelTrip(trip));
        return new DueWork(
            world,
            new TimerWork(TimerKind.TripRetirement, trip.ToString()),
            state => !state.Trips.ContainsKey(trip),
            LongAfter(world));
    }

    private static DueWork PeriodRetirement(LedgerWorld world)
    {
        world.AppendAt(Start.Plus(TimeSpan.FromDays(1)));
        world.Submit(A, new ClosePeriod(1));
        return new DueWork(
            world,
            new TimerWork(TimerKind.PeriodRetirement, "1"),
            state => !state.Periods.ContainsKey(1),
            LongAfter(world));
    }

    private static DueWork TariffCleanup(LedgerWorld world)
    {
        world.Submit(A, new PutTariff(TariffOf(A), Price));
        world.Submit(A, new WithdrawTariff(TariffOf(A)));
        return Next(world, TimerWork.All(TimerKind.TariffCleanup), state => state.Tariffs.IsEmpty);
    }

    private static DueWork EvseCleanup(LedgerWorld world)
    {
        world.Submit(A, new WithdrawEvse(Evse(A)));
        return Next(
            world,
            TimerWork.All(TimerKind.EvseCleanup),
            state => !state.Evses.ContainsKey(Evse(A)));
    }

    private static Timestamp LongAfter(LedgerWorld world) =>
        new(world.State.Time.UnixMs + (2 * LedgerLimits.EndedStaysMs));

    private static DueWork Next(
        LedgerWorld world, TimerWork work, Func<LedgerState, bool> isDone,
        params SignedTransaction[] transactions) =>
        new(world, work, isDone, world.State.Time.Plus(TimeSpan.FromSeconds(1)), transactions);
}
