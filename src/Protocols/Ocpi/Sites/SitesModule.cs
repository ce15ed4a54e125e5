using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>Publishes the locations, tariffs and statuses of the company's CPO backends.</summary>
internal sealed class SitesModule : OcpiModule, IDisposable
{
    private readonly OcpiContext _context;
    private readonly Action<BackendEvses?> _show;
    private readonly SiteRows _rows;
    private readonly TariffStore _tariffs;
    private readonly Sightings _sightings = new();

    /// <param name="context">The bridge.</param>
    /// <param name="show">Adds the backends' EVSEs to the company's stations; null removes them.
    /// </param>
    public SitesModule(OcpiContext context, Action<BackendEvses?> show)
    {
        (_context, _show) = (context, show);
        _rows = new SiteRows(context.Ledger.Self);
        Evses = new BackendEvses(context.Ledger, context.Clock);
        Publisher = new SitePublisher(context, _rows, Evses);
        SiteNames names = new(context.Ledger, Evses);
        LocationStore locations = new(context, _rows, names, Evses, _sightings, Publisher.Mark);
        _tariffs = new TariffStore(context, _rows, names, Evses, Publisher.Mark);
        SiteIntake intake = new(context, locations, _tariffs);
        VanishedEvses vanished = new(context, _rows, locations);
        intake.MapRoutes();
        AddPull(intake, ModuleIds.Tariffs, ObjectKind.Tariff, _tariffs.Sightings, _tariffs.Sweep);
        AddPull(
            intake, ModuleIds.Locations, ObjectKind.Location, _sightings,
            (db, connection) => vanished.Sweep(db, connection, _sightings.End(connection)));
        context.Problems.Handle(SiteProblems.Vanished, async (problem, _, _) =>
        {
            await context.Database.WriteAsync(db => vanished.Withdraw(db, problem.Connection));
            return null;
        });
        Load();
        Evses.StatusChanged += Publisher.Faults.Note;
        context.Partners.Changed += OnChanged;
        show(Evses);
    }

    public BackendEvses Evses { get; }

    public SitePublisher Publisher { get; }

    /// <summary>Returns a tariff's prices; null if it is unknown or cannot be priced.</summary>
    public OcpiTariff? PricesOf(OcpiConnection connection, OcpiParty? party, string tariffId) =>
        (party is { } given ? [given] : connection.PartiesAs(OcpiRole.Cpo))
        .Select(each => _context.Database.Read(
            db => _rows.FindTariff(db, new BackendKey(connection.Name, each, tariffId))))
        .Select(row => row?.At(_context.Clock.GetUtcNow()) ?? row?.Versions.FirstOrDefault())
        .Select(json => json is null ? null : BackendTariff.Of(connection, json).Prices)
        .FirstOrDefault(each => each is not null);

    public override Task RunAsync(CancellationToken ct) => Publisher.RunAsync(ct);

    /// <summary>Tariffs of OCPI 2.1.1 are stored with a tax that the operator may have changed.
    /// </summary>
    public override Task RunAsync(OcpiPartner partner, CancellationToken ct)
    {
        int failures = 0;
        return partner.Connection.Version == OcpiVersion.V211
            ? _context.Work.RunAsync($"tariffs of {partner.Name}", PullAsync, ct)
            : Task.CompletedTask;

        async Task<Due> PullAsync(CancellationToken stop) => partner.IsResponding
            && await _context.Pulls.PullAsync(partner, ModuleIds.Tariffs, true, stop) is null
                ? Due.Done
                : Due.In(OcpiWork.Retry.After(++failures));
    }

    public override string? WhyNotRemove(OcpiPartner partner)
    {
        LedgerState state = _context.Ledger.State();
        Timestamp now = _context.Ledger.Now();
        int open = Evses.All(partner.Name).Sum(evse =>
            state.Calendar.GetValueOrDefault(evse.Id, []).Count(each => each.Window.Until > now));
        return open == 0
            ? null
            : $"Its EVSEs have {open} reservation(s), and you pay a penalty for each one that you "
                + "cannot honor.";
    }

    public override async Task RemoveAsync(OcpiPartner partner, CancellationToken ct)
    {
        Publisher.MarkAll(partner.Name);
        while (!await Publisher.PublishAsync(ct) || HasPublished(partner))
        {
            await partner.PauseRemovalAsync(SiteLimits.Tick, ct);
            Publisher.MarkAll(partner.Name);
        }

        await Publisher.WithdrawTariffsAsync(
            _context.Database.Read(db => _rows.ListTariffs(db, partner.Name)), ct);
        await _context.Database.WriteAsync(db => SiteRows.Delete(db, partner.Name));
        foreach (BackendEvse evse in Evses.All(partner.Name))
        {
            Publisher.Faults.Forget(evse.Id);
        }

        Evses.Remove(partner.Name);
    }

    public void Dispose()
    {
        _context.Partners.Changed -= OnChanged;
        _show(null);
        Publisher.Dispose();
    }

    private bool HasPublished(OcpiPartner partner) => Evses.All(partner.Name).Any(evse =>
        _context.Ledger.State().Evses.GetValueOrDefault(evse.Id)
            is { IsWithdrawn: false, Published.IsAtBackend: true });

    private void AddPull(
        SiteIntake intake, string module, ObjectKind kind, Sightings sightings,
        Action<SqliteConnection, string> sweep) => _context.Pulls.Add(
        new OcpiPull(module, kind, (run, page, _) => intake.TakeAsync(run.Partner, kind, page))
        {
            BeginAsync = (run, _) =>
            {
                if (run.IsFull)
                {
                    sightings.Begin(run.Partner.Name);
                }

                return Task.CompletedTask;
            },
            CompleteAsync = (run, _) => run.IsFull
                ? _context.Database.WriteAsync(db => sweep(db, run.Partner.Name))
                : Task.CompletedTask,
        });

    private void Load()
    {
        _context.Database.Read(_rows.ListLocations).ForEach(each => Evses.Add(each.Key, each.Id));
        foreach (OcpiPartner partner in _context.Partners.All)
        {
            _context.Database.Read(db => _rows.ListEvses(db, partner.Name))
                .ForEach(row => Evses.Put(row.Evse, row.Status));
            _context.Database.Read(db => _rows.ListTariffs(db, partner.Name))
                .ForEach(row => Evses.Add(row.Key, row.Id));
            Evses.SetReachable(partner.Name, partner.IsReachable);
        }
    }

    private void OnChanged(OcpiPartner partner, PartnerChange change)
    {
        if (change != PartnerChange.Removed)
        {
            Evses.SetReachable(partner.Name, partner.IsReachable);
        }

        if (change == PartnerChange.Configured)
        {
            Publisher.MarkAll(partner.Name);
        }
    }
}
