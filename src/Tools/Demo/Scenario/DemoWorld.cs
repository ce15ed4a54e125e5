using System.Collections.Immutable;
using System.Security.Cryptography;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Hosting;
using Tomada.Node.Keys;
using Tomada.Primitives;
using Tomada.Routing;
using SettlementAnswer = Tomada.Api.Public.SettlementAnswer;
using TripAnswer = Tomada.Api.Public.TripAnswer;

namespace Tomada.Demo.Scenario;

/// <summary>The companies, processes and results that all steps of the demo share.</summary>
internal sealed class DemoWorld(DemoOptions options, DemoDisplay display, string folder)
{
    public const string KeepAdvice = "Run it again with --keep to read the logs.";

    /// <summary>How often a reservation is tried if a busy machine makes it time out.</summary>
    public const int AttemptsMax = 5;

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_watchInterval = TimeSpan.FromMilliseconds(500);

    // Their IDs continue the founders' in alphabetical order, which keeps each one's color.
    private static readonly (string Id, string Name)[] s_newcomers =
    [
        ("br-ddd", "Dendê Elétrica"), ("br-eee", "Ema Eletropostos"), ("br-fff", "Frevo Energia"),
        ("br-ggg", "Guará Recarga"), ("br-hhh", "Horizonte Volt"), ("br-iii", "Ipê Mobilidade"),
        ("br-jjj", "Jangada Elétrica"),
    ];

    private readonly List<Criterion> _criteria = [];
    private readonly HashSet<int> _httpPorts = [];
    private readonly (NetworkConfig Config, MulticastConfig Multicast) _network =
        LoopbackNetwork.Draw("demo", DemoOptions.Founders, simulated: true);

    // The live page reads these two while the story replaces them.
    private volatile ImmutableList<DemoCompany> _admitted = [];
    private volatile ImmutableList<DemoCheck> _checks = [];
    private DemoCompany? _candidate;

    public DemoOptions Options => options;

    /// <summary>Whether the checks are over. From then on, nothing is recorded for them.</summary>
    public bool IsLasting { get; set; }

    public DemoDisplay Display => display;

    // Without --once a person is watching, and can decide when to give up.
    public DemoWatchdog Watchdog { get; } =
        new(TimeProvider.System, display.Notice) { FailsOnStall = options.Once };

    public DemoClock Clock => field ??= new DemoClock(this);

    public StationHost Stations => field ??= new StationHost(this);

    /// <summary>Alice's drive, for the live page.</summary>
    public CarTrack Alice => field ??= new CarTrack("Alice", A.Id, Data);

    /// <summary>The OCPI backends of companies A and C; null without --ocpi.</summary>
    public DemoBackends? Backends { get; set; }

    /// <summary>The companies whose charging stations connect to their node.</summary>
    public IReadOnlyList<DemoCompany> StationOperators => options.Ocpi ? [A, B] : Founders;

    public string Folder => folder;

    public string Cables { get; } = Path.Combine(folder, "cables");

    public DemoData Data { get; } = DemoData.Load();

    /// <summary>Times from submitting a transaction until its result is returned.</summary>
    public Latencies Decisions { get; } = new();

    public DemoCompany A { get; } = new(CompanyId.Parse("br-aaa"), "Aratu Energia", folder);

    public DemoCompany B { get; } = new(CompanyId.Parse("br-bbb"), "Baobá Recarga", folder);

    public DemoCompany C { get; } = new(CompanyId.Parse("br-ccc"), "Caju Mobilidade", folder);

    /// <summary>The companies that create the network, and own its charging stations.</summary>
    public IReadOnlyList<DemoCompany> Founders => [A, B, C];

    /// <summary>The members of the network, in the order in which they joined.</summary>
    public IReadOnlyList<DemoCompany> Companies => [A, B, C, .. _admitted];

    /// <summary>The company that joins next.</summary>
    public DemoCompany NextCompany => _candidate ??= new(
        CompanyId.Parse(s_newcomers[_admitted.Count].Id),
        s_newcomers[_admitted.Count].Name,
        folder);

    /// <summary>How many members must agree on a block.</summary>
    public int Quorum => Consensus.Quorum.Votes(Companies.Count);

    /// <summary>The companies whose nodes take part in decisions now.</summary>
    public IReadOnlyList<DemoCompany> Up => [.. Companies.Where(each => each.IsUp)];

