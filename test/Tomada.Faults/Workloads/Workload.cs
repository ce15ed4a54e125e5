using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>How a workload differs from that of a fault run.</summary>
/// <param name="Servers">The brokers and gateways of the companies that have their own.</param>
/// <param name="IsPatient">Whether drivers wait for minutes, and give CPOs the longest time to
/// accept. They also pause three times as long. Then a slow machine does not look like a lost
/// request. The offices stay closed, because their changes reload an external broker.</param>
public sealed record WorkloadOptions(IReadOnlyList<DeviceServers> Servers, bool IsPatient);

/// <summary>
/// Drivers and staff who use a network of three or more companies: trips, card sessions,
/// credentials and settlements. In the end, it compares every response with the ledger.
/// </summary>
public sealed class Workload : IAsyncDisposable
{
    /// <summary>Drivers pause longer in a larger network, so the total load stays the same.
    /// </summary>
    private static readonly TimeSpan s_pausePerCompany = TimeSpan.FromMilliseconds(600);

    private static readonly TimeSpan s_periodStep = TimeSpan.FromSeconds(10);

    /// <summary>A network can close only about 1,000 periods in its first hours.</summary>
    private static readonly TimeSpan s_periodMax = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan s_officePausePerCompany = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan s_easedPause = TimeSpan.FromSeconds(10);

    private readonly IReadOnlyList<WorkloadSite> _sites;
    private readonly string _folder;
    private readonly Journal _journal = new();
    private readonly Dictionary<Site, Office> _offices = [];
    private readonly CompanyDevices[] _devices;
    private readonly CancellationTokenSource _enough = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Routines> _routines = [];
    private readonly List<Task> _running = [];
    private readonly HashSet<CompanyId> _wrongClocks = [];

    private Workload(IReadOnlyList<WorkloadSite> sites, string folder)
    {
        (_sites, _folder) = (sites, folder);
        Staff = new Staff(sites, _journal);
        _devices = [.. sites.Select(
            site => new CompanyDevices(site, Staff, Path.Combine(folder, site.Id.Value), Cables))];
    }

    /// <summary>The number of operations that have succeeded.</summary>
    public int Completed => _journal.Completed;

    /// <summary>How often a device lost its connection or failed to connect.</summary>
    public int Disconnects => _devices.Sum(each => each.Disconnects);

    /// <summary>
    /// Whether everyone pauses longer. All nodes share one machine, so the full load could take the
    /// CPU from a node that is replaying blocks, and give it ever more of them.
    /// </summary>
    internal bool IsEased { get; set; }

    internal Staff Staff { get; }

    private string Cables => Path.Combine(_folder, "cables");

