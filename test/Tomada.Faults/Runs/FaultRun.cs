using System.Diagnostics;
using Tomada.Common;
using Tomada.Faults.Injection;
using Tomada.Faults.Workloads;

namespace Tomada.Faults.Runs;

/// <summary>The settings of a run.</summary>
/// <param name="Folder">An empty folder for logs, and for the nodes' data after a failure.</param>
/// <param name="Companies">The number of companies.</param>
/// <param name="Standbys">How many of them have a standby.</param>
/// <param name="Seed">The seed of the workload and of packet loss.</param>
/// <param name="Duration">No round starts after this time. Null runs all rounds.</param>
/// <param name="KeepsLoad">Whether the drivers keep their pace while nodes catch up.</param>
public sealed record FaultOptions(
    string Folder, int Companies, int Standbys, int Seed, TimeSpan? Duration = null,
    bool KeepsLoad = false);

/// <summary>Runs rounds of faults against real nodes under load. It needs a sandbox.</summary>
public sealed class FaultRun
{
    /// <summary>After this many rounds, every company's drivers must reserve and charge.</summary>
    private const int RoundsPerProgressCheck = 10;

    private readonly FaultOptions _options;
    private readonly Cluster _cluster;
    private readonly Action<string> _log;
    private readonly FaultReport _report = new();

    private FaultRun(FaultOptions options, Cluster cluster, Action<string> log) =>
        (_options, _cluster, _log) = (options, cluster, log);

    /// <summary>Runs the rounds, checks the result, and writes run.log into the folder.</summary>
    public static async Task<FaultReport> RunAsync(
        FaultOptions options, IEnumerable<Round> rounds, Action<string> print,
        CancellationToken stop)
    {
        long started = Stopwatch.GetTimestamp();
        await using StreamWriter file = new(Path.Combine(options.Folder, "run.log"));
        file.AutoFlush = true;
        await using Cluster cluster =
            new(options.Folder, options.Companies, options.Standbys, options.Seed);
        FaultRun run = new(options, cluster, line =>
        {
            line = $"{DateTime.UtcNow:HH:mm:ss}  {line}";
            lock (file)
            {
                file.WriteLine(line);
                print(line);
            }
        });
        FaultReport report = await run.SuperviseAsync(rounds, stop);
        report.Duration = Stopwatch.GetElapsedTime(started);
        await file.WriteLineAsync($"\n{report}");
        if (!report.Problems.IsEmpty)
        {
            await cluster.SaveDataAsync();
        }

        return report;
    }

