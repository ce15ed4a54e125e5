using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Handlers.Drivers;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;
using Xunit.Sdk;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Driving;

/// <summary>How many cars charged, and the first guarantee that was broken, if any.</summary>
internal sealed record DayResult(int Sessions, string? Fault = null, string Trace = "");

/// <summary>Plays a day, and checks all the time that each car has power.</summary>
internal sealed class DayPlayer(Day day, SimulatedNetwork network, Site site)
{
    /// <summary>After a longer step, the node would take a station for silent.</summary>
    private const int TickSeconds = 12;
    private const int TicksPerMinute = 60 / TickSeconds;
    private const int MinimumW = 6 * 3 * 230;
    private const int OverloadTicksMax = 4 * TicksPerMinute;
    private const int GraceHours = 26;
    private const int TraceMax = 400;

    private readonly List<Car> _cars = [];
    private readonly DayAccounts _accounts = new(network);
    private Errand? _errand;
    private int _overloadTicks;

    private DateTimeOffset Now => network.Time.Now;

    public static async Task<DayResult> PlayAsync(Day day)
    {
        // Each errand and each neighbor has a driver of its own, which identifies its bills.
        IEnumerable<int> drivers = Enumerable.Range(DriverOf(0), 2 * day.Errands.Length);
        await using SimulatedNetwork network =
            new(new VirtualTime(day.Seed), drivers, hasDeviceHandlers: true);
        network.Calls.LosesReply =
            (_, _, kind) => day.LosesHolderCalls && kind == HolderCall.Call.Kind;
        await using Site site = day.Protocol switch
        {
            Protocol.Mqtt => new MqttSite(network, day),
            _ when day.IsOcpp => new OcppSite(network, day),
            _ => new OcpiSite(network),
        };
        DayPlayer player = new(day, network, site);
        try
        {
            await player.PlayAllAsync();
            return new DayResult(player._accounts.Sessions);
        }
        catch (XunitException broken)
        {
            return new(0, $"{broken.Message} | {day} | {player._errand}", player.Trace());
        }
    }

    private static int DriverOf(int errand) => Story.OwnDriver + 1 + (2 * errand);

    private async Task PlayAllAsync()
    {
        await site.OpenAsync();
        await PassAsync(TicksPerMinute);
        foreach ((int number, Errand errand) in day.Errands.Index())
        {
            _errand = errand;
            network.Messages.Add((Now, $"driver {DriverOf(number)}", $"{errand}"));
            await PlayAsync(errand, DriverOf(number));
        }

        _errand = null;
        await PassAsync(TicksPerMinute);
        await SkipAsync(GraceHours);
        await PassAsync(2 * TicksPerMinute);
        _accounts.Check();
        Assert.Empty(network.Log.Errors);
    }

    private async Task PlayAsync(Errand errand, int driver)
    {
        TimeWindow? window = errand.Booked is null ? null : await ReserveAsync(errand, driver);
        if (errand.HasNeighbor)
        {
            await ArriveAsync(errand, new(driver + 1, 3 - errand.Evse, StartBy.Card, Now));
        }

        int? returns = errand.Outage?.From + (errand.Outage?.Minutes % 60);
        for (int minute = -1; minute <= Math.Max(errand.Minutes, returns ?? 0); minute++)
        {
            await (minute == errand.Outage?.From ? FailAsync(errand.Outage) : Task.CompletedTask);
            await (minute == returns ? RecoverAsync(errand.Outage!) : Task.CompletedTask);
            if (minute == 0 && errand.By != StartBy.Nothing)
            {
                await ArriveAsync(errand, new(driver, errand.Evse, errand.By, Now));
            }

            await (minute == errand.Minutes ? LeaveAsync() : Task.CompletedTask);
            await PassAsync(TicksPerMinute);
            foreach (Car each in _cars)
            {
                await site.ReadMeterAsync(each);
            }
        }

        // The next driver needs an EVSE that nobody has reserved.
        while (network.Ledger.Now() < window?.Until)
        {
            await PassAsync(1);
        }
    }

    /// <summary>Reserves, and waits until a minute before the arrival.</summary>
    private async Task<TimeWindow> ReserveAsync(Errand errand, int driver)
    {
        (int number, int arrival) = errand.Booked!;
        (EvseId evse, long gridMs) = (site.IdOf(number), network.Ledger.State.Rules.GridMs);
        LegId? old = errand.Booked.IsMoved ? await ConfirmAsync(StartIn(1), null) : null;
        Timestamp from =
            StartIn(Math.Max(0, 1 - arrival) + (old is null ? 0.5 : Booked.WindowMinutes + 6));
        LegId leg = await ConfirmAsync(from, old?.Trip);
        TimeWindow window = network.Ledger.State.FindLeg(leg)!.Request.Window;
        while (network.Ledger.Now() < new Timestamp(from.UnixMs + ((arrival - 1) * 60_000)))
        {
            await PassAsync(1);
        }

        return window;

        Timestamp StartIn(double minutes) =>
            new(((Now.AddMinutes(minutes).ToUnixTimeMilliseconds() / gridMs) + 1) * gridMs);

        async Task<LegId> ConfirmAsync(Timestamp start, TripId? replaces)
        {
            byte[] secret = Digest.Of([(byte)driver, (byte)(replaces is null ? 0 : 1)]).ToArray();
            LegRequest request = new(
                evse, new(start, start.Plus(TimeSpan.FromMinutes(Booked.WindowMinutes))), 20_000,
                Vouchers.TariffOf(network.Ledger.State, evse)!.Value,
                new Money(3_000, Currency.Brl), LegRequest.HashSecret(secret));
            var held = network.Ledger.Submit(EmspId, new ProposeTrip(
                Digest.Of(secret), PriorityClass.Normal, 60_000, [request], replaces));
            LegId id = new(new TripId(held.Id.Digest), 1);
            network.Legs[id] = new DriverLeg($"{driver}", secret, IsUntilFull: false);
            await PassAsync(2);
            LegState? state = network.Ledger.State.FindLeg(id)?.State;
            Assert.True(state == LegState.Confirmed, $"A reservation is {state}: {held.Outcome}");
            _accounts.Add(errand, id);
            return id;
        }
    }

