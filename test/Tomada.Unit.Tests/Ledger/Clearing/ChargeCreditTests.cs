using Tomada.Ledger.Tests.AdHoc;
using Tomada.Ledger.Tests.Backends;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>A creditor lowers or replaces its own charge, and only the difference moves.</summary>
public class ChargeCreditTests
{
    private readonly LedgerWorld _world = OfFive();

    [Fact]
    public void A_reserved_session_is_credited_without_a_dispute_and_only_by_its_CPO()
    {
        Charging.Plug plug = Charging.Plug.Charged(_world, A, Evse(B), slot: 1);

        Assert.Equal(ReasonCode.DisputeOfOther, _world.ReasonOf(A, new CreditCdr(plug.Id)));
        Assert.Equal(
            ReasonCode.CreditBeforeAcceptance, _world.ReasonOf(B, new CreditCdr(plug.Id, Brl(1))));
        _world.Apply(B, new CreditCdr(plug.Id));
        Assert.Empty(_world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void Each_further_credit_refunds_its_difference_and_a_repeated_one_nothing()
    {
        SessionId id = _world.Owes(A, B, 1_000);
        _world.Apply(B, new CreditCdr(id, Brl(800)));
        Assert.Equal(["aaa>bbb 800"], _world.Due(_world.CloseOpen()));

        Assert.Equal(ReasonCode.OwedOutOfRange, _world.ReasonOf(B, new CreditCdr(id, Brl(800))));
        Assert.Equal(ReasonCode.DisputeHasEnded, _world.ReasonOf(B, new CreditCdr(id)));
        _world.Apply(B, new CreditCdr(id, Brl(700)));
        _world.Apply(B, new CreditCdr(id, Brl(500)));
        Assert.Equal(["bbb>aaa 300"], _world.Due(_world.CloseOpen()));
    }

    [Theory]
    [InlineData(false, "aaa>bbb 999")]
    [InlineData(true, "aaa>bbb 400")]
    public void A_small_credit_does_not_take_away_the_right_to_dispute(bool wins, string due)
    {
        SessionId id = _world.Owes(A, B, 1_000);
        _world.Apply(B, new CreditCdr(id, Brl(999)));
        DisputeCdr dispute = new(id, DisputeReason.LessTime, Digest.Zero, Brl(400));

        _world.Apply(A, dispute);
        _world.Apply(wins ? B : A, wins ? new CreditCdr(id) : new WithdrawDispute(id));

        Assert.Equal(
            ReasonCode.DisputeHasEnded, _world.ReasonOf(A, dispute with { Admitted = Brl(0) }));
        Assert.Equal([due], _world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void A_lower_replacement_refunds_the_difference_at_once()
    {
        AdHocSession session = Settled();

        _world.Apply(B, session.Report with { Attempt = 2, Replaces = true, Most = Brl(3_000) });

        Assert.Equal(["bbb>aaa 1000"], _world.Due(_world.CloseOpen()));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_higher_replacement_refunds_nothing_while_the_eMSP_delays(bool disputes)
    {
        AdHocSession session = Settled();
        SessionId second = session.Id with { Attempt = 2 };
        _world.Apply(B, session.Report with
        {
            Attempt = 2,
            Replaces = true,
            Periods = [new(session.At(0), Activity.Charging, 22_000)],
        });
        if (disputes)
        {
            _world.Apply(A, new DisputeCdr(second, DisputeReason.LessTime, Digest.Zero, Brl(0)));
            _world.Apply(B, new UpholdCdr(second, Digest.Zero));
        }

        Assert.Empty(_world.Due(_world.CloseOpen()));
        _world.PassDays(3);
        Assert.Equal(["aaa>bbb 400"], _world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void Lowering_and_raising_in_turns_collects_nothing_before_the_refund_is_paid()
    {
        AdHocSession session = Settled();
        _world.Apply(B, session.Report with { Attempt = 2, Replaces = true, Most = Brl(1) });
        int refund = _world.CloseOpen();
        ReportCharge raise = session.Report with { Attempt = 3, Replaces = true };

        Assert.Equal(ReasonCode.RefundUnpaid, _world.ReasonOf(B, raise));
        _world.Apply(A, new ConfirmPayment(refund, 1, Digest.Zero));
        _world.Apply(B, raise);
    }

    [Fact]
    public void A_session_that_is_revoked_and_reported_again_is_billed_once()
    {
        _world.Vote(rules => rules with { PaymentMs = 30L * 24 * 60 * 60 * 1_000 });
        AdHocSession session = Settled();
        _world.Apply(B, new RevokeCharge(session.Id));
        _world.Apply(B, session.Report with { Attempt = 2 });
        _world.PassDays(3);

        Assert.Empty(_world.Due(_world.CloseOpen()));
    }

    [Fact]
    public void A_small_credit_between_replacements_does_not_end_a_dispute()
    {
        AdHocSession session = new(_world);
        session.ReportAndAccept();
        _world.Apply(A, new DisputeCdr(session.Id, DisputeReason.LessTime, Digest.Zero, Brl(100)));
        _world.Apply(B, session.Report with { Attempt = 2, Replaces = true, Most = Brl(100) });
        _world.Apply(B, new CreditCdr(session.Id with { Attempt = 2 }, Brl(99)));

        _world.Apply(B, session.Report with { Attempt = 3, Replaces = true });

        Assert.Equal(CdrState.Disputed, _world.State.Cdrs[session.Id with { Attempt = 3 }].State);
    }

    [Fact]
    public void A_rejected_replacement_leaves_the_CDR_as_it_was()
    {
        AdHocSession session = Settled();
        ReportCharge wrong = session.Report with { Attempt = 2, Replaces = true, Most = Brl(-1) };

        Assert.Equal(ReasonCode.MostOutOfRange, _world.ReasonOf(B, wrong));
        Assert.False(LegReports.IsRevoked(_world.State, session.Id));
    }

    [Fact]
    public void A_backend_session_is_replaced_and_its_unbilled_time_is_free()
    {
        BackendLeg leg = new BackendLeg(_world, tariff: BackendLeg.Detailed).UseAt(62);
        ReportedPeriod charging = new(leg.At(1), Activity.Charging, 10_000);
        _world.Apply(B, leg.Report(61, charging, new(leg.At(21), Activity.Parking, 0)));
        Assert.Equal(Brl(20 + 2_000 + 100 + 400), leg.Cdr!.Total);

        _world.Apply(B, leg.Report(61, charging, new(leg.At(21), Activity.Unbilled, 0)) with
        {
            Session = leg.Session with { Attempt = 2 },
            Replaces = true,
        });

        Assert.Equal(Brl(20 + 2_000 + 100), leg.Cdr!.Total);
    }

    [Theory]
    [InlineData(null, 2_000)]
    [InlineData(Activity.Unbilled, 0)]
    public void A_station_s_session_can_have_unbilled_time(Activity? activity, long total)
    {
        Tariff byTime = new(
            Currency.Brl, [new([new PriceComponent(TariffDimension.Time, 60_000_000, 1)])]);
        _world.Apply(B, new PutTariff(TariffOf(B), byTime));
        TripId trip = _world.Confirm(A, Leg(Evse(B), 1) with { Tariff = byTime.Hash() });
        Charging.Plug plug = Charging.Plug.Of(_world, new LegId(trip, 1), Evse(B), 1);
        _world.AppendAt(plug.At(22));
        plug.Begin();

        _world.Apply(
            B, plug.Failure(plug.At(21), 5_000) with { FailedAttempt = null, Activity = activity });

        Assert.Equal(Brl(total), plug.Cdr.Total);
    }

    private AdHocSession Settled()
    {
        AdHocSession session = new(_world);
        session.ReportAndAccept();
        Assert.Equal(["aaa>bbb 4000"], _world.Due(_world.CloseOpen()));
        return session;
    }
}
