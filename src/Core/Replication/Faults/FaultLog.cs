using System.Collections.Immutable;
using Tomada.Ledger;

namespace Tomada.Replication;

/// <summary>Collects failures of the rules for the node's log, and keeps them for its status.
/// </summary>
internal sealed class FaultLog(ReplicaClock clock)
{
    private const string BlockedKey = "blocked";

    // Keys name a company and a kind of transaction or work, so their number is bounded.
    private readonly SortedDictionary<string, Recent> _recent = new(StringComparer.Ordinal);
    private readonly List<RuleFault> _new = [];

    /// <summary>Recent problems, for any thread. Parked work is in the state instead.</summary>
    public ImmutableArray<string> Problems { get; private set; } = [];

    /// <summary>Why the node has stopped following the ledger; null while it follows.</summary>
    public RuleFault? Standstill { get; private set; }

    /// <summary>Returns whether such a transaction of the same company failed recently.</summary>
    public bool IsSuspect(SignedTransaction transaction) =>
        _recent.Count > 0 && _recent.ContainsKey(KeyOf(transaction));

    public void Failed(SignedTransaction transaction, Exception error) => Add(
        KeyOf(transaction),
        RuleFaultKind.Transaction,
        $"{transaction.Content.Body.Kind} {transaction.Id} of {transaction.Content.Company} was "
            + $"left out of the ledger because {Containment.Describe(error)}.",
        error);

    public void Parked(TimerWork work, Exception error) => Add(
        $"parked {work.Kind} {work.Deadline}",
        RuleFaultKind.Parked,
        $"Timer work must be parked: {work}: {Containment.Describe(error)}.",
        error);

    public void Rejected(Seal seal, Exception error) => Add(
        $"proposal {seal.Proposer}",
        RuleFaultKind.Proposal,
        $"Block {seal.Height} by {seal.Proposer} was rejected because "
            + $"{Containment.Describe(error)}.",
        error);

    public void Blocked(LedgerState tip, RuleFailure failure)
    {
        string where = failure.Part.Work is { } work ? $" in {work}" : "";
        string why = tip.Edition.ParksFailedWork
            ? "This work cannot be parked"
            : $"Edition {tip.Edition.Number} cannot park work";
        Add(
            BlockedKey,
            RuleFaultKind.Blocked,
            $"This node cannot build block {tip.Height + 1}{where}: "
                + $"{Containment.Describe(failure.Error)}. {why}: install a corrected version.",
            failure.Error);
    }

    /// <summary>Stops the node from following the ledger until it is restarted.</summary>
    public void Stop(long height, string why, Exception? error)
    {
        Standstill = new RuleFault(
            RuleFaultKind.Standstill,
            $"This node stopped at block {height - 1} because it cannot repeat the decided block "
                + $"{height}: {why}. Install the version that the other members run.",
            error,
            IsRepeated: false);
        _new.Add(Standstill);
    }

    /// <summary>Notes that a block was decided, so this node is not blocked any more.</summary>
    public void OnBlock()
    {
        if (_recent.Remove(BlockedKey))
        {
            Publish();
        }
    }

    /// <summary>Forgets the faults that have not recurred for a while.</summary>
    public void OnTick()
    {
        long oldest = clock.NowMs - ReplicationLimits.FaultMemoryMs;
        if (_recent.Count == 0)
        {
            return;
        }

        foreach ((string key, _) in _recent.Where(each => each.Value.AtMs < oldest).ToArray())
        {
            _recent.Remove(key);
            Publish();
        }
    }

    /// <summary>Hands over the faults since the last call.</summary>
    public void MoveTo(OutputBuilder output)
    {
        output.Faults.AddRange(_new);
        _new.Clear();
    }

    private static string KeyOf(SignedTransaction transaction) =>
        $"transaction {transaction.Content.Company} {transaction.Content.Body.Kind}";

    private void Add(string key, RuleFaultKind kind, string text, Exception error)
    {
        _new.Add(new RuleFault(kind, text, error, IsRepeated: _recent.ContainsKey(key)));
        _recent[key] = new Recent(kind, text, clock.NowMs);
        Publish();
    }

    private void Publish() => Problems =
    [
        .. _recent.Values.Where(each => each.Kind != RuleFaultKind.Parked)
            .Select(each => each.Text),
    ];

    private sealed record Recent(RuleFaultKind Kind, string Text, long AtMs);
}
