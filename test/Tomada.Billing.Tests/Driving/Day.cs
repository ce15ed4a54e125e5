using Tomada.Billing.Tests.Stories;
using Tomada.Testing.Driver;

namespace Tomada.Billing.Tests.Driving;

internal enum StartBy
{
    Card,

    /// <summary>The station knows the card, and starts without asking.</summary>
    CachedCard,
    App,

    /// <summary>The driver has reserved, and does not charge.</summary>
    Nothing,
}

/// <summary>What the station or backend does with a remote start.</summary>
internal enum Response
{
    Accepts,
    Rejects,
    AcceptsLate,
    RejectsLate,

    /// <summary>It starts the session, but its result is lost.</summary>
    StartsSilently,
}

/// <summary>A node's outage, in minutes after the driver's arrival.</summary>
internal sealed record Outage(bool IsOfCpo, int From, int Minutes);

/// <summary>A reservation, and how many minutes after its start the driver arrives.</summary>
internal sealed record Booked(int Evse, int Arrival)
{
    public const int WindowMinutes = 15;

    /// <summary>Whether it replaces an earlier window, too late for a free cancellation.</summary>
    public bool IsMoved { get; init; }
}

/// <summary>One driver's stop. Unlike a <see cref="Visit"/>, it depends on what the product does.
/// </summary>
internal sealed record Errand(StartBy By, int Evse, int Minutes)
{
    public Booked? Booked { get; init; }

    public Outage? Outage { get; init; }

    public Response Response { get; init; }

    /// <summary>Whether another car is already charging at the other EVSE.</summary>
    public bool HasNeighbor { get; init; }
}

/// <summary>Drivers with valid cards at one location with two working EVSEs.</summary>
internal sealed record Day(Protocol Protocol, params Errand[] Errands)
{
    private const int ErrandsPerDay = 16;
    private const int LongOutageMinutes = 26 * 60;

    /// <summary>Determines the delays of messages.</summary>
    public long Seed { get; init; }

    /// <summary>Whether each EVSE is a station of its own.</summary>
    public bool HasTwoStations { get; init; }

    /// <summary>Whether the OCPP gateway keeps running while its node is down.</summary>
    public bool HasSeparateGateway { get; init; }

    /// <summary>The location's power limit. It has room for both stations' minimums.</summary>
    public int? LimitW { get; init; }

    /// <summary>Whether the first station accepts its limit, but does not apply it.</summary>
    public bool IgnoresLimit { get; init; }

    /// <summary>Whether the CPO never gets a response about who holds a reservation.</summary>
    public bool LosesHolderCalls { get; init; }

    public bool IsOcpp => Protocol is Protocol.Ocpp16 or Protocol.Ocpp201;

    public static Day Create(long seed)
    {
        Dice dice = new(seed);
        Protocol[] all = [Protocol.Ocpp16, Protocol.Ocpi221, Protocol.Mqtt, Protocol.Ocpp201];
        Day day = new(all[seed % all.Length]) { Seed = seed };
        bool isLimited = day.IsOcpp && dice.OneIn(3);
        day = day with
        {
            HasTwoStations = isLimited || dice.OneIn(2),
            HasSeparateGateway = day.IsOcpp && dice.OneIn(2),
            LimitW = isLimited ? dice.Int(28_000, 38_000) : null,
            IgnoresLimit = isLimited && dice.OneIn(2),
        };
        return day with
        {
            Errands = Dice.List(
                ErrandsPerDay, () => dice.OneIn(3) ? DrawReserved(dice) : day.DrawAdHoc(dice)),
        };
    }

    public override string ToString() => $"{Protocol}, {(HasTwoStations ? 2 : 1)} stations"
        + $", seed {Seed}"
        + (HasSeparateGateway ? ", separate gateway" : "")
        + (LimitW is null ? "" : $", limit of {LimitW} W") + (IgnoresLimit ? ", ignored" : "");

    private static Errand DrawReserved(Dice dice)
    {
        int evse = dice.Int(1, Story.Evses);
        if (dice.OneIn(8))
        {
            return new(StartBy.Nothing, evse, Booked.WindowMinutes)
            {
                Booked = new(evse, 0),
                Outage = dice.OneIn(2) ? new(true, -1, dice.Of(17, LongOutageMinutes)) : null,
            };
        }

        // A reserved session ends with its window.
        int arrival = dice.Of(-17, -12, -3, -1, 1, 1, 6, Booked.WindowMinutes + 1);
        int minutes = dice.Of(3, 6) + (dice.OneIn(2) ? Math.Max(0, -arrival) : 0);
        return new(dice.Of(StartBy.Card, StartBy.CachedCard, StartBy.App), evse, minutes)
        {
            Booked = new(dice.Int(1, Story.Evses), arrival),
            Outage = dice.OneIn(4) ? new(dice.OneIn(2), 2, dice.Of(0, 2, 8)) : null,
        };
    }

    private Errand DrawAdHoc(Dice dice)
    {
        StartBy by = dice.Of(StartBy.Card, StartBy.Card, StartBy.CachedCard, StartBy.App);
        bool isOfCpo = dice.OneIn(2);

        // The app needs both nodes, and its session has no offline limit. An MQTT station has no
        // cache of cards.
        bool needsNode = by == StartBy.App || (isOfCpo && Protocol == Protocol.Mqtt);
        int length = dice.Mostly(dice.Of(0, 2, 4), by == StartBy.App && !isOfCpo ? 4 : 34);
        Outage? outage =
            dice.OneIn(3) ? new(isOfCpo, needsNode ? 2 : dice.Of(-1, 0, 1), length) : null;
        int minutes = dice.Of(2, 3, 5) + (outage?.Minutes > 4 ? 31 : 0);
        bool hasResponse = by == StartBy.App && Protocol != Protocol.Mqtt;
        return new(by, dice.Int(1, Story.Evses), minutes)
        {
            Outage = outage,
            Response = hasResponse ? dice.Any<Response>() : Response.Accepts,
            HasNeighbor = !dice.OneIn(4),
        };
    }
}
