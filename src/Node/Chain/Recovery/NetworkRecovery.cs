using System.Collections.Immutable;
using System.Threading.Channels;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Recovery;

/// <summary>
/// Passes the operator's steps of a recovery to the replicator, which runs the protocol. Each step
/// returns after its effects are on disk. Thread-safe.
/// </summary>
internal sealed class NetworkRecovery(
    Replicator replicator,
    RecoveryStore store,
    LedgerClient ledger,
    NodeKeys keys,
    IPeerChannel peers,
    ChannelWriter<OwnInput> inputs,
    TimeProvider wall)
{
    private volatile RecoveryView? _view;
    private volatile bool _isForced;

    /// <summary>The progress as of the last write; null while the node repairs its chain.</summary>
    public RecoveryView? View => _view;

    public RecoveryStore Store => store;

    /// <inheritdoc cref="ChainView.ClaimedHeight"/>
    public long ClaimedHeight => store.IsRestored ? peers.Heights.Highest : 0;

    private bool IsBehind => ClaimedHeight > ledger.State.Height;

    /// <summary>Returns why the node accepts no transaction; null if it does.</summary>
    public static string? WhyPaused(RecoveryStore store, IPeerChannel peers, LedgerState state) =>
        !store.IsPaused(state) ? null
        : peers.Heights.Highest > state.Height
            ? "this node was restored from a backup and is fetching the later blocks"
        : "this node was restored from a backup and is the only member, so it may lack decided "
            + "blocks; run 'tomada network recover'";

    /// <inheritdoc cref="SplitGuard.WhyNotSign"/>
    public string? WhyNotSign(RecoveryView view) =>
        _isForced ? null : SplitGuard.WhyNotSign(view.State.Height, view.Status, peers.Heights);

    /// <summary>Updates the view. The loop calls this when its outputs are on disk.</summary>
    public void Publish()
    {
        if (!ReferenceEquals(_view?.Status, replicator.Recovery)
            || !ReferenceEquals(_view?.State, replicator.State))
        {
            _view = new RecoveryView(replicator.Recovery, replicator.State);
        }
    }

    /// <summary>Offers a new voting key to the participants. This is not binding yet.</summary>
    /// <returns>False if the node is still switching to another key.</returns>
    public async Task<bool> StartAsync(
        ImmutableSortedSet<CompanyId> participants, bool isBreak, bool isForced,
        CancellationToken stop)
    {
        LedgerState state = ledger.State;
        KeyChange.VotingKey key =
            (KeyChange.VotingKey)keys.Prepare(KeyKind.Voting, state.Network, ledger.Self, wall);
        if (key.Key == state.Members.GetValueOrDefault(ledger.Self)?.VotingKey)
        {
            return false;
        }

        (store.Offered, _isForced) = (key, isForced);
        await StepAsync(new ReplicatorInput.Recover(participants, key, isBreak), stop);
        return true;
    }

    /// <summary>Applies blocks from a mirror with the same checks as blocks from a peer.</summary>
    public Task ImportAsync(PeerMessage.BlockAnswer blocks, CancellationToken stop)
    {
        // An imported block may put the offered key into force, and must not end the pause.
        store.Offered = null;
        return StepAsync(
            new ReplicatorInput.Received(ledger.Self, PeerMessage.Codec.Encode(blocks)), stop);
    }

    /// <summary>Gives the replicator one input.</summary>
    public async Task StepAsync(ReplicatorInput input, CancellationToken stop)
    {
        TaskCompletionSource done = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await inputs.WriteAsync(new OwnInput.Ready(input, done), stop);
        await done.Task.WaitAsync(stop);
    }

    /// <summary>Lists the health problems that concern recovery.</summary>
    public IEnumerable<HealthFinding> Check()
    {
        if (store.IsPaused(ledger.State) && !IsBehind)
        {
            yield return new HealthFinding(
                HealthCodes.RecoveryNeeded,
                "",
                "This node was restored, and knows no other member. If a company has joined since "
                    + "the backup, wait until its node connects. Otherwise, no block is decided "
                    + "until you run 'tomada network recover'"
                    + (store.HasShippedBlocks ? "." : " with --mirror or --accept-loss."));
        }

        if (_view?.Status.Conflict is { } conflict)
        {
            yield return new HealthFinding(HealthCodes.RecoveryConflict, "", conflict.Message);
        }
    }
}

/// <summary>The status of a recovery, and the ledger state that it refers to.</summary>
internal sealed record RecoveryView(RecoveryStatus Status, LedgerState State);
