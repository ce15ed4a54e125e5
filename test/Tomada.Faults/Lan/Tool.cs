using System.Diagnostics;
using Tomada.Common;

namespace Tomada.Faults.Lan;

/// <summary>Runs short system commands, such as <c>ip</c> and <c>mount</c>.</summary>
internal static class Tool
{
    public static bool IsInstalled(string name) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Any(folder => File.Exists(Path.Combine(folder, name)));

    public static void Run(string name, params string[] arguments)
    {
        using Process tool = Process.Start(
            new ProcessStartInfo(name, arguments) { RedirectStandardError = true })!;
        string errors = tool.StandardError.ReadToEnd();
        tool.WaitForExit();
        if (tool.ExitCode != 0)
        {
            throw UserException.Failed(
                $"'{name} {string.Join(' ', arguments)}' failed: {errors.Trim()}");
        }
    }
}
