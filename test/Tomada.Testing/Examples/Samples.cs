using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.Primitives;
using Xunit;

namespace Tomada.Testing.Examples;

/// <summary>One value of each body, with everything in it, and the JSON it is written as.</summary>
internal static class Samples
{
    public static readonly MessageId Id = MessageId.Parse("0198c2d4-1111-7abc-8def-000000000001");
    public static readonly Timestamp Time = Timestamp.Parse("2026-11-23T14:00:00.000Z");
    public static readonly EvseId Evse = EvseId.Parse("br-bbb/dc-1");
    public static readonly TimeWindow Window = new(Time, Time.Plus(TimeSpan.FromMinutes(40)));
    public static readonly Digest Hash = Digest.Parse(new string('b', 64));
    public static readonly TripId Trip = new(Digest.Parse(new string('a', 64)));
    public static readonly LegId Leg = new(Trip, 2);
    public static readonly SessionId Session = new(Leg, 1);
    public static readonly Money Price = new(4_321, Currency.Brl);

    public const string A = "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa";
    public const string B = "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb";
    public const string T = "\"2026-11-23T14:00:00.000Z\"";
    public const string W =
        """{"from":"2026-11-23T14:00:00.000Z","until":"2026-11-23T14:40:00.000Z"}""";
    public const string M = """{"amount":4321,"currency":"BRL"}""";

    /// <summary>A valid request for a P-256 key whose private half was discarded.</summary>
    private const string Csr = """
        -----BEGIN CERTIFICATE REQUEST-----
        MIHIMHACAQAwDjEMMAoGA1UEAwwDY2FyMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcD
        QgAEsUtmID9StbiMUUCG53BO4DWUJAH1ECUtKBDq9wz1faHVWzRTqSLOVHzxptOS
        2hW05Eg/igJ/Q4v9o1mjbfV216AAMAoGCCqGSM49BAMCA0gAMEUCIQDTxwXGCdEB
        G+BSvpPUCpcO9PszxSadC5IefaC5R5SWvQIgeRkYCIZ4H0jZ2pSmwpboDljshrYa
        tG8WP1WCemscLj0=
        -----END CERTIFICATE REQUEST-----
        """;

    private const string Pem = "\"-----BEGIN CERTIFICATE-----\"";

    private const string LegJson = $$"""
        "leg":"{{A}}/2","evse":"br-bbb/dc-1","window":{{W}}
        """;

    private const string EdgeJson =
        """{"to":"aracaju","highway":"BR-101","lengthM":320000,"speedKmh":90}""";

    private const string DriveJson =
        $$"""{"from":"salvador","to":"aracaju","edges":[{{EdgeJson}}]}""";

    private const string SiteJson = """
        "evse":"br-bbb/dc-1","location":"br-bbb/site","place":"aracaju"
        """;

    private const string ConnectorJson = """
        "standard":"IEC_62196_T2_COMBO","powerType":"DC","powerMaxW":60000
        """;

    private static readonly string s_unsigned = new('0', 128);

    public static JsonElement Vehicle { get; } = JsonElement.Parse("\"mg4-64\"");

    public static NodeBody Node { get; } = new(true, 3, Time, 60, [1], Hash);

    public static string ControlJson { get; } =
        $$"""{"online":true,"epoch":3,"now":{{T}},"factor":60,"majors":[1],"network":"{{B}}"}""";

    public static ReservationBody Reservation { get; } =
        new(Trip, ReservationState.Confirmed, ["CONFIRMED"]);

    public static string ReservationJson { get; } =
        $$"""{"trip":"{{A}}","state":"CONFIRMED","legs":["CONFIRMED"]}""";

    /// <summary>Checks that each is written as its golden text and read back to the same.</summary>
    public static void Check(Action<object, Envelope> seen)
    {
        One(
            new StateBody(false, "1.0", "shut down"),
            """{"online":false,"firmware":"1.0","why":"shut down"}""",
            seen);
        One(
            new EvseStateBody(
                EvseStatus.OUTOFORDER, TransactionPhase.SuspendedEv, Time, Time, Leg, "heat",
                new byte[64]),
            $$"""{"status":"OUTOFORDER","phase":"SUSPENDED_EV","since":{{T}}"""
            + $$""","validUntil":{{T}},"reservation":"{{A}}/2","error":"heat" """.TrimEnd()
            + $$""","signature":"{{s_unsigned}}"}""",
            seen);
        One(
            new MeterBody(5_000, 60_000, Session),
            $$"""{"meterWh":5000,"powerW":60000,"session":"{{A}}/2/1"}""",
            seen);
        One(new HeartbeatBody(), "{}", seen);
        One(
            new PositionBody(512, 180_000, "aracaju"),
            """{"socPermille":512,"rangeM":180000,"place":"aracaju"}""",
            seen);
        One(Node, ControlJson, seen);
        One(
            new SessionBody(
                SessionEvent.Ended, 3, Session, Evse, Time, 9_000, true, new byte[64],
                Hash.ToArray(), SessionEndReason.WindowEnded),
            $$"""{"event":"ENDED","txSeq":3,"session":"{{A}}/2/1","evse":"br-bbb/dc-1","at":{{T}}"""
            + ""","meterWh":9000,"offline":true"""
            + $$""","signature":"{{s_unsigned}}","secret":"{{B}}","reason":"WINDOW_ENDED"}""",
            seen);
        CheckRequests(seen);
        CheckTrips(seen);
        AdHocSamples.Check(seen);
    }

