using System.CommandLine;
using System.ComponentModel;
using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Control.Staff;
using Tomada.Node.PublicApi;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada company open</c>: signs in to the staff app.</summary>
internal static class OpenCommand
{
    private const string Help =
        """
        Open the staff app in a browser.

        It prints a link that is valid for one sign-in, and opens it if there is a browser. For
        people who sign in regularly, create accounts with 'tomada staff invite'.

        Roles:
          look     Read everything.
          operate  Also change stations, tariffs and devices, and vote on members and rules.
          money    Also handle periods, payments, disputes and credit limits.
          govern   Also vote on members and rules, without the other rights of operate.

        Examples:
          tomada company open --data aratu
          tomada company open --data aratu --role look
          tomada company open --data aratu --role operate --role money
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<string[]> role = new("--role")
        {
            Description = "What the sign-in may do. Repeat the option for several roles. "
                + "Default: all.",
            Arity = ArgumentArity.OneOrMore,
            AllowMultipleArgumentsPerToken = true,
        };
        role.AcceptOnlyFromAmong(StaffRoles.OfLinks.Names());
        Command command = new("open", Help) { data, role };
        command.SetAction(async (parsed, stop) =>
        {
            RequirePages();
            string directory = parsed.GetRequiredValue(data).FullName;
            Show(await PrintLinkAsync(directory, parsed.GetValue(role) ?? [], stop));
            return ExitCodes.Passed;
        });
        return command;
    }

    public static void RequirePages()
    {
        if (!PublicApiHost.HasPages)
        {
            throw UserException.Failed(
                "this build does not include the web apps; install a release instead");
        }
    }

    /// <summary>Creates a sign-in link, prints it and returns it.</summary>
    public static async Task<string> PrintLinkAsync(
        string directory, string[] roles, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(directory);
        LinkAnswer link = await control.LinkAsync(roles, stop);
        Console.WriteLine(link.Address);
        Console.Error.WriteLine(
            $"The link is valid for one sign-in until {Display.Time(link.Until)}. "
            + $"Roles: {string.Join(", ", link.Roles)}.");
        return link.Address;
    }

    /// <summary>Without a screen Linux would open a browser in the terminal.</summary>
    private static bool HasScreen => !OperatingSystem.IsLinux()
        || Environment.GetEnvironmentVariable("DISPLAY") is { Length: > 0 }
        || Environment.GetEnvironmentVariable("WAYLAND_DISPLAY") is { Length: > 0 };

    /// <summary>Opens a link in the browser, if a person is at this machine's screen.</summary>
    public static void Show(string address)
    {
        if (Console.IsOutputRedirected || !HasScreen)
        {
            return;
        }

        try
        {
            Process.Start(new ProcessStartInfo(address) { UseShellExecute = true })?.Dispose();
        }
        catch (Exception none) when (none is Win32Exception or PlatformNotSupportedException)
        {
            // The link was printed, so it can be opened by hand.
        }
    }
}
