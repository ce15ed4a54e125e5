using System.IO.Compression;
using System.Net;
using System.Net.Sockets;

namespace Tomada.Tidy.Tests;

/// <summary>The build and the checks do not depend on the settings of the user's machine.</summary>
public sealed class MachineTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-machine-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_warning_fails_only_the_strict_build_even_if_the_project_is_up_to_date()
    {
        AddProject("");
        Write("clone/app/Code.cs", "#warning new in this SDK\n");
        string build = $"'{Repository.Root}/eng/build.sh' clone/app -p:NuGetAudit=false";

        Ended lenient = await RunAsync(build);
        Ended strict = await RunAsync($"{build} -p:TreatWarningsAsErrors=true");

        Assert.True(lenient.ExitCode == 0, lenient.Output);
        Assert.Contains("error CS1030", strict.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restore_works_with_other_package_sources_that_are_unreachable()
    {
        using Socket closed = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        Write("sample/Sample.nuspec", """
            <package><metadata><id>Sample</id><version>1.0.0</version></metadata></package>
            """);
        await ZipFile.CreateFromDirectoryAsync(
            Path.Combine(_folder, "sample"), Path.Combine(_folder, "Sample.1.0.0.nupkg"),
            TestContext.Current.CancellationToken);
        // A floating version makes NuGet wait for each source.
        AddProject("""
            <ItemGroup><PackageReference Include="Sample" VersionOverride="*" /></ItemGroup>
            """);
        Write("NuGet.Config", $"""
            <configuration><packageSources><clear />
              <add key="local" value="." />
              <add key="a" value="https://{closed.LocalEndPoint}/a/index.json" />
              <add key="b" value="https://{closed.LocalEndPoint}/b/index.json" />
            </packageSources></configuration>
            """);

        Ended ended = await RunAsync(
            "NUGET_ENHANCED_MAX_NETWORK_TRY_COUNT=1 no_proxy=127.0.0.1 dotnet restore clone/app "
            + "-nodeReuse:false -p:NuGetAudit=false -p:TreatWarningsAsErrors=true "
            + "--packages packages -p:CentralPackageFloatingVersionsEnabled=true");

        Assert.True(ended.ExitCode == 0, ended.Output);
    }

    [Theory]
    [InlineData("no_proxy= NO_PROXY=", "localhost,127.0.0.1,::1")]
    [InlineData("no_proxy= NO_PROXY=.example", ".example,localhost,127.0.0.1,::1")]
    [InlineData("no_proxy='*'", "*")]
    public async Task The_checks_keep_the_proxy_for_downloads_and_drop_harmful_variables(
        string exceptions, string expected)
    {
        Ended ended = await RunAsync($$"""
            export {{exceptions}} http_proxy=proxy NODE_ENV=production OTEL_SERVICE_NAME=mine
            . '{{Repository.Root}}/eng/check/environment.sh'
            echo "$http_proxy $no_proxy ${NODE_ENV-}${OTEL_SERVICE_NAME-}."
            """);

        Assert.Equal($"proxy {expected} .", ended.Output);
    }

    [Fact]
    public async Task CI_gets_the_Brazilian_locale_and_time_zone_on_any_machine()
    {
        CheckLevel.RequireTool("locales", File.Exists("/usr/share/i18n/locales/pt_BR"));

        Ended ended = await RunAsync(
            $"LC_ALL=C TZ=UTC '{Repository.Root}/eng/check/in-brazil.sh' "
            + "sh -c 'date -d @0 +%B; node -p \"new Date(0).toLocaleString()\"'");

        Assert.Equal("dezembro\n31/12/1969, 21:00:00", ended.Output);
    }

    /// <summary>Adds a project below copies of the checkout's build settings.</summary>
    private void AddProject(string content)
    {
        Write("clone/app/app.csproj", $"""<Project Sdk="Microsoft.NET.Sdk">{content}</Project>""");
        foreach (string file in Directory.EnumerateFiles(Repository.Root, "Directory.*"))
        {
            Write($"clone/{Path.GetFileName(file)}", File.ReadAllText(file));
        }
    }

    private void Write(string file, string text)
    {
        string path = Path.Combine(_folder, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }

    private async Task<Ended> RunAsync(string script)
    {
        await using OutsideProcess bash =
            OutsideProcess.Start("bash", ["-uc", $"cd '{_folder}' || exit\n{script}"]);
        return await bash.EndAsync(TestContext.Current.CancellationToken);
    }
}
