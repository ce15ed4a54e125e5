using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Handlers;
using Tomada.Node.Handlers.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>A car that waits for its reservation hears which owner keeps it waiting.</summary>
public sealed class AwaitedOwnersTests : IDisposable
{
    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");

    private readonly FakeTimeProvider _wall = new(TimeProvider.System.GetUtcNow());
    private readonly LocalLedger _ledger;

    public AwaitedOwnersTests()
    {
        _ledger = new LocalLedger(
            BrokerWorld.Company, Rules.Default with { DecisionMaxMs = 3_600_000 }, _wall);
        _ledger.Offer(
            s_evse, new PublicKey(Digest.Of([9])), _ledger.Now().Plus(TimeSpan.FromDays(10)));
    }

    public void Dispose() => _ledger.Dispose();

    [Theory]
    [InlineData(RequestOp.Reserve, "reply/reserve")]
    [InlineData(RequestOp.Charge, "reply/charge")]
    public async Task It_hears_so_where_it_asked_and_once_it_asks(RequestOp op, string topic)
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using TestClient car = await world.ConnectAsync(BrokerWorld.Car);
        await car.SubscribeAsync(BrokerWorld.Car.DownPrefix + "reply/#");
        WaitingRequest? asked = null;
        AwaitedOwners owners = new(_ledger.Desk, world.Broker, _ => asked);
        owners.On(new TripHeld(Propose(), default));
        _wall.Advance(Roaming.Emsp.EmspLimits.OwnerAnswer);

        // The node has just started, and the car has yet to ask again.
        owners.Work();
        MessageId id = world.Broker.NewId();
        asked = new WaitingRequest(BrokerWorld.Car, id, Digest.Zero, op);
        owners.Work();

        (string at, string payload) = await car.NextAsync();
        Assert.Equal(BrokerWorld.Car.DownPrefix + topic, at);
        Assert.Contains(id.ToString(), payload, StringComparison.Ordinal);
        Assert.Contains("br-aaa has not responded yet", payload, StringComparison.Ordinal);
    }

    private TripId Propose()
    {
        long gridMs = Rules.Default.GridMs;
        Timestamp from = new(((_ledger.Now().UnixMs / gridMs) + 20) * gridMs);
        Submission held = _ledger.Submit(new ProposeTrip(
            Digest.Of([7]), PriorityClass.Normal, 3_600_000,
            [
                new LegRequest(
                    s_evse, new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(30))), 5_000,
                    _ledger.State.TariffHashes.Values.Single(), new Money(50_000, Currency.Brl),
                    LegRequest.HashSecret(Digest.Of([8]).ToArray())),
            ]));
        Assert.Equal(Outcome.Applied, held.Outcome);
        return new TripId(held.Id.Digest);
    }
}
