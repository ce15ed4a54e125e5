using Microsoft.Extensions.DependencyInjection;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Common;
using Tomada.Node.Devices;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Hosting;

/// <summary>The backups that a node makes by itself, beside its shipped events.</summary>
public sealed class DailyBackupTests : IAsyncDisposable
{
    private readonly TestClock _clock = new();
    private readonly TempDirectory _target = new();
    private readonly TestNetwork _network;

    public DailyBackupTests() => _network = new(founders: 1, _clock);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private string[] Backups => Directory.GetFiles(_target.Path, "*.backup*");

    public async ValueTask DisposeAsync()
    {
        await _network.DisposeAsync();
        _target.Dispose();
    }

    [Fact]
    public async Task A_backup_is_made_exactly_when_the_newest_one_no_longer_serves()
    {
        InProcessNode node = await CreateNetworkAsync();
        MemberRecord own = node.Ledger.State.Members[node.Ledger.Self];
        List<MemberRecord> members = [own];
        CompanyId other = TestNetwork.CompanyAt(1);
        (string Change, Action Apply)[] changes =
        [
            ("the first start", () => { }),
            ("a day", () => _clock.Advance(BackupLimits.DailyPeriod)),
            ("a key", () => members[0] = own with { VotingKey = own.IdentityKey }),
            ("a member", () => members.Add(own with { Company = other })),
            ("the key of the events", () => Write(
                ReplacementKeys.CopySecretsPath, new string('k', ReplacementKeys.CopySecretBytes))),
            ("a restore", () => File.Delete(Path.Combine(node.Data, DailyBackup.FileName))),
            ("an empty disk", () => Array.ForEach(Backups, File.Delete)),
            ("the passphrase", () => Write("passphrase", "another\n")),
        ];
        foreach ((string change, Action apply) in changes)
        {
            apply();
            Assert.True(BacksUp(node, members), change);
            _clock.Advance(BackupLimits.DailyPeriod / 2);
            Assert.False(BacksUp(node, members), change);
        }

        void Write(string path, string text) =>
            File.WriteAllText(Path.Combine(node.Data, path), text);
    }

    [Fact]
    public async Task A_node_that_has_lost_its_data_deletes_no_earlier_backup()
    {
        InProcessNode node = await CreateNetworkAsync();
        BackUpForTenDays();
        string[] before = BackupSite.Contents(_target.Path);
        Assert.Equal(BackupLimits.DailyKeep, before.Length);

        foreach (string path in Directory.GetFileSystemEntries(node.Data)
            .Where(each => Path.GetFileName(each) is not ("keys" or "tomada.json" or "passphrase")))
        {
            PrivateFiles.DeleteDirectory(path);
            File.Delete(path);
        }

        await _network.StartAsync(Stop);
        await node.StopAsync();
        BackUpForTenDays();

        Assert.Empty(before.Except(BackupSite.Contents(_target.Path)));

        void BackUpForTenDays()
        {
            for (int day = 0; day < 10; day++)
            {
                _clock.Advance(BackupLimits.DailyPeriod);
                Assert.True(BacksUp(node, []));
            }
        }
    }

    [Fact]
    public async Task A_node_that_does_not_ship_gets_a_notice_and_nothing_else()
    {
        InProcessNode node = _network.Add();
        File.SetLastWriteTimeUtc(
            Path.Combine(node.Data, "keys", "identity.seed"),
            _clock.GetUtcNow().UtcDateTime - (2 * BackupLimits.UsualMaxAge));
        await _network.StartAsync(Stop);
        await _network.SettleAsync();

        Assert.Contains(
            node.Services.GetRequiredService<HealthSources>().Read(),
            each => each is { Code: HealthCodes.SingleDisk, Duty.Action: "shipChanges" });
        Assert.False(File.Exists(Path.Combine(node.Data, LastBackup.FileName)));
    }

    [Fact]
    public void Two_file_systems_are_not_the_same_disk()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "It needs /proc.");
        Assert.True(Disks.AreSame(_target.Path, _network.Folder));
        Assert.False(Disks.AreSame(_target.Path, "/proc"));
    }

    private async Task<InProcessNode> CreateNetworkAsync()
    {
        InProcessNode node = _network.Add();
        DeviceKeys.Create(TestNetwork.CompanyAt(0), node.Data, _clock);
        await File.WriteAllTextAsync(Path.Combine(node.Data, "passphrase"), "secret\n", Stop);
        await _network.StartAsync(Stop);
        await node.StopAsync();
        return node;
    }

    private bool BacksUp(InProcessNode node, List<MemberRecord> members)
    {
        string[] before = BackupSite.Contents(_target.Path);
        DailyBackup daily =
            new(node.Data, _target.Path, Path.Combine(node.Data, "passphrase"), _clock)
            {
                WorkFactor = 10,
            };
        daily.RunIfDue(node.Ledger.State.Network, members, node.Ledger.Self, Stop);
        return !before.SequenceEqual(BackupSite.Contents(_target.Path));
    }
}
