using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Finance.Tests.Postgres;
using Tomada.Node.Storage;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Node.Finance.Tests.Agreements;

/// <summary>The rebates that the CPO B gives to the eMSP A.</summary>
public sealed class RebateAccountsTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_negative_rebate_after_a_write_off_is_reported_until_it_is_marked_as_paid(
        bool isRetired)
    {
        LedgerWorld world = WriteOffPeriod1(daysAgo: isRetired ? 100 : 1);
        Assert.Equal(isRetired, !world.State.Periods.ContainsKey(1));
        await using Company payer = new(world, A, B);

        List<OwnRebate> rebates = payer.Accounts.List();
        Assert.Equal([RebateState.Lapsed, RebateState.Unclear], rebates.Select(x => x.State));
        HealthFinding notice = Assert.Single(payer.Accounts.Check());
        Assert.Equal(
            (HealthCodes.RebateOpen, $"{rebates[1].Reference}"), (notice.Code, notice.Subject));
        Assert.Contains("may take back a rebate that was never paid", notice.Message);
        payer.Pay(Brl(20));
        Assert.Empty(payer.Accounts.Check());
        Assert.Equal((Brl(20), null, Brl(20)), payer.Amounts);
    }

    [Fact]
    public async Task The_payer_of_an_unclear_rebate_records_one_amount_up_to_the_computed_one()
    {
        await using Company payer = new(WriteOffPeriod1(daysAgo: 1), A, B);

        Assert.All(
            new Money?[] { null, Brl(-1), Brl(21), new Money(5, Currency.Eur) },
            wrong => Assert.Throws<ControlProblemException>(() => payer.Pay(wrong)));
        Assert.Equal(RebateState.Unclear, payer.Negative.State);

        payer.Pay(Brl(5));
        payer.Pay(Brl(5));
        Assert.Throws<ControlProblemException>(() => payer.Pay(Brl(6)));
        Assert.Equal((Brl(5), null, Brl(5)), payer.Amounts);

        payer.HearPaid(agreed: 4);
        Assert.Equal((Brl(5), Brl(4), Brl(5)), payer.Amounts);
    }

    [Fact]
    public async Task A_lower_amount_that_the_payer_reports_counts_only_once_the_payee_enters_it()
    {
        await using Company payee = new(WriteOffPeriod1(daysAgo: 1), B, A);

        payee.HearPaid(agreed: 5);
        Assert.Equal((null, Brl(5), Brl(20)), payee.Amounts);
        Assert.Throws<ControlProblemException>(() => payee.Pay(null));

        payee.Pay(Brl(7));
        Assert.Equal(RebateState.Paid, payee.Negative.State);
        Assert.Equal((Brl(7), Brl(5), Brl(7)), payee.Amounts);
    }

    [Fact]
    public async Task A_positive_rebate_cannot_be_settled_with_less()
    {
        await using Company emsp = new(WriteOffPeriod1(daysAgo: 1), A, B);
        string reference = $"{emsp.Accounts.List()[0].Reference}";

        emsp.HearPaid(agreed: 5, period: 1);

        Assert.Equal(Brl(150), emsp.Accounts.Require(reference).ToAnswer().PartnersPaid);
        Assert.Throws<ControlProblemException>(() => emsp.Accounts.MarkPaid(reference, Brl(5)));
    }

    private static Money Brl(long amount) => AdHocBilling.Brl(amount);

    /// <summary>Writes off what A owes B for period 1, and later closes an empty period.</summary>
    private static LedgerWorld WriteOffPeriod1(int daysAgo)
    {
        AdHocBilling billing = new(WithStations());
        billing.Bill(A, B);
        billing.Close(pays: false);
        billing.Apply(B, new VoteWriteOff(1, 1, Approves: true));
        billing.Apply(C, new VoteWriteOff(1, 1, Approves: true));
        billing.Pass(TimeSpan.FromDays(daysAgo));
        billing.Close();
        billing.World.Append();
        return billing.World;
    }

    /// <summary>A company with a rebate of 150 in period 1, and of -20 in period 2.</summary>
    private sealed class Company : IAsyncDisposable
    {
        private readonly TempDirectory _folder = new();
        private readonly CompanyId _self;
        private readonly CompanyId _partner;
        private readonly StoredChain _chain;
        private readonly NodeStore _database;
        private readonly AgreementStore _store;

        public Company(LedgerWorld world, CompanyId self, CompanyId partner)
        {
            (_self, _partner) = (self, partner);
            _chain = new(world.Blocks);
            _database = NodeStore.Open(_folder.Path, AgreementStore.Extension);
            LedgerClient ledger = new(
                self, SignAsSelf, Channel.CreateBounded<OwnInput>(1).Writer,
                new FakeTimeProvider(world.State.Time.ToDateTimeOffset()), world.State,
                lastNumber: 0);
            HistoryReader histories = new(ledger, _chain.Store);
            _store = new(_database, ledger, SignAsSelf);
            Accounts = new(
                _store, new RebateCalculator(_store, ledger, histories, null!), ledger, histories);
            Agree(period: 1, amount: 150);
            Agree(period: 2, amount: -20);
        }

        public RebateAccounts Accounts { get; }

        public OwnRebate Negative => Accounts.List()[1];

        /// <summary>What each company has recorded, and what bank matching expects.</summary>
        public (Money? Own, Money? Partners, Money AtBank) Amounts => (
            Negative.ToAnswer().Paid, Negative.ToAnswer().PartnersPaid,
            Negative.ToPayment().Amount);

        public void Pay(Money? amount) => Accounts.MarkPaid($"{Negative.Reference}", amount);

        public void HearPaid(long agreed, int period = 2) =>
            Hear(step => step with { Paid = new(B, period, Currency.Brl, agreed) });

        public async ValueTask DisposeAsync()
        {
            _database.Dispose();
            _folder.Dispose();
            await _chain.DisposeAsync();
        }

        private void Agree(int period, long amount)
        {
            RebateSum sum = new(null, false, 1, Brl(amount), Brl(0));
            Rebate result = new(B, A, period, [], [sum], Digest.Zero);
            _store.Sign(_partner, (_, step) => step with { Computes = result });
            Hear(step => step with { Computes = result });
        }

        /// <summary>Stores a step of the partner. No signature is checked.</summary>
        private void Hear(Func<AgreementStep, AgreementStep> fill) => _store.Sign(
            _partner, (_, step) => fill(step with { Signer = _partner, Partner = _self }));

        private byte[] SignAsSelf(ReadOnlySpan<byte> message) => Sign(KeyOf(_self), message);
    }
}
