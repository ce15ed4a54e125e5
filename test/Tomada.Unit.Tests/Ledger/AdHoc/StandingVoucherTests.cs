using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.AdHoc;

/// <summary>A CPO bills offline sessions within what the eMSP signed in advance.</summary>
public class StandingVoucherTests
{
    private readonly LedgerWorld _world = WithStations();
    private readonly AdHocSession _session;
    private StandingVoucher _standing;

    public StandingVoucherTests()
    {
        _session = new AdHocSession(_world);
        _standing = new(
            A, B, Brl(3_000), Brl(7_000), _session.At(0), _session.At(60),
            _session.Voucher.ReportBy);
    }

    [Fact]
    public void Each_session_is_capped_and_all_of_them_stay_within_the_total()
    {
        _world.Apply(B, Report(1));
        _world.Apply(B, Report(2));

        Assert.Equal(Brl(1_000), StandingVouchers.Left(_world.State, _standing));
        Assert.Equal(ReasonCode.StandingVoucherUsedUp, _world.ReasonOf(B, Report(3)));
        _world.Apply(B, Report(3) with { Most = Brl(1_000) });
        Assert.Equal(Brl(0), StandingVouchers.Left(_world.State, _standing));
    }

    [Fact]
    public void A_revocation_does_not_free_the_total_and_a_correction_uses_it_once()
    {
        _world.Apply(B, Report(1));
        _world.Apply(B, Report(2));
        _world.Apply(B, new RevokeCharge(Report(1).Session));

        Assert.Equal(ReasonCode.StandingVoucherUsedUp, _world.ReasonOf(B, Report(3)));
        _world.Apply(B, Report(1) with { Attempt = 2 });
        Assert.Equal(Brl(1_000), StandingVouchers.Left(_world.State, _standing));
    }

    [Theory]
    [InlineData(7_000, 0, 1)]
    [InlineData(10_001, 0, 2)]
    [InlineData(10_000_000, 0, 1_000)]
    [InlineData(10_000_000, 1, 1_000)]
    [InlineData(10_000_000, 1_001, 1_001)]
    public void A_cheap_session_uses_a_share_of_the_total_until_it_leaves_the_state(
        long total, long price, long used)
    {
        _standing = _standing with { Total = Brl(total) };

        _world.Apply(B, Report(1) with { Most = Brl(price) });

        Assert.Equal(Brl(price), _world.State.Cdrs[Report(1).Session].Total);
        Assert.Equal(Brl(total - used), StandingVouchers.Left(_world.State, _standing));
        _world.PassDays(3);
        _world.CloseOpen();
        _world.PassDays(40);
        Assert.Equal(Brl(total), StandingVouchers.Left(_world.State, _standing));
    }

    [Fact]
    public void Free_sessions_and_their_corrections_use_up_the_total()
    {
        _standing = _standing with { Total = Brl(3) };
        ReportCharge first = Report(1) with { Most = Brl(0) };
        _world.Apply(B, first);
        _world.Apply(B, first with { Attempt = 2, Replaces = true });
        _world.Apply(B, Report(2) with { Most = Brl(0) });

        Assert.Equal(
            ReasonCode.StandingVoucherUsedUp, _world.ReasonOf(B, Report(3) with { Most = Brl(0) }));
        Assert.Equal(
            ReasonCode.StandingVoucherUsedUp,
            _world.ReasonOf(B, first with { Attempt = 3, Replaces = true }));
    }

    [Fact]
    public void A_session_is_not_billed_again_under_a_voucher_that_the_eMSP_signed_for_it()
    {
        _standing = _standing with { Until = _session.At(3 * 24 * 60) };
        _world.PassDays(2);
        AdHocSession offline = new(_world);
        _world.Apply(B, offline.Report with { Voucher = Report(1).Voucher });
        _world.PassDays(3);
        _world.Apply(B, new ConfirmPayment(_world.CloseOpen(), 1, Digest.Zero));
        _world.PassDays(5);
        Voucher own = offline.Voucher with
        {
            IssuedAt = _world.State.Time,
            ReportBy = Vouchers.ReportBy(_world.State.Rules, _world.State.Time),
        };

        _world.AppendAt(Vouchers.DeadlineOf(_world.State, own).Plus(TimeSpan.FromMinutes(-1)));

        Assert.Equal(ReasonCode.VoucherUsed, _world.ReasonOf(B, offline.With(own)));
    }

    [Fact]
    public void The_CPO_cannot_change_what_was_signed()
    {
        Voucher voucher = Report(1).Voucher.Voucher;
        Timestamp later = _session.At(61);
        Voucher[] changed =
        [
            voucher with { Cap = Brl(3_001) },
            voucher with { Start = voucher.Start with { Until = later } },
            voucher with { ReportBy = new Timestamp(voucher.ReportBy.UnixMs + 1) },
            voucher with { Home = C },
            voucher with { Standing = _standing with { Total = Brl(9_000) } },
            voucher with { Standing = null },
        ];

        Assert.All(changed, each => Assert.NotNull(_world.ReasonOf(
            B, Report(1) with { Voucher = Report(1).Voucher with { Voucher = each } })));
    }

    [Fact]
    public void Edition_3_does_not_read_it() =>
        Assert.False(new Edition(3).Reads(Report(1)));

    private ReportCharge Report(int number) => _session.Report with
    {
        Voucher = StandingVouchers.For(
            _standing, Sign(KeyOf(A), _standing.SignedMessage(_world.State.Network)),
            Digest.Of(Secret(number)), (Location(B), "America/Bahia"), Price.Hash()),
    };
}
