using System.Net;
using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Api.Public;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.PublicApi;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>
/// A company of a released network, alone: it decides nothing and shows its past.
/// </summary>
internal sealed class ReleasedNode : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly NodeMetrics _metrics;
    private readonly NodeKeys _keys;
    private readonly NodeStore _store;
    private readonly Task _running;
    private readonly PublicApiHost _host;

    private ReleasedNode(
        NodeKeys keys,
        NodeStore store,
        NodeMetrics metrics,
        ReplicationLoop loop,
        PublicApiHost host)
    {
        (_keys, _store, _metrics, _host) = (keys, store, metrics, host);
        _running = Task.Run(() => loop.RunAsync(_stop.Token));
        Client = new ApiClient(host.Endpoint);

        // The stored network is a real one, and has open trips.
        Timestamp expires = loop.Desk.WallNow().Plus(TimeSpan.FromDays(1));
        Client.UseToken(new ReaderToken(loop.Desk.State.Network, keys.IdentityKey, expires)
            .Sign(keys.SignIdentity));
    }

    public ApiClient Client { get; }

    /// <param name="directory">What the company stored.</param>
    public static async Task<ReleasedNode> StartAsync(string directory)
    {
        NodeKeys keys = NodeKeys.Load(directory);
        NodeStore store = NodeStore.Open(directory);
        NodeMetrics metrics = new();
        ReplicationLoop loop = ReplicationLoop.Open(
            FoundingService.ReadGenesis(store)!,
            CompanyId.Parse(Path.GetFileName(directory)),
            keys,
            store,
            new Nobody(),
            TimeProvider.System,
            NullLogger.Instance,
            metrics);
        PublicApiHost host = await PublicApiHost.StartAsync(
            new IPEndPoint(IPAddress.Loopback, 0), loop.Desk, store, loop.Log, metrics,
            new StallProofClock(), NullLogger.Instance,
            rate: new AddressRate(100_000, 100_000, TimeSpan.FromSeconds(1)));
        return new ReleasedNode(keys, store, metrics, loop, host);
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await _host.DisposeAsync();
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _store.Dispose();
        _keys.Dispose();
        _metrics.Dispose();
        _stop.Dispose();
    }

    private sealed class Nobody : IPeerChannel
    {
        private readonly Channel<PeerEvent> _silence = Channel.CreateBounded<PeerEvent>(1);

        public ChannelReader<PeerEvent> Incoming => _silence.Reader;

        public void Send(CompanyId? to, ReadOnlyMemory<byte> message)
        {
        }
    }
}