    public IReadOnlyList<Criterion> Criteria => _criteria;

    public IReadOnlyList<DemoCheck> Checks => _checks;

    public bool Passed => _criteria.TrueForAll(each => !each.FailsRun);

    /// <summary>Creates the world in a new temporary directory.</summary>
    /// <param name="name">The command, for the directory's name.</param>
    /// <param name="options">Its options.</param>
    /// <param name="isLasting">Whether it runs for hours.</param>
    public static DemoWorld Create(string name, DemoOptions options, bool isLasting = false)
    {
        DemoWorld world = new(
            options, new DemoDisplay(TextLayout.OpenConsole()), options.Sandbox ?? MakeFolder(name))
        {
            IsLasting = isLasting,
        };
        Directory.CreateDirectory(world.Cables);
        return world;
    }

    /// <summary>Creates the error for a step that went wrong.</summary>
    public static UserException Failure(string sentence) =>
        UserException.Failed($"{sentence} {KeepAdvice}");

    public DemoCompany Company(CompanyId id) => Companies.Single(each => each.Id == id);

    /// <summary>
    /// Creates a company's data directory. A port that the system chose could go to any outgoing
    /// connection while the node is down, so it gets ports as from <c>tomada init</c>.
    /// </summary>
    public void Init(DemoCompany company)
    {
        if (NodeKeys.Exist(company.DataDirectory))
        {
            // A node that was killed has left its file behind.
            File.Delete(Path.Combine(company.DataDirectory, NodeEndpoints.FileName));
            return;
        }

        NodeConfig? first = PlayFolder.FindConfig(A);
        FreeAddresses free;
        do
        {
            free = FreeAddresses.Draw();
        }
        while (!_httpPorts.Add(free.Http.Port));

        company.Init(
            first?.Network ?? _network.Config with { Name = "Tomada demo" },
            first?.Multicast ?? _network.Multicast,
            change: config => config with
            {
                Peer = new ListenConfig(free.Peer(null)),
                Mqtt = config.Mqtt with { Listen = free.Mqtt },
                Http = new ListenConfig(free.Http),
                Control = new ListenConfig(free.Control),
            });
    }

    /// <summary>Records that <see cref="NextCompany"/> has become a member.</summary>
    public void Admit(DemoCompany company) =>
        (_admitted, _candidate) = (_admitted.Add(company), null);

    /// <summary>Returns whether an OCPI backend operates the EVSE.</summary>
    public bool IsAtBackend(EvseId evse) => !StationOperators.Contains(Company(evse.Company));

    /// <summary>Lists a company's EVSEs that no trip has asked for, the strongest first.</summary>
    public async Task<List<PlannerEvse>> UnusedEvsesAsync(DemoCompany cpo, CancellationToken stop)
    {
        List<EvseId> used = await Up[0].Public.Trips()
            .SelectMany(trip => trip.Legs).Select(leg => leg.Evse).ToListAsync(stop);
        return
        [
            .. Data.SitesOf(cpo.Id).SelectMany(site => site.Evses)
                .Where(evse => !used.Contains(evse.Id))
                .OrderByDescending(evse => evse.Connectors.Max(each => each.PowerMaxW)),
        ];
    }

    private static string MakeFolder(string name)
    {
        string folder = Path.Combine(
            Path.GetTempPath(),
            $"tomada-{name}-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(4))}");
        try
        {
            return Directory.CreateDirectory(folder).FullName;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration(
                $"Cannot create the directory {folder}: {refused.Message} Set TMPDIR to a "
                + "writable directory.");
        }
    }

