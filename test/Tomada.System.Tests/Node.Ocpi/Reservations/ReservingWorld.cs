using System.Security.Cryptography;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Reservations;

/// <summary>
/// A network in which br-bbb reserves at the CPO backend of br-aaa. Each location has two EVSEs, a
/// kWh costs 2.00, and a no-show costs 3.00.
/// </summary>
internal sealed class ReservingWorld(OcpiWorld world, SimulatedBackend backend) : IAsyncDisposable
{
    private const long HourMs = 3_600_000;

    public OcpiWorld World => world;

    public SimulatedBackend Backend => backend;

    public SimulatedCpo Cpo => backend.Cpo;

    public static async Task<ReservingWorld> StartAsync(
        string keeps, BackendOptions options, int clockFactor = 1)
    {
        OcpiWorld world = await OcpiWorld.StartAsync();
        await world.SetRulesAsync(rules =>
            rules with { ClockFactor = clockFactor, GridMs = HourMs, DecisionMaxMs = HourMs });
        SimulatedBackend backend = await world.StartBackendAsync(
            options with { Party = "BR-AAA", Roles = BackendRoles.Cpo });
        JsonObject tariff = backend.Cpo.Tariffs.Find("STANDARD")!;
        tariff["elements"]!.AsArray().Insert(0, JsonNode.Parse("""
            {"price_components": [{"type": "FLAT", "price": 3.00, "step_size": 1}],
             "restrictions": {"reservation": "RESERVATION_EXPIRES"}}
            """));
        await backend.Cpo.PutTariffAsync(tariff);
        await OcpiWorld.ConnectAsync(
            world.A, backend, request => request with { Settings = [new("keeps", keeps)] });
        await Eventually.UntilAsync(() => world.Nodes.All(node =>
            node.State.Evses.Values.Count(each => each.IsOffered(node.Ledger.Now()))
            == 2 * options.Locations));
        return new ReservingWorld(world, backend);
    }

    public static EvseId IdOf(string uid) => EvseId.Parse($"br-aaa/{uid.ToLowerInvariant()}");

    public Leg LegOf(LegId id) => world.B.State.FindLeg(id)!;

    public BrokenLeg? FindBreak(LegId id) =>
        world.B.State.Of(Tables.BrokenLegs).GetValueOrDefault(id);

    public Task SetStatusAsync(string uid, string status) =>
        Cpo.SetStatusAsync(uid.Split('-')[0], uid, status);

    public Task SetAsync(string setting, string value) => world.A.Control.SetOcpiAsync(
        OcpiWorld.Connection, new SetOcpiRequest(Settings: [new(setting, value)]), OcpiWorld.Stop);

    /// <summary>Requests ten hours from the start of an hour, and waits for the decision.</summary>
    /// <param name="uid">The EVSE.</param>
    /// <param name="inHours">0 for the hour that has begun.</param>
    /// <param name="expected">The state after the decision.</param>
    public async Task<LegId> ReserveAsync(
        string uid, int inHours = 0, LegState expected = LegState.Confirmed)
    {
        LedgerState state = world.B.State;
        long hour = world.B.Ledger.Now().UnixMs / state.Rules.GridMs;
        Timestamp from = new((hour + inHours) * state.Rules.GridMs);
        LegRequest request = new(
            IdOf(uid), new TimeWindow(from, from.Plus(TimeSpan.FromHours(10))), 5_000,
            Vouchers.TariffOf(state, IdOf(uid))!.Value, new Money(2_000, Currency.Brl),
            LegRequest.HashSecret(RandomNumberGenerator.GetBytes(32)));
        Submission held = await world.B.Ledger.Submit(
            new ProposeTrip(Digest.Of([7]), PriorityClass.Normal, HourMs, [request]),
            OcpiWorld.Stop);
        if (held.Why is not null && world.B.Ledger.Now().UnixMs / state.Rules.GridMs > hour)
        {
            // The hour ended before the block.
            return await ReserveAsync(uid, inHours, expected);
        }

        Assert.Null(held.Why);
        LegId leg = new(new TripId(held.Id.Digest), 1);
        await Eventually.UntilAsync(() => LegOf(leg).State != LegState.Held);
        Assert.Equal(expected, LegOf(leg).State);
        return leg;
    }

    public Task WaitForAsync(LegId leg, LegState state) =>
        Eventually.UntilAsync(() => LegOf(leg).State == state);

    public Task WaitForMoveAsync(LegId leg, string uid) =>
        Eventually.UntilAsync(() => LegOf(leg).Request.Evse == IdOf(uid));

    public Task<JsonObject> WaitForLockAsync(string uid) =>
        Cpo.Reservations.WaitForAsync(each => each.Text("evse_uid") == uid);

    public Task<JsonObject> WaitForBookingAsync(string uid, string status) =>
        Cpo.Bookings.WaitForAsync(each => each["booking_option"].Text("evse_uid") == uid
            && each.Text("reservation_status") == status);

    public int CountCommands(string type) =>
        backend.Requests.Count(each => each is { Module: "commands" } && each.Path[0] == type);

    public ValueTask DisposeAsync() => world.DisposeAsync();
}
