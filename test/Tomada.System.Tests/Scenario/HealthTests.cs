using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>Real faults make the health checks of real nodes fail, and repairs end that.</summary>
public sealed class HealthTests : IAsyncDisposable
{
    private const string Mosquitto = "/usr/sbin/mosquitto";

    private readonly OutsideNetwork _network = new();

    private Company A => _network.A;

    private Company B => _network.B;

    private Company C => _network.C;

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_quorum_that_is_lost_while_all_members_are_connected_is_reported()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await StartAsync(_network.All, stop);
        await AssertDoctorAsync(A, 0, "All health checks pass.", stop);

        // Two members restore a backup that lacks their latest votes.
        string folder = _network.NewFolder();
        Company[] restored = [B, C];
        await Task.WhenAll(restored.Select(
            each => RunAsync(each, ["backup", "--out", Path.Combine(folder, each.Id)], stop)));
        await AllVoteAsync(stop);
        await Task.WhenAll(restored.Select(each => each.KillAsync()));
        Task<Answer> waiting = A.SubmitAsync("PutTariff", Site.TariffOf("br-aaa/late"), stop);
        await Task.WhenAll(restored.Select(async each =>
        {
            await RunAsync(each, ["restore", Path.Combine(folder, each.Id), "--replace"], stop);
            each.Launch();
        }));

        const string NoKey = "has no usable voting key";
        await A.FailsAsync("member-not-voting", B.Id, stop, NoKey);
        await A.FailsAsync("no-quorum", "", stop, $"br-bbb {NoKey}; br-ccc {NoKey}.");
        await A.FailsAsync("chain-stalled", "", stop);
        await A.AssertNotReadyAsync("no-quorum", stop);
        await A.LogsAsync("Health check no-quorum failed: Only 1 of 3 members can vote");
        string file = Path.Combine(folder, "health.json");
        await AssertDoctorAsync(A, 1, "no-quorum (critical, since ", stop, "--json", file);
        JsonNode health = JsonNode.Parse(await File.ReadAllTextAsync(file, stop))!;
        Assert.Equal("no-quorum", (string?)health["problems"]![0]!["code"]);
        Assert.Contains(
            "Only 1 of 3",
            (await A.ControlAsync("/control/v1/network", null, stop)).Json["troubles"]!.ToString(),
            StringComparison.Ordinal);

