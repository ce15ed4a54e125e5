using System.CommandLine;
using System.CommandLine.Parsing;

namespace Tomada.Cli;

/// <summary>The commands that need Unix signals and sockets, and so fail on Windows.</summary>
internal static class WindowsSupport
{
    /// <summary>Returns the error for a command that cannot run on this system, or null.</summary>
    public static string? Rejection(ParseResult parsed) =>
        OperatingSystem.IsWindows()
        && parsed.CommandResult is
        {
            Parent: CommandResult { Command: RootCommand },
            Command.Name: ("demo" or "play" or "sim" or "bench") and var name,
        }
            ? $"tomada: '{name}' does not run on Windows. Use WSL 2 or the dev container."
            : null;
}
