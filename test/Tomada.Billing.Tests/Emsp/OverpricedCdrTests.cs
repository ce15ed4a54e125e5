using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Control.Duties;
using Tomada.Node.Judging;
using Tomada.Node.Roaming.Emsp.Cdrs;
using Tomada.Primitives;
using static Tomada.Billing.Tests.Emsp.EmspWorld;

namespace Tomada.Billing.Tests.Emsp;

/// <summary>The CPO replaces its price of 2.00 per kWh, and then bills 1 kWh.</summary>
public sealed class OverpricedCdrTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1_999, 200, null, CdrState.Accepted)]
    [InlineData(2_000, 200, null, CdrState.Acknowledged)]
    [InlineData(2_000, null, null, CdrState.Acknowledged)]
    [InlineData(5_000, 5_000, null, CdrState.Accepted)]
    [InlineData(2_000, 200, 2_000, CdrState.Accepted)]
    public async Task Ten_times_the_usual_price_needs_a_decision(
        int price, int? elsewhere, int? limit, CdrState expected)
    {
        await using EmspWorld world =
            new(new SessionsConfig(KwhPriceMax: limit is { } most ? [Brl(most)] : null));
        (SessionId id, _) = await BillAsync(world, price, elsewhere);

        Assert.Equal(expected, world.Ledger.State.Cdrs[id].State);
    }

    [Fact]
    public async Task If_no_person_decides_only_the_usual_price_is_owed()
    {
        await using EmspWorld world = new();
        (SessionId id, ClearingHandler clearing) = await BillAsync(world, 21_900, 200);
        TimeSpan time = TimeSpan.FromMilliseconds(world.Ledger.State.Rules.AcceptanceMs);
        world.Wall.Advance(time * 0.74);
        clearing.Work(Stop);
        Assert.Equal([id], ChargeDuties.FindUnaccepted(world.Ledger.State, Home, world.Now));

        world.Wall.Advance(time * 0.02);
        clearing.Work(Stop);

        OpenDispute open =
            Assert.Single(OpenDispute.List(world.Ledger.State, DisputeState.AwaitsOwner));
        Assert.Equal(Brl(200), open.Dispute.Admitted);
        Assert.Null(open.UpheldAt);
    }

    [Fact]
    public async Task A_CDR_that_staff_have_accepted_is_not_disputed()
    {
        await using EmspWorld world = new();
        (SessionId id, ClearingHandler clearing) = await BillAsync(world, 21_900, 200);
        Assert.Null(world.Ledger.Submit(new AcceptCdr(id)).Why);

        world.Wall.Advance(TimeSpan.FromMilliseconds(world.Ledger.State.Rules.AcceptanceMs));
        clearing.Work(Stop);

        Assert.Empty(world.Ledger.State.Of(Tables.Disputes));
    }

    [Theory]
    [InlineData(219, CdrState.Accepted)]
    [InlineData(21_899, CdrState.Acknowledged)]
    public async Task The_CPO_can_ask_for_a_fair_amount_instead(long most, CdrState expected)
    {
        await using EmspWorld world = new();
        (SessionId id, _) = await BillAsync(world, 21_900, 200, Brl(most));

        Assert.Equal(expected, world.Ledger.State.Cdrs[id].State);
    }

    [Fact]
    public async Task A_debtor_cannot_make_the_CPO_give_up_with_cheap_tariffs_of_its_own()
    {
        await using EmspWorld world = new();
        Array.ForEach(["a", "b", "c"], name => Publish(world, new(Home, name), 1));
        (SessionId id, _) = await BillAsync(world, 200, 200);

        world.Ledger.Submit(new DisputeCdr(id, DisputeReason.WrongPrice, Digest.Zero, Brl(1)));

        Assert.NotNull(
            Assert.Single(OpenDispute.List(world.Ledger.State, DisputeState.AwaitsOwner)).UpheldAt);
    }

    [Fact]
    public async Task A_CPO_cannot_hide_a_mistake_by_making_it_in_all_its_tariffs()
    {
        await using EmspWorld world = new();
        Publish(world, new(Home, "dc"), 219);

        (SessionId id, _) = await BillAsync(world, 21_900, 21_900);

        Assert.Equal(CdrState.Acknowledged, world.Ledger.State.Cdrs[id].State);
    }

    private static void Publish(EmspWorld world, TariffId id, long centavos) =>
        Assert.Null(world.Ledger.Submit(
            id.Company,
            new PutOcpiTariff(
                id,
                new(Currency.Brl, TaxIncluded.NotApplicable,
                    [new([new(PriceDimension.Energy, centavos * 10_000, null, 1)])], null, null,
                    LocalClock.Version))).Why);

    private static async Task<(SessionId, ClearingHandler)> BillAsync(
        EmspWorld world, int centavos, int? elsewhere, Money? most = null)
    {
        if (elsewhere is { } other)
        {
            Publish(world, new(Owner, "other"), other);
        }

        await world.SettleAsync();
        world.Wall.Advance(TimeSpan.FromHours(1));
        Publish(world, new(Owner, "day"), centavos);
        await world.SettleAsync();
        world.Wall.Advance(TimeSpan.FromHours(1));
        SignedVoucher voucher = await world.VoucherAsync();
        world.Wall.Advance(TimeSpan.FromMinutes(10));
        return (world.Report(voucher, voucher.Voucher.IssuedAt, 1_000, most: most), Clear(world));
    }

    private static ClearingHandler Clear(EmspWorld world)
    {
        ClearingHandler clearing = new(world.Ledger.Desk, NullLogger.Instance, world.Service);
        clearing.Start(world.Ledger.State);
        clearing.Work(Stop);
        clearing.Work(Stop);
        return clearing;
    }
}
