namespace Tomada.Testing;

/// <summary>The program that tests start as a process.</summary>
internal static class TestedProgram
{
    /// <summary>The executable that TOMADA_PROGRAM names, such as the native one.</summary>
    public static string? Chosen { get; } =
        Environment.GetEnvironmentVariable("TOMADA_PROGRAM") is { Length: > 0 } file
            ? Path.GetFullPath(file)
            : null;

    /// <summary>The chosen executable, or else the assembly in the folder of the tests.</summary>
    public static string File { get; } =
        Chosen ?? Path.Combine(AppContext.BaseDirectory, "tomada.dll");

    /// <summary>The command that starts <see cref="File"/>.</summary>
    public static string[] Command => CommandOf(File);

    /// <summary>Returns the command that starts an executable or an assembly.</summary>
    public static string[] CommandOf(string program) =>
        program.EndsWith(".dll", StringComparison.Ordinal) ? ["dotnet", program] : [program];
}
