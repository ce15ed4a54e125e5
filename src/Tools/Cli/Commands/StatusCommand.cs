using System.CommandLine;
using Tomada.Common;
using Tomada.Node.Configuration;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada status</c>: <c>network status</c>, with a default directory.</summary>
internal static class StatusCommand
{
    private const string Help =
        """
        Show the state of your node and its network.

        This is short for 'tomada network status', and finds the data directory if it can.

        Example: tomada status --data aratu
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = new("--data")
        {
            Description = "The company's data directory. Default: the current folder, or the only "
                + "data directory in it.",
        };
        Command command = new("status", Help) { data };
        command.SetAction((parsed, stop) => NetworkCommand.ShowStatusAsync(
            parsed.GetValue(data)?.FullName ?? FindDirectory(Environment.CurrentDirectory), stop));
        return command;
    }

    /// <exception cref="UserException">The folder has no data directory, or several.</exception>
    public static string FindDirectory(string folder)
    {
        string[] found =
            IsData(folder) ? [folder] : [.. Directory.EnumerateDirectories(folder).Where(IsData)];
        string names =
            string.Join(", ", found.Select(Path.GetFileName).Order(StringComparer.Ordinal));
        return found is [var only] ? only : throw UserException.Usage(
            found.Length == 0
                ? $"There is no data directory in {folder}. Name one with --data, or set up a "
                    + "company with: tomada start --data DIR"
                : $"There are several data directories here: {names}. Choose one with --data.");

        static bool IsData(string path) => File.Exists(Path.Combine(path, NodeConfig.FileName));
    }
}
