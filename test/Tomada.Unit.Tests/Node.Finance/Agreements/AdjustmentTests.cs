using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Common;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Node.Finance.Tests.Agreements;

/// <summary>The rebates and credits that the CPO B gives to the eMSP A, and their holds.</summary>
public sealed class AdjustmentTests
{
    private readonly AdHocBilling _billing = new(WithStations());

    [Theory]
    [InlineData(1, null)]
    [InlineData(2, 0)]
    public async Task Ledger_credits_and_racing_or_repeated_requests_never_refund_a_part_twice(
        int seed, int? archiveThreshold)
    {
        Random random = new(seed);
        AdHocBilling billing =
            new(WithStations(Rules.Default with { ArchiveThreshold = archiveThreshold }));
        Dictionary<SessionId, int> standing =
            Enumerable.Range(0, 8).ToDictionary(_ => billing.Bill(A, B).Session, _ => 1_190);
        for (int period = 1; period <= 2; period++)
        {
            foreach (SessionId id in standing.Keys.Where(_ => random.Next(2) == 0).ToArray())
            {
                standing[id] -= random.Next(1, 500);
                billing.Apply(B, new CreditCdr(id, Brl(standing[id])));
            }

            billing.Close();
        }

        await using (TestCompany early = new(billing.World, B))
        {
            Assert.All(standing.Keys, id => Assert.Contains(
                "still on the ledger",
                Assert.Throws<ControlProblemException>(() => early.Lower(id, 0)).Message));
        }

        billing.Pass(TimeSpan.FromDays(100));
        billing.World.Append();
        await using TestCompany cpo = new(billing.World, B);
        await using TestCompany emsp = new(billing.World, A);
        foreach ((SessionId id, int level) in standing)
        {
            int[] asked = [.. Enumerable.Range(0, 4).Select(_ => random.Next(1_300)), level];
            Parallel.ForEach([.. asked, -1, .. asked], owed => Assert.True(
                Record.Exception(() => cpo.Lower(id, owed)) is null or ControlProblemException));

            Assert.Equal(level - asked.Min(), Refunded(id));
            Assert.Equal(cpo.Lower(id, 0).Id, cpo.Lower(id, 0).Id);
            Assert.Equal(level, Refunded(id));
            Assert.Throws<ControlProblemException>(() => emsp.Lower(id, 0));
        }

        cpo.Store.Of(A).Steps.ForEach(
            each => emsp.Receive(_ => SignedStep.Codec.Decode(each.Bytes).Step));
        Assert.Equal(
            cpo.Accounts.List().Select(x => x.ToAnswer()),
            emsp.Accounts.List().Select(x => x.ToAnswer()));

        long Refunded(ChargeId id) =>
            cpo.Store.Credits.Where(x => x.Terms.Charge == id).Sum(x => x.Terms.Total.Amount);
    }

    [Fact]
    public async Task A_former_member_lowers_a_charge_once_nothing_on_the_ledger_can_do_so_too()
    {
        AdHocBilling billing =
            new(WithStations(Rules.Default with { ReportMs = Rules.ReportMostMs }));
        (SessionId id, SessionId other) = (billing.Bill(A, B).Session, billing.Bill(A, B).Session);
        billing.Close();
        billing.World.Leave(B);
        await using (TestCompany early = new(billing.World, B))
        {
            Assert.Contains(
                "can dispute",
                Assert.Throws<ControlProblemException>(() => early.Lower(id, 190)).Message);
        }

        billing.Pass(TimeSpan.FromDays(8));
        billing.World.Append();
        await using TestCompany cpo = new(billing.World, B);

        Assert.Contains(id, billing.World.State.Cdrs.Keys);
        Assert.Equal(Brl(1_000), cpo.Lower(id, 190).Terms.Total);
        Assert.False(cpo.MaySubmit(new CreditCdr(id)));
        Assert.False(cpo.MaySubmit(new RevokeCharge(id)));
        Assert.True(cpo.MaySubmit(new CreditCdr(other)));
    }

    [Fact]
    public async Task A_payment_to_a_late_company_is_held_with_a_warning_until_it_is_released()
    {
        SessionId id = _billing.Bill(A, B).Session;
        _billing.Close(pays: false);
        _billing.Apply(B, new CreditCdr(id));
        _billing.Pass(TimeSpan.FromDays(4));
        _billing.Close(pays: false);
        await using TestCompany cpo = new(_billing.World, B);
        Timestamp due = _billing.World.State.Periods[2].Until!.Value.Plus(TimeSpan.FromDays(3));

        Assert.Equal("PAYEE_LATE", await cpo.FindHoldAsync());
        Assert.Equal(
            new Duty("releasePayment", "finance/pay", A, Brl(1_190), due),
            Assert.Single(await cpo.ListDutiesAsync()));

        await cpo.DecideAsync("RELEASE");
        Assert.Null(await cpo.FindHoldAsync());
        Assert.Empty(await cpo.ListDutiesAsync());
        await cpo.DecideAsync("UNDO");
        Assert.Equal("PAYEE_LATE", await cpo.FindHoldAsync());
    }

