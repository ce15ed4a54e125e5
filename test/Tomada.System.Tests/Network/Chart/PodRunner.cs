using System.Net;
using System.Runtime.InteropServices;
using System.Text;
using Tomada.Faults.Lan;

namespace Tomada.Network.Tests.Chart;

/// <summary>
/// Runs the containers of a pod as a kubelet would: as the pod's user, with a read-only root, and
/// with its variables, Secrets and volumes. All pods share the sandbox's network.
/// </summary>
internal sealed class PodRunner(ApiServer cluster, CancellationToken stop) : IDisposable
{
    private readonly TempDirectory _disks = new();
    private readonly HttpClient _http = new();

    /// <summary>Returns the folder of a PersistentVolumeClaim.</summary>
    public string ClaimOf(string name) =>
        Directory.CreateDirectory(Path.Combine(_disks.Path, name)).FullName;

    /// <summary>Starts the container of a StatefulSet's or Job's pod.</summary>
    /// <param name="owner">The object that has the pod's template.</param>
    /// <param name="command">Replaces the main container's arguments, as kubectl exec does.</param>
    public async Task<OutsideProcess> StartAsync(JsonNode owner, params string[] command)
    {
        JsonNode pod = PodOf(owner);
        Dictionary<string, string> volumes = await MountAsync(pod, owner, isNew: command is []);
        return await StartAsync(pod, pod["containers"]![0]!, volumes, command);
    }

    /// <summary>Runs a Job's pod or a command, which must succeed.</summary>
    public async Task<string> PassAsync(JsonNode owner, params string[] command)
    {
        await using OutsideProcess process = await StartAsync(owner, command);
        Ended ended = await process.EndAsync(stop);
        Assert.True(ended.ExitCode == 0, ended.ToString());
        return ended.Output;
    }

    /// <summary>Waits until probes pass, and fails at once if the container exits.</summary>
    public async Task AwaitProbesAsync(JsonNode owner, OutsideProcess pod, params string[] kinds)
    {
        foreach (string kind in kinds)
        {
            await Eventually.UntilAsync(async () =>
            {
                Assert.False(pod.HasExited, $"{pod.Output}\n{pod.Errors}");
                return (await ProbeAsync(owner, kind)).Status == HttpStatusCode.OK;
            });
        }
    }

    /// <summary>Sends the request of a probe, such as "liveness".</summary>
    public Task<(HttpStatusCode Status, string Text)> ProbeAsync(JsonNode owner, string kind)
    {
        JsonNode probe = PodOf(owner)["containers"]![0]![$"{kind}Probe"]!["httpGet"]!;
        return GetAsync(owner, (string)probe["port"]!, (string)probe["path"]!);
    }

    /// <summary>Sends a request to a named port. The address is not that of a loopback listener.
    /// </summary>
    public async Task<(HttpStatusCode Status, string Text)> GetAsync(
        JsonNode owner, string port, string path)
    {
        JsonNode number = PodOf(owner)["containers"]![0]!["ports"]!.AsArray()
            .Single(each => (string?)each!["name"] == port)!["containerPort"]!;
        try
        {
            using HttpResponseMessage response =
                await _http.GetAsync(new Uri($"http://127.0.0.2:{number}{path}"), stop);
            return (response.StatusCode, await response.Content.ReadAsStringAsync(stop));
        }
        catch (HttpRequestException closed)
        {
            return (0, closed.Message);
        }
    }

    public void Dispose()
    {
        _http.Dispose();
        _disks.Dispose();
    }

    private static JsonNode PodOf(JsonNode owner) =>
        (owner["spec"]!["jobTemplate"] ?? owner)["spec"]!["template"]!["spec"]!;

    private async Task<string> ReadSecretAsync(JsonNode? name, JsonNode? key) =>
        Encoding.UTF8.GetString(Convert.FromBase64String(
            (string)(await cluster.GetAsync($"secret/{name}", stop))["data"]![$"{key}"]!));

