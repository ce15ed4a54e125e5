using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Membership;

/// <summary>A vote or a recovery key gives a company new keys, whatever a thief does.</summary>
public class KeyReplacementTests
{
    private static readonly MemberChange.ReplaceKeys s_new = NewKeys(C, "new");

    private readonly LedgerWorld _world = WithStations();

    [Fact]
    public void A_quorum_replaces_the_keys_and_the_company_keeps_its_name_and_trips()
    {
        TripId trip = _world.Confirm(A, Leg(Evse(C), 0));
        SignedTransaction byOldKey = _world.Transaction(C, Site(C));
        _world.VoteFor(s_new, A);
        Assert.Equal(KeyOf(C), _world.State.Members[C].IdentityKey);
        _world.VoteFor(s_new, B);

        LedgerState state = _world.State;
        Assert.Equal(s_new.Keys.Member with { Name = "Company br-ccc" }, state.Members[C]);
        Assert.Equal(TripState.Confirmed, state.Trips[trip].State);
        Assert.Equal("signature: not by br-ccc's identity key", _world.WhyNotAdmitted(byOldKey));
        Assert.Null(_world.Rejection(C, Site(C)));
        Assert.Equal(VotingKeyOf(C), VotingKeyHistory.At(state, C, state.Height));
        Assert.Equal(Key("voting new"), VotingKeyHistory.At(state, C, state.Height + 1));
        Assert.Equal([Key("identity new"), KeyOf(C)], IdentityKeyHistory.Of(state, C).ToArray());
        Assert.True(IdentityKeyHistory.IsRevoked(state, C, KeyOf(C)));
        Assert.False(IdentityKeyHistory.IsRevoked(state, C, Key("identity new")));
    }

    [Fact]
    public void A_company_has_no_vote_on_its_own_keys()
    {
        Assert.Equal(ReasonCode.VoteOnOwnKeys, _world.Rejection(C, new ProposeMember(s_new)));
        _world.VoteFor(s_new, A);
        Assert.Equal(ReasonCode.VoteOnOwnKeys, _world.Rejection(C, new ProposeMember(s_new)));
        Assert.Equal(ReasonCode.VoteOnOwnKeys, _world.Rejection(C, new VoteMember(s_new.Id, true)));
        Assert.Equal(
            ReasonCode.VoteOnOwnKeys, _world.Rejection(C, new VoteMember(s_new.Id, false)));
        Assert.Equal(KeyOf(C), _world.State.Members[C].IdentityKey);
    }

    [Fact]
    public void Of_two_members_both_must_vote_and_a_sole_member_needs_its_recovery_key()
    {
        _world.Leave(A);
        _world.VoteFor(s_new, B);
        Assert.Equal(KeyOf(C), _world.State.Members[C].IdentityKey);
        _world.VoteFor(s_new, C);
        Assert.Equal(Key("identity new"), _world.State.Members[C].IdentityKey);

        // A vote that was cast among two must not count as the quorum of one.
        MemberChange.ReplaceKeys next = NewKeys(C, "next");
        _world.VoteFor(next, C);
        _world.Leave(B);
        Assert.Empty(_world.State.Proposals);
        Assert.Equal(ReasonCode.VoteOnOwnKeys, _world.Rejection(C, new ProposeMember(next)));

        _world.SetRecoveryKey(C, "safe");
        Assert.Null(_world.Rejection(C, _world.Recovered(C, "next", "safe")));
        Assert.Equal(Key("identity next"), _world.State.Members[C].IdentityKey);
    }

    [Fact]
    public void Everything_that_the_old_keys_left_open_ends()
    {
        LedgerWorld world = OfFive();
        MemberChange shared = new MemberChange.Remove(Others[0], "shared");
        world.VoteFor(shared, A, C);
        world.VoteFor(new MemberChange.Remove(A, "by the thief"), C);
        world.Submit(C, world.Identity(C, "thief"));
        world.Submit(C, world.Recovery(C, "thief's safe"));
        world.Submit(C, new Leave());
        world.Submit(C, new SetRules(world.State.Rules with { Version = 2, KeyDelayMs = 1_000 }));
        world.Submit(C, new PublishPage(PageOrigin.Parse("https://thief.example")));
        world.VoteFor(NewKeys(C, "rival"), A);

        world.VoteFor(s_new, [A, B, .. Others]);

        MemberProposal left = Assert.Single(world.State.Proposals.Values);
        Assert.Equal(shared.Id, left.Change.Id);
        Assert.Equal(A, Assert.Single(left.Votes));
        Assert.Empty(world.State.RulesVotes);
        Assert.Empty(world.State.Of(Tables.Pages));
    }

