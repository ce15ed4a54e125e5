using System.Diagnostics;
using System.Security.Cryptography;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>Ctrl-C ends what runs, and all that it started.</summary>
public sealed class InterruptTests(OutsideNetwork network)
    : IClassFixture<OutsideNetwork>
{
    private const int Interrupted = 130;
    private const int StepsMax = 8;

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_node_ends_at_Ctrl_C_and_comes_back_where_its_devices_look_for_it()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using Company company = new("br-zzz", network.NewFolder());

        // An invitation of its own: who hears a living network of the same one founds none.
        await using OutsideNetwork alone = new();
        string told = await company.InitAsync(stop, alone.InitOptionsWithOwnPorts(founders: 1));
        await company.StartAsync(stop);
        string before = company.Endpoints!.ToJsonString();
        string page = $"http://{company.Endpoints!["http"]}/";
        Assert.Contains(page, told, StringComparison.Ordinal);
        await Eventually.UntilAsync(
            () => company.Node.Output.Contains(page, StringComparison.Ordinal),
            "the node to say where its page is");
        company.Node.PressControlC();
        Ended ended = await company.Node.EndAsync(stop);
        Assert.True(ended.ExitCode is 0 or Interrupted, ended.ToString());
        Assert.Equal("", ended.Errors);
        Assert.Null(company.Endpoints);

        // It comes back with what it had.
        await company.StartAsync(stop);
        Assert.Equal(before, company.Endpoints!.ToJsonString());
        Assert.Equal("RUNNING", (await company.StatusAsync(stop))["phase"]!.GetValue<string>());
    }

    [Theory(Timeout = Waiting.TestMs)]
    [InlineData(StepsMax, "demo", "--once")]
    [InlineData(1, "bench", "consensus", "--n", "2")]
    public async Task What_starts_processes_ends_at_Ctrl_C_with_every_one_and_every_file(
        int stepsMax, params string[] words)
    {
        CheckLevel.RequireLong(unless: words[0] == "demo");
        CancellationToken stop = TestContext.Current.CancellationToken;
        string temporary = network.NewFolder();
        int steps = CheckLevel.IsLong ? RandomNumberGenerator.GetInt32(1, stepsMax + 1) : stepsMax;
        await using OutsideProcess program = OutsideProcess.Start(
            OutsideProcess.Today, words, ("TMPDIR", temporary));
        try
        {
            for (int i = 0; i < steps; i++)
            {
                await program.Lines.ReadAsync(stop);
            }

            program.PressControlC();
            Ended ended = await program.EndAsync(stop);
            Assert.True(ended.ExitCode == Interrupted, $"after {steps} lines: {ended}");
            Assert.Empty(StartedIn(temporary));
            Assert.Empty(Directory.EnumerateDirectories(temporary, "tomada-*"));
        }
        finally
        {
            KillStartedIn(temporary);
        }
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task Play_ends_with_all_its_processes_at_SIGTERM_while_its_input_is_open()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string temporary = network.NewFolder();
        await using OutsideProcess play = OutsideProcess.Start(
            OutsideProcess.Today, ["play"], ("TMPDIR", temporary));
        try
        {
            await play.WriteAsync("status\n", stop);
            await Eventually.UntilAsync(
                () => play.HasExited || play.Output.Contains("battery", StringComparison.Ordinal),
                "the shell to answer");
            play.Terminate();

            // EndAsync closes the input, which would hide the fault.
            await Eventually.UntilAsync(() => play.HasExited, "play to exit");
            Assert.Empty(StartedIn(temporary));
            Assert.Empty(Directory.EnumerateDirectories(temporary, "tomada-*"));
        }
        finally
        {
            KillStartedIn(temporary);
        }
    }

    private static void KillStartedIn(string folder)
    {
        foreach (int left in StartedIn(folder))
        {
            using Process process = Process.GetProcessById(left);
            process.Kill();
        }
    }

    /// <summary>Processes whose command line names a file of this folder.</summary>
    private static List<int> StartedIn(string folder)
    {
        List<int> found = [];
        foreach (string process in Directory.EnumerateDirectories("/proc"))
        {
            if (int.TryParse(Path.GetFileName(process), out int id)
                && CommandLine(process).Contains(folder, StringComparison.Ordinal))
            {
                found.Add(id);
            }
        }

        return found;
    }

    private static string CommandLine(string process)
    {
        try
        {
            return File.ReadAllText(Path.Combine(process, "cmdline"));
        }
        catch (IOException)
        {
            return "";
        }
    }
}
