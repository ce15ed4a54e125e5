using System.Text.Json.Nodes;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Tellers;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Sqlite;

namespace Tomada.Billing.Tests.Orders;

/// <summary>
/// The real intake, billing and ledger in virtual time. Each round has its own hours, cards and
/// IDs, so that one network serves all orders of a story.
/// </summary>
internal sealed class OrderWorld(SimulatedNetwork network, OcpiLink link)
{
    public const int RoundMinutes = 200;

    public const int AfterCdrWaitMinutes = 8 * 24 * 60;

    private const int Cards = 2;
    private const int RetrySeconds = 31;

    private int _round = -1;
    private DateTimeOffset _zero;

    public SimulatedNetwork Network => network;

    /// <summary>The problems, apart from the note that a total differs from the tariff.</summary>
    public List<OcpiProblem> Problems =>
        link.Problems.FindAll(each => each.Kind != CdrBilling.DifferenceProblem);

    /// <summary>The round's sessions that were not withdrawn.</summary>
    public List<CpoSession> Sessions =>
    [
        .. network.Cpo.Store
            .List(new(From: SimulatedNetwork.ToLedger(_zero)), long.MaxValue, CpoLimits.PageMax)
            .Select(each => each.Session)
            .Where(each => each.State != CpoState.WrittenOff || each.NeedsReview),
    ];

    /// <summary>The round's CDRs that stand on the ledger.</summary>
    public List<Cdr> Cdrs =>
    [
        .. network.Ledger.State.Cdrs.Values
            .Where(each => each.Period.From >= SimulatedNetwork.ToLedger(_zero))
            .Where(each => !LegReports.IsRevoked(network.Ledger.State, each.Session)),
    ];

    /// <summary>Skips the CPO's own driver, whose sessions do not reach the ledger.</summary>
    private int DriversBefore => Story.OwnDriver + (Cards * _round);

    // The test framework's context could move the tasks to its own threads.
    public static Task RunAsync(int rounds, Func<OrderWorld, Task> play) => Task.Run(async () =>
    {
        await using SimulatedNetwork created =
            new(VirtualTime.ForTest(), Enumerable.Range(Story.OwnDriver + 1, Cards * rounds));
        using OcpiLink backend = new(created, OcpiVersion.V221);
        DateTimeOffset now = created.Time.Now;
        backend.Lists[ModuleIds.Tariffs] = OcpiObjects.Tariff(new(100, 0, 0, 0), now);
        backend.Lists[ModuleIds.Locations] =
            new OcpiObjects(OcpiVersion.V221).Location([1, 2], now);
        await backend.StartAsync();
        try
        {
            await created.Time.PassAsync(10);
            await play(new OrderWorld(created, backend));
            Assert.Empty(created.Log.Errors);
        }
        finally
        {
            await created.Time.RunAsync(backend.StopAsync());
        }
    });

    /// <summary>Starts a round, and lets its first minutes pass.</summary>
    public Task BeginAsync(int minutes = RoundMinutes)
    {
        _round++;
        _zero = DateTimeOffset.FromUnixTimeSeconds(network.Time.Now.ToUnixTimeSeconds() + 1);
        return PassUntilAsync(minutes);
    }

    public Task PassUntilAsync(int minute) => network.Time.PassUntilAsync(_zero.AddMinutes(minute));

    public Task AuthorizeAsync() => CallAsync(
        "POST", $"sender/tokens/{CardOf(1)}/authorize", new JsonObject { ["location_id"] = "L1" });

    public async Task DecideAsync(Func<SessionReview, Task<ReviewResult>> decide)
    {
        Assert.Null((await network.Time.RunAsync(decide(network.Cpo.Review))).Why);
        await SendAsync();
    }

    /// <summary>Applies an action to the only problem.</summary>
    public async Task ResolveAsync(string action)
    {
        Assert.Null(await network.Time.RunAsync(link.ResolveAsync(Problems.Single(), action)));
        await SendAsync();
    }

    /// <summary>Sends messages without a pause.</summary>
    public async Task PushAsync(params Message[] messages)
    {
        foreach (Message each in messages)
        {
            JsonObject json = each.Write($"{_round}-", _zero, link.Tokens[CardOf(each.Card)]);
            await (each.Status is null
                ? CallAsync("POST", "receiver/cdrs", json)
                : CallAsync("PUT", $"receiver/sessions/BR/CPO/{json["id"]}", json));
        }
    }

    /// <summary>Sends messages without a pause, and then lets the node retry.</summary>
    public async Task SendAsync(params Message[] messages)
    {
        await PushAsync(messages);
        for (int retries = 0; retries < 3; retries++)
        {
            await network.Time.PassAsync(RetrySeconds);
        }
    }

    /// <summary>Changes the bridge's database while the node is stopped.</summary>
    public async Task RestartAsync(string sql)
    {
        await network.Time.RunAsync(link.StopAsync());
        using (Database file = OcpiDatabase.Open(network.CpoNode.Folder, OcpiModules.Tables))
        {
            await network.Time.RunAsync(file.WriteAsync(db => db.RunScript(sql)));
        }

        await network.RestartAsync(SimulatedNetwork.CpoId);
        await link.StartAsync();
        await SendAsync();
    }

    /// <inheritdoc cref="SimulatedNetwork.CrashAsync"/>
    public async Task CrashAsync(int downSeconds = 0)
    {
        await network.Time.RunAsync(link.StopAsync());
        await network.CrashAsync(SimulatedNetwork.CpoId, downSeconds);
        await link.StartAsync();
    }

    public string Describe(CpoSession session)
    {
        string? name = session.LedgerId is { } id ? network.EmspNode.Emsp.Find(id)?.Driver : null;
        return OrderStory.Describe(
            session.Report.Evse.Name[^1] - '0',
            int.TryParse(name, out int driver) ? driver - DriversBefore : 0,
            session.Start.Since(SimulatedNetwork.ToLedger(_zero)).TotalMinutes,
            session.Total.EnergyWh, session.Cost?.Amount);
    }

    public string CardOf(int card) => SimulatedNetwork.CardOf(DriversBefore + card);

    private async Task CallAsync(string method, string path, JsonObject json) => Assert.Equal(
        1000, (await network.Time.RunAsync(link.CallAsync(method, path, json))).StatusCode);
}
