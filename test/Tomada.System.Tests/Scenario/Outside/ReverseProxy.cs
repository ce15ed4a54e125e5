using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>A real Caddy or nginx on loopback, with the configuration that Tomada ships.</summary>
internal sealed class ReverseProxy : IAsyncDisposable
{
    private readonly OutsideProcess _process;
    private readonly int _port;

    private ReverseProxy(OutsideProcess process, int port) => (_process, _port) = (process, port);

    public static string ProgramOf(string server) =>
        server == "nginx" ? "/usr/sbin/nginx" : "/usr/bin/caddy";

    public static async Task<ReverseProxy> StartAsync(
        string server, Company company, string folder, CancellationToken stop)
    {
        int port = Ports.Reserve();
        string files = Path.Combine(AppContext.BaseDirectory, "proxy");
        string name = server == "nginx" ? "nginx.conf" : "Caddyfile";
        string shipped = (await File.ReadAllTextAsync(Path.Combine(files, name), stop)
                + await File.ReadAllTextAsync(Path.Combine(files, $"staff.{name}"), stop))
            .Replace(
                "127.0.0.1:8080", (string)company.Endpoints!["http"]!, StringComparison.Ordinal)
            .Replace(
                "127.0.0.1:8081", (string)company.Endpoints!["control"]!, StringComparison.Ordinal);
        ReverseProxy proxy = new(
            server == "nginx" ? Nginx(shipped, folder, port) : Caddy(shipped, folder, port), port);
        try
        {
            await proxy.WaitUntilUpAsync(stop);
            return proxy;
        }
        catch
        {
            await proxy.DisposeAsync();
            throw;
        }
    }

    /// <summary>A visitor that connects from its own loopback address.</summary>
    public HttpClient Visitor(string address) => new(new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
#pragma warning disable CA5359 // The proxy's certificate is made for this test.
        SslOptions = { RemoteCertificateValidationCallback = (_, _, _, _) => true },
#pragma warning restore CA5359
        ConnectCallback = async (_, stop) =>
        {
            Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(IPAddress.Parse(address), 0));
            await socket.ConnectAsync(IPAddress.Loopback, _port, stop);
            return new NetworkStream(socket, ownsSocket: true);
        },
    })
    {
        BaseAddress = new Uri("https://aratu.example"),
    };

    public ValueTask DisposeAsync() => _process.DisposeAsync();

    private async Task WaitUntilUpAsync(CancellationToken stop)
    {
        using HttpClient visitor = Visitor("127.0.0.9");
        await Eventually.UntilAsync(
            async () =>
            {
                Assert.False(_process.HasExited, _process.Errors);
                try
                {
                    using HttpResponseMessage staff =
                        await visitor.GetAsync(new Uri("https://staff.aratu.example/"), stop);
                    Uri health = new("/healthz", UriKind.Relative);
                    return await visitor.GetStringAsync(health, stop);
                }
                catch (HttpRequestException)
                {
                    return null;
                }
            },
            seen => seen is not null,
            "the proxy to serve both hosts");
    }

    private static OutsideProcess Nginx(string shipped, string folder, int port)
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 certificate =
            new CertificateRequest("CN=aratu.example", key, HashAlgorithmName.SHA256)
                .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UtcNow.AddDays(1));
        File.WriteAllText(
            Path.Combine(folder, "fullchain.pem"), certificate.ExportCertificatePem());
        File.WriteAllText(Path.Combine(folder, "privkey.pem"), key.ExportPkcs8PrivateKeyPem());
        string servers = shipped
            .Replace("/etc/letsencrypt/live/aratu.example", folder, StringComparison.Ordinal)
            .Replace("listen 443", $"listen 127.0.0.1:{port}", StringComparison.Ordinal);
        string temporary = string.Concat(
            ((string[])["client_body", "proxy", "fastcgi", "uwsgi", "scgi"])
            .Select(each => $"{each}_temp_path {folder}/{each}; "));
        string file = Path.Combine(folder, "nginx.conf");
        File.WriteAllText(file, $$"""
            daemon off; master_process off; pid {{folder}}/pid; error_log stderr;
            events { worker_connections 1024; }
            http { access_log off; {{temporary}}
            {{servers}}
            }
            """);
        return OutsideProcess.Start(ProgramOf("nginx"), ["-e", "stderr", "-p", folder, "-c", file]);
    }

    private static OutsideProcess Caddy(string shipped, string folder, int port)
    {
        string file = Path.Combine(folder, "Caddyfile");
        File.WriteAllText(file, $$"""
            {
                admin off
                local_certs
                skip_install_trust
                ocsp_stapling off
                auto_https disable_redirects
                default_bind 127.0.0.1
                https_port {{port}}
            }
            {{shipped}}
            """);
        return OutsideProcess.Start(
            ProgramOf("caddy"),
            ["run", "--config", file],
            ("HOME", folder), ("XDG_DATA_HOME", folder), ("XDG_CONFIG_HOME", folder));
    }
}
