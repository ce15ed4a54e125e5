using System.Collections.Immutable;
using static Tomada.Billing.Tests.Stories.Distortion;

namespace Tomada.Billing.Tests.Stories;

/// <summary>Shrunk stories that once ended with a wrong bill.</summary>
internal static class KnownStories
{
    private static readonly Prices s_prices = new(100, 1_800, 3_600, 50);
    private static readonly Phase s_charging = new(Use.Charging, 130, 1_300);
    private static readonly Phase s_declining = new(Use.Declining, 240);
    private static readonly Phase s_pause = new(Use.Declining, 150);

    private static readonly (int S, int Wh)[] s_steps =
        [(30, 232), (100, 465), (30, 123), (110, 659)];

    public static Dictionary<string, Story> All { get; } =
        new([
            .. Ocpp, .. Queues, .. Parking, .. SlowClocks, .. GuessedStarts, .. Ids, .. Ocpi,
            .. Neighbors, .. Lookalikes,
        ]);

    private static Dictionary<string, Story> Ocpp => new()
    {
        ["the check of an offline card does not fix the price of its next session"] = Tell(
            Protocol.Ocpp16,
            Create([s_charging], Offline),
            Create([s_charging with { Wh = 900 }], PriceChangesBefore, CachedCard)),
        ["a power cut during an outage is not charging time"] =
            Tell(Protocol.Ocpp201, Create([s_charging], Offline, PowerCut)),
        ["a clock that is set back does not turn parking into charging"] = Tell(
            Protocol.Ocpp16,
            Create([s_declining, s_charging], ClockJumps) with
            {
                ClockJump = -90,
                Times = new() { [ClockJumps] = 95 },
            }) with
        {
            Prices = s_prices with { PerParkingHour = 0 },
        },
        ["a clock jump does not move an earlier status"] = Tell(
            Protocol.Ocpp16,
            Create([s_charging, s_declining], ClockJumps, LosesReadings) with
            {
                Seed = 1,
                ClockJump = 90,
                Times = new() { [ClockJumps] = 205 },
            }),
        ["a stop at its earliest possible time starts no parking"] = Tell(
            Protocol.Ocpp16,
            Create([s_charging], ClockJumps, GatewayRestarts) with
            {
                ClockJump = 3_600,
                Times = new() { [ClockJumps] = 15, [GatewayRestarts] = 85 },
            }),
        ["the last state of a session does not apply to the next one"] = Tell(
            Protocol.Ocpp16,
            Create([s_charging with { Wh = 900 }, new(Use.Withheld, 20)]),
            Create([s_charging], Offline)),
        ["a session of 1970 does not get a tariff that is newer than it"] = Tell(
            Protocol.Ocpp16,
            Create([s_charging], Offline, ClockResets, PriceChangesAfter) with
            {
                Delay = 900,
                NewPrices = new(900, 0, 0, 0),
            }),
        ["a status that is dated before the previous one does not prolong that state"] = Tell(
            Protocol.Ocpp16,
            Create(
                [s_charging, new(Use.Withheld, 150), new(Use.Charging, 40, 285), s_pause],
                LosesReadings, ClockJumps) with
            {
                Seed = 7027530368669760166,
                ClockJump = -90,
                Times = new() { [ClockJumps] = 285 },
            }) with
        {
            Prices = s_prices with { PerParkingHour = 0 },
        },
    };

    private static Dictionary<string, Story> Queues => new()
    {
        ["a queued start that is dated to the present keeps its length"] =
            Tell(Protocol.Ocpp201, QueuedAhead),
        ["queued readings from the future do not replace the start reading"] =
            Tell(Protocol.Ocpp16, QueuedAhead),
        ["a queued start that is dated a moment ago keeps its length"] = Tell(
            Protocol.Ocpp16,
            Create([new(Use.Charging, 190, 1_260)], Offline, ClockWrong) with
            {
                Seed = 3298440001054879919,
                ClockError = 180,
            }),
        ["a queued stop that is dated before its start keeps its energy"] = Tell(
            Protocol.Ocpp201,
            Create([], Offline, ClockJumps, ClockResets) with
            {
                Seed = 2891887132244261396,
                Visits =
                [
                    new(1, 1, 0, [new(Use.Charging, 280, 1_553), new(Use.Withheld, 210)], 0),
                    new(2, 2, 120, [new(Use.Charging, 100, 1_192)], 0),
                ],
                Gap = 200,
                Delay = 7_200,
                ClockJump = -3_600,
                Times = new() { [ClockJumps] = 125 },
            }),
        ["a present status does not cut a session of 1970"] =
            Tell(Protocol.Ocpp201, Create([s_charging], Offline, ClockResets) with { Delay = 120 }),
        ["a status from before the boot does not cut a session of 1970"] = Tell(
            Protocol.Ocpp201,
            Create([s_charging with { Seconds = 60, Wh = 600 }], ClockResets),
            Create([s_charging], Offline, ClockResets)),
    };

