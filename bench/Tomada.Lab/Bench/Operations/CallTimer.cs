using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;
using Tomada.Demo.Scenario;
using Tomada.OcpiSimulator;

namespace Tomada.Lab.Bench.Operations;

/// <summary>Which calls are timed, how often, and for how long at most.</summary>
internal sealed record TimingRules(Regex? Only, int Rounds, TimeSpan Limit);

/// <summary>The quickest round of a call.</summary>
/// <param name="Ms">The time until the last byte of the response.</param>
/// <param name="Failure">Why no round succeeded, or null.</param>
internal sealed record Timing(double Ms, string? Failure = null)
{
    public bool IsOverLimit { get; init; }

    /// <summary>The node's CPU time, in steps of 10 ms.</summary>
    public double CpuMs { get; init; }

    public int Bytes { get; init; }

    /// <summary>Whether the response is a file of records.</summary>
    public bool IsFile { get; init; }

    /// <summary>The lines of such a file, or 0 if it is not text.</summary>
    public int Rows { get; init; }

    /// <summary>The most private memory that the node had during the call.</summary>
    public double PeakMb { get; init; }

    /// <summary>How much of that was added during the call.</summary>
    public double RiseMb { get; init; }
}

/// <summary>Makes all calls in rounds, one at a time, at the measured company.</summary>
internal sealed class CallTimer(MonthNetwork network, TimingRules rules)
{
    /// <summary>A call that takes longer is not repeated.</summary>
    private const int RepeatedMsMax = 2_000;

    /// <summary>After this many calls over the limit, an operation's filters are not tried.
    /// </summary>
    private const int OverLimitMax = 2;

    private const int FailureShownMax = 300;

    private static readonly TimeSpan s_sample = TimeSpan.FromMilliseconds(20);

    private readonly Dictionary<Call, Timing> _timings = [];
    private readonly Facts _facts = new(network);

    private int Node => network.Own.Company.NodeProcessId;

    public async Task<Dictionary<Call, Timing>> RunAsync(List<Call> calls, CancellationToken stop)
    {
        await using SimulatedBackend backend = await OcpiBenchNetwork.StartBackendAsync(
            network.Own.Company, BackendRoles.Emsp, evses: 0, cards: 0);
        await BackendConnection.AddAsync(network.Own.Company, backend, stop);
        await using Caller caller = new(network, _facts);
        await caller.ConnectAsync(stop);
        for (int round = 0; round < rules.Rounds; round++)
        {
            await network.WaitUntilIdleAsync(stop);
            BenchRun.Say($"Round {round + 1} of {rules.Rounds}");
            _facts.StartRound(round + 1);
            foreach (Call call in calls.Where(each => IsDue(each, round)))
            {
                Timing timing = _facts.FindMissing(call) is { } missing
                    ? new(0, $"no response has supplied ${missing}")
                    : await TimeAsync(caller, call, stop);

                if (timing.Failure is { } why && round == 0)
                {
                    BenchRun.Say($"Failed: {call.Label}: {why}");
                }
                else if (timing.Ms > RepeatedMsMax)
                {
                    BenchRun.Say($"Slow: {call.Label}: {timing.Ms:0} ms, {timing.CpuMs:0} of CPU");
                }

                // Some changes are possible only once.
                if (_timings.GetValueOrDefault(call) is not { Failure: null } best
                    || (timing.Failure is null && timing.Ms < best.Ms))
                {
                    _timings[call] = timing;
                }
            }
        }

        return _timings.Where(each => IsTimed(each.Key)).ToDictionary();
    }

    private bool IsTimed(Call call) => rules.Only?.IsMatch(call.Label) != false;

    private bool IsDue(Call call, int round)
    {
        if (!IsTimed(call))
        {
            return round == 0 && call.Captures.Length > 0;
        }

        // A list with one page has no cursor.
        return _timings.GetValueOrDefault(call) is not { Ms: > RepeatedMsMax }
            && !(call.IsFiltered && (_facts.FindMissing(call) == Facts.Next || OverLimitMax
                <= _timings.Count(x => x.Key.Operation == call.Operation && x.Value.IsOverLimit)));
    }

    private async Task<Timing> TimeAsync(Caller caller, Call call, CancellationToken stop)
    {
        using CancellationTokenSource late = CancellationTokenSource.CreateLinkedTokenSource(stop);
        late.CancelAfter(rules.Limit);
        (double cpu, double memory) = (ProcessUse.CpuSeconds(Node), ProcessUse.OwnMb(Node));
        double peak = memory;
        await using ITimer sampling = TimeProvider.System.CreateTimer(
            _ => peak = Math.Max(peak, ProcessUse.OwnMb(Node)), null, s_sample, s_sample);
        long started = Stopwatch.GetTimestamp();
        try
        {
            Response response = await caller.CallAsync(call, late.Token);
            Timing timing = Measure();
            if (response.Failure is { } failure)
            {
                string text = Encoding.UTF8.GetString(response.Bytes).ReplaceLineEndings(" ");
                return new(0, $"{failure}: {text[..Math.Min(text.Length, FailureShownMax)]}");
            }

            if (!call.IsFiltered)
            {
                _facts.Capture(call, response.Bytes);
            }

            bool isText = response.MediaType is "text/csv" or "application/jsonl";
            return timing with
            {
                Bytes = response.Bytes.Length,
                IsFile = isText || call.Operation.Path.EndsWith("file", StringComparison.Ordinal)
                    || call.Operation.Path.EndsWith(".parquet", StringComparison.Ordinal),
                Rows = isText ? response.Bytes.AsSpan().Count((byte)'\n') : 0,
            };
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            Timing timing = Measure() with { IsOverLimit = true };

            // The node may still work on it, which would slow the next calls.
            await network.WaitUntilIdleAsync(stop);
            return timing;
        }
        catch (HttpRequestException broken)
        {
            network.Own.Company.RequireRunning();
            return new(0, broken.Message);
        }

        Timing Measure() => new(Stopwatch.GetElapsedTime(started).TotalMilliseconds)
        {
            CpuMs = 1_000 * (ProcessUse.CpuSeconds(Node) - cpu),
            PeakMb = peak,
            RiseMb = peak - memory,
        };
    }
}
