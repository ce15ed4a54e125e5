using CsCheck;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Control.Staff;
using Tomada.Node.Hosting;
using Tomada.Node.Hosting.Features;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Hosting;

/// <summary>A restored copy is old if its node signed a transaction well after it.</summary>
public sealed class CopyAgeTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public void The_time_of_signing_decides_however_long_the_transaction_waited()
    {
        LedgerState state = LedgerWorld.Empty().State;
        DateTimeOffset copyAt = state.Time.ToDateTimeOffset().AddHours(1);
        Gen.Select(Gen.Int[-99, 150], Gen.Int[0, 60], Gen.Int[1, 99]).Sample((after, wait, down) =>
        {
            Timestamp signed = new(copyAt.AddSeconds(after).ToUnixTimeMilliseconds());
            Transaction own = new(
                state.Network, LedgerWorld.A, 0, 1, signed.Plus(LedgerClient.Validity),
                new ClosePeriod(1));
            Assert.Equal(
                after > ShippingLimits.LagMax.TotalSeconds && after < down,
                CopyAgeFeature.ProvesOld(
                    own, signed.Plus(TimeSpan.FromSeconds(wait)), state,
                    new(copyAt.AddSeconds(down), copyAt, IsComplete: true)));

            // The leader's clock is behind that of the new node, which signed after its restore.
            Assert.False(after >= down && CopyAgeFeature.ProvesOld(
                own, signed.Plus(TimeSpan.FromSeconds(-wait)), state,
                new(copyAt.AddSeconds(down), copyAt, IsComplete: true)));
        });
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_its_own_transaction_makes_the_gap_long_and_applies_the_holds(bool isOwn)
    {
        TestClock clock = new();
        await using TestNetwork network = new(founders: 3, clock);
        (InProcessNode peer, InProcessNode node, _) = (network.Add(), network.Add(), network.Add());
        await network.StartAsync(Stop);
        await Staff().Accounts.InviteAsync("ana", StaffRoles.All, isReset: false);
        string backup = Path.Combine(network.Folder, "backup");
        new BackupMaker(node.Data, BackupSite.Silent, clock).Run(backup, null);
        DateTimeOffset copyAt = clock.GetUtcNow();
        await network.AdvanceAsync(TimeSpan.FromSeconds(30));
        await network.TickDuringAsync(
            (isOwn ? node : peer).Ledger.SubmitAsync(new ClosePeriod(1), Stop));
        await network.TickDuringAsync(node.StopAsync());
        await network.AdvanceAsync(TimeSpan.FromSeconds(5));
        using (Restoration restoration =
            Restoration.Stage(backup, null, node.Data, replace: true, BackupSite.Silent))
        {
            LocalRestore.Finish(restoration.Staging, new(clock.GetUtcNow(), copyAt, true));
            restoration.Install();
        }

        await network.TickDuringAsync(node.StartAsync(Stop));
        await network.AdvanceAsync(TimeSpan.FromMinutes(2));

        DataGap gap = Assert.Single(node.Services.GetRequiredService<NodeStore>().Gaps.All);
        Assert.Equal((copyAt.ToUnixTimeMilliseconds(), !isOwn), (gap.FromMs, gap.IsBrief));
        Assert.Equal(isOwn, await StaffRestore.UnconfirmedAsync(Staff().Database) is [_]);

        StaffServices Staff() => node.Services.GetRequiredService<StaffServices>();
    }

    [Fact]
    public async Task A_node_that_cannot_ship_leaves_one_transaction_that_proves_its_copy_old()
    {
        TestClock clock = new();
        await using TestNetwork network = new(founders: 2, clock);
        string target = Directory.CreateDirectory(Path.Combine(network.Folder, "shipped")).FullName;
        InProcessNode node = network.Add(config => config with { Backup = new(ShipTo: target) });
        network.Add();
        await network.StartAsync(Stop);
        await network.AdvanceAsync(TimeSpan.FromSeconds(5));
        long height = node.Ledger.State.Height;
        await network.AdvanceAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(height, node.Ledger.State.Height);

        Directory.Move(target, target + ".away");
        for (int step = 0; step < 5; step++)
        {
            await network.AdvanceAsync(TimeSpan.FromSeconds(15));
        }

        LedgerState state = node.Ledger.State;
        Assert.Equal(height + 1, state.Height);
        BlockView block = BlockView.Of(
            node.Services.GetRequiredService<NodeStore>().Chain.ReadBlock(state.Height)!);
        DateTimeOffset copyAt =
            node.Services.GetRequiredService<EventShipper>().ShippedUntil!.Value;
        Assert.True(CopyAgeFeature.ProvesOld(
            block.Entries.Single(each => each.Transaction is not null).Transaction!.Content,
            block.Seal.Time, state, new(clock.GetUtcNow(), copyAt, IsComplete: true)));
    }
}