    [Fact]
    public void The_recovery_key_takes_the_company_back_at_once_through_any_member()
    {
        _world.SetRecoveryKey(C, "safe");
        _world.Submit(C, _world.Identity(C, "thief"));
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(1)));
        Assert.Equal(Key("thief"), _world.State.Members[C].IdentityKey);

        ProposeMember request = _world.Recovered(C, "new", "safe");
        Assert.Null(_world.Rejection(A, request));
        Assert.Equal(Key("identity new"), _world.State.Members[C].IdentityKey);
        Assert.Equal(Key("safe"), RecoveryKeyHistory.Current(_world.State, C));

        // Nobody can use the request again, also after the next replacement.
        Assert.Null(_world.Rejection(C, _world.Recovered(C, "next", "safe")));
        Assert.Equal(ReasonCode.KeyTaken, _world.Rejection(A, request));
    }

    [Fact]
    public void A_recovery_key_signs_only_for_its_company_and_for_these_keys()
    {
        _world.SetRecoveryKey(C, "safe");
        _world.SetRecoveryKey(B, "other");
        byte[]? signature =
            ((MemberChange.ReplaceKeys)_world.Recovered(C, "next", "safe").Change)
                .RecoverySignature;
        Assert.Equal(
            ReasonCode.NotByRecoveryKey, _world.Rejection(B, _world.Recovered(C, "new", "other")));
        MemberChange other =
            NewKeys(C, "new", isForVote: false) with { RecoverySignature = signature };
        Assert.Equal(ReasonCode.NotByRecoveryKey, _world.Rejection(B, new ProposeMember(other)));
    }

    [Fact]
    public void A_stolen_recovery_key_cannot_stop_the_vote_that_removes_it()
    {
        _world.SetRecoveryKey(C, "stolen");
        _world.VoteFor(s_new, A);
        Assert.Null(_world.Rejection(C, _world.Recovered(C, "thief", "stolen")));
        _world.VoteFor(s_new, B);

        Assert.Equal(Key("identity new"), _world.State.Members[C].IdentityKey);
        Assert.Equal(
            ReasonCode.NoRecoveryKey, _world.Rejection(A, _world.Recovered(C, "again", "stolen")));
    }

    [Fact]
    public void A_stolen_recovery_key_cannot_use_up_the_keys_of_a_vote()
    {
        _world.SetRecoveryKey(C, "stolen");
        _world.VoteFor(s_new, A);
        byte[] message =
            MemberChange.ReplaceKeys.RecoveryMessage(_world.State.Network, s_new.Keys.Member);
        MemberChange copied = s_new with { RecoverySignature = Sign(Key("stolen"), message) };
        Assert.Equal(ReasonCode.NewKeysNotSigned, _world.Rejection(C, new ProposeMember(copied)));

        _world.VoteFor(s_new, B);
        Assert.Null(RecoveryKeyHistory.Current(_world.State, C));
    }

    [Fact]
    public void A_vote_on_its_own_keys_ends_when_a_third_member_joins()
    {
        _world.Leave(A);
        _world.VoteFor(s_new, C);
        MemberChange admit = new MemberChange.Admit(Newcomer(A));
        _world.VoteFor(admit, B, C);
        foreach (CompanyId company in Companies)
        {
            LedgerState now = _world.State;
            _world.Submit(company, new Ready(admit.Id, now.Height, now.Tip, now.Time));
        }

        _world.VoteFor(s_new, A);
        Assert.Equal(KeyOf(C), _world.State.Members[C].IdentityKey);
    }

    [Fact]
    public void A_request_that_waits_ends_when_its_recovery_key_is_replaced()
    {
        _world.SetRecoveryKey(C, "safe");
        // Only one change takes effect in a block, the oldest first. So requests can queue up.
        _world.Append(
            _world.Transaction(A, _world.Voting(A, "a")),
            _world.Transaction(B, _world.Voting(B, "b")));
        _world.Submit(C, _world.Recovery(C, "second", "safe"));
        Assert.Single(_world.State.Proposals);
        AppliedBlock block = _world.Append(
            _world.Transaction(A, _world.Recovered(C, "one", "safe")),
            _world.Transaction(B, _world.Recovered(C, "two", "safe")));

        Assert.Equal(
            [null, ReasonCode.KeyWaits],
            block.Entries.OfType<TransactionEntry>().Select(each => each.Outcome.Reason?.Code));
        Assert.Empty(_world.State.Proposals);
        Assert.Equal(KeyOf(C), _world.State.Members[C].IdentityKey);
    }

    [Fact]
    public void A_thief_cannot_block_the_request_with_its_tls_key_or_with_the_quota()
    {
        _world.SetRecoveryKey(C, "safe");
        _world.Submit(C, new RotateKey(new KeyChange.TlsKey(s_new.Keys.Member.TlsKeyHash)));
        int number = 0;
        while (_world.Rejection(C, _world.Voting(C, $"{number}")) is null)
        {
            number++;
        }

        Assert.Null(_world.Rejection(A, _world.Recovered(C, "new", "safe")));
    }

    [Fact]
    public void Replacements_by_the_recovery_key_have_a_quota()
    {
        _world.SetRecoveryKey(C, "safe");
        for (int i = 0; i < LedgerLimits.KeyChangesAheadMax + 1; i++)
        {
            Assert.Null(_world.Rejection(A, _world.Recovered(C, $"{i}", "safe")));
        }

        Assert.Equal(
            ReasonCode.QuotaExceeded, _world.Rejection(A, _world.Recovered(C, "more", "safe")));
        _world.VoteFor(s_new, A, B);
    }

    [Fact]
    public void A_former_member_gets_new_keys_for_its_open_business_and_can_return()
    {
        TripId trip = _world.Confirm(A, Leg(Evse(C), 0));
        _world.Leave(C);
        AnswerLeg answer = new(new LegId(trip, 1), RefusalReason.Faulted);
        SignedTransaction byOldKey = _world.Transaction(C, answer);
        Assert.Null(_world.WhyNotAdmitted(byOldKey));

        _world.VoteFor(s_new, A, B);
        Assert.Equal(PartyStatus.Left, _world.State.Parties[C].Status);
        Assert.DoesNotContain(C, _world.State.Members.Keys);
        Assert.NotNull(_world.WhyNotAdmitted(byOldKey));
        Assert.Null(_world.WhyNotAdmitted(_world.Transaction(C, answer)));

        Assert.Equal(
            ReasonCode.MemberWithOtherKey,
            _world.Rejection(A, new ProposeMember(new MemberChange.Admit(Newcomer(C)))));
        MemberChange admit = new MemberChange.Admit(s_new.Keys);
        _world.VoteFor(admit, A, B);
        foreach (CompanyId company in Companies)
        {
            LedgerState now = _world.State;
            _world.Submit(company, new Ready(admit.Id, now.Height, now.Tip, now.Time));
        }

        Assert.Equal(s_new.Keys.Member, _world.State.Members[C]);
    }

    [Fact]
    public void A_request_needs_a_known_company_and_unused_keys_that_signed_it()
    {
        MemberRecord keys = s_new.Keys.Member;
        Assert.Equal(ReasonCode.NotMember, Propose(NewKeys(Others[0], "new")));
        Assert.Equal(
            ReasonCode.NewKeysNotSigned, Propose(s_new with { VotingProof = new byte[64] }));
        Assert.Equal(
            ReasonCode.NewKeysNotSigned, Propose(s_new with { Keys = new(keys, new byte[64]) }));
        Assert.Equal(ReasonCode.KeyTaken, Propose(With(keys with { IdentityKey = KeyOf(B) })));
        Assert.Equal(ReasonCode.KeyTaken, Propose(With(keys with { VotingKey = VotingKeyOf(C) })));

        _world.VoteFor(NewKeys(C, "first"), A, B);
        Assert.Equal(ReasonCode.KeyTaken, Propose(With(keys with { IdentityKey = KeyOf(C) })));

        ReasonCode? Propose(MemberChange change) => _world.Rejection(A, new ProposeMember(change));

        static MemberChange With(MemberRecord keys) => new MemberChange.ReplaceKeys(
            new SignedMember(keys, Sign(keys.IdentityKey, keys.SignedMessage())),
            Sign(keys.VotingKey, MemberChange.ReplaceKeys.VotingMessageForVote(keys)));
    }
}
