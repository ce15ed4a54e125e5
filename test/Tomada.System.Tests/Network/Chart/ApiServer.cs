using System.Security.Cryptography;
using System.Text;
using Tomada.Common;

namespace Tomada.Network.Tests.Chart;

/// <summary>A Kubernetes API server with etcd on the loopback of a sandbox.</summary>
internal sealed class ApiServer : IAsyncDisposable
{
    private const string Etcd = "http://127.0.0.1:2379";

    private readonly TempDirectory _folder = new();
    private readonly List<OutsideProcess> _servers = [];

    public static string[] Programs { get; } = ["helm", "kubectl", "kube-apiserver", "etcd"];

    private string Config => Path.Combine(_folder.Path, "kubeconfig");

    /// <summary>Starts it with a namespace that allows only restricted pods.</summary>
    public async Task StartAsync(CancellationToken stop)
    {
        string token = RandomNumberGenerator.GetHexString(32);
        using RSA signing = RSA.Create(2048);
        string key = Write("signing.pem", signing.ExportRSAPrivateKeyPem());
        string tokens = Write("tokens.csv", $"{token},admin,admin,system:masters\n");
        Write("kubeconfig", $$"""
            apiVersion: v1
            kind: Config
            current-context: test
            contexts: [{ name: test, context: { cluster: test, user: admin } }]
            users: [{ name: admin, user: { token: "{{token}}" } }]
            clusters:
              - name: test
                cluster: { server: "https://127.0.0.1:6443", certificate-authority: apiserver.crt }
            """);
        _servers.Add(OutsideProcess.Start(
            "etcd",
            [
                $"--data-dir={_folder.Path}/etcd", $"--listen-client-urls={Etcd}",
                $"--advertise-client-urls={Etcd}", "--listen-peer-urls=http://127.0.0.1:2380",
            ]));
        _servers.Add(OutsideProcess.Start(
            "kube-apiserver",
            [
                $"--etcd-servers={Etcd}", "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
                $"--cert-dir={_folder.Path}", $"--token-auth-file={tokens}",
                $"--service-account-key-file={key}", $"--service-account-signing-key-file={key}",
                "--service-account-issuer=https://127.0.0.1",
                "--service-cluster-ip-range=10.0.0.0/24",
            ]));
        await Eventually.UntilAsync(async () =>
        {
            Assert.All(_servers, each => Assert.False(each.HasExited, each.Errors));
            return (await RunAsync(["kubectl", "get", "--raw=/readyz"], stop)).ExitCode == 0
                && (await RunAsync(["kubectl", "get", "namespace/default"], stop)).ExitCode == 0;
        });
        const string Label = "pod-security.kubernetes.io";
        await PassAsync(
            stop, "kubectl", "label", "namespace/default", $"{Label}/enforce=restricted",
            $"{Label}/warn=restricted");
    }

    /// <summary>Writes a file into the server's folder, and returns its path.</summary>
    public string Write(string name, string text)
    {
        string path = Path.Combine(_folder.Path, name);
        AtomicFile.Replace(path, Encoding.UTF8.GetBytes(text));
        return path;
    }

    /// <summary>Runs helm or kubectl against this server only.</summary>
    public async Task<Ended> RunAsync(string[] command, CancellationToken stop)
    {
        await using OutsideProcess client = OutsideProcess.Start(
            command[0], [$"--kubeconfig={Config}", .. command[1..]], ("HOME", _folder.Path));
        return await client.EndAsync(stop);
    }

    /// <summary>The same, and requires success without a warning.</summary>
    public async Task<string> PassAsync(CancellationToken stop, params string[] command)
    {
        Ended ended = await RunAsync(command, stop);
        Assert.True(ended is { ExitCode: 0, Errors: "" }, $"{string.Join(' ', command)}: {ended}");
        return ended.Output;
    }

    /// <summary>Reads an object such as "statefulset/aratu", or a list such as "jobs".</summary>
    public async Task<JsonNode> GetAsync(string name, CancellationToken stop) =>
        JsonNode.Parse(await PassAsync(stop, "kubectl", "get", name, "--output=json"))!;

    public async ValueTask DisposeAsync()
    {
        foreach (OutsideProcess server in _servers)
        {
            await server.DisposeAsync();
        }

        _folder.Dispose();
    }
}