    private static void CheckRequests(Action<object, Envelope> seen)
    {
        One(new EnrollRequest(Csr), $$"""{"csr":{{JsonSerializer.Serialize(Csr)}}}""", seen);
        One(
            new EnrollReply(B, "-----BEGIN CERTIFICATE-----", "-----BEGIN CERTIFICATE-----"),
            $$"""{"secret":"{{B}}","certificate":{{Pem}},"authority":{{Pem}}}""",
            seen);
        One(
            new BootRequest("m", "1", [Evse]),
            """{"model":"m","firmware":"1","evses":["br-bbb/dc-1"]}""",
            seen);
        One(
            new BootReply(10_000, Node, 7),
            $$"""{"heartbeatMs":10000,"node":{{ControlJson}},"boot":7}""",
            seen);
        One(
            new HoldCommand(Leg, Evse, Window, 20_000),
            $$"""{"leg":"{{A}}/2","evse":"br-bbb/dc-1","window":{{W}},"energyWh":20000}""",
            seen);
        One(
            new ReserveCommand(Leg, Evse, Window, 900_000, Hash, 20_000),
            $$"""{"leg":"{{A}}/2","evse":"br-bbb/dc-1","window":{{W}}"""
            + $$""","leadMs":900000,"secretHash":"{{B}}","energyWh":20000}""",
            seen);
        One(
            new ReleaseCommand(Leg, Evse, "EXPIRED"),
            $$"""{"leg":"{{A}}/2","evse":"br-bbb/dc-1","why":"EXPIRED"}""",
            seen);
        One(new ResendCommand(Session, 2), $$"""{"session":"{{A}}/2/1","fromTxSeq":2}""", seen);
        One(new StartRequest(Evse), """{"evse":"br-bbb/dc-1"}""", seen);
        One(new StartReply(Time, Leg), $$"""{"leaveBy":{{T}},"next":"{{A}}/2"}""", seen);
        CheckNews(seen);
        CheckOrders(seen);
        One(Reservation, ReservationJson, seen);
        One(new HistoryRequest(5), """{"limit":5}""", seen);
        One(new HistoryReply([Reservation]), $$"""{"trips":[{{ReservationJson}}]}""", seen);
        One(
            new ReceiptRequest(Reservation.Trip), $$"""{"trip":"{{Reservation.Trip}}"}""", seen);
        One(
            new ReceiptBody(Reservation.Trip, "c2sp.org/tlog-proof@v1\n"),
            $$"""{"trip":"{{Reservation.Trip}}","receipt":"c2sp.org/tlog-proof@v1\n"}""",
            seen);
    }

    private static void CheckNews(Action<object, Envelope> seen)
    {
        AlternativeBody other = new(
            EvseId.Parse("br-ccc/dc-1"), LocationId.Parse("br-ccc/site"), 1_200, Window, 20_000,
            Price);
        const string Others =
            ""","alternatives":[{"evse":"br-ccc/dc-1","location":"br-ccc/site" """;
        string rest = Others.TrimEnd()
            + $$""","distanceM":1200,"window":{{W}},"energyWh":20000,"price":{{M}}}]}""";
        One(
            new LegBrokenBody(Leg, Evse, "FAULTED", Price, [other]),
            $$"""{"leg":"{{A}}/2","evse":"br-bbb/dc-1","reason":"FAULTED","penalty":{{M}}"""
            + rest,
            seen);
        One(
            new PlanAdviceBody(Leg, Evse, "OUT_OF_ORDER", [other]),
            $$"""{"leg":"{{A}}/2","evse":"br-bbb/dc-1","reason":"OUT_OF_ORDER" """.TrimEnd()
            + rest,
            seen);
        One(
            new PriceBody(Session, Evse, Window, 20_000, Price),
            $$"""{"session":"{{A}}/2/1","evse":"br-bbb/dc-1","period":{{W}}"""
            + $$""","energyWh":20000,"price":{{M}}}""",
            seen);
    }