    [Fact]
    public async Task A_release_does_not_cover_a_payee_that_becomes_late_afterwards()
    {
        _billing.Bill(A, B);
        _billing.Close(pays: false);
        await using TestCompany cpo = new(_billing.World, B);
        cpo.Agree(1, 150);

        Assert.Equal("NOT_RECEIVED", await cpo.FindHoldAsync());
        Assert.Empty(await cpo.ListDutiesAsync());
        await cpo.DecideAsync("RELEASE");
        Assert.Equal("payAdjustment", Assert.Single(await cpo.ListDutiesAsync()).Action);
        cpo.Clock.Advance(TimeSpan.FromDays(4));
        Assert.Equal("reviewAdjustment", Assert.Single(await cpo.ListDutiesAsync()).Action);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(100)]
    public async Task After_a_write_off_neither_a_rebate_nor_its_reversal_is_paid(int daysAgo)
    {
        WriteOffPeriod1(daysAgo);
        await using TestCompany cpo = new(_billing.World, B);
        await using TestCompany emsp = new(_billing.World, A);
        string rebate = cpo.Agree(1, 150);
        emsp.Agree(1, 150);
        emsp.Agree(2, -20);

        Assert.Equal("PAYEE_LATE", await cpo.FindHoldAsync());
        Assert.Equal("NOT_RECEIVED", await emsp.FindHoldAsync());
        Assert.Equal("reviewAdjustment", Assert.Single(await cpo.ListDutiesAsync()).Action);
        cpo.Accounts.MarkPaid(rebate, Brl(0));
        Assert.Empty(await cpo.ListDutiesAsync());
    }

    [Theory]
    [InlineData(false, "BRL", "PAYEE_LATE")]
    [InlineData(false, "EUR", null)]
    [InlineData(true, "BRL", "PAYEE_LATE")]
    [InlineData(true, "EUR", null)]
    public async Task A_late_or_written_off_payment_holds_a_rebate_only_in_its_currency(
        bool isWrittenOff, string currency, string? hold)
    {
        if (isWrittenOff)
        {
            WriteOffPeriod1(daysAgo: 1);
        }
        else
        {
            _billing.Bill(A, B);
            _billing.Close(pays: false);
            _billing.Pass(TimeSpan.FromDays(4));
        }

        await using TestCompany cpo = new(_billing.World, B);
        cpo.Agree(1, 150, currency: currency);

        Assert.Equal(hold, await cpo.FindHoldAsync());
    }

    [Fact]
    public async Task A_payer_records_one_amount_up_to_the_computed_one()
    {
        await using TestCompany payer = new(_billing.World, A);
        string reference = payer.Agree(2, -20);

        Assert.All(
            new[] { Brl(-1), Brl(21), new Money(5, Currency.Eur) },
            wrong => Assert.Throws<ControlProblemException>(() => Pay(wrong)));
        Pay(Brl(5));
        Pay(Brl(5));
        Assert.Throws<ControlProblemException>(() => Pay(Brl(6)));
        payer.Receive(step => step with { Paid = new(B, 2, Currency.Brl, 4) });
        Assert.Equal((Brl(5), Brl(4), Brl(5)), AmountsOf(payer));

        void Pay(Money amount) => payer.Accounts.MarkPaid(reference, amount);
    }

    [Theory]
    [InlineData(20)]
    [InlineData(-20)]
    public async Task A_lower_amount_that_the_payer_reports_counts_only_once_the_payee_enters_it(
        long total)
    {
        await using TestCompany payee = new(_billing.World, total > 0 ? A : B);
        string reference = payee.Agree(2, total);

        payee.Receive(step => step with { Paid = new(B, 2, Currency.Brl, 5) });
        Assert.Equal((null, Brl(5), Brl(20)), AmountsOf(payee));
        Assert.Equal("confirmAdjustment", Assert.Single(await payee.ListDutiesAsync()).Action);
        Assert.Throws<ControlProblemException>(() => payee.Accounts.MarkPaid(reference, null));

        payee.Accounts.MarkPaid(reference, Brl(7));
        Assert.Equal(AdjustmentState.Paid, payee.Accounts.Require(reference).Debt.State);
        Assert.Equal((Brl(7), Brl(5), Brl(7)), AmountsOf(payee));
    }

    [Fact]
    public async Task Differing_results_are_reported_until_the_payee_accepts_an_amount()
    {
        await using TestCompany emsp = new(_billing.World, A);
        string reference = emsp.Agree(1, 150, partners: 140);

        Assert.Equal("compareRebate", Assert.Single(await emsp.ListDutiesAsync()).Action);
        Assert.Throws<ControlProblemException>(() => emsp.Accounts.MarkPaid(reference, null));
        emsp.Accounts.MarkPaid(reference, Brl(140));
        Assert.Empty(await emsp.ListDutiesAsync());
    }

    private static Money Brl(long amount) => AdHocBilling.Brl(amount);

    /// <summary>Returns what each company has recorded, and what bank matching expects.</summary>
    private static (Money? Own, Money? Partners, Money AtBank) AmountsOf(TestCompany company)
    {
        OwnAdjustment only = company.Accounts.List().Single();
        return (only.ToAnswer().Paid, only.ToAnswer().PartnersPaid, only.ToPayment().Amount);
    }

    /// <summary>Writes off what A owes B for period 1, and later closes an empty period.</summary>
    private void WriteOffPeriod1(int daysAgo)
    {
        _billing.Bill(A, B);
        _billing.Close(pays: false);
        _billing.Apply(B, new VoteWriteOff(1, 1, Approves: true));
        _billing.Apply(C, new VoteWriteOff(1, 1, Approves: true));
        _billing.Pass(TimeSpan.FromDays(daysAgo));
        _billing.Close();
        _billing.World.Append();
    }
}