    /// <summary>Publishes the EVSEs, enrolls the devices and starts the drivers.</summary>
    /// <param name="cluster">A new network. The workload keeps its files in the folder.</param>
    /// <param name="seed">Decides the drivers' choices.</param>
    /// <param name="stop">Cancels the start.</param>
    /// <param name="options">Default: embedded brokers, and drivers who give up soon.</param>
    public static async Task<Workload> StartAsync(
        Cluster cluster, int seed, CancellationToken stop, WorkloadOptions? options = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(cluster.Sites.Count, 3);
        Workload workload = new(
            [.. cluster.Sites.Select(site =>
                new WorkloadSite(site, options?.Servers.SingleOrDefault(x => x.Site == site)))],
            Path.Combine(cluster.Folder, "workload"));
        try
        {
            await workload.BeginAsync(new Random(seed), options?.IsPatient == true, stop);
            return workload;
        }
        catch
        {
            await workload.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Waits until drivers of every company have reserved, charged with a reservation and charged
    /// with a card, all begun after this call.
    /// </summary>
    /// <exception cref="UserException">That did not happen in time.</exception>
    public Task ProgressAsync(CancellationToken stop) =>
        ProgressAsync([.. _sites.Select(each => each.Site)], stop);

    /// <summary>
    /// The same for some companies. Unless they are all, it waits only for reservations, because
    /// drivers charge at other companies.
    /// </summary>
    public async Task ProgressAsync(IReadOnlyCollection<Site> sites, CancellationToken stop)
    {
        DateTimeOffset since = Journal.Now;
        string[] kinds = sites.Count == _sites.Count
            ? [Reservation.Name, Charge.ReservedName, Charge.CardName]
            : [Reservation.Name];
        string[] missing = await UntilNoneAsync(
            () => Task.FromResult<string[]>(
            [
                .. from site in sites
                   from kind in kinds
                   where !_journal.HasSucceeded(site.Id, kind, since)
                   select $"{kind} of {site.Id}",
            ]),
            stop);
        if (missing.Length > 0)
        {
            await SaveAsync([]);
            throw UserException.Failed(
                $"No progress in {WorkloadLimits.StallMax.TotalSeconds} s for "
                + $"{string.Join(", ", missing)}. See the files in {_folder}.");
        }
    }

    /// <summary>
    /// Runs an action while two cars charge at a company from before its start until after its
    /// end. Meanwhile, a driver of that company reserves and cancels there without a pause.
    /// </summary>
    /// <exception cref="UserException">The sessions did not start.</exception>
    public async Task WhileBusyAsync(Site site, Func<Task> action, CancellationToken stop)
    {
        int number = _sites.Index().Single(each => each.Item.Site == site).Index;
        Routines visitors = _routines[(number + _sites.Count - 1) % _sites.Count];
        Random random = new(number);
        Task acting = Task.CompletedTask;
        string[] failed = await UntilNoneAsync(
            async () => await visitors.TryChargeDuringAsync(BookDuringAsync, random, stop)
                ? []
                : [$"Cars cannot start charging at {site}. See the files in {_folder}."],
            stop);
        await (failed is [var why] ? throw UserException.Failed(why) : acting);

        async Task BookDuringAsync()
        {
            for (acting = action(); !acting.IsCompleted;)
            {
                await _routines[number].BookAsync(number, () => Task.CompletedTask, random, stop);
            }
        }
    }

    /// <summary>States that a restore or an unplanned takeover lost local data.</summary>
    public void AllowLoss(LossWindow loss) => _journal.Add(loss);

    /// <summary>Checks the offices' work so far. Every loss must have been stated.</summary>
    public IEnumerable<string> CheckOffices() =>
        OfficeChecker.Check(_journal.CopyOperations(), _journal.CopyLosses());

    /// <summary>States that a node's clock is wrong, so that it may hold sessions for review.
    /// </summary>
    public void NoteWrongClock(CompanyId company) => _wrongClocks.Add(company);

    /// <summary>
    /// Lets the drivers finish, settles the last period and checks everything. All nodes must be
    /// running and connected.
    /// </summary>
    public async Task<WorkloadReport> FinishAsync(CancellationToken stop)
    {
        await _enough.CancelAsync();
        await Task.WhenAll(_running).WaitAsync(stop);
        await Task.WhenAll(_sites.Where(site => _wrongClocks.Contains(site.Id))
            .Select(site => Staff.BillFutureSessionsAsync(site, stop)));
        NetworkReader reader = new(_sites, Path.Combine(_folder, "mirrors"));

        // Sessions reach the ledger late, so a difference counts only if it remains.
        await UntilNoneAsync(
            async () => await reader.TryUpdateAsync(stop)
                ? [.. Compare(reader).Problems]
                : ["The log cannot be copied."],
            stop);
        List<string> problems = [.. await UntilNoneAsync(
            async () => await Staff.TryCloseAsync(_sites[0], stop)
                ? []
                : ["The last period cannot be closed."],
            stop)];
        await Task.WhenAll(_offices.Values.Select(each => each.WorkAsync(stop)));
        await Task.WhenAll(_offices.Values.Select(each => each.TakeInventoryAsync(stop)));
        problems.AddRange(await UntilNoneAsync(
            async () => await Staff.TryPayAsync(_sites[0], stop)
                ? []
                : [$"Period {Staff.Settled + 1} cannot be paid."],
            stop));
        problems.AddRange(await UntilNoneAsync(
            async () => await reader.CopyAllAsync(stop) is { } why ? [why] : [], stop));
        Checker checker = Compare(reader);
        List<StatementRow> rows = await reader.ReadStatementsAsync(stop);
        problems.AddRange(reader.Audit());
        problems.AddRange(checker.Problems);
        problems.AddRange(CheckOffices());
        problems.AddRange(StatementChecker.Check(rows, reader.Ledger));
        problems.AddRange(
            _devices.SelectMany(each => each.Crashes).Select(each => $"A device crashed: {each}"));
        await SaveAsync([.. problems, .. checker.Excused.Select(each => $"Excused: {each}")]);
        int more = problems.Count - WorkloadLimits.ProblemsMax;
        return new WorkloadReport(
            [.. _journal.CopyOperations()],
            more > 0
                ? [.. problems[..^more], $"{more} more are in {_folder}/findings.log."]
                : [.. problems],
            [.. checker.Excused],
            reader.Ledger,
            rows.Count);
    }

    public async ValueTask DisposeAsync()
    {
        await _enough.CancelAsync();
        await _stop.CancelAsync();
        await Task.WhenAll(_running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(_devices.Select(each => each.DisposeAsync().AsTask()));
        _offices.Values.ToList().ForEach(each => each.Dispose());
        _enough.Dispose();
        _stop.Dispose();
    }

    internal Office OfficeOf(Site site) => _offices[site];

    /// <summary>Repeats a check until it finds nothing, or until its findings stop shrinking.
    /// </summary>
    private static async Task<string[]> UntilNoneAsync(
        Func<Task<string[]>> check, CancellationToken stop)
    {
        int fewest = int.MaxValue;
        long since = 0;
        while (true)
        {
            stop.ThrowIfCancellationRequested();
            string[] found = await check();
            if (found.Length < fewest)
            {
                (fewest, since) = (found.Length, TimeProvider.System.GetTimestamp());
            }

            if (found.Length == 0
                || TimeProvider.System.GetElapsedTime(since) > WorkloadLimits.StallMax)
            {
                return found;
            }

            await WorkloadLimits.PauseAsync(WorkloadLimits.Poll, stop);
        }
    }

    private Checker Compare(NetworkReader reader) =>
        new(_journal.CopyOperations(), _journal.CopyLosses(), reader.Ledger);

    private async Task SaveAsync(IEnumerable<string> findings)
    {
        await File.WriteAllLinesAsync(
            Path.Combine(_folder, "operations.log"),
            _journal.CopyOperations().Select(each => each.Describe()));
        await File.WriteAllLinesAsync(Path.Combine(_folder, "findings.log"), findings);
    }

    private async Task BeginAsync(Random seeds, bool isPatient, CancellationToken stop)
    {
        // The edition stays, because nodes of an earlier release would stop at a newer one.
        Rules rules =
            (await _sites[0].RetryAsync((control, late) => control.RulesAsync(late), stop)).Rules;
        SetRules vote = new(
            Rules.Default with { Version = 2, GridMs = Routines.GridMs, Edition = rules.Edition });
        await Task.WhenAll(_sites.Select(site => Staff.SubmitUntilDecidedAsync(site, vote, stop)));
        await Task.WhenAll(_devices.Select((each, number) => each.StartAsync(number, stop)));
        CompanyId[] companies = [.. _sites.Select(each => each.Id)];

        // Every member checks every vote. With ten on two cores and the load of four, a restored
        // node would need many minutes to catch up.
        double idle = Math.Max(1, Math.Pow(companies.Length / 4.0, 2)) - 0.5;
        for (int number = 0; number < companies.Length; number++)
        {
            Routines routines = new(
                companies, number,
                new Driver(companies[number], _devices[number].Car, Cables, _journal, isPatient),
                s_pausePerCompany * companies.Length * (isPatient ? 3 : 1), _enough.Token);
            _routines.Add(routines);
            foreach (Func<Random, CancellationToken, Task> routine in routines.All)
            {
                _running.Add(RepeatAsync(
                    routine, random => routines.DrawPause(random) * idle,
                    new Random(seeds.Next())));
            }
        }

        foreach (WorkloadSite site in isPatient ? [] : _sites)
        {
            Office office = _offices[site.Site] = new(site, companies, Staff, _journal);
            _running.Add(RepeatAsync(
                (_, late) => office.TryWorkAsync(late),
                random => s_officePausePerCompany * companies.Length * (0.5 + random.NextDouble()),
                new Random(seeds.Next())));
        }

        _running.Add(RepeatAsync(
            (random, late) => Staff.SettleAsync(_sites[random.Next(_sites.Count)], late),
            _ => new[] { s_periodStep * (Staff.Settled + 1), s_periodMax }.Min(),
            new Random(seeds.Next())));
    }

    private async Task RepeatAsync(
        Func<Random, CancellationToken, Task> routine, Func<Random, TimeSpan> pause, Random random)
    {
        while (true)
        {
            await WorkloadLimits.PauseAsync(
                pause(random) + (IsEased ? s_easedPause : TimeSpan.Zero), _enough.Token);
            if (_enough.IsCancellationRequested || _journal.IsFull)
            {
                return;
            }

            await routine(random, _stop.Token);
        }
    }
}
