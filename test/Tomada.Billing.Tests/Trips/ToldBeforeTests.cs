using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>A car's commands say what giving up a stop costs, and wait for a yes.</summary>
public sealed class ToldBeforeTests
{
    private static readonly EvseId s_evse = EvseId.Parse("br-bbb/dc-1");

    // 3.00 for a plug that was kept, however long: the same whenever the driver asks.
    private static readonly OcpiTariff s_tariff = new(
        Currency.Brl,
        TaxIncluded.NotApplicable,
        [
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Flat, 3_000_000, null, 1)],
                new PriceRestrictions { Reservation = ReservationKind.Reservation }),
            new OcpiElement([new OcpiPrice(PriceDimension.Energy, 2_000_000, null, 1)]),
        ],
        null,
        null,
        LocalClock.Version);

    private readonly RecordedOutput _output = new();
    private int _questions;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false, "Canceling costs up to", "Nothing was canceled.")]
    [InlineData(true, "Canceling the replaced stops costs up to", "Nothing was replaced.")]
    public async Task A_late_change_names_its_fee_and_happens_only_after_a_yes(
        bool isInstead, string told, string declined)
    {
        await using TripWorld world = await TripWorld.StartAsync(other: s_evse.Company);
        ReservedLegBody leg = await ReserveAsync(world);
        world.Ledger.Pass(leg.Window.From.Since(world.Ledger.Now()));

        CarResult no = await RunAsync(world, isInstead, "no");

        Assert.Equal($"{told} {new Money(300, Currency.Brl)}.", Assert.Single(_output.Shown));
        Assert.Equal((false, declined), (no.Ok, no.Why));
        Leg kept = Assert.Single(Assert.Single(world.Ledger.State.Trips.Values).Legs);
        Assert.Equal((LegState.Confirmed, null), (kept.State, kept.GivenUpAt));

        CarResult yes = await RunAsync(world, isInstead, "yes");

        Assert.True(yes.Ok, yes.Why);
        Assert.Equal(2, _questions);
        Assert.NotNull(world.Ledger.State.Trips[leg.Leg.Trip].Legs[0].GivenUpAt);
    }

    [Theory]
    [InlineData(false, LegState.Canceled)]
    [InlineData(true, LegState.Replaced)]
    public async Task A_change_in_time_is_free_and_asks_nothing(bool isInstead, LegState end)
    {
        await using TripWorld world = await TripWorld.StartAsync(other: s_evse.Company);
        ReservedLegBody leg = await ReserveAsync(world);

        CarResult result = await RunAsync(world, isInstead, "no");

        Assert.True(result.Ok, result.Why);
        Assert.Equal(0, _questions);
        Assert.Equal(end, world.Ledger.State.Trips[leg.Leg.Trip].Legs[0].State);
    }

    /// <summary>At another company: the driver's own asks no fee by the ledger.</summary>
    private static async Task<ReservedLegBody> ReserveAsync(TripWorld world)
    {
        LocalLedger ledger = world.Ledger;
        ledger.Offer(s_evse, new(Digest.Of([7])), ledger.Now().Plus(TimeSpan.FromDays(10)));
        ledger.Submit(s_evse.Company, new PutOcpiTariff(new(s_evse.Company, "day"), s_tariff));
        TimeWindow window = world.Slot(80);
        Task<Reply> asked = world.Car.ReserveAsync(
            new ReserveRequest(
                [new LegBody(s_evse, window with { Until = world.Slot(126).Until }, 1_000)],
                DecideWithinMs: 3_600_000),
            Stop);
        Trip held = await ledger.WaitForAsync(state => state.Trips.Values.FirstOrDefault());
        ledger.Submit(s_evse.Company, new AnswerLeg(new(held.Id, 1), null));
        Reply reply = await asked;
        Assert.True(reply.TryRead(out ReserveReply? reserved, out _) && reply.Ok, reply.Why);
        return reserved.Legs!.Value[0];
    }

    private Task<CarResult> RunAsync(TripWorld world, bool isInstead, string answer)
    {
        // These commands read nothing of the car's file.
        CarShell shell = new(null!, world.Car, _output, isScript: false);
        CarGrammar grammar = new(() => shell, (_, _) =>
        {
            _questions++;
            return Task.FromResult<string?>(answer);
        });
        TimeWindow later = world.Slot(280);
        return grammar.RunAsync(
            isInstead
                ? ["reserve", "--instead", "--within", "3600", "--leg",
                    $"{TripWorld.Evse},{later.From},{later.Until},{TripWorld.EnergyWh}"]
                : ["cancel"],
            Stop);
    }
}
