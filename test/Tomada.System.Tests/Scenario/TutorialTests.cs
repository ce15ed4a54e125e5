using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>
/// Types every <c>console</c> block of docs/tutorials into a shell. Each command must exit with
/// code 0 and print what the page shows. A block below <c>&lt;!-- repeat --&gt;</c> is repeated
/// until it does.
/// </summary>
public sealed class TutorialTests(OutsideNetwork network)
    : IClassFixture<OutsideNetwork>
{
    private const int TutorialMs = 3 * Waiting.TestMs;

    private const string Bill = "02e73814a10a/1/1  2026-12-26 15:24  53.88 BRL  accepted\n";

    [Fact(Timeout = TutorialMs)]
    public async Task A_reader_runs_the_demo_and_reserves_a_trip()
    {
        CheckLevel.RequireLong();
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using ReaderShell shell = new(network.NewFolder(), isInstalled: false);
        await FollowAsync(shell, "tutorials/demo.md", ShownOutput.MatchesWords, stop);
    }

    [Fact(Timeout = TutorialMs)]
    public async Task A_reader_creates_a_network_charges_a_car_and_settles_the_bill()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using ReaderShell shell = new(network.NewFolder(), isInstalled: false);
        await FollowAsync(shell, "tutorials/network.md", ShownOutput.Matches, stop);
        await FollowAsync(shell, "tutorials/settlement.md", ShownOutput.Matches, stop);

        Ended running = await shell.TypeAsync("jobs -r", stop);
        Assert.Equal("", running.Output);
    }

    [Theory]
    [InlineData(true, Bill, "9f1c00aa31b2/1/1 2027-03-01 09:05 53.88 BRL accepted")]
    [InlineData(false, Bill, "9f1c00aa31b2/1/1 2027-03-01 09:05 53.89 BRL accepted")]
    [InlineData(false, Bill, "9f1c00aa31b2/1/1 2027-03-01 09:05 53.88 BRL approved")]
    [InlineData(false, Bill, Bill + "warning")]
    [InlineData(true, "Recorded in block 4, log entry 8.", "Recorded in block 12, log entry 25.")]
    [InlineData(true, "first\n…\nlast\n", "first\nsecond\nthird\nlast")]
    [InlineData(false, "first\n…\nlast\n", "last\nfirst")]
    [InlineData(false, "", "error")]
    public void Output_may_differ_only_in_values_that_change_between_runs(
        bool isMatch, string shown, string real) =>
        Assert.Equal(isMatch, ShownOutput.Matches(shown, real));

    private async Task FollowAsync(
        ReaderShell shell, string page, Func<string, string, bool> matches, CancellationToken stop)
    {
        foreach (ConsoleBlock block in ManualPage.Read(page))
        {
            if (block.Mark != "repeat")
            {
                string? mismatch = await TypeAsync(shell, block, matches, stop);
                Assert.True(mismatch is null, $"{page}: {mismatch}");
                continue;
            }

            // This limit ends before the test's, so that the failure shows the last mismatch.
            await Eventually.WithinAsync(
                TimeSpan.FromMilliseconds(Waiting.TestMs),
                () => TypeAsync(shell, block, matches, stop),
                mismatch => mismatch is null,
                $"the output in {page}",
                stop);
        }
    }

    /// <summary>Runs a block and describes its first mismatch; null if there is none.</summary>
    private async Task<string?> TypeAsync(
        ReaderShell shell,
        ConsoleBlock block,
        Func<string, string, bool> matches,
        CancellationToken stop)
    {
        foreach (ShownCommand command in block.Commands)
        {
            // A name of its own keeps this network apart from other runs on the same machine.
            string text = command.Text.Replace(
                "--network tutorial",
                $"--network tutorial-{network.Code[..6]}",
                StringComparison.Ordinal);
            Ended ended = await shell.TypeAsync(text, stop);
            if (ended.ExitCode != 0 || !matches(command.Output, ended.Output))
            {
                return $"$ {text}\nexited with code {ended.ExitCode} and printed:\n{ended.Output}\n"
                    + $"The page shows:\n{command.Output}";
            }
        }

        return null;
    }
}
