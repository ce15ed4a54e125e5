using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Reservations;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Reservations;

public class BackendReservationTests
{
    [Fact]
    public async Task Reserve_now_locks_an_evse_for_the_driver_until_the_leg_ends()
    {
        await using ReservingWorld world =
            await ReservingWorld.StartAsync("locked", new BackendOptions { Locations = 4 });

        await CancelAfterRestartAsync(world);
        await ChargeByCardAsync(world);
        await RejectLocksAsync(world);
        Assert.Empty(world.Backend.Violations);
    }

    [Fact]
    public async Task A_promised_leg_moves_and_is_broken_only_without_an_evse()
    {
        await using ReservingWorld world = await ReservingWorld.StartAsync(
            "promised", new BackendOptions { Locations = 4 }, clockFactor: 120);

        await Task.WhenAll(
            FillLocationAsync(world), FailAsync(world), GiveUpDuringOutageAsync(world));
        await LimitPromisesAsync(world);
        Assert.Equal(0, world.CountCommands("RESERVE_NOW"));
    }

    [Fact]
    public async Task A_booking_holds_the_window_where_the_backend_offers_bookings()
    {
        await using ReservingWorld world = await ReservingWorld.StartAsync(
            "locked", new BackendOptions { Version = "2.3.0", OffersBookings = true });

        LegId leg = await world.ReserveAsync("LOC1-1", inHours: 3);
        JsonObject first = Assert.Single(world.Cpo.Bookings.All());
        Assert.Equal("RESERVED", first.Text("reservation_status"));
        Assert.Equal(
            world.LegOf(leg).Request.Window.From.ToDateTimeOffset(),
            first["period"].Time("start_date_time"));

        Assert.True((await world.Cpo.EndBookingAsync(first.Text("id")!, "CANCELED")).IsSuccess);
        await world.WaitForMoveAsync(leg, "LOC1-2");
        await world.WaitForBookingAsync("LOC1-2", "RESERVED");

        LegRequest before = world.LegOf(leg).Request;
        Timestamp until = before.Window.Until.Plus(TimeSpan.FromHours(1));
        await world.World.B.SubmitAsync(new ExtendLeg(leg, until, 5_000, before.PriceCap));
        await world.Cpo.Bookings.WaitForAsync(
            each => each["period"].Time("end_date_time") == until.ToDateTimeOffset());

        await world.World.B.SubmitAsync(new CancelTrip(leg.Trip));
        await world.WaitForBookingAsync("LOC1-2", "CANCELED");

        // One of the backend's own customers has this time.
        JsonObject taken = first.DeepClone().AsObject();
        (taken["id"], taken["request_id"]) = ("OWN", "OWN");
        world.Cpo.Bookings.Put(taken);
        await world.ReserveAsync("LOC1-1", inHours: 3, LegState.Released);

        await world.ReserveAsync("LOC2-1");
        await world.WaitForBookingAsync("LOC2-1", "RESERVED");
        Assert.Equal(0, world.CountCommands("RESERVE_NOW"));
        Assert.Empty(world.Backend.Violations);
    }

    [Fact]
    public async Task A_driver_who_charges_where_the_leg_cannot_move_pays_no_no_show_fee()
    {
        await using ReservingWorld world =
            await ReservingWorld.StartAsync("promised", new BackendOptions { Locations = 4 });
        SimulatedBackend app = await world.World.ConnectAsync(world.World.B, BackendRoles.Emsp);
        string driver = app.Emsp.CardUid(1);
        await world.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == driver);

        LegId leg = await ReserveBesideSlowEvseAsync(world, app, "LOC1");
        await ChargeAsync((await world.Cpo.TapAsync(driver, "LOC1", "LOC1-2")).Session!, 0.1m);
        Assert.Equal(0.20m, (await app.Emsp.Cdrs.WaitForAsync(_ => true)).TotalCost());
        await CancelWithoutFeeAsync(world, leg);

        // The backend does not call authorize.
        leg = await ReserveBesideSlowEvseAsync(world, app, "LOC2");
        await ChargeAsync(await world.Cpo.StartOfflineAsync(driver, "LOC2", "LOC2-2"), 0.15m);
        await app.Emsp.Cdrs.WaitForAsync(each => each.TotalCost() == 0.30m);
        await CancelWithoutFeeAsync(world, leg);

        // The driver gives up after a failed attempt at the reserved EVSE.
        leg = await ReserveBesideSlowEvseAsync(world, app, "LOC4");
        await ChargeAsync((await world.Cpo.TapAsync(driver, "LOC4", "LOC4-1")).Session!, 0.04m);
        await CancelWithoutFeeAsync(world, leg);

