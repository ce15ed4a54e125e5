using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>
/// A owes B 40.00 and C 20.00, and B owes C 40.00. Netting lets A alone pay, and C alone be paid:
/// 60.00, of which A owed it 20.00. Payments may take two days.
/// </summary>
public class LossTests
{
    private static readonly TimeSpan s_window = TimeSpan.FromDays(2);
    private static readonly Digest s_reference = Digest.Of([1]);

    private readonly LedgerWorld _world = LedgerWorld.WithStations(
        Rules.Default with { PaymentMs = (long)s_window.TotalMilliseconds });

    private readonly Timestamp _closed;

    public LossTests()
    {
        Accept(LedgerWorld.A, LedgerWorld.B, 0, 20_000);
        Accept(LedgerWorld.A, LedgerWorld.C, 1, 10_000);
        Accept(LedgerWorld.B, LedgerWorld.C, 2, 20_000);
        _world.Submit(LedgerWorld.B, new ClosePeriod(1));
        _closed = _world.State.Time;
        Assert.Equal(["1 br-aaa-br-ccc 6000 Instructed "], Payments);
    }

    private IEnumerable<string> Payments => _world.State.Periods[1].Payments.Select(each =>
        $"{each.Number} {each.From}-{each.To} {each.Amount.Amount} {each.State} {each.Kind}");

    [Fact]
    public void What_a_company_does_not_pay_is_lost_by_whom_it_owed_and_not_by_whom_it_was_to_pay()
    {
        _world.AppendAt(_closed.Plus(s_window));
        Assert.Equal(["1 br-aaa-br-ccc 6000 Overdue "], Payments);

        RuleEntry entry = Assert.IsType<RuleEntry>(Assert.Single(
            _world.AppendAt(_closed.Plus(2 * s_window)).Entries));

        Assert.Equal(
            [
                "1 br-aaa-br-ccc 6000 Returned ",
                "2 br-aaa-br-bbb 4000 Overdue Loss",
                "3 br-aaa-br-ccc 2000 Overdue Loss",
                "4 br-bbb-br-ccc 4000 Instructed Cover",
            ],
            Payments);
        Assert.Equal(
            _world.State.Periods[1].Payments,
            Assert.IsType<LossesReturned>(Assert.Single(entry.Effects)).Payments);
        Assert.Equal(
            2, _world.State.Of(Tables.LatePayments)[LedgerWorld.A]);
        Assert.Equal(-6_000, Settlement(LedgerWorld.A));
        Assert.Equal(0, Settlement(LedgerWorld.B));
        Assert.Equal(6_000, Settlement(LedgerWorld.C));
    }

    [Fact]
    public void A_payment_that_was_only_late_returns_to_nobody()
    {
        _world.AppendAt(_closed.Plus(s_window));
        Pay(1, LedgerWorld.A, LedgerWorld.C);

        Assert.Equal(["1 br-aaa-br-ccc 6000 Confirmed "], Payments);
        Assert.Equal(PeriodState.Final, _world.State.Periods[1].State);
        Assert.Null(_world.State.NextDeadline);
        Assert.Empty(_world.State.Of(Tables.GrossDebts));
    }

    [Fact]
    public void Who_pays_after_that_pays_each_its_share_and_has_credit_again()
    {
        Return();
        Assert.Equal(
            ReasonCode.PaymentInOtherState,
            _world.Submit(LedgerWorld.A, new ReportPayment(1, 1, s_reference))
                .Outcome.Reason?.Code);

        Pay(4, LedgerWorld.B, LedgerWorld.C);
        Pay(2, LedgerWorld.A, LedgerWorld.B);
        Assert.Equal(1, _world.State.Of(Tables.LatePayments)[LedgerWorld.A]);
        Pay(3, LedgerWorld.A, LedgerWorld.C);

        Assert.Empty(_world.State.Of(Tables.LatePayments));
        Assert.Empty(_world.State.Of(Tables.GrossDebts));
        Assert.Equal(PeriodState.Final, _world.State.Periods[1].State);
        Assert.All(LedgerWorld.Companies, each => Assert.Equal(0, Settlement(each)));
    }

    [Fact]
    public void A_cover_that_is_not_paid_returns_too_and_in_the_end_nothing_moves_any_more()
    {
        Return();
        _world.AppendAt(_closed.Plus(3 * s_window));
        Assert.Equal("4 br-bbb-br-ccc 4000 Overdue Cover", Payments.Last());

        // B owes nobody but C, before netting and after it.
        _world.AppendAt(_closed.Plus(4 * s_window));

        Assert.Equal("4 br-bbb-br-ccc 4000 Overdue Kept", Payments.Last());
        Assert.Null(_world.State.NextDeadline);
    }

    [Fact]
    public void Who_owed_the_debtor_as_much_as_it_was_owed_bears_nothing()
    {
        LedgerWorld world = LedgerWorld.WithStations(
            Rules.Default with { PaymentMs = (long)s_window.TotalMilliseconds });
        Accept(world, LedgerWorld.A, LedgerWorld.B, 0, 20_000);
        Accept(world, LedgerWorld.B, LedgerWorld.A, 1, 20_000);
        Accept(world, LedgerWorld.A, LedgerWorld.C, 2, 20_000);
        world.Submit(LedgerWorld.B, new ClosePeriod(1));
        Timestamp closed = world.State.Time;
        world.AppendAt(closed.Plus(s_window));
        world.AppendAt(closed.Plus(2 * s_window));

        Payment lost = Assert.Single(world.State.Periods[1].Payments);
        Assert.Equal(
            (LedgerWorld.A, LedgerWorld.C, PaymentKind.Kept), (lost.From, lost.To, lost.Kind));
    }

