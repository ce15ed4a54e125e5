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

/// <summary>The rebates that the CPO B gives to the eMSP A, on the node of A.</summary>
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
        await using StoredChain chain = new(world.Blocks);
        using TempDirectory folder = new();
        using NodeStore database = NodeStore.Open(folder.Path, AgreementStore.Extension);
        LedgerClient ledger = new(
            A, SignAsA, Channel.CreateBounded<OwnInput>(1).Writer,
            new FakeTimeProvider(world.State.Time.ToDateTimeOffset()), world.State, lastNumber: 0);
        HistoryReader histories = new(ledger, chain.Store);
        AgreementStore store = new(database, ledger, SignAsA);
        RebateAccounts accounts = new(
            store, new RebateCalculator(store, ledger, histories, null!), ledger, histories);

        Agree(store, period: 1, amount: 150);
        Agree(store, period: 2, amount: -20);

        List<OwnRebate> rebates = accounts.List();
        Assert.Equal([RebateState.Lapsed, RebateState.Unclear], rebates.Select(x => x.State));
        HealthFinding notice = Assert.Single(accounts.Check());
        Assert.Equal(
            (HealthCodes.RebateOpen, $"{rebates[1].Reference}"), (notice.Code, notice.Subject));
        Assert.Contains("may take back a rebate that was never paid", notice.Message);
        accounts.MarkPaid(notice.Subject);
        Assert.Empty(accounts.Check());
    }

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

    /// <summary>Stores the same result for both companies. No signature is checked.</summary>
    private static void Agree(AgreementStore store, int period, long amount)
    {
        RebateSum sum = new(null, false, 1, AdHocBilling.Brl(amount), AdHocBilling.Brl(0));
        Rebate result = new(B, A, period, [], [sum], Digest.Zero);
        store.Sign(B, (_, step) => step with { Computes = result });
        store.Sign(B, (_, step) => step with { Signer = B, Partner = A, Computes = result });
    }

    private static byte[] SignAsA(ReadOnlySpan<byte> message) => Sign(KeyOf(A), message);
}
