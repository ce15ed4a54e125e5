using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Tomada.Tidy.Tests;

/// <summary>The arrows between projects: a project exists only to forbid a reference.</summary>
public partial class ArchitectureTests
{
    /// <summary>The folders of <c>src</c>, from the bottom up.</summary>
    private static readonly string[] s_groups =
        ["Core", "Libraries", "Node", "Protocols", "Server", "Tools"];

    private static readonly string[] s_core = ["Primitives", "Consensus", "Ledger", "Transparency"];

    private static readonly string[] s_pure =
        [.. s_core, "Replication", "Routing", "DeviceApi", "Charging"];

    // Time zones are data of the rules, which the ledger carries; NodaTime reads them.
    private static readonly (string Project, string Package) s_timeZones = ("Ledger", "NodaTime");

    /// <summary>Which project may reference which.</summary>
    private static readonly SortedDictionary<string, string[]> s_allowed =
        new(StringComparer.Ordinal)
        {
            ["Primitives"] = [],
            ["Consensus"] = ["Primitives"],
            ["Transparency"] = ["Primitives"],
            ["Ledger"] = ["Primitives", "Transparency"],
            ["Routing"] = ["Primitives", "Transparency", "Ledger"],
            ["DeviceApi"] = ["Primitives", "Transparency"],
            ["Charging"] = ["Primitives", "Transparency", "Ledger", "DeviceApi"],
            ["Replication"] = s_core,
            ["Common"] = ["Primitives"],
            ["Api"] = [.. s_pure, "Common"],
            ["Settlement"] = [.. s_core, "Common", "Api"],
            ["Import"] = ["Primitives", "Ledger", "Routing", "Common", "Api"],
            ["Devices"] =
            [
                "Primitives", "Transparency", "DeviceApi", "Ledger", "Routing", "Charging",
                "Common",
            ],
            ["Ocpp"] = ["Devices", "Node.Platform"],
            ["OcpiSimulator"] = ["Common"],
            ["Audit"] = [.. s_pure, "Common"],
            ["Node.Platform"] = ["Api"],
            ["Node.Chain"] = ["Node.Platform"],
            ["Node.Roaming"] = ["Node.Chain", "Settlement"],
            ["Node.Devices"] = ["Node.Roaming", "Ocpp"],
            ["Node.Ocpi"] = ["Node.Roaming", "Import"],
            ["Node.Finance"] = ["Node.Roaming"],
            ["Node.Operations"] = ["Node.Chain"],
            ["Node"] = ["Node.Devices", "Node.Ocpi", "Node.Finance", "Node.Operations"],
            ["Demo"] = ["Audit", "Import", "Node", "OcpiSimulator"],
            ["Cli"] = ["Audit", "Demo", "Devices", "Node", "Ocpp", "OcpiSimulator"],
        };

    [Fact]
    public void Projects_reference_only_along_the_arrows() => Faults.AssertNone(
        from project in Repository.Projects("src")
        from reference in References(project.Value)
        where !s_allowed.TryGetValue(Short(project.Key), out string[]? allowed)
            || !allowed.Contains(reference)
        select $"{project.Key} references Tomada.{reference}");

    [Fact]
    public void Every_source_file_is_in_a_group() => Assert.Equal(
        s_groups.Order(StringComparer.Ordinal),
        Repository.Files("src", "").Select(GroupOf).Distinct());

    [Fact]
    public void No_project_references_a_group_above_its_own()
    {
        Dictionary<string, string> groups = Repository.Files("src", ".csproj")
            .ToDictionary(file => Short(Path.GetFileNameWithoutExtension(file)), GroupOf);
        Faults.AssertNone(
            from project in Repository.Projects("src")
            let own = groups[Short(project.Key)]
            from reference in References(project.Value)
            where s_groups.IndexOf(groups[reference]) > s_groups.IndexOf(own)
            select $"{project.Key} in {own} references Tomada.{reference} in {groups[reference]}");
    }

    [Fact]
    public void The_core_consists_of_the_pure_projects() => Assert.Equal(
        s_pure.Order(StringComparer.Ordinal), Repository.Projects("src/Core").Keys.Select(Short));

    [Fact]
    public void No_source_path_repeats_a_folder_name() => Faults.AssertNone(
        from file in Repository.Files("src", "")
        from name in file.Split('/')[..^1].CountBy(each => each, StringComparer.OrdinalIgnoreCase)
        where name.Value > 1
        select $"{file} repeats the folder name {name.Key}");

    [Fact]
    public void Ledger_and_consensus_never_see_each_other()
    {
        var projects = Repository.Projects("src");
        Assert.DoesNotContain("Consensus", Reachable(projects, "Ledger"));
        Assert.DoesNotContain("Ledger", Reachable(projects, "Consensus"));
    }

