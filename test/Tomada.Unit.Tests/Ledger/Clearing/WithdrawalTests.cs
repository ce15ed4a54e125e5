using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>A owes B 40.00 and has a day to pay. C, D and E are the judges.</summary>
public class WithdrawalTests
{
    private static readonly CompanyId s_d = Others[0];
    private static readonly CompanyId s_e = Others[1];
    private static readonly ReportPayment s_report = new(1, 1, Digest.Of([1]));
    private static readonly WithdrawPaymentReport s_withdraw = new(1, 1);
    private static readonly ConfirmPayment s_confirm = new(1, 1, Digest.Of([2]));
    private static readonly DenyPayment s_deny = new(1, 1, Digest.Of([3]));
    private static readonly VotePayment s_paid = new(1, 1, IsPaid: true);
    private static readonly Rules s_rules = Rules.Default with { PaymentMs = 86_400_000 };

    private LedgerWorld _world = Owing(s_rules);

    private Payment Payment => _world.State.Periods[1].Payments[0];

    private bool IsBlocked => _world.State.Of(Tables.LatePayments).ContainsKey(A);

    [Fact]
    public void A_withdrawal_in_time_restores_the_payment_and_keeps_its_deadline()
    {
        (Payment before, Timestamp? due) = (Payment, _world.State.NextDeadline);
        _world.Apply(A, s_report);

        _world.Apply(A, s_withdraw);

        Assert.Equal((before, due), (Payment, _world.State.NextDeadline));
        _world.AppendAt(due!.Value);
        Assert.Equal((PaymentState.Overdue, true), (Payment.State, IsBlocked));
    }

    [Fact]
    public void A_payment_is_reported_again_with_another_hash()
    {
        _world.Apply(A, s_report);
        _world.Apply(A, s_withdraw);
        _world.Apply(A, s_report with { ReferenceHash = Digest.Zero });

        Assert.Equal((PaymentState.Reported, Digest.Zero), (Payment.State, Payment.ReferenceHash));
    }

    [Fact]
    public void Only_the_debtor_withdraws_and_only_the_report_of_an_open_payment()
    {
        Assert.Equal(ReasonCode.NoPaymentReport, _world.ReasonOf(A, s_withdraw));
        Assert.Equal(ReasonCode.PaymentUnknown, _world.ReasonOf(A, s_withdraw with { Number = 2 }));
        _world.Apply(A, s_report);
        Assert.Equal(ReasonCode.PaymentOfOther, _world.ReasonOf(B, s_withdraw));
        _world.Apply(B, s_confirm);
        Assert.Equal(ReasonCode.PaymentInOtherState, _world.ReasonOf(A, s_withdraw));
    }

    [Fact]
    public void A_late_debtor_lifts_its_block_by_a_report_only_once()
    {
        _world.PassDays(1);
        _world.Apply(A, s_report);
        Assert.False(IsBlocked);

        for (int round = 0; round < 3; round++)
        {
            Assert.Equal(
                [new PaymentLate(1, 1, PaymentState.Overdue)], _world.Apply(A, s_withdraw).Effects);
            Assert.Equal((null, true), (Payment.ReferenceHash, IsBlocked));
            _world.Apply(A, s_report);
            Assert.Equal((PaymentState.Overdue, true), (Payment.State, IsBlocked));
        }

        _world.Apply(B, s_confirm);
        Assert.False(IsBlocked);
    }

    [Fact]
    public void A_withdrawal_concedes_a_denial_and_drops_the_votes_for_the_old_report()
    {
        _world.Apply(A, s_report);
        _world.Apply(B, s_deny);
        _world.Apply(C, s_paid);
        _world.Apply(s_e, s_paid with { IsPaid = false });

        _world.Apply(A, s_withdraw);

        Assert.Equal((PaymentState.Overdue, true), (Payment.State, IsBlocked));
        PaymentContest contest = Assert.Single(_world.State.Of(Tables.PaymentContests)).Value;
        Assert.Equal(s_deny.Evidence, contest.Denial);
        Assert.Equal([new PaymentVote(s_e, IsPaid: false)], contest.Votes);
        Assert.Equal(ReasonCode.PaymentInOtherState, _world.ReasonOf(C, s_paid));
        Snapshots.AssertComesBack(_world);

        // The judges can still overrule a creditor that ignores the second transfer.
        _world.Apply(A, s_report);
        _world.Apply(s_d, s_paid);
        Assert.True(IsBlocked);
        _world.Apply(C, s_paid);
        Assert.Equal((PaymentState.Confirmed, false), (Payment.State, IsBlocked));
    }

