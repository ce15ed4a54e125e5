using System.Diagnostics;

namespace Tomada.Tidy.Tests;

/// <summary>Runs launcher.sh, which is a script so that it also runs on macOS.</summary>
public sealed class LauncherTests
{
    [Fact]
    public async Task The_launcher_builds_without_gnu_tools_and_names_what_is_missing()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string script =
            Path.Combine(Repository.Root, "test", "Tomada.System.Tests", "Tidy", "launcher.sh");
        using Process bash =
            Process.Start(new ProcessStartInfo("bash", [script]) { RedirectStandardError = true })!;
        string errors = await bash.StandardError.ReadToEndAsync(stop);
        await bash.WaitForExitAsync(stop);
        Assert.True(bash.ExitCode == 0, errors);
    }
}
