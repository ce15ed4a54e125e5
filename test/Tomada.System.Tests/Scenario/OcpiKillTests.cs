using System.Collections.Concurrent;
using System.Net;
using Tomada.OcpiSimulator;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>
/// Cards of company A's OCPI backend charge at company B's backend. The two nodes are killed at
/// moments that a seed draws, and the sessions go on without them.
/// </summary>
public sealed class OcpiKillTests : IAsyncDisposable
{
    private const int Seed = 20_261_227;
    private const int Evses = 20;
    private const int Rounds = 50;
    private const int StepsPerSession = 3;
    private const int CentsPerKwh = 200;

    private readonly OutsideNetwork _network = new();
    private readonly ConcurrentBag<(string? Card, decimal? Kwh, decimal? Total)> _charged = [];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact(Timeout = 6 * Waiting.TestMs)]
    public Task A_thousand_sessions_with_random_kills_give_one_equal_CDR_each_at_both_backends()
    {
        CheckLevel.RequireLong();
        return RunAsync().WaitAsync(TestContext.Current.CancellationToken);
    }

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    private static IEnumerable<(string?, decimal?, decimal?)> Read(ObjectStore cdrs) => cdrs.All()
        .Select(cdr => (cdr["cdr_token"].Text("uid"), cdr.Number("total_energy"), cdr.TotalCost()))
        .Order();

    private static async Task ConnectAsync(Company company, SimulatedBackend backend)
    {
        JsonObject connection = new()
        {
            ["name"] = "backend",
            ["parties"] = new JsonArray(backend.Options.Party),
            ["role"] = backend.Options.Roles.ToString(),
            ["url"] = backend.VersionsUrl.AbsoluteUri,
            ["token"] = backend.TokenA,
        };
        Answer answer = await company.ControlAsync(
            "/control/v1/ocpi/listener", $$"""{"listen": "{{Ports.ReserveAddress()}}"}""", Stop);
        Assert.True(answer.Status == HttpStatusCode.OK, answer.Text);
        answer = await company.ControlAsync(
            "/control/v1/ocpi/connections", connection.ToJsonString(), Stop);
        Assert.True(answer.Status == HttpStatusCode.OK, answer.Text);
    }

    private async Task RunAsync()
    {
        await using SimulatedBackend emsp = await SimulatedBackend.StartAsync(
            new() { Party = "BR-AAA", Roles = BackendRoles.Emsp, Cards = Evses * Rounds });
        await using SimulatedBackend cpo = await SimulatedBackend.StartAsync(new()
        {
            Party = "BR-BBB",
            Roles = BackendRoles.Cpo,
            Locations = Evses,
            EvsesPerLocation = 1,
        });
        await StartAsync(emsp, cpo);

        Random random = new(Seed);
        Company[][] victims = [[_network.A], [_network.B], [_network.A, _network.B]];
        for (int round = 0; round < Rounds; round++)
        {
            IEnumerable<int> numbers = Enumerable.Range((round * Evses) + 1, Evses);
            await RunRoundAsync(
                cpo.Cpo, [.. numbers.Select(number => (number, emsp.Emsp.CardUid(number)))],
                round % 2 == 0 ? victims[round / 2 % victims.Length] : [],
                random.Next(1, Evses * StepsPerSession));
        }

        await Eventually.UntilAsync(
            () => Task.FromResult(emsp.Emsp.Cdrs.Count),
            count => count >= _charged.Count,
            $"{_charged.Count} CDRs at the eMSP's backend");
        await _network.OneRootAsync(Stop);

        // A pull also finds a duplicate that the node has not pushed yet.
        Assert.Equal(Evses * Rounds, await emsp.PullAsync("cdrs"));
        Assert.Equal(_charged.Order(), Read(cpo.Cpo.Cdrs));
        Assert.Equal(_charged.Order(), Read(emsp.Emsp.Cdrs));
        Assert.Equal(
            _charged.Select(each => (each.Kwh * 1_000, each.Total * 100)).Order(),
            (await _network.C.ListAsync("/v1/cdrs", Stop))
                .Select(cdr => (cdr.Number("energyWh"), cdr["total"].Number("amount"))).Order());
        Assert.Empty(cpo.Violations.Concat(emsp.Violations));
        foreach (Company company in victims[^1])
        {
            Assert.Equal(
                "[]", (await company.ControlAsync("/control/v1/ocpi/problems", null, Stop)).Text);
        }
    }

    private async Task StartAsync(SimulatedBackend emsp, SimulatedBackend cpo)
    {
        await Task.WhenAll(
            _network.All.Select(each => each.InitAsync(Stop, _network.InitOptions(founders: 3))));
        await TestNetwork.StartAsync(_network.All, Stop);
        await Task.WhenAll(ConnectAsync(_network.A, emsp), ConnectAsync(_network.B, cpo));
        await Eventually.UntilAsync(
            () => cpo.Cpo.Tokens.Count == emsp.Emsp.Tokens.Count
                && emsp.Emsp.Locations.All().SelectMany(location => location.Items("evses"))
                    .Count(evse => evse.Text("status") == "AVAILABLE") == Evses,
            "the backends to exchange cards and locations");
    }

    /// <summary>Charges once at every EVSE, and kills nodes after a number of steps.</summary>
    private async Task RunRoundAsync(
        SimulatedCpo cpo, (int Number, string Card)[] cards, Company[] victims, int killAfter)
    {
        TaskCompletionSource due = new(TaskCreationOptions.RunContinuationsAsynchronously);
        int steps = 0;
        Task sessions =
            Task.WhenAll(cards.Select(each => ChargeAsync(cpo, each.Number, each.Card, Step)));
        await await Task.WhenAny(due.Task, sessions);
        await Task.WhenAll(victims.Select(async company =>
        {
            await company.KillAsync();
            company.Launch();
            await company.RunningAsync(Stop);
        }));
        await sessions;

        void Step()
        {
            if (Interlocked.Increment(ref steps) == killAfter)
            {
                due.SetResult();
            }
        }
    }

    private async Task ChargeAsync(SimulatedCpo cpo, int number, string card, Action step)
    {
        // While its node is down, the backend starts the session from its list of cards.
        TapResult tap = await Eventually.UntilAsync(
            () => cpo.TapAsync(card, $"LOC{(number % Evses) + 1}"),
            each => each.Session is not null,
            $"card {number} to be accepted");
        step();
        decimal kwh = (101 + (number % 500)) / 1_000m;
        await tap.Session!.ChargeAsync(kwh);
        step();
        JsonObject cdr = await tap.Session.StopAsync();
        step();

        // Half of the CDRs are sent again. The node must pull those of the others that it missed.
        if (number % 2 == 0)
        {
            await Eventually.UntilAsync(
                () => cpo.SendCdrAsync(cdr),
                each => each.IsSuccess,
                $"CDR {number} to be accepted");
        }

        _charged.Add((card, kwh, Math.Round(kwh * CentsPerKwh) / 100));
    }
}
