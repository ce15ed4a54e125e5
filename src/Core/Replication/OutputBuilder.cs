using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>Collects the effects of one step.</summary>
internal sealed class OutputBuilder
{
    private bool _hasAny;

    public List<DurableRecord> Votes { get; } = [];

    public List<AppendedBlock> Append { get; } = [];

    public List<SignedTransaction> PendingAdded { get; } = [];

    public List<TransactionId> PendingRemoved { get; } = [];

    public List<OutgoingMessage> Send { get; } = [];

    public List<BlockService> Serve { get; } = [];

    public List<SyncInput> Syncing { get; } = [];

    public List<OlderBlocks> Older { get; } = [];

    public List<HeadInput> Heads { get; } = [];

    public List<OutlookInput> Outlooks { get; } = [];

    public List<EndedTransaction> Ended { get; } = [];

    public List<RefusedInput> Refusals { get; } = [];

    public List<HeardVotes> Heard { get; } = [];

    public List<Evidence> Found { get; } = [];

    public List<LateVote> Recall { get; } = [];

    public List<RuleFault> Faults { get; } = [];

    public LostVote? Lost { get; set; }

    public RecoveryRecord? Recovery { get; set; }

    public SnapshotHead? FarAhead { get; set; }

    /// <summary>Takes up what consensus wants written, sent and counted.</summary>
    public void Add(Output consensus)
    {
        Votes.AddRange(consensus.Persist.AsSpan());
        foreach (Outgoing each in consensus.Send)
        {
            Send.Add(new OutgoingMessage(each.To, new PeerMessage.Voting(each.Message)));
        }

        foreach (Refusal refusal in consensus.Refusals)
        {
            Refusals.Add(
                new RefusedInput(refusal.From, refusal.Reason.ToString(), refusal.Detail));
        }
    }

    /// <summary>Returns what was collected, and starts again empty.</summary>
    public ReplicatorOutput Take()
    {
        // The node ignores an empty output, so every effect must count here or in the lists.
        _hasAny = Lost is not null || Recovery is not null || FarAhead is not null;
        ReplicatorOutput taken = new()
        {
            Votes = Take(Votes),
            Append = Take(Append),
            PendingAdded = Take(PendingAdded),
            PendingRemoved = Take(PendingRemoved),
            Send = Take(Send),
            Serve = Take(Serve),
            Syncing = Take(Syncing),
            Older = Take(Older),
            Heads = Take(Heads),
            Outlooks = Take(Outlooks),
            Ended = Take(Ended),
            Refusals = Take(Refusals),
            Heard = Take(Heard),
            Found = Take(Found),
            Recall = Take(Recall),
            Faults = Take(Faults),
            Lost = Lost,
            Recovery = Recovery,
            FarAhead = FarAhead,
            IsEmpty = !_hasAny,
        };
        (Lost, Recovery, FarAhead) = (null, null, null);
        return taken;
    }

    private ImmutableArray<T> Take<T>(List<T> collected)
    {
        if (collected.Count == 0)
        {
            return [];
        }

        ImmutableArray<T> taken = [.. collected];
        collected.Clear();
        _hasAny = true;
        return taken;
    }
}
