using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>A block that breaks a trip is found by what it changed alone.</summary>
public class TripInvariantsTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);

    private readonly Working _block;
    private readonly Trip _trip;

    public TripInvariantsTests()
    {
        LedgerWorld world = LedgerWorld.WithStations();
        world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 1));
        TripId id = world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 3));
        _trip = world.State.Trips[id];
        _block = new(world.State, world.State.Time.Plus(TimeSpan.FromSeconds(1)));
    }

    [Theory]
    [InlineData(0, 0, "belongs to a leg")]
    [InlineData(1, 2, "belongs to a leg")]
    [InlineData(2, 4, "belongs to a leg")]
    [InlineData(2, 3, "never overlap")]
    public void A_booking_of_nobody_is_found_among_older_ones(int at, int slot, string said)
    {
        Booking nobodys = new(LedgerWorld.Slot(slot), new LegId(new TripId(Digest.Zero), 1));
        _block.Calendar.Put(s_evse, _block.Calendar.Get(s_evse).Insert(at, nobodys));
        AssertBroken(said);
    }

    [Fact]
    public void So_is_one_that_takes_the_place_of_another()
    {
        Booking nobodys = new(LedgerWorld.Slot(3), new LegId(new TripId(Digest.Zero), 1));
        _block.Calendar.Put(s_evse, _block.Calendar.Get(s_evse).SetItem(1, nobodys));
        AssertBroken("belongs to a leg");
    }

    [Fact]
    public void A_leg_that_ends_and_keeps_its_booking_is_found()
    {
        _block.Trips.Put(_trip.Id, _trip with
        {
            State = TripState.Canceled,
            Legs = [_trip.Legs[0] with { State = LegState.Canceled }],
        });
        AssertBroken("has its window until it ends");
    }

    [Fact]
    public void A_trip_that_leaves_before_its_end_is_found()
    {
        _block.Trips.Remove(_trip.Id);
        AssertBroken("stays until its legs have ended");
    }

    [Fact]
    public void Only_the_replay_of_a_stored_block_skips_the_check()
    {
        Assert.Throws<InvariantBrokenException>(() => Run(isReplay: false));
        Assert.NotNull(Run(isReplay: true));

        AppliedBlock Run(bool isReplay)
        {
            Working block = new(_block.Parent, _block.Time) { IsReplay = isReplay };
            Booking nobodys = new(LedgerWorld.Slot(0), new LegId(new TripId(Digest.Zero), 1));
            block.Calendar.Put(s_evse, block.Calendar.Get(s_evse).Insert(0, nobodys));
            return BlockExecution.Run(block, new([]), [], LedgerWorld.A, null, LedgerWorld.Verify);
        }
    }

    private void AssertBroken(string said) => Assert.Contains(
        said,
        Assert.Throws<InvariantBrokenException>(() => Invariants.CheckChanged(_block)).Message,
        StringComparison.Ordinal);
}
