using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>Prices before a reservation, and trips for a client that has lost them.</summary>
public class TripQueryTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_leg_is_reserved_on_the_previewed_terms_or_not_at_all()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        LegBody leg = new(TripWorld.Evse, world.Slot(40), 5_000);
        LegTermsBody old = await PreviewAsync(world, leg);
        Assert.Equal((1_000L, 0L), (old.PriceCap.Amount, old.NoShowFee.Amount));
        Assert.Equal(
            leg.Window.From.UnixMs - world.Ledger.State.Rules.LeadMs, old.FreeUntil.UnixMs);
        Timestamp late = Timestamp.Parse("9999-12-31T23:00:00Z");
        PreviewRequest far = new(
            [leg with { Window = new(late, late.Plus(TimeSpan.FromMinutes(5))) }]);
        Assert.Equal(
            "WINDOW_TOO_FAR", (await world.Car.QueryAsync(RequestOp.Preview, far, Stop)).Reason);

        world.Ledger.Submit(new PutTariff(
            new TariffId(TripWorld.Evse.Company, "day"),
            new Tariff(
                Currency.Brl,
                [new TariffElement([new PriceComponent(TariffDimension.Energy, 3_000_000, 1)])])));
        Reply rejected = await world.Car.ReserveAsync(
            new ReserveRequest([leg with { Tariff = old.Tariff }]), Stop);
        Assert.Equal((ReplyCode.Conflict, "PRICE_CHANGED"), (rejected.Code, rejected.Reason));
        Assert.Empty(world.Ledger.State.Trips);

        LegTermsBody current = await PreviewAsync(world, leg);
        ReserveRequest request = new([leg with { Tariff = current.Tariff }]);
        ReserveReply made = Read<ReserveReply>(await world.Car.ReserveAsync(request, Stop));
        Assert.Equal(1_500, current.PriceCap.Amount);
        Assert.Equal(current.PriceCap, made.Legs!.Value[0].PriceCap);
        Assert.Equal("WINDOW_TAKEN", (await world.Car.ReserveAsync(request, Stop)).Reason);
    }

    [Fact]
    public async Task A_preview_estimates_what_the_window_allows_and_skips_taken_time()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        await world.ConfirmedAsync(40);
        await world.ConfirmedAsync(41);
        LegTermsBody free = await PreviewAsync(world, new(TripWorld.Evse, world.Slot(39), 5_000));
        Assert.Equal((1_000L, null), (free.Estimate?.Amount, free.TakenUntil));

        // Half an hour gives less than 500 kWh.
        LegTermsBody taken =
            await PreviewAsync(world, new(TripWorld.Evse, world.Slot(40), 500_000));
        int powerW = world.Ledger.State.Evses[TripWorld.Evse].Published.Connectors[0].MaxPowerW;
        Assert.Equal(powerW / 2 / 5, taken.Estimate?.Amount);
        Assert.Equal(world.Slot(42).From, taken.TakenUntil);
    }

    [Fact]
    public async Task A_trip_is_returned_with_its_code_and_itinerary_until_it_is_canceled()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReserveReply made = Read<ReserveReply>(await world.Car.ReserveAsync(
            new ReserveRequest(
                [new LegBody(TripWorld.Evse, world.Slot(40), 5_000)],
                Itinerary: JsonElement.Parse("""{"to":"Maceió\nuntil full"}""")),
            Stop));
        TripId id = made.Trip!.Value;

        TripReply trip = Read<TripReply>(await TripAsync(world, id));
        TripLegBody leg = Assert.Single(trip.Legs);
        Assert.Equal("Maceió\nuntil full", trip.Itinerary!.Value.GetProperty("to").GetString());
        Assert.Equal(made.Legs!.Value[0].PlugCode!, leg.PlugCode);
        Assert.Null(leg.Alternatives);

        MoreBody more = leg.Costs!.MoreEnergy!.Value[0];
        ExtendReply extended = Read<ExtendReply>(
            await world.Car.ExtendAsync(leg.Leg, more.Until, more.EnergyWh, Stop));
        Assert.Equal((leg.Window, 15_000L), (extended.Window, extended.EnergyWh));
        Assert.Equal(leg.PriceCap + more.AtMost, extended.PriceCap);

        Assert.True((await world.Car.CancelAsync(id, null, Stop)).Ok);
        leg = Assert.Single(Read<TripReply>(await TripAsync(world, id)).Legs);
        Assert.Equal(("CANCELED", null), (leg.State, leg.PlugCode));
    }

    [Fact]
    public async Task A_trip_that_another_client_reserved_is_not_returned()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        (LegId leg, _) = world.Ledger.Reserve(TripWorld.Evse.Company, TripWorld.Evse, new byte[32]);

        Assert.Equal(ReplyCode.NotFound, (await TripAsync(world, leg.Trip)).Code);
        Assert.Equal(ReplyCode.NotFound, (await LateAsync(world, leg, world.Slot(9).From)).Code);

        CheckRequest check = new(
            new("here", "there", 900, JsonElement.Parse("\"mg4-64\"")),
            [new(TripWorld.Evse, world.Slot(2), 5_000, 800, Leg: leg)]);
        Reply checkedOther = await world.Car.QueryAsync(RequestOp.Check, check, Stop);
        Assert.Equal(ReplyCode.NotFound, checkedOther.Code);
    }

    [Fact]
    public async Task A_late_driver_keeps_a_single_stop_on_the_terms_that_were_shown()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        LegId leg = (await world.ConfirmedAsync(40)).Legs!.Value[0].Leg;
        TimeWindow old = world.Slot(40);
        TimeSpan delay = TimeSpan.FromMinutes(15);

        ExtendReply shown =
            Read<LateReply>(await LateAsync(world, leg, old.From.Plus(delay))).Extension!;
        Reply made = await world.Car.ExtendAsync(leg, shown.Window.Until, shown.EnergyWh, Stop);

        Assert.Equal((old.Until.Plus(delay), shown), (shown.Window.Until, Read<ExtendReply>(made)));
        Assert.Equal(ReplyCode.Invalid, (await LateAsync(world, leg, old.From)).Code);
        Assert.Equal(
            ReplyCode.Conflict, (await LateAsync(world, leg with { Number = 2 }, old.Until)).Code);
    }

    [Theory]
    [InlineData("[]", "expected an object")]
    [InlineData("""{"a":[[[[[[[[1]]]]]]]]}""", "at most 8 levels")]
    [InlineData("""{"a":"\ud800"}""", "valid text")]
    [InlineData("""{"a":"LONG"}""", "18008 bytes; expected at most 16384")]
    public void An_itinerary_that_a_reply_could_not_hold_is_invalid(string json, string why) =>
        Assert.Contains(
            why,
            ReserveRequest.Rules.WhyNot(new ReserveRequest(
                [new LegBody(TripWorld.Evse, default, 5_000)],
                Itinerary: JsonElement.Parse(
                    json.Replace("LONG", new string('é', 3_000), StringComparison.Ordinal)))),
            StringComparison.Ordinal);

    private static async Task<LegTermsBody> PreviewAsync(TripWorld world, LegBody leg) =>
        Assert.Single(Read<PreviewReply>(
            await world.Car.QueryAsync(RequestOp.Preview, new PreviewRequest([leg]), Stop)).Legs);

    private static Task<Reply> LateAsync(TripWorld world, LegId leg, Timestamp arrival) =>
        world.Car.QueryAsync(RequestOp.Late, new LateRequest([leg], arrival), Stop);

    private static Task<Reply> TripAsync(TripWorld world, TripId trip) =>
        world.Car.QueryAsync(RequestOp.Trip, new TripRequest(trip), Stop);

    private static T Read<T>(Reply reply)
        where T : class, IDeviceBody<T>
    {
        Assert.True(reply.Ok, reply.Why);
        Assert.True(reply.TryRead(out T? body, out string? why), why);
        return body;
    }
}
