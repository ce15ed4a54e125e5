using Microsoft.Extensions.Time.Testing;
using Tomada.Cli.Backup;
using Tomada.Node.Backup;

namespace Tomada.Node.Tests.Hosting;

public sealed class BackupProgressTests
{
    [Fact]
    public void A_long_step_repeats_its_line_only_if_it_has_a_percentage()
    {
        FakeTimeProvider clock = new();
        using StringWriter output = new() { NewLine = "|" };
        BackupProgress progress =
            BackupConsole.Progress(output, clock, TestContext.Current.CancellationToken);
        foreach ((long done, long total) in ((long, long)[])[(0, 1), (0, 1), (1, 4), (2, 4)])
        {
            clock.Advance(TimeSpan.FromSeconds(2));
            progress("Copying", done, total);
        }

        Assert.Equal("Copying…|Copying: 25% of 0.1 MB|Copying: 50% of 0.1 MB|", output.ToString());
    }
}
