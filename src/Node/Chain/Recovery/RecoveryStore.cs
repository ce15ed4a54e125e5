using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Recovery;

/// <summary>
/// Stores what the node signed and accepted for a recovery. It also keeps a restored sole member
/// from voting: no peer can supply the blocks that it lost, so it would fork its own log.
/// </summary>
internal sealed partial class RecoveryStore
{
    /// <summary>The meta row that <c>tomada restore</c> writes.</summary>
    public const string RestoredKey = "restored";

    private const string RecordKey = "recovery";

    private readonly CompanyId _self;
    private readonly Timestamp _openedAt;
    private readonly ILogger _logger;
    private volatile byte[]? _restored;
    private volatile KeyChange.VotingKey? _offered;

    public RecoveryStore(NodeStore store, CompanyId self, TimeProvider wall, ILogger logger)
    {
        (_self, _logger) = (self, logger);
        _openedAt = new Timestamp(wall.GetUtcNow().ToUnixTimeMilliseconds());
        _restored = store.ReadMeta(RestoredKey);
    }

    /// <summary>The new voting key that this node has offered for a recovery, if any.</summary>
    public KeyChange.VotingKey? Offered
    {
        get => _offered;
        set => _offered = value;
    }

    /// <summary>Whether the node was restored, and no block has shown since that it is current.
    /// </summary>
    public bool IsRestored => _restored is not null;

    /// <summary>Whether the restore replayed the shipped blocks without a gap.</summary>
    public bool HasShippedBlocks => _restored.AsSpan().SequenceEqual("events"u8);

    /// <summary>Reads the record. A new member starts with the breaks of its invitation.</summary>
    public static RecoveryRecord Read(NodeStore store) => store.ReadMeta(RecordKey) is { } bytes
        ? RecoveryRecord.Codec.Decode(bytes)
        : RecoveryRecord.Empty with { Accepted = JoinInvitation.ReadFrom(store)?.Breaks ?? [] };

    /// <summary>Stores the breaks that a follower's operator accepts.</summary>
    public static void Accept(NodeStore store, ImmutableArray<Digest> breaks)
    {
        RecoveryRecord record = Read(store);
        if (breaks.Except(record.Accepted).Any())
        {
            IEnumerable<Digest> all =
                record.Accepted.Union(breaks).TakeLast(ReplicationLimits.AcceptedBreaksMax);
            byte[] bytes = RecoveryRecord.Codec.Encode(record with { Accepted = [.. all] });
            store.Write(new StoreBatch { Meta = [new MetaRecord(RecordKey, bytes)] });
        }
    }

    /// <summary>Returns whether the node is a restored sole member, which must not vote.</summary>
    public bool IsPaused(LedgerState state) =>
        IsRestored && state.Members.Count == 1 && state.Members.ContainsKey(_self);

    /// <summary>Returns whether the node may sign with a voting key after this state.</summary>
    public bool MayUse(PublicKey key, LedgerState state) => !IsPaused(state) || key == Offered?.Key;

    /// <summary>Adds to a batch what must be on disk together with these outputs.</summary>
    public StoreBatch AddTo(StoreBatch batch, List<ReplicatorOutput> outputs)
    {
        if (outputs.FindLast(each => each.Recovery is not null)?.Recovery is { } record)
        {
            MetaRecord row = new(RecordKey, RecoveryRecord.Codec.Encode(record));
            batch = batch with { Meta = batch.Meta.Add(row) };
        }

        if (batch.Blocks.IsEmpty)
        {
            return batch;
        }

        foreach (AppliedBlock block in
            outputs.SelectMany(each => each.Append).Select(each => each.Applied))
        {
            if (block.After.MemberHistory.GetValueOrDefault(block.Seal.Height)?.Change
                is MemberChange.Recover { Plan: var plan })
            {
                LogRecovered(block.Seal.Height, block.Digest, plan.Kind, plan.Removed);
            }

            if (IsRestored && IsCurrent(block))
            {
                _restored = null;
                batch = batch with { Also = batch.Also + (db => MetaRows.Remove(db, RestoredKey)) };
            }
        }

        return batch;
    }

    /// <summary>
    /// Returns whether a block shows that the restored chain is complete: it is this node's own
    /// recovery, or a network of several members decided it since this node started.
    /// </summary>
    private bool IsCurrent(AppliedBlock block) => block.After.Members.Count > 1
        ? block.Seal.Time >= block.After.Clock.ToLedger(_openedAt)
        : Offered is { } offered
            && block.After.Members.GetValueOrDefault(_self)?.VotingKey == offered.Key;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Applied recovery block {Height} ({Digest}). Kind: {Kind}. Removed members: "
            + "[{Removed}].")]
    private partial void LogRecovered(
        long height, Digest digest, RecoveryKind kind, ImmutableArray<CompanyId> removed);
}
