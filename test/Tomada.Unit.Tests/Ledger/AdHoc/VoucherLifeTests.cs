using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.AdHoc;

/// <summary>A voucher binds its eMSP until it expires, and pays for one session.</summary>
public class VoucherLifeTests
{
    private readonly LedgerWorld _world = OfFive();
    private readonly AdHocSession _session;

    public VoucherLifeTests() => _session = new AdHocSession(_world);

    private Voucher Voucher => _session.Voucher;

    [Theory]
    [InlineData(0, null)]
    [InlineData(1, ReasonCode.VoucherExpired)]
    public void A_session_can_be_reported_for_30_days(int lateMs, ReasonCode? reason)
    {
        _world.AppendAt(_session.At(30 * 24 * 60).Plus(TimeSpan.FromMilliseconds(lateMs - 1_000)));
        Assert.Equal(reason, _world.ReasonOf(B, _session.Report));
    }

    [Fact]
    public void A_voucher_with_a_higher_cap_and_a_later_deadline_is_never_paid_as_well()
    {
        _world.Apply(B, _session.With(Voucher with { ReportBy = _session.At(60) }));
        _world.PassDays(3);
        _world.Apply(C, new ClosePeriod(1));
        Voucher raised = Vouchers.Raise(Voucher, Brl(9_000), _world.State.Time) with
        {
            ReportBy = LedgerLimits.BlockTimeMax,
        };

        _world.PassDays(33);
        Assert.Equal(ReasonCode.VoucherUsed, _world.ReasonOf(B, _session.With(raised)));
        Assert.Equal(
            ReasonCode.VoucherUsed, _world.ReasonOf(B, _session.With(raised) with { Attempt = 2 }));

        _world.PassDays(1);
        Assert.Equal(CdrState.Settled, Assert.Single(_world.Blocks[^1].Retired.Reports).Cdr.State);
        Assert.Empty(_world.State.Cdrs);
        Assert.Equal(ReasonCode.VoucherExpired, _world.ReasonOf(B, _session.With(raised)));
    }

    [Fact]
    public void An_id_does_not_come_back_in_the_block_that_removes_it()
    {
        _session.ReportAndAccept();
        _world.Apply(C, new ClosePeriod(1));
        _world.AppendAt(_world.State.Of(Tables.Reports)[_session.Id].KeepUntil);
        Timestamp now = _world.State.Time;
        ReportCharge again = _session.With(Voucher with
        {
            Start = new(now, now.Plus(TimeSpan.FromMinutes(1))),
            IssuedAt = now,
            ReportBy = now.Plus(TimeSpan.FromDays(1)),
        }) with
        {
            Periods = [new(now, Activity.Charging, 1_000)],
            End = new Timestamp(now.UnixMs + 1),
        };

        Assert.Equal(ReasonCode.VoucherUsed, _world.ReasonOf(B, again));
        Assert.Single(_world.Blocks[^1].Retired.Reports);
    }

