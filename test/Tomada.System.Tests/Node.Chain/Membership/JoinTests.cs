using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Chain.Tests.Peers;
using Tomada.Node.Configuration;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Membership;

/// <summary>What an invitation does to the node of a newcomer.</summary>
public sealed class JoinTests : IDisposable
{
    // Only a test that hangs meets this.
    private readonly CancellationTokenSource _watchdog = new(TimeSpan.FromSeconds(90));

    private CancellationToken Stop => _watchdog.Token;

    public void Dispose() => _watchdog.Dispose();

    private static NetworkActions DeskOf(TestPeer peer)
    {
        NetworkActions desk = new(
            peer.Config, peer.Keys, peer.Store, peer.Network, TimeProvider.System);
        desk.Opens(peer.Founding);
        return desk;
    }

    private static JoinInvitation Invitation(Digest network, params ImmutableArray<HostPort> at) =>
        new("nordeste", network, new TrustAnchor(0, network), at);

    [Fact]
    public async Task A_second_invitation_is_dialled_when_the_first_named_no_address()
    {
        Room alone = Room.Random(founders: 1).Silent;
        Room room = alone with { Network = alone.Network with { Founders = 2 } };
        await using TestPeer member = await TestPeer.StartAsync(alone, "br-aaa", Stop);
        Genesis genesis = await member.EnterAsync(Stop);
        await using TestPeer newcomer = await TestPeer.StartAsync(room, "br-bbb", Stop);
        NetworkActions desk = DeskOf(newcomer);

        Assert.Null(desk.Join(Invitation(genesis.NetworkId), null));
        Assert.Equal("JOINING", desk.Phase);
        Assert.Null(desk.Join(Invitation(
            genesis.NetworkId, HostPort.Parse(member.Network.EndPoint.ToString())), null));
        Genesis taken = await newcomer.Founding.Founded.WaitAsync(Stop);
        Assert.Equal(genesis.NetworkId, taken.NetworkId);
    }

    [Fact]
    public async Task Who_signed_another_genesis_must_give_it_up_before_it_joins()
    {
        Room room = Room.Random(founders: 2).Silent;
        await using TestPeer gone = await TestPeer.StartAsync(room, "br-aaa", Stop);
        await using TestPeer bound = await TestPeer.StartAsync(room, "br-bbb", Stop);
        GenesisDraft draft = new(
            "nordeste", [gone.Network.Self, bound.Network.Self], Rules.Default,
            new Timestamp(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds()), true);
        FoundingRecord record = new(draft, [], null);
        bound.Store.Write(new StoreBatch
        {
            Meta =
            [
                new MetaRecord(MetaRecord.FoundingKey, FoundingRecord.Codec.Encode(record)),
            ],
        });
        await bound.StopAsync();
        await bound.StartAsync(Stop);
        NetworkActions desk = DeskOf(bound);

        string? refused = desk.Join(Invitation(Digest.Of([1])), null);
        Assert.Contains("waiting for br-aaa to sign", refused, StringComparison.Ordinal);
        Assert.Contains("tomada network abandon", refused, StringComparison.Ordinal);
        Assert.Equal("FOUNDING", desk.Phase);

        Assert.Null(desk.Abandon());
        Assert.Null(desk.Join(Invitation(Digest.Of([1])), null));
        Assert.Equal("JOINING", desk.Phase);
    }

    [Fact]
    public void An_invitation_knows_whether_another_machine_can_use_it()
    {
        Digest network = Digest.Of([1]);
        Assert.False(Invitation(network).IsReachable);
        Assert.False(Invitation(network, HostPort.Parse("127.0.0.1:8443")).IsReachable);
        Assert.True(Invitation(network, HostPort.Parse("192.0.2.7:8443")).IsReachable);
    }
}
