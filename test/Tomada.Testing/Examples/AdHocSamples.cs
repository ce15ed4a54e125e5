using Tomada.DeviceApi;
using static Tomada.Testing.Examples.Samples;

namespace Tomada.Testing.Examples;

/// <summary>The samples of cards, ad hoc sessions and remote starts.</summary>
internal static class AdHocSamples
{
    private const string E = "\"evse\":\"br-bbb/dc-1\"";

    private const string MeterJson = """
        "doubt":{"why":"the meter jumped","claimedWh":612300},"signedValues":[{"format":"OCMF"
        """ + ""","data":"OCMF|{}|{}","publicKey":"3059"}]""";

    private static readonly EnergyDoubt s_doubt = new("the meter jumped", 612_300);
    private static readonly SignedValue s_signed = new("OCMF", "OCMF|{}|{}", "3059");

    public static void Check(Action<object, Envelope> seen)
    {
        CheckStation(seen);
        CheckDriver(seen);
        CheckQuotes(seen);
    }

    private static void CheckStation(Action<object, Envelope> seen)
    {
        One(
            new BootRequest("m", "1", [Evse], true),
            """{"model":"m","firmware":"1","evses":["br-bbb/dc-1"],"adHoc":true}""",
            seen);
        One(
            new AuthorizeRequest("04A2B3C4", Evse, Time),
            $$"""{"card":"04A2B3C4",{{E}},"startedAt":{{T}}}""",
            seen);
        One(
            new AuthorizeReply(Evse: Evse, Secret: Hash.ToArray()),
            $$"""{{{E}},"secret":"{{B}}"}""",
            seen);
        One(
            new AuthorizeReply(Hash, Time),
            $$"""{"authorization":"{{B}}","startBy":{{T}}}""",
            seen);
        One(
            new ReportRequest(
                Id, Evse, Time, [new EnergyReading(Time, 400)], Hash, false, 1, 0, 800,
                SessionEndReason.Driver, s_doubt, [s_signed], true),
            $$"""{"session":"{{Id}}",{{E}},"startedAt":{{T}},"readings":[{"at":{{T}}"""
            + $$""","energyWh":400}],"authorization":"{{B}}","free":false,"connector":1"""
            + $$""","powerW":0,"socPermille":800,"reason":"DRIVER",{{MeterJson}},"gateway":true}""",
            seen);
        One(new ReportReply("the card is blocked"), """{"stop":"the card is blocked"}""", seen);
        One(
            new SessionBody(
                SessionEvent.Ended, 3, Session, Evse, Time, 9_000, true, new byte[64],
                Hash.ToArray(), SessionEndReason.Driver, s_doubt, [s_signed]),
            $$"""{"event":"ENDED","txSeq":3,"session":"{{A}}/2/1",{{E}},"at":{{T}}"""
            + $$""","meterWh":9000,"offline":true"""
            + $$""","signature":"{{new string('0', 128)}}" """.TrimEnd()
            + $$""","secret":"{{B}}","reason":"DRIVER",{{MeterJson}}}""",
            seen);
        One(
            new StartCommand(Evse, Secret: Hash.ToArray()),
            $$"""{{{E}},"secret":"{{B}}"}""",
            seen);
        One(
            new StartCommand(Evse, Time, Hash, Connector: 1),
            $$"""{{{E}},"leaveBy":{{T}},"authorization":"{{B}}","connector":1}""",
            seen);
        One(
            new StopCommand(Evse, "asked", Hash),
            $$"""{{{E}},"why":"asked","authorization":"{{B}}"}""",
            seen);
    }

    private static void CheckQuotes(Action<object, Envelope> seen)
    {
        const string Terms = $$"""
            "quote":{"tariff":"{{B}}","energyWh":20000,"maximum":{{M}}}
            """;
        Quote quote = new(Hash, 20_000, Price);
        One(
            new QuoteRequest(Evse, 1, 20_000),
            $$"""{{{E}},"connector":1,"energyWh":20000}""",
            seen);
        One(
            new QuoteReply(quote, Price, 480_000, true, Time),
            $$"""{{{Terms}},"estimate":{{M}},"durationMs":480000,"canStart":true"""
            + $$""","leaveBy":{{T}}}""",
            seen);
        One(new StartRequest(Evse, 1, Quote: quote), $$"""{{{E}},"connector":1,{{Terms}}}""", seen);
        One(
            new SessionsReply([], [new WaitingStart(Evse, Hash, Time)]),
            $$"""{"sessions":[],"waiting":[{{{E}},"authorization":"{{B}}","requestedAt":{{T}}}]}""",
            seen);
    }

    private static void CheckDriver(Action<object, Envelope> seen)
    {
        const string Progress = $$"""{{{E}},"startedAt":{{T}},"at":{{T}},"energyWh":400"""
            + $$""","cost":{{M}},"ended":false,"authorization":"{{B}}","powerW":60000"""
            + ""","socPermille":800}""";
        ProgressBody progress = new(Evse, Time, Time, 400, Price, false, Hash, null, 60_000, 800);
        One(
            new StartRequest(Evse, 1, Leg, true),
            $$"""{{{E}},"connector":1,"leg":"{{A}}/2","untilFull":true}""",
            seen);
        One(new StartReply(Leg: Leg), $$"""{"leg":"{{A}}/2"}""", seen);
        One(
            new StartReply(Time, Leg, Hash),
            $$"""{"leaveBy":{{T}},"next":"{{A}}/2","authorization":"{{B}}"}""",
            seen);
        One(new StopRequest(Authorization: Hash), $$"""{"authorization":"{{B}}"}""", seen);
        One(
            new ChargeRequest(Evse, 20_000, 2, true),
            $$"""{{{E}},"energyWh":20000,"connector":2,"untilFull":true}""",
            seen);
        One(progress, Progress, seen);
        One(
            new PriceBody(Session, Evse, Window, 400, Price, Hash),
            $$"""{"session":"{{A}}/2/1",{{E}},"period":{{W}},"energyWh":400,"price":{{M}}"""
            + $$""","authorization":"{{B}}"}""",
            seen);
        One(new SessionsRequest(5), """{"limit":5}""", seen);
        One(new SessionsReply([progress]), $$"""{"sessions":[{{Progress}}]}""", seen);
    }
}
