using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>A busy owner accepts many legs by one transaction.</summary>
public class AcceptLegsTests
{
    private static readonly EvseId s_ofB = LedgerWorld.Evse(LedgerWorld.B);
    private static readonly EvseId s_ofC = LedgerWorld.Evse(LedgerWorld.C);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void It_leaves_the_rows_that_single_answers_leave()
    {
        LedgerWorld single = LedgerWorld.WithStations();
        LegId[] legs = HoldThree(_world);
        Assert.Equal(legs, HoldThree(single));

        TransactionEntry entry = Accept(legs);
        single.Append(
            [.. legs.Select(leg => single.Transaction(LedgerWorld.B, new AnswerLeg(leg, null)))]);

        // The third trip still waits for another owner.
        Assert.Equal(
            [new TripConfirmed(legs[0].Trip), new TripConfirmed(legs[1].Trip)], entry.Effects);
        Assert.Equal(RowsOf(single), RowsOf(_world));
    }

    [Fact]
    public void Legs_that_wait_for_nothing_any_more_are_named_and_harm_no_other()
    {
        LegId late = Hold(1, s_ofB);
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromSeconds(5)));
        LegId refused = Hold(2, s_ofB, s_ofC);
        LegId answered = Hold(4, s_ofB, s_ofC);
        LegId open = Hold(6, s_ofB);
        _world.Submit(
            LedgerWorld.C, new AnswerLeg(refused with { Number = 2 }, RefusalReason.Occupied));
        _world.Submit(LedgerWorld.B, new AnswerLeg(answered, null));
        _world.AppendAt(_world.State.Trips[late.Trip].DecideBy);

        AcceptLegs body = new([late, refused, open, answered]);
        TransactionEntry entry = _world.Submit(LedgerWorld.B, body);

        Assert.Equal(
            [
                new LegPassedOver(late), new LegPassedOver(refused), new TripConfirmed(open.Trip),
                new LegPassedOver(answered),
            ],
            entry.Effects);
        Assert.Equal([open], body.Accepted(entry.Effects));
        Assert.Equal(
            [TripState.Expired, TripState.Refused, TripState.Confirmed, TripState.Held],
            body.Legs.Select(leg => _world.State.Trips[leg.Trip].State));
        Assert.Equal(2, _world.State.Of(Tables.Conducts).Values.Sum(each => each.Accepted));
    }

    [Fact]
    public void What_its_sender_could_have_known_refuses_all_of_it()
    {
        LegId own = Hold(1, s_ofB);
        LegId others = Hold(2, s_ofC);
        TripId old = _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_ofB, 8));
        SignedTransaction instead = _world.Transaction(
            LedgerWorld.A, LedgerWorld.Trip(LedgerWorld.Leg(s_ofB, 9)) with { Replaces = old });
        Assert.Equal(Outcome.Applied, _world.Submit(instead).Outcome);

        Assert.Equal(
            [
                ReasonCode.LegUnknown, ReasonCode.LegOfOther, ReasonCode.LegNamedTwice,
                ReasonCode.ReplacementAcceptedAlone,
            ],
            new[] { own with { Number = 2 }, others, own, new(new TripId(instead.Id.Digest), 1) }
                .Select(wrong => Accept(own, wrong).Outcome.Reason?.Code));
        Assert.Equal(LegState.Held, _world.State.Trips[own.Trip].Legs[0].State);
    }

    [Fact]
    public void The_most_legs_are_accepted_and_the_story_of_each_trip_has_the_entry()
    {
        SignedTransaction[] asked =
        [
            .. Enumerable.Range(0, LedgerLimits.AcceptedLegsMax + 1).Select(slot => _world
                .Transaction(LedgerWorld.A, LedgerWorld.Trip(LedgerWorld.Leg(s_ofB, slot)))),
        ];
        _world.Append(asked);
        TripId[] trips = [.. asked.Select(each => new TripId(each.Id.Digest))];
        SignedTransaction all = _world.Transaction(
            LedgerWorld.B, new AcceptLegs([.. trips[1..].Select(trip => new LegId(trip, 1))]));
        TransactionEntry entry = _world.Submit(all);

        Assert.Equal(trips[1..].Select(trip => new TripConfirmed(trip)), entry.Effects);
        Assert.Equal(
            [null, .. Enumerable.Repeat("answer", LedgerLimits.AcceptedLegsMax)],
            trips.Select(trip => new TripWatch(trip).StageOf(entry, all, _world.State.Time)));
    }

    private static LegId[] HoldThree(LedgerWorld world)
    {
        TripId one = world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_ofB, 1));
        TripId two = world.Hold(
            LedgerWorld.C, LedgerWorld.Leg(s_ofB, 2), LedgerWorld.Leg(s_ofB, 3));
        TripId shared = world.Hold(
            LedgerWorld.A, LedgerWorld.Leg(s_ofB, 4), LedgerWorld.Leg(s_ofC, 5));
        return [new(one, 1), new(two, 1), new(two, 2), new(shared, 1)];
    }

    /// <summary>All but the lanes, which count transactions.</summary>
    private static string[] RowsOf(LedgerWorld world) =>
    [
        .. StatePart.Of(world.State).SelectMany(part => part.Sections)
            .Where(section => section.Table != Tables.Lanes.Name)
            .SelectMany(section => section.Rows.Select(row =>
                $"{section.Table} {Convert.ToHexString([.. row.Key, .. row.Value])}")),
    ];

    /// <summary>The first leg of a trip through the EVSEs, from a slot on.</summary>
    private LegId Hold(int slot, params EvseId[] evses) => new(
        _world.Hold(LedgerWorld.A, [.. evses.Select((evse, i) => LedgerWorld.Leg(evse, slot + i))]),
        1);

    private TransactionEntry Accept(params LegId[] legs) =>
        _world.Submit(LedgerWorld.B, new AcceptLegs([.. legs]));
}
