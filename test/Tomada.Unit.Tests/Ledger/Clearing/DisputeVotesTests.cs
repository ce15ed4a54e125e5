using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>A and B are at odds about 40.00; C, D and E are no party.</summary>
public class DisputeVotesTests
{
    private static readonly Digest s_evidence = Digest.Of([1]);
    private static readonly CompanyId s_d = LedgerWorld.Others[0];
    private static readonly CompanyId s_e = LedgerWorld.Others[1];

    private LedgerWorld _world = LedgerWorld.OfFive();
    private Plug _plug;

    public DisputeVotesTests() => _plug = Dispute();

    private DisputeState State => _world.State.Of(Tables.Disputes)[_plug.Id].State;

    [Theory]
    [InlineData(true, DisputeState.Upheld)]
    [InlineData(false, DisputeState.Credited)]
    public void More_than_half_of_them_decide_at_once(bool upholds, DisputeState end)
    {
        Say(s_e, new VoteDispute(_plug.Id, upholds));
        Say(s_e, new VoteDispute(_plug.Id, upholds));
        Assert.Equal(DisputeState.AwaitsVotes, State);
        Say(LedgerWorld.C, new VoteDispute(_plug.Id, !upholds));
        Assert.Equal(DisputeState.AwaitsVotes, State);

        // The last word of each counts.
        Say(LedgerWorld.C, new VoteDispute(_plug.Id, upholds));

        Assert.Equal(end, State);
    }

    [Theory]
    [InlineData(3, DisputeState.Upheld)]
    [InlineData(4, DisputeState.Credited)]
    public void At_the_deadline_most_votes_decide_if_more_than_may_lie(int votes, DisputeState end)
    {
        CompanyId[] more = [.. "fghij".Select(letter => CompanyId.Parse($"br-{letter}{letter}x"))];
        _world = LedgerWorld.OfTen([.. more]);
        _plug = Dispute();
        foreach (CompanyId each in more.Take(votes))
        {
            Say(each, new VoteDispute(_plug.Id, false));
        }

        Assert.Equal(DisputeState.AwaitsVotes, State);
        _world.AppendAt(_world.State.NextDeadline!.Value);
        Assert.Equal(end, State);
    }

    [Fact]
    public void Who_has_left_has_no_say()
    {
        Say(s_e, new VoteDispute(_plug.Id, false));
        _world.Leave(s_e);
        Say(s_d, new VoteDispute(_plug.Id, true));
        Assert.Equal(DisputeState.AwaitsVotes, State);
        Say(LedgerWorld.C, new VoteDispute(_plug.Id, true));
        Assert.Equal(DisputeState.Upheld, State);
    }

    [Fact]
    public void Nor_has_it_one_at_the_deadline()
    {
        Say(s_e, new VoteDispute(_plug.Id, false));
        _world.Leave(s_e);
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(3)));
        Assert.Equal(DisputeState.Upheld, State);
    }

    [Fact]
    public void Where_they_are_at_odds_the_charge_stands()
    {
        Say(s_d, new VoteDispute(_plug.Id, false));
        Say(s_e, new VoteDispute(_plug.Id, true));
        _world.AppendAt(_world.State.NextDeadline!.Value);
        Assert.Equal(DisputeState.Upheld, State);
    }

    [Fact]
    public void The_deadline_counts_and_not_the_block_that_has_room_to_act_on_it()
    {
        Timestamp until = _world.State.NextDeadline!.Value;
        Working state = new(_world.State, until);
        Outcome late = DisputeRules.Apply(
            state,
            new TransactionContext(default, LedgerWorld.C, LedgerWorld.Verify),
            new VoteDispute(_plug.Id, false));

        Assert.Equal(ReasonCode.DisputeDecided, late.Reason?.Code);
    }

    private Plug Dispute()
    {
        Plug plug = Plug.Charged(_world, LedgerWorld.A, LedgerWorld.Evse(LedgerWorld.B), 0);
        Say(LedgerWorld.A, new DisputeCdr(
            plug.Id, DisputeReason.LessEnergy, s_evidence, new Money(1_000, Currency.Brl)));
        Say(LedgerWorld.B, new UpholdCdr(plug.Id, s_evidence));
        return plug;
    }

    private void Say(CompanyId company, Body body) =>
        Assert.Equal(Outcome.Applied, _world.Submit(company, body).Outcome);
}
