using System.Net;
using System.Net.Sockets;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>
/// Runs a network of one company whose node serves an OCPP charging station. It stops the node
/// after one session has ended, while a second one is running.
/// </summary>
internal static class OcppGateway
{
    private const string Name = "CP-1";
    private const int WindowMinutes = 3;

    private static readonly Tariff s_tariff = PerKwh(2_000_000);

    /// <summary>Leaves the data directory and <c>charger.json</c> in the folder.</summary>
    public static async Task RunAsync(string folder)
    {
        using CancellationTokenSource timeout = new(TimeSpan.FromMinutes(WindowMinutes));
        CancellationToken stop = timeout.Token;
        string data = Path.Combine(folder, A.Value);
        Uri gateway = await InitAsync(data);
        using RunningNode node = new(data);
        await Eventually.UntilAsync(async () => await node.StatusAsync() is not null);
        string password = await PublishAsync(node, data);

        OcppCharger? connected = null;
        await Eventually.UntilAsync(
            async () => (connected = await OcppCharger.ConnectAsync(gateway, Name, password, stop))
                is not null);
        await using OcppCharger charger = connected!;
        await charger.ReportAsync(1, "Available", stop);
        await charger.ReportAsync(2, "Available", stop);
        int ended = await charger.StartAsync(
            await ReserveAsync(node, charger, 1, WindowMinutes, stop), stop);
        await charger.StopAsync(ended, 50_100, stop);
        JsonObject running = await ReserveAsync(node, charger, 2, WindowMinutes, stop);
        int open = await charger.StartAsync(running, stop);
        await charger.ReportAsync(2, "Charging", stop);
        await Eventually.UntilAsync(
            async () => await node.GetAsync("/v1/export/transactions.csv") is var log
                && log.Split(nameof(StartSession)).Length == 3
                && log.Contains(nameof(AcceptCdr), StringComparison.Ordinal));
        await node.StopAsync();

        JsonObject known = new()
        {
            ["name"] = Name,
            ["password"] = password,
            ["openTransaction"] = open,
            ["openStart"] = running,
        };
        await File.WriteAllTextAsync(Path.Combine(folder, "charger.json"), $"{known}\n", stop);
    }

    private static async Task<Uri> InitAsync(string data)
    {
        const string AnyPort = "127.0.0.1:0";
        await ReleasedProgram.RunAsync(
            "init", "--data", data, "--company", A.Value, "--name", $"Company {A}",
            "--network", "golden-ocpp", "--code", "golden-ocpp-invitation-code", "--founders", "1",
            "--interface", "lo", "--peer", AnyPort, "--mqtt", AnyPort, "--http", AnyPort,
            "--control", AnyPort);
        using TcpListener probe = new(IPAddress.Loopback, 0);
        probe.Start();
        string file = Path.Combine(data, "tomada.json");
        JsonNode config = JsonNode.Parse(await File.ReadAllTextAsync(file))!;
        config["ocpp"] = new JsonObject { ["listen"] = $"{probe.LocalEndpoint}" };
        await File.WriteAllTextAsync(file, config.ToString());
        return new Uri($"ws://{probe.LocalEndpoint}/");
    }

    /// <summary>Publishes two EVSEs, adds their station, and returns its password.</summary>
    private static async Task<string> PublishAsync(RunningNode node, string data)
    {
        // With these short times, every later test finds the stored reservations expired.
        Rules rules = Rules.Default with { Version = 2, GridMs = 60_000, SessionGraceMs = 60_000 };
        Timestamp until = Timestamp.Parse(OcppCharger.Now).Plus(TimeSpan.FromMinutes(5));
        foreach (Body body in (Body[])
        [
            new SetRules(rules), Location(A), new PutTariff(TariffOf(A), s_tariff),
            Plug(Evse(A)), Plug(Evse(A, 2)),
            new SetEvseAvailability(Evse(A), Availability.Available, until),
            new SetEvseAvailability(Evse(A, 2), Availability.Available, until),
        ])
        {
            await node.ApplyAsync(body);
        }

        string printed = await ReleasedProgram.RunAsync(
            "ocpp", "add", Name, "--data", data, "--evse", $"{Evse(A)}", "--evse", $"{Evse(A, 2)}");
        return printed.Trim().Split(' ')[^1];
    }

    /// <summary>Reserves a connector's EVSE and returns the StartTransaction for it.</summary>
    public static async Task<JsonObject> ReserveAsync(
        RunningNode node, OcppCharger charger, int connector, int minutes, CancellationToken stop)
    {
        string code = OcppCharger.NewCode();
        string? state = null;
        while (state != "CONFIRMED")
        {
            JsonNode answer = await node.SubmitAsync(
                OcppCharger.TripNow(Evse(A, connector), s_tariff.Hash(), code, minutes));
            await Eventually.UntilAsync(
                async () => (string?)answer["outcome"] != "Applied"
                    || (state = (string?)JsonNode.Parse(
                        await node.GetAsync($"/v1/trips/{answer["id"]}"))!["state"]) != "HELD");
        }

        await Eventually.UntilAsync(() => charger.IsAuthorizedAsync(code, stop));
        return OcppCharger.Start(connector, code, 50_000);
    }
}
