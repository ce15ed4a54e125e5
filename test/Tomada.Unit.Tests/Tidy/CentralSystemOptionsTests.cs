using Tomada.Lab.Bench.Sessions;

namespace Tomada.Tidy.Tests;

/// <summary>Only parses <c>tomada bench sessions</c>, so nothing connects.</summary>
public class CentralSystemOptionsTests
{
    [Theory]
    [InlineData("ws://127.0.0.1:8010/a --pids PID --ocpp 100", null)]
    [InlineData("ws://[::1]:8010 --pids PID,PID", null)]
    [InlineData("ws://example.invalid/a --pids PID", "'ws://example.invalid/a' is not")]
    [InlineData("http://127.0.0.1/a --pids PID", "'http://127.0.0.1/a' is not")]
    [InlineData("ws://127.0.0.1/a --pids PID,99999999", "process with the ID '99999999'")]
    [InlineData("ws://127.0.0.1/a", "and --pids together")]
    [InlineData("ws://127.0.0.1/a --pids PID --ocpp 20", "Omit --ocpp")]
    public void A_central_system_must_run_on_this_machine(string line, string? error)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Processes are measured through /proc.");
        string words = line.Replace("PID", $"{Environment.ProcessId}", StringComparison.Ordinal);
        string[] errors = [.. SessionsCommand.Create().Parse($"--central-system {words}").Errors
            .Select(each => each.Message)];

        Assert.Equal(error is null ? 0 : 1, errors.Length);
        Assert.All(errors, each => Assert.Contains(error!, each, StringComparison.Ordinal));
    }
}
