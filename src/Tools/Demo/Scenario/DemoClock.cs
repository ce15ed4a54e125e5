using System.Collections.Concurrent;
using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>Reads the ledger clock, and changes its speed by a vote of the companies.</summary>
internal sealed class DemoClock(DemoWorld world)
{
    /// <summary>How many times longer than the last ones a vote may take.</summary>
    private const int VoteMargin = 5;

    private const int ReactionMaxMs = 30_000;

    private readonly ConcurrentQueue<(DemoCompany Company, LedgerClock Clock)> _devices = [];

    /// <summary>The duration of the last vote, or half of the previous value if that is more.
    /// </summary>
    private double _voteMs;

    /// <summary>The ledger clock as of the last change or <see cref="ReadAsync"/>.</summary>
    public LedgerClock Ledger { get; } = new(TimeProvider.System);

    /// <summary>The wall time to allow for slowing the clock down on this machine.</summary>
    public TimeSpan Reaction => TimeSpan.FromMilliseconds(Math.Clamp(
        VoteMargin * Math.Max(_voteMs, world.Decisions.Percentile(50)),
        world.Options.Once ? 1_000 : 2_000,
        ReactionMaxMs));

    /// <summary>Halves a speed until a reaction fits into the ledger time that is left.</summary>
    public static int FactorWithin(TimeSpan left, TimeSpan reaction, int factor) =>
        factor > 1 && reaction * factor > left ? FactorWithin(left, reaction, factor / 2) : factor;

    /// <summary>
    /// Runs the clock until a condition holds. It slows down as a deadline comes closer, and runs
    /// in real time from then on.
    /// </summary>
    public Task RunAsync(Timestamp deadline, Func<bool> isDone, CancellationToken stop) =>
        world.UntilAsync(
            "the car",
            async () =>
            {
                int factor =
                    FactorWithin(deadline.Since(Ledger.Now), Reaction, world.Options.ClockFactor);
                await (isDone() || factor == Ledger.Factor
                    ? Task.CompletedTask
                    : SetAsync(factor, stop));
                return isDone();
            },
            hasEnded => hasEnded,
            stop);

    /// <summary>Keeps a device's clock right while its node cannot announce a new speed.</summary>
    public void Add(DemoCompany company, LedgerClock device) => _devices.Enqueue((company, device));

    public async Task ReadAsync(DemoCompany company, CancellationToken stop)
    {
        StatusAnswer status = await company.Control.StatusAsync(stop);
        foreach (LedgerClock clock in _devices.Where(each => !each.Company.IsUp)
            .Select(each => each.Clock).Append(Ledger))
        {
            clock.Set(Timestamp.Parse(status.LedgerNow), clock.WallNow, status.ClockFactor);
        }
    }

    public Task SetAsync(int factor, CancellationToken stop) =>
        SetAsync(factor, rules => rules, stop);

    /// <summary>
    /// Has a quorum vote for the speed and for another change. Operators get as much wall time to
    /// accept a reservation as at normal speed, up to the rules' maximum.
    /// </summary>
    public async Task SetAsync(int factor, Func<Rules, Rules> change, CancellationToken stop)
    {
        IReadOnlyList<DemoCompany> up = world.Up;
        if (up.Count < world.Quorum)
        {
            throw UserException.Unreachable("Too few nodes are running to change the clock.");
        }

        long started = Stopwatch.GetTimestamp();
        (Rules rules, int votesNeeded, _, _) = await up[0].Control.RulesAsync(stop);
        SetRules vote = new(change(rules) with
        {
            Version = rules.Version + 1,
            ClockFactor = factor,
            DecisionMaxMs = Math.Min(Rules.DecisionMostMs, Rules.Default.DecisionMaxMs * factor),
        });
        await Task.WhenAll(up.Take(votesNeeded).Select(each => world.IsLasting
            ? each.SubmitAsync(vote, stop)
            : each.SubmitAsync(vote, world.Decisions, stop)));
        await world.UntilAsync(
            "the ledger clock to change its speed",
            () => Task.WhenAll(up.Select(each => each.Control.RulesAsync(stop))),
            all => all.All(each => each.Rules.Version > rules.Version),
            stop);
        await ReadAsync(up[0], stop);
        _voteMs = Math.Max(Stopwatch.GetElapsedTime(started).TotalMilliseconds, _voteMs / 2);
    }
}
