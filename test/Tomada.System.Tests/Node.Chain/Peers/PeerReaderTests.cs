using Tomada.Ledger;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Peers;

public sealed class PeerReaderTests
{
    [Theory]
    [InlineData(true, false)]
    [InlineData(true, true)]
    [InlineData(false, false)]
    public async Task The_invitation_code_gets_entries_only_of_a_public_simulation(
        bool isSimulated, bool isRestricted)
    {
        using CancellationTokenSource watchdog = new(TimeSpan.FromSeconds(90));
        CancellationToken stop = watchdog.Token;
        Room room = Room.Random(founders: 2);
        await using TestPeer a = await TestPeer.StartAsync(room, "br-aaa", stop);
        Genesis genesis;
        await using (TestPeer b = await TestPeer.StartAsync(room, "br-bbb", stop))
        {
            genesis = (await Task.WhenAll(a.EnterAsync(stop), b.EnterAsync(stop)))[0];
        }

        // Without its quorum, a node broadcasts to every peer that has the code.
        Rules rules = genesis.Draft.Rules with { RestrictedAudit = isRestricted };
        a.State = LedgerState.FromGenesis(
            genesis with { Draft = genesis.Draft with { Rules = rules, Simulated = isSimulated } });
        await using TestPeer stranger = await TestPeer.StartAsync(room, "br-ccc", stop);
        stranger.Network.EnterNetwork(genesis.NetworkId, () => a.State);
        while (!a.Network.Reachable.Contains(stranger.Company))
        {
            await a.Network.Incoming.ReadAsync(stop);
        }

        byte[] entries = PeerMessage.Codec.Encode(new PeerMessage.Gossip([[1, 2, 3]]));
        byte[] request = PeerMessage.Codec.Encode(new PeerMessage.BlockRequest(1));
        a.Network.Send(null, entries);
        a.Network.Send(stranger.Company, entries);
        a.Network.Send(null, request);

        Assert.Equal(
            isSimulated && !isRestricted ? entries : request,
            (await stranger.NextArrivedAsync(stop)).Bytes.ToArray());
    }
}
