using System.CommandLine;
using System.Globalization;
using Spectre.Console;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>The car shell's commands that start, stop and follow sessions remotely.</summary>
internal sealed class SessionCommands(Func<CarShell> shell)
{
    /// <summary>How often <c>watch</c> asks for the sessions.</summary>
    private static readonly TimeSpan s_refresh = TimeSpan.FromSeconds(2);

    /// <summary>How long <c>watch</c> waits for a session to appear, in wall time.</summary>
    private static readonly TimeSpan s_startTimeout = TimeSpan.FromMinutes(5);

    /// <summary>The session that this shell started last.</summary>
    private StopRequest? _started;

    /// <summary>The simulated car at a simulated station. It charges while the shell goes on.
    /// </summary>
    private Task _plugged = Task.CompletedTask;

    private CarClient Car => shell().Car;

    /// <summary>Creates the commands.</summary>
    /// <param name="with">Gives a command its action.</param>
    public IEnumerable<Command> Make(
        Func<Command, Func<ParseResult, CancellationToken, Task<CarResult>>, Command> with)
    {
        Argument<EvseId> evse = new("evse")
        {
            Description = "An EVSE of any company, such as br-bbb/porto-1.",
            CustomParser = result => OptionValue.Parse(result, EvseId.Parse),
        };
        Option<int?> plug = new("--plug") { Description = "Connector number. Default: any." };
        Option<bool> untilFull = ReserveOptions.UntilFull();
        yield return with(
            new Command("start", "Start a session remotely, with or without a reservation.")
            {
                evse, plug, untilFull,
            },
            (parsed, stop) => StartAsync(
                new StartRequest(
                    parsed.GetRequiredValue(evse), parsed.GetValue(plug),
                    UntilFull: parsed.GetValue(untilFull) ? true : null),
                stop));
        yield return with(
            new Command("watch", "Show the energy, power and cost until the session ends."),
            (_, stop) => WatchAsync(stop));
        yield return with(
            new Command("stop", "Stop the running session remotely."),
            (_, stop) => StopAsync(stop));
        yield return with(
            new Command("sessions", "List the running and latest sessions, newest first."),
            (_, stop) => ListAsync(stop));
    }

    /// <summary>Formats the energy, power and cost of a session.</summary>
    public static string Describe(ProgressBody session) => CarText.Energy(session.EnergyWh)
        + (session is { Ended: false, PowerW: { } powerW }
            ? string.Create(CultureInfo.InvariantCulture, $" at {powerW / 1000m:F0} kW")
            : "")
        + $", {session.Cost}";

    private static StopRequest IdOf(ProgressBody session) =>
        new(session.Leg, session.Authorization);

    // The general advice for these codes is about reservations.
    private static CarResult ResultOf(Reply reply) => reply.Ok
        ? CarResult.Of(reply)
        : CarResult.Of(reply) with { Advice = "Type 'sessions' to see what is running." };

    private async Task<CarResult> StartAsync(StartRequest request, CancellationToken stop)
    {
        if (!_plugged.IsCompleted)
        {
            throw CarShell.Refused("The car is still plugged in. Use 'stop' or 'watch' first.");
        }

        Reply reply = await shell().Output.WorkingAsync(
            $"Starting at {request.Evse}",
            () => AskAsync(limit => Car.Sessions.StartAsync(request, limit), stop));
        if (!reply.Ok || !reply.TryRead(out StartReply? started, out _))
        {
            return ResultOf(reply);
        }

        _started = started is { Leg: null, Authorization: null }
            ? null
            : new StopRequest(started.Leg, started.Authorization);
        shell().Output.Show(new Text(
            $"{request.Evse} is ready{(started.Leg is null ? "" : " for your reservation")}. "
            + "Type 'watch' to follow the session, or 'stop' to end it.\n"));
        _plugged = PlugAsync(request.Evse, started.Leg, stop);
        return ResultOf(reply);
    }

