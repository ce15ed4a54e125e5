using Tomada.Ledger.Tests.AdHoc;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>A CPO refunds nothing while the eMSP's payment for the CDR is in doubt.</summary>
public class UnpaidRefundTests
{
    private const long DayMs = 24 * 60 * 60 * 1_000;

    private readonly LedgerWorld _world =
        WithStations(Rules.Default with { PaymentMs = 5 * DayMs });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_false_report_does_not_release_a_refund(bool isDenied)
    {
        SessionId id = _world.Owes(A, B, 1_000);
        int first = _world.CloseOpen();
        _world.Apply(B, new CreditCdr(id));
        _world.Apply(A, new ReportPayment(first, 1, Digest.Zero));
        if (isDenied)
        {
            _world.Apply(B, new DenyPayment(first, 1, Digest.Zero));
        }

        Assert.Empty(_world.Due(_world.CloseOpen()));
        _world.Apply(B, new ConfirmPayment(first, 1, Digest.Zero));
        Assert.Equal(["bbb>aaa 1000"], _world.Due(_world.CloseOpen()));
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(1, false)]
    [InlineData(2, false)]
    [InlineData(2, true)]
    public void A_contested_payment_holds_a_refund_until_the_judges_confirm_it(
        int deadlinesBeforeReport, bool isReplaced)
    {
        AdHocSession session = new(_world);
        session.ReportAndAccept();
        int first = _world.CloseOpen();
        for (int i = 0; i < deadlinesBeforeReport; i++)
        {
            _world.PassDays(5);
        }

        _world.Apply(B, isReplaced
            ? session.Report with { Attempt = 2, Replaces = true, Most = Brl(3_000) }
            : new CreditCdr(session.Id, Brl(3_000)));
        _world.Apply(A, new ReportPayment(first, 1, Digest.Zero));
        _world.PassDays(5);
        Assert.Equal(PaymentState.Contested, _world.State.Periods[first].Payments[0].State);

        Assert.Empty(_world.Due(_world.CloseOpen()));
        _world.Apply(C, new VotePayment(first, 1, IsPaid: true));
        _world.PassDays(3);
        Assert.Equal(["bbb>aaa 1000"], _world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void A_refund_waits_until_a_payment_that_was_found_unpaid_can_be_set_off()
    {
        SessionId id = _world.Owes(A, B, 1_000);
        int first = _world.CloseOpen();
        _world.PassDays(5);
        _world.PassDays(5);
        _world.Apply(A, new ReportPayment(first, 1, Digest.Zero));
        _world.Apply(B, new DenyPayment(first, 1, Digest.Zero));
        _world.Apply(C, new VotePayment(first, 1, IsPaid: false));
        _world.Apply(B, new CreditCdr(id));

        Assert.Empty(_world.Due(_world.CloseOpen()));
        _world.PassDays(5);
        Assert.Empty(_world.Due(_world.CloseOpen()));
        Assert.Empty(_world.Due(first));
    }

    [Fact]
    public void A_dispute_about_the_rest_does_not_release_a_refund()
    {
        SessionId id = _world.Owes(A, B, 1_000);
        _world.CloseOpen();
        _world.Apply(B, new CreditCdr(id, Brl(500)));
        _world.Apply(A, new DisputeCdr(id, DisputeReason.LessTime, Digest.Zero, Brl(400)));

        Assert.Empty(_world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void A_refund_that_waits_closes_no_empty_periods()
    {
        _world.Vote(rules => rules with { PeriodMs = DayMs });
        SessionId id = _world.Owes(A, B, 1_000);
        int first = _world.State.OpenPeriodNumber;
        _world.PassDays(1);
        _world.Apply(B, new CreditCdr(id));

        _world.PassDays(1);
        Assert.Equal(first + 1, _world.State.OpenPeriodNumber);

        _world.Apply(B, new ConfirmPayment(first, 1, Digest.Zero));
        _world.PassDays(1);
        Assert.Equal(["bbb>aaa 1000"], _world.Due(first + 1));
    }

    [Fact]
    public void A_replacement_at_the_same_price_does_not_release_a_refund()
    {
        AdHocSession session = new(_world);
        session.ReportAndAccept();
        int first = _world.CloseOpen();
        _world.Apply(B, session.Report with { Attempt = 2, Replaces = true });
        Assert.Empty(_world.Due(_world.CloseOpen()));
        _world.Apply(B, new CreditCdr(session.Id with { Attempt = 2 }));

        Assert.Empty(_world.Due(_world.CloseOpen()));
        _world.Apply(B, new ConfirmPayment(first, 1, Digest.Zero));
        Assert.Equal(["bbb>aaa 4000"], _world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void Replacements_that_wait_keep_no_other_replacement_out_of_a_period()
    {
        AdHocSession session = new(_world);
        ReportCharge[] reports =
        [
            .. Enumerable.Range(0, 2 * ClearingLimits.NettingScanMax).Select(i => session.With(
                session.Voucher with { Id = Digest.Of(Secret(i)), Home = i < 20 ? C : A })),
        ];
        _world.SubmitAll(B, reports.Select(each => each with { Most = Brl(3) }));
        _world.PassDays(3);
        _world.Drain();
        int first = _world.CloseOpen();
        _world.SubmitAll(
            B, reports.Select(each => each with { Attempt = 2, Replaces = true, Most = Brl(2) }));
        int ofC = _world.State.Periods[first].Payments.Single(each => each.From == C).Number;
        _world.Apply(B, new ConfirmPayment(first, ofC, Digest.Zero));

        int period = _world.CloseOpen();
        _world.Drain();

        Assert.Equal(["bbb>ccc 20"], _world.Due(period));
        Assert.Empty(_world.State.Of(Tables.NettingCursor));
    }

    [Theory]
    [InlineData(3_000)]
    [InlineData(0)]
    public void A_session_that_is_reported_after_a_lower_replacement_is_billed_once(long most)
    {
        AdHocSession session = new(_world);
        session.ReportAndAccept();
        _world.CloseOpen();
        _world.Apply(B, session.Report with { Attempt = 2, Replaces = true, Most = Brl(most) });
        _world.Apply(B, new RevokeCharge(session.Id with { Attempt = 2 }));
        _world.Apply(B, session.Report with { Attempt = 3 });
        _world.PassDays(3);

        Assert.Empty(_world.Due(_world.CloseOpen()));
    }

    [Theory]
    [InlineData(false, "aaa>bbb 3000")]
    [InlineData(true, "bbb>aaa 1000")]
    public void A_lower_replacement_waits_for_the_payment(bool isPaid, string due)
    {
        AdHocSession session = new(_world);
        session.ReportAndAccept();
        int first = _world.CloseOpen();
        _world.Apply(B, session.Report with { Attempt = 2, Replaces = true, Most = Brl(3_000) });
        Assert.Empty(_world.Due(_world.CloseOpen()));

        if (isPaid)
        {
            _world.Apply(B, new ConfirmPayment(first, 1, Digest.Zero));
        }
        else
        {
            _world.PassDays(5);
            _world.PassDays(5);
        }

        int next = _world.CloseOpen();
        Assert.Equal(due, Assert.Single(_world.Due(first).Concat(_world.Due(next))));
    }
}
