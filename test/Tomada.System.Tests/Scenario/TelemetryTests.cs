using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>Metrics, alerts, traces and logs, as an operator's own tools receive them.</summary>
[Collection(nameof(SharedNetwork))]
public sealed partial class TelemetryTests(OutsideNetwork shared)
{
    private const string ApiKey = "key-of-the-receiver";
    private const string Car = "traced-car";

    /// <summary>Counters that have no series until a card or a rejection comes.</summary>
    private static readonly string[] s_unused =
        ["tomada_authorizations_total", "tomada_mqtt_refused_total"];

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_reservation_is_traced_logged_and_counted_and_a_lost_quorum_raises_an_alert()
    {
        CheckLevel.RequireTool("prometheus", Prometheus.CanRun);
        CheckLevel.RequireTool("mosquitto-clients", MosquittoCar.CanRun);
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using OtlpReceiver receiver = new();
        await receiver.StartAsync(stop);
        await using OutsideNetwork network = new() { MoreOptions = ["--metrics", "127.0.0.1:0"] };
        Configure(network, receiver);
        await network.UpAsync();
        Company a = network.A;
        await using Prometheus prometheus = await Prometheus.StartAsync(
            network.NewFolder(), (string)a.Endpoints!["metrics"]!,
            await GetAsync(a, "/alerts.yml", stop), stop);

        JsonNode reserved = await ReserveAsync(network, stop);
        string trip = (string)reserved["trip"]!;
        await TracedAsync(receiver, trip);
        await LoggedAsync(network, receiver, trip, stop);
        await CountedAsync(a, prometheus, stop);
        await DashboardFitsAsync(a, prometheus, stop);
        string measured = receiver.TextOf("traces") + receiver.TextOf("metrics")
            + await GetAsync(a, "/metrics", stop);
        Assert.DoesNotContain(Car, measured, StringComparison.Ordinal);

        // The log names the car when staff enroll it, but never together with its trip.
        Assert.DoesNotMatch($"{Car}.*{trip}|{trip}.*{Car}", a.Node.Output);
        string all = measured + receiver.TextOf("logs") + a.Node.Output;
        string[] secrets =
        [
            ApiKey, a.Token, network.Code,
            .. reserved["legs"]!.AsArray().SelectMany(
                leg => (string[])[(string)leg!["plugCode"]!, (string)leg["secret"]!]),
        ];
        Assert.All(secrets, each => Assert.DoesNotContain(each, all, StringComparison.Ordinal));

        const string Firing = """ALERTS{alertname="TomadaNoQuorum",alertstate="firing"}""";
        await prometheus.FindAsync($"absent({Firing})", stop);
        await Task.WhenAll(network.B.KillAsync(), network.C.KillAsync());
        JsonNode alert = Assert.Single(await prometheus.FindAsync(Firing, stop))!;
        Assert.Equal("critical", (string?)alert["severity"]);
        await prometheus.FindAsync("""tomada_member_reachable{member="br-bbb"} == 0""", stop);
        network.B.Launch();
        await prometheus.FindAsync($"absent({Firing}) and on () up == 1", stop);
        Assert.Equal(["/only-logs", "/v1/logs", "/v1/metrics", "/v1/traces"], receiver.Paths);
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task The_alert_rules_pass_their_unit_tests()
    {
        CheckLevel.RequireTool("prometheus", Prometheus.CanRun);
        CancellationToken stop = TestContext.Current.CancellationToken;
        string folder = Path.Combine(AppContext.BaseDirectory, "monitoring");
        string tests = Path.Combine(folder, "alerts.test.yml");
        await using OutsideProcess promtool =
            OutsideProcess.Start("promtool", ["test", "rules", tests]);
        Ended ended = await promtool.EndAsync(stop);
        Assert.True(ended.ExitCode == 0, ended.ToString());

        string tested = await File.ReadAllTextAsync(tests, stop);
        MatchCollection alerts = AlertName().Matches(
            await File.ReadAllTextAsync(Path.Combine(folder, "alerts.yml"), stop));
        Assert.NotEmpty(alerts);
        Assert.All(alerts, each => Assert.Matches(
            $@"alertname: {each.Groups[1]}\s+exp_alerts:", tested));
    }

    [Theory(Timeout = Waiting.TestMs)]
    [InlineData("TOMADA_LOG_LEVEL", "loud", "with TOMADA_LOG_LEVEL: log.level")]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT", "127.0.0.1", "is not an http or https URL")]
    public async Task A_node_rejects_an_invalid_variable_by_its_name(
        string name, string value, string expected)
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using Company company = new("br-aaa", shared.NewFolder());
        await company.InitAsync(stop, shared.InitOptions(founders: 1));
        company.Variables = [(name, value)];
        company.Launch();
        Ended ended = await company.Node.EndAsync(stop);
        Assert.Equal(3, ended.ExitCode);
        Assert.Contains(name, ended.Errors, StringComparison.Ordinal);
        Assert.Contains(expected, ended.Errors, StringComparison.Ordinal);
    }