    private async Task<Dictionary<string, string>> MountAsync(
        JsonNode pod, JsonNode owner, bool isNew)
    {
        Dictionary<string, string> volumes = [];
        foreach (JsonNode? claim in owner["spec"]!["volumeClaimTemplates"]?.AsArray() ?? [])
        {
            string name = (string)claim!["metadata"]!["name"]!;
            volumes[name] = ClaimOf($"{name}-{owner["metadata"]!["name"]}-0");
        }

        foreach (JsonNode? volume in pod["volumes"]!.AsArray())
        {
            string folder = volumes[(string)volume!["name"]!] = ClaimOf(
                (string?)volume["persistentVolumeClaim"]?["claimName"] ?? $"{Guid.NewGuid()}");
            foreach (JsonNode? source in volume["projected"]?["sources"]?.AsArray() ?? [])
            {
                JsonNode item = source!["secret"]!["items"]![0]!;
                await File.WriteAllTextAsync(
                    Path.Combine(folder, (string)item["path"]!),
                    await ReadSecretAsync(source["secret"]!["name"], item["key"]), stop);
            }
        }

        // This is the worst case of fsGroup, in which every file changes at every mount.
        foreach (string folder in volumes.Values.Where(
            each => isNew || !Path.GetFileName(each).StartsWith("data", StringComparison.Ordinal)))
        {
            Tool.Run("chgrp", "-R", $"{pod["securityContext"]!["fsGroup"]}", folder);
            Tool.Run("chmod", "-R", "ug+rwX,o=", folder);
            Tool.Run("find", folder, "-type", "d", "-exec", "chmod", "g+s", "{}", "+");
        }

        return volumes;
    }

    private async Task<OutsideProcess> StartAsync(
        JsonNode pod, JsonNode container, Dictionary<string, string> volumes, string[] command)
    {
        Assert.True((bool)container["securityContext"]!["readOnlyRootFilesystem"]!);
        List<string> options = [.. Image(), "--hostname", $"pod-{Guid.NewGuid():N}"];
        foreach (JsonNode? mount in container["volumeMounts"]!.AsArray())
        {
            string bind = (bool?)mount!["readOnly"] == true ? "--ro-bind" : "--bind";
            options.AddRange(bind, volumes[(string)mount["name"]!], (string)mount["mountPath"]!);
        }

        string[] arguments =
            command is [] ? [.. container["args"]!.AsArray().GetValues<string>()] : command;
        foreach (JsonNode? variable in container["env"]?.AsArray() ?? [])
        {
            string name = (string)variable!["name"]!;
            string value = variable["valueFrom"]?["secretKeyRef"] is { } secret
                ? await ReadSecretAsync(secret["name"], secret["key"])
                : (string)variable["value"]!;
            options.AddRange("--setenv", name, value);
            arguments = Array.ConvertAll(
                arguments, each => each.Replace($"$({name})", value, StringComparison.Ordinal));
        }

        JsonNode user = pod["securityContext"]!;
        string program = $"/app/{Path.GetFileName(TestedProgram.File)}";
        return OutsideProcess.Start(
            "bwrap",
            [
                .. options, "--remount-ro", "/", "--chdir", "/app", "setpriv", "--no-new-privs",
                $"--reuid={user["runAsUser"]}", $"--regid={user["runAsGroup"]}",
                $"--groups={user["fsGroup"]}", "--inh-caps=-all", "--bounding-set=-all",
                .. TestedProgram.CommandOf(program), .. arguments,
            ]);
    }

    /// <summary>Shows this machine's libraries and the tested program in place of the image.
    /// </summary>
    private string[] Image()
    {
        string dotnet = Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory());
        string etc = ClaimOf("etc");
        File.WriteAllText(Path.Combine(etc, "hosts"), "127.0.0.1 localhost\n127.0.0.2 aratu\n");
        return
        [
            "--unshare-pid", "--unshare-uts", "--die-with-parent", "--proc", "/proc",
            "--dev", "/dev", "--remount-ro", "/dev", "--ro-bind", "/usr", "/usr",
            "--symlink", "usr/lib", "/lib", "--symlink", "usr/lib64", "/lib64",
            "--ro-bind", etc, "/etc", "--ro-bind", dotnet, "/dotnet",
            "--ro-bind", Path.GetDirectoryName(TestedProgram.File)!, "/app", "--clearenv",
            "--setenv", "PATH", "/dotnet:/usr/bin", "--setenv", "HOME", "/data",
        ];
    }
}
