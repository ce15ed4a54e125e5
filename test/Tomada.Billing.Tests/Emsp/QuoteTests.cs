using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Handlers.Drivers;
using Tomada.Node.Roaming;
using Tomada.Primitives;
using static Tomada.Billing.Tests.Emsp.EmspWorld;

namespace Tomada.Billing.Tests.Emsp;

/// <summary>A session that starts with a quote never costs more than the quote's maximum.</summary>
public class QuoteTests
{
    [Theory]
    [InlineData(20_000, 4_000, 4_400)]
    [InlineData(1_000, 200, 1_000)]
    public async Task The_maximum_covers_the_energy_until_the_next_reading(
        long energyWh, long estimate, long maximum)
    {
        await using EmspWorld world = new();

        QuoteReply reply = Ask(world, energyWh);

        Assert.Equal(
            (Brl(estimate), Brl(maximum), energyWh * 60),
            (reply.Estimate, reply.Quote.Maximum, reply.DurationMs));
    }

    [Fact]
    public async Task Charging_stops_at_the_chosen_energy_and_the_CDR_at_the_maximum()
    {
        await using EmspWorld world = new();
        SignedVoucher first = await StartAsync(world, Ask(world, 20_000).Quote);
        await world.RestartAsync();

        world.Ledger.Pass(TimeSpan.FromMinutes(19));
        Assert.Null((await world.ProgressAsync(first, 19_000)).Stop);
        world.Ledger.Pass(TimeSpan.FromMinutes(1));
        Assert.Contains(
            "the energy that the driver chose", (await world.ProgressAsync(first, 20_000)).Stop);
        world.Ledger.Pass(TimeSpan.FromMinutes(10));
        ProgressResult last = await world.ProgressAsync(first, 30_000, isEnded: true);
        SessionId billed = world.Report(last.Voucher!, first.Voucher.IssuedAt, 30_000);

        Assert.Equal(Brl(4_400), world.Ledger.State.Cdrs[billed].Total);
        Assert.Equal(Brl(4_400), world.Service.SessionsOf("ana", 1)[0].Describe()!.Cost);
    }

    [Fact]
    public async Task A_flat_fee_that_equals_the_maximum_does_not_stop_the_session()
    {
        await using EmspWorld world = new();
        Tariff flat = new(
            Currency.Brl,
            [new TariffElement([new PriceComponent(TariffDimension.Flat, 15_000_000, 1)])]);
        world.Ledger.Submit(Owner, new PutTariff(new TariffId(Owner, "day"), flat));
        Quote quote = Ask(world, 20_000).Quote;
        SignedVoucher first = await StartAsync(world, quote);

        world.Ledger.Pass(TimeSpan.FromMinutes(1));

        Assert.Equal(Brl(1_500), quote.Maximum);
        Assert.Null((await world.ProgressAsync(first, 1_000, cost: 1_500)).Stop);
    }

    [Theory]
    [InlineData(350_000)]
    [InlineData(22_000)]
    public async Task A_small_quote_covers_the_first_reading_of_a_strong_EVSE(int powerW)
    {
        await using EmspWorld world = new();
        PutEvse evse = world.Ledger.State.Evses[EmspWorld.Evse].Published;
        Connector first = evse.Connectors[0] with { MaxPowerW = powerW };
        evse = evse with { Connectors = [first, first with { Number = 2, MaxPowerW = 350_000 }] };
        Assert.Null(world.Ledger.Submit(Owner, evse).Why);

        Voucher voucher = (await StartAsync(world, Ask(world, 5_000).Quote)).Voucher;

        TariffContent tariff = TariffContent.Find(world.Ledger.State, voucher.Tariffs[0])!;
        Money least = CapPolicy.Least(tariff, voucher.TimeZone, 350_000, world.Now);
        Assert.InRange(voucher.Cap.Amount, least.Amount, long.MaxValue);
    }

    private static QuoteReply Ask(EmspWorld world, long energyWh) => Quotes.Make(
        world.Ledger.State, world.Now, Home, new(EmspWorld.Evse, 1, energyWh), due: null);

    private static async Task<SignedVoucher> StartAsync(EmspWorld world, Quote quote)
    {
        await world.Service.StartAsync(
            new("ana", "request", EmspWorld.Evse, 1, null, false, quote),
            TestContext.Current.CancellationToken);
        return Assert.Single(world.Starts).Voucher!;
    }
}
