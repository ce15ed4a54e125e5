using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>Days end at midnight UTC, and payments may take two days. It begins at noon.</summary>
public class PeriodsByRuleTests
{
    private const long DayMs = 24L * 60 * 60 * 1_000;

    private static readonly Rules s_daily =
        Rules.Default with { PeriodMs = DayMs, PaymentMs = 2 * DayMs };

    private static readonly Timestamp s_midnight = Timestamp.Parse("2026-11-24T00:00:00Z");
    private static readonly Digest s_reference = Digest.Of([1]);

    private readonly LedgerWorld _world = LedgerWorld.WithStations(s_daily);

    [Fact]
    public void A_period_ends_at_the_same_time_whoever_makes_the_block()
    {
        Plug plug = Accepted(_world);
        Assert.Equal(s_midnight, _world.State.NextDeadline);

        _world.AppendAt(s_midnight.Plus(TimeSpan.FromMilliseconds(-1)));
        Assert.Equal(CdrState.Accepted, plug.Cdr.State);
        RuleEntry entry =
            Assert.IsType<RuleEntry>(Assert.Single(_world.AppendAt(s_midnight).Entries));

        Period closed = Assert.IsType<PeriodClosed>(entry.Effects[0]).Period;
        Assert.Equal((1, s_midnight), (closed.Number, closed.Until));
        Assert.Equal([-4_000, 4_000], closed.Positions.Select(x => x.Net.Amount));
        Assert.Equal(CdrState.Settled, plug.Cdr.State);
    }

    [Fact]
    public void A_period_in_which_nothing_waits_for_netting_goes_on()
    {
        _world.AppendAt(s_midnight.Plus(TimeSpan.FromDays(3)));

        Assert.Equal([1], _world.State.Periods.Keys);
        Assert.Null(_world.State.NextDeadline);
    }

    [Fact]
    public void Closing_by_hand_moves_no_later_end()
    {
        LedgerWorld world = LedgerWorld.WithStations(s_daily with { Edition = 2 });
        Accepted(world);
        world.Submit(LedgerWorld.C, new ClosePeriod(1));
        Assert.NotEqual(s_midnight, world.State.NextDeadline);
        Accepted(world, 2);

        Assert.Equal(s_midnight, world.State.NextDeadline);
        world.AppendAt(s_midnight);
        Assert.Equal(s_midnight, world.State.Periods[2].Until);
    }

    [Fact]
    public void A_period_is_closed_by_hand_only_after_its_full_length()
    {
        Assert.Equal(ReasonCode.PeriodTooShort, Close(_world, 1));
        _world.AppendAt(LedgerWorld.Start.Plus(TimeSpan.FromDays(1)));
        Assert.Null(Close(_world, 1));
        Assert.Equal(ReasonCode.PeriodTooShort, Close(_world, 2));
    }

    [Theory]
    [InlineData(3, 2 * DayMs, ReasonCode.PeriodTooSoon)]
    [InlineData(3, null, null)]
    [InlineData(2, 2 * DayMs, null)]
    public void A_payment_time_alone_allows_a_few_closings_a_day(
        int edition, long? paymentMs, ReasonCode? reason)
    {
        LedgerWorld world = LedgerWorld.WithStations(
            Rules.Default with { Edition = edition, PaymentMs = paymentMs });
        for (int period = 1; period <= ClearingLimits.ManualClosingsMax; period++)
        {
            Assert.Null(Close(world, period));
        }

        Assert.Equal(reason, Close(world, world.State.OpenPeriodNumber));
        world.AppendAt(world.State.Time.Plus(TimeSpan.FromDays(1)));
        Assert.Null(Close(world, world.State.OpenPeriodNumber));
    }

    [Fact]
    public void A_quorum_begins_and_ends_it()
    {
        LedgerWorld world = LedgerWorld.WithStations();
        Accepted(world);
        Assert.Null(world.State.NextDeadline);
        Vote(world, s_daily with { Version = 2 });
        Assert.Equal(s_midnight, world.State.NextDeadline);
        Vote(world, s_daily with { Version = 3, PeriodMs = DayMs / 24 });
        Assert.Equal(Timestamp.Parse("2026-11-23T14:00:00Z"), world.State.NextDeadline);
        Vote(world, Rules.Default with { Version = 4 });
        Assert.Null(world.State.NextDeadline);
    }

