using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>How companies keep their word, and their emergencies.</summary>
public class ConductTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void Answers_silence_broken_promises_and_empty_plugs_are_counted()
    {
        TripId refused = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 1));
        _world.Submit(LedgerWorld.B, new AnswerLeg(new LegId(refused, 1), RefusalReason.Faulted));
        _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 1));
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromMinutes(1)));
        TripId broken = _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 1));
        _world.Submit(LedgerWorld.B, BreakLegTests.Break(_world, new LegId(broken, 1)));
        _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        _world.AppendAt(new Timestamp(
            LedgerWorld.Slot(2).Until.UnixMs + Rules.Default.SessionGraceMs));

        Assert.Equal(
            new Conduct(Accepted: 2, Refused: 1, Silent: 1, Broken: 1),
            ConductRules.Of(_world.State, LedgerWorld.B));
        Assert.Equal(
            new Conduct(Trips: 2, Unused: 1), ConductRules.Of(_world.State, LedgerWorld.A));

        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(LedgerLimits.ConductDays)));
        Assert.Equal(new Conduct(), ConductRules.Of(_world.State, LedgerWorld.A));
    }

    [Fact]
    public void What_is_old_leaves_the_state_when_the_company_goes_on()
    {
        _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 1));
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(LedgerLimits.ConductDays)));
        _world.Submit(
            LedgerWorld.B,
            new SetEvseAvailability(
                s_evse, Availability.Available, _world.State.Time.Plus(TimeSpan.FromDays(1))));
        Timestamp from = new(_world.State.Time.UnixMs / 3_600_000 * 3_600_000);
        TimeWindow window = new(
            from.Plus(TimeSpan.FromHours(2)), from.Plus(TimeSpan.FromHours(3)));
        _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 1) with { Window = window });
        Assert.Equal(2, _world.State.Of(Tables.Conducts).Count);
    }

    [Fact]
    public void A_company_has_one_emergency_a_day_and_one_more_for_each_hundred_trips()
    {
        Assert.Null(Emergency(1));
        Assert.Equal(ReasonCode.EmergenciesExceeded, Emergency(2));
        Assert.Equal(0, ConductRules.EmergenciesLeft(_world.State, LedgerWorld.A));

        // What was refused for another reason was no emergency.
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(1)));
        Assert.Equal(ReasonCode.WindowBegan, Emergency(3));
        Assert.Equal(1, ConductRules.EmergenciesLeft(_world.State, LedgerWorld.A));
    }

    private ReasonCode? Emergency(int slot) => _world.Submit(
        LedgerWorld.A,
        LedgerWorld.Trip(LedgerWorld.Leg(s_evse, slot)) with
        {
            Priority = PriorityClass.Emergency,
        }).Outcome.Reason?.Code;
}
