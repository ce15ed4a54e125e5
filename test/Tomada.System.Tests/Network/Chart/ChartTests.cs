using System.Net;
using Tomada.Faults.Lan;
using Tomada.Node.Telemetry;

namespace Tomada.Network.Tests.Chart;

/// <summary>An operator follows docs/how-to/kubernetes.md.</summary>
public sealed class ChartTests
{
    private const string Node = "statefulset/aratu";
    private const string Data = "--data=/data/node";

    private const string Values = """
        image: { repository: registry.example/tomada }
        company: { id: br-aaa, name: "Aratu: Energia" }
        network: { name: nordeste, founders: 1, codeSecret: { name: aratu, key: code } }
        settings:
          advertise: aratu:7400
          trustedProxies: [10.42.0.0/16]
          publicOcpiFeed: true
          mqtt: { names: [mqtt.aratu.example] }
        ingress: { host: aratu.example }
        service: { annotations: { cloud.google.com/backend-config: '{"default": "aratu"}' } }
        deviceService: { type: LoadBalancer }
        ocpp: { enabled: true }
        ocpi: { enabled: true }
        followers: { replicas: 1 }
        backup: { enabled: true, claim: backups, passphraseSecret: { name: aratu, key: phrase } }
        """;

    private static readonly string s_chart = Path.Combine(AppContext.BaseDirectory, "chart");
    private static readonly string[] s_probes = ["startup", "liveness", "readiness"];

    [Fact]
    public void The_chart_has_the_version_of_the_program() => Assert.Contains(
        $"\nversion: {NodeGauges.Version}\nappVersion: \"{NodeGauges.Version}\"\n",
        File.ReadAllText(Path.Combine(s_chart, "Chart.yaml")), StringComparison.Ordinal);

