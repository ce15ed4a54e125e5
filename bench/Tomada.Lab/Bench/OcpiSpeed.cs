using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.OcpiSimulator;
using Tomada.Testing.Nodes;

namespace Tomada.Lab.Bench;

/// <summary>Measures publication, statuses and roaming from a CPO backend to an eMSP's.</summary>
internal sealed class OcpiSpeed(OcpiBenchNetwork network, OcpiBenchOptions options)
{
    /// <summary>The most drivers that charge at once, each with its own card and EVSE.</summary>
    public const int LanesMax = 20;

    private const int StatusClientsMax = 64;
    private const int WarmUpRounds = 2;
    private const int Seed = 40;
    private const double PublishSecondsMax = 60;
    private const double StatusesPerSecondMin = 1_000;
    private const double StartMsMax = 300;
    private const double CdrMsMax = 2_000;
    private const double StatusMsMax = 3_000;

    /// <summary>More than a failed attempt, because a free session skips the ledger.</summary>
    private const decimal SessionKwh = 0.2m;

    private static readonly TimeSpan s_session = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan s_rateLimitPause = TimeSpan.FromMilliseconds(100);

    /// <summary>Requests that a driver waits for: a start by its EVSE, a CDR by its card.</summary>
    private readonly ConcurrentDictionary<string, TaskCompletionSource> _awaited = [];

    private DemoCompany CpoNode => network.System.Companies[0];

    private DemoCompany EmspNode => network.System.Companies[1];

    private SimulatedCpo Cpo => network.First.Cpo;

    private SimulatedEmsp Emsp => network.Second.Emsp;

    private int Evses => OcpiBenchNetwork.EvsesOf(network.First);

    public async Task<List<Criterion>> RunAsync(CancellationToken stop)
    {
        double seconds = (await OcpiBenchNetwork.PublishAsync(
            network.System, CpoNode, network.First, stop)).TotalSeconds;
        List<Criterion> criteria =
        [
            new(
                "ocpi-publish", Math.Round(seconds, 1), PublishSecondsMax, "s",
                seconds <= PublishSecondsMax, $"{Evses} EVSEs"),
            await PullAgainAsync(stop),
        ];
        await ChangeStatusesAsync(options.Window / 2, stop);
        double rate = await ChangeStatusesAsync(options.Window, stop);
        BenchRun.Say($"status changes: {BenchReport.Number(rate)}/s");
        criteria.Add(new(
            "ocpi-status-rate", Math.Round(rate), StatusesPerSecondMin, "/s",
            rate >= StatusesPerSecondMin, "acknowledged"));

        await BackendConnection.AddAsync(EmspNode, network.Second, stop);
        await network.ReceivedAsync(EmspNode, network.Second, network.First, stop);
        return [.. criteria, .. await RoamAsync(stop)];
    }

    private static void Require(OcpiReply reply, string what)
    {
        if (!reply.IsSuccess)
        {
            throw UserException.Failed($"The node did not accept {what}: {reply}.");
        }
    }

    private static Criterion Report(string what, Latencies times, double limitMs)
    {
        BenchRun.Say($"{what}: {times}");
        return Criterion.Within($"ocpi-{what}-p95", times.Percentile(95), limitMs, $"{times}");
    }

    private async Task<Criterion> PullAgainAsync(CancellationToken stop)
    {
        long height = (await CpoNode.Control.StatusAsync(stop)).Height;
        long started = Stopwatch.GetTimestamp();

        // The check pulls all tariffs and locations, and publishes what has changed.
        OcpiCheckAnswer check =
            await CpoNode.Control.CheckOcpiAsync(BackendConnection.Name, days: 0, stop);
        if (check.Findings.FirstOrDefault(each => each.Result == "FAILED") is { } failed)
        {
            throw UserException.Failed($"The second pull failed. {failed.Text}");
        }

        BenchRun.Say(
            $"second pull: {BenchReport.Number(Stopwatch.GetElapsedTime(started).TotalSeconds)} s");
        int transactions = await CpoNode.Public.Blocks().TakeWhile(block => block.Height > height)
            .Select(block => block.Transactions).SumAsync(stop);
        return Criterion.Exactly(
            "ocpi-second-pull", transactions, 0, "transactions", "after a pull without changes");
    }

    /// <summary>Returns the acknowledged changes per second. Every EVSE ends as AVAILABLE.
    /// </summary>
    private async Task<double> ChangeStatusesAsync(TimeSpan duration, CancellationToken stop)
    {
        int clients = Math.Min(StatusClientsMax, Evses);
        long started = Stopwatch.GetTimestamp();
        int[] changes = await Task.WhenAll(Enumerable.Range(0, clients).Select(ChangeAsync));
        return changes.Sum() / Stopwatch.GetElapsedTime(started).TotalSeconds;

        async Task<int> ChangeAsync(int client)
        {
            int done = 0;
            for (; Stopwatch.GetElapsedTime(started) < duration; done += 2)
            {
                stop.ThrowIfCancellationRequested();
                int round = done / 2 % (Evses / clients);
                (string location, string uid) =
                    OcpiBenchNetwork.IdsOf(network.First, client + (round * clients));
                await SetAsync(location, uid, "CHARGING");
                await SetAsync(location, uid, "AVAILABLE");
            }

            return done;
        }

        async Task SetAsync(string location, string uid, string status)
        {
            // A fast machine reaches the node's limit on requests.
            OcpiReply reply;
            while ((reply = await Cpo.SetStatusAsync(location, uid, status)).HttpStatus == 429)
            {
                await Task.Delay(s_rateLimitPause, stop);
            }

            Require(reply, "a status");
        }
    }

