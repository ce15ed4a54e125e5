using System.CommandLine;
using System.Reflection;

namespace Tomada.Golden;

/// <summary>Stores the command line, the HTTP APIs and the device contract of a release.</summary>
internal static class Contracts
{
    /// <param name="source">The sources of the release.</param>
    /// <param name="work">An empty folder.</param>
    /// <param name="target">The folder for the golden data.</param>
    public static void Store(string source, string work, string target)
    {
        // The class is internal, and the sources of a release cannot be changed.
        Command program = (Command)Assembly.Load("tomada")
            .GetType("Tomada.Cli.Commands.CommandTree", throwOnError: true)!
            .GetMethod("Create")!.Invoke(null, null)!;
        File.WriteAllLines(Path.Combine(target, "commands.txt"), CommandList.Of(program));

        // The folder differs between releases.
        string server = Path.GetDirectoryName(Directory.GetFiles(
            Path.Combine(source, "src"), "Tomada.Node.csproj", SearchOption.AllDirectories)[0])!;
        foreach (string file in (string[])
        [
            Path.Combine(server, "PublicApi", "openapi.json"),
            Path.Combine(source, "docs", "asyncapi.yaml"),
        ])
        {
            File.Copy(file, Path.Combine(work, Path.GetFileName(file)));
        }

        File.Copy(
            Path.Combine(server, "Control", "openapi.json"),
            Path.Combine(work, "control-openapi.json"));
        string schemas = Directory.CreateDirectory(Path.Combine(work, "schemas")).FullName;
        foreach (string file in
            Directory.GetFiles(Path.Combine(source, "spec", "devices", "schemas")))
        {
            File.Copy(file, Path.Combine(schemas, Path.GetFileName(file)));
        }

        Archive.PackFolder(work, Path.Combine(target, "contracts.tar.br"));
    }
}
