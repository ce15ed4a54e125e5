using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Tomada.Ocpp.Tests;

/// <summary>Programs of npm that nobody here wrote.</summary>
internal static class NodeScript
{
    private static readonly string s_folder = Path.Combine(FolderOf(), "npm");

    public static bool IsThere => Directory.Exists(Path.Combine(s_folder, "node_modules"));

    /// <summary>Skips the test where they are not installed.</summary>
    public static void Require() => Assert.SkipUnless(
        IsThere,
        "The npm packages are not installed; ./check does it where npm finds its registry.");

    /// <summary>Runs a script in their folder to its end: what it printed.</summary>
    public static async Task<string> RunAsync(
        string[] arguments, IEnumerable<string> input, params (string Name, string Value)[] more)
    {
        Require();
        ProcessStartInfo start = new("node", arguments)
        {
            WorkingDirectory = s_folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach ((string name, string value) in more)
        {
            start.Environment[name] = value;
        }

        CancellationToken ct = TestContext.Current.CancellationToken;
        using Process node = Process.Start(start)!;
        try
        {
            Task<string> said = node.StandardOutput.ReadToEndAsync(ct);
            Task<string> errors = node.StandardError.ReadToEndAsync(ct);
            foreach (string line in input)
            {
                await node.StandardInput.WriteLineAsync(line.AsMemory(), ct);
            }

            node.StandardInput.Close();
            await node.WaitForExitAsync(ct);
            return node.ExitCode == 0
                ? await said
                : throw new InvalidOperationException($"{await said}\n{await errors}");
        }
        finally
        {
            if (!node.HasExited)
            {
                node.Kill();
            }
        }
    }

    private static string FolderOf([CallerFilePath] string file = "") =>
        Path.GetDirectoryName(file)!;
}
