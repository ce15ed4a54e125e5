using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>Counts and logs the replicator's events that matter to the operator.</summary>
internal sealed partial class OutputReport(NodeMetrics metrics, ILogger logger)
{
    private bool _isHaltTold;

    /// <summary>Reports, once, a standstill that began before the replicator started.</summary>
    public void TellHalt(RuleFault? halt)
    {
        if (halt is not null && !_isHaltTold)
        {
            _isHaltTold = true;
            Tell(halt);
        }
    }

    public void Tell(List<ReplicatorOutput> outputs)
    {
        foreach (ReplicatorOutput output in outputs)
        {
            foreach (AppendedBlock block in output.Append)
            {
                metrics.Decided(block.Applied);
                foreach (TimerWork work in
                    block.Applied.Entries.SelectMany(BlockExecution.ParkedBy))
                {
                    LogParked(logger, block.Applied.Seal.Height, work);
                }
            }

            foreach (RuleFault fault in output.Faults)
            {
                Tell(fault);
            }

            foreach (Evidence found in output.Found)
            {
                metrics.Found(found);
                LogFound(logger, found.Guilty, found.Kind, found.Height, found.Ballot);
            }

            foreach (RefusedInput refusal in output.Refusals)
            {
                metrics.Refused("peer", refusal.Reason);
                LogRefused(logger, refusal.From, refusal.Reason, refusal.Detail);
            }
        }
    }

    private void Tell(RuleFault fault)
    {
        metrics.Failed(fault.Kind);

        // A member can send failing transactions at any rate, and must not fill the log.
        if (!fault.IsRepeated)
        {
            LogFault(logger, fault.Error, fault.Text);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "{Text}")]
    private static partial void LogFault(ILogger logger, Exception? error, string text);

    [LoggerMessage(
        Level = LogLevel.Warning, Message = "Block {Height} parked timer work that failed: {Work}")]
    private static partial void LogParked(ILogger logger, long height, TimerWork work);

    [LoggerMessage(
        Level = LogLevel.Debug,
        Message = "Rejected a message from {From}: {Reason}: {Detail}")]
    private static partial void LogRefused(
        ILogger logger, CompanyId from, string reason, string detail);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Guilty} signed conflicting votes: {Kind} at height {Height} in ballot "
            + "{Ballot}")]
    private static partial void LogFound(
        ILogger logger, CompanyId guilty, EvidenceKind? kind, long height, int ballot);
}
