using CsCheck;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Charging.Tests.Site;
using static Tomada.DeviceApi.EvseStatus;

namespace Tomada.Charging.Tests;

/// <summary>Minutes count from the start of the window.</summary>
public class ReservationTests
{
    private static readonly Site s_site = new();

    [Theory]
    // Status, minute, seconds that it has lasted, result at a station, result at a backend.
    [InlineData(Available, -10, 600, "keep", "keep")]
    [InlineData(Available, 59, 600, "keep", "keep")]
    [InlineData(Unknown, 30, 600, "keep", "keep")]
    [InlineData(OUTOFORDER, -16, 600, "keep", "keep")]
    [InlineData(OUTOFORDER, -15, 9, "keep", "keep")]
    [InlineData(OUTOFORDER, -15, 10, "Faulted", "keep")]
    [InlineData(OUTOFORDER, -15, 29, "Faulted", "keep")]
    [InlineData(OUTOFORDER, 59, 30, "Faulted", "Faulted")]
    [InlineData(OUTOFORDER, 60, 600, "keep", "keep")]
    [InlineData(Inoperative, -60, 600, "keep", "keep")]
    [InlineData(Inoperative, 0, 30, "Inoperative", "Inoperative")]
    [InlineData(Blocked, -20, 600, "keep", "keep")]
    [InlineData(EvseStatus.Charging, 4, 600, "keep", "keep")]
    [InlineData(EvseStatus.Charging, 6, 9, "keep", "keep")]
    [InlineData(EvseStatus.Charging, 5, 10, "keep", "keep")]
    [InlineData(Blocked, 59, 119, "keep", "keep")]
    [InlineData(Blocked, 5, 120, "Occupied", "Occupied")]
    public void Without_a_spare_evse_lasting_trouble_breaks_the_leg(
        EvseStatus status, int minute, int seconds, string station, string backend)
    {
        EvseObservation seen = new(status, HasSession: false);

        Assert.Equal(station, Name(Decide(s_site, seen, minute, seconds, Capabilities.Station)));
        Assert.Equal(backend, Name(Decide(s_site, seen, minute, seconds, Capabilities.Backend)));
    }

    [Theory]
    [InlineData(OUTOFORDER, Available, -15, 30, "move")]
    [InlineData(OUTOFORDER, EvseStatus.Charging, 4, 600, "keep")]
    [InlineData(OUTOFORDER, EvseStatus.Charging, 5, 600, "Faulted")]
    [InlineData(OUTOFORDER, OUTOFORDER, -15, 30, "Faulted")]
    [InlineData(EvseStatus.Charging, Available, -14, 60, "keep")]
    [InlineData(EvseStatus.Charging, Available, -13, 120, "move")]
    [InlineData(Reserved, Available, 20, 120, "move")]
    [InlineData(Unknown, Available, 30, 120, "move")]
    [InlineData(Unknown, Blocked, 30, 600, "keep")]
    public void A_leg_moves_to_a_free_evse_and_waits_for_a_busy_one(
        EvseStatus status, EvseStatus spare, int minute, int seconds, string result) =>
        Assert.Equal(result, Name(Decide(
            s_site, new(status, false), minute, seconds, Capabilities.Backend,
            new SpareEvse(Spare, spare))));

    [Theory]
    [InlineData(OUTOFORDER, -15, 10, "move")]
    [InlineData(Blocked, -1, 600, "keep")]
    [InlineData(Blocked, 0, 119, "keep")]
    [InlineData(Blocked, 0, 120, "move")]
    [InlineData(Unknown, 30, 600, "keep")]
    public void A_leg_stays_at_a_station_that_may_still_serve_it(
        EvseStatus status, int minute, int seconds, string result) =>
        Assert.Equal(result, Name(Decide(
            s_site, new(status, false), minute, seconds, Capabilities.Station,
            new SpareEvse(Spare, Available))));

    [Fact]
    public void A_taken_window_is_broken_before_it_ends_on_any_clock() => Gen
        .Select(Gen.Int[1, 12], Gen.Int[1, 3_600])
        .Sample(
            (steps, factor) =>
            {
                Site site = new(steps * 5);
                Rules rules = site.State.Rules;
                SetRules vote =
                    new(rules with { Version = rules.Version + 1, ClockFactor = factor });
                LedgerState state = site.Apply(vote).Apply(vote, sender: Emsp).State;
                TimeSpan waited = TimeSpan.FromMinutes(steps * 2.5);

                Assert.IsType<BreakLeg>(ReservationPolicy.Decide(
                    state, site.Id, new(Blocked, false), waited / factor, [], Capabilities.Station,
                    At(0).Plus(waited)));
            },
            iter: 30);

    [Theory]
    [InlineData(Blocked, false, -40, "move")]
    [InlineData(Blocked, false, -10, "keep")]
    [InlineData(Available, false, -10, "move")]
    [InlineData(Available, true, -10, "keep")]
    public void A_rejected_lock_moves_the_leg_but_never_breaks_it(
        EvseStatus spare, bool spareRejects, int minute, string result) =>
        Assert.Equal(result, Name(Decide(
            s_site, new(Available, false, RejectsLock: true), minute, 0, Capabilities.Backend,
            new SpareEvse(Spare, spare, spareRejects))));

