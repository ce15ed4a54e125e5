using Tomada.Ledger;

namespace Tomada.Demo.Scenario;

/// <summary>Changes the speed of the ledger clock, and the rules that go with it.</summary>
internal sealed class DemoClock(DemoWorld world)
{
    private int _rulesVersion = Rules.Default.Version;

    /// <summary>
    /// Length of a settlement period from the next change on; null for manual closing.
    /// </summary>
    public long? PeriodMs { get; set; }

    /// <summary>Time allowed for a payment, from the next change on.</summary>
    public long? PaymentMs { get; set; }

    /// <summary>
    /// Has two of the three members vote for the same rules, which is a quorum. Operators get as
    /// much wall time to accept a reservation as at normal speed, up to the rules' maximum.
    /// </summary>
    public async Task SetAsync(int factor, CancellationToken stop)
    {
        SetRules vote = new(Rules.Default with
        {
            Version = ++_rulesVersion,
            ClockFactor = factor,
            DecisionMaxMs = Math.Min(Rules.DecisionMostMs, Rules.Default.DecisionMaxMs * factor),
            PeriodMs = PeriodMs,
            PaymentMs = PaymentMs,
        });
        await Task.WhenAll(
            world.A.SubmitAsync(vote, world.Decisions, stop),
            world.B.SubmitAsync(vote, world.Decisions, stop));
        await world.UntilAsync(
            "the ledger clock to change its speed",
            () => world.StatusesAsync(stop),
            all => all.All(each => each.ClockFactor == factor),
            stop);
    }
}
