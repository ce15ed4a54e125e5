using Tomada.Ledger.Tests.AdHoc;
using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Membership;

/// <summary>What former members may do, and what one member cannot do to a quorum.</summary>
public class MemberRightsTests
{
    private readonly LedgerWorld _world = OfFive();

    [Fact]
    public void A_suspended_CPO_bills_its_vouchers_and_gives_nothing_away()
    {
        AdHocSession session = new(_world);
        Conclude(new MemberChange.Suspend(B, "stolen key"));

        session.ReportAndAccept();
        int period = _world.CloseOpen();
        Body[] gifts =
        [
            new RevokeCharge(session.Id), new CreditCdr(session.Id),
            new ConfirmPayment(period, 1, Digest.Zero),
            session.Report with { Attempt = 2, Replaces = true, Most = Brl(0) },
        ];
        Assert.All(gifts, each => Assert.Contains(
            "is suspended",
            Admission.Refuse(_world.State, _world.Transaction(B, each), _world.State.Time, Verify),
            StringComparison.Ordinal));

        _world.Apply(A, new DisputeCdr(session.Id, DisputeReason.LessTime, Digest.Zero, Brl(0)));
        _world.PassDays(3);
        Assert.Equal(DisputeState.AwaitsVotes, _world.State.Of(Tables.Disputes)[session.Id].State);
        _world.Apply(A, new ReportPayment(period, 1, Digest.Zero));
        Assert.Equal(PaymentState.Contested, _world.State.Periods[period].Payments[0].State);
    }

    [Fact]
    public void A_suspended_eMSP_can_dispute_but_not_admit_more()
    {
        SessionId id = _world.Owes(B, A, 4_000);
        Conclude(new MemberChange.Suspend(B, "stolen key"));
        DisputeCdr dispute = new(id, DisputeReason.LessTime, Digest.Zero, Brl(1_000));
        _world.Apply(B, dispute);

        SignedTransaction more = _world.Transaction(B, dispute with { Admitted = Brl(3_999) });

        Assert.Contains(
            "is suspended",
            Admission.Refuse(_world.State, more, _world.State.Time, Verify),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_former_eMSP_can_dispute_a_charge_that_it_has_paid()
    {
        SessionId id = _world.Owes(B, A, 4_000);
        Conclude(new MemberChange.Remove(B, "sold"));
        _world.Apply(A, new ConfirmPayment(_world.CloseOpen(), 1, Digest.Zero));

        _world.Apply(B, new DisputeCdr(id, DisputeReason.LessTime, Digest.Zero, Brl(1_000)));
        _world.Apply(A, new CreditCdr(id));

        Assert.Equal(["aaa>bbb 3000"], _world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void A_former_member_gets_a_small_share_of_a_block()
    {
        AdHocSession session = new(_world);
        Conclude(new MemberChange.Remove(B, "flood"));

        AppliedBlock block = _world.Append(
            [.. Enumerable.Range(0, 40).Select(_ => _world.Transaction(B, session.Report))]);

        Assert.Equal(
            LedgerLimits.FormerMemberTransactionsMax,
            block.Entries.OfType<TransactionEntry>().Count());
    }

    [Fact]
    public void Claiming_a_candidate_s_TLS_key_does_not_keep_it_out()
    {
        SignedMember candidate = Newcomer(CompanyId.Parse("br-fff"));
        KeyChange.TlsKey claimed = new(candidate.Member.TlsKeyHash);
        _world.Apply(Others[1], new RotateKey(claimed));
        BeReady(new MemberChange.Rotate(Others[1], claimed));
        Assert.Equal(claimed.KeyHash, _world.State.Members[Others[1]].TlsKeyHash);

        _world.Apply(A, new ProposeMember(new MemberChange.Admit(candidate)));
    }

    [Fact]
    public void A_vote_for_rules_expires()
    {
        SetRules vote = new(_world.State.Rules with { Version = 2, LeadMs = 0 });
        _world.Apply(A, vote);
        _world.PassDays(30);
        _world.Apply(B, vote);
        _world.Apply(C, vote);
        _world.Apply(Others[0], vote);

        Assert.Equal(1, _world.State.Rules.Version);
    }

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, true)]
    public void A_restricted_audit_ends_a_day_after_the_vote(bool isCanceled, bool? restricted)
    {
        _world.Vote(rules => rules with { RestrictedAudit = true });
        _world.Vote(rules => rules with { RestrictedAudit = null });
        Assert.True(_world.State.Rules.RestrictedAudit);
        if (isCanceled)
        {
            _world.Vote(rules => rules);
        }

        _world.PassDays(1);

        Assert.Equal(restricted, _world.State.Rules.RestrictedAudit);
    }

    private void Conclude(MemberChange change)
    {
        _world.Apply(A, new ProposeMember(change));
        foreach (CompanyId voter in Others.Add(C))
        {
            _world.Apply(voter, new VoteMember(change.Id, true));
        }

        BeReady(change);
        Assert.Contains(B, _world.State.Parties.Keys);
    }

    private void BeReady(MemberChange change)
    {
        foreach (CompanyId member in Others.Add(C).Add(A)
            .TakeWhile(_ => _world.State.Proposals.ContainsKey(change.Id)))
        {
            LedgerState state = _world.State;
            _world.Submit(member, new Ready(change.Id, state.Height, state.Tip, state.Time));
        }
    }
}
