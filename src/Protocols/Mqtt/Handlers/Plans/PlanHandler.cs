using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>
/// Plans beside the desks' own work: a search takes the processor for a while, and the desks must
/// not wait for it.
/// </summary>
/// <param name="ledger">The ledger.</param>
/// <param name="shown">What the company's EVSEs show; asked for on the desks' task.</param>
/// <param name="roads">The company's road graph; null when none is loaded.</param>
/// <param name="owners">What other companies say of their EVSEs; null where nobody asks.</param>
/// <param name="logger">Told of plans that failed.</param>
internal sealed partial class PlanHandler(
    HandlerLedger ledger,
    Func<ImmutableSortedDictionary<EvseId, EvseStatus>> shown,
    CurrentRoads? roads,
    LiveAvailability? owners,
    ILogger logger)
{
    private readonly RoadCache<RoutePlanning>? _planning =
        roads is null ? null : new(roads, () => new(roads!.Locations));

    private int _running;

    /// <summary>What the company pays for its drivers' ad hoc sessions.</summary>
    public SessionsConfig? AdHocLimits { get; init; }

    /// <summary>Whether no plan is in progress. Thread-safe.</summary>
    public bool IsIdle => Volatile.Read(ref _running) == 0;

    public IEnumerable<HealthFinding> CheckHealth()
    {
        // A company without a map of its own or a driver who plans has nothing to correct.
        RoutePlanning? used = _planning?.Built;
        return used is null && roads?.Graph.IsImported != true
            ? []
            : roads!.Locations.CheckHealth(ledger.State(), ledger.Self)
                .Concat(used?.CheckHealth() ?? []);
    }

    /// <summary>
    /// Begins to plan, and gives the one reply when it is there. Null when it has begun; otherwise
    /// the refusal.
    /// </summary>
    /// <param name="re">What is answered.</param>
    /// <param name="request">The journey.</param>
    /// <param name="missed">Windows that are not to be planned with.</param>
    /// <param name="answer">Takes the reply, on another thread.</param>
    /// <param name="ct">Ends it without a reply.</param>
    /// <param name="begun">Told before it begins.</param>
    /// <param name="retail">The driver's retail plan; default: list prices.</param>
    /// <param name="hasLeft">Whether the client has left, which ends it without a reply.</param>
    public Reply? TryBegin(
        MessageId re,
        PlanRequest request,
        ImmutableArray<MissedBody> missed,
        Func<Reply, Task> answer,
        CancellationToken ct,
        Action? begun = null,
        RetailPlan? retail = null,
        Func<bool>? hasLeft = null) => TryRun(
        re,
        request,
        retail,
        (planning, world) => PlanAroundAsync(
            planning, re, request,
            world with { Removed = [.. missed.Select(each => (each.Evse, each.Window))] },
            new PlanBudget(() => ThrowIfEnded(hasLeft, ct)), ct),
        answer,
        begun);

    /// <summary>Begins to check the rest of a trip. Returns the rejection, or null.</summary>
    public Reply? TryCheck(
        MessageId re, CheckRequest request, ImmutableDictionary<LegId, PinnedPlan?> own,
        RetailPlan? retail, Func<Reply, Task> answer, CancellationToken ct) =>
        TryRun(
            re, request.Plan, retail,
            (planning, world) =>
                RunApart(() => planning.Check(re, request, world with { OwnLegs = own }), ct),
            answer, null);

    private static void ThrowIfEnded(Func<bool>? hasLeft, CancellationToken ct)
    {
        ct.ThrowIfCancellationRequested();
        if (hasLeft?.Invoke() == true)
        {
            throw new OperationCanceledException("The client has disconnected.");
        }
    }

    /// <summary>A search can take seconds, so it must not hold a thread of the pool.</summary>
    private static Task<Reply> RunApart(Func<Reply> search, CancellationToken ct) =>
        Database.RunLongAsync(() =>
        {
            ct.ThrowIfCancellationRequested();
            return search();
        });

    private Reply? TryRun(
        MessageId re,
        PlanRequest request,
        RetailPlan? retail,
        Func<RoutePlanning, PlanWorld, Task<Reply>> work,
        Func<Reply, Task> answer,
        Action? begun)
    {
        if (_planning is not { } planning)
        {
            return Reply.Refused(
                re, ReplyCode.Unavailable, "this node has no road map, so it cannot plan journeys");
        }

        if (roads!.RejectIfDamaged(re) is { } damaged)
        {
            return damaged;
        }

        if (Interlocked.Increment(ref _running) > HandlerLimits.PlansAtOnce)
        {
            Interlocked.Decrement(ref _running);
            return Reply.Refused(
                re,
                ReplyCode.Busy,
                "too many plans are in progress; retry later",
                (long)HandlerLimits.PlanRetry.TotalMilliseconds);
        }

        PlanWorld world = World() with { Retail = retail };
        begun?.Invoke();
        _ = Task.Run(
            async () =>
            {
                try
                {
                    await answer(await work(planning.Value, world).ConfigureAwait(false))
                        .ConfigureAwait(false);
                }
                catch (Exception defect) when (defect is not OperationCanceledException)
                {
                    // Advice that fails stops no node; nobody else would see it.
                    LogFailed(logger, defect, request.From, request.To);
                    await answer(Reply.Refused(
                        re, ReplyCode.Internal,
                        "the planner failed; report this to the node's operator"))
                        .ConfigureAwait(false);
                }
                finally
                {
                    Interlocked.Decrement(ref _running);
                }
            },
            CancellationToken.None);
        return null;
    }

    /// <summary>
    /// Plans without the owners whose nodes are away, but for those that the driver prefers. Where
    /// no plan does without them, one with them is better than none: they may be back.
    /// </summary>
    private async Task<Reply> PlanAroundAsync(
        RoutePlanning planning,
        MessageId re,
        PlanRequest request,
        PlanWorld world,
        PlanBudget budget,
        CancellationToken ct)
    {
        ImmutableSortedSet<CompanyId> away =
        [
            .. (owners?.Silent() ?? []).Where(
                each => request.PreferCompanies?.Contains(each.Value) != true),
        ];
        Reply reply;
        using (budget.KeepBack(away.IsEmpty ? 0 : RoutingLimits.RetrySharePermille))
        {
            reply = await PlanAsync(planning, re, request, world with { Away = away }, budget, ct)
                .ConfigureAwait(false);
        }

        return reply.Code is ReplyCode.NotFound or ReplyCode.Unavailable && !away.IsEmpty
            ? await PlanAsync(planning, re, request, world, budget, ct).ConfigureAwait(false)
            : reply;
    }

    /// <summary>
    /// Plans by what is known; then the owners of the chosen stops are asked how these are now, and
    /// when something is different it plans once more.
    /// </summary>
    private async Task<Reply> PlanAsync(
        RoutePlanning planning,
        MessageId re,
        PlanRequest request,
        PlanWorld world,
        PlanBudget budget,
        CancellationToken ct)
    {
        Reply first;
        using (budget.KeepBack(owners is null ? 0 : RoutingLimits.RetrySharePermille))
        {
            first = await RunApart(() => planning.Plan(re, request, world, budget), ct)
                .ConfigureAwait(false);
        }

        if (owners is null || !first.TryRead(out PlanReply? found, out _))
        {
            return first;
        }

        EvseId[] stops = [.. found.Plans.SelectMany(plan => plan.Stops).Select(stop => stop.Evse)];
        ImmutableSortedSet<CompanyId> silent =
            await owners.AskAsync(stops, ct).ConfigureAwait(false);
        PlanWorld after = world with
        {
            State = ledger.State(),
            Told = owners.View(),
            Silent = silent,
        };

        // In a whole country, something else has always changed.
        return stops.All(evse => after.IsSameAt(evse, world))
            ? first
            : await RunApart(
                () => planning.Plan(re, request, after with { Now = ledger.Now() }, budget), ct)
                .ConfigureAwait(false);
    }

    /// <summary>What is planned with at this moment.</summary>
    private PlanWorld World() => new(
        ledger.State(),
        ledger.Now(),
        ledger.Self,
        shown())
    {
        Told = owners?.View(),
        AdHocLimits = AdHocLimits,
    };

    [LoggerMessage(Level = LogLevel.Error, Message = "Failed to plan a trip from {From} to {To}")]
    private static partial void LogFailed(
        ILogger logger, Exception defect, string from, string to);
}
