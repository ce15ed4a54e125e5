using System.Diagnostics.Metrics;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Common;

/// <summary>
/// The node's counters. Their names are stable, because operators' dashboards use them.
/// </summary>
public sealed class NodeMetrics : IDisposable
{
    /// <summary>The meter that every part of the node counts on.</summary>
    public const string MeterName = "Tomada.Node";

    private readonly Meter _meter = new(MeterName);
    private readonly Counter<long> _blocks;
    private readonly Counter<long> _transactions;
    private readonly Counter<long> _refusedInputs;
    private readonly Counter<long> _contradictions;
    private readonly Counter<long> _ruleFaults;

    public NodeMetrics()
    {
        _blocks = _meter.CreateCounter<long>("tomada.blocks", "{block}", "Blocks appended.");
        _transactions = _meter.CreateCounter<long>(
            "tomada.transactions", "{transaction}", "Transactions decided, by outcome.");
        _refusedInputs = _meter.CreateCounter<long>(
            "tomada.refused_inputs",
            "{input}",
            "Rejected inputs, by API and reason.");
        _contradictions = _meter.CreateCounter<long>(
            "tomada.contradictions",
            "{evidence}",
            "Conflicting votes detected, by member and kind.");
        _ruleFaults = _meter.CreateCounter<long>(
            "tomada.rule_faults", "{fault}", "Ledger rules that failed, by what the node did.");
    }

    /// <summary>Counts an input that one of the node's APIs rejected.</summary>
    /// <param name="border">peer, control, http or mqtt.</param>
    /// <param name="reason">A stable name.</param>
    public void Refused(string border, string reason) => _refusedInputs.Add(
        1, new KeyValuePair<string, object?>("border", border), new KeyValuePair<string, object?>(
            "reason", reason));

    /// <summary>Counts a proven equivocation.</summary>
    internal void Found(Evidence evidence) => _contradictions.Add(
        1,
        new KeyValuePair<string, object?>("member", evidence.Guilty.Value),
        new KeyValuePair<string, object?>("kind", evidence.Kind.ToString()));

    internal void Failed(RuleFaultKind kind) =>
        _ruleFaults.Add(1, new KeyValuePair<string, object?>("kind", kind.ToString()));

    internal void Decided(AppliedBlock block)
    {
        _blocks.Add(1);
        foreach ((OutcomeCode code, int count) in
            block.Entries.OfType<TransactionEntry>().CountBy(entry => entry.Outcome.Code))
        {
            _transactions.Add(count, new KeyValuePair<string, object?>("outcome", code.ToString()));
        }
    }

    public void Dispose() => _meter.Dispose();
}
