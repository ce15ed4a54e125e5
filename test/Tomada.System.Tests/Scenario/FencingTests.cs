using System.Text.RegularExpressions;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>Two copies of one company's data directory, on real processes.</summary>
public sealed class FencingTests
{
    private const int Stale = 3;

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task The_old_directory_of_a_moved_node_stops_until_it_is_told_to_take_over()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using OutsideNetwork network = new();
        (Company peer, Company old) = (network.A, network.B);
        await Task.WhenAll(((Company[])[peer, old])
            .Select(each => each.InitAsync(stop, network.InitOptions(founders: 2))));
        await TestNetwork.StartAsync([peer, old], stop);
        await KnownAsync(peer, old, after: "");
        old.Node.Terminate();
        await old.Node.EndAsync(stop);

        await using Company moved = new(old.Id, network.NewFolder());
        Directory.CreateDirectory(moved.Folder);
        await using (OutsideProcess copy = OutsideProcess.Start("cp", ["-a", old.Data, moved.Data]))
        {
            Assert.Equal(0, (await copy.EndAsync(stop)).ExitCode);
        }

        moved.ChangePorts();
        moved.Launch();
        await moved.RunningAsync(stop);
        await KnownAsync(peer, moved, after: OwnMark(old));

        // The first start hears the proof from a peer, and the second remembers it.
        foreach (string source in (string[])["(br-aaa|the node at)", "an earlier start"])
        {
            Ended stale = await old.RunAsync(stop, "node");
            Assert.Equal(Stale, stale.ExitCode);
            Assert.Matches(
                $"duplicate-node: .* is a stale copy.*proof from {source}", stale.Errors);
        }

        await Eventually.UntilAsync(
            () => moved.RunAsync(stop, "doctor"),
            seen => Regex.IsMatch(seen.Output, "duplicate-node.*stale", RegexOptions.Singleline),
            "the newer copy to report the stale one");
        await moved.PublishAsync("PutTariff", Site.TariffOf("br-bbb/dc"), stop);

        await using OutsideProcess back =
            OutsideProcess.Tomada("node", "--data", old.Data, "--take-over");
        Assert.Equal(Stale, (await moved.Node.EndAsync(stop)).ExitCode);
        await KnownAsync(peer, old, after: "");
        Assert.False(back.HasExited, back.Errors);
    }

    /// <summary>Waits until a peer has stored a mark of a node that is not the given one.</summary>
    private static Task KnownAsync(
        Company peer, Company of, string? after) =>
        Eventually.UntilAsync(
            () => Marks(peer)?["peers"]!.AsArray() is [{ } known]
                && known["mark"]!["run"]!.ToString() is var run
                && run == OwnMark(of) && run != after,
            $"{peer.Id} to know the newest copy of {of.Id}");

    private static string? OwnMark(Company company) => Marks(company)?["own"]!["run"]!.ToString();

    private static JsonNode? Marks(Company company) =>
        Path.Combine(company.Data, "instance.json") is var path && File.Exists(path)
            ? JsonNode.Parse(File.ReadAllText(path))
            : null;
}
