using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Cli.Commands.Recovery;
using Tomada.Common;
using Tomada.Node.Hosting;
using Tomada.Node.Hosting.Setup;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada start</c>: sets a company up in the browser, and runs its node.</summary>
internal static class StartCommand
{
    private const string Help =
        """
        Set up or restore a company in the browser, and run its node.

        With a new data directory, the command prints a link and opens it if there is a browser.
        There you create a company, or restore one from its backup directory. The node then runs
        until you press Ctrl-C. Anyone who has the link can do the set-up.

        With an existing data directory, it runs the node. On a terminal, it also prints a sign-in
        link for the staff app. The other options apply only to the set-up. In a service, use
        'tomada node'.

        Example: tomada start --data aratu
        """;

    private static readonly TimeSpan s_pollPeriod = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_resumeTimeout = TimeSpan.FromMinutes(1);

    private static readonly Option<DirectoryInfo?> s_backups = new("--backup-dir")
    {
        HelpName = "folder",
        Description = "The backup directory that the set-up proposes. Default: the data "
            + "directory's path, followed by -backups.",
    };

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("start", Help) { data, s_backups };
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
        bool isComplete = false;
        if (isNew)
        {
            SetupOptions options = InitCommand.PrepareSetup(parsed, directory);
            options = options with
            {
                BackupDirectory = parsed.GetValue(s_backups)?.FullName ?? options.BackupDirectory,
            };
            isComplete = await SetupServer.RunAsync(options, Announce, TimeProvider.System, stop);
        }
        else if (InitCommand.NodeOptions.Any(each => parsed.GetResult(each) is { Implicit: false }))
        {
            Console.Error.WriteLine(
                $"tomada: warning: {directory} is already set up, so only --data applies. To "
                + "change a setting, edit its tomada.json.");
        }

        Task node = Task.Run(() => NodeHost.RunAsync(directory, stop), CancellationToken.None);
        if (Console.IsOutputRedirected)
        {
            // Anyone who reads the log could use a link.
            Console.WriteLine(
                "To get a sign-in link for the staff app, run: tomada company open --data "
                + ShellWord.Of(directory));
        }
        else
        {
            await OnceStartedAsync(node, async () =>
            {
                string link = await OpenCommand.PrintLinkAsync(directory, [], stop);

                // After a set-up, the browser is already open.
                if (!isNew)
                {
                    OpenCommand.Show(link);
                }

                return true;
            });
        }

        if (isComplete)
        {
            await OnceStartedAsync(node, () => TryResumeAsync(directory, stop));
        }

        await node;
    }

    /// <summary>Resumes the ledger of a restored sole member, but never signs a break.</summary>
    private static async Task<bool> TryResumeAsync(string directory, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(directory);
        RecoveryClient node = new(control);
        if (!(await node.GetAsync(stop)).Paused)
        {
            return true;
        }

        // Shipping begins after a wait in which members that the copy lacks can connect.
        if (await control.ShippingAsync(stop) is { ShippedUntil: null, Failure: null })
        {
            return false;
        }

        try
        {
            RecoveryDialog dialog = new(node, isConfirmed: true, s_resumeTimeout);
            await dialog.RunAsync(new(), stop);
        }
        catch (UserException rejected)
        {
            Console.Error.WriteLine(
                $"tomada: The ledger was not resumed. {rejected.Message} See 'tomada doctor'.");
        }

        return true;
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

    /// <summary>Repeats a step until it succeeds, or until the node ends.</summary>
    private static async Task OnceStartedAsync(Task node, Func<Task<bool>> step)
    {
        while (await Task.WhenAny(node, Task.Delay(s_pollPeriod, CancellationToken.None)) != node)
        {
            try
            {
                if (await step())
                {
                    return;
                }
            }
            catch (Exception early) when (early is UserException or OperationCanceledException)
            {
                // The node is still starting, or it is stopping.
            }
        }
    }
}