    private static void CheckChanges(Action<object, Envelope> seen)
    {
        One(
            new ExtendRequest(Leg, Time, 30_000),
            $$"""{"leg":"{{A}}/2","until":{{T}},"energyWh":30000}""",
            seen);
        One(
            new ExtendReply(Leg, Window, 30_000, Price),
            $$"""{"leg":"{{A}}/2","window":{{W}},"energyWh":30000,"priceCap":{{M}}}""",
            seen);
        One(new CostsRequest(Trip), $$"""{"trip":"{{A}}"}""", seen);
        One(
            new CostsReply(
                Trip,
                [new LegCostsBody(Leg, [new MoreBody(Time, 30_000, Price)], Time, Price, Price)]),
            $$"""{"trip":"{{A}}","legs":[{"leg":"{{A}}/2","more":[{"until":{{T}}"""
            + $$""","energyWh":30000,"atMost":{{M}}}],"freeUntil":{{T}}"""
            + $$""","cancelNow":{{M}},"notCome":{{M}}}]}""",
            seen);
    }

    private static void CheckQueries(Action<object, Envelope> seen)
    {
        One(
            new PreviewRequest([new LegBody(Evse, Window, 20_000)]),
            $$"""{"legs":[{"evse":"br-bbb/dc-1","window":{{W}},"energyWh":20000}]}""",
            seen);
        One(
            new PreviewReply([new LegTermsBody(Hash, Price, Price, Time)]),
            $$"""{"legs":[{"tariff":"{{B}}","priceCap":{{M}},"noShowFee":{{M}}"""
            + $$""","freeUntil":{{T}}}]}""",
            seen);
        One(
            new CheckRequest(
                new PlanRequest("salvador", "recife", 900, Vehicle),
                [new CheckStopBody(Evse, Window, 20_000, 680)],
                Move: true),
            """{"plan":{"from":"salvador","to":"recife","startSocPermille":900"""
            + $$$""","vehicle":"mg4-64"},"stops":[{"evse":"br-bbb/dc-1","window":{{{W}}}"""
            + ""","energyWh":20000,"departureSocPermille":680}],"move":true}""",
            seen);
        One(
            new CheckReply(
                [new CheckedStopBody(Evse, Window, 70, Time, 680, 20_000, Price)], Time, 120,
                new CheckProblemBody(CheckProblem.LowBattery, 0, 70),
                [new(Leg, StopAction.Move, Price, new(Evse, Window, 20_000), Price, Price)]),
            $$"""{"stops":[{"evse":"br-bbb/dc-1","window":{{W}},"arrivalSocPermille":70"""
            + $$""","departure":{{T}},"departureSocPermille":680,"energyWh":20000"""
            + $$""","price":{{M}}}],"arrival":{{T}},"arrivalSocPermille":120"""
            + ""","problem":{"reason":"LOW_BATTERY","stop":0,"socPermille":70}"""
            + $$""","changes":[{"leg":"{{A}}/2","action":"MOVE","fee":{{M}}"""
            + $$""","to":{"evse":"br-bbb/dc-1","window":{{W}},"energyWh":20000},"priceCap":{{M}}"""
            + $$""","noShowFee":{{M}}}]}""",
            seen);
        One(new LateRequest([Leg], Time), $$"""{"legs":["{{A}}/2"],"arrival":{{T}}}""", seen);
        One(
            new LateReply([new(new LegBody(Evse, Window, 20_000), Price)]),
            $$"""{"moves":[{"leg":{"evse":"br-bbb/dc-1","window":{{W}},"energyWh":20000}"""
            + $$""","fee":{{M}}}]}""",
            seen);
        One(new TripRequest(Trip), $$"""{"trip":"{{A}}"}""", seen);
        One(
            new TripReply(
                Trip, ReservationState.Confirmed, Id,
                [new TripLegBody(Leg, Evse, Window, 20_000, Hash, Price, "CONFIRMED")]),
            $$"""{"trip":"{{A}}","state":"CONFIRMED","request":"{{Id}}","legs":[{{{LegJson}}"""
            + $$""","energyWh":20000,"tariff":"{{B}}","priceCap":{{M}},"state":"CONFIRMED"}]}""",
            seen);
    }

