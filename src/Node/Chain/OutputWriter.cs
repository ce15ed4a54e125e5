using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Writes what steps of the replicator must never forget: many of them as one write, with one sync.
/// </summary>
internal sealed partial class OutputWriter(
    NodeStore store, LedgerClient desk, LostKey lostKey, RecoveryStore recovery,
    EvidenceStore evidence, ILogger logger)
{
    /// <summary>All of it is on disk when this returns.</summary>
    /// <exception cref="StoreFailedException">It did not get there; the node must stop.</exception>
    public void Write(List<ReplicatorOutput> outputs) =>
        store.Append(recovery.AddTo(BatchOf(outputs), outputs));

    private StoreBatch BatchOf(List<ReplicatorOutput> outputs)
    {
        List<Replication.AppendedBlock> blocks = All(outputs, each => each.Append);
        AppliedBlock? decided = blocks is [.., var last] ? last.Applied : null;
        List<DurableRecord> votes = All(outputs, each => each.Votes);

        // A height that this very write decides is never voted on again.
        votes.RemoveAll(row => row.Height <= decided?.Seal.Height);
        ImmutableArray<MetaRecord> meta = lostKey.Keep(outputs) is { } lost ? [lost] : [];
        meta = meta.AddRange(RestrictionRecord.Raise(desk, blocks));
        return new StoreBatch
        {
            Votes = [.. votes.ConvertAll(
                row => new VoteRecord(row.Height, (int)row.Kind, row.Ballot, row.Bytes))],
            PruneVotesBelow = decided?.Seal.Height,
            Blocks = [.. blocks.ConvertAll(ChainRows.Of)],
            PendingAdded = [.. All(outputs, each => each.PendingAdded)
                .ConvertAll(each => new PendingTransaction(each.Id, each.Encoded))],
            PendingRemoved = [.. All(outputs, each => each.PendingRemoved)],
            Meta = RaisedBy(decided) is { } raised ? meta.Add(raised) : meta,
            Also = evidence.Keep([], All(outputs, each => each.Found)),
            Expendable = evidence.Keep(All(outputs, each => each.Heard), []),
        };
    }

    private static List<T> All<T>(
        List<ReplicatorOutput> outputs, Func<ReplicatorOutput, ImmutableArray<T>> part)
    {
        List<T> all = [];
        foreach (ReplicatorOutput output in outputs)
        {
            all.AddRange(part(output).AsSpan());
        }

        return all;
    }

    /// <summary>The record of another edition, when blocks up to this one raised it.</summary>
    private MetaRecord? RaisedBy(AppliedBlock? newest)
    {
        // The desk still stands where the last write ended.
        if (newest?.After.Edition is not { } edition || edition == desk.State.Edition)
        {
            return null;
        }

        if (!edition.IsKnown)
        {
            LogLater(logger, LaterEditionException.Explain(edition));
        }

        return EditionRecord.Missing(store, edition);
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "{Sentence}")]
    private static partial void LogLater(ILogger logger, string sentence);
}
