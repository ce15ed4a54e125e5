using System.Collections.Concurrent;
using System.Net;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>
/// Cards of company A charge at B, whose gateway is a separate process, and at C, whose gateway is
/// in the node. Nodes and the gateway are killed in an order that a seed draws.
/// </summary>
public sealed class CardKillTests : IAsyncDisposable
{
    private const int Seed = 20_261_226;
    private const int CentsPerKwh = 209;

    private readonly OutsideNetwork _network = new() { IsSimulated = true };
    private readonly List<(string Evse, CardReader Reader)> _chargers = [];
    private readonly ConcurrentBag<(string Evse, long EnergyWh, long Cents)> _charged = [];
    private OutsideProcess? _gateway;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public Task Card_sessions_with_every_process_killed_once_are_each_billed_once() =>
        RunAsync(chargers: 6, rounds: 8, kills: 4).WaitAsync(TestContext.Current.CancellationToken);

    [Fact(Timeout = 6 * Waiting.TestMs)]
    public Task A_thousand_card_sessions_with_random_kills_give_a_thousand_correct_CDRs()
    {
        CheckLevel.RequireLong();
        return RunAsync(chargers: 20, rounds: 50, kills: 24)
            .WaitAsync(TestContext.Current.CancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        _chargers.ForEach(each => each.Reader.Dispose());
        if (_gateway is not null)
        {
            await _gateway.DisposeAsync();
        }

        await _network.DisposeAsync();
    }

    private async Task RunAsync(int chargers, int rounds, int kills)
    {
        await StartNetworkAsync();
        await ImportCardsAsync(chargers * rounds);
        await AddChargersAsync(_network.B, chargers / 2);
        await AddChargersAsync(_network.C, chargers / 2);
        StartGateway();

        // Each kill waits for its share of the sessions, and the last round waits for the kills.
        Task killing = KillAsync(kills, chargers * (rounds - 1));
        await Task.WhenAll(_chargers.Select((each, at) => ChargeAsync(at, rounds, killing)));

        JsonNode[] cdrs = await Eventually.UntilAsync(
            CdrsAsync,
            all => all.Count(each => (string?)each["state"] == "ACCEPTED") >= _charged.Count,
            $"{_charged.Count} accepted CDRs");
        Assert.Equal(chargers * rounds, _charged.Count);
        Assert.Equal(
            _charged.Order(),
            cdrs.Select(each => (
                (string)each["evse"]!, (long)each["energyWh"]!, (long)each["total"]!["amount"]!))
                .Order());
        await _network.OneRootAsync(Stop);
        await AssertNoCardIdInLogsAsync();
    }

    private static string CardOf(int number) => $"04C0FFEE{number:X6}";

    private async Task ChargeAsync(int charger, int rounds, Task killing)
    {
        (string evse, CardReader reader) = _chargers[charger];
        await reader.BootAsync(Stop);
        for (int round = 0; round < rounds; round++)
        {
            if (round == rounds - 1)
            {
                await killing;
            }

            int energyWh = 101 + (7 * round) + charger;
            while (!await reader.ChargeAsync(CardOf((charger * rounds) + round), energyWh, Stop))
            {
                // The driver taps again.
            }

            _charged.Add((evse, energyWh, (long)Math.Round(energyWh * CentsPerKwh / 1_000m)));
        }
    }

    /// <summary>Kills every process equally often, one at a time.</summary>
    private async Task KillAsync(int kills, int sessions)
    {
        int[] victims = [.. Enumerable.Range(0, kills).Select(each => each % 4)];
        new Random(Seed).Shuffle(victims);
        for (int i = 0; i < kills; i++)
        {
            int due = sessions * (i + 1) / (kills + 1);
            await Eventually.UntilAsync(() => _charged.Count >= due, $"{due} sessions");
            if (_network.All.ElementAtOrDefault(victims[i]) is { } company)
            {
                await company.KillAsync();
                company.Launch();
                await company.RunningAsync(Stop);
                continue;
            }

            await _gateway!.DisposeAsync();
            await File.AppendAllTextAsync(
                Path.Combine(_network.B.Folder, "gateway.log"), _gateway.Output, Stop);
            StartGateway();
        }
    }

    private void StartGateway() => _gateway = OutsideProcess.Tomada(
        "ocpp", "--config", Path.Combine(_network.B.Data, "ocpp", "gateway.json"));

    private async Task StartNetworkAsync()
    {
        await Task.WhenAll(
            _network.All.Select(each => each.InitAsync(Stop, _network.InitOptions(founders: 3))));
        await ListenAsync(_network.C.Configuration, "ocpp");
        await TestNetwork.StartAsync(_network.All, Stop);
    }

    private async Task ImportCardsAsync(int count)
    {
        string file = Path.Combine(_network.NewFolder(), "cards.csv");
        await File.WriteAllLinesAsync(
            file, ["id", .. Enumerable.Range(0, count).Select(CardOf)], Stop);
        Ended imported = await _network.A.RunAsync(Stop, "card", "import", file);
        Assert.True(imported.ExitCode == 0, imported.Errors);
    }

    private async Task AddChargersAsync(Company cpo, int count)
    {
        Site site = OutsideNetwork.SiteOf(2);
        await cpo.PublishAsync("PutTariff", Site.TariffOf($"{cpo.Id}/dc"), Stop);
        await cpo.PublishAsync("PutLocation", site.LocationOf(cpo), Stop);
        List<JsonNode> added = [];
        for (int number = 1; number <= count; number++)
        {
            // Adding the charging station replaces this key with its own.
            await cpo.PublishAsync("PutEvse", site.EvseOf(cpo, number, new string('1', 64)), Stop);
            JsonObject charger = new()
            {
                ["charger"] = $"CP{number}",
                ["evses"] = new JsonArray(site.Evse(cpo, number)),
            };
            Answer answer =
                await cpo.ControlAsync("/control/v1/ocpp/chargers", charger.ToJsonString(), Stop);
            Assert.True(answer.Status == HttpStatusCode.OK, answer.Text);
            await cpo.PublishAsync("SetEvseAvailability", site.OfferOf(cpo, number), Stop);
            added.Add(answer.Json);
        }

        string listen = cpo == _network.B
            ? await ListenAsync(Path.Combine(cpo.Data, "ocpp", "gateway.json"), null)
            : new Uri((string)added[0]["address"]!).Authority;
        _chargers.AddRange(added.Select((each, at) => (site.Evse(cpo, at + 1), new CardReader(
            $"CP{at + 1}", new Uri($"ws://{listen}/ocpp/CP{at + 1}"), (string)each["password"]!))));
    }

    /// <summary>Writes a free loopback address into a configuration file, and returns it.</summary>
    private static async Task<string> ListenAsync(string file, string? section)
    {
        string listen = Ports.ReserveAddress().ToString();
        JsonNode root = JsonNode.Parse(await File.ReadAllTextAsync(file, Stop))!;
        JsonNode part = section is null ? root : root[section] = new JsonObject();
        part["listen"] = listen;
        await File.WriteAllTextAsync(file, root.ToJsonString(), Stop);
        return listen;
    }

    private async Task<JsonNode[]> CdrsAsync()
    {
        List<JsonNode> all = [];
        long? before = null;
        do
        {
            string query = before is null ? "" : $"?before={before}";
            Answer page = await _network.A.ControlAsync($"/control/v1/cdrs{query}", null, Stop);
            if (page.Status != HttpStatusCode.OK)
            {
                // A node that has just started may still be indexing its history.
                return [];
            }

            all.AddRange(page.Json["items"]!.AsArray()!);
            before = (long?)page.Json["before"];
        }
        while (before is not null);

        return [.. all];
    }

    /// <summary>Only the card lists may contain a card ID once every session is over.</summary>
    private async Task AssertNoCardIdInLogsAsync()
    {
        string prefix = CardOf(0)[..8];
        Assert.DoesNotContain(prefix, _gateway!.Output, StringComparison.OrdinalIgnoreCase);
        foreach (Company company in _network.All)
        {
            Assert.DoesNotContain(prefix, company.Node.Output, StringComparison.OrdinalIgnoreCase);

            // The gateway empties its write-ahead log every few seconds.
            await Eventually.UntilAsync(
                () => string.Join(' ', Directory
                    .GetFiles(company.Folder, "*", SearchOption.AllDirectories)
                    .Where(file => !file.Contains("cards.db", StringComparison.Ordinal))
                    .Where(file => Contains(file, prefix))),
                files => files.Length == 0);
        }
    }

    private static bool Contains(string file, string text)
    {
        try
        {
            using StreamReader reader = new(
                new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
            return reader.ReadToEnd().Contains(text, StringComparison.OrdinalIgnoreCase);
        }
        catch (IOException)
        {
            // The directory's lock cannot be opened, and a temporary file may be gone.
            return false;
        }
    }
}