    /// <summary>The program's own list of what lies beside it, which publishing follows.</summary>
    [Fact]
    public void What_is_installed_is_built_from_src_alone()
    {
        using JsonDocument listed = JsonDocument.Parse(
            File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "tomada.deps.json")));
        string[] installed =
        [
            .. from library in listed.RootElement.GetProperty("libraries").EnumerateObject()
               where library.Value.GetProperty("type").GetString() == "project"
               select library.Name.Split('/')[0],
        ];
        Assert.Contains("Tomada.Consensus", installed);
        Faults.AssertNone(installed.Except([.. Repository.Projects("src").Keys, "tomada"]));
    }

    [Fact]
    public void Pure_projects_say_that_they_are_and_nobody_else_does() => Faults.AssertNone(
        from project in Repository.Projects("src")
        let isPure = project.Value.Descendants("TomadaPure").Any(each => each.Value == "true")
        where isPure != s_pure.Contains(Short(project.Key))
        select $"{project.Key} has TomadaPure={isPure}");

    [Fact]
    public void Pure_projects_use_packages_of_the_runtime_alone() => Faults.AssertNone(
        from project in Repository.Projects("src")
        where s_pure.Contains(Short(project.Key))
        from package in project.Value.Descendants("PackageReference")
        let name = package.Attribute("Include")?.Value ?? string.Empty
        where !name.StartsWith("System.", StringComparison.Ordinal)
            && (Short(project.Key), name) != s_timeZones
        select $"{project.Key} uses {name}");

    [Fact]
    public void Pure_projects_import_only_the_runtime_and_each_other() => Faults.AssertNone(
        from name in s_pure
        from file in Repository.Files($"src/Core/{name}", ".cs")
        from line in Repository.Lines(file)
        let imported = Using().Match(line)
        where imported.Success && imported.Groups[1].Value is not ("System" or "Tomada")
            && (name, imported.Groups[1].Value) != s_timeZones
        select $"{file} imports {line}");

    [Fact]
    public void Nobody_asks_the_zones_that_an_update_of_a_package_or_machine_changes() =>
        Faults.AssertNone(
            from file in Repository.Files("src", ".cs")
            from line in Repository.Lines(file)
            where UpdatedZones().IsMatch(SourceCode.WithoutWords(line))
            select $"{file} asks other zones than ZoneData's: {line.Trim()}");

    [Fact]
    public void Only_routing_counts_in_fractions() => Faults.AssertNone(
        from name in s_pure
        where name != "Routing"
        from file in Repository.Files($"src/Core/{name}", ".cs")
        from line in Repository.Lines(file)
        where Fraction().IsMatch(SourceCode.WithoutWords(line))
        select $"{file} uses a fraction: {line.Trim()}");

    [Fact]
    public void Every_project_is_in_the_solution()
    {
        XDocument solution = XDocument.Load(Path.Combine(Repository.Root, "Tomada.slnx"));
        string[] listed = [.. solution.Descendants("Project")
            .Select(project => project.Attribute("Path")!.Value)
            .Order(StringComparer.Ordinal)];
        string[] found =
        [
            .. Repository.Files("bench", ".csproj"),
            .. Repository.Files("src", ".csproj"),
            .. Repository.Files("test", ".csproj"),
        ];

        // Golden data is made among the sources of its release, not among these.
        string[] apart =
            ["test/golden/maker/Maker.csproj", "test/golden/recorder/Recorder.csproj"];
        Faults.AssertNone(found.Except(listed).Except(apart)
            .Select(path => $"{path} is missing in Tomada.slnx"));
    }

    [Fact]
    public void Tests_share_code_through_the_library_and_link_no_files() => Faults.AssertNone(
        from file in Repository.Files("test", ".csproj").Append("Directory.Build.targets")
        from item in XDocument.Load(Path.Combine(Repository.Root, file)).Descendants("Compile")
        from linked in item.Attributes("Include")
        select $"{file} links {linked.Value}. Move it to Tomada.Testing.");

    [Fact]
    public void The_library_of_all_tests_references_only_pure_projects() => Faults.AssertNone(
        References(Repository.Projects("test")["Tomada.Testing"]).Except(s_pure));

    private static SortedSet<string> Reachable(
        SortedDictionary<string, XDocument> projects, string from)
    {
        SortedSet<string> seen = [];
        Queue<string> open = new([from]);
        while (open.TryDequeue(out string? next))
        {
            foreach (string reference in References(projects["Tomada." + next]))
            {
                if (seen.Add(reference))
                {
                    open.Enqueue(reference);
                }
            }
        }

        return seen;
    }

    private static IEnumerable<string> References(XDocument project) => project
        .Descendants("ProjectReference")
        .Select(each => each.Attribute("Include")!.Value.Replace('\\', '/'))
        .Select(path => Short(Path.GetFileNameWithoutExtension(path)));

    private static string GroupOf(string file) => file.Split('/')[1];

    private static string Short(string project) => project["Tomada.".Length..];

    [GeneratedRegex(@"^using (?:static )?(?:\w+ = )?(\w+)[.;\w]*;$")]
    private static partial Regex Using();

    [GeneratedRegex(@"\b(DateTimeZoneProviders|TzdbDateTimeZoneSource\.Default)\b")]
    private static partial Regex UpdatedZones();

    [GeneratedRegex(@"\b(double|float|decimal)\b")]
    private static partial Regex Fraction();
}
