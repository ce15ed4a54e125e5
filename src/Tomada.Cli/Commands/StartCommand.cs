using System.CommandLine;
using Tomada.Common;
using Tomada.Node.Hosting;
using Tomada.Node.Hosting.Setup;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada start</c>: sets a company up in the browser, and runs its node.</summary>
internal static class StartCommand
{
    private const string Help =
        """
        Set up a new company in the browser, and run its node.

        With a new data directory, the command prints a link and opens it if there is a browser.
        There you name the company, and create a network or accept an invitation. The node then
        runs until you press Ctrl-C. Anyone who has the link can do the set-up.

        With an existing data directory, it runs the node and prints a sign-in link for the staff
        app. The other options apply only to the set-up. In a service, use 'tomada node'.

        Example: tomada start --data aratu
        """;

    private static readonly TimeSpan s_pollPeriod = TimeSpan.FromMilliseconds(250);

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("start", Help) { data };
        Array.ForEach(InitCommand.NodeOptions, command.Options.Add);
        command.SetAction((parsed, stop) =>
        {
            OpenCommand.RequirePages();
            string directory = parsed.GetRequiredValue(data).FullName;
            return NodeCommand.RunAsync(directory, () => RunAsync(parsed, directory, stop), stop);
        });
        return command;
    }

    private static async Task RunAsync(ParseResult parsed, string directory, CancellationToken stop)
    {
        bool isNew = CompanySetup.IsNeeded(directory);
        if (isNew)
        {
            await SetupServer.RunAsync(
                InitCommand.PrepareSetup(parsed, directory), Announce, TimeProvider.System, stop);
        }
        else if (InitCommand.NodeOptions.Any(each => parsed.GetResult(each) is { Implicit: false }))
        {
            await Console.Error.WriteLineAsync(
                $"tomada: warning: {directory} is already set up, so only --data applies. To "
                + "change a setting, edit its tomada.json.");
        }

        Task node = Task.Run(() => NodeHost.RunAsync(directory, stop), CancellationToken.None);
        // After a set-up, the browser is already open.
        if (await PrintLinkAsync(directory, node, stop) is { } link && !isNew)
        {
            OpenCommand.Show(link);
        }

        await node;
    }

    private static void Announce(string link)
    {
        Console.WriteLine("Open this link to set up your company. Keep this command running.");
        Console.WriteLine(link);
        if (new Uri(link) is { IsLoopback: true } local)
        {
            Console.WriteLine(
                $"On another computer, first run: ssh -L {local.Port}:{local.Authority} SERVER");
        }

        OpenCommand.Show(link);
    }

    /// <summary>Prints a sign-in link once the node listens. Returns null if it ends first.
    /// </summary>
    private static async Task<string?> PrintLinkAsync(
        string directory, Task node, CancellationToken stop)
    {
        while (await Task.WhenAny(node, Task.Delay(s_pollPeriod, CancellationToken.None)) != node)
        {
            try
            {
                return await OpenCommand.PrintLinkAsync(directory, [], stop);
            }
            catch (Exception early) when (early is UserException or OperationCanceledException)
            {
                // The node is still starting, or it is stopping.
            }
        }

        return null;
    }
}
