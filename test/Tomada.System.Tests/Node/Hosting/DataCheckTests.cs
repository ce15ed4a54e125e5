using System.Formats.Tar;
using System.Net;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Hosting;
using Tomada.Node.Hosting.DataRecovery;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Fencing;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Hosting;

/// <summary>A whole node treats lost data like a restore.</summary>
public sealed class DataCheckTests : IAsyncDisposable
{
    private readonly TestNetwork _network = new(founders: 1);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Fact]
    public async Task A_revoked_token_stays_rejected_after_one_file_from_a_backup_comes_back()
    {
        InProcessNode node = _network.Add();
        await node.StartAsync(Stop);
        await PostAsync(node, "devices", """{"kind":"car","id":"ana"}""");
        await PostAsync(node, "tokens", """{"name":"billing"}""");
        string backup = Unpack(node);
        await PostAsync(node, "tokens/revoked", """{"name":"billing"}""");
        await node.StopAsync();
        await node.StartAsync(Stop);
        Assert.Null((await ReadAsync(node)).RestoredAt);

        await node.StopAsync();
        DataHistory whole = HistoryRecord.Inspect(node.Data);
        File.Copy(Path.Combine(backup, "staff.db"), Path.Combine(node.Data, "staff.db"), true);
        await node.StartAsync(Stop);

        Assert.False(HistoryRecord.Inspect(node.Data).Contains(whole));
        RestoreAnswer held = await ReadAsync(node);
        Assert.Equal(
            ["staff.db", "car/ana", "token:billing"],
            [.. held.LostFiles!, .. held.Devices, .. held.Staff]);
        using ControlClient control = ControlClient.Open(node.Data);
        await Eventually.UntilAsync(
            () => control.HealthAsync(Stop),
            health => health.Problems.Any(each => each.Code == HealthCodes.DataLost));
        Assert.Single((await control.ConfirmRestoreAsync(new(Cards: true), Stop)).LostFiles!);
        Assert.Empty((await control.ConfirmRestoreAsync(new(Cars: true), Stop)).LostFiles!);
    }

    [Fact]
    public async Task A_backup_that_was_unpacked_by_hand_gets_the_holds_of_a_restore()
    {
        InProcessNode node = _network.Add();
        await node.StartAsync(Stop);
        await PostAsync(node, "devices", """{"kind":"car","id":"ana"}""");
        InProcessNode copy = _network.Own(new InProcessNode(Unpack(node)));
        await node.StopAsync();

        copy.Launch();
        await copy.RunningAsync(Stop);

        Assert.Equal(["car/ana"], (await ReadAsync(copy)).Devices);
    }

    [Fact]
    public async Task A_changed_value_stops_the_start_until_the_operator_accepts_the_loss()
    {
        InProcessNode node = _network.Add();
        await node.StartAsync(Stop);
        await PostAsync(node, "tokens", """{"name":"billing"}""");
        await node.StopAsync();
        string file = Path.Combine(node.Data, "staff.db");
        byte[] bytes = await File.ReadAllBytesAsync(file, Stop);
        bytes[bytes.AsSpan().LastIndexOf("billing"u8)] ^= 1;
        await File.WriteAllBytesAsync(file, bytes, Stop);

        Assert.Contains(
            "tomada recover",
            (await Assert.ThrowsAsync<DataDirectoryException>(
                () => NodeHost.RunAsync(node.Data, Stop))).Message);
        Assert.Equal(bytes, await File.ReadAllBytesAsync(file, Stop));
        await RecoverAsync(new(node.Data) { Use = node.Data });
        await node.StartAsync(Stop);

        Assert.Equal(["staff.db"], (await ReadAsync(node)).LostFiles!);
    }

    [Fact]
    public async Task A_copy_that_takes_over_gets_the_holds_of_a_restore_once()
    {
        InProcessNode node = _network.Add();
        await node.StartAsync(Stop);
        await PostAsync(node, "devices", """{"kind":"car","id":"ana"}""");
        await node.StopAsync();

        CopyCheck.Run(node.Data, takesOver: true, TimeProvider.System);
        await node.StartAsync(Stop);

        Assert.Equal(["car/ana"], (await ReadAsync(node)).Devices);
        using (ControlClient control = ControlClient.Open(node.Data))
        {
            await control.ConfirmRestoreAsync(new(Cars: true), Stop);
        }

        await node.StopAsync();
        await node.StartAsync(Stop);
        Assert.Empty((await ReadAsync(node)).Devices);
    }

    [Fact]
    public async Task Recovery_notices_a_rollback_and_a_backup_needs_every_database()
    {
        InProcessNode node = _network.Add();
        await node.StartAsync(Stop);
        string snapshot = Unpack(node);
        await PostAsync(node, "tokens", """{"name":"billing"}""");
        string newer = Path.Combine(_network.Folder, "newer.backup");
        new BackupMaker(node.Data, BackupSite.Silent, TimeProvider.System).Run(newer, null);
        await node.StopAsync();

        Assert.Equal(RecoverOutcome.Healthy, (await PlanAsync(node.Data, newer)).Outcome);
        Assert.Equal([snapshot, newer], (await PlanAsync(snapshot, newer)).Choices);

        File.Delete(Path.Combine(node.Data, "staff.db"));
        Assert.Contains("staff.db", Assert.Throws<UserException>(() => Unpack(node)).Message);

        static async Task<RecoverPlan> PlanAsync(string directory, string backup)
        {
            using DirectoryRecovery recovery = new(
                new(directory) { Backups = [backup] }, BackupSite.Silent, TimeProvider.System);
            return await recovery.PlanAsync(() => throw new InvalidOperationException(), Stop);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Nothing_is_left_to_recover_once_a_file_is_back_from_the_events(bool starts)
    {
        string events = Directory.CreateDirectory(Path.Combine(_network.Folder, "events")).FullName;
        InProcessNode node = _network.Add(config => config with { Backup = new(ShipTo: events) });
        await node.StartAsync(Stop);
        Unpack(node);
        await PostAsync(node, "tokens", """{"name":"billing"}""");
        await node.StopAsync();
        File.Delete(Path.Combine(node.Data, "staff.db"));
        if (starts)
        {
            await node.StartAsync(Stop);
            await node.StopAsync();
        }

        RecoverRequest request =
            new(node.Data) { Backups = [Path.Combine(_network.Folder, "night.backup")] };
        using DirectoryRecovery first = new(request, BackupSite.Silent, TimeProvider.System);
        RecoverPlan plan = await first.PlanAsync(() => throw new InvalidOperationException(), Stop);
        if (plan.Choices is [_, var shipped, ..])
        {
            request = request with { Use = shipped };
        }

        using DirectoryRecovery chosen = new(request, BackupSite.Silent, TimeProvider.System);
        await chosen.PlanAsync(() => throw new InvalidOperationException(), Stop);
        Assert.Equal(RecoverAction.RestoreFiles, (await chosen.PerformAsync(Stop)).Steps[0].Action);
        await node.StartAsync(Stop);
        await node.StopAsync();

        using DirectoryRecovery last =
            new(request with { Use = null }, BackupSite.Silent, TimeProvider.System);
        plan = await last.PlanAsync(() => throw new InvalidOperationException(), Stop);
        Assert.Equal((0, 0), (plan.Steps.Count, plan.Choices.Count));
    }

    [Fact]
    public async Task A_company_that_was_created_again_keeps_the_real_backup_and_offers_it()
    {
        InProcessNode node = _network.Add();
        await node.StartAsync(Stop);
        await PostAsync(node, "devices", """{"kind":"car","id":"ana"}""");
        await node.StopAsync();
        string folder = Directory.CreateDirectory(Path.Combine(_network.Folder, "all")).FullName;
        string file = Path.Combine(folder, "night");
        RecoverRequest request = new(node.Data) { Backups = [folder] };
        Assert.Equal(RecoverOutcome.NeedsOperator, (await RecoverAsync(request)).Outcome);
        BackupMaker nightly = new(node.Data, BackupSite.Silent, TimeProvider.System);
        nightly.Run(file, null);
        nightly.Run(file, null);
        Assert.Empty(nightly.Warnings);

        Assert.True(NodeConfig.TryLoad(node.Data, out NodeConfig? config, out _));
        Directory.Delete(node.Data, recursive: true);
        config.Save(node.Data);
        NodeKeys.Create(node.Data, config.Company, TimeProvider.System).Dispose();
        await node.StartAsync(Stop);
        await node.StopAsync();
        Assert.Equal([node.Data, file], (await RecoverAsync(request)).Choices);
        Assert.Throws<UserException>(
            () => Restoration.Stage(file, null, node.Data, replace: true, BackupSite.Silent));
        nightly.Run(file, null);
        string real = $"{file}.other1";
        Assert.Equal([node.Data, file, real], (await RecoverAsync(request)).Choices);

        RecoverPlan done = await RecoverAsync(request with { Use = real });
        Assert.True(Restoration.AreNamesakes(Assert.Single(done.MovedTo), node.Data));
        node.Launch();
        await node.RunningAsync(Stop);
        Assert.Equal(["car/ana"], (await ReadAsync(node)).Devices);
    }

    [Fact]
    public async Task Recovery_misses_other_members_only_if_the_node_knows_of_any()
    {
        const string Finding = "No other member responds.";
        (InProcessNode alone, InProcessNode seeded) = (_network.Add(), _network.Add());
        await alone.StartAsync(Stop);
        await alone.StopAsync();

        Assert.DoesNotContain(Finding, (await RecoverAsync(new(alone.Data))).Findings);
        Assert.Contains(Finding, (await RecoverAsync(new(seeded.Data))).Findings);
    }

    [Fact]
    public void Copied_keys_wait_for_their_original_and_new_keys_do_not()
    {
        using TempDirectory data = new();
        NodeKeys.Create(data.Path, CompanyId.Parse("br-aaa"), TimeProvider.System).Dispose();
        CopyCheck.Run(data.Path, takesOver: false, TimeProvider.System);
        Assert.False(File.Exists(Path.Combine(data.Path, InstanceFile.FileName)));

        File.Delete(Path.Combine(data.Path, ControlToken.FileName));
        CopyCheck.Run(data.Path, takesOver: false, TimeProvider.System);

        Assert.True(InstanceFile.Open(data.Path, false, TimeProvider.System).IsRestored);
    }

    private static async Task<RecoverPlan> RecoverAsync(RecoverRequest request)
    {
        using DirectoryRecovery run = new(request, BackupSite.Silent, TimeProvider.System);
        RecoverPlan plan = await run.PlanAsync(() => throw new InvalidOperationException(), Stop);
        return plan.Outcome == RecoverOutcome.Planned ? await run.PerformAsync(Stop) : plan;
    }

    private static async Task<RestoreAnswer> ReadAsync(InProcessNode node)
    {
        using ControlClient control = ControlClient.Open(node.Data);
        return await control.RestoreAsync(Stop);
    }

    private static async Task PostAsync(InProcessNode node, string path, string body)
    {
        using HttpClient control = new();
        control.DefaultRequestHeaders.Authorization =
            new("Bearer", ControlToken.LoadOrCreate(node.Data));
        using StringContent content = new(body);
        using HttpResponseMessage response = await control.PostAsync(
            new Uri($"http://{node.Addresses!.Control}/control/v1/{path}"), content, Stop);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    private string Unpack(InProcessNode node)
    {
        string file = Path.Combine(_network.Folder, "night.backup");
        new BackupMaker(node.Data, BackupSite.Silent, TimeProvider.System).Run(file, null);
        TarFile.ExtractToDirectory(file, _network.Folder, overwriteFiles: false);
        return Path.Combine(_network.Folder, "data");
    }
}