    private static void CheckOrders(Action<object, Envelope> seen)
    {
        One(new CancelRequest(Trip, 2), $$"""{"trip":"{{A}}","leg":2}""", seen);
        One(new SnoozeRequest(Trip, 600_000), $$"""{"trip":"{{A}}","forMs":600000}""", seen);
        CheckChanges(seen);
        CheckQueries(seen);
        One(new StopRequest(Leg), $$"""{"leg":"{{A}}/2"}""", seen);
        One(
            new ChargeRequest(Evse, 20_000, 2),
            """{"evse":"br-bbb/dc-1","energyWh":20000,"connector":2}""",
            seen);
        One(
            new StartCommand(Evse, Time), $$"""{"evse":"br-bbb/dc-1","leaveBy":{{T}}}""", seen);
        One(
            new StopCommand(Evse, "asked"), """{"evse":"br-bbb/dc-1","why":"asked"}""", seen);
        One(
            new AvailabilityCommand(Evse, false),
            """{"evse":"br-bbb/dc-1","operative":false}""",
            seen);
        One(
            new ReplaceRequest(
                Trip,
                [new LegBody(Evse, Window, 20_000)],
                5_000,
                new JourneyBody(new PlanRequest("salvador", "recife", 900, Vehicle)),
                Wait,
                TripPriority.Emergency,
                2,
                true),
            $$"""{"trip":"{{A}}","legs":[{"evse":"br-bbb/dc-1","window":{{W}}"""
            + ""","energyWh":20000}],"decideWithinMs":5000,"journey":{"plan":{"from":"salvador" """
                .TrimEnd()
            + ""","to":"recife","startSocPermille":900,"vehicle":"mg4-64"}}"""
            + WaitJson + ",\"leg\":2,\"untilFull\":true}",
            seen);
    }

    private static WaitBody Wait { get; } = new(
        600_000, 1_800_000, [new ChoiceBody([new LegBody(Evse, Window, 20_000)])]);

    private static string WaitJson =>
        ""","wait":{"withinMs":600000,"laterMs":1800000,"others":[{"legs":["""
        + $$"""{"evse":"br-bbb/dc-1","window":{{W}},"energyWh":20000}]}]}"""
        + ""","priority":"EMERGENCY" """.TrimEnd();

    private static void CheckReserve(Action<object, Envelope> seen)
    {
        One(
            new ReserveRequest(
                [new LegBody(Evse, Window, 20_000)],
                5_000,
                new JourneyBody(
                    new PlanRequest("salvador", "recife", 900, Vehicle),
                    1,
                    [new MissedBody(Evse, Window)]),
                Wait,
                TripPriority.Emergency,
                true),
            $$"""{"legs":[{"evse":"br-bbb/dc-1","window":{{W}},"energyWh":20000}]"""
            + ""","decideWithinMs":5000,"journey":{"plan":{"from":"salvador" """.TrimEnd()
            + ""","to":"recife","startSocPermille":900,"vehicle":"mg4-64"}"""
            + ""","replans":1 """.TrimEnd()
            + $$$""","missed":[{"evse":"br-bbb/dc-1","window":{{{W}}}}]}"""
            + WaitJson + ",\"untilFull\":true}",
            seen);
        One(
            new ReserveReply(
                Trip, ReservationState.Refused,
                [new ReservedLegBody(
                    Leg, Evse, Window, 20_000, Hash, Price, Hash.ToArray(),
                    "0123456789ABCDEFGHJK")],
                "WINDOW_TAKEN",
                Leg,
                "OCCUPIED",
                new ReplanBody(
                    new PlanBody(Time, Time, 120, Price, [], []),
                    2,
                    [new MissedBody(Evse, Window)])),
            $$"""{"trip":"{{A}}","state":"REFUSED","legs":[{{{LegJson}}"""
            + $$""","energyWh":20000,"tariff":"{{B}}","priceCap":{{M}}"""
            + $$""","secret":"{{B}}" """.TrimEnd()
            + ""","plugCode":"0123456789ABCDEFGHJK"}]"""
            + $$""","outcome":"WINDOW_TAKEN","refusedLeg":"{{A}}/2" """.TrimEnd()
            + ""","reason":"OCCUPIED" """.TrimEnd()
            + $$""","replan":{"plan":{"departure":{{T}},"arrival":{{T}} """.TrimEnd()
            + $$""","arrivalSocPermille":120,"price":{{M}},"drives":[],"stops":[]}"""
            + ""","replans":2 """.TrimEnd()
            + $$$""","missed":[{"evse":"br-bbb/dc-1","window":{{{W}}}}]}}""",
            seen);
    }

