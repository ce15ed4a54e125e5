using Tomada.Ledger.Tests.Trips;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>
/// B broke a leg that A had reserved for at most 50.00, and owes it a fifth of that. B says that it
/// was not its fault.
/// </summary>
public class PenaltyDisputeTests
{
    private static readonly Digest s_evidence = Digest.Of([1]);

    // Edition 4 also nets the undisputed part, which UndisputedPartTests covers.
    private readonly LedgerWorld _world =
        LedgerWorld.WithStations(Rules.Default with { Edition = 3 });
    private readonly LegId _leg;

    public PenaltyDisputeTests()
    {
        LegRequest request = LedgerWorld.Leg(LedgerWorld.Evse(LedgerWorld.B), 0);
        _leg = new LegId(_world.Confirm(LedgerWorld.A, request with { EnergyWh = 25_000 }), 1);
        Say(LedgerWorld.B, BreakLegTests.Break(_world, _leg));
        Assert.Equal(1_000, Broken.Penalty.Amount);
    }

    private BrokenLeg Broken => _world.State.Of(Tables.BrokenLegs)[_leg];

    private Dispute Dispute => _world.State.Of(Tables.Disputes)[_leg];

    private bool CanDispute(CompanyId company) =>
        DisputeOffer.Stands(_world.State, company, _leg, Broken.Penalty.Currency);

    [Fact]
    public void A_disputed_penalty_is_not_netted_and_a_credit_leaves_what_was_admitted()
    {
        Say(LedgerWorld.B, Disputed(300));
        Assert.Equal([1_000, -1_000], OpenPeriod.Of(_world.State).Disputed.Select(
            each => each.Net.Amount));
        Say(LedgerWorld.C, new ClosePeriod(1));
        Assert.Empty(_world.State.Periods[1].Positions);

        Say(LedgerWorld.A, new CreditCdr(_leg));
        Say(LedgerWorld.C, new ClosePeriod(2));

        Assert.Equal(PenaltyState.Credited, Broken.State);
        Assert.Equal([300, -300], _world.State.Periods[2].Positions.Select(x => x.Net.Amount));
        Assert.Equal(2, Dispute.SettledIn);
    }

    [Fact]
    public void A_penalty_can_be_disputed_once_and_by_its_debtor_alone()
    {
        Assert.True(CanDispute(LedgerWorld.B));
        Assert.False(CanDispute(LedgerWorld.A));
        Say(LedgerWorld.B, Disputed(0));
        Assert.False(CanDispute(LedgerWorld.B));
        Say(LedgerWorld.B, new WithdrawDispute(_leg));
        Assert.False(CanDispute(LedgerWorld.B));
    }

    [Fact]
    public void What_was_netted_long_ago_can_be_disputed_no_more()
    {
        Say(LedgerWorld.C, new ClosePeriod(1));
        Assert.True(CanDispute(LedgerWorld.B));
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(7)));
        Assert.False(CanDispute(LedgerWorld.B));
    }

    [Fact]
    public void A_penalty_stands_when_the_others_say_so_or_its_debtor_withdraws()
    {
        Say(LedgerWorld.B, Disputed(0));
        Say(LedgerWorld.A, new UpholdCdr(_leg, s_evidence));
        Say(LedgerWorld.C, new VoteDispute(_leg, true));

        Assert.Equal((DisputeState.Upheld, true), (Dispute.State, Broken.IsOpen));
        Assert.Equal(_world.State.Time, Broken.OpenSince);
        Say(LedgerWorld.C, new ClosePeriod(1));
        Assert.Equal([1_000, -1_000], _world.State.Periods[1].Positions.Select(
            x => x.Net.Amount));
        Refused(ReasonCode.DisputeHasEnded, LedgerWorld.B, Disputed(100));
    }

    [Fact]
    public void What_was_netted_is_corrected_by_the_next_period_and_the_trip_stays_meanwhile()
    {
        Say(LedgerWorld.C, new ClosePeriod(1));
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(6)));
        Say(LedgerWorld.B, Disputed(0));
        Assert.Equal((1, 1), (Dispute.Corrects, Broken.SettledIn));
        // The creditor's silence credits.
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(3)));
        Say(LedgerWorld.C, new ClosePeriod(2));

        Assert.Equal([-1_000, 1_000], _world.State.Periods[2].Positions.Select(
            x => x.Net.Amount));
        AppliedBlock block = _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(7)));
        RetiredTrip retired = Assert.Single(block.Retired.Trips);
        Assert.Equal(DisputeState.Credited, Assert.Single(retired.Disputes!.Value).State);
        Assert.Empty(_world.State.Of(Tables.Disputes));
    }

    [Fact]
    public void Only_who_owes_it_disputes_and_only_a_leg_that_was_not_kept()
    {
        Refused(ReasonCode.DisputeOfOther, LedgerWorld.A, Disputed(0));
        Refused(
            ReasonCode.NothingToDispute, LedgerWorld.B,
            Disputed(0) with { Session = _leg with { Number = 2 } });
        Refused(ReasonCode.AdmittedOutOfRange, LedgerWorld.B, Disputed(1_000));
        Refused(ReasonCode.NoDispute, LedgerWorld.A, new CreditCdr(_leg));
    }

    private DisputeCdr Disputed(long admitted) => new(
        _leg, DisputeReason.OtherSide, s_evidence, new Money(admitted, Currency.Brl));

    private TransactionEntry Say(CompanyId company, Body body)
    {
        TransactionEntry entry = _world.Submit(company, body);
        Assert.Equal(Outcome.Applied, entry.Outcome);
        return entry;
    }

    private void Refused(ReasonCode reason, CompanyId company, Body body) =>
        Assert.Equal(reason, _world.Submit(company, body).Outcome.Reason?.Code);
}