    [Theory]
    [InlineData("closed", Available, 0, "keep", "Inoperative")]
    [InlineData("canceled", OUTOFORDER, 0, "keep", "keep")]
    [InlineData("canceled", Blocked, 10, "keep", "keep")]
    public void Stations_and_backends_differ_only_by_their_capabilities(
        string scene, EvseStatus status, int minute, string station, string backend)
    {
        Site site = scene == "closed" ? new Site().CloseEvse() : new Site().CancelLate();
        EvseObservation seen = new(status, HasSession: false);

        Assert.Equal(station, Name(Decide(site, seen, minute, 600, Capabilities.Station)));
        Assert.Equal(backend, Name(Decide(site, seen, minute, 600, Capabilities.Backend)));
    }

    [Theory]
    [InlineData(5, 2, "keep")]
    [InlineData(5, 3, "Occupied")]
    [InlineData(10, 4, "keep")]
    [InlineData(10, 5, "Occupied")]
    public void A_window_that_another_car_occupies_is_broken_before_it_ends(
        int windowMinutes, int minute, string result) => Assert.All(
        [Capabilities.Station, Capabilities.Backend],
        can => Assert.Equal(
            result, Name(Decide(new Site(windowMinutes), new(Blocked, false), minute, 600, can))));

    [Fact]
    public void A_leg_that_is_being_used_is_never_touched()
    {
        Site used = new(isBackend: true);
        used.Apply(new UseLeg(used.Id, LedgerWorld.Secret(0), At(0)), minute: 0);
        Gen.Select(Gen.Enum<EvseStatus>(), Gen.Int[-30, 90], Gen.Bool).Sample(
            (status, minute, isBackend) =>
            {
                SpareEvse spare = new(Spare, Available);
                Assert.Null(Decide(used, new(status, false), minute, 600, Of(isBackend), spare));
                Assert.Null(Decide(s_site, new(status, true), minute, 600, Of(isBackend), spare));
            });
    }

    [Fact]
    public void The_ledger_accepts_every_remedy_and_only_a_break_costs_a_penalty() => Gen
        .Select(Gen.Enum<EvseStatus>(), Gen.Enum<EvseStatus>(), Gen.Int[-30, 70], Gen.Bool)
        .Sample((status, spare, minute, isBackend) =>
        {
            Site site = new(isBackend: isBackend);
            Body? remedy = Decide(
                site, new(status, false), minute, 600, Of(isBackend), new SpareEvse(Spare, spare));
            if (remedy is not null)
            {
                site.Apply(remedy, minute);
                Assert.InRange(minute, -15, 59);
                Assert.Equal(spare == Available, remedy is MoveLeg);
                Assert.Equal(
                    remedy is MoveLeg ? null : Brl(800),
                    site.State.Of(Tables.BrokenLegs).GetValueOrDefault(site.Id)?.Penalty);
            }
        });

    [Theory]
    [InlineData(Available, -10, 2, null)]
    [InlineData(Available, -10, 1, RefusalReason.Occupied)]
    [InlineData(Blocked, -16, 2, null)]
    [InlineData(Blocked, -15, 2, RefusalReason.Occupied)]
    [InlineData(Unknown, -40, 2, RefusalReason.StationUnreachable)]
    [InlineData(OUTOFORDER, -40, 2, RefusalReason.Faulted)]
    [InlineData(Inoperative, -40, 2, RefusalReason.Inoperative)]
    public void A_hold_needs_a_working_evse_and_room_for_another_promise(
        EvseStatus status, int minute, int promisedMax, RefusalReason? refusal)
    {
        Site site = new(isBackend: true);
        LegId held = new(site.World.Hold(Emsp, Request(Spare, 0, 30)), 1);

        Assert.Equal(refusal, HoldPolicy.Decide(
            site.State, held, status, [Site.Evse, Spare], promisedMax, At(minute)));
    }

    [Theory]
    [InlineData(true, "move")]
    [InlineData(false, "Faulted")]
    public void After_a_failed_attempt_a_leg_moves_only_within_its_station(
        bool isSameStation, string result)
    {
        Site site = new();
        PublicKey key = LedgerWorld.StationKey(isSameStation ? Site.Evse : Spare);
        SessionStart start = new(new(site.Id, 1), Site.Evse, LedgerWorld.Secret(0), At(0), 0);
        SessionEnd end = new(start.Session, 1, At(1), 0, EndReason.Fault);
        site.Apply(LedgerWorld.Plug(Spare) with { StationKey = key })
            .Apply(new StartSession(start, Sign(start.SignedMessage(site.State.Network))), 1)
            .Apply(new EndSession(
                end, Sign(end.SignedMessage(site.State.Network)), FailedAttempt: true));

        Assert.Equal(result, Name(Decide(
            site, new(OUTOFORDER, false), 2, 60, Capabilities.Station,
            new SpareEvse(Spare, Available))));

        static byte[] Sign(byte[] message) =>
            LedgerWorld.Sign(LedgerWorld.StationKey(Site.Evse), message);
    }

    private static Body? Decide(
        Site site, EvseObservation seen, int minute, int seconds, Capabilities can,
        params SpareEvse[] spares) => ReservationPolicy.Decide(
        site.State, site.Id, seen, TimeSpan.FromSeconds(seconds), spares, can, At(minute));

    private static string Name(Body? remedy) => remedy switch
    {
        null => "keep",
        BreakLeg broken => broken.Break.Reason.ToString(),
        _ => "move",
    };
}