    private static Dictionary<string, Story> Parking => new()
    {
        ["a car does not pay parking for power that is withheld during an outage"] = Tell(
            Protocol.Ocpp16,
            Create([s_charging, s_declining, new(Use.Withheld, 240)], LosesLink) with
            {
                Times = new() { [LosesLink] = 205 },
            }),
        ["a queued pause is not the response to a later request to stop"] = Tell(
            Protocol.Ocpp201,
            Create([], LosesLink, CardBlockedAfter) with
            {
                Visits =
                [
                    new(1, 1, 0, [s_charging, s_declining, new(Use.Withheld, 160)], 0),
                    new(2, 2, 130, [s_charging with { Wh = 900 }], 0),
                ],
                Times = new() { [LosesLink] = 75 },
                Delay = 120,
            }),
        ["a clock that is set back does not show parking during an outage"] = Tell(
            Protocol.Ocpp16,
            Create([s_charging], LeavesSilently),
            Create([], RegainsLink, ClockJumps) with
            {
                Visits = [new(2, 2, 0, [s_declining, s_charging], 0)],
                ClockJump = -90,
                Times = new() { [ClockJumps] = 165, [RegainsLink] = 245 },
            }),
        ["a status that a restarted gateway requests does not show when the car left"] = Tell(
            Protocol.Ocpp16,
            Create([], LeavesSilently, GatewayRestarts) with
            {
                Visits = [new(1, 1, 0, [s_charging], 60), new(2, 2, 0, [s_charging, s_pause], 0)],
                Times = new() { [GatewayRestarts] = 185 },
            }),
        ["a clock that was ahead in the queue has not jumped at the stop"] = Tell(
            Protocol.Ocpp201,
            Create([s_charging, new(Use.Withheld, 160), s_declining], RegainsLink, ClockWrong) with
            {
                ClockError = 150,
                Times = new() { [RegainsLink] = 325 },
            }),
        ["a car parks after a start that only seemed to be queued"] = Tell(
            Protocol.Ocpp201,
            Create([], CachedCard, ClockJumps) with
            {
                Visits = [new(1, 1, 90, [s_charging], 210)],
                ClockJump = 3_600,
                Times = new() { [ClockJumps] = 5 },
            }),
        ["the status after a boot does not show when a car left"] =
            OutsideStories.Create(285_506_899) with { Seed = 285_506_899 },
        ["the next car does not continue the parking of one that left silently"] = Tell(
            Protocol.Ocpp201,
            Create([s_charging], LeavesSilently),
            Create([s_charging with { Wh = 900 }]) with { Gap = 40 }),
    };

