using System.Text.RegularExpressions;

namespace Tomada.Tidy.Tests;

/// <summary>
/// The largest projects are layered: a module (folder) refers only to the modules below it. The
/// module with a project's own name has no folder, and holds all that is in no other module.
/// </summary>
public partial class ModuleTests
{
    /// <summary>Files outside any folder are below all modules of their project.</summary>
    private const string Root = "";

    /// <summary>From the top down.</summary>
    private static readonly Dictionary<string, string[]> s_modules = new()
    {
        ["Tomada.Cli"] =
        [
            "Commands", "Doctor", "Sessions", "Staff", "Cards", "Audit", "Ocpi", "Ocpp", "Clearing",
            "Publish", "Import", "Backup", "Help", Root,
        ],
        ["Tomada.Node"] = ["Hosting", "Telemetry", "PublicApi", "Control", "Pages"],
        ["Tomada.Node.Operations"] = ["Standby", "Backup"],
        ["Tomada.Node.Finance"] =
            ["Postgres", "Outside", "Bank", "Agreements", "Statements", "Judging", "Partners"],
        ["Tomada.Node.Ocpi"] = ["Imports", "Ocpi"],
        ["Tomada.Node.Devices"] = ["Handlers", "Evses", "Chargers", "DriverApp", "Devices"],
        ["Tomada.Node.Roaming"] = ["Sessions", "Roaming"],
        ["Tomada.Node.Chain"] = ["Following", "Chain", "Peers", "Storage"],
        ["Tomada.Node.Platform"] = ["Keys", "Configuration", "Sqlite", "Common"],
    };

    private static readonly Dictionary<string, string> s_folders = Repository
        .Files("src", ".csproj")
        .ToDictionary(
            file => Path.GetFileNameWithoutExtension(file),
            file => file[..(file.LastIndexOf('/') + 1)]);

    private static readonly HashSet<string> s_types =
    [
        .. from file in Files()
           select $"{ModuleOf(file)}.{Path.GetFileNameWithoutExtension(file)}",
    ];

    [Fact]
    public void Every_file_lies_in_a_module() => Faults.AssertNone(
        from file in Files()
        where !s_modules[ProjectOf(file)].Contains(ModuleOf(file))
        select $"{file} lies in no module");

    [Fact]
    public void Every_module_has_files() => Faults.AssertNone(
        s_modules.SelectMany(each => each.Value, (each, module) => $"{each.Key}/{module}")
            .Except(Files().Select(file => $"{ProjectOf(file)}/{ModuleOf(file)}")));

    [Fact]
    public void A_namespace_is_its_folder() => Faults.AssertNone(
        from file in Files()
        let expected = string.Join('.', [RootNamespaceOf(ProjectOf(file)), .. PathOf(file)])
        where !Repository.Lines(file).Contains($"namespace {expected};")
        select $"{file} is not in namespace {expected}");

    [Fact]
    public void Modules_refer_only_to_modules_below() => Faults.AssertNone(
        from file in Files()
        from line in Repository.Lines(file)
        from above in Above(ProjectOf(file), ModuleOf(file), line)
        select $"{file} refers to {above}, which stands above it: {line.Trim()}");

    [Theory]
    [InlineData("Node.Chain", "Storage", "using Tomada.Node.Peers;", "Peers")]
    [InlineData("Node", "Pages", "using Tomada.Node.Control.Inner;", "Control")]
    [InlineData("Node", "Control", "    private Hosting.NodeHost? _host;", "Hosting")]
    [InlineData("Cli", "", "using Tomada.Cli.Audit;", "Audit")]
    [InlineData("Node", "Hosting", "using Tomada.Node.Peers;")]
    [InlineData("Node.Chain", "Storage", "using Tomada.Node.Storage.States;")]
    [InlineData("Node", "Control", "    store.Chain.Keep(from); // Hosting.NodeHost")]
    [InlineData("Cli", "Audit", "using Tomada.Node.Control;")]
    public void A_reference_upwards_is_found(
        string project, string module, string line, params string[] above) =>
        Assert.Equal(above, Above("Tomada." + project, module, line));

    private static IEnumerable<string> Above(string project, string module, string line) =>
        from Match named in Named().Matches(SourceCode.WithoutWords(line))
        let other = named.Groups["module"].Value
        where named.Groups["project"].Success
            ? named.Groups["project"].Value == RootNamespaceOf(project)
            : s_types.Contains(named.Value)
        where s_modules[project].IndexOf(other) is >= 0 and var at
            && at < s_modules[project].IndexOf(module)
        select other;

    /// <summary>The program itself stands above every module.</summary>
    private static IEnumerable<string> Files() =>
        from project in s_modules.Keys
        from file in Repository.Files(s_folders[project], ".cs")
        where !file.EndsWith("/Program.cs", StringComparison.Ordinal)
        select file;

    private static string ProjectOf(string file) =>
        s_folders.Single(each => file.StartsWith(each.Value, StringComparison.Ordinal)).Key;

    private static string RootNamespaceOf(string project) =>
        string.Join('.', project.Split('.')[..2]);

    private static string ModuleOf(string file) => PathOf(file).FirstOrDefault(Root);

    /// <summary>Returns a file's module, and its folders inside that module.</summary>
    private static string[] PathOf(string file)
    {
        string project = ProjectOf(file);
        string own = project.Split('.')[^1];
        string[] modules = s_modules[project];
        string[] folders = file[s_folders[project].Length..].Split('/')[..^1];
        bool hasOwnModule = modules.Contains(own) && s_folders[project].EndsWith(
            $"/{own}/", StringComparison.Ordinal);
        return hasOwnModule && !modules.Contains(folders.FirstOrDefault(Root))
            ? [own, .. folders]
            : folders;
    }

    [GeneratedRegex(
        @"\b(?<project>Tomada\.(Node|Cli))\.(?<module>\w+)"
        + @"|(?<![\w.])(?<module>[A-Z]\w+)\.[A-Z]\w+")]
    private static partial Regex Named();
}