    private static void Configure(OutsideNetwork network, OtlpReceiver receiver)
    {
        (string, string)[] quickly =
        [
            ("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf"), ("OTEL_BSP_SCHEDULE_DELAY", "100"),
            ("OTEL_BLRP_SCHEDULE_DELAY", "100"), ("OTEL_METRIC_EXPORT_INTERVAL", "1000"),
        ];
        network.A.Variables =
        [
            .. quickly, ("OTEL_EXPORTER_OTLP_ENDPOINT", receiver.Url),
            ("OTEL_EXPORTER_OTLP_HEADERS", $"x-api-key={ApiKey}"),
            ("OTEL_SERVICE_NAME", "aratu"), ("TOMADA_LOG_FORMAT", "json"),
            ("TOMADA_LOG_LEVEL", "debug"), ("TOMADA_NETWORK_CODE", network.Code),
        ];
        network.B.Variables =
        [
            .. quickly, ("OTEL_EXPORTER_OTLP_ENDPOINT", $"{receiver.Url}/unwanted"),
            ("OTEL_METRICS_EXPORTER", "none"),
            ("OTEL_EXPORTER_OTLP_LOGS_ENDPOINT", $"{receiver.Url}/only-logs"),
            ("OTEL_EXPORTER_OTLP_LOGS_HEADERS", $"x-api-key={ApiKey}"),
            ("TOMADA_LOG_LEVL", "debug"),
        ];
        network.C.Variables =
        [
            ("TOMADA_LOG_LEVEL", "error"), ("TOMADA_METRICS", "null"),
            ("TOMADA_LOG_CATEGORIES", "Tomada.Node.Reservations=info"),
        ];
    }

    private static async Task<JsonNode> ReserveAsync(OutsideNetwork network, CancellationToken stop)
    {
        await using MosquittoCar car = await MosquittoCar.EnrolAsync(network.A, Car, stop);
        JsonArray legs = [.. Enumerable.Range(1, 2).Select(number => new JsonObject
        {
            ["evse"] = OutsideNetwork.SiteOf(number).Evse(network.All[number], 1),
            ["window"] = Moment.Window(120 * number, 30),
            ["energyWh"] = 10_000,
        })];
        JsonNode reply = await car.AskAsync(
            "reserve", new JsonObject { ["legs"] = legs }.ToJsonString(), stop);
        Assert.True((bool)reply["ok"]!, reply.ToJsonString());
        return reply["body"]!;
    }

    private static async Task TracedAsync(
        OtlpReceiver receiver, string trip)
    {
        // The root ends last, so its children have arrived too.
        await Eventually.UntilAsync(
            () => receiver.Spans.Any(each => each.Name == "reserve"), "the trace");
        OtlpSpan root = Assert.Single(receiver.Spans, each => each.ParentId == "");
        Assert.Equal(trip, root.Attributes["tomada.trip.id"]);
        Assert.Equal("OK", root.Attributes["tomada.reply.code"]);
        Assert.Equal("aratu", root.Resource["service.name"]);
        Assert.Matches("^br-aaa/[0-9a-f-]{36}$", root.Resource["service.instance.id"]);
        OtlpSpan[] steps =
            [.. receiver.Spans.Where(each => each.ParentId != "").OrderBy(each => each.StartNs)];
        Assert.Equal(
            ["receive", "propose", "confirm leg", "confirm leg"], steps.Select(each => each.Name));
        Assert.All(steps, each =>
            Assert.Equal((root.TraceId, root.Id), (each.TraceId, each.ParentId)));
        Assert.Equal(
            ["br-bbb", "br-ccc"], steps[2..].Select(each => each.Attributes["tomada.cpo"]).Order());
        Assert.Equal([ApiKey], receiver.Keys);
        await Eventually.UntilAsync(
            () => receiver.TextOf("metrics").Contains(
                "tomada.reservation.duration", StringComparison.Ordinal),
            "the metrics by OTLP");
    }