    private async Task<Criterion[]> RoamAsync(CancellationToken stop)
    {
        network.First.Intercept = request => NoteAsync(
            request is { Module: "commands", Path: ["START_SESSION"] }
                ? request.Body.Text("evse_uid")
                : null);
        network.Second.Intercept = request => NoteAsync(
            request is { Module: "cdrs", Method: "POST" }
                ? request.Body!["cdr_token"].Text("uid")
                : null);
        int lanes = Math.Min(LanesMax, Math.Min(Evses, options.Samples));
        Times measured = new();
        try
        {
            await Task.WhenAll(Enumerable.Range(0, lanes)
                .Select(lane => DriveAsync(lane, lanes, measured, stop))).WaitAsync(stop);
        }
        catch (TimeoutException late)
        {
            throw UserException.Failed($"A message did not reach the backend. {late.Message}");
        }

        return
        [
            Report("start", measured.Starts, StartMsMax),
            Report("cdr", measured.Cdrs, CdrMsMax),
            Report("status", measured.Statuses, StatusMsMax),
        ];
    }

    private Task<OcpiReply?> NoteAsync(string? key)
    {
        if (key is not null && _awaited.TryRemove(key, out TaskCompletionSource? arrived))
        {
            arrived.SetResult();
        }

        return Task.FromResult<OcpiReply?>(null);
    }

    /// <summary>Times a message from its sender until the other backend has its request.</summary>
    private async Task TimeAsync(
        Latencies times, string key, Func<Task<OcpiReply>> send, CancellationToken stop)
    {
        TaskCompletionSource arrived = _awaited[key] =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
        Task timing = times.MeasureAsync(async () =>
        {
            await arrived.Task.WaitAsync(network.First.Options.WaitTimeout, stop);
            return true;
        });
        Require(await send(), "a command or a CDR");
        await timing;
    }

    private async Task DriveAsync(int lane, int lanes, Times measured, CancellationToken stop)
    {
        (string location, string uid) = OcpiBenchNetwork.IdsOf(network.First, lane);
        string? printed = Cpo.Locations.Find(location).Items("evses")
            .Single(each => each.Text("uid") == uid).Text("evse_id");
        (JsonObject there, JsonObject evse) =
            await Emsp.WaitForEvseAsync((_, each) => each.Text("evse_id") == printed);
        Lane at = new(
            Emsp.CardUid(lane + 1), location, uid, there.Text("id")!, evse.Text("uid")!);
        Random pauses = new(Seed + lane);
        for (int sample = lane - (WarmUpRounds * lanes); sample < options.Samples; sample += lanes)
        {
            // Without the pause, the drivers would fall into step with the nodes' timers.
            await Task.Delay(s_session * pauses.NextDouble(), stop);
            await ChargeAsync(at, sample < 0 ? new Times() : measured, stop);
        }
    }

    private async Task ChargeAsync(Lane at, Times times, CancellationToken stop)
    {
        await TimeAsync(
            times.Starts, at.Uid,
            async () => (await Emsp.StartSessionAsync(at.Card, at.EmspLocation, at.EmspUid)).Reply,
            stop);
        SimulatedSession session =
            await Cpo.WaitForSessionAsync(each => each.EvseUid == at.Uid && !each.IsStopped);
        await Task.Delay(s_session, stop);
        await session.ChargeAsync(SessionKwh);
        JsonObject cdr = await session.StopAsync(sendCdr: false);
        await TimeAsync(times.Cdrs, at.Card, () => Cpo.SendCdrAsync(cdr), stop);

        await ShownAsync(at, "AVAILABLE");
        await times.Statuses.MeasureAsync(async () =>
        {
            Require(await Cpo.SetStatusAsync(at.Location, at.Uid, "BLOCKED"), "a status");
            await ShownAsync(at, "BLOCKED");
            return true;
        });
        Require(await Cpo.SetStatusAsync(at.Location, at.Uid, "AVAILABLE"), "a status");
    }

    private Task ShownAsync(Lane at, string status) => network.Second.WaitAsync(
        () => Emsp.Locations.Find(at.EmspLocation).Items("evses")
            .Any(each => each.Text("uid") == at.EmspUid && each.Text("status") == status),
        $"{at.Uid} to be {status}");

    /// <summary>A driver's card, and the IDs of the EVSE at the CPO and at the eMSP.</summary>
    private sealed record Lane(
        string Card, string Location, string Uid, string EmspLocation, string EmspUid);

    private sealed class Times
    {
        public Latencies Starts { get; } = new();

        public Latencies Cdrs { get; } = new();

        public Latencies Statuses { get; } = new();
    }
}