        // Only the pull after the cancellation brings the CDR, and it is held for its energy.
        leg = await ReserveBesideSlowEvseAsync(world, app, "LOC3");
        world.Backend.Quirks = Quirks.NoPush | Quirks.CdrWithoutSession;
        await ChargeAsync(await world.Cpo.StartOfflineAsync(driver, "LOC3", "LOC3-2"), 90);
        await CancelWithoutFeeAsync(world, leg);

        static async Task ChargeAsync(SimulatedSession session, decimal kwh)
        {
            await session.ChargeAsync(kwh);
            await session.StopAsync();
        }
    }

    private static async Task<LegId> ReserveBesideSlowEvseAsync(
        ReservingWorld world, SimulatedBackend app, string id)
    {
        JsonObject location = world.Cpo.Locations.Find(id)!.DeepClone().AsObject();
        location["evses"]![1]!["connectors"]![0]!["max_electric_power"] = 7_000;
        (await world.Cpo.PutLocationAsync(location)).EnsureSuccess();
        await Eventually.UntilAsync(() => world.World.A.State.Evses[ReservingWorld.IdOf($"{id}-2")]
            .Published.Connectors[0].MaxPowerW == 7_000);
        string name = $"BRAAA-{id.ToLowerInvariant()}";
        await app.Emsp.WaitForEvseAsync((_, evse) => evse.Text("uid") == $"{name}-1");
        SimulatedCommand reserved = await app.Emsp.ReserveNowAsync(
            app.Emsp.CardUid(1), name, $"{name}-1", TimeProvider.System.GetUtcNow().AddMinutes(20),
            id);
        Assert.Equal("ACCEPTED", await reserved.ResultAsync());
        return world.World.B.State.Calendar[ReservingWorld.IdOf($"{id}-1")].Single().Leg;
    }

    private static async Task CancelWithoutFeeAsync(ReservingWorld world, LegId leg)
    {
        // The driver can still use the reserved EVSE until the leg ends.
        Assert.Equal(LegState.Confirmed, world.LegOf(leg).State);
        await world.World.B.SubmitAsync(new CancelTrip(leg.Trip));
        await Eventually.UntilAsync(() =>
        {
            world.World.A.Bridge.Module<ReservationsModule>().Wake(leg);
            return world.LegOf(leg).State != LegState.Confirmed;
        });
        Assert.Equal(LegState.Charging, world.LegOf(leg).State);
        Assert.Null(world.FindBreak(leg));
    }

    private static async Task CancelAfterRestartAsync(ReservingWorld world)
    {
        await world.ReserveAsync("LOC2-2", inHours: 3);
        LegId leg = await world.ReserveAsync("LOC2-1");
        JsonObject locked = await world.WaitForLockAsync("LOC2-1");
        Assert.Equal(
            world.LegOf(leg).Request.Window.Until.ToDateTimeOffset(), locked.Time("expiry_date"));
        await Eventually.UntilAsync(() => world.World.A.Context.Database
            .Read(db => KeptLegRows.ListLocks(db, leg)) is [{ IsHeld: true }]);

        await world.World.A.RestartAsync();
        await Eventually.UntilAsync(() => world.World.A.Partner().IsReachable);
        await world.World.B.SubmitAsync(new CancelTrip(leg.Trip));

        await world.WaitForAsync(leg, LegState.Unused);
        await world.Backend.WaitAsync(() => world.Cpo.Reservations.Count == 0);
        Assert.Equal((BreakReason.NotUsed, 300), Describe(world, leg));
        Assert.Equal(1, world.CountCommands("RESERVE_NOW"));
    }

    private static async Task ChargeByCardAsync(ReservingWorld world)
    {
        SimulatedBackend app = await world.World.ConnectAsync(world.World.B, BackendRoles.Emsp);
        (string driver, string other) = (app.Emsp.CardUid(1), app.Emsp.CardUid(2));
        await world.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == driver);
        await world.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == other);
        await app.Emsp.WaitForEvseAsync((_, evse) => evse.Text("uid") == "BRAAA-loc1-1");
        SimulatedCommand reserved = await app.Emsp.ReserveNowAsync(
            driver, "BRAAA-loc1", "BRAAA-loc1-1", TimeProvider.System.GetUtcNow().AddMinutes(20),
            "1");
        Assert.Equal("ACCEPTED", await reserved.ResultAsync());
        await world.WaitForLockAsync("LOC1-1");

        Assert.Null((await world.Cpo.TapAsync(other, "LOC1", "LOC1-1")).Session);
        SimulatedSession session = (await world.Cpo.TapAsync(driver, "LOC1", "LOC1-1")).Session!;
        await session.ChargeAsync(0.6m);
        await session.StopAsync();

        Assert.Equal(1.20m, (await app.Emsp.Cdrs.WaitForAsync(_ => true)).TotalCost());
        LegId leg = world.World.B.State.Cdrs.Values.Single().Session.Leg;
        Assert.Equal(LegState.Fulfilled, world.LegOf(leg).State);
    }

    private static async Task RejectLocksAsync(ReservingWorld world)
    {
        world.Backend.Intercept = request => Task.FromResult(
            request.Body.Text("evse_uid") is "LOC3-1" or "LOC4-1" or "LOC4-2"
                ? new OcpiReply(
                    200, 1000, new JsonObject { ["result"] = "REJECTED", ["timeout"] = 30 })
                : null);

        LegId moved = await world.ReserveAsync("LOC3-1");
        await world.WaitForMoveAsync(moved, "LOC3-2");
        await world.WaitForLockAsync("LOC3-2");

        // An EVSE that works without a lock is better for the driver than a penalty.
        LegId kept = await world.ReserveAsync("LOC4-1");
        await Eventually.UntilAsync(
            () => world.World.A.Context.Problems.List(null, EvseLocks.RejectedProblem).Count == 3);

        // A break would be on the ledger before this later answer.
        await world.ReserveAsync("LOC3-1", inHours: 20);
        Assert.Equal((LegState.Confirmed, 1), (world.LegOf(kept).State, world.LegOf(kept).Moves));
    }

    private static async Task FillLocationAsync(ReservingWorld world)
    {
        LegId leg = await world.ReserveAsync("LOC1-1");
        await world.SetStatusAsync("LOC1-1", "CHARGING");
        await world.WaitForMoveAsync(leg, "LOC1-2");
        Assert.Equal(LegState.Confirmed, world.LegOf(leg).State);

        await world.SetStatusAsync("LOC1-2", "CHARGING");
        await world.WaitForAsync(leg, LegState.Broken);
        Assert.Equal((BreakReason.Occupied, 200), Describe(world, leg));
        await world.ReserveAsync("LOC1-1", expected: LegState.Released);
    }

    private static async Task FailAsync(ReservingWorld world)
    {
        await world.SetStatusAsync("LOC2-2", "OUTOFORDER");
        LegId leg = await world.ReserveAsync("LOC2-1");
        await world.SetStatusAsync("LOC2-1", "OUTOFORDER");
        await world.WaitForAsync(leg, LegState.Broken);
        Assert.Equal((BreakReason.Faulted, 200), Describe(world, leg));
    }

    private static async Task GiveUpDuringOutageAsync(ReservingWorld world)
    {
        LegId leg = await world.ReserveAsync("LOC3-1");
        await world.SetStatusAsync("LOC3-2", "UNKNOWN");
        await world.SetStatusAsync("LOC3-1", "UNKNOWN");
        await world.World.B.SubmitAsync(new CancelTrip(leg.Trip));
        await Eventually.UntilAsync(
            () => world.World.A.Cpo.Reservations.Watches[leg].Denied is not null);
        Assert.Equal(LegState.Confirmed, world.LegOf(leg).State);

        await world.SetStatusAsync("LOC3-1", "AVAILABLE");
        await world.WaitForAsync(leg, LegState.Broken);
        Assert.Equal((BreakReason.StationUnreachable, 200), Describe(world, leg));
    }

    private static async Task LimitPromisesAsync(ReservingWorld world)
    {
        LegId leg = await world.ReserveAsync("LOC4-1", inHours: 20);
        await world.ReserveAsync("LOC4-2", inHours: 20, LegState.Released);
        await world.ReserveAsync("LOC4-2", inHours: 60);
        await world.SetAsync("promise-percent", "100");
        await world.ReserveAsync("LOC4-2", inHours: 20);

        await world.World.A.Control.RemoveOcpiAsync(OcpiWorld.Connection, true, OcpiWorld.Stop);
        await world.WaitForAsync(leg, LegState.Broken);
    }

    private static (BreakReason?, long?) Describe(ReservingWorld world, LegId leg) =>
        (world.FindBreak(leg)?.Reason, world.FindBreak(leg)?.Penalty.Amount);
}
