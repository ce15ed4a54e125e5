using System.CommandLine;
using System.Net.Sockets;
using Tomada.Cli.Commands;
using Tomada.Common;

namespace Tomada.Node.Tests.Hosting;

/// <summary>No command ends with a stack trace.</summary>
public class CommandFailureTests
{
    [Theory]
    [InlineData("failing disk", ExitCodes.Disk)]
    [InlineData("full disk in a parallel loop", ExitCodes.Disk)]
    [InlineData("missing folder", ExitCodes.Configuration)]
    [InlineData("forbidden file", ExitCodes.Configuration)]
    [InlineData("lost connection", ExitCodes.Unreachable)]
    public async Task A_failure_that_a_command_does_not_expect_gets_its_exit_code(
        string kind, int exitCode)
    {
        RootCommand command = [];
        command.SetAction(int (_) => throw kind switch
        {
            "failing disk" => new IOException(kind, 5),
            "full disk in a parallel loop" => new AggregateException(new IOException(kind, 28)),
            "missing folder" => new DirectoryNotFoundException(kind),
            "forbidden file" => new UnauthorizedAccessException(kind),
            _ => (Exception)new IOException(kind, new SocketException()),
        });

        Assert.Equal(exitCode, await CommandLine.RunAsync(command.Parse("")));
    }

    [Fact]
    public void A_file_error_ends_a_node_with_a_code_after_which_it_is_restarted() => Assert.Equal(
        ExitCodes.Disk,
        CommandFailure.Explain(new IOException("Too many open files", 24), isNode: true)?.ExitCode);

    [Fact]
    public void A_bug_is_one_line_that_names_its_method()
    {
        Exception bug = Assert.Throws<InvalidOperationException>(Fail);

        UserException error = CommandFailure.DescribeBug(bug);

        Assert.Null(CommandFailure.Explain(bug, isNode: false));
        Assert.Equal(ExitCodes.Internal, error.ExitCode);
        Assert.Matches(
            @"^Internal error \(InvalidOperationException in \S+\.Fail\): two lines\. .*$",
            error.Message);
    }

    /// <summary>A completion runs outside every command, so only the last handler sees it fail.
    /// </summary>
    [Theory]
    [InlineData("--help")]
    [InlineData(Cli.Help.Completion.Request + " ne")]
    public async Task Output_to_a_full_disk_ends_with_one_line(string arguments)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux has /dev/full.");
        await using OutsideProcess shell = OutsideProcess.Start(
            "sh", ["-fc", $"{OutsideProcess.TodayInShell} {arguments} > /dev/full"]);

        Ended ended = await shell.EndAsync(TestContext.Current.CancellationToken);

        Assert.Equal(ExitCodes.Disk, ended.ExitCode);
        Assert.Matches("^tomada: .* Free some space .*$", ended.Errors);
    }

    private static void Fail() => throw new InvalidOperationException("two\nlines");
}