    private static void CheckPlan(Action<object, Envelope> seen)
    {
        StopBody stop = new(
            Evse,
            LocationId.Parse("br-bbb/site"),
            "aracaju",
            "IEC_62196_T2_COMBO",
            "DC",
            60_000,
            Window,
            Time,
            200, Time, Time, 700, 20_000, Price, Time, 60_000, 970,
            [
                new OtherStopBody(
                    Evse, LocationId.Parse("br-bbb/site"), Window, 19_000, Price, -60_000),
            ]);
        EdgeBody edge = new("aracaju", "BR-101", 320_000, 90);
        DriveBody drive = new("salvador", "aracaju", [edge]);
        PlanBody plan = new(
            Time, Time, 150, Price, [drive], [stop], 48_000, 941,
            [new PassedBody("aracaju", Time, Time, 300)]);
        One(
            new PlanReply([plan]),
            $$"""{"plans":[{"departure":{{T}},"arrival":{{T}},"arrivalSocPermille":150"""
            + $$""","price":{{M}},"drives":[{{DriveJson}}]"""
            + $$""","stops":[{{{SiteJson}},{{ConnectorJson}}"""
            + $$""","window":{{W}},"arrival":{{T}},"arrivalSocPermille":200"""
            + $$""","chargeUntil":{{T}},"departure":{{T}}"""
            + $$""","departureSocPermille":700,"energyWh":20000,"price":{{M}}"""
            + $$""","chargeFrom":{{T}},"waitMs":60000,"confidencePermille":970"""
            + ""","others":[{"evse":"br-bbb/dc-1","location":"br-bbb/site","window":"""
            + $$"""{{W}},"energyWh":19000,"price":{{M}},"laterMs":-60000}]}]"""
            + ""","drivenWh":48000,"confidencePermille":941"""
            + $$""","vias":[{"place":"aracaju","arrival":{{T}},"departure":{{T}}"""
            + ""","socPermille":300}]}]}""",
            seen);
    }

    private static void CheckTrips(Action<object, Envelope> seen)
    {
        One(
            new PlanRequest(
                "salvador", "recife", 900, Vehicle, Time, 100, 950, PlanObjective.Cheapest,
                ["br-ddd"],
                [new ViaBody("aracaju", 3_600_000)],
                200,
                ["IEC_62196_T2_COMBO"],
                ["br-bbb"],
                new Money(50_000, Currency.Brl),
                new Money(400, Currency.Brl),
                150,
                30,
                5,
                1_800_000,
                110,
                58_000),
            """{"from":"salvador","to":"recife","startSocPermille":900"""
            + $$""","vehicle":"mg4-64","departure":{{T}}"""
            + ""","reserveSocPermille":100,"chargeMaxPermille":950"""
            + ""","objective":"CHEAPEST","avoidCompanies":["br-ddd"]"""
            + ""","via":[{"place":"aracaju","stayMs":3600000}],"arrivalSocPermille":200"""
            + ""","connectors":["IEC_62196_T2_COMBO"],"preferCompanies":["br-bbb"]"""
            + ""","priceMax":{"amount":50000,"currency":"BRL"}"""
            + ""","pricePerKwhMax":{"amount":400,"currency":"BRL"},"payloadKg":150"""
            + ""","temperatureC":30,"plansMax":5,"waitMaxMs":1800000,"speedMaxKmh":110"""
            + ""","batteryWh":58000}""",
            seen);
        CheckPlan(seen);
        CheckReserve(seen);
        One(
            new Reply(Id, false, ReplyCode.NotFound, 500, "gone", JsonElement.Parse("{}")),
            $$"""{"re":"{{Id}}","ok":false,"code":"NOT_FOUND","retryAfterMs":500"""
            + ""","why":"gone","body":{}}""",
            seen);

        // The last value of each type is the published sample.
        One(
            new Reply(Id, false, ReplyCode.Unavailable, Why: "the EVSE is out of order"),
            $$"""{"re":"{{Id}}","ok":false,"code":"UNAVAILABLE" """.TrimEnd()
            + ""","why":"the EVSE is out of order"}""",
            seen);
    }

    public static void One<T>(T body, string golden, Action<object, Envelope> seen)
        where T : class, IDeviceBody<T>
    {
        byte[] payload = Envelope.Encode(Id, Time, 1, 2, body);
        Assert.True(Envelope.TryDecode(payload, out Envelope? envelope, out string? why), why);
        Assert.Equal(golden, envelope.Body.GetRawText());
        Assert.True(envelope.TryRead(out T? again, out why), why);
        Assert.Equal(payload, Envelope.Encode(Id, Time, 1, 2, again));
        seen(body, envelope);
    }
}
