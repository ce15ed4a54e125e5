using System.Diagnostics;
using Tomada.Common;

namespace Tomada.Node.Platform.Tests.Ground;

/// <summary>Paths in commands that are printed for people to copy.</summary>
public class ShellWordTests
{
    [Theory]
    [InlineData("/srv/aratu-1", "/srv/aratu-1")]
    [InlineData("São", "São")]
    [InlineData("my data", "'my data'")]
    [InlineData("d'água", @"'d'\''água'")]
    [InlineData("~/$HOME;`x`\\", "'~/$HOME;`x`\\'")]
    [InlineData("", "''")]
    public async Task A_shell_reads_the_path_as_it_is(string path, string written)
    {
        Assert.Equal(written, ShellWord.Of(path));

        using Process shell = Process.Start(new ProcessStartInfo("sh")
        {
            ArgumentList = { "-c", $"printf %s {written}" },
            RedirectStandardOutput = true,
        })!;
        Assert.Equal(path, await shell.StandardOutput.ReadToEndAsync(
            TestContext.Current.CancellationToken));
    }
}
