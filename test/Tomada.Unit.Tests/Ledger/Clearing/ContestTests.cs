using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>A says that it has paid B; C, D and E are no party. Payments may take a day.</summary>
public class ContestTests
{
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);
    private static readonly Digest s_reference = Digest.Of([1]);
    private static readonly Digest s_evidence = Digest.Of([2]);
    private static readonly CompanyId s_d = LedgerWorld.Others[0];
    private static readonly CompanyId s_e = LedgerWorld.Others[1];

    private LedgerWorld _world = Reported(Edition.Newest.Number);

    private PaymentState State => _world.State.Periods[1].Payments[0].State;

    private bool IsBarred => _world.State.Of(Tables.LatePayments).ContainsKey(LedgerWorld.A);

    [Fact]
    public void A_silent_creditor_bars_nobody_and_the_members_can_speak_for_it()
    {
        Pass(s_day);
        Assert.Equal((PaymentState.Contested, false), (State, IsBarred));
        Pass(30 * s_day);
        Assert.Equal((PaymentState.Contested, false), (State, IsBarred));

        // All of them together cannot decide before the creditor could have spoken.
        Say(LedgerWorld.C, new VotePayment(1, 1, true));
        Timestamp? until = _world.State.NextDeadline;
        Say(s_d, new VotePayment(1, 1, true));
        Say(s_e, new VotePayment(1, 1, true));
        Assert.Equal((PaymentState.Contested, until), (State, _world.State.NextDeadline));
        RuleEntry last =
            Assert.IsType<RuleEntry>(Assert.Single(_world.AppendAt(until!.Value).Entries));

        Assert.Equal(new PaymentConfirmed(1, 1), last.Effects[0]);
        Assert.Equal(PeriodState.Final, _world.State.Periods[1].State);
        Assert.Empty(_world.State.Of(Tables.PaymentContests));
        Assert.Empty(_world.State.Of(Tables.Debts));
    }

    [Theory]
    [InlineData(PaymentState.Confirmed, true, true)]
    [InlineData(PaymentState.Confirmed, true, true, false)]
    [InlineData(PaymentState.Contested, true)]
    [InlineData(PaymentState.Contested, true, false, false)]
    [InlineData(PaymentState.Contested, false, false, false)]
    public void Votes_confirm_what_its_creditor_does_not_miss_and_condemn_nobody(
        PaymentState end, params bool[] votes)
    {
        Pass(s_day);
        foreach ((CompanyId judge, bool isPaid) in
            new[] { LedgerWorld.C, s_d, s_e }.Zip(votes))
        {
            Say(judge, new VotePayment(1, 1, isPaid));
        }

        Pass(TimeSpan.FromDays(3));

        Assert.Equal((end, false), (State, IsBarred));
        Assert.Empty(_world.State.Of(Tables.PaymentContests));
        Assert.Null(_world.State.NextDeadline);
    }

    [Fact]
    public void A_creditor_that_denies_is_believed_when_nobody_votes()
    {
        Pass(s_day);
        TransactionEntry denied = Say(LedgerWorld.B, new DenyPayment(1, 1, s_evidence));
        Timestamp until = _world.State.Time.Plus(TimeSpan.FromDays(3));
        Assert.Equal([new PaymentDenied(1, 1, until)], denied.Effects);
        Assert.Equal((PaymentState.Contested, false), (State, IsBarred));

        _world.AppendAt(until);

        Assert.Equal((PaymentState.Overdue, true), (State, IsBarred));
        // Nobody owes B but A: the loss stays there when it has lasted.
        Pass(s_day);
        Assert.Equal(PaymentKind.Kept, _world.State.Periods[1].Payments[0].Kind);
    }

    [Fact]
    public void Who_may_lie_alone_does_not_outvote_a_creditor()
    {
        _world = Reported(edition: 3);
        Say(LedgerWorld.B, new DenyPayment(1, 1, s_evidence));
        Say(LedgerWorld.C, new VotePayment(1, 1, false));
        Say(LedgerWorld.C, new VotePayment(1, 1, true));

        Pass(TimeSpan.FromDays(3));

        Assert.Equal(PaymentState.Overdue, State);
        Assert.Equal(PaymentKind.Kept, _world.State.Periods[1].Payments[0].Kind);
    }

    [Fact]
    public void More_than_half_of_the_judges_decide_a_denied_payment_at_once()
    {
        Say(LedgerWorld.B, new DenyPayment(1, 1, s_evidence));
        Say(LedgerWorld.C, new VotePayment(1, 1, true));
        Say(LedgerWorld.C, new VotePayment(1, 1, true));
        Assert.Equal(PaymentState.Contested, State);
        Say(s_d, new VotePayment(1, 1, true));
        Assert.Equal(PaymentState.Confirmed, State);
    }

    [Fact]
    public void Who_has_left_has_no_say()
    {
        Say(LedgerWorld.B, new DenyPayment(1, 1, s_evidence));
        Say(s_e, new VotePayment(1, 1, true));
        _world.Leave(s_e);
        Say(s_d, new VotePayment(1, 1, true));
        Assert.Equal(PaymentState.Contested, State);
        Pass(TimeSpan.FromDays(3));
        Assert.Equal(PaymentState.Overdue, State);
    }

    [Fact]
    public void Where_nobody_is_left_to_decide_the_creditor_is_believed_at_once()
    {
        foreach (CompanyId judge in new[] { LedgerWorld.C, s_d, s_e })
        {
            _world.Leave(judge);
        }

        Say(LedgerWorld.B, new DenyPayment(1, 1, s_evidence));
        Assert.Equal((PaymentState.Overdue, true), (State, IsBarred));
    }

    [Fact]
    public void The_deadline_counts_and_not_the_block_that_has_room_to_act_on_it()
    {
        Pass(s_day);
        Say(LedgerWorld.C, new VotePayment(1, 1, true));
        Working late = new(_world.State, _world.State.NextDeadline!.Value);
        Outcome vote = ContestRules.Apply(late, By(s_d), new VotePayment(1, 1, true));
        Outcome denial = ContestRules.Apply(
            late, By(LedgerWorld.B), new DenyPayment(1, 1, s_evidence));

        Assert.Equal(ReasonCode.DisputeDecided, vote.Reason?.Code);
        Assert.Equal(ReasonCode.DisputeDecided, denial.Reason?.Code);

        static TransactionContext By(CompanyId company) =>
            new(default, company, LedgerWorld.Verify);
    }

    [Fact]
    public void A_new_report_is_judged_again_and_the_bar_stands_meanwhile()
    {
        Say(LedgerWorld.B, new DenyPayment(1, 1, s_evidence));
        Say(LedgerWorld.C, new VotePayment(1, 1, true));
        Pass(3 * s_day);
        Refused(ReasonCode.PaymentInOtherState, s_d, new VotePayment(1, 1, true));

        Say(LedgerWorld.A, new ReportPayment(1, 1, s_evidence));
        Say(s_e, new VotePayment(1, 1, false));
        Pass(30 * s_day);
        Assert.Equal((PaymentState.Overdue, true), (State, IsBarred));

        Say(s_d, new VotePayment(1, 1, true));
        Assert.Equal((PaymentState.Confirmed, false), (State, IsBarred));
        Assert.Equal(PeriodState.Final, _world.State.Periods[1].State);
    }

    [Fact]
    public void Further_reports_erase_no_votes_and_start_no_deadline()
    {
        _world = Reported(edition: 3);
        Say(LedgerWorld.B, new DenyPayment(1, 1, s_evidence));
        Say(s_d, new VotePayment(1, 1, false));
        Say(s_e, new VotePayment(1, 1, false));
        for (byte i = 0; i < 3; i++)
        {
            Say(LedgerWorld.A, new ReportPayment(1, 1, Digest.Of([i])));
            Say(LedgerWorld.C, new VotePayment(1, 1, true));
            Assert.Null(_world.State.NextDeadline);
        }

        Assert.Equal((PaymentState.Overdue, true), (State, IsBarred));
        Assert.Equal(3, Assert.Single(_world.State.Of(Tables.PaymentContests)).Value.Votes.Length);
        Say(LedgerWorld.B, new ConfirmPayment(1, 1, Digest.Of([2])));
    }

    [Fact]
    public void In_edition_2_a_debtor_found_not_to_have_paid_needs_its_creditor()
    {
        _world = Reported(edition: 2);
        Say(LedgerWorld.B, new DenyPayment(1, 1, s_evidence));
        Say(s_d, new VotePayment(1, 1, false));
        Say(s_e, new VotePayment(1, 1, false));
        Assert.Equal((PaymentState.Overdue, true), (State, IsBarred));

        Say(LedgerWorld.A, new ReportPayment(1, 1, s_evidence));
        Assert.Equal((PaymentState.Overdue, true), (State, IsBarred));
        Refused(ReasonCode.PaymentInOtherState, s_d, new VotePayment(1, 1, true));
        Refused(
            ReasonCode.OtherReference, LedgerWorld.B, new ConfirmPayment(1, 1, s_reference));
        Say(LedgerWorld.B, new ConfirmPayment(1, 1, s_evidence));
        Assert.Equal((PaymentState.Confirmed, false), (State, IsBarred));
        Refused(
            ReasonCode.PaymentInOtherState,
            LedgerWorld.B, new ConfirmPayment(1, 1, s_evidence));
    }

    [Fact]
    public void Each_speaks_for_itself_and_in_time()
    {
        Refused(ReasonCode.PaymentOfOther, LedgerWorld.A, new DenyPayment(1, 1, s_evidence));
        Refused(ReasonCode.PaymentInOtherState, LedgerWorld.C, new VotePayment(1, 1, true));
        Refused(ReasonCode.PaymentUnknown, LedgerWorld.B, new DenyPayment(1, 2, s_evidence));
        Say(LedgerWorld.B, new DenyPayment(1, 1, s_evidence));
        Refused(ReasonCode.PaymentInOtherState, LedgerWorld.B, new DenyPayment(1, 1, s_evidence));
        Refused(ReasonCode.PartyToDispute, LedgerWorld.A, new VotePayment(1, 1, true));
        Refused(ReasonCode.PartyToDispute, LedgerWorld.B, new VotePayment(1, 1, false));

        // A creditor that finds the money after all says so.
        Say(LedgerWorld.B, new ConfirmPayment(1, 1, s_reference));
        Assert.Equal(PaymentState.Confirmed, State);
        Assert.Null(_world.State.NextDeadline);
        Refused(ReasonCode.PaymentInOtherState, LedgerWorld.B, new DenyPayment(1, 1, s_evidence));
    }

    private static LedgerWorld Reported(int edition)
    {
        LedgerWorld world = LedgerWorld.OfFive(
            Rules.Default with { PaymentMs = (long)s_day.TotalMilliseconds, Edition = edition });
        world.Accepted(LedgerWorld.A, LedgerWorld.B, 0);
        world.Apply(LedgerWorld.A, new ClosePeriod(1));
        world.Apply(LedgerWorld.A, new ReportPayment(1, 1, s_reference));
        return world;
    }

    private void Pass(TimeSpan time) => _world.AppendAt(_world.State.Time.Plus(time));

    private TransactionEntry Say(CompanyId company, Body body)
    {
        TransactionEntry entry = _world.Submit(company, body);
        Assert.Equal(Outcome.Applied, entry.Outcome);
        return entry;
    }

    private void Refused(ReasonCode reason, CompanyId company, Body body) =>
        Assert.Equal(reason, _world.Submit(company, body).Outcome.Reason?.Code);
}
