using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>A member's default costs only those that gave it credit, whatever it does.</summary>
public class DefaultTests
{
    private const long DayMs = 24 * 60 * 60 * 1_000;

    private LedgerWorld _world = WithStations(Rules.Default with { PaymentMs = 5 * DayMs });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_false_report_does_not_choose_who_bears_the_loss(bool isDenied)
    {
        int period = CloseChain();
        _world.PassDays(5);
        _world.Apply(A, new ReportPayment(period, 1, Digest.Zero));
        _world.Apply(isDenied ? C : A, isDenied
            ? new DenyPayment(period, 1, Digest.Zero)
            : new WithdrawPaymentReport(period, 1));

        _world.PassDays(3);
        _world.Apply(A, new ReportPayment(period, 1, Digest.Zero));
        _world.PassDays(5);

        Assert.Equal(["aaa>bbb 500", "bbb>ccc 500"], _world.Due(period));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(5 * DayMs)]
    public void A_write_off_shares_the_loss_first(long? paymentMs)
    {
        _world = WithStations(Rules.Default with { PaymentMs = paymentMs });
        int period = CloseChain();

        WriteOff(period, 1);

        Assert.Equal(["aaa>bbb 500", "bbb>ccc 500"], _world.Due(period));
        WriteOff(period, 2);
        Assert.Equal(["bbb>ccc 500"], _world.Due(period));
    }

    [Fact]
    public void In_a_network_of_two_the_creditor_waits_for_the_deadline_to_write_off()
    {
        _world.Leave(C);
        _world.Owes(A, B, 500);
        VoteWriteOff vote = new(_world.CloseOpen(), 1, Approves: true);

        Assert.Equal(ReasonCode.WriteOffTooEarly, _world.ReasonOf(B, vote));
        _world.PassDays(5);
        _world.Apply(B, vote);
    }

    [Fact]
    public void An_overdue_member_pays_its_own_creditor()
    {
        _world.Owes(A, C, 100);
        _world.CloseOpen();
        _world.PassDays(5);

        Assert.Equal(["bbb>ccc 500", "aaa>bbb 500"], _world.Due(CloseChain(checks: false)));
    }

    [Theory]
    [InlineData(1, "aaa>bbb 999", null)]
    [InlineData(1_000, null, null)]
    [InlineData(1_500, null, "bbb>aaa 500")]
    public void A_new_claim_is_set_off_against_an_overdue_debt(long claim, string? old, string? due)
    {
        _world.Owes(A, B, 1_000);
        int first = _world.CloseOpen();
        _world.PassDays(5);
        _world.Owes(B, A, claim);

        Assert.Equal(due is null ? 0 : 1, OpenPeriod.Of(_world.State).Payments.Length);
        Assert.Equal(due, _world.Due(_world.CloseOpen()).SingleOrDefault());
        Assert.Equal(old, _world.Due(first).SingleOrDefault());
    }

    [Fact]
    public void Nobody_refunds_a_payment_that_was_written_off()
    {
        _world = WithStations();
        SessionId id = _world.Owes(A, B, 1_100);
        WriteOff(_world.CloseOpen(), 1);
        _world.Apply(B, new RevokeCharge(id));

        Assert.Empty(_world.Due(_world.CloseOpen()));
        Assert.Empty(_world.State.Of(Tables.WrittenOffDebts));
    }

    [Fact]
    public void A_refund_waits_for_the_payment_and_is_then_set_off()
    {
        SessionId id = _world.Owes(A, B, 1_100);
        int first = _world.CloseOpen();
        _world.Apply(B, new CreditCdr(id));

        Assert.Empty(OpenPeriod.Of(_world.State).Payments);
        Assert.Empty(_world.Due(_world.CloseOpen()));
        _world.PassDays(5);
        _world.PassDays(5);
        Assert.Empty(_world.Due(_world.CloseOpen()));
        Assert.Equal(PeriodState.Final, _world.State.Periods[first].State);
    }