    [Fact]
    public void A_CDR_keeps_its_tariff_in_the_state()
    {
        Tariff old = Price with { Elements = [new([new(TariffDimension.Flat, 1_000_000, 1)])] };
        _world.Apply(B, _session.With(new TariffContent(old, null)));
        _world.PassDays(3);
        _world.Apply(C, new ClosePeriod(1));
        Assert.Contains(old.Hash(), _world.State.Tariffs.Keys);

        _world.PassDays(40);
        _world.Append();
        Assert.DoesNotContain(old.Hash(), _world.State.Tariffs.Keys);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_eMSP_cannot_escape_a_voucher_and_its_old_key_expires(bool leaves)
    {
        if (leaves)
        {
            _world.Leave(A);
            Outcome? credit = Vouchers.CheckCredit(_world.State, A, B, Brl(1));
            Assert.Equal(ReasonCode.NotMember, credit?.Reason?.Code);
        }
        else
        {
            RotateIdentityKey();
        }

        _world.PassDays(2);
        Voucher late = Voucher with { Id = Digest.Zero, IssuedAt = _world.State.Time };
        Assert.Equal(ReasonCode.VoucherNotSigned, _world.ReasonOf(B, _session.With(late)));

        // A node that had not seen the change yet accepted this one.
        _world.Apply(B, _session.With(Voucher with { IssuedAt = _session.At(60) }));
        _world.Apply(A, new AcknowledgeCdr(_session.Id));

        _world.PassDays(36);
        Timestamp now = _world.State.Time;
        Voucher backdated = Voucher with
        {
            Id = Digest.Zero,
            Start = new(now, LedgerLimits.BlockTimeMax),
            ReportBy = LedgerLimits.BlockTimeMax,
        };
        Assert.Equal(ReasonCode.VoucherExpired, _world.ReasonOf(B, _session.With(backdated) with
        {
            Periods = [new(now, Activity.Charging, 1_000)],
        }));
    }

    [Fact]
    public void A_CPO_checks_a_voucher_before_the_car_charges()
    {
        Assert.Null(Check(Voucher));
        Assert.Equal(ReasonCode.VoucherNotSigned, Check(Voucher, KeyOf(C)));
        Assert.Equal(ReasonCode.VoucherDiffers, Check(Voucher with { TimeZone = "UTC" }));
        Assert.Equal(ReasonCode.TimeAhead, Check(Voucher with { IssuedAt = _session.At(24 * 60) }));
        Assert.Null(Vouchers.Check(_world.State, _session.Report, _world.State.Time, Verify));

        ReasonCode? Check(Voucher voucher, PublicKey? key = null) => Vouchers.Check(
            _world.State, _session.With(voucher, key).Voucher, Evse(B), new(Price, null), null,
            _session.At(1), Verify)?.Reason?.Code;
    }

    [Theory]
    [InlineData(CdrState.Issued)]
    [InlineData(CdrState.Accepted)]
    [InlineData(CdrState.Disputed)]
    public void A_revocation_credits_everything_and_allows_the_next_attempt(CdrState state)
    {
        if (state == CdrState.Issued)
        {
            _world.Apply(B, _session.Report);
        }
        else
        {
            _session.ReportAndAccept();
        }

        if (state == CdrState.Disputed)
        {
            Dispute();
        }

        Assert.Equal(ReasonCode.SessionOfOther, Revoke(A));
        Assert.Null(Revoke(B));
        Assert.Equal(ReasonCode.RevokedBefore, Revoke(B));
        Assert.Equal(CdrState.Credited, _session.Cdr.State);
        Assert.Empty(_world.State.Of(Tables.Debts));

        Assert.Equal(ReasonCode.AttemptWrong, _world.ReasonOf(B, _session.Report));
        _world.Apply(B, _session.Report with { Attempt = 2 });
        Assert.Equal(2, Vouchers.CdrOf(_world.State, Voucher.Leg)!.Session.Attempt);
        Assert.Equal(Brl(4_000), ClearingRules.Exposure(_world.State, A, Currency.Brl));
    }

    [Fact]
    public void What_was_netted_is_owed_back_in_the_next_period()
    {
        _session.ReportAndAccept();
        _world.Apply(C, new ClosePeriod(1));
        _world.PassDays(25);

        Assert.Null(Revoke(B));
        _world.Apply(C, new ClosePeriod(2));

        Payment back = Assert.Single(_world.State.Periods[2].Payments);
        Assert.Equal((B, A, Brl(4_000)), (back.From, back.To, back.Amount));
    }

    [Fact]
    public void A_revocation_escapes_neither_a_vote_nor_a_credit_nor_the_deadline()
    {
        Assert.Equal(ReasonCode.NoReport, Revoke(B));
        _world.Apply(B, _session.Report);
        Dispute();
        _world.Apply(B, new UpholdCdr(_session.Id, Digest.Zero));
        Assert.Equal(ReasonCode.DisputeInOtherState, Revoke(B));

        _world.Apply(B, new CreditCdr(_session.Id));
        Assert.Equal(ReasonCode.DisputeHasEnded, Revoke(B));

        _world.PassDays(30);
        Assert.Equal(ReasonCode.VoucherExpired, Revoke(B));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5_000)]
    public void A_voucher_has_nine_attempts_that_leave_the_state_together(long cap)
    {
        ReportCharge report = _session.With(Voucher with { Cap = Brl(cap) });
        for (int attempt = 1; attempt <= SessionId.AttemptMax; attempt++)
        {
            report = report with { Attempt = attempt };
            _world.Apply(B, report);
            _world.Apply(B, new RevokeCharge(report.Session));
        }

        Assert.Equal(ReasonCode.VoucherUsed, _world.ReasonOf(B, report));
        _world.PassDays(3);
        _world.Apply(C, new ClosePeriod(1));
        _world.PassDays(40);
        Assert.Equal(SessionId.AttemptMax, _world.Blocks[^1].Retired.Reports.Length);
    }

    private ReasonCode? Revoke(CompanyId sender) =>
        _world.ReasonOf(sender, new RevokeCharge(_session.Id));

    private void Dispute() => _world.Apply(
        A, new DisputeCdr(_session.Id, DisputeReason.LessEnergy, Digest.Zero, Brl(1_000)));

    private void RotateIdentityKey()
    {
        PublicKey key = Key("the next identity key");
        byte[] proof = Sign(key, KeyChange.SignedMessage(_world.State.Network, A, key));
        _world.Apply(A, new RotateKey(new KeyChange.IdentityKey(key, proof)));
        _world.AppendAt(_world.State.Proposals.Values.Single().NotBefore!.Value);
        Assert.Equal(key, _world.State.Members[A].IdentityKey);
    }
}
