using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Membership;

/// <summary>A key that gives control of a company waits in public before it takes effect.</summary>
public class KeyDelayTests
{
    private readonly LedgerWorld _world = Empty();

    [Fact]
    public void A_new_identity_key_takes_effect_after_one_day_and_not_before()
    {
        Assert.Null(_world.Rejection(A, _world.Identity(A, "new")));
        Timestamp due = _world.State.Time.Plus(TimeSpan.FromDays(1));
        Assert.Equal(due, Assert.Single(_world.State.Proposals.Values).NotBefore);
        Assert.Equal(due, _world.State.NextDeadline);

        _world.AppendAt(new Timestamp(due.UnixMs - 1), _world.Transaction(
            A, Site(A), lane: 1, number: 1, validUntil: due));
        Assert.Equal(KeyOf(A), _world.State.Members[A].IdentityKey);
        Assert.Contains(Location(A), _world.State.Locations.Keys);

        SignedTransaction byOldKey = _world.Transaction(A, Site(A));
        _world.AppendAt(due);
        Assert.Equal(Key("new"), _world.State.Members[A].IdentityKey);
        Assert.Equal("signature: not by br-aaa's identity key", _world.WhyNotAdmitted(byOldKey));
        Assert.Null(_world.Rejection(A, Site(A)));
    }

    [Fact]
    public void The_rules_set_the_delay_and_a_later_vote_does_not_shorten_it()
    {
        LedgerWorld world = Empty(Rules.Default with { KeyDelayMs = 60_000 });
        world.Submit(A, world.Identity(A, "new"));
        Timestamp due = world.State.Time.Plus(TimeSpan.FromMinutes(1));
        SetRules shorter = new(world.State.Rules with { Version = 2, KeyDelayMs = 1_000 });
        world.Submit(A, shorter);
        world.Submit(B, shorter);
        world.Submit(C, Site(C));
        Assert.Equal(KeyOf(A), world.State.Members[A].IdentityKey);
        world.AppendAt(due);
        Assert.Equal(Key("new"), world.State.Members[A].IdentityKey);
    }

    [Fact]
    public void Only_the_company_cancels_its_change_and_nobody_hastens_it()
    {
        _world.Submit(A, _world.Identity(A, "new"));
        Digest id = _world.State.Proposals.Keys.Single();
        Assert.Equal(ReasonCode.NotVotedOn, _world.Rejection(B, new VoteMember(id, false)));
        Assert.Equal(ReasonCode.NotVotedOn, _world.Rejection(B, new VoteMember(id, true)));
        Assert.Equal(ReasonCode.NotVotedOn, _world.Rejection(A, new VoteMember(id, true)));

        Assert.Equal(
            new MemberProposalEnded(id, ProposalEnd.Withdrawn),
            Assert.Single(_world.Submit(A, new VoteMember(id, false)).Effects));
        Assert.Null(_world.State.NextDeadline);
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(2)));
        Assert.Equal(KeyOf(A), _world.State.Members[A].IdentityKey);
    }

    [Fact]
    public void A_waiting_key_blocks_only_another_of_its_kind()
    {
        _world.Submit(A, _world.Identity(A, "new"));
        Assert.Equal(ReasonCode.KeyWaits, _world.Rejection(A, _world.Identity(A, "other")));
        Assert.Null(_world.Rejection(A, _world.Recovery(A, "safe")));
        Assert.Equal(ReasonCode.KeyWaits, _world.Rejection(A, _world.Recovery(A, "other")));
        Assert.Null(_world.Rejection(A, _world.Voting(A, "votes")));
        Assert.Equal(Key("votes"), _world.State.Members[A].VotingKey);
    }

    [Fact]
    public void Changes_that_are_due_together_take_effect_in_blocks_of_their_own()
    {
        _world.Append(
            _world.Transaction(A, _world.Identity(A, "a")),
            _world.Transaction(B, _world.Identity(B, "b")));
        _world.AppendAt(_world.State.NextDeadline!.Value);
        Assert.Single(_world.State.Proposals);
        _world.AppendAt(_world.State.NextDeadline!.Value);
        Assert.Equal(
            [Key("a"), Key("b"), KeyOf(C)], _world.State.Members.Values.Select(x => x.IdentityKey));
    }

    [Fact]
    public void A_retired_identity_key_cannot_come_back()
    {
        _world.Submit(A, _world.Identity(A, "new"));
        _world.AppendAt(_world.State.NextDeadline!.Value);
        Assert.Equal(
            ReasonCode.KeyTaken, _world.Rejection(A, _world.Identity(A, "identity br-aaa")));
    }

    [Fact]
    public void A_first_recovery_key_has_no_power_during_its_delay()
    {
        _world.Submit(A, _world.Recovery(A, "thief"));
        Assert.Equal(
            ReasonCode.NoRecoveryKey, _world.Rejection(A, _world.Recovered(A, "new", "thief")));
        Assert.Null(
            _world.Rejection(A, new VoteMember(_world.State.Proposals.Keys.Single(), false)));
        Assert.Equal(
            ReasonCode.NoRecoveryKey, _world.Rejection(A, _world.Recovery(A, "thief", "thief")));
    }

    [Fact]
    public void Only_the_recovery_key_names_its_successor_and_it_needs_no_delay()
    {
        _world.SetRecoveryKey(A, "safe");
        Assert.Equal(ReasonCode.NotByRecoveryKey, _world.Rejection(A, _world.Recovery(A, "thief")));
        Assert.Equal(
            ReasonCode.NotByRecoveryKey, _world.Rejection(A, _world.Recovery(A, "thief", "thief")));

        Assert.Null(_world.Rejection(A, _world.Recovery(A, "second", "safe")));
        Assert.Equal(Key("second"), RecoveryKeyHistory.Current(_world.State, A));
        Assert.Equal(
            ReasonCode.NotByRecoveryKey, _world.Rejection(B, _world.Recovered(A, "new", "safe")));
    }

    [Fact]
    public void A_recovery_key_must_prove_itself_and_differ_from_the_identity_key()
    {
        Assert.Equal(ReasonCode.KeyNotProven, _world.Rejection(A, _world.Recovery(B, "safe")));
        Assert.Equal(
            ReasonCode.KeyTaken, _world.Rejection(A, _world.Recovery(A, "identity br-aaa")));
    }

    [Fact]
    public void A_thief_cannot_use_up_the_sequence_numbers()
    {
        Assert.Null(
            _world.WhyNotAdmitted(_world.Transaction(A, Site(A), 0, KeyLimits.NumberStepMax)));
        Assert.Contains(
            "too far ahead",
            _world.WhyNotAdmitted(_world.Transaction(A, Site(A), 0, KeyLimits.NumberStepMax + 1)),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Edition_2_rotates_at_once_and_reads_none_of_the_new_changes()
    {
        LedgerWorld world = Empty(Rules.Default with { Edition = 2 });
        Body[] later =
        [
            world.Recovery(A, "safe"),
            new ProposeMember(new MemberChange.Rotate(A, world.Recovery(A, "safe").Key)),
            new ProposeMember(NewKeys(B, "new")),
            new SetRules(world.State.Rules with { Version = 2, KeyDelayMs = 1_000 }),
        ];
        Assert.All(later, body => Assert.False(world.State.Edition.Reads(body)));
        Assert.Null(world.WhyNotAdmitted(world.Transaction(A, Site(A), 0, LedgerLimits.NumberMax)));

        world.Submit(A, world.Identity(A, "new"));
        Assert.Equal(Key("new"), world.State.Members[A].IdentityKey);
    }
}