    [Fact]
    public void Compose_runs_the_version_of_the_program() => Assert.Contains(
        $"image: tomada:{NodeGauges.Version}\n",
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "compose.yaml")),
        StringComparison.Ordinal);

    [Fact]
    public async Task The_chart_renders_only_if_a_backup_is_set_or_declined()
    {
        CheckLevel.RequireLong();
        CheckLevel.RequireTool("helm", Tool.IsInstalled("helm"));
        CancellationToken stop = TestContext.Current.CancellationToken;

        Ended without = await RenderAsync("backup.enabled=false");
        Assert.Equal(1, without.ExitCode);
        Assert.Contains("backup.declined", without.Errors, StringComparison.Ordinal);
        foreach (string choice in (string[])["declined", "ship", "enabled"])
        {
            Ended ended = await RenderAsync($"backup.enabled=false,backup.{choice}=true");
            Assert.True(ended.ExitCode == 0, ended.Errors);

            // A manual backup in the node's pod is then encrypted too.
            Assert.Contains("passphraseFile", ended.Output, StringComparison.Ordinal);
        }

        async Task<Ended> RenderAsync(string settings)
        {
            await using OutsideProcess helm =
                OutsideProcess.Start("helm", ["template", s_chart, "-f", "-", "--set", settings]);
            await helm.WriteAsync(Values, stop);
            return await helm.EndAsync(stop);
        }
    }

    [Fact]
    public Task The_chart_installs_and_its_pods_run_fail_over_and_restore()
    {
        CheckLevel.RequireLong();
        foreach (string program in ApiServer.Programs.Append("bwrap").Append("mosquitto_passwd"))
        {
            CheckLevel.RequireTool(program, Tool.IsInstalled(program));
        }

        CheckLevel.RequireTool("prometheus", Tool.IsInstalled("promtool"));
        CheckLevel.RequireTool("postgresql", PostgresServer.Programs is not null);
        return Sandboxed.RunAsync(async stop =>
        {
            await using ApiServer cluster = new();
            await cluster.StartAsync(stop);
            using PodRunner pods = new(cluster, stop);
            Release release = new(cluster, pods, cluster.Write("values.yaml", Values), stop);
            await release.RejectWrongValuesAsync();
            await cluster.PassAsync(
                stop, "kubectl", "create", "secret", "generic", "aratu",
                "--from-literal=code=caju-2026-mangue", "--from-literal=phrase=correct horse",
                $"--from-literal=password={PostgresServer.Password}");
            await release.WaitForFoundersAsync();
            await release.RunAndBackUpAsync();
            await release.UseOtherServersAsync();
            await release.RestoreAsync();
            await release.ShipAsync();
        });
    }

    private sealed class Release(
        ApiServer cluster, PodRunner pods, string values, CancellationToken stop)
    {
        public async Task RejectWrongValuesAsync()
        {
            foreach (string wrong in (string[])
                [
                    "company.id=BR", "network.codeSecret.key=", "backup.claim=", "replicas=2",
                    "settings.standby.listen=x", "externalBroker.address=broker:1883",
                    "postgres.url=postgresql://tomada:secret@db/reports", "maintenance.args={x}",
                    "ingress.host=https://aratu.example",
                ])
            {
                Ended ended = await cluster.RunAsync(
                    ["helm", "template", s_chart, "-f", values, "--set", wrong], stop);
                Assert.True(ended.Errors.Contains("schema", StringComparison.Ordinal), wrong);
            }
        }

        /// <summary>A node without a network is alive, so that nothing restarts it.</summary>
        public async Task WaitForFoundersAsync()
        {
            JsonNode set = await UpgradeAsync("network.founders=2");
            await using (OutsideProcess withoutKeys = await pods.StartAsync(set))
            {
                Assert.Equal(3, (await withoutKeys.EndAsync(stop)).ExitCode);
            }

            await pods.PassAsync(await cluster.GetAsync("job/aratu-init-1", stop));
            await using OutsideProcess node = await pods.StartAsync(set);
            await pods.AwaitProbesAsync(set, node, "startup", "liveness");
            Assert.Equal(
                (HttpStatusCode.ServiceUnavailable, "starting\n"),
                await pods.ProbeAsync(set, "readiness"));
        }

        public async Task RunAndBackUpAsync()
        {
            JsonNode set = await UpgradeAsync();
            await using OutsideProcess node = await pods.StartAsync(set);
            await pods.AwaitProbesAsync(set, node, s_probes);
            await pods.PassAsync(set, "device", "enrol", "car/ana", Data);
            Assert.Contains(
                "0.0.0.0:8480",
                await pods.PassAsync(
                    set, "ocpi", "listen", "--public-url=https://aratu.example/ocpi", Data),
                StringComparison.Ordinal);

            JsonNode followers = await cluster.GetAsync($"{Node}-follower", stop);
            await using OutsideProcess follower = await pods.StartAsync(followers);
            await pods.AwaitProbesAsync(followers, follower, s_probes);
            Assert.Equal("follower\n", (await pods.GetAsync(followers, "http", "/activez")).Text);
            await AwaitMetricAsync(followers, """tomada_node_role{role="follower"} 1""");

            JsonNode job = await cluster.GetAsync("cronjob/aratu-backup", stop);
            await pods.PassAsync(job);
            await pods.PassAsync(job);
            Assert.Equal(2, Directory.GetFiles(pods.ClaimOf("backups")).Length);
            await AwaitMetricAsync(set, "tomada_backup_age_seconds{} ");
            await AwaitMetricAsync(set, """tomada_node_role{role="active"} 1""");
            await pods.PassAsync(set, "doctor", Data);
        }

        /// <summary>The node was killed, and starts on its volume with another host name.</summary>
        public async Task UseOtherServersAsync()
        {
            await using PostgresServer postgres = await PostgresServer.CreateAsync(syncs: false);
            string passwords = cluster.Write("passwords", $"node:{PostgresServer.Password}\n");
            Tool.Run("mosquitto_passwd", "-U", passwords);
            string conf = $"user root\nlistener 1884 127.0.0.1\npassword_file {passwords}\n";
            await using OutsideProcess broker = OutsideProcess.Start(
                "/usr/sbin/mosquitto", ["-c", cluster.Write("mosquitto.conf", conf)]);
            JsonNode set = await UpgradeAsync(
                "control.enabled=true", "ocpp.enabled=false", $"postgres.url={postgres.Url}",
                "postgres.passwordSecret.name=aratu", "postgres.passwordSecret.key=password",
                "externalBroker.address=127.0.0.1:1884", "externalBroker.passwordSecret.name=aratu",
                "externalBroker.passwordSecret.key=password");
            await using OutsideProcess node = await pods.StartAsync(set);
            await pods.AwaitProbesAsync(set, node, s_probes);
            await AwaitMetricAsync(set, "tomada_node_voting{} 1");
            await AwaitMetricAsync(set, "tomada_postgres_height{} ");
            await Eventually.UntilAsync(
                () => broker.Errors, log => log.Contains("u'node'", StringComparison.Ordinal));
            await RequireDeviceAsync(set);
        }

        public async Task RestoreAsync()
        {
            JsonNode stopped = await UpgradeAsync(
                "maintenance.stopped=true",
                $"maintenance.args={{restore,/backups/br-aaa.backup,{Data},--replace,"
                    + "--passphrase-file=/secrets/backup-passphrase}");
            Assert.Equal(0, (int)stopped["spec"]!["replicas"]!);
            Directory.Delete(pods.ClaimOf("data-aratu-0"), recursive: true);
            await pods.PassAsync((await cluster.GetAsync("jobs", stop))["items"]![0]!);

            JsonNode set = await UpgradeAsync();
            await using OutsideProcess node = await pods.StartAsync(set);
            await pods.AwaitProbesAsync(set, node, s_probes);
            await RequireDeviceAsync(set);
        }

        /// <summary>Without the CronJob, the node itself writes to the claim.</summary>
        public async Task ShipAsync()
        {
            Array.ForEach(Directory.GetFiles(pods.ClaimOf("backups")), File.Delete);
            JsonNode set = await UpgradeAsync("backup.enabled=false", "backup.ship=true");
            await using OutsideProcess node = await pods.StartAsync(set);
            await pods.AwaitProbesAsync(set, node, s_probes);
            await Eventually.UntilAsync(
                () => Directory.GetFiles(pods.ClaimOf("backups"), "*.backup") is not []);
            await pods.PassAsync(set, "backup", "shipping", Data);
        }

        private async Task RequireDeviceAsync(JsonNode set) => Assert.Contains(
            "ana", await pods.PassAsync(set, "device", "list", Data), StringComparison.Ordinal);

        /// <summary>Lints and installs the chart. A pod that is not restricted causes a warning.
        /// </summary>
        private async Task<JsonNode> UpgradeAsync(params string[] settings)
        {
            string[] chart = [s_chart, "-f", values, .. settings.Select(each => $"--set={each}")];
            await cluster.PassAsync(stop, ["helm", "lint", "--strict", .. chart]);
            string rendered = cluster.Write(
                "rendered.yaml",
                await cluster.PassAsync(stop, ["helm", "template", "other", .. chart]));
            await cluster.PassAsync(
                stop, "kubectl", "create", "--dry-run=server", "--validate=strict", "-f", rendered);
            await cluster.PassAsync(stop, ["helm", "upgrade", "--install", "aratu", .. chart]);
            return await cluster.GetAsync(Node, stop);
        }

        /// <summary>Waits for the start of a line, and has promtool check our metrics.</summary>
        private async Task AwaitMetricAsync(JsonNode set, string start)
        {
            (_, string text) = await Eventually.UntilAsync(
                () => pods.GetAsync(set, "metrics", "/metrics"),
                each => each.Text.Contains($"\n{start}", StringComparison.Ordinal));
            await using OutsideProcess lint =
                OutsideProcess.Start("promtool", ["check", "metrics"]);
            await lint.WriteAsync(text, stop);
            Ended ended = await lint.EndAsync(stop);
            Assert.DoesNotContain("tomada_", ended.Output + ended.Errors, StringComparison.Ordinal);
        }
    }
}