    private static Dictionary<string, Story> SlowClocks => new()
    {
        ["a clock that is set back to before the connection selects no old tariff"] = Tell(
            Protocol.Ocpp201,
            Create([s_charging], PowerCut) with { Seed = 3249263462128162053, Delay = 900 },
            Create([], CachedCard, ClockJumps, PriceChangesBefore) with
            {
                Visits = [new(2, 1, 170, [new(Use.Charging, 200, 2_105)], 0)],
                Gap = 60,
                ClockJump = -600,
                Times = new() { [ClockJumps] = 95 },
                NewPrices = new(30, 0, 0, 0),
            }),
        ["a clock that is set back does not move a queued start into the future"] = Tell(
            Protocol.Ocpp201,
            Create(
                [s_declining, new(Use.Withheld, 130), new(Use.Charging, 230, 1_628)],
                RegainsLink, ClockJumps) with
            {
                Seed = 7901345913781903234,
                ClockJump = -600,
            }),
        ["a clock that is set back does not repeat the parking of an earlier session"] = Tell(
            Protocol.Ocpp16,
            Create([]) with { Visits = [new(2, 1, 0, [new(Use.Charging, 100, 436)], 50)] },
            Create([new(Use.Charging, 170, 1_637)], PowerCut) with { Seed = 5342320368775236270 },
            Create([], CachedCard, ClockJumps) with
            {
                Seed = 7864054542752864728,
                Visits = [new(2, 1, 80, [new(Use.Withheld, 160), new(Use.Charging, 40, 324)], 0)],
                Gap = 200,
                ClockJump = -600,
                Times = new() { [ClockJumps] = 75 },
            }),
        ["the error of a slow clock is not parking after the stop"] = Tell(
            Protocol.Ocpp201,
            Create([new(Use.Charging, 60, 715)], ClockJumps) with
            {
                Gap = 200,
                ClockJump = -90,
                Times = new() { [ClockJumps] = 55 },
            },
            Create([new(Use.Withheld, 200), new(Use.Charging, 230, 1_976)], RegainsLink, ClockWrong)
                with
            {
                Seed = 3012284421963835003,
                ClockError = -40,
            }),
    };

    private static Dictionary<string, Story> GuessedStarts => new()
    {
        ["a status from the future does not move back with a queued start"] = Tell(
            Protocol.Ocpp16,
            Create([], Offline, ClockWrong) with
            {
                Seed = 7070043447962294945,
                Visits =
                [
                    new(2, 3, 0, [new(Use.Charging, 190, 860)], 0),
                    new(
                        1, 1, 10,
                        [
                            new(Use.Declining, 210), new(Use.Charging, 90, 608),
                            new(Use.Charging, 60, 274),
                        ],
                        170),
                ],
                ClockError = 600,
                Delay = 10,
                Gap = 200,
            }) with
        {
            Prices = new(44, 3_355, 1_108, 193),
        },
        ["a stop of 1970 without an ID is not given to the other connector"] = Tell(
            Protocol.Ocpp16,
            Create([new(Use.Charging, 230, 2_012)]) with { Seed = 3384732949902544417 },
            Create([], Offline, ClockResets, LacksIds) with
            {
                Seed = 6990957054615612400,
                Visits =
                [
                    new(2, 2, 0, [new(Use.Charging, 200, 2_023)], 0),
                    new(1, 3, 130, [new(Use.Charging, 230, 1_757)], 0),
                ],
                Delay = 7_200,
            }) with
        {
            Prices = new(209, 3_150, 0, 0),
        },
    };

    private static Dictionary<string, Story> Ids => new()
    {
        ["a start of 1970 with the time and register of an empty session is new"] = Tell(
            Protocol.Ocpp16,
            Create([s_declining], ClockResets, CachedCard),
            Create([s_charging], ClockResets, CachedCard)),
        ["the next driver does not continue a lost transaction with the same ID"] = Tell(
            Protocol.Ocpp201,
            Create([s_charging], PowerCut, LosesStop, ReusesIds),
            Create([], ReusesIds) with
            {
                Visits = [new(1, 2, 0, [s_charging with { Wh = 900 }], 0)],
            }),
        ["the next driver's start of 1970 has the time, ID and register of a lost one"] = Tell(
            Protocol.Ocpp201,
            Create([s_declining], ClockResets, PowerCut, LosesStop, ReusesIds),
            Create([], ClockResets, ReusesIds, CachedCard) with
            {
                Visits = [new(1, 2, 0, [s_charging], 0)],
            }),
        ["the same driver's start of 1970 does not continue a lost one with its ID"] = Tell(
            Protocol.Ocpp201,
            Create([s_declining], PowerCut, LosesStop, ReusesIds),
            Create([s_charging], ClockResets, ReusesIds)),
        ["a status shows how long ago the queued readings of 1970 were"] = Tell(
            Protocol.Ocpp16,
            Create([s_declining, s_charging], RegainsLink, ClockResets) with
            {
                Times = new() { [RegainsLink] = 275 },
            }) with
        {
            Prices = s_prices with { PerParkingHour = 600 },
        },
        ["a start of 1970 with the time and ID of an earlier session is new"] = Tell(
            Protocol.Ocpp201,
            Create([s_charging], ClockResets, ReusesIds),
            Create([s_charging with { Wh = 900 }], ClockResets, ReusesIds, CachedCard)),
    };