    /// <summary>Stops every process, and deletes the directory unless --keep was given.</summary>
    public async Task EndAsync()
    {
        await Stations.DisposeAsync();
        await Task.WhenAll(Started().Select(company => company.DisposeAsync().AsTask()));
        if (Backends is not null)
        {
            await Backends.DisposeAsync();
        }

        if (options.KeepFolder)
        {
            await Console.Error.WriteLineAsync($"The data directories and logs are in {folder}");
        }
        else if (options.Sandbox is null)
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Records a result and prints it as a line of the story.</summary>
    public void Prove(Criterion criterion, string[]? page = null, params (string, double)[] values)
    {
        Record(criterion);
        _checks = _checks.Add(new DemoCheck(criterion, page ?? [], values));
        display.Check(criterion);
    }

    /// <summary>Records a result for the final table only.</summary>
    public void Record(Criterion criterion)
    {
        _criteria.Add(criterion);
        Watchdog.Progress();
    }

    /// <summary>Creates a speed target. It fails the demo only with --strict.</summary>
    public Criterion Target(
        string id, string title, double measuredMs, double limitMs, string story = "") =>
        Criterion.Within(id, measuredMs, limitMs, story) with
        {
            Title = title,
            IsAdvisory = !options.IsStrict,
        };

    /// <summary>Runs work for as long as it makes progress and every child process lives.</summary>
    public async Task WatchAsync(Func<CancellationToken, Task> work, CancellationToken interrupted)
    {
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(interrupted);
        Task working = work(ending.Token);
        Task watching = KeepWatchAsync(ending.Token);
        Task first = await Task.WhenAny(working, watching);
        await ending.CancelAsync();
        await Task.WhenAll(working, watching)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // Ctrl-C also reaches the child processes, whose exit is then not a failure.
        interrupted.ThrowIfCancellationRequested();
        if (!first.IsCompletedSuccessfully)
        {
            // A dead process explains more than the request that failed because of it.
            RequireRunning();
        }

        await (first.IsCanceled ? throw Failure("A request to a node timed out.") : first);
    }

    /// <summary>Polls until a condition holds. The watchdog ends a wait that never does.</summary>
    /// <param name="what">Completes the sentence "Still waiting for …".</param>
    /// <param name="read">Reads the current value.</param>
    /// <param name="isReady">The condition.</param>
    /// <param name="stop">Stops waiting.</param>
    public Task<T> UntilAsync<T>(
        string what, Func<Task<T>> read, Func<T, bool> isReady, CancellationToken stop)
    {
        return Watchdog.WaitAsync(what, PollAsync());

        async Task<T> PollAsync()
        {
            while (true)
            {
                T value = await read();
                if (isReady(value))
                {
                    return value;
                }

                await Task.Delay(s_poll, stop);
            }
        }
    }

    public async Task<StatusAnswer[]> StatusesAsync(CancellationToken stop) =>
        await Task.WhenAll(Up.Select(company => company.Control.StatusAsync(stop)));

    /// <summary>Waits until a company's public API shows a trip that meets a condition.</summary>
    public async Task<TripAnswer> TripAsync(
        DemoCompany company, string trip, Func<TripAnswer, bool> isReady, CancellationToken stop) =>
        (await UntilAsync(
            $"the trip to be updated at {company.Name}",
            () => company.Public.FindTripAsync(new TripId(Digest.Parse(trip)), stop),
            seen => seen is not null && isReady(seen),
            stop))!;

    /// <summary>Waits until a company's public API shows a trip as confirmed.</summary>
    public Task<TripAnswer> ConfirmedAsync(
        DemoCompany company, string trip, CancellationToken stop) =>
        TripAsync(company, trip, seen => seen.State == TripState.Confirmed, stop);

    /// <summary>Waits until a period has reached a state, or has become final.</summary>
    public Task<SettlementAnswer> PeriodAsync(
        int period, PeriodState state, CancellationToken stop) => UntilAsync(
        $"period {period} to be settled",
        () => Up[0].Public.SettlementAsync(period, stop),
        seen => seen.State == state || seen.State == PeriodState.Final,
        stop);

    /// <summary>Waits until a node that was just started serves its control API.</summary>
    public Task StartedAsync(DemoCompany company, CancellationToken stop) => UntilAsync(
        $"the node of {company.Name} to start",
        () => Task.FromResult(NodeEndpoints.TryLoad(company.DataDirectory)),
        endpoints => endpoints?.Control is not null,
        stop);

    private async Task KeepWatchAsync(CancellationToken stop)
    {
        using PeriodicTimer timer = new(s_watchInterval);
        while (await timer.WaitForNextTickAsync(stop))
        {
            RequireRunning();
            Watchdog.Check();
        }
    }

    private void RequireRunning()
    {
        Stations.RequireRunning();
        foreach (DemoCompany company in Started())
        {
            company.RequireRunning();
        }
    }

    private IEnumerable<DemoCompany> Started() =>
        _candidate is { } candidate ? Companies.Union([candidate]) : Companies;
}
