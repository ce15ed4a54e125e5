using System.Net;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Node.Configuration;

namespace Tomada.Lab.Bench;

/// <summary>A real Caddy with TLS on loopback in front of each node.</summary>
internal sealed class CaddyProxies(int nodes) : IAsyncDisposable
{
    private const string Program = "/usr/bin/caddy";

    // The proxies' ports, and then those of the nodes.
    private readonly IPEndPoint[] _ports = [.. EtcdSystem.FreePorts(2 * nodes)];
    private readonly List<ChildProcess> _running = [];

    /// <exception cref="UserException">Caddy is not installed.</exception>
    public static void Require()
    {
        if (!File.Exists(Program))
        {
            throw UserException.Configuration($"--proxies needs {Program}. Install Caddy.");
        }
    }

    public IPEndPoint AddressOf(int node) => _ports[node];

    /// <summary>Serves a node's peers at its proxy, and turns its seeds into URLs.</summary>
    public NodeConfig Route(int node, NodeConfig config) =>
        config.AtPublicUrl(UrlOf(_ports[node].Port)) with
        {
            Http = new(_ports[nodes + node]),
            Seeds = config.Seeds is { } seeds
                ? [.. seeds.Select(each => HostPort.Of(UrlOf(each.Port)))]
                : null,
        };

    public void Start(int node, string folder)
    {
        string file = Path.Combine(Directory.CreateDirectory(folder).FullName, "Caddyfile");
        File.WriteAllText(file, $$"""
            {
                admin off
                local_certs
                skip_install_trust
                auto_https disable_redirects
                default_bind 127.0.0.1
            }
            {{UrlOf(_ports[node].Port)}} {
                reverse_proxy {{_ports[nodes + node]}}
            }
            """);
        _running.Add(ChildProcess.StartProgram(
            "env", $"{file}.log", $"XDG_DATA_HOME={folder}", $"XDG_CONFIG_HOME={folder}", Program,
            "run", "--config", file));
    }

    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(_running.Select(each => each.DisposeAsync().AsTask()));

    private static PageOrigin UrlOf(int port) => PageOrigin.Parse($"https://127.0.0.1:{port}");
}
