using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Hosting;
using Tomada.Node.Storage;
using static Tomada.Node.Chain.Tests.Membership.MemberSteps;

namespace Tomada.Node.Chain.Tests.Membership;

/// <summary>A founder restores a backup from before it admitted its partner.</summary>
public sealed class RestoredFounderTests : IAsyncLifetime
{
    private readonly TestClock _clock = new();
    private TestNetwork _network = null!;
    private MemberSteps _steps = null!;
    private InProcessNode _founder = null!;
    private InProcessNode _partner = null!;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private string BackupFile => Path.Combine(_network.Folder, "backup");

    public async ValueTask InitializeAsync()
    {
        _network = new(founders: 1, _clock);
        _steps = new(_network, _clock);
        _founder = _network.Add();
        await _network.StartAsync(Stop);
        await _steps.SubmitAsync(_founder, LedgerWorld.Site(_founder.Ledger.Self));
        new BackupMaker(_founder.Data, BackupSite.Silent, TimeProvider.System)
            .Run(BackupFile, null);
        _partner = await _steps.AdmitAsync(TestNetwork.CompanyAt(1), _founder);
    }

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Fact]
    public async Task It_fetches_the_later_blocks_and_resumes_with_its_partner()
    {
        await _network.TickDuringAsync(_partner.StopAsync());
        await RestoreAsync();
        using ControlClient control = ControlClient.Open(_founder.Data);
        RecoveryClient founder = new(control);
        Assert.True((await control.RestoreAsync(Stop)).IsPaused);
        Assert.Contains(
            Get<ReplicationLoop>(_founder).Recovery.Check(),
            each => each.Message.EndsWith("or --accept-loss.", StringComparison.Ordinal));
        await founder.StartAsync(new(AcceptLoss: true), Stop);

        _partner.Launch();
        await _network.TickDuringAsync(_partner.RunningAsync(Stop));
        await _steps.UntilAsync(() => _founder.Ledger.State.Members.Count == 2);

        // The request was for the members of the backup.
        await WaitAsync(founder, now => now.Participants is []);
        using ControlClient other = ControlClient.Open(_partner.Data);
        RecoveryClient[] both = [founder, new(other)];
        await Task.WhenAll(both.Select(ResumeAsync));
        await _steps.SubmitAsync(_partner, LedgerWorld.Site(_partner.Ledger.Self));
        Assert.False((await control.RestoreAsync(Stop)).IsPaused);
    }

    [Fact]
    public async Task It_signs_a_break_only_by_force_while_a_peer_reports_blocks_that_never_come()
    {
        await _steps.PruneAsync(_partner);
        await RestoreAsync();
        using ControlClient control = ControlClient.Open(_founder.Data);
        RecoveryClient founder = new(control);

        await _steps.UntilAsync(() => Reports(_founder, HealthCodes.ChainStalled)
            && !Reports(_founder, HealthCodes.RecoveryNeeded)
            && !Reports(_founder, HealthCodes.VoteWaiting));
        StatusAnswer status = await control.StatusAsync(Stop);
        Assert.Equal(_partner.Ledger.State.Height, status.NetworkHeight);
        Assert.All(
            [status.NotVoting, .. status.Health.Select(each => each.Message)],
            text => Assert.DoesNotContain("network recover", text, StringComparison.Ordinal));
        foreach (bool acceptsLoss in (bool[])[false, true])
        {
            UserException rejected = await Assert.ThrowsAsync<UserException>(
                () => founder.StartAsync(new(AcceptLoss: acceptsLoss), Stop));
            Assert.Contains("later blocks: br-bbb", rejected.Message, StringComparison.Ordinal);
        }

        await founder.StartAsync(new(AcceptLoss: true, Force: true), Stop);
        RecoveryAnswer forced = await WaitAsync(founder, now => now.Plan is not null);
        await founder.SignAsync(forced.Plan!.Digest, Stop);
        await _network.TickDuringAsync(_founder.ReadyAsync(Stop));
        await _steps.SubmitAsync(_founder, LedgerWorld.Site(_founder.Ledger.Self));
    }

    [Fact]
    public async Task It_does_not_start_a_second_chain_when_it_joins_again_without_its_blocks()
    {
        NodeConfig config = Get<NodeConfig>(_founder);
        await _network.SettleAsync();
        await _network.TickDuringAsync(_founder.StopAsync());
        Array.ForEach(Directory.GetFiles(_founder.Data, $"{StoreFile.Name}*"), File.Delete);
        (config with { Network = config.Network with { Founders = 2 } }).Save(_founder.Data);

        LedgerState current = _partner.Ledger.State;
        _founder.Launch();
        await _network.TickDuringAsync(_founder.RunningAsync(Stop));
        await _steps.UntilAsync(() => _founder.Ledger.State.Height > 0);

        Assert.Equal(ReadFirst(_partner), ReadFirst(_founder));
        await _steps.UntilAsync(() => _founder.Ledger.State.Height >= current.Height);

        static byte[] ReadFirst(InProcessNode node) =>
            ChainRows.Read(Get<NodeStore>(node), 1)!.Value;
    }

    [Fact]
    public async Task It_creates_no_second_network_when_it_has_lost_its_database()
    {
        await _network.SettleAsync();
        await _network.TickDuringAsync(_founder.StopAsync());
        Array.ForEach(Directory.GetFiles(_founder.Data, $"{StoreFile.Name}*"), File.Delete);

        // A service manager starts it again, and the first start has left an empty file.
        for (int start = 0; start < 2; start++)
        {
            _founder.Launch();
            await _network.TickDuringAsync(
                Eventually.UntilAsync(() => _founder.HasExited || _founder.IsStarted));

            DataDirectoryException refused =
                await Assert.ThrowsAsync<DataDirectoryException>(_founder.StopAsync);
            Assert.Contains("tomada recover", refused.Message, StringComparison.Ordinal);
        }
    }

    /// <summary>A block that was being decided at the stop takes a plan of its own.</summary>
    private async Task ResumeAsync(RecoveryClient node)
    {
        await node.StartAsync(new(), Stop);
        while (await WaitAsync(node, now => now.RecoveredAt is not null || IsUnsigned(now))
            is { RecoveredAt: null, Plan: { } plan })
        {
            Assert.False(plan.IsBreak);
            await node.SignAsync(plan.Digest, Stop);
        }

        static bool IsUnsigned(RecoveryAnswer now) => now is { Plan: not null, PlanSigned: false };
    }

    private async Task<RecoveryAnswer> WaitAsync(
        RecoveryClient node, Func<RecoveryAnswer, bool> condition)
    {
        Task<RecoveryAnswer> met = Eventually.UntilAsync(() => node.GetAsync(Stop), condition);
        await _network.TickDuringAsync(met);
        return await met;
    }

    private async Task RestoreAsync()
    {
        await _network.TickDuringAsync(_founder.StopAsync());
        using (Restoration restoration =
            Restoration.Stage(BackupFile, null, _founder.Data, replace: true, BackupSite.Silent))
        {
            LocalRestore.Run(
                restoration.Staging, restoration.Manifest.CreatedAt.ToDateTimeOffset(), null,
                review: false, BackupSite.Silent);
            restoration.Install();
        }

        _founder.Launch();
        await _network.TickDuringAsync(_founder.RunningAsync(Stop));
        await _steps.UntilAsync(() => Get<ReplicationLoop>(_founder).Recovery.View is not null);
    }
}
