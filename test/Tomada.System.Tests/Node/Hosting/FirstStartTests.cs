using Tomada.Common;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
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