    [Fact]
    public void What_is_not_paid_in_time_is_overdue_and_its_debtor_reserves_only_at_home()
    {
        CloseFirst();
        RuleEntry entry = Assert.IsType<RuleEntry>(Assert.Single(
            _world.AppendAt(s_midnight.Plus(TimeSpan.FromDays(2))).Entries));

        Assert.Equal([new PaymentLate(1, 1, PaymentState.Overdue)], entry.Effects);
        Outcome refused = Ask(LedgerWorld.A, LedgerWorld.B).Outcome;
        Assert.Equal(ReasonCode.PaymentsLate, refused.Reason?.Code);
        Assert.Equal(
            "br-aaa has overdue payments: 1", refused.Detail);
        Assert.True(Ask(LedgerWorld.A, LedgerWorld.A).Outcome.IsApplied);
        Assert.True(Ask(LedgerWorld.B, LedgerWorld.C).Outcome.IsApplied);
    }

    [Fact]
    public void Without_a_time_for_payments_nobody_is_kept_from_reserving()
    {
        CloseFirst();
        _world.AppendAt(s_midnight.Plus(TimeSpan.FromDays(2)));
        Vote(_world, s_daily with { Version = 2, PaymentMs = null });
        Assert.True(Ask(LedgerWorld.A, LedgerWorld.B).Outcome.IsApplied);
    }

    [Fact]
    public void Silence_never_confirms_a_payment_and_one_that_is_only_reported_is_contested()
    {
        CloseFirst();
        _world.Submit(LedgerWorld.A, new ReportPayment(1, 1, s_reference));
        _world.AppendAt(s_midnight.Plus(TimeSpan.FromDays(30)));
        Assert.Equal(PaymentState.Contested, _world.State.Periods[1].Payments[0].State);
        Assert.Empty(_world.State.Of(Tables.LatePayments));

        _world.Submit(LedgerWorld.B, new ConfirmPayment(1, 1, s_reference));

        Assert.Equal(PeriodState.Final, _world.State.Periods[1].State);
        Assert.True(Ask(LedgerWorld.A, LedgerWorld.B).Outcome.IsApplied);
    }

    [Fact]
    public void An_overdue_payment_is_reported_late_and_counts_once_it_is_confirmed()
    {
        CloseFirst();
        _world.AppendAt(s_midnight.Plus(TimeSpan.FromDays(2)));
        Assert.True(_world.Submit(
            LedgerWorld.A, new ReportPayment(1, 1, s_reference)).Outcome.IsApplied);
        Assert.Equal(PaymentState.Contested, _world.State.Periods[1].Payments[0].State);
        Assert.True(_world.Submit(
            LedgerWorld.B, new ConfirmPayment(1, 1, s_reference)).Outcome.IsApplied);

        Assert.Empty(_world.State.Of(Tables.LatePayments));
        Assert.True(Ask(LedgerWorld.A, LedgerWorld.B).Outcome.IsApplied);
    }

    [Fact]
    public void A_payment_in_time_has_no_deadline_any_more()
    {
        CloseFirst();
        _world.Submit(LedgerWorld.A, new ReportPayment(1, 1, s_reference));
        _world.Submit(LedgerWorld.B, new ConfirmPayment(1, 1, s_reference));

        Assert.Null(_world.State.NextDeadline);
    }

    private void CloseFirst()
    {
        Accepted(_world);
        _world.AppendAt(s_midnight);
        Assert.Equal(PeriodState.Closed, _world.State.Periods[1].State);
    }

    private static Plug Accepted(LedgerWorld world, int slot = 0)
    {
        Plug plug = Plug.Charged(
            world, LedgerWorld.A, LedgerWorld.Evse(LedgerWorld.B), slot);
        world.Submit(LedgerWorld.A, new AcknowledgeCdr(plug.Id));
        world.Submit(LedgerWorld.A, new AcceptCdr(plug.Id));
        return plug;
    }

    private static ReasonCode? Close(LedgerWorld world, int period) =>
        world.Submit(LedgerWorld.C, new ClosePeriod(period)).Outcome.Reason?.Code;

    private static void Vote(LedgerWorld world, Rules rules)
    {
        world.Submit(LedgerWorld.A, new SetRules(rules));
        world.Submit(LedgerWorld.B, new SetRules(rules));
        Assert.Equal(rules, world.State.Rules);
    }

    /// <summary>For half an hour, an hour from now.</summary>
    private TransactionEntry Ask(CompanyId home, CompanyId owner)
    {
        long gridMs = _world.State.Rules.GridMs;
        Timestamp from = new(((_world.State.Time.UnixMs / gridMs) + 12) * gridMs);
        _world.Submit(owner, new SetEvseAvailability(
            LedgerWorld.Evse(owner), Availability.Available,
            _world.State.Time.Plus(TimeSpan.FromDays(20))));
        return _world.Submit(home, LedgerWorld.Trip(
            LedgerWorld.Leg(LedgerWorld.Evse(owner), 0) with
            {
                Window = new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(30))),
            }));
    }
}
