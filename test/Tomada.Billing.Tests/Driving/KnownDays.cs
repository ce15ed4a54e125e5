using static Tomada.Billing.Tests.Driving.StartBy;
using static Tomada.Billing.Tests.Stories.Protocol;

namespace Tomada.Billing.Tests.Driving;

/// <summary>Days on which a driver was once left without power, or paid a wrong fee.</summary>
internal static class KnownDays
{
    private static readonly Errand s_card = new(Card, 1, 5);

    private static readonly Errand[] s_moved =
    [
        s_card with { Booked = new(1, 1) { IsMoved = true } },
        s_card with { Booked = new(1, -20) { IsMoved = true } },
        s_card with { Booked = new(1, 0) { IsMoved = true }, By = Nothing },
    ];

    public static Dictionary<string, Day> All { get; } = new()
    {
        ["12 minutes early"] = new(Ocpp16, s_card with { Minutes = 15, Booked = new(1, -12) }),
        ["early at an MQTT station"] = new(Mqtt, s_card with { Booked = new(1, -3) }),
        ["gone before the lead time"] = new(Ocpp16, s_card with { Booked = new(1, -30) }),
        ["gone before a backend's lead time"] = new(Ocpi221, s_card with { Booked = new(1, -30) }),
        ["a moved stop"] = new(Ocpp201, s_moved),
        ["a moved stop at a backend"] = new(Ocpi221, s_moved),
        ["the other socket"] = new(Ocpp201, s_card with { Booked = new(2, 1) }),
        ["the next station"] =
            new(Ocpp16, s_card with { Booked = new(2, -3) }) { HasTwoStations = true },
        ["an unknown holder, and a restart"] = new(
            Ocpp16, s_card with { Booked = new(2, 1) }, s_card with { Outage = new(true, 1, 0) })
        {
            LosesHolderCalls = true,
        },
        ["an unknown holder at a backend"] =
            new(Ocpi221, s_card with { By = App, Booked = new(2, 1) }) { LosesHolderCalls = true },
        ["a no-show beside another driver"] =
            new(Ocpp16, new Errand(Nothing, 1, 5) { Booked = new(1, 0), HasNeighbor = true }),
        ["the eMSP is down"] =
            new(Ocpp16, s_card with { Minutes = 36, Outage = new(false, 1, 34) }),
        ["the CPO is down"] = new(Ocpp16, s_card with { By = CachedCard, Outage = new(true, 0, 2) })
        {
            HasSeparateGateway = true,
        },
        ["the CPO is down for a day"] = new(
            Ocpp16,
            new Errand(Nothing, 1, 15) { Booked = new(1, 0), Outage = new(true, -1, 26 * 60) }),
        ["a start fails late"] =
            new(Ocpi221, s_card with { By = App, Response = Response.RejectsLate }),
        ["a second car under a limit"] = new(Ocpp16, s_card with { HasNeighbor = true })
        {
            HasTwoStations = true,
            LimitW = 30_000,
        },
        ["a station ignores its limit"] = new(Ocpp16, s_card with { HasNeighbor = true })
        {
            HasTwoStations = true,
            LimitW = 30_000,
            IgnoresLimit = true,
        },
        ["a station is within the tolerance"] = new(Ocpp16, s_card with { HasNeighbor = true })
        {
            HasTwoStations = true,
            LimitW = 36_400,
            IgnoresLimit = true,
        },
    };
}