    private async Task ArriveAsync(Errand errand, Car car)
    {
        if (car.By == StartBy.App && !await PressStartAsync(errand, car))
        {
            return;
        }

        await site.PlugInAsync(car);
        Assert.True(car.Denied is null, $"A valid card is rejected: {car.Denied}");

        // Some stations end a transaction that starts without power.
        Assert.True(site.PowerOf(car) >= MinimumW, "A car starts without its minimum");
        _cars.Add(car);
        _accounts.Add(errand, car);
    }

    private async Task<bool> PressStartAsync(Errand errand, Car car)
    {
        site.Response = errand.Response;
        (EmspService emsp, EvseId evse) = (network.EmspNode.Emsp, site.IdOf(car.Evse));
        RemoteStart start =
            new($"{car.Driver}", "1", evse, null, emsp.FindDueLeg($"{car.Driver}", evse), false);
        RemoteStart? early = new QuoteHandler(network.EmspNode.Ledger, emsp).FindEarlyStart(start);
        (OrderResult result, _) =
            await network.Time.RunAsync(emsp.StartAsync(start, early, CancellationToken.None));
        bool? told = result.IsUnanswered ? null : result.Code == ReplyCode.Ok;
        bool? known = errand.Response == Response.StartsSilently ? null : site.AcceptsStart;
        Assert.True(told == known, $"A remote start has a wrong result: {result}");
        return site.AcceptsStart;
    }

    private async Task LeaveAsync()
    {
        foreach (Car each in _cars)
        {
            await site.UnplugAsync(each);
        }

        _cars.Clear();
    }

    private async Task FailAsync(Outage outage)
    {
        network.Messages.Add((Now, "outage", "begins"));
        await network.Time.SettleAsync();
        await (outage.IsOfCpo ? site.LoseNodeAsync() : Task.CompletedTask);
        network.Calls.Cut(outage.IsOfCpo ? CpoId : EmspId);
        await network.StopAsync(outage.IsOfCpo ? CpoId : EmspId);
        await SkipAsync(outage.Minutes / 60);
    }

    private async Task RecoverAsync(Outage outage)
    {
        network.Messages.Add((Now, "outage", "ends"));
        network.Calls.Reconnect(outage.IsOfCpo ? CpoId : EmspId);
        await network.StartAsync(outage.IsOfCpo ? CpoId : EmspId);
        await (outage.IsOfCpo ? site.RegainNodeAsync() : Task.CompletedTask);
    }

    private async Task SkipAsync(int hours)
    {
        for (int half = 0; half < 2 * hours; half++)
        {
            await network.Time.PassUntilAsync(Now.AddMinutes(30), 30 * 60);
            MakeBlockIfDue();
        }
    }

    private async Task PassAsync(int ticks)
    {
        for (int tick = 0; tick < ticks; tick++)
        {
            await network.Time.PassUntilAsync(Now.AddSeconds(TickSeconds), TickSeconds);
            _cars.ForEach(each => each.Wh += site.PowerOf(each) * TickSeconds / 3_600);
            await site.TickAsync();
            MakeBlockIfDue();
            CheckPower();
        }
    }

    private void CheckPower()
    {
        foreach (Car each in _cars)
        {
            Assert.True(each.Denied is null, $"A running car is stopped: {each.Denied}");
            Assert.True(site.PowerOf(each) >= MinimumW, "A car loses its minimum");
        }

        // Only meter readings reveal a station that ignores its limit.
        bool isWatched = day.HasSeparateGateway || !network.CpoNode.IsStopped;
        bool isOver = _cars.Sum(site.PowerOf) > day.LimitW && (isWatched || !day.IgnoresLimit);
        _overloadTicks = isOver ? _overloadTicks + 1 : 0;
        Assert.True(
            _overloadTicks <= (day.IgnoresLimit ? OverloadTicksMax : 0),
            "The location draws more than its limit");
    }

    /// <summary>Without regular blocks, the ledger would see an outage of the network.</summary>
    private void MakeBlockIfDue()
    {
        if (network.Ledger.Now().Since(network.Ledger.State.Time).TotalMinutes >= 30)
        {
            network.Ledger.Submit(
                EmspId, new PutLocation(new(EmspId, "office"), "A", "B", "C", 0, 0, "UTC"));
        }
    }

    private string Trace()
    {
        IEnumerable<(Timestamp At, string Text)> messages =
            from each in network.Messages
            where !each.Name.EndsWith("Heartbeat", StringComparison.Ordinal)
            select (ToLedger(each.At), $"{each.Name} {each.Body.ToJsonString()}");
        IEnumerable<(Timestamp At, string Text)> transactions =
            from block in network.Ledger.Blocks
            from effect in Node.Chain.HandlerLedger.EffectsOf(block)
            select (block.After.Time, $"ledger {effect}");
        return string.Concat(messages.Concat(transactions).OrderBy(each => each.At)
            .TakeLast(_errand is null ? int.MaxValue : TraceMax)
            .Select(each => $"\n> {each.At} {each.Text}"));
    }
}
