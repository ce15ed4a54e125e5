using System.Net;
using System.Security.Cryptography;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>
/// Three companies, each a process, that found each other by multicast on loopback and founded a
/// network; each has one site on the ledger and its station online. Tests share it, in any order;
/// who leaves a mark on it (a guilty company, a lost disk, another member) has one of its own.
/// </summary>
public sealed class OutsideNetwork : IAsyncLifetime
{
    private static readonly string[] s_listen = ["--peer", "--mqtt", "--http", "--control"];

    private static readonly TimeSpan s_patience = TimeSpan.FromMilliseconds(Waiting.TestMs);

    private readonly TestNetwork _network = new(founders: 3);
    private readonly List<IAsyncDisposable> _stations = [];
    private readonly Lazy<Task> _up;

    public OutsideNetwork()
    {
        A = _network.Own(new Company("br-aaa", _network.Folder));
        B = _network.Own(new Company("br-bbb", _network.Folder));
        C = _network.Own(new Company("br-ccc", _network.Folder));
        _up = new Lazy<Task>(StartAsync);
    }

    /// <summary>
    /// Whether its ledger clock may run faster than the world's. Set it also if the test needs its
    /// CDRs in an open period, because any other network closes the period at the end of a month.
    /// </summary>
    internal bool IsSimulated { get; set; }

    /// <summary>
    /// Runs the nodes in the test process, which saves about two CPU seconds each. Use it unless
    /// the test kills a node, or reads its log or counters.
    /// </summary>
    internal bool IsInProcess { get; init; }

    /// <summary>The program that its nodes begin with.</summary>
    internal string Nodes { get; init; } = OutsideProcess.Today;

    /// <summary>Further options of init for each company.</summary>
    internal string[] MoreOptions { get; init; } = [];

    /// <summary>The program of its stations.</summary>
    internal string Stations { get; init; } = OutsideProcess.Today;

    /// <summary>Where its stations and cars meet.</summary>
    internal string Cables => Path.Combine(_network.Folder, "cables");

    internal Company A { get; }

    internal Company B { get; }

    internal Company C { get; }

    internal IReadOnlyList<Company> All => [A, B, C];

    /// <summary>Where the nodes announce themselves.</summary>
    internal IPEndPoint Multicast { get; } = new(
        new IPAddress([239, 255, .. RandomNumberGenerator.GetBytes(2)]),
        Ports.Reserve());

    internal string Code { get; } = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));

    internal static Site SiteOf(int number) => Site.OnTheWay[number];

    /// <summary>A folder for a test, removed with everything else.</summary>
    internal string NewFolder() => Directory.CreateDirectory(
        Path.Combine(
            _network.Folder, Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(4)))).FullName;

    /// <summary>
    /// The options of init that bring a company into a network like this.
    /// </summary>
    internal string[] InitOptions(int founders) =>
    [
        .. InitOptionsWithOwnPorts(founders),
        .. s_listen.SelectMany(each => (string[])[each, $"{Ports.ReserveAddress()}"]),
    ];

    /// <summary>The same, with ports that init chooses.</summary>
    internal string[] InitOptionsWithOwnPorts(int founders) =>
    [
        "--network", $"outside-{Code[..6]}", "--code", Code, "--founders", $"{founders}",
        "--group", Multicast.Address.ToString(), "--port", $"{Multicast.Port}", "--interface", "lo",
        .. IsSimulated ? (string[])["--simulated"] : [],
        .. MoreOptions,
    ];

    /// <summary>
    /// Starts it for the first test that needs it, and waits until it is whole: the test before may
    /// have killed a node, whose station then needs a moment to be back.
    /// </summary>
    internal async Task UpAsync()
    {
        await _up.Value;
        using CancellationTokenSource patience = new(s_patience);
        await WholeAsync(patience.Token);
    }

    /// <summary>Waits until every station is connected, even to a node that does not vote.
    /// </summary>
    internal async Task StationsOnlineAsync(CancellationToken stop)
    {
        foreach (Company company in All)
        {
            await Eventually.UntilAsync(
                async () => (await company.ControlAsync("/control/v1/stations", null, stop)).Json,
                seen => seen.AsArray() is [{ } station] && station["online"]!.GetValue<bool>(),
                $"the station of {company.Id} to be online");
        }
    }

    /// <summary>All three at the same block: their statuses.</summary>
    internal Task<JsonNode[]> SettledAsync(CancellationToken stop) => Eventually.UntilAsync(
        () => Task.WhenAll(All.Select(each => each.StatusAsync(stop))),
        all => all.Select(each => each["height"]!.GetValue<long>()).Distinct().Count() == 1
            && all.All(each => each["pending"]!.GetValue<int>() == 0),
        "all companies to reach the same block");

    /// <summary>All three at the same block, with one state root.</summary>
    internal async Task<string> OneRootAsync(CancellationToken stop)
    {
        JsonNode[] all = await SettledAsync(stop);
        return Assert.Single(all.Select(each => each["stateRoot"]!.GetValue<string>()).Distinct());
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        if (_up.IsValueCreated)
        {
            await _up.Value.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        foreach (IAsyncDisposable station in _stations)
        {
            await station.DisposeAsync();
        }

        await _network.DisposeAsync();
    }

    private async Task StartAsync()
    {
        using CancellationTokenSource patience = new(s_patience);
        CancellationToken stop = patience.Token;
        string cables = Directory.CreateDirectory(Cables).FullName;
        foreach (Company company in All)
        {
            company.Program = Nodes;
            if (IsInProcess)
            {
                company.RunInProcess();
            }
        }

        await Task.WhenAll(All.Select(each => each.InitAsync(stop, InitOptions(founders: 3))));
        await _network.StartAsync(stop);
        _stations.AddRange(await Task.WhenAll(
            All.Select((each, number) => SiteOf(number).OpenAsync(each, cables, stop, Stations))));
    }

    private async Task WholeAsync(CancellationToken stop)
    {
        await TestNetwork.ReadyAsync(All, stop);
        await StationsOnlineAsync(stop);
    }
}
