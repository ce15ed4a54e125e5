using Microsoft.Extensions.DependencyInjection;
using Tomada.Node.Common;
using Tomada.Node.Control.Staff;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Fencing;

namespace Tomada.Node.Tests.Hosting;

/// <summary>A wrong clock, a disk that was rolled back, and a command with sudo.</summary>
public sealed class MachineSlipTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_sole_member_reports_a_block_from_the_future()
    {
        await using TestNetwork network = new(founders: 1, new TestClock());
        InProcessNode ahead = network.Add();
        await network.StartAsync(Stop);
        await network.AdvanceAsync(TimeSpan.FromHours(2));
        Assert.False(IsReported(ahead));
        await network.TickDuringAsync(ahead.StopAsync());

        InProcessNode corrected = network.Own(new InProcessNode(ahead.Data));
        corrected.Launch();

        await Eventually.UntilAsync(() => corrected.IsStarted && IsReported(corrected));

        static bool IsReported(InProcessNode node) => node.Services
            .GetRequiredService<HealthMonitor>().Problems
            .Any(each => each.Code == HealthCodes.LedgerAhead);
    }

    [Fact]
    public async Task A_rolled_back_node_accepts_no_token_before_a_peer_has_seen_it()
    {
        await using TestNetwork network = new(founders: 2, new TestClock());
        (InProcessNode peer, InProcessNode node) = (network.Add(), network.Add());
        await network.StartAsync(Stop);
        string file = Path.Combine(node.Data, InstanceFile.FileName);

        // A node that has stored no peer has nobody to wait for.
        while (InstanceFile.Read(file, out _)!.Peers.IsEmpty)
        {
            await RaiseMarkAsync();
        }

        byte[] snapshot = await File.ReadAllBytesAsync(file, Stop);
        long rolledBackTo = InstanceFile.Read(file, out _)!.Own.Sequence;

        // The peer stores a mark only with its own next one, and the clock can outrun a message.
        string peerFile = Path.Combine(peer.Data, InstanceFile.FileName);
        while (!InstanceFile.Read(peerFile, out _)!.Peers
            .Any(each => each.Mark.Sequence > rolledBackTo))
        {
            await RaiseMarkAsync();
        }

        await network.TickDuringAsync(Task.WhenAll(peer.StopAsync(), node.StopAsync()));
        await File.WriteAllBytesAsync(file, snapshot, Stop);

        // Its own clock stands still, so that its wait cannot end before the peer is back.
        InProcessNode stale = network.Own(new InProcessNode(node.Data, new TestClock()));
        stale.Launch();
        await stale.RunningAsync(Stop);
        Task<bool> isCurrent = stale.Services.GetRequiredService<StaffServices>().IsCurrentAsync();
        Assert.False(isCurrent.IsCompleted);
        peer.Launch();
        await network.TickDuringAsync(isCurrent);

        Assert.False(await isCurrent);
        await Eventually.UntilAsync(() => stale.HasExited);
        await Assert.ThrowsAsync<DataDirectoryException>(stale.StopAsync);

        async Task RaiseMarkAsync()
        {
            long before = InstanceFile.Read(file, out _)!.Own.Sequence;
            while (InstanceFile.Read(file, out _)!.Own.Sequence == before)
            {
                await network.AdvanceAsync(PeerLimits.AlivePeriod);
            }
        }
    }

    [Fact]
    public async Task A_command_of_root_leaves_only_files_of_the_owner()
    {
        CheckLevel.Require(Environment.IsPrivilegedProcess, "Changing the user needs root.");
        using BackupSite site = new();

        // With this bit, the owner can still read a program that is in root's home.
        string script = $"chown -R 65534 '{site.Root}' && setpriv --securebits +no_setuid_fixup "
            + $"{OutsideProcess.TodayInShell} ocpp key cp1 --data '{site.Data}' >&2 "
            + $"&& find '{site.Data}' '{site.Data}/ocpp' ! -uid 65534";
        await using OutsideProcess shell = OutsideProcess.Start("bash", ["-c", script]);
        Ended ended = await shell.EndAsync(Stop);

        Assert.True(ended is { ExitCode: 0, Output: "" }, ended.ToString());
    }
}
