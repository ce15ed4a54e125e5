using System.Diagnostics;

namespace Tomada.Golden;

/// <summary>Runs commands of the release's own program.</summary>
internal static class ReleasedProgram
{
    /// <summary>Runs a command that must succeed, and returns its standard output.</summary>
    public static Task<string> RunAsync(params string[] arguments) => RunAsync(0, arguments);

    /// <summary>The same for a command that must exit with a given code.</summary>
    public static async Task<string> RunAsync(int exitCode, string[] arguments)
    {
        ProcessStartInfo start = new(RunningNode.Program, arguments)
        {
            RedirectStandardOutput = true,
        };
        using Process program = Process.Start(start)!;
        string output = await program.StandardOutput.ReadToEndAsync();
        await program.WaitForExitAsync();
        return program.ExitCode == exitCode
            ? output
            : throw new InvalidOperationException(
                $"tomada {string.Join(' ', arguments)} exited with {program.ExitCode}: {output}");
    }
}