    [Fact]
    public void Disputing_the_rest_of_a_credited_charge_does_not_release_its_refund()
    {
        SessionId id = _world.Owes(A, B, 500);
        _world.CloseOpen();
        _world.Apply(B, new CreditCdr(id, Brl(100)));
        _world.Apply(A, new DisputeCdr(id, DisputeReason.LessTime, Digest.Zero, Brl(99)));

        Assert.Empty(_world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void A_false_report_at_the_cut_off_only_delays_the_set_off()
    {
        _world.Owes(A, B, 1_000);
        int first = _world.CloseOpen();
        _world.PassDays(5);
        _world.Owes(B, A, 400);
        _world.Apply(A, new ReportPayment(first, 1, Digest.Zero));
        int second = _world.CloseOpen();
        _world.Apply(A, new WithdrawPaymentReport(first, 1));

        _world.PassDays(5);

        Assert.Equal(["aaa>bbb 600"], _world.Due(first));
        Assert.Equal(PeriodState.Final, _world.State.Periods[second].State);
    }

    [Fact]
    public void A_denied_payment_is_not_set_off_while_the_judges_can_overturn_that()
    {
        _world.Owes(A, B, 1_000);
        int first = _world.CloseOpen();
        _world.Apply(A, new ReportPayment(first, 1, Digest.Zero));
        _world.Apply(B, new DenyPayment(first, 1, Digest.Zero));
        _world.PassDays(3);
        _world.Owes(B, A, 1_000);

        Assert.Equal(["bbb>aaa 1000"], _world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void A_repeated_transfer_is_not_set_off_while_the_judges_can_confirm_it()
    {
        _world.Owes(A, B, 1_000);
        int first = _world.CloseOpen();
        _world.Apply(A, new ReportPayment(first, 1, Digest.Zero));
        _world.PassDays(5);
        _world.Apply(A, new WithdrawPaymentReport(first, 1));
        _world.Apply(A, new ReportPayment(first, 1, Digest.Zero));
        _world.Owes(B, A, 1_000);

        Assert.Equal(["bbb>aaa 1000"], _world.Due(_world.CloseOpen()));
        _world.Apply(C, new VotePayment(first, 1, IsPaid: true));
        Assert.Equal(PeriodState.Final, _world.State.Periods[first].State);
    }

    [Fact]
    public void Many_small_unpaid_periods_do_not_prevent_a_set_off()
    {
        _world.Vote(rules => rules with { MonthEnd = true });
        for (int i = 0; i < ClearingLimits.UnpaidPeriodsMax; i++)
        {
            _world.Owes(A, C, 1);
            _world.Apply(A, new ClosePeriod(_world.State.OpenPeriodNumber));
        }

        SessionId id = _world.Owes(A, B, 1_100);
        int first = _world.CloseOpen();
        _world.Apply(B, new CreditCdr(id));
        for (int i = 0; i < 2; i++)
        {
            _world.PassDays(5);
            _world.Drain();
        }

        Assert.Empty(_world.Due(_world.CloseOpen()));
        Assert.Empty(_world.Due(first));
    }

    [Fact]
    public void Netting_does_not_free_the_credit_that_a_creditor_gave()
    {
        _world.Apply(B, new SetCreditLimit(A, Currency.Brl, 500));
        _world.Apply(C, new SetCreditLimit(A, Currency.Brl, 500));
        int period = CloseChain();

        Assert.NotNull(Vouchers.CheckCredit(_world.State, A, B, Brl(1)));
        Assert.Null(Vouchers.CheckCredit(_world.State, A, C, Brl(500)));
        _world.Apply(C, new ConfirmPayment(period, 1, Digest.Zero));
        Assert.Null(Vouchers.CheckCredit(_world.State, A, B, Brl(500)));
    }

    [Fact]
    public void Many_small_unpaid_periods_do_not_hide_a_large_one()
    {
        _world.Vote(rules => rules with { MonthEnd = true });
        _world.Apply(B, new SetCreditLimit(A, Currency.Brl, 600));
        for (int i = 0; i < ClearingLimits.UnpaidPeriodsMax; i++)
        {
            _world.Owes(A, C, 1);
            _world.Apply(A, new ClosePeriod(_world.State.OpenPeriodNumber));
        }

        _world.Owes(A, B, 500);
        _world.Owes(B, C, 500);
        _world.Apply(A, new ClosePeriod(_world.State.OpenPeriodNumber));

        Assert.NotNull(Vouchers.CheckCredit(_world.State, A, B, Brl(101)));
        Assert.Null(Vouchers.CheckCredit(_world.State, A, B, Brl(50)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void One_creditor_cannot_lock_an_eMSP_out_at_another(bool byOwnLimit)
    {
        _world = WithStations(Rules.Default with { CreditLimit = 1_000 });
        SessionId id = _world.Owes(A, B, 1_000, accepts: false);
        Assert.NotNull(Vouchers.CheckCredit(_world.State, A, C, Brl(1)));

        _world.Apply(byOwnLimit ? B : A, byOwnLimit
            ? new SetCreditLimit(A, Currency.Brl, 1_000)
            : new DisputeCdr(id, DisputeReason.WrongPrice, Digest.Zero, Brl(0)));

        Assert.Null(Vouchers.CheckCredit(_world.State, A, C, Brl(1_000)));
        Assert.NotNull(Vouchers.CheckCredit(_world.State, A, C, Brl(1_001)));
        Assert.NotNull(Vouchers.CheckCredit(_world.State, A, B, Brl(1)));
    }

    [Fact]
    public void A_new_network_closes_each_month_and_can_still_close_by_hand()
    {
        _world = WithStations(Rules.ForNewNetwork(isSimulated: false));
        for (int i = 0; i <= ClearingLimits.ManualClosingsMax; i++)
        {
            _world.CloseOpen();
        }

        _world.Owes(A, B, 500);
        int open = _world.State.OpenPeriodNumber;
        _world.AppendAt(Timestamp.Parse("2026-12-01T00:00:00Z"));

        Assert.Equal(["aaa>bbb 500"], _world.Due(open));
    }

    [Fact]
    public void A_rival_cannot_close_so_many_periods_that_an_eMSP_is_locked_out()
    {
        _world = WithStations(Rules.ForNewNetwork(isSimulated: false));
        _world.Apply(B, new SetCreditLimit(A, Currency.Brl, 10));
        ReasonCode? reason = null;
        for (int i = 0; i <= ClearingLimits.UnpaidPeriodsMax; i++)
        {
            _world.Owes(A, C, 100);
            reason = _world.ReasonOf(C, new ClosePeriod(_world.State.OpenPeriodNumber));
        }

        Assert.Equal(ReasonCode.PeriodsUnpaid, reason);
        Assert.Null(Vouchers.CheckCredit(_world.State, A, B, Brl(10)));
        _world.Apply(C, new ConfirmPayment(1, 1, Digest.Zero));
        _world.Apply(C, new ClosePeriod(_world.State.OpenPeriodNumber));
    }

    /// <summary>A owes B 500 and B owes C 500, so netting tells A to pay C.</summary>
    private int CloseChain(bool checks = true)
    {
        _world.Owes(A, B, 500);
        _world.Owes(B, C, 500);
        int period = _world.CloseOpen();
        Assert.True(!checks || _world.Due(period) is ["aaa>ccc 500"]);
        return period;
    }

    private void WriteOff(int period, int number)
    {
        _world.Apply(B, new VoteWriteOff(period, number, Approves: true));
        _world.Apply(C, new VoteWriteOff(period, number, Approves: true));
    }
}
