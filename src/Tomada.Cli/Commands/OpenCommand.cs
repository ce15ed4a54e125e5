using System.CommandLine;
using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Control.Staff;
using Tomada.Node.PublicApi;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada company open</c>: the page of the company's staff.</summary>
internal static class OpenCommand
{
    private const string Help =
        """
        Prints a link to the page of the company's staff, and opens it where there is a browser:
        what needs somebody now, stations, prices, money, votes and devices. The link is good for
        one sign-in. Roles: 'look' reads, 'operate' also changes stations, prices and devices and
        votes, 'money' also answers disputes, reports payments and sets limits.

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
            Description = "What one may do: look, operate or money; several are allowed. "
                + "Default: all.",
            Arity = ArgumentArity.OneOrMore,
            AllowMultipleArgumentsPerToken = true,
        };
        role.AcceptOnlyFromAmong(StaffRoles.All.Names());
        Command command = new("open", Help) { data, role };
        command.SetAction(async (parsed, stop) =>
        {
            if (!PublicApiHost.HasPages)
            {
                throw UserException.Failed("this program was built without its pages");
            }

            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            LinkAnswer link = await control.LinkAsync(parsed.GetValue(role) ?? [], stop);
            Console.WriteLine(link.Address);
            await Console.Error.WriteLineAsync(string.Create(
                CultureInfo.InvariantCulture,
                $"Good for one sign-in until {link.Until.ToLocalTime():HH:mm zzz}; it may "
                + $"{string.Join(", ", link.Roles)}."));
            if (!Console.IsOutputRedirected && HasScreen)
            {
                Show(link.Address);
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    /// <summary>Without a screen Linux would open a browser in the terminal.</summary>
    private static bool HasScreen => !OperatingSystem.IsLinux()
        || Environment.GetEnvironmentVariable("DISPLAY") is { Length: > 0 }
        || Environment.GetEnvironmentVariable("WAYLAND_DISPLAY") is { Length: > 0 };

    private static void Show(string address)
    {
        try
        {
            Process.Start(new ProcessStartInfo(address) { UseShellExecute = true })?.Dispose();
        }
        catch (Exception none) when (none is Win32Exception or PlatformNotSupportedException)
        {
            // The link stands there, for a browser that somebody opens by hand.
        }
    }
}
