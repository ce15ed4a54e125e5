using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>One pass over a backend's list.</summary>
/// <param name="Partner">The backend.</param>
/// <param name="IsFull">Whether it requests all objects, and not only the changed ones.</param>
/// <param name="StartedAt">The wall time before its first request.</param>
internal sealed record PullRun(OcpiPartner Partner, bool IsFull, DateTimeOffset StartedAt);

/// <summary>A module whose objects the node pulls from every backend that offers them.</summary>
/// <param name="Module">One of <see cref="ModuleIds"/>.</param>
/// <param name="Kind">The type of its objects.</param>
/// <param name="TakeAsync">Stores one page. It must skip an invalid object, and not throw.</param>
internal sealed record OcpiPull(
    string Module, ObjectKind Kind,
    Func<PullRun, IReadOnlyList<JsonObject>, CancellationToken, Task> TakeAsync)
{
    /// <summary>Runs before the first request.</summary>
    public Func<PullRun, CancellationToken, Task>? BeginAsync { get; init; }

    /// <summary>Runs after the last page, and never after a failed or incomplete pull.</summary>
    public Func<PullRun, CancellationToken, Task>? CompleteAsync { get; init; }

    /// <summary>Selects the connections to pull from; null for all.</summary>
    public Func<OcpiConnection, bool>? IsWanted { get; init; }

    /// <summary>How far a full pull reaches back; null for no limit.</summary>
    public TimeSpan? LookBack { get; init; }
}

