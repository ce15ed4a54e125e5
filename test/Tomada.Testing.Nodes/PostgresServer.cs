using System.Diagnostics;
using Npgsql;
using Tomada.Common;

namespace Tomada.Testing.Nodes;

/// <summary>A private PostgreSQL server on loopback, for the benchmark and for tests.</summary>
internal sealed class PostgresServer : IAsyncDisposable
{
    public const string User = "tomada";
    public const string Password = "correct-horse-7";

    private const string Installed = "/usr/lib/postgresql";

    private readonly string _folder =
        Path.Combine(Path.GetTempPath(), $"tomada-postgres-{Guid.NewGuid():N}");

    private readonly bool _syncs;

    private PostgresServer(bool syncs) => _syncs = syncs;

    /// <summary>The folder with Debian's programs; null if PostgreSQL is not installed.</summary>
    public static string? Programs { get; } = Directory.Exists(Installed)
        ? Directory.GetDirectories(Installed).Select(each => Path.Combine(each, "bin"))
            .Where(each => File.Exists(Path.Combine(each, "initdb"))).Max()
        : null;

    public int Port { get; } = Ports.Reserve();

    public string ProcessId => File.ReadLines(Path.Combine(_folder, "postmaster.pid")).First();

    /// <summary>The URL without the password.</summary>
    public string Url => $"postgresql://{User}@127.0.0.1:{Port}/postgres";

    public string UrlWithPassword => Url.Replace("@", $":{Password}@", StringComparison.Ordinal);

    /// <param name="syncs">Whether the server syncs its writes to disk, as in production.</param>
    public static async Task<PostgresServer> CreateAsync(bool syncs)
    {
        PostgresServer server = new(syncs);
        string passwordFile = server._folder + ".password";
        try
        {
            await File.WriteAllTextAsync(passwordFile, Password);
            if (!OperatingSystem.IsWindows())
            {
                File.SetUnixFileMode(passwordFile, UnixFileMode.UserRead | UnixFileMode.OtherRead);
            }

            await server.RunAsync(
                "initdb", "-U", User, "--pwfile", passwordFile, "-A", "scram-sha-256", "-E", "UTF8",
                "--no-locale", "--no-sync");
        }
        finally
        {
            File.Delete(passwordFile);
        }

        await server.StartAsync();
        return server;
    }

    public Task StartAsync() => RunAsync(
        "pg_ctl", "start", "-w", "-t", "300", "-l", Path.Combine(_folder, "server.log"), "-o",
        $"-h 127.0.0.1 -p {Port} -k {_folder} -c fsync={(_syncs ? "on" : "off")}");

    /// <summary>Ends the server without a checkpoint, as a crash would.</summary>
    public Task KillAsync() => RunAsync("pg_ctl", "stop", "-w", "-m", "immediate");

    public async Task<NpgsqlConnection> OpenAsync(string schema)
    {
        NpgsqlConnection connection = new(
            $"Host=127.0.0.1;Port={Port};Database=postgres;Username={User};Password={Password};"
            + $"Search Path={schema};Pooling=false;GSS Encryption Mode=Disable;Timeout=120;"
            + "Timezone=UTC");
        await connection.OpenAsync();
        return connection;
    }

    public async ValueTask DisposeAsync()
    {
        if (File.Exists(Path.Combine(_folder, "postmaster.pid")))
        {
            await KillAsync();
        }

        Directory.Delete(_folder, recursive: true);
    }

    private async Task RunAsync(string program, params string[] arguments)
    {
        ProcessStartInfo start = new(Path.Combine(Programs!, program), [.. arguments])
        {
            // PostgreSQL refuses to run as root.
            UserName = Environment.IsPrivilegedProcess ? "postgres" : null,
            WorkingDirectory = Path.GetTempPath(),
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["PGDATA"] = _folder },
        };
        using Process process = Process.Start(start)!;
        string[] output = await Task.WhenAll(
            process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
        {
            throw UserException.Failed($"{program} failed: {string.Concat(output)}");
        }
    }
}
