using System.CommandLine;
using Tomada.Common;
using Tomada.Node.Hosting;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada node</c>: runs one company's node until it is stopped.</summary>
internal static class NodeCommand
{
    private const string Help =
        """
        Run a company's node.

        The node reads tomada.json from the data directory, logs to standard output and runs until
        you press Ctrl-C or send SIGTERM. It writes the addresses that it listens on to
        endpoints.json.

        Example: tomada node --data aratu
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("node", Help) { data };
        command.SetAction((parsed, stop) => RunAsync(parsed.GetRequiredValue(data).FullName, stop));
        return command;
    }

    private static async Task<int> RunAsync(string directory, CancellationToken stop)
    {
        try
        {
            await NodeHost.RunAsync(directory, stop);
            return ExitCodes.Passed;
        }
        catch (OperationCanceledException fault) when (!stop.IsCancellationRequested)
        {
            // Otherwise it would end without a word, as if somebody had interrupted it.
            throw new InvalidOperationException(
                "a component was cancelled although the node was not stopping", fault);
        }
    }
}
