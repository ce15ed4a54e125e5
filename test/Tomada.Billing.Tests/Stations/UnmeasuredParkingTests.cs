using Tomada.Billing.Tests.Driving;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Hosting;
using Tomada.Node.Sessions;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Stations;

/// <summary>Parking that the gateway cannot follow is not billed, but staff can see that.</summary>
public sealed class UnmeasuredParkingTests
{
    private const string Note = "may have parked";

    [Theory]
    [InlineData("ocpp1.6", 600, false, true)]
    [InlineData("ocpp2.0.1", 600, false, true)]
    [InlineData("ocpp1.6", 0, false, false)]
    [InlineData("ocpp1.6", 600, true, false)]
    [InlineData("ocpp2.0.1", 600, true, false)]
    public async Task A_stored_stop_gets_a_note_if_the_car_stayed_and_parking_has_a_price(
        string version, int perHour, bool hasLeft, bool isNoted)
    {
        await using ChargerWorld world = new(version) { PerParkingHour = perHour };
        await world.OpenAsync();
        await ChargeAsync(world);

        await SendAfterOutageAsync(
            world, hasLeft ? world.Messages.Stop(world.Transaction) : StopByCard(world));

        CpoSession ended = await world.WaitForEndAsync();
        Assert.Equal(isNoted, ended.Note?.Contains(Note, StringComparison.Ordinal) == true);
        Assert.Equal((100, false), (ended.Cost!.Value.Amount, ended.NeedsReview));
    }

    [Theory]
    [InlineData("ocpp1.6", false)]
    [InlineData("ocpp1.6", true)]
    [InlineData("ocpp2.0.1", false)]
    [InlineData("ocpp2.0.1", true)]
    public async Task Parking_gets_a_note_only_if_an_outage_ends_it(string version, bool hasOutage)
    {
        await using ChargerWorld world = new(version) { PerParkingHour = 600 };
        await world.OpenAsync();
        await ChargeAsync(world);
        await world.SendAsync(StopByCard(world));
        await world.CallAsync(world.Messages.Status(1, "Finishing"));
        await world.PassAsync(TimeSpan.FromSeconds(30));

        await (hasOutage ? PassOfflineAsync(world) : Task.CompletedTask);
        await world.CallAsync(world.Messages.Status(1, "Available"));

        CpoSession ended = await world.WaitForEndAsync();
        Assert.Equal(hasOutage, ended.Note?.Contains(Note, StringComparison.Ordinal) == true);
    }

    [Theory]
    [InlineData("ocpp1.6", false, true)]
    [InlineData("ocpp2.0.1", false, false)]
    [InlineData("ocpp2.0.1", true, true)]
    public async Task Parking_before_a_stored_stop_is_billed_or_noted(
        string version, bool isEventLost, bool isNoted)
    {
        await using ChargerWorld world = new(version) { PerParkingHour = 600 };
        await world.OpenAsync();
        await ChargeAsync(world);
        PostCall full = world.Messages.Reading(world.Transaction, 0);
        full.Payload["transactionInfo"]?["chargingState"] = "SuspendedEV";
        world.Disconnect();
        await world.Network.Time.PassUntilAsync(world.Network.Time.Now.AddMinutes(20));
        PostCall stop = world.Messages.Stop(world.Transaction);

        await SendAfterOutageAsync(world, isEventLost ? [stop] : [full, stop]);

        // Only the events of OCPP 2.0.1 have sequence numbers, which show that none is missing.
        CpoSession ended = await world.WaitForEndAsync();
        Assert.Equal(isNoted, ended.Note?.Contains(Note, StringComparison.Ordinal) == true);
        Assert.Equal(isNoted ? 100 : 300, ended.Cost!.Value.Amount);
    }

    [Fact]
    public async Task A_reserved_session_gets_the_note_too()
    {
        await using ChargerWorld world = new("ocpp1.6") { PerParkingHour = 600 };
        await world.OpenAsync();
        string code = PlugCode.Of(new byte[32]);
        LocalLedger ledger = world.Network.Ledger;
        (LegId leg, Timestamp from) = ledger.Reserve(
            SimulatedNetwork.EmspId, SimulatedNetwork.EvseOf(1), PlugCode.SecretOf(code), 5_000);
        await world.PassAsync(from.Since(ledger.Now()));
        await ChargeAsync(world, code);

        await SendAfterOutageAsync(world, StopByCard(world));

        CpoSession ended = await world.WaitForEndAsync();
        Assert.Contains(Note, ended.Note);
        Assert.Equal((leg, false), (ended.Reservation?.Leg, ended.NeedsReview));

        // Staff find the session under the ID that it has on the ledger.
        await world.PassAsync(TimeSpan.FromSeconds(30));
        BusinessServices services = world.Network.CpoNode.Services;
        List<Digest> shown = [];
        SessionDetails details = new(services.Records.In(services.ReadHistory()), null, each =>
        {
            shown.Add(each.Id);
            return null!;
        });
        Assert.NotNull(details.Find($"{ended.Reservation}"));
        Assert.Equal([ended.Id], shown);
    }

    private static async Task ChargeAsync(ChargerWorld world, string? tag = null)
    {
        Assert.Equal("Accepted", await world.StartAsync(tag));
        await world.CallAsync(world.Messages.Status(1, "Charging"));
        await world.PassAsync(TimeSpan.FromMinutes(2));
        world.Transaction.Car.Wh = 500;
    }

    private static PostCall StopByCard(ChargerWorld world)
    {
        PostCall stop = world.Messages.Stop(world.Transaction);
        if (stop.Payload["transactionInfo"] is { } info)
        {
            (stop.Payload["triggerReason"], info["stoppedReason"]) = ("StopAuthorized", "Local");
        }
        else
        {
            stop.Payload["reason"] = "Local";
        }

        return stop;
    }

    private static async Task SendAfterOutageAsync(ChargerWorld world, params PostCall[] stored)
    {
        await PassOfflineAsync(world);
        foreach (PostCall each in stored)
        {
            await world.CallAsync(world.Messages.Address(each, world.Transaction, isOffline: true));
        }

        await world.CallAsync(world.Messages.Status(1, "Available"));
    }

    private static async Task PassOfflineAsync(ChargerWorld world)
    {
        world.Disconnect();
        await world.Network.Time.PassUntilAsync(world.Network.Time.Now.AddMinutes(10));
        world.Reconnect();
    }
}