    [Fact]
    public void A_company_that_has_left_can_still_pay_for_a_loss()
    {
        Return();
        Assert.Equal(0, Settlement(LedgerWorld.B));
        Assert.True(Obligations.Has(_world.State, LedgerWorld.B));
        _world.Leave(LedgerWorld.B);
        Pay(4, LedgerWorld.B, LedgerWorld.C);
        Pay(2, LedgerWorld.A, LedgerWorld.B, denies: true);
        Assert.False(Obligations.Has(_world.State, LedgerWorld.B));
    }

    [Fact]
    public void What_nets_to_nothing_binds_nobody_in_edition_1()
    {
        LedgerWorld world = LedgerWorld.WithStations(Rules.Default with { Edition = null });
        Accept(world, LedgerWorld.A, LedgerWorld.B, 0, 20_000);
        world.Submit(LedgerWorld.C, new ClosePeriod(1));
        Accept(world, LedgerWorld.B, LedgerWorld.A, 1, 20_000);
        world.Submit(LedgerWorld.C, new ClosePeriod(2));
        Assert.Equal(2, world.State.Periods.Values.Sum(each => each.Payments.Length));
        Assert.False(Obligations.Has(world.State, LedgerWorld.A));
    }

    [Fact]
    public void A_loss_that_netting_left_where_it_belongs_stays_there()
    {
        LedgerWorld world = LedgerWorld.WithStations(
            Rules.Default with { PaymentMs = (long)s_window.TotalMilliseconds });
        Accept(world, LedgerWorld.A, LedgerWorld.B, 0, 5_000);
        Accept(world, LedgerWorld.A, LedgerWorld.C, 1, 10_000);
        world.Submit(LedgerWorld.B, new ClosePeriod(1));
        Timestamp closed = world.State.Time;
        world.AppendAt(closed.Plus(s_window));
        world.AppendAt(closed.Plus(2 * s_window));

        Assert.Equal(
            [PaymentKind.Kept, PaymentKind.Kept],
            world.State.Periods[1].Payments.Select(each => each.Kind));
    }

    [Fact]
    public void A_part_of_a_loss_that_is_contested_stays_one()
    {
        Return();
        _world.Submit(LedgerWorld.A, new ReportPayment(1, 2, s_reference));
        _world.Submit(LedgerWorld.B, new DenyPayment(1, 2, s_reference));
        _world.Submit(LedgerWorld.C, new VotePayment(1, 2, false));

        Assert.Contains("2 br-aaa-br-bbb 4000 Overdue Loss", Payments);
    }

    [Fact]
    public void A_snapshot_knows_who_owed_whom_when_the_sessions_have_left()
    {
        LedgerWorld world = LedgerWorld.WithStations(
            Rules.Default with { PaymentMs = 10L * 24 * 60 * 60 * 1_000 });
        Plug plug = Plug.Charged(world, LedgerWorld.A, LedgerWorld.Evse(LedgerWorld.B), 0);
        world.Submit(LedgerWorld.A, new AcknowledgeCdr(plug.Id));
        world.Submit(LedgerWorld.A, new AcceptCdr(plug.Id));
        world.Submit(LedgerWorld.A, new ClosePeriod(1));
        world.AppendAt(world.State.Time.Plus(TimeSpan.FromDays(9)));
        Assert.Empty(world.State.Cdrs);

        LedgerState loaded = Snapshots.AssertComesBack(world);

        Assert.Equal(
            [new GrossDebt(LedgerWorld.B, 4_000)],
            Assert.Single(loaded.Of(Tables.GrossDebts)).Value.Creditors);
    }

    [Theory]
    [InlineData(100, new long[] { 1, 1, 1 }, new long[] { 34, 33, 33 })]
    [InlineData(2, new long[] { 1, 2, 3 }, new long[] { 0, 1, 1 })]
    [InlineData(10, new long[] { 7, 3 }, new long[] { 7, 3 })]
    [InlineData(
        1_000_000_000_000_000,
        new long[] { 1_000_000_000_000_000, 1_000_000_000_000_000 },
        new long[] { 500_000_000_000_000, 500_000_000_000_000 })]
    public void Parts_are_whole_and_come_to_the_amount(long amount, long[] weights, long[] parts) =>
        Assert.Equal(parts, LossReturning.Split(amount, [.. weights]));

    private void Return()
    {
        _world.AppendAt(_closed.Plus(s_window));
        _world.AppendAt(_closed.Plus(2 * s_window));
    }

    private void Pay(int number, CompanyId from, CompanyId to, bool denies = false)
    {
        Assert.Equal(
            Outcome.Applied,
            _world.Submit(from, new ReportPayment(1, number, s_reference)).Outcome);
        if (denies)
        {
            Assert.Equal(
                Outcome.Applied,
                _world.Submit(to, new DenyPayment(1, number, s_reference)).Outcome);
        }

        Assert.Equal(
            Outcome.Applied,
            _world.Submit(to, new ConfirmPayment(1, number, s_reference)).Outcome);
    }

    private void Accept(CompanyId home, CompanyId owner, int slot, long energyWh) =>
        Accept(_world, home, owner, slot, energyWh);

    private static void Accept(
        LedgerWorld world, CompanyId home, CompanyId owner, int slot, long energyWh)
    {
        Plug plug = Plug.Charged(world, home, LedgerWorld.Evse(owner), slot, energyWh);
        world.Submit(home, new AcknowledgeCdr(plug.Id));
        world.Submit(home, new AcceptCdr(plug.Id));
    }

    private long Settlement(CompanyId company) => Books.BalanceOf(
        _world.State.Accounts, new AccountId(company, AccountKind.Settlement, Currency.Brl));
}
