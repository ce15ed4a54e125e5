using System.Diagnostics;

namespace Tomada.Common;

/// <summary>Runs <c>tomada</c> as another process.</summary>
public static class OwnProgram
{
    // Not the entry assembly: the benchmarks also start nodes, from a program of their own.
    private static readonly string s_assembly =
        Path.Combine(AppContext.BaseDirectory, "tomada.dll");

    /// <summary>Returns the command that runs a build with some arguments.</summary>
    /// <param name="program">A .dll, an executable, or null for this build.</param>
    /// <param name="arguments">The arguments after <c>tomada</c>.</param>
    public static ProcessStartInfo Command(string? program, params ReadOnlySpan<string> arguments)
    {
        // Under "dotnet tomada.dll" the process is dotnet and the program its first argument. An
        // installed program is a process of its own.
        string own = Environment.ProcessPath!;
        bool isHosted = Path.GetFileNameWithoutExtension(own) == "dotnet";
        program ??= isHosted ? s_assembly : own;
        return Path.GetExtension(program) == ".dll"
            ? new(isHosted ? own : "dotnet", [program, .. arguments])
            : new(program, [.. arguments]);
    }
}