        await A.KillAsync();
        await Task.WhenAny(waiting);
        await AssertDoctorAsync(A, 4, "", stop);
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_slow_hung_or_full_disk_is_reported_until_it_recovers()
    {
        CheckLevel.RequireLong();
        CancellationToken stop = TestContext.Current.CancellationToken;
        MachineFaults faults = await MachineFaults.InstallAsync(C, _network.NewFolder(), stop);
        await StartAsync(_network.All, stop);

        faults.SetDiskFull(true);
        await C.FailsAsync("disk-full", "", stop);
        faults.SetDiskFull(false);
        faults.DelaySyncs(TimeSpan.FromMilliseconds(700));
        await C.FailsAsync("disk-slow", "", stop);

        faults.DelaySyncs(TimeSpan.FromHours(1));
        await Task.WhenAll(
            A.PublishAsync("PutTariff", Site.TariffOf("br-aaa/dc"), stop),
            C.FailsAsync("disk-hung", "", stop),
            C.FailsAsync("chain-stalled", "", stop),
            A.FailsAsync("member-not-voting", C.Id, stop, "its disk hangs"));
        await C.AssertNotReadyAsync("disk-hung", stop);
        await AssertDoctorAsync(C, 1, "disk-hung", stop);
        JsonNode status = await C.StatusAsync(stop);
        Assert.True((long)status["networkHeight"]! > (long)status["height"]!, status.ToString());

        faults.DelaySyncs(TimeSpan.Zero);
        await AllHealthyAsync(stop);
        await C.LogsAsync("Health check disk-hung passes again");
        await _network.OneRootAsync(stop);
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_wrong_clock_is_reported_by_its_own_node_and_by_the_others()
    {
        CheckLevel.RequireLong();
        CancellationToken stop = TestContext.Current.CancellationToken;
        MachineFaults faults = await MachineFaults.InstallAsync(C, _network.NewFolder(), stop);
        await StartAsync(_network.All, stop);

        await SkewAsync(TimeSpan.FromSeconds(10), "10 s ahead of");
        Task silent = A.FailsAsync("member-not-voting", C.Id, stop, "has not voted");
        using Pacing pace = new(TimeSpan.FromMilliseconds(1_500));
        while (!silent.IsCompleted && await pace.NextAsync(stop))
        {
            await A.PublishAsync("PutTariff", Site.TariffOf("br-aaa/dc"), stop);
        }

        await silent;
        await SkewAsync(TimeSpan.FromSeconds(-20), "20 s behind");
        await SkewAsync(TimeSpan.FromDays(1), "24 h ahead of");

        faults.SetClockAhead(TimeSpan.Zero);
        await A.LogsAsync("Health check clock-skew passes again for br-ccc");
        await AllVoteAsync(stop);
        await AllHealthyAsync(stop);

        Task SkewAsync(TimeSpan ahead, string text)
        {
            faults.SetClockAhead(ahead);
            return Task.WhenAll(
                C.FailsAsync("clock-skew", C.Id, stop, $"This machine's clock is {text}"),
                A.FailsAsync("clock-skew", C.Id, stop, $"The clock of br-ccc is {text}"));
        }
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task Stopped_members_and_an_overdue_payment_are_reported()
    {
        CheckLevel.RequireLong();
        _network.IsSimulated = true;
        CancellationToken stop = TestContext.Current.CancellationToken;
        await _network.UpAsync();
        JsonNode rules = (await A.ControlAsync("/control/v1/rules", null, stop)).Json["rules"]!;
        (rules["version"], rules["paymentMs"]) = ((int)rules["version"]! + 1, 60_000);
        await A.PublishAsync("SetRules", new JsonObject { ["rules"] = rules.DeepClone() }, stop);
        await B.PublishAsync("SetRules", new JsonObject { ["rules"] = rules.DeepClone() }, stop);
        SignedCharges charges = new(_network);
        await charges.ChargeAsync(await charges.ReserveAsync(stop), 1_000, stop);
        await MoneyAsync("payments", stop);

        await Task.WhenAll(B.KillAsync(), C.KillAsync());
        await Task.WhenAll(
            A.FailsAsync("member-unreachable", B.Id, stop), A.FailsAsync("no-quorum", "", stop));
        B.Launch();
        C.Launch();
        await _network.UpAsync();
        await AllHealthyAsync(stop);

        await charges.PublishAsync(new ClosePeriod(1), ClosePeriod.Codec, stop);
        await A.FailsAsync("payment-overdue", "1/1", stop, "Pay it, or mark it as paid");
        await B.FailsAsync("payment-overdue", "1/1", stop, "Contact br-aaa.");
        await C.HealthyAsync(stop);
        string reference = (string)(await MoneyAsync("overdue", stop))["reference"]!;
        await RunAsync(A, ["company", "report-payment", reference], stop);
        await RunAsync(B, ["company", "confirm-payment", reference], stop);
        await AllHealthyAsync(stop);
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task Rejected_logins_and_a_broker_that_hangs_or_stops_are_reported()
    {
        CheckLevel.RequireLong();
        CheckLevel.RequireTool("mosquitto", File.Exists(Mosquitto) && MosquittoCar.CanRun);
        CancellationToken stop = TestContext.Current.CancellationToken;
        await StartAsync([A], stop);
        string port = ((string)A.Endpoints!["mqtt"]!).Split(':')[1];
        for (int i = 0; i < HealthLimits.RejectedLoginsMin; i++)
        {
            await using OutsideProcess car = OutsideProcess.Start(
                "mosquitto_pub",
                ["-h", "127.0.0.1", "-p", port, "-u", "car/ana", "-P", "old", "-t", "x", "-n"]);
            Assert.NotEqual(0, (await car.EndAsync(stop)).ExitCode);
        }

        await A.FailsAsync("device-logins-rejected", "", stop, "car/ana (wrong user name or");

        await UseMosquittoAsync(stop);
        await A.FailsAsync("broker-lost", "", stop);
        await using OutsideProcess broker =
            OutsideProcess.Start(Mosquitto, ["-c", Path.Combine(A.Data, "broker/mosquitto.conf")]);
        await A.HealthyAsync(stop);
        await SignalAsync(broker, "-STOP", stop);
        await A.FailsAsync("broker-lost", "", stop);
        await SignalAsync(broker, "-CONT", stop);
        await A.HealthyAsync(stop);
        await broker.KillAsync();
        await A.FailsAsync("broker-lost", "", stop);
    }

    private static async Task RunAsync(Company company, string[] command, CancellationToken stop)
    {
        Ended ended = await company.RunAsync(stop, command);
        Assert.True(ended.ExitCode == 0, ended.ToString());
    }

    private static async Task SignalAsync(OutsideProcess to, string signal, CancellationToken stop)
    {
        await using OutsideProcess kill =
            OutsideProcess.Start("sh", ["-c", $"kill {signal} {to.Id}"]);
        Assert.Equal(0, (await kill.EndAsync(stop)).ExitCode);
    }

    private static async Task AssertDoctorAsync(
        Company company, int exitCode, string text, CancellationToken stop, params string[] options)
    {
        Ended doctor = await Eventually.UntilAsync(
            () => company.RunAsync(stop, ["doctor", .. options]),
            seen => seen.ExitCode == exitCode,
            $"doctor to exit with {exitCode}");
        TestContext.Current.TestOutputHelper?.WriteLine(doctor.Output);
        Assert.Contains(text, doctor.Output, StringComparison.Ordinal);
        Assert.All(doctor.Output.Split('\n'), line => Assert.InRange(line.Length, 0, 100));
    }

    private static string FreeAddress() => Ports.ReserveAddress().ToString();

    private async Task StartAsync(IReadOnlyList<Company> companies, CancellationToken stop)
    {
        await Task.WhenAll(
            companies.Select(each => each.InitAsync(stop, _network.InitOptions(companies.Count))));
        await TestNetwork.StartAsync(companies, stop);
        await Task.WhenAll(companies.Select(each => each.HealthyAsync(stop)));
    }

    private Task AllHealthyAsync(CancellationToken stop) =>
        Task.WhenAll(_network.All.Select(each => each.HealthyAsync(stop)));

    /// <summary>Decides blocks until A has a vote from every member on one of them.</summary>
    private async Task AllVoteAsync(CancellationToken stop)
    {
        long before = (long)(await _network.SettledAsync(stop))[0]["height"]!;
        await A.PublishAsync("PutTariff", Site.TariffOf("br-aaa/dc"), stop);
        await Eventually.UntilAsync(
            async () => (await A.GetAsync("/v1/consensus", stop)).Json["members"],
            members => members?.AsArray().All(each => (long?)each!["newestVoted"] > before) == true,
            "a vote from every member");
    }

    /// <summary>Waits until a list in A's overview has one item, and returns it.</summary>
    private async Task<JsonNode> MoneyAsync(string list, CancellationToken stop) =>
        (await Eventually.UntilAsync(
            async () => (await A.ControlAsync("/control/v1/money", null, stop)).Json[list]!,
            items => items.AsArray().Count == 1,
            $"an item in {list}"))[0]!;

    private async Task UseMosquittoAsync(CancellationToken stop)
    {
        string address = FreeAddress();
        await A.KillAsync();
        await RunAsync(
            A,
            [
                "broker", "mosquitto-conf", "--node", address, "--tls", FreeAddress(),
                "--certificates", FreeAddress(),
            ],
            stop);
        JsonNode settings = JsonNode.Parse(await File.ReadAllTextAsync(A.Configuration, stop))!;
        settings["mqtt"] = JsonNode.Parse(
            $$"""
            { "mode": "external", "external":
              { "address": "{{address}}", "user": "node", "passwordFile": "broker/node.password" } }
            """);
        await File.WriteAllTextAsync(A.Configuration, settings.ToJsonString(), stop);
        A.Launch();
        await A.RunningAsync(stop);
    }
}
