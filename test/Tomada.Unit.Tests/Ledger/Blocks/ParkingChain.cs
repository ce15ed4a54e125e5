using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Blocks;

/// <summary>Continues a world's chain with blocks that may park work, and checks each.</summary>
internal sealed class ParkingChain(LedgerWorld world, LedgerState state)
{
    private const int Lane = 1;
    private long _number;

    public LedgerState State { get; private set; } = state;

    public List<AppliedBlock> Blocks { get; } = [];

    public void Submit(CompanyId company, Body body)
    {
        Timestamp time = State.Time.Plus(TimeSpan.FromSeconds(1));
        Append(time, world.Transaction(company, body, Lane, ++_number, time));
        Assert.True(Blocks[^1].Entries.OfType<TransactionEntry>().Single().Outcome.IsApplied);
    }

    /// <summary>A quorum votes for rules that differ only in their version.</summary>
    public void VoteForNextRules()
    {
        SetRules vote = new(State.Rules with { Version = State.Rules.Version + 1 });
        Submit(LedgerWorld.A, vote);
        Submit(LedgerWorld.B, vote);
    }

    public void Recover()
    {
        RecoveryPlan plan = world.PlanOf(RecoveryKind.Resume, LedgerWorld.A, LedgerWorld.B);
        Timestamp time = State.Time.Plus(TimeSpan.FromSeconds(1));
        Assert.True(
            RecoveryBlocks.TryBuild(
                State, plan, time, LedgerWorld.Verify, out AppliedBlock? made, out string? why),
            why);
        State = made.After;
        Blocks.Add(made);
    }

    /// <summary>Appends blocks until no deadline is left before the limit.</summary>
    public void RunDeadlines(Timestamp? until = null)
    {
        while (State.NextDeadline is { } due && !(due > until))
        {
            Append(new Timestamp(Math.Max(due.UnixMs, State.Time.UnixMs + 1)));
        }
    }

    private void Append(Timestamp time, params SignedTransaction[] transactions)
    {
        AppliedBlock made = Containment.Build(
            State, transactions, time, LedgerWorld.A, [1], LedgerWorld.Verify).Block!;
        Assert.False(made.IsEmpty);
        Assert.True(
            BlockExecution.TryApply(State, made.Block, LedgerWorld.Verify, out _, out string? why),
            why);
        Invariants.Check(made.After);
        State = made.After;
        Blocks.Add(made);
    }
}
