using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>
/// Keeps the ledger equal to the stored locations and tariffs. It submits only differences, so it
/// needs no record of its progress and can be stopped at any moment.
/// </summary>
internal sealed class SitePublisher(OcpiContext context, SiteRows rows, BackendEvses evses)
    : IDisposable
{
    private readonly Lock _lock = new();
    private readonly SortedSet<LocationId> _changed = [];
    private readonly HashSet<BackendKey> _changedTariffs = [];
    private readonly Wakeup _wakeup = new();

    // The semaphore guards the fields below it.
    private readonly SemaphoreSlim _working = new(1);
    private readonly Dictionary<BackendKey, HashSet<LocationId>> _usersOfTariff = [];
    private readonly Dictionary<LocationId, DateTimeOffset> _dueAt = [];
    private readonly SortedSet<(DateTimeOffset At, LocationId Location)> _schedule = [];
    private (Edition, ClockAnchor)? _rules;

    public FaultWatch Faults { get; } = new(
        Capabilities.Backend,
        id => evses.StatusOf(id) is var each && each.Exists()
            ? each.ToStation()
            : EvseStatus.Unknown,
        context.Clock);

    private HandlerLedger Ledger => context.Ledger;

    public void Mark(LocationId location) => Mark([location], []);

    public void Mark(BackendKey tariff) => Mark([], [tariff]);

    public void MarkAll(string? connection) => Mark(evses.Locations(connection), []);

    /// <summary>Returns what a location would publish now, also in a dry run.</summary>
    public SitePlan? FindPlan(LocationId id) => context.Database.Read(db => FindPlan(db, id));

    public Task RunAsync(CancellationToken ct)
    {
        bool isComplete = false;
        return context.Work.RunAsync("locations", StepAsync, _wakeup, ct);

        async Task<Due> StepAsync(CancellationToken stop)
        {
            // A failure may have dropped the locations that were being published.
            if (!isComplete)
            {
                MarkAll(null);
            }

            isComplete = false;
            await PublishAsync(stop);
            isComplete = true;
            return Due.In(SiteLimits.Tick);
        }
    }

    /// <summary>Publishes every location that has changed or is due.</summary>
    /// <returns>False if a transaction failed. Its location is tried again later.</returns>
    public async Task<bool> PublishAsync(CancellationToken ct)
    {
        await _working.WaitAsync(ct);
        try
        {
            bool isDone = true;
            bool hasWorked = MarkDue();
            for (List<SiteChanges> batch = TakeBatch(); batch.Count > 0; batch = TakeBatch())
            {
                await PublishAsync(batch, ct);
                isDone &= !batch.Exists(each => each.HasFailed);
                hasWorked = true;
                MarkDue();
            }

            if (hasWorked)
            {
                await WithdrawTariffsAsync(context.Database.Read(rows.ListDeletedTariffs), ct);
            }

            return isDone;
        }
        finally
        {
            _working.Release();
        }
    }

    /// <summary>Withdraws those of the tariffs that no EVSE uses.</summary>
    public async Task WithdrawTariffsAsync(IEnumerable<TariffRow> tariffs, CancellationToken ct)
    {
        foreach (TariffRow[] part in tariffs
            .Where(each => SiteChanges.IsUnused(Ledger.State(), each.Id))
            .Chunk(SiteLimits.InFlightMax))
        {
            await Task.WhenAll(part.Select(each => SubmitAsync(new WithdrawTariff(each.Id), ct)));
        }
    }

    public void Dispose() => _working.Dispose();

    private void Mark(IEnumerable<LocationId> locations, IEnumerable<BackendKey> tariffs)
    {
        lock (_lock)
        {
            _changed.UnionWith(locations);
            _changedTariffs.UnionWith(tariffs);
        }

        _wakeup.Set();
    }

    /// <summary>Marks the locations that are due; returns whether a tariff has changed.</summary>
    private bool MarkDue()
    {
        LedgerState state = Ledger.State();
        List<LocationId> due = _rules == (state.Edition, state.Clock) ? [] : [.. evses.Locations()];
        _rules = (state.Edition, state.Clock);
        due.AddRange(Faults.TakeDue().Select(evses.Find).OfType<BackendEvse>()
            .Select(each => each.Location));
        while (_schedule.Count > 0 && _schedule.Min.At <= context.Clock.GetUtcNow())
        {
            due.Add(_schedule.Min.Location);
            _dueAt.Remove(_schedule.Min.Location);
            _schedule.Remove(_schedule.Min);
        }

        lock (_lock)
        {
            bool hasTariffs = _changedTariffs.Count > 0;
            _changed.UnionWith(due);
            _changed.UnionWith(
                _changedTariffs.SelectMany(key => _usersOfTariff.GetValueOrDefault(key, [])));
            _changedTariffs.Clear();
            return hasTariffs;
        }
    }

    private List<SiteChanges> TakeBatch()
    {
        List<SiteChanges> batch = [];
        for (int size = 0; size < SiteLimits.InFlightMax && TakeChanged() is { } id;)
        {
            if (context.Database.Read(db => Plan(db, id)) is { } changes)
            {
                batch.Add(changes);
                size += Math.Max(1, changes.Plan.Rows.Count);
            }
        }

        return batch;
    }

    private LocationId? TakeChanged()
    {
        lock (_lock)
        {
            return _changed.Count > 0 && _changed.Min is var id && _changed.Remove(id) ? id : null;
        }
    }

    private SitePlan? FindPlan(SqliteConnection db, LocationId id) =>
        rows.FindLocation(db, id) is { } row
        && context.Partners.Find(row.Key.Connection)?.Connection is { } connection
            ? new SitePlan(
                row, rows.ListEvses(db, id), key => rows.FindTariff(db, key), connection,
                Ledger.State(), context.Clock.GetUtcNow())
            : null;

    private SiteChanges? Plan(SqliteConnection db, LocationId id)
    {
        if (FindPlan(db, id) is not { } plan)
        {
            return null;
        }

        if (plan.Failure is { } failure)
        {
            context.Logger.WorkFailed($"Converting location {id}", failure);
        }

        foreach (BackendKey tariff in plan.Tariffs)
        {
            _usersOfTariff.TryAdd(tariff, []);
            _usersOfTariff[tariff].Add(id);
        }

        return new SiteChanges(plan, plan.Connection, Faults);
    }

    private async Task PublishAsync(List<SiteChanges> batch, CancellationToken ct)
    {
        // Other members fetch the details when they see the location on the ledger.
        await Task.WhenAll(batch.Select(
            each => context.Database.WriteAsync(db => SaveDetails(db, each))));
        List<SiteChanges> known = batch.FindAll(each => IsOnLedger(each.Plan.Location.Id));
        await SubmitAsync(batch, each => each.TariffsAndLocation(Ledger.State()), ct);
        await SubmitAsync(batch, each => each.Evses(Ledger.State()), ct);

        // The ledger removes a location some blocks after its last EVSE, which may have been now.
        foreach (SiteChanges site in known.Where(each => !IsOnLedger(each.Plan.Location.Id)))
        {
            site.FailedKeys.ForEach(context.Submitter.Forget);
            Mark(site.Plan.Location.Id);
        }

        await SubmitAsync(batch, each => each.Offers(Ledger.State(), Ledger.Now()), ct);
        await context.Database.WriteAsync(db => batch.ForEach(each => Report(db, each)));
        batch.ForEach(Schedule);
    }

    private bool IsOnLedger(LocationId id) => Ledger.State().Locations.ContainsKey(id);

    private async Task SubmitAsync(
        List<SiteChanges> batch, Func<SiteChanges, IEnumerable<Body>> step, CancellationToken ct)
    {
        // Many locations share a tariff, which is submitted once.
        foreach (IGrouping<string, (SiteChanges Site, Body Body)>[] part in batch
            .SelectMany(step, (site, body) => (Site: site, Body: body))
            .GroupBy(each => PublishedRecords.KeyOf(each.Body))
            .Chunk(SiteLimits.InFlightMax))
        {
            SubmitResult[] results =
                await Task.WhenAll(part.Select(same => SubmitAsync(same.Last().Body, ct)));
            for (int i = 0; i < part.Length; i++)
            {
                foreach ((SiteChanges site, _) in part[i])
                {
                    site.Note(part[i].Key, results[i]);
                }
            }
        }
    }

    private Task<SubmitResult> SubmitAsync(Body body, CancellationToken ct) =>
        context.Submitter.SubmitAsync(PublishedRecords.KeyOf(body), body, ct);

    private static void SaveDetails(SqliteConnection db, SiteChanges changes)
    {
        SitePlan plan = changes.Plan;
        if (!changes.IsLive || !plan.Rows.Exists(each => each.Status.Exists()))
        {
            SiteDetails.Remove(db, plan.Location.Id);
        }
        else if (plan.Details is { } details)
        {
            SiteDetails.Put(db, plan.Location.Id, details, plan.Evses.Values.Select(evse =>
                new SiteEvse(evse.Evse, evse.Evse.Name, evse.Connectors.ToDictionary(
                    each => each.Number, each => OutgoingIds.Connector(each.Number)))));
        }
    }

    private void Report(SqliteConnection db, SiteChanges changes)
    {
        BackendKey key = changes.Plan.Location.Key;
        if (changes.FindProblem(Ledger.State()) is { } problem)
        {
            context.Problems.Raise(db, problem);
        }
        else
        {
            OcpiProblems.Clear(db, key.Connection, SiteProblems.Location, key.ToString());
        }
    }

    private void Schedule(SiteChanges changes)
    {
        // On a fast ledger clock, an offer could expire between two regular comparisons.
        TimeSpan[] waits =
        [
            changes.RetryIn ?? SiteLimits.CompareEvery,
            SiteLimits.OfferLife / 4 / Ledger.State().Clock.Factor,
        ];
        DateTimeOffset due = context.Clock.GetUtcNow() + waits.Min();
        due = changes.Plan.ValidUntil < due ? changes.Plan.ValidUntil : due;
        LocationId id = changes.Plan.Location.Id;
        if (_dueAt.TryGetValue(id, out DateTimeOffset before))
        {
            _schedule.Remove((before, id));
        }

        _dueAt[id] = due;
        _schedule.Add((due, id));
    }
}