/// <summary>
/// Pulls changes after each start and outage and then regularly, and pulls everything daily. The
/// modules of one role are pulled in the order in which they were added, but one delays the next
/// only for <see cref="OcpiLimits.PullTurn"/>.
/// </summary>
internal sealed class OcpiPulls(
    Database database, OcpiProblems problems, OcpiWork work, TimeProvider clock, ILogger logger)
{
    /// <summary>The problem of a list that the node cannot read to its end.</summary>
    public const string FailedProblem = "pull-failed";

    // A backend that ignores date_from must not keep the node busy.
    private const int RestFactor = 10;

    private readonly List<OcpiPull> _pulls = [];
    private readonly ConcurrentDictionary<(OcpiPartner, string), Schedule> _schedules = [];

    public static StoreExtension Tables { get; } = new("pulls", [
        """
        CREATE TABLE pulls (
            connection TEXT NOT NULL, module TEXT NOT NULL, pulled_at INTEGER NOT NULL,
            full_at INTEGER NOT NULL, PRIMARY KEY (connection, module)) WITHOUT ROWID;
        """,
    ]);

    /// <summary>Adds a pull. Call it from a module's constructor.</summary>
    public void Add(OcpiPull pull) => _pulls.Add(pull);

    /// <summary>Pulls one module, or all, now. Returns why that failed, or null.</summary>
    public async Task<string?> PullAsync(
        OcpiPartner partner, string? module, bool isFull, CancellationToken ct)
    {
        string? why = null;
        foreach (OcpiPull pull in _pulls.Where(
            each => (module ?? each.Module) == each.Module && IsOffered(partner, each)))
        {
            string? failure = await PullOneAsync(partner, pull, isFull, ct);
            why ??= failure;
        }

        return why;
    }

    /// <summary>Keeps pulling the modules of one of a backend's roles.</summary>
    public async Task RunAsync(OcpiPartner partner, OcpiRole role, CancellationToken ct)
    {
        List<OcpiPull> pulls = _pulls.FindAll(
            each => (ModuleIds.RoleOf(each.Module, OcpiSide.Sender) ?? OcpiRole.Emsp) == role);
        List<Wakeup> wakeups = pulls.ConvertAll(_ => new Wakeup());
        partner.Recovered += WakeAll;
        try
        {
            await Task.WhenAll(pulls.Select((pull, at) => work.RunAsync(
                $"pull of {pull.Module} from {partner.Name}", stop => StepAsync(at, stop),
                wakeups[at], ct)));
        }
        finally
        {
            partner.Recovered -= WakeAll;
        }

        void WakeAll() => wakeups.ForEach(each => each.Set());

        async Task<Due> StepAsync(int at, CancellationToken stop)
        {
            if (!partner.IsResponding || !IsOffered(partner, pulls[at]))
            {
                return Due.In(OcpiLimits.PollEvery);
            }

            TimeSpan wait = pulls.Take(at).Select(earlier => RestOfTurn(partner, earlier))
                .Append(UntilDue(partner, pulls[at])).Max();
            if (wait > TimeSpan.Zero)
            {
                return Due.In(wait < OcpiLimits.PollEvery ? wait : OcpiLimits.PollEvery);
            }

            await PullOneAsync(partner, pulls[at], isFull: false, stop);
            WakeAll();
            return Due.WhenWoken;
        }
    }

    /// <summary>Forgets the schedule of a connection that was removed.</summary>
    public void Forget(OcpiPartner partner) =>
        _pulls.ForEach(pull => _schedules.TryRemove((partner, pull.Module), out _));

    private static bool IsOffered(OcpiPartner partner, OcpiPull pull) =>
        partner.Offers(pull.Module, OcpiSide.Sender)
        && pull.IsWanted?.Invoke(partner.Connection) != false;

    /// <summary>Returns how much longer a pull that runs or is due may delay later modules.
    /// </summary>
    private TimeSpan RestOfTurn(OcpiPartner partner, OcpiPull pull)
    {
        if (!IsOffered(partner, pull))
        {
            return TimeSpan.Zero;
        }

        bool isDue = UntilDue(partner, pull) <= TimeSpan.Zero;
        long startedAt = ScheduleOf(partner, pull).RunningSince;
        if (startedAt != Schedule.NotRunning)
        {
            return OcpiLimits.PullTurn - clock.GetElapsedTime(startedAt);
        }

        return isDue ? OcpiLimits.PullTurn : TimeSpan.Zero;
    }

    private Schedule ScheduleOf(OcpiPartner partner, OcpiPull pull) =>
        _schedules.GetOrAdd((partner, pull.Module), _ => new Schedule());

    private TimeSpan UntilDue(OcpiPartner partner, OcpiPull pull)
    {
        Schedule last = ScheduleOf(partner, pull);
        TimeSpan rest = last switch
        {
            { IsEndless: true } => OcpiLimits.PullEvery,
            { Failures: > 0 } => OcpiWork.Retry.After(last.Failures),
            _ when partner.HasPushed(pull.Module, OcpiLimits.PullEvery) => OcpiLimits.PullEvery,
            _ => TimeSpan.FromTicks(Math.Clamp(
                RestFactor * last.Duration.Ticks, OcpiLimits.PollEvery.Ticks,
                OcpiLimits.PullEvery.Ticks)),
        };
        return last.Recoveries != partner.Recoveries
            ? TimeSpan.Zero
            : rest - clock.GetElapsedTime(last.EndedAt);
    }

    private async Task<string?> PullOneAsync(
        OcpiPartner partner, OcpiPull pull, bool isFull, CancellationToken ct)
    {
        Schedule schedule = ScheduleOf(partner, pull);
        await schedule.Turn.WaitAsync(ct);
        try
        {
            long started = clock.GetTimestamp();
            schedule.RunningSince = started;
            schedule.Recoveries = partner.Recoveries;
            string? why = await CrawlAsync(partner, pull, isFull, ct);
            schedule.Failures = why is null ? 0 : schedule.Failures + 1;
            schedule.IsEndless = why == OcpiCrawler.Endless;
            schedule.EndedAt = clock.GetTimestamp();
            schedule.Duration = clock.GetElapsedTime(started);
            if (schedule.IsEndless || schedule.Failures >= OcpiLimits.RejectionsUntilListed)
            {
                await problems.RaiseAsync(new OcpiProblem(
                    partner.Name, FailedProblem, pull.Module,
                    $"The node cannot pull the backend's {pull.Module}. {why} It keeps retrying."));
            }

            return why;
        }
        finally
        {
            schedule.RunningSince = Schedule.NotRunning;
            schedule.Turn.Release();
        }
    }

    private async Task<string?> CrawlAsync(
        OcpiPartner partner, OcpiPull pull, bool isFull, CancellationToken ct)
    {
        DateTimeOffset now = clock.GetUtcNow();
        (DateTimeOffset pulledAt, DateTimeOffset fullAt) = database.Read(db => db.Select(
            "SELECT pulled_at, full_at FROM pulls WHERE connection = ?1 AND module = ?2",
            row => (DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(0)),
                DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1))),
            partner.Name, pull.Module)).FirstOrDefault();

        // A full pull that cannot end must not keep the changes from being pulled.
        Schedule schedule = ScheduleOf(partner, pull);
        bool isDue = now - (schedule.EndlessFullAt ?? fullAt) >= OcpiLimits.FullPullEvery;
        PullRun run = new(partner, isFull || isDue || now < pulledAt, now);
        DateTimeOffset? since = pulledAt == default ? schedule.EndlessFullAt : pulledAt;
        DateTimeOffset? from = run.IsFull ? now - pull.LookBack : since - OcpiLimits.PullOverlap;
        if (pulledAt != default && pulledAt < from)
        {
            // The outage was longer than the look-back.
            from = pulledAt - OcpiLimits.PullOverlap;
        }

        try
        {
            await (pull.BeginAsync?.Invoke(run, ct) ?? Task.CompletedTask);
            if (await partner.CrawlAsync(
                pull.Module, pull.Kind, from, page => pull.TakeAsync(run, page, ct), ct) is { } why)
            {
                if (run.IsFull && why == OcpiCrawler.Endless)
                {
                    schedule.EndlessFullAt = now;
                }

                return why;
            }

            await (pull.CompleteAsync?.Invoke(run, ct) ?? Task.CompletedTask);
        }
        catch (Exception failure) when (!ct.IsCancellationRequested)
        {
            logger.WorkFailed($"Pulling {pull.Module}", failure);
            return "The node failed to store a page. See its log.";
        }

        schedule.EndlessFullAt = run.IsFull ? null : schedule.EndlessFullAt;
        await database.WriteAsync(db =>
        {
            db.Execute(
                "INSERT OR REPLACE INTO pulls VALUES (?1, ?2, ?3, ?4)", partner.Name, pull.Module,
                now.ToUnixTimeMilliseconds(), (run.IsFull ? now : fullAt).ToUnixTimeMilliseconds());
            if (schedule.EndlessFullAt is null)
            {
                OcpiProblems.Clear(db, partner.Name, FailedProblem, pull.Module);
            }
        });
        return null;
    }

    private sealed class Schedule
    {
        public const long NotRunning = long.MinValue;

        public SemaphoreSlim Turn { get; } = new(1);

        public long RunningSince { get; set; } = NotRunning;

        public bool IsEndless { get; set; }

        /// <summary>When the last full pull began, if it reached its limit.</summary>
        public DateTimeOffset? EndlessFullAt { get; set; }

        public long Recoveries { get; set; } = -1;

        public int Failures { get; set; }

        public long EndedAt { get; set; }

        public TimeSpan Duration { get; set; }
    }
}