    private async Task<FaultReport> SuperviseAsync(
        IEnumerable<Round> rounds, CancellationToken stop)
    {
        using CancellationTokenSource end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task[] tasks =
        [
            new Supervisor(_cluster, _report, _log).RunAsync(end.Token),
            TestAsync(rounds, end.Token),
        ];
        try
        {
            await await Task.WhenAny(tasks);
        }
        catch (Exception failed) when (!stop.IsCancellationRequested)
        {
            _report.Problems.Enqueue(
                failed is UserException or TimeoutException ? failed.Message : $"{failed}");
            await LogStatusAsync(stop);
        }
        finally
        {
            await end.CancelAsync();
            await Task.WhenAll(tasks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        _report.Count("packets dropped by partitions", _cluster.Switch.Cut);
        _report.Count("packets dropped by slow links", _cluster.Switch.Lost);
        _report.Count("packets delayed", _cluster.Switch.Delayed);
        return _report;
    }

    private async Task TestAsync(IEnumerable<Round> rounds, CancellationToken stop)
    {
        _log($"Starting {_options.Companies} companies, {_options.Standbys} with a standby");
        await _cluster.StartAsync(stop);
        await using Workload workload = await Workload.StartAsync(_cluster, _options.Seed, stop);
        workload.IsEased = !_options.KeepsLoad;
        await Task.WhenAll(WithStandby.Select(each => Operator.CreateStandbyAsync(each, stop)));
        workload.IsEased = false;
        await workload.ProgressAsync(_cluster.Sites.Take(1).ToList(), stop);
        long started = Stopwatch.GetTimestamp();
        foreach (Round round in rounds.TakeWhile(
            _ => _options.Duration is not { } limit || Stopwatch.GetElapsedTime(started) < limit))
        {
            await PlayAsync(round, workload, stop);
            if (workload.CheckOffices().Any())
            {
                // Later rounds would overwrite the data that explains the problem.
                break;
            }

            if (_report.Rounds % RoundsPerProgressCheck == 0)
            {
                await workload.ProgressAsync(stop);
            }
        }

        _log("Finishing the workload and checking it");
        await workload.ProgressAsync(stop);
        _report.Workload = await workload.FinishAsync(stop);
        foreach (string problem in _report.Workload.Problems)
        {
            _report.Problems.Enqueue(problem);
        }
    }

    private IEnumerable<Site> WithStandby => _cluster.Sites.Where(each => each.Standby is not null);

    private async Task PlayAsync(Round round, Workload workload, CancellationToken stop)
    {
        int number = ++_report.Rounds;
        (Fault Fault, Target Target)[] aimed =
            Aim(round, workload, await _cluster.LeaderAsync(stop));
        List<Healing> healings = [];
        foreach ((Fault fault, Target target) in aimed)
        {
            _log($"Round {number}: {fault.Describe(target.Machine)}");
            healings.Add(await fault.InjectAsync(target, stop));
            _report.Faults[fault.Kind] = _report.Faults.GetValueOrDefault(fault.Kind) + 1;
        }

        await Task.WhenAll(
            Pacing.HoldAsync(round.Hold, stop),
            Probe.DecideAsync(Unaffected(aimed), $"during round {number}", stop));
        long healed = Stopwatch.GetTimestamp();
        workload.IsEased = !_options.KeepsLoad;
        await Task.WhenAll(healings.Select(heal => heal(stop)));
        await Task.WhenAll(_cluster.Sites.Select(each => each.ReadyAsync(stop)));
        await Probe.DecideAsync(_cluster.Sites, $"after round {number}", stop);
        TimeSpan recovery = Stopwatch.GetElapsedTime(healed);
        await Task.WhenAll(WithStandby.Select(each => Operator.StandbyReadyAsync(each, stop)));
        workload.IsEased = false;
        Array.ForEach(aimed, each => each.Target.Machine.ExpectedExitCode = null);
        _report.SlowestRecovery = TimeSpan.FromTicks(
            Math.Max(_report.SlowestRecovery.Ticks, recovery.Ticks));
        _log($"Round {number}: recovered in {recovery.TotalSeconds:0.0} s, "
            + $"{workload.Completed} operations so far");
    }

    private (Fault, Target)[] Aim(Round round, Workload workload, Site leader)
    {
        bool isLeaderFree = round.Faults.All(each => _cluster.Sites[each.Company] != leader);
        Fault? atLeader = isLeaderFree ? round.Faults.FirstOrDefault(x => x.PrefersLeader) : null;
        return
        [
            .. round.Faults.Select(fault =>
            {
                Site site = fault == atLeader ? leader : _cluster.Sites[fault.Company];
                Machine machine = fault.HitsStandby ? site.Standby! : site.Active;
                if (fault is ClockJump)
                {
                    workload.NoteWrongClock(site.Id);
                }

                return (fault, new Target(_cluster, site, machine, workload, _report, _log));
            }),
        ];
    }

    /// <summary>Returns the companies that must keep deciding, if a quorum is left.</summary>
    private Site[] Unaffected((Fault Fault, Target Target)[] aimed)
    {
        Site[] down = [.. aimed.Where(x => x.Fault.StopsVoting).Select(x => x.Target.Site)];
        return down.Length > Schedule.Tolerated(_options.Companies)
            || aimed.Any(each => each.Fault is Partition { Shape: PartitionShape.Halves })
            ? []
            : [.. _cluster.Sites.Except(down)];
    }

    private async Task LogStatusAsync(CancellationToken stop)
    {
        string[] lines = await Task.WhenAll(_cluster.Sites.Select(async site =>
            await site.Active.TryStatusAsync(stop) is { } status
                ? $"{site.Active}: {status.Phase}, block {status.Height} of "
                    + $"{status.NetworkHeight}, {status.Pending} pending, reaches "
                    + $"[{string.Join(' ', status.Reachable)}], health "
                    + $"[{string.Join(' ', status.Health.Select(each => each.Code))}] "
                    + status.NotVoting
                : $"{site.Active}: no response"));
        Array.ForEach(lines, _log);
    }
}
