using System.Collections.Immutable;
using System.Threading.Channels;
using Tomada.Node.Chain.Log;
using Tomada.Node.Common;
using Tomada.Node.Peers;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>What a peer asks of the chain: blocks, or what is needed for a snapshot.</summary>
internal sealed record ChainRequest(CompanyId To, BlockService? Blocks, SyncMessage? Sync)
{
    public static IEnumerable<ChainRequest> Of(ReplicatorOutput output) =>
    [
        .. output.Serve.Select(each => new ChainRequest(each.To, each, null)),
        .. output.Syncing.Select(each => new ChainRequest(each.From, null, each.Message)),
    ];
}

/// <summary>
/// Sends older blocks to peers that are behind, beside the loop: reading a chain must not delay a
/// vote. An honest peer waits for its answers, so what it asks beyond a few is dropped.
/// </summary>
internal sealed class ChainServer(NodeStore store, PublicLog log, IPeerChannel peers)
{
    private readonly Channel<ChainRequest> _requests = Channel.CreateBounded<ChainRequest>(
        new BoundedChannelOptions(NodeLimits.ChainRequestsMax) { SingleReader = true });

    private readonly ChainReader _reader = new(store, log);

    private ImmutableSortedDictionary<CompanyId, int> _waiting =
        ImmutableSortedDictionary<CompanyId, int>.Empty;

    /// <summary>Whether every request has been served. Thread-safe.</summary>
    public bool IsIdle => Volatile.Read(ref _waiting).Values.All(count => count == 0);

    /// <summary>Takes a request, unless as many of the same peer wait as may.</summary>
    public void Ask(ChainRequest request)
    {
        if (_waiting.GetValueOrDefault(request.To) < NodeLimits.ChainRequestsPerPeerMax
            && _requests.Writer.TryWrite(request))
        {
            Count(request.To, 1);
        }
    }

    /// <summary>
    /// Takes what a peer asks of a node that takes no part yet. Nobody may wait for that: nodes
    /// that start together could all wait for each other.
    /// </summary>
    /// <returns>False when the message asks nothing of the chain.</returns>
    public bool TryAsk(CompanyId from, PeerMessage message)
    {
        ChainRequest? request = message switch
        {
            PeerMessage.BlockRequest { FromHeight: var height } =>
                new ChainRequest(from, new BlockService(from, height), null),
            PeerMessage.Syncing
            {
                Message: SyncMessage.SnapshotAsked or SyncMessage.SealsAsked
                    or SyncMessage.PartAsked or SyncMessage.PrunedChainAsked
            } syncing => new ChainRequest(from, null, syncing.Message),
            _ => null,
        };
        if (request is not null)
        {
            Ask(request);
        }

        return request is not null;
    }

    /// <summary>Answers until stopped.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        await foreach (ChainRequest request in _requests.Reader.ReadAllAsync(stop))
        {
            if (Answer(request) is { } answer)
            {
                peers.Send(request.To, PeerMessage.Codec.Encode(answer));
            }

            Count(request.To, -1);
        }
    }

    private void Count(CompanyId peer, int change) => ImmutableInterlocked.Update(
        ref _waiting, all => all.SetItem(peer, all.GetValueOrDefault(peer) + change));

    private PeerMessage? Answer(ChainRequest request) =>
        _reader.Respond(request.Sync) is { } sync ? new PeerMessage.Syncing(sync)
        : request.Blocks is { } blocks
            ? new PeerMessage.BlockAnswer(_reader.ReadBlocks(blocks.FromHeight))
            : null;
}
