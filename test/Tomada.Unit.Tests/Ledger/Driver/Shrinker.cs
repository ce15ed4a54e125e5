using System.Collections.Immutable;
using Tomada.Testing.Driver;

namespace Tomada.Ledger.Tests.Driver;

/// <summary>Removes steps from a failing history while it still fails in the same way.</summary>
internal sealed class Shrinker(History history, Failure failure, BlockCheck? extra = null)
{
    /// <summary>Shrinking stops when its attempts have run this many transactions.</summary>
    private const int TransactionsMax = 40_000;

    /// <summary>Runs of up to this many steps are tried at every position.</summary>
    private const int ShortRun = 4;

    private History _shortest = history with { Steps = history.Steps[..failure.Steps] };
    private long _transactions;

    public History Shrink()
    {
        int before;
        do
        {
            before = _shortest.Steps.Length;
            for (int length = before / 2; length >= 1; length -= Math.Max(1, length / 2))
            {
                RemoveRunsOf(length);
            }
        }
        while (_shortest.Steps.Length < before);
        return _shortest;
    }

    /// <summary>Shrinks the history, and describes its blocks and how to replay it.</summary>
    public string Report()
    {
        History shortest = Shrink();
        Transcript log = new(history.Genesis);
        Failure last = new HistoryRun(shortest, extra, log).Run() ?? failure;
        return $"""
            The history of seed {history.Seed} fails: {last.Error.Message}
            Replay it with:
            {DriverTests.SeedVariable}={history.Seed} dotnet {DriverTests.ReplayArguments}
            Shrunk from {history.Steps.Length} steps to {shortest.Steps.Length}:
            {log}
            {last.Error}
            """;
    }

    // From the end, because later steps depend on earlier ones.
    private void RemoveRunsOf(int length)
    {
        int stride = length > ShortRun ? length : 1;
        for (int at = _shortest.Steps.Length - length;
            at >= 0 && _transactions < TransactionsMax;
            at = Math.Min(at - stride, _shortest.Steps.Length - length))
        {
            ImmutableArray<Step> steps = _shortest.Steps.RemoveRange(at, length);
            HistoryRun run = new(history with { Steps = steps }, extra);
            if (run.Run() is { } again && again.Kind == failure.Kind)
            {
                _shortest = history with { Steps = steps[..again.Steps] };
            }

            _transactions += run.Transactions;
        }
    }
}
