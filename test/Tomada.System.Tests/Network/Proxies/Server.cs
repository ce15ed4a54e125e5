using System.Net;
using Tomada.Faults.Lan;

namespace Tomada.Network.Tests.Proxies;

/// <summary>A machine in its own network namespace, with the programs that run on it.</summary>
internal sealed class Server : IAsyncDisposable
{
    public const string Caddy = "/usr/bin/caddy";

    private readonly List<OutsideProcess> _running = [];
    private readonly string _name;
    private readonly string _folder;
    private readonly CancellationToken _stop;

    /// <summary>Adds the machine to the file <c>hosts</c> in the folder that all share.</summary>
    public Server(string name, int number, string folder, TunSwitch cables, CancellationToken stop)
    {
        (_name, _folder, _stop) = (name, folder, stop);
        IPAddress address = IPAddress.Parse($"10.79.0.{number}");
        cables.Plug(NetworkNamespace.Create(name), address);
        File.AppendAllText(Path.Combine(folder, "hosts"), $"{address} {Host}\n");
    }

    public string Host => $"{_name}.example";

    private string Authorities => Path.Combine(_folder, "authorities.pem");

    /// <summary>Runs the shipped Caddyfile, and has later programs trust its authority.</summary>
    public async Task StartCaddyAsync()
    {
        string home = Path.Combine(_folder, $"{_name}-caddy");
        await File.WriteAllTextAsync($"{home}.conf", $$"""
            {
                admin off
                local_certs
                skip_install_trust
                auto_https disable_redirects
            }
            import {{Path.Combine(AppContext.BaseDirectory, "proxy", "Caddyfile")}}
            """, _stop);
        OutsideProcess caddy = Start(
            $"env PUBLIC_HOST={Host} XDG_DATA_HOME={home} XDG_CONFIG_HOME={home} {Caddy} run "
            + $"--adapter caddyfile --config {home}.conf");
        await ExpectAsync(caddy, "certificate obtained successfully");
        await RunAsync($"cat {home}/caddy/pki/authorities/local/root.crt >> {Authorities}");
    }

    /// <summary>Waits until a running program has printed a text.</summary>
    public static Task ExpectAsync(OutsideProcess program, string text) => Eventually.UntilAsync(
        () =>
        {
            Assert.False(program.HasExited, program.Errors);
            return program.Output + program.Errors;
        },
        printed => printed.Contains(text, StringComparison.Ordinal),
        text);

    /// <summary>Starts one shell command, which runs until the machine is disposed.</summary>
    public OutsideProcess Start(string command)
    {
        _running.Add(Launch(command));
        return _running[^1];
    }

    /// <summary>Runs a command that must succeed, and returns its output.</summary>
    public async Task<string> RunAsync(string command)
    {
        Ended ended = await TryAsync(command);
        Assert.True(ended.ExitCode == 0, $"{command}: {ended}");
        return ended.Output.Trim();
    }

    /// <summary>Repeats a command until it succeeds and prints a text.</summary>
    public Task RepeatAsync(string command, string text = "") => Eventually.UntilAsync(
        () => TryAsync(command),
        ended => ended.ExitCode == 0 && ended.Output.Contains(text, StringComparison.Ordinal),
        command);

    public async ValueTask DisposeAsync()
    {
        foreach (OutsideProcess each in _running)
        {
            await each.DisposeAsync();
            Sandboxed.Log($"{_name}: {each.Output}\n{each.Errors}");
        }
    }

    private async Task<Ended> TryAsync(string command)
    {
        await using OutsideProcess process = Launch(command);
        Ended ended = await process.EndAsync(_stop);
        Sandboxed.Log($"{_name}$ {command}\n{ended.Output}{ended.Errors}");
        return ended;
    }

    private OutsideProcess Launch(string command)
    {
        const string Tomada = "tomada";
        string line = command.StartsWith(Tomada, StringComparison.Ordinal)
            ? OutsideProcess.TodayInShell + command[Tomada.Length..]
            : command;
        return OutsideProcess.Start(
            "ip", ["netns", "exec", _name, "sh", "-c", $"cd {_folder} && exec {line}"],
            ("SSL_CERT_FILE", Authorities));
    }
}