    [Fact]
    public void A_withdrawal_after_the_deadline_of_a_vote_is_too_late()
    {
        _world.Apply(A, s_report);
        _world.Apply(B, s_deny);
        Working late = new(_world.State, _world.State.Time.Plus(TimeSpan.FromDays(3)));

        Outcome outcome = WithdrawalRules.Apply(late, new(default, A, Verify), s_withdraw);

        Assert.Equal(ReasonCode.DisputeDecided, outcome.Reason?.Code);
    }

    [Fact]
    public void A_loss_is_shared_after_a_withdrawal_in_time()
    {
        // A owes B, and B owes C, so netting has A pay C.
        _world = OfFive(s_rules);
        _world.Accepted(A, B, 0);
        _world.Accepted(B, C, 1);
        _world.Apply(C, new ClosePeriod(1));
        _world.Apply(A, s_report);
        _world.Apply(s_d, new VoteWriteOff(1, 1, Approves: true));
        _world.Apply(A, s_withdraw);
        Assert.Single(_world.State.Of(Tables.WriteOffVotes));

        _world.PassDays(1);
        _world.PassDays(1);

        Assert.Equal(
            [(A, C, PaymentState.Returned), (A, B, PaymentState.Overdue),
                (B, C, PaymentState.Instructed)],
            _world.State.Periods[1].Payments.Select(each => (each.From, each.To, each.State)));
        Assert.Empty(_world.State.Of(Tables.WriteOffVotes));
        Assert.Equal(ReasonCode.PaymentInOtherState, _world.ReasonOf(C, s_confirm));
    }

    [Fact]
    public void A_member_can_withdraw_its_write_off_vote_after_the_report_is_gone()
    {
        _world = Owing(s_rules with { Edition = 3 });
        VoteWriteOff vote = new(1, 1, Approves: true);
        _world.Apply(A, s_report);
        _world.Apply(C, vote);
        _world.Apply(A, s_withdraw);

        Assert.Equal(ReasonCode.WriteOffTooEarly, _world.ReasonOf(s_d, vote));
        _world.Apply(C, vote with { Approves = false });
        Assert.Empty(_world.State.Of(Tables.WriteOffVotes));
    }

    [Fact]
    public void A_former_member_withdraws_its_report()
    {
        _world.Apply(A, s_report);
        _world.Leave(A);

        _world.Apply(A, s_withdraw);

        Assert.Equal(PaymentState.Instructed, Payment.State);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void The_creditor_confirms_without_a_report(int daysLater)
    {
        for (int day = 0; day < daysLater; day++)
        {
            _world.PassDays(1);
        }

        Assert.Equal(ReasonCode.PaymentOfOther, _world.ReasonOf(A, s_confirm));
        _world.Apply(B, s_confirm);

        Assert.Equal((PeriodState.Final, false), (_world.State.Periods[1].State, IsBlocked));
        Assert.Empty(_world.State.Of(Tables.Debts));
        Assert.Null(_world.State.NextDeadline);
        Assert.Equal(ReasonCode.PaymentInOtherState, _world.ReasonOf(A, s_report));
        Assert.Equal(ReasonCode.PaymentInOtherState, _world.ReasonOf(B, s_confirm));
    }

    [Fact]
    public void Edition_2_needs_the_report_and_its_hash_and_admits_no_withdrawal()
    {
        _world = Owing(s_rules with { Edition = 2 });

        Assert.Equal(ReasonCode.PaymentInOtherState, _world.ReasonOf(B, s_confirm));
        _world.Apply(A, s_report);
        Assert.Equal(ReasonCode.OtherReference, _world.ReasonOf(B, s_confirm));
        Assert.False(_world.State.Edition.Reads(s_withdraw));
    }

    private static LedgerWorld Owing(Rules rules)
    {
        LedgerWorld world = OfFive(rules);
        world.Accepted(A, B, 0);
        world.Apply(C, new ClosePeriod(1));
        return world;
    }
}
