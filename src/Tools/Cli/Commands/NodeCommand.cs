using System.CommandLine;
using Tomada.Common;
using Tomada.Node.Hosting;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada node</c>: runs one company's node until it is stopped.</summary>
internal static class NodeCommand
{
    private const string Help =
        """
        Run a company's node, or a follower.

        The node reads tomada.json from the data directory, logs to standard output and runs until
        you press Ctrl-C or send SIGTERM. It writes the addresses that it listens on to
        endpoints.json. Environment variables such as TOMADA_LOG_LEVEL override its settings, and
        the standard OTEL_* variables turn on OTLP export.

        With --follow, it runs a follower instead. A follower verifies and stores the chain and
        serves the public API, the explorer and plans. It needs no 'tomada init' and has no keys.

        Example: tomada node --data aratu
        Example: tomada node --data mirror --follow https://aratu.example
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> takeOver = new("--take-over")
        {
            Description = "Make this directory the company's node, although a newer copy has run. "
                + "That copy stops if it is still running. Payments, invoices and credentials are "
                + "then on hold, as after a restore. Use it once, never in a service file.",
        };
        Command command = new("node", Help) { data, takeOver };
        FollowOptions follow = new(command, takeOver);
        command.SetAction((parsed, stop) =>
        {
            string directory = parsed.GetRequiredValue(data).FullName;
            return RunAsync(
                directory,
                () => follow.Read(parsed, directory) is { } follower
                    ? FollowerHost.RunAsync(follower, stop)
                    : NodeHost.RunAsync(directory, stop, parsed.GetValue(takeOver)),
                stop);
        });
        return command;
    }

    /// <summary>Runs a node, and gives each failure its exit code.</summary>
    public static async Task<int> RunAsync(
        string directory, Func<Task> run, CancellationToken stop)
    {
        PrivateFiles.MakeDefault();
        CommandFailure.IsNode = true;
        await using IAsyncDisposable heap = HeapWatch.Start();
        try
        {
            await run();
            return ExitCodes.Passed;
        }
        catch (Exception failure) when (StartFailure.AsTemporary(failure, directory) is { } error)
        {
            throw error;
        }
        catch (OperationCanceledException fault) when (!stop.IsCancellationRequested)
        {
            // Otherwise it would end without a word, as if somebody had interrupted it.
            throw new InvalidOperationException(
                "a component was cancelled although the node was not stopping", fault);
        }
    }
}
