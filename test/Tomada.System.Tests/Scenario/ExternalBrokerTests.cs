using MQTTnet;
using Tomada.Node.Backup;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>An operator follows docs/how-to/external-broker.md with Debian's Mosquitto.</summary>
public sealed class ExternalBrokerTests
{
    private const string Mosquitto = "/usr/sbin/mosquitto";
    private const string Group = "secret-group";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact(Timeout = Waiting.TestMs)]
    public async Task The_built_in_gateway_and_the_driver_app_work_and_no_log_has_the_group()
    {
        CheckLevel.RequireTool("mosquitto", File.Exists(Mosquitto));
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using OutsideNetwork network = new();
        Company company = network.A;
        await company.InitAsync(stop, network.InitOptions(founders: 1));
        string[] free = OcppSite.FreeAddresses(5);
        Ended written = await company.RunAsync(
            stop, "broker", "mosquitto-conf", "--node", free[0], "--tls", free[1],
            "--certificates", free[2], "--websocket", free[3]);
        JsonNode mqtt = JsonNode.Parse(written.Output[written.Output.IndexOf('{')..])!;
        mqtt["external"]!["group"] = Group;
        OcppSite.Configure(company, "mqtt", mqtt);
        OcppSite.Configure(company, "ocpp", new JsonObject { ["listen"] = free[4] });
        await using OutsideProcess broker = OutsideProcess.Start(
            Mosquitto, ["-c", Path.Combine(company.Data, "broker", "mosquitto.conf")]);
        company.Launch();
        await company.RunningAsync(stop);

        using CardReader charger = await OcppSite.AddAsync(company, stop);
        await charger.BootAsync(stop);
        await Eventually.UntilAsync(
            async () => (await company.ControlAsync("/control/v1/stations", null, stop)).Json,
            seen => seen.AsArray() is [{ } only] && (bool)only["online"]!,
            "the charging station to be online");

        string secret = await company.EnrolAsync("car", "ana", stop);
        string relay = (string)company.Endpoints!["http"]!;
        foreach (string address in (string[])[relay, free[3]])
        {
            await Eventually.UntilAsync(
                () => ReceivesAsync(address, secret),
                received => received,
                $"the car to receive the node's status at {address}");
        }

        Assert.False(await ReceivesAsync(relay, "wrong"));
        await broker.KillAsync();
        await Eventually.UntilAsync(
            () => company.Node.Output.Contains("the connection ended", StringComparison.Ordinal),
            "the node to log the lost broker");
        Assert.Contains("as tomada-br-aaa-", broker.Errors, StringComparison.Ordinal);
        Assert.DoesNotContain(Group, broker.Errors + company.Node.Output, StringComparison.Ordinal);
        Assert.All(
            Directory.GetFiles(company.Data, "*", SearchOption.AllDirectories),
            path => Assert.NotNull(BackupClasses.Of(Path.GetRelativePath(company.Data, path))));
    }

    /// <summary>Connects as the driver app does. Returns false if the login fails.</summary>
    private static async Task<bool> ReceivesAsync(string address, string secret)
    {
        using IMqttClient car = new MqttClientFactory().CreateMqttClient();
        TaskCompletionSource received = new(TaskCreationOptions.RunContinuationsAsynchronously);
        car.ApplicationMessageReceivedAsync += _ => Task.FromResult(received.TrySetResult());
        MqttClientConnectResult login = await car.ConnectAsync(
            new MqttClientOptionsBuilder()
                .WithWebSocketServer(socket => socket.WithUri($"ws://{address}/mqtt"))
                .WithCredentials("car/ana", secret)
                .Build(),
            Stop);
        if (login.ResultCode != MqttClientConnectResultCode.Success)
        {
            return false;
        }

        await car.SubscribeAsync("tomada/1/br-aaa/car/ana/dn/node", cancellationToken: Stop);
        await received.Task.WaitAsync(Stop);
        return true;
    }
}