    private static Dictionary<string, Story> Neighbors => new()
    {
        ["an offline session that arrives after a later one keeps its time"] = Tell(
            Protocol.Ocpi211,
            Create([s_charging], Offline, Overtaken) with { Delay = 900 },
            ChargeAs(driver: 2),
            ChargeAs(driver: 3)),
        ["a session does not keep the voucher of a later CDR that was taken for its own"] = Tell(
            Protocol.Ocpi211,
            Create([], Offline, Overtaken, LosesCdr) with
            {
                Seed = 8892508398132709075,
                Visits = [new(1, 3, 0, [new(Use.Charging, 230, 1_509)], 0)],
                Gap = 60,
                Delay = 10,
            },
            Create([], Offline, LosesReadings, Reorders, EmspUnreachable) with
            {
                Seed = 1127480812389180181,
                Visits =
                [
                    new(2, 2, 0, [new(Use.Charging, 110, 976)], 0),
                    new(1, 3, 170, [.. s_steps.Select(x => new Phase(Use.Charging, x.S, x.Wh))], 0),
                ],
                Gap = 200,
                Delay = 108_000,
            }) with
        {
            Seed = 90093,
            Prices = new(176, 2_950, 0, 196),
        },
        ["a session that is moved behind another pays no price that has ended"] = Tell(
            Protocol.Ocpi221,
            ChargeAs(driver: 2),
            Create([s_charging], ClockWrong, CachedCard, PriceChangesBefore, LosesCdr) with
            {
                Gap = 200,
                ClockError = -300,
                NewPrices = new(30, 0, 0, 0),
            }),
        ["a clock that is ahead does not move the next session"] = Tell(
            Protocol.Ocpi221,
            ChargeAs(driver: 2, RegainsLink, ClockWrong) with { ClockError = 150 },
            Create([s_charging], Offline) with { Delay = 10 },
            ChargeAs(driver: 3)),
    };

    private static Dictionary<string, Story> Ocpi => new()
    {
        ["a wrong clock does not select an old tariff for a session without a CDR"] = Tell(
            Protocol.Ocpi221,
            Create([s_charging], ClockWrong, PriceChangesBefore, LosesCdr) with
            {
                ClockError = -600,
                NewPrices = new(30, 0, 0, 0),
            }),
        ["a CDR that is taken for that of an earlier session hides no sale"] = Tell(
            Protocol.Ocpi211,
            Create([s_charging, s_declining], ClockWrong, LosesCdr) with { ClockError = 600 },
            Create([new(Use.Charging, 200, 900)], OnlyCdr) with { Gap = 140 }),
        ["an unused authorization may keep its lower price"] = ChangePriceAfterSlowClock(300),
        ["an unused authorization does not keep its higher price"] = ChangePriceAfterSlowClock(30),
        ["summed parking may have come before the charging"] =
            SumWithoutCdr(120, new(Use.Declining, 210), new(Use.Charging, 30, 280)),
        ["summed parking may have come before the time without power"] = SumWithoutCdr(
            300, new(Use.Charging, 110, 875), new(Use.Declining, 180), new(Use.Withheld, 60)),
        ["a total that is two cents off does not confirm the tariff of a wrong clock"] =
            LowerByTwoCents(ClockWrong, PriceChangesBefore),
        ["a total that is two cents off shows the wrong clock of an offline session"] =
            LowerByTwoCents(ClockWrong, PriceChangesBefore, Offline),
        ["a clock that is ahead by a session's length still finds its authorization"] = Tell(
            Protocol.Ocpi211,
            Create([new(Use.Charging, 590, 2_751)], OnlyCdr, ClockWrong, EmspUnreachable) with
            {
                ClockError = 600,
            }),
        ["two CDRs of one card that overlap by a wrong clock can both be billed"] = Tell(
            Protocol.Ocpi211,
            Create([s_charging, s_declining, s_declining], OnlyCdr, CachedCard),
            Create([s_charging with { Wh = 900 }], OnlyCdr, CachedCard, ClockWrong) with
            {
                ClockError = -300,
            }),
        ["staff can separate two sessions with one card and one ID that overlap"] = Tell(
            Protocol.Ocpi221,
            Create([s_charging, s_declining, s_declining], CachedCard, ReusesIds),
            Create([s_charging with { Wh = 900 }], CachedCard, ReusesIds, ClockWrong) with
            {
                ClockError = -300,
            }),
        ["a delayed session is not an old version of the next one with its ID"] = Tell(
            Protocol.Ocpi230,
            Create([s_charging], Offline, Overtaken, ReusesIds, LosesCdr),
            Create([s_charging with { Wh = 900 }], ReusesIds)),
        ["an offline start does not take the tariff of an unused authorization"] = Tell(
            Protocol.Ocpi230,
            Create([s_charging], ClockWrong, PriceChangesBefore) with { ClockError = -10_800 },
            Create([s_charging with { Wh = 900 }], Offline, PriceChangesBefore) with
            {
                NewPrices = new(30, 0, 0, 0),
            }),
    };

