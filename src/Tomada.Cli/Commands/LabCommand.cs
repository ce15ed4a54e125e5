using System.CommandLine;
using System.Runtime.InteropServices;
using Tomada.Common;

namespace Tomada.Cli.Commands;

/// <summary>
/// A command for who changes Tomada. Its program, bench/Tomada.Lab, is no part of the product; in a
/// checkout of the source it takes the place of this one and reads the same words.
/// </summary>
internal sealed class LabCommand : Command
{
    private const string Solution = "Tomada.slnx";
    private const string Program = "artifacts/bin/Tomada.Lab/release/tomada-lab.dll";

    private LabCommand(string name, string description)
        : base(name, description)
    {
    }

    public static LabCommand Sim() => new(
        "sim",
        "Runs simulated histories with crashes, partitions and lying members, checks each.");

    public static LabCommand Bench() => new("bench", "Measures real processes on this machine.");

    /// <returns>The exit code when there is no such program; else this never returns.</returns>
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

        // One process, so that Ctrl-C and the exit code need nobody who passes them on.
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
    /// The runtime's diagnostic socket, named after the process, which the next one makes anew.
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
            // TMPDIR may name no folder, and a socket that stays there is in nobody's way.
        }
    }

    [DllImport("libc", EntryPoint = "execvp", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Execute(
        [MarshalAs(UnmanagedType.LPUTF8Str)] string program, nint[] words);
}
