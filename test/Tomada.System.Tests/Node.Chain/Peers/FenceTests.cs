using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Hosting;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Peers;

/// <summary>Copies of one data directory, and peers that lie about them.</summary>
public sealed class FenceTests
{
    private const int TestMs = 120_000;

    [Fact(Timeout = TestMs)]
    public async Task A_copy_of_a_running_node_stops_and_the_original_keeps_its_link()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        Room room = Room.Random(founders: 2).Silent;
        await using TestPeer a = await TestPeer.StartAsync(room, "br-aaa", stop);
        await using TestPeer b =
            await TestPeer.StartAsync(room, "br-bbb", stop, a.Network.EndPoint);
        await Task.WhenAll(a.EnterAsync(stop), b.EnterAsync(stop));
        string file = Path.Combine(b.Store.DataDirectory, InstanceFile.FileName);
        await Eventually.UntilAsync(() => HasRaisedMark(b));
        using TempDirectory folder = new();
        File.Copy(file, Path.Combine(folder.Path, InstanceFile.FileName));
        using NodeStore store = NodeStore.Open(folder.Path);

        await using PeerNetwork copy = await PeerNetwork.StartAsync(
            b.Config, b.Keys, store, TimeProvider.System,
            NullLogger<PeerNetwork>.Instance, stop);

