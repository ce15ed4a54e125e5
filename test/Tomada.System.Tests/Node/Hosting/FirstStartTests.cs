using Tomada.Cli.Backup;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Hosting;
using Tomada.Node.Hosting.Setup;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Hosting;

/// <summary>The commands that come before a node is in its network.</summary>
public sealed class FirstStartTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Init_can_be_repeated_only_on_request_and_for_the_same_company()
    {
        using TempDirectory data = new();
        Assert.Equal(ExitCodes.Passed, await InitAsync("br-aaa", "--if-missing"));
        string[] created = BackupSite.Contents(data.Path);
        Assert.Equal(ExitCodes.Passed, await InitAsync("br-aaa", "--if-missing"));
        Assert.Equal(ExitCodes.Configuration, await InitAsync("br-aaa"));
        Assert.Equal(ExitCodes.Configuration, await InitAsync("br-bbb", "--if-missing"));
        Assert.Equal(created, BackupSite.Contents(data.Path));

        // An interrupted init is finished, but the lost key of a used directory is not replaced.
        string identity = Path.Combine(data.Path, "keys", NodeKeys.IdentityFile);
        File.Delete(identity);
        Assert.Equal(ExitCodes.Passed, await InitAsync("br-aaa", "--if-missing"));
        File.Move(identity, Path.Combine(data.Path, "node.db"));
        Assert.Equal(ExitCodes.Configuration, await InitAsync("br-aaa", "--if-missing"));
        Assert.False(File.Exists(identity));

        async Task<int> InitAsync(string company, params string[] more) =>
            (await InProcessCommand.RunAsync(
                [
                    "init", "--data", data.Path, "--company", company, "--name", "A",
                    "--network", "n", "--interface", "none", .. more,
                ],
                Stop)).ExitCode;
    }

    [Fact]
    public async Task An_init_that_was_killed_with_any_of_its_files_can_be_repeated()
    {
        using TempDirectory whole = new();
        Assert.Equal(ExitCodes.Passed, await InitAsync(whole.Path));
        string[] files =
        [
            .. Directory.GetFiles(whole.Path, "*", SearchOption.AllDirectories)
                .Select(each => Path.GetRelativePath(whole.Path, each)).Order(),
        ];
        for (int count = 0; count <= files.Length; count++)
        {
            using TempDirectory data = new();
            string notes = Path.Combine(data.Path, "notes.txt");
            string mark = Path.Combine(data.Path, UnfinishedSetup.FileName);
            File.WriteAllText(notes, "");
            File.WriteAllText(mark, $"notes.txt/{UnfinishedSetup.FileName}");
            new Random(count).Shuffle(files);
            foreach (string name in files.Take(count))
            {
                PrivateFiles.CreateDirectory(Path.GetDirectoryName(Path.Combine(data.Path, name))!);
                File.Copy(Path.Combine(whole.Path, name), Path.Combine(data.Path, name));
            }

            Assert.True(CompanySetup.IsNeeded(data.Path));
            await Assert.ThrowsAsync<DataDirectoryException>(
                () => NodeHost.RunAsync(data.Path, Stop));
            Assert.Equal(ExitCodes.Passed, await InitAsync(data.Path));
            Assert.False(CompanySetup.IsNeeded(data.Path));
            Assert.All(files, each => Assert.True(File.Exists(Path.Combine(data.Path, each))));
            Assert.True(NodeKeys.HaveDifferentIdentities(whole.Path, data.Path));
            Assert.True(File.Exists(notes));
        }

        static async Task<int> InitAsync(string directory) => (await InProcessCommand.RunAsync(
            [
                "init", "--data", directory, "--company", "br-aaa", "--name", "A",
                "--network", "n", "--interface", "none",
            ],
            Stop)).ExitCode;
    }

    [Fact]
    public void Only_the_folders_of_killed_recoveries_are_deleted()
    {
        using TempDirectory temp = new();
        string[] names =
        [
            $"tomada-recover-{1:x32}", $"tomada-rehearsal-{2:x32}", $"tomada-recover-{3:x32}",
            "other", "tomada-recover-files",
        ];
        string[] folders = Array.ConvertAll(names, each => Path.Combine(temp.Path, each));
        Array.ForEach(folders, each => Directory.CreateDirectory(Path.Combine(each, "keys")));
        using DataLock running = DataLock.Take(folders[2]);

        AbandonedFolders.Delete(temp.Path);

        Assert.Equal([false, false, true, true, true], folders.Select(Directory.Exists));
    }

    [Fact]
    public async Task Joining_does_not_promise_a_vote_to_a_company_that_may_be_a_member()
    {
        await using TestNetwork network = new(founders: 2);
        InProcessNode node = network.Add();
        node.Launch();
        Digest id = Digest.Of("network"u8);
        string invitation = new JoinInvitation("test", id, new(1, id), []).ToText();
        Ended joined = await Eventually.UntilAsync(
            () => InProcessCommand.RunAsync(
                ["network", "join", "--data", node.Data, invitation], Stop),
            each => each.ExitCode == ExitCodes.Passed);
        Assert.Contains("Unless this company is already", joined.Output, StringComparison.Ordinal);
    }
}
