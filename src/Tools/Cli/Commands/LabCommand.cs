using System.CommandLine;
using System.Runtime.InteropServices;
using Tomada.Common;

namespace Tomada.Cli.Commands;

/// <summary>
/// A command for Tomada's developers. Its program, bench/Tomada.Lab, is not installed. In a source
/// checkout, that program replaces this process and receives the same arguments.
/// </summary>
internal sealed class LabCommand : Command
{
    private const string Solution = "Tomada.slnx";
    private const string Program = "artifacts/bin/Tomada.Lab/release/tomada-lab.dll";

    private LabCommand(string name, string description)
        : base(name, description)
    {
    }

    public static LabCommand Sim() =>
        new("sim", "Simulate networks with crashes, partitions and Byzantine members.");

    public static LabCommand Bench() => new("bench", "Run benchmarks on this machine.");

    /// <returns>The exit code when there is no such program; otherwise it never returns.</returns>
    public int Run(string[] words)
    {
        string? program = FindProgram();
        if (program is null)
        {
            Console.Error.WriteLine(
                $"tomada: '{Name}' works from a checkout of the source; "
                    + $"run ./tomada {Name} there.");
            return ExitCodes.Configuration;
        }

        // One process, so that Ctrl-C and the exit code need no forwarding.
        RemoveSocket();
        string[] all = ["dotnet", program, .. words];
        _ = Execute(all[0], [.. all.Select(Marshal.StringToCoTaskMemUTF8), 0]);
        Console.Error.WriteLine(
            $"tomada: dotnet {program} did not start: {Marshal.GetLastPInvokeErrorMessage()}");
        return ExitCodes.Configuration;
    }

    private static string? FindProgram()
    {
        string? folder = AppContext.BaseDirectory;
        while (folder is not null && !File.Exists(Path.Combine(folder, Solution)))
        {
            folder = Path.GetDirectoryName(folder);
        }

        string? program = folder is null ? null : Path.Combine(folder, Program);
        return File.Exists(program) ? program : null;
    }

    /// <summary>
    /// Removes the runtime's diagnostic socket, which the next program creates again.
    /// </summary>
    private static void RemoveSocket()
    {
        try
        {
            foreach (string socket in Directory.EnumerateFiles(
                Path.GetTempPath(), $"dotnet-diagnostic-{Environment.ProcessId}-*-socket"))
            {
                File.Delete(socket);
            }
        }
        catch (Exception none) when (none is IOException or UnauthorizedAccessException)
        {
            // TMPDIR may not exist, and a leftover socket does no harm.
        }
    }

    [DllImport("libc", EntryPoint = "execvp", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Execute(
        [MarshalAs(UnmanagedType.LPUTF8Str)] string program, nint[] words);
}