        await Assert.ThrowsAsync<DataDirectoryException>(() => copy.Fence.Stale.WaitAsync(stop));
        await Eventually.UntilAsync(() => b.Network.Fence.Findings().Any());
        Assert.Equal(HealthCodes.DuplicateNode, b.Network.Fence.Findings().Single().Code);
        Assert.False(b.Network.Fence.Stale.IsCompleted);
        await b.UntilReachableAsync(1, stop);
    }

    [Fact(Timeout = TestMs)]
    public async Task A_restored_copy_connects_only_once_its_original_is_gone()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        Room room = Room.Random(founders: 2).Silent;
        await using TestPeer a = await TestPeer.StartAsync(room, "br-aaa", stop);
        await using TestPeer b =
            await TestPeer.StartAsync(room, "br-bbb", stop, a.Network.EndPoint);
        await Task.WhenAll(a.EnterAsync(stop), b.EnterAsync(stop));
        using TempDirectory drill = new();
        InstanceFile.BeginRestored(drill.Path, TimeProvider.System);
        using NodeStore store = NodeStore.Open(drill.Path);

        await using (PeerNetwork copy = await PeerNetwork.StartAsync(
            b.Config, b.Keys, store, TimeProvider.System, NullLogger<PeerNetwork>.Instance, stop))
        {
            await Task.WhenAny(copy.Fence.Stale, b.Network.Fence.Stale).WaitAsync(stop);
            Assert.False(b.Network.Fence.Stale.IsCompleted);
            await Assert.ThrowsAsync<DataDirectoryException>(() => copy.Fence.Stale);
        }

        Assert.Throws<DataDirectoryException>(
            () => InstanceFile.Open(drill.Path, takesOver: false, TimeProvider.System));
        Assert.Null(InstanceFile.Open(drill.Path, takesOver: true, TimeProvider.System).IsRestored);

        await b.StopAsync();
        InstanceFile.BeginRestored(b.Store.DataDirectory, TimeProvider.System);
        await b.StartAsync(stop);
        await b.EnterAsync(stop);
        await b.UntilReachableAsync(1, stop);
    }

    [Fact(Timeout = TestMs)]
    public async Task Two_members_that_are_restored_together_connect()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        Room room = Room.Random(founders: 2).Silent;
        await using TestPeer a = await TestPeer.StartAsync(room, "br-aaa", stop);
        await using TestPeer b =
            await TestPeer.StartAsync(room, "br-bbb", stop, a.Network.EndPoint);
        await Task.WhenAll(a.EnterAsync(stop), b.EnterAsync(stop));
        await Task.WhenAll(a.StopAsync(), b.StopAsync());
        foreach (TestPeer each in (TestPeer[])[a, b])
        {
            InstanceFile.BeginRestored(each.Store.DataDirectory, TimeProvider.System);
            await each.StartAsync(stop);
        }

        b.Network.AddSeed(HostPort.Parse($"{a.Network.EndPoint}"));
        await Task.WhenAll(a.EnterAsync(stop), b.EnterAsync(stop));
        await b.UntilReachableAsync(1, stop);
    }

    [Fact(Timeout = TestMs)]
    public async Task A_restored_sole_member_replaces_its_original_without_a_peer_to_ask()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using TestPeer sole =
            await TestPeer.StartAsync(Room.Random(founders: 1).Silent, "br-aaa", stop);
        Digest network = (await sole.EnterAsync(stop)).NetworkId;
        using TempDirectory restored = new();
        FakeTimeProvider wall = new(DateTimeOffset.UtcNow);
        InstanceFile.BeginRestored(restored.Path, wall);
        using NodeStore store = NodeStore.Open(restored.Path);
        await using PeerNetwork copy = await PeerNetwork.StartAsync(
            sole.Config, sole.Keys, store, wall, NullLogger<PeerNetwork>.Instance, stop);
        copy.EnterNetwork(network, () => sole.State);
        Assert.Empty(copy.Fence.OwnClaim);

        // Without a claim, it could never connect to a company that joins.
        await Eventually.UntilAsync(() =>
        {
            wall.Advance(PeerLimits.RestoredWaitMax);
            return copy.Fence.OwnClaim.Length > 0;
        });
        Assert.Null(InstanceFile.Open(restored.Path, takesOver: false, wall).IsRestored);
    }

    [Fact]
    public void A_restored_copy_waits_for_every_member_or_for_a_time_without_a_rejection()
    {
        FakeTimeProvider wall = new();
        OriginalWatch watch = new(wall);
        CompanyId[] others = [CompanyId.Parse("br-bbb"), CompanyId.Parse("br-ccc")];
        Original Observe(int peer, long sequence, bool isAccepted) =>
            watch.Observe(others[peer], new InstanceMark(1, sequence, 1), isAccepted, others);

        Assert.Equal(Original.Unknown, Observe(0, 3, isAccepted: true));
        wall.Advance(PeerLimits.RestoredWaitMax);
        Assert.Equal(Original.Unknown, Observe(1, 7, isAccepted: false));
        Assert.Equal(Original.Unknown, Observe(0, 3, isAccepted: true));
        wall.Advance(PeerLimits.RestoredWaitMax);
        Assert.Equal(Original.Gone, Observe(0, 3, isAccepted: true));
        Assert.Equal(Original.Running, Observe(1, 8, isAccepted: false));
    }

    [Fact(Timeout = TestMs)]
    public async Task A_restart_is_never_taken_for_a_copy()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        Room room = Room.Random(founders: 2).Silent;
        await using TestPeer a = await TestPeer.StartAsync(room, "br-aaa", stop);
        await using TestPeer b =
            await TestPeer.StartAsync(room, "br-bbb", stop, a.Network.EndPoint);
        await Task.WhenAll(a.EnterAsync(stop), b.EnterAsync(stop));
        await Eventually.UntilAsync(
            () => a.Network.Fence.NewestClaimOf(b.Network.Self.Member).Length > 0
                && HasRaisedMark(b));

        await b.StopAsync();
        await b.StartAsync(stop);
        await b.EnterAsync(stop);
        await b.UntilReachableAsync(1, stop);

        Assert.False(b.Network.Fence.Stale.IsCompleted);
        Assert.Empty(a.Network.Fence.Findings());
    }

    [Fact(Timeout = TestMs)]
    public async Task A_node_that_never_had_a_peer_does_not_become_newer_by_starting_later()
    {
        await using TestPeer alone = await TestPeer.StartAsync(
            Room.Random(founders: 2).Silent, "br-aaa", TestContext.Current.CancellationToken);
        AssertKeepsGeneration(alone.Store.DataDirectory);
    }

    [Fact]
    public void An_abandoned_restore_does_not_become_newer_by_starting_later()
    {
        using TempDirectory folder = new();
        LocalRestore.Run(folder.Path, DateTimeOffset.UtcNow, null, review: false, (_, _, _) => { });
        AssertKeepsGeneration(folder.Path);
    }

    [Fact]
    public void Only_the_companys_own_signature_in_this_network_proves_a_newer_copy()
    {
        using TempDirectory one = new();
        using TempDirectory other = new();
        using NodeKeys own =
            NodeKeys.Create(one.Path, CompanyId.Parse("br-aaa"), TimeProvider.System);
        using NodeKeys liar =
            NodeKeys.Create(other.Path, CompanyId.Parse("br-bbb"), TimeProvider.System);
        Digest tag = new Invitation(Room.Random(2).Network).Tag;
        InstanceMark mark = new(InstanceMark.NumberMax, InstanceMark.NumberMax, 1);

        Assert.Equal(mark, Read(own.IdentityKey, own, tag)?.Mark);
        Assert.Null(Read(own.IdentityKey, liar, tag));
        Assert.Null(Read(liar.IdentityKey, liar, tag));
        Assert.Null(Read(own.IdentityKey, own, Digest.Of([1])));

        InstanceClaim? Read(PublicKey key, NodeKeys signer, Digest network)
        {
            byte[] bytes = InstanceClaim.Codec.Encode(
                new(key, mark, signer.SignIdentity(InstanceClaim.SignedMessage(network, mark))));
            Assert.InRange(bytes.Length, 1, InstanceClaim.BytesMax - 1);
            return InstanceClaim.Read(bytes, own.IdentityKey, tag);
        }
    }

    [Fact]
    public void A_takeover_passes_a_generation_from_the_future_and_replaces_a_damaged_file()
    {
        using TempDirectory folder = new();
        InstanceMark future = new(InstanceMark.NumberMax - 9, 4, 1);
        Assert.True(new InstanceFile(new(1, 1, 1), [], future).TrySave(folder.Path));
        Assert.Throws<DataDirectoryException>(() => Open(takesOver: false));
        Assert.True(future.IsOlderThan(Open(takesOver: true).Own));

        File.WriteAllText(Path.Combine(folder.Path, InstanceFile.FileName), "{");
        Assert.Contains(
            "--take-over",
            Assert.Throws<DataDirectoryException>(() => Open(takesOver: false)).Message,
            StringComparison.Ordinal);
        Assert.Null(Open(takesOver: true).Newer);

        InstanceFile Open(bool takesOver) =>
            InstanceFile.Open(folder.Path, takesOver, TimeProvider.System);
    }

    private static void AssertKeepsGeneration(string directory)
    {
        FakeTimeProvider later = new(DateTimeOffset.UtcNow.AddDays(30));
        Assert.InRange(
            InstanceFile.Open(directory, takesOver: false, later).Own.Generation,
            1, later.GetUtcNow().AddDays(-1).ToUnixTimeMilliseconds());
    }

    private static bool HasRaisedMark(TestPeer peer) => InstanceFile
        .Open(peer.Store.DataDirectory, takesOver: false, TimeProvider.System).Own.Sequence > 0;
}