    private async Task PlugAsync(EvseId evse, LegId? leg, CancellationToken stop)
    {
        try
        {
            await Car.Sessions.PlugIfSimulatedAsync(evse, leg, stop);
        }
        catch (Exception failed) when (failed is DriveFailedException or IOException)
        {
            _started = null;
            shell().Output.Answer("start", CarResult.Fail(failed.Message));
        }
    }

    private async Task<CarResult> StopAsync(CancellationToken stop)
    {
        StopRequest session = await RunningAsync(stop);
        Reply reply = await AskAsync(limit => Car.Sessions.StopAsync(session, limit), stop);
        if (reply.Ok)
        {
            shell().Output.Show(new Text("The station is stopping the session.\n"));

            // The station has taken the power off, so a simulated car unplugs.
            await _plugged.WaitAsync(s_refresh, Car.Clock.Wall, stop)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return ResultOf(reply);
    }

    private async Task<CarResult> WatchAsync(CancellationToken stop)
    {
        StopRequest wanted = _started ?? await RunningAsync(stop);
        DateTimeOffset giveUpAt = Car.Clock.Wall.GetUtcNow() + s_startTimeout;
        string? shown = null;
        return await shell().Output.WorkingAsync("Charging", async () =>
        {
            while (true)
            {
                ProgressBody? session = (await ReadAsync(stop)).Sessions
                    .FirstOrDefault(each => IdOf(each) == wanted);
                if (session is { Ended: true })
                {
                    _started = null;
                    return CarResult.Of(Reply.Done(default, session));
                }

                if (session is null && (_started is null || Car.Clock.Wall.GetUtcNow() > giveUpAt))
                {
                    _started = null;
                    return CarResult.Fail("The session did not start. Use 'start' again.");
                }

                if (session is not null && Describe(session) != shown)
                {
                    shown = Describe(session);
                    shell().Output.Show(new Text($"{Display.Time(session.At)}  {shown}\n"));
                }

                await Task.Delay(s_refresh, Car.Clock.Wall, stop);
            }
        });
    }

    private async Task<CarResult> ListAsync(CancellationToken stop)
    {
        SessionsReply listed = await ReadAsync(stop);
        Table table = CarTables.New("started", "EVSE", "kind", "energy", "cost", "state");
        foreach (ProgressBody each in listed.Sessions)
        {
            table.AddRow(
                Display.Time(each.StartedAt), Markup.Escape(each.Evse.ToString()),
                each.Leg is null ? "ad hoc" : "reserved", CarText.Energy(each.EnergyWh),
                Markup.Escape(each.Cost.ToString()), each.Ended ? "ended" : "charging");
        }

        shell().Output.Show(listed.Sessions.IsEmpty ? new Text("No sessions yet.\n") : table);
        return CarResult.Of(Reply.Done(default, listed));
    }

    /// <summary>Finds the session that this shell started, or else the newest running one.
    /// </summary>
    private async Task<StopRequest> RunningAsync(CancellationToken stop)
    {
        SessionsReply listed = await ReadAsync(stop);
        if (_started is { } started
            && !listed.Sessions.Any(each => each.Ended && IdOf(each) == started))
        {
            return started;
        }

        return listed.Sessions.FirstOrDefault(each => !each.Ended) is { } running
            ? IdOf(running)
            : throw CarShell.Refused("No session is running. Use 'start EVSE' to start one.");
    }

    private async Task<SessionsReply> ReadAsync(CancellationToken stop)
    {
        Reply reply = await AskAsync(Car.Sessions.ListAsync, stop);
        return reply.Ok && reply.TryRead(out SessionsReply? listed, out _)
            ? listed
            : throw new CarRefusedException(ResultOf(reply));
    }

    private Task<Reply> AskAsync(
        Func<CancellationToken, Task<Reply>> ask, CancellationToken stop) =>
        CarAnswers.GetAsync(Car, ask, TimeSpan.Zero, stop);
}