    private static async Task LoggedAsync(
        OutsideNetwork network, OtlpReceiver receiver, string trip, CancellationToken stop)
    {
        string confirmed = $"Trip {trip} of br-aaa is Confirmed";
        await Eventually.UntilAsync(
            () => network.All.Select(each => each.Node.Output).Append(receiver.TextOf("logs"))
                .All(log => log.Contains(confirmed, StringComparison.Ordinal)),
            "every party and the receiver to have the log line");

        Assert.Contains("of br-aaa is Held", receiver.TextOf("logs"), StringComparison.Ordinal);
        JsonNode[] json = [.. network.A.Node.Output.Split('\n').Select(x => JsonNode.Parse(x)!)];
        Assert.Equal(
            ["Debug Held", "Information Confirmed"],
            json.Where(each => (string?)each["State"]!["Trip"] == trip)
                .Select(each => $"{each["LogLevel"]} {each["State"]!["State"]}"));
        DateTimeOffset logged =
            DateTimeOffset.Parse((string)json[^1]["Timestamp"]!, CultureInfo.InvariantCulture);
        Assert.InRange((DateTimeOffset.UtcNow - logged).TotalMilliseconds, 0, 300_000);
        Assert.DoesNotContain(
            "json", await File.ReadAllTextAsync(network.A.Configuration, stop),
            StringComparison.Ordinal);

        string text = network.B.Node.Output;
        Assert.All(text.Split('\n'), line => Assert.Matches(TextLine(), line));
        Assert.Contains("Ignored TOMADA_LOG_LEVL", text, StringComparison.Ordinal);
        Assert.Contains("Connected to", text, StringComparison.Ordinal);
        Assert.DoesNotContain("Connected to", network.C.Node.Output, StringComparison.Ordinal);
        Assert.Null(network.C.Endpoints!["metrics"]);
    }

    private static async Task CountedAsync(
        Company a, Prometheus prometheus, CancellationToken stop)
    {
        await prometheus.FindAsync(
            """tomada_reservation_duration_seconds_count{code="OK"} == 1""", stop);
        await prometheus.FindAsync("tomada_ledger_height == tomada_blocks_total", stop);
        await prometheus.FindAsync("sum(tomada_member_reachable) == 3", stop);
        await prometheus.FindAsync("tomada_node_voting == 1", stop);
        await prometheus.FindAsync("0 < tomada_disk_free_bytes <= tomada_disk_size_bytes", stop);
        Answer other = await a.SendAsync(HttpMethod.Get, "metrics", "/v1/trips", null, null, stop);
        Assert.Equal(HttpStatusCode.NotFound, other.Status);
    }

    /// <summary>Requires valid queries, and metrics that the node really has.</summary>
    private static async Task DashboardFitsAsync(
        Company a, Prometheus prometheus, CancellationToken stop)
    {
        string dashboard = await GetAsync(a, "/dashboard.json", stop);
        foreach (JsonNode? target in JsonNode.Parse(dashboard)!["panels"]!.AsArray()
            .SelectMany(panel => panel!["targets"]?.AsArray() ?? []))
        {
            await prometheus.QueryAsync(
                ((string)target!["expr"]!).Replace("$instance", ".*", StringComparison.Ordinal)
                    .Replace("$__rate_interval", "1m", StringComparison.Ordinal),
                stop);
        }

        string scraped = await GetAsync(a, "/metrics", stop);
        Assert.All(OwnMetric().Matches(scraped), each =>
            Assert.Contains($"# HELP {each.Groups[1]} ", scraped, StringComparison.Ordinal));
        string[] used = [.. MetricName()
            .Matches(dashboard + await GetAsync(a, "/alerts.yml", stop))
            .Select(each => each.Value).Distinct()];
        Assert.Contains("tomada_health_problems", used);
        Assert.All(used.Except(s_unused), name => Assert.Matches($"(?m)^{name}[{{ ]", scraped));

        string manual = await File.ReadAllTextAsync(
            Path.Combine(AppContext.BaseDirectory, "monitoring", "metrics.md"), stop);
        Assert.All(
            OwnMetric().Matches(scraped).Select(each => each.Groups[1].Value).Concat(s_unused),
            name => Assert.Contains($"`{name}`", manual, StringComparison.Ordinal));
    }

    private static async Task<string> GetAsync(Company of, string path, CancellationToken stop)
    {
        Answer answer = await of.SendAsync(HttpMethod.Get, "metrics", path, null, null, stop);
        Assert.True(answer.Status == HttpStatusCode.OK, answer.ToString());
        return answer.Text;
    }

    [GeneratedRegex(@"- alert: (\w+)")]
    private static partial Regex AlertName();

    [GeneratedRegex(@"\b(tomada|dotnet)_[a-z_]+")]
    private static partial Regex MetricName();

    [GeneratedRegex(@"# TYPE (tomada_\w+)")]
    private static partial Regex OwnMetric();

    [GeneratedRegex(@"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z (info|warn|fail): Tomada\.")]
    private static partial Regex TextLine();
}