    private static Dictionary<string, Story> Lookalikes => new()
    {
        ["a correction with its session's start that overtakes the credit is billed"] = Tell(
            Protocol.Ocpi221,
            Create([], Offline, Reorders, LacksIds, CorrectsCdr) with
            {
                Seed = 2420347805563010834,
                Visits =
                [
                    new(1, 2, 0, [new(Use.Charging, 110, 931), new(Use.Withheld, 210), s_pause], 0),
                    new(2, 3, 130, [new(Use.Charging, 140, 1_391)], 0),
                ],
                Gap = 10,
                Delay = 10,
            }),
        ["a clock that is behind by the session's length selects no old tariff"] = Tell(
            Protocol.Ocpi230,
            Create(
                [new(Use.Charging, 50, 330)],
                LosesReadings, ClockWrong, LosesCdr, PriceChangesBefore) with
            {
                Seed = 379970430546961346,
                Gap = 10,
                ClockError = -150,
                NewPrices = new(30, 0, 0, 0),
            }),
        ["a repeated session at the time of its card's earlier one is billed once"] = Tell(
            Protocol.Ocpi211,
            Create([s_charging]),
            Create([s_charging with { Wh = 900 }], ClockWrong, ChangesIds) with
            {
                Gap = 200,
                ClockError = -380,
            }),
    };

    /// <summary>The starts arrive less than a minute before their timestamps.</summary>
    private static Episode QueuedAhead => Create([], Offline, ClockWrong) with
    {
        Seed = 6461393338066109698,
        Visits =
        [
            new(1, 1, 0, [s_charging], 0),
            new(2, 2, 10, [new(Use.Charging, 230, 2_300), s_pause, s_pause], 0),
        ],
        ClockError = 600,
        Delay = 10,
    };

    private static Story LowerByTwoCents(params Distortion[] distortions) => Tell(
        Protocol.Ocpi230,
        Create([s_charging], distortions) with
        {
            ClockError = -10_800,
            NewPrices = s_prices with { PerSession = s_prices.PerSession - 2 },
        });

    private static Story ChangePriceAfterSlowClock(int perKwh) => Tell(
        Protocol.Ocpi211,
        Create([s_charging], ClockWrong) with { ClockError = -150 },
        Create([s_charging with { Wh = 900 }], CachedCard, LosesCdr, PriceChangesBefore) with
        {
            Gap = 200,
            NewPrices = s_prices with { PerKwh = perKwh },
        });

    private static Story SumWithoutCdr(int freeSeconds, params ImmutableArray<Phase> phases) =>
        Tell(Protocol.Ocpi211, Create(phases, SumsPeriods, LosesCdr)) with
        {
            Prices = s_prices with { FreeParkingSeconds = freeSeconds },
        };

    private static Story Tell(Protocol protocol, params ImmutableArray<Episode> episodes) =>
        new(protocol, s_prices, episodes);

    private static Episode ChargeAs(int driver, params Distortion[] distortions) =>
        Create([], distortions) with { Visits = [new Visit(1, driver, 0, [s_charging], 0)] };

    private static Episode Create(ImmutableArray<Phase> phases, params Distortion[] distortions) =>
        new(0, [new Visit(1, 1, 0, phases, 0)], [.. distortions]) { Gap = 20, Delay = 30 };
}
