using System.Diagnostics;

namespace Tomada.Tidy.Tests;

/// <summary>The last line and the exit code of <c>./check</c> never hide a failure.</summary>
public sealed class CheckSummaryTests : IDisposable
{
    private const string Passed = """{ "name": "a", "status": "passed" }""";
    private const string Failed = """{ "name": "b", "status": "failed", "message": "wrong" }""";

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-summary-").FullName;
    private string _output = "";

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_failed_test_and_a_crashed_step_both_count()
    {
        AddStep("Ledger.unit", Passed, Failed);
        Write("Ledger.unit.failed", "");
        AddStep("Ledger.system", Passed);
        Write("Ledger.system.failed", "");
        Write("demo.unit.log", "");
        Assert.Equal((1, "3 passed, 2 failed, 0 skipped"), await SummarizeAsync());
    }

    [Fact]
    public async Task A_report_that_was_cut_off_is_a_failure()
    {
        AddStep("Ledger.unit", Passed);
        Write("Node.unit.log", "");
        Write("Node.unit.xunit.json", """{ "results": """);
        Assert.Equal((1, "1 passed, 1 failed, 0 skipped"), await SummarizeAsync());
    }

    [Fact]
    public async Task A_filter_that_matches_no_test_does_not_pass()
    {
        Write("build.log", "");
        AddStep("Ledger.all");
        Assert.Equal((1, "0 passed, 1 failed, 0 skipped"), await SummarizeAsync());
    }

    [Theory]
    [InlineData("./check --long runs it.", true, 0)]
    [InlineData("age is not installed. Run eng/setup.", false, 0)]
    [InlineData("age is not installed. Run eng/setup.", true, 1)]
    [InlineData("", true, 1)]
    public async Task Only_an_unlisted_skip_in_CI_fails(string reason, bool isCi, int failures)
    {
        AddStep(
            "Node.system", Passed,
            $$"""{ "name": "c", "status": "skipped", "message": "{{reason}}" }""");
        Assert.Equal(
            (failures, $"1 passed, {failures} failed, 1 skipped"), await SummarizeAsync(isCi));
    }

    [Fact]
    public async Task An_explicit_test_counts_only_in_the_step_that_runs_it()
    {
        AddStep("Unit.unit", Passed, """{ "name": "b", "status": "pending" }""");
        Assert.Equal((0, "1 passed, 0 failed, 0 skipped"), await SummarizeAsync(isCi: true));
    }

    [Fact]
    public async Task Each_suite_gets_its_share_of_the_CPU_time()
    {
        AddStep("Unit.unit", Lasting("Ledger", 300), Lasting("Node.Chain", 100));
        Write("Unit.unit.time", "99 36 4\n");
        AddStep("Node.Chain.system", Lasting("Node.Chain", 7));
        Write("Node.Chain.system.time", "99 140 10\n");
        Write("demo.unit.log", "");
        Write("demo.unit.time", "99 9 1\n");

        await SummarizeAsync();

        Assert.Contains(
            """
               160 s   80%  Node.Chain
                30 s   15%  Ledger
                10 s    5%  demo
               200 s  100%  Total
            """,
            _output);

        static string Lasting(string suite, int ms) =>
            $$"""{ "name": "Tomada.{{suite}}.Tests.A", "status": "passed", "duration": {{ms}} }""";
    }

    private void AddStep(string step, params string[] tests)
    {
        Write($"{step}.log", "");
        Write($"{step}.xunit.json", $$"""{ "results": { "tests": [{{List()}}] } }""");

        string List() => string.Join(',', tests);
    }

    private void Write(string file, string text) =>
        File.WriteAllText(Path.Combine(_folder, file), text);

    private async Task<(int ExitCode, string LastLine)> SummarizeAsync(bool isCi = false)
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string script = Path.Combine(Repository.Root, "eng", "check", "summary.mjs");
        using Process node = Process.Start(new ProcessStartInfo("node", [script, _folder])
        {
            RedirectStandardOutput = true,
            Environment = { ["TOMADA_STRICT_SKIPS"] = isCi ? "1" : "" },
        })!;
        _output = await node.StandardOutput.ReadToEndAsync(stop);
        await node.WaitForExitAsync(stop);
        return (node.ExitCode, _output.TrimEnd().Split('\n')[^1]);
    }
}
