using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Setup;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Node.DriverApp;
using Tomada.Node.Imports;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Control.Sheets;

/// <summary>
/// The routes that import a spreadsheet. An import checks every row before its first write, and
/// writes only the differences, so the same file finishes one that was interrupted.
/// </summary>
internal sealed class SheetEndpoints(
    LedgerClient ledger, DriverAppService app, CardService cards, OcpiService ocpi,
    CompanyDevices devices)
{
    /// <summary>Each key is a synced file, and a disk syncs several at once.</summary>
    private const int KeyWriters = 16;

    private static readonly ControlParameter s_ignore = new(
        "ignoreOtherColumns", typeof(bool), "Whether unknown columns are skipped, not rejected.");

    /// <summary>Two imports that compare at the same time would both add the same drivers.
    /// </summary>
    private readonly Lock _comparing = new();

    /// <summary>The stations' reports for the comparison that holds the lock.</summary>
    private IReadOnlyList<StationShown> _reported = [];

    public static void Map(
        ControlRoutes routes, Func<SheetEndpoints> self, ImportRun run, ChargerAdmission chargers)
    {
        Upload(
            new("/spreadsheets/preview", "previewSpreadsheet", StaffRole.Operate,
                "Check a CSV or .xlsx file of stations or drivers, and list its changes."),
            (sheet, context) => self().Preview(sheet, chargers, context));
        Upload(
            new("/spreadsheets", "importSpreadsheet", StaffRole.Operate,
                "Import a CSV or .xlsx file of stations or drivers in the background.", s_ignore),
            (sheet, context) =>
            {
                run.RequireIdle();
                if (!sheet.HasStations)
                {
                    return self().ImportDrivers(sheet, run, context);
                }

                routes.RequireQuorum(context);
                return self().ImportStations(sheet, run, chargers, context);
            });

        void Upload<T>(ControlRoute route, Func<Sheet, HttpContext, T> use) => routes.Upload(
            route, typeof(string), UploadLimits.SheetBytesMax,
            context => self().ReadAsync(context, use));
    }

    private static SheetReport NewReport(Sheet sheet, HttpContext context) =>
        new(sheet, RequestLanguage.Of(context));

    private static async Task<Body[]> AddKeysAsync(StationSheet stations, ChargerAdmission chargers)
    {
        Body[][] parts = await Task.WhenAll(stations.Evses
            .GroupBy(each => each.Station, each => each.Evse)
            .Chunk(1 + (stations.Stations.Count / KeyWriters))
            .Select(part => Database.RunLongAsync(() => part.SelectMany(AddKey).ToArray())));
        return [.. parts.SelectMany(each => each)];

        Body[] AddKey(IGrouping<string, PutEvse> evses)
        {
            using StationKey key = chargers.LoadKey(evses.Key);
            return [.. evses.Select(each => each with { StationKey = key.Public })];
        }
    }

    private async Task<T> ReadAsync<T>(HttpContext context, Func<Sheet, HttpContext, T> use)
    {
        using MemoryStream body = new();
        await context.Request.Body.CopyToAsync(body, context.RequestAborted);
        IReadOnlyList<StationShown> reported = await devices.StationsAsync(context.RequestAborted);
        return await ChargerEndpoints.RunAsync(() => Database.RunLongAsync(() =>
        {
            lock (_comparing)
            {
                _reported = reported;
                return use(new Sheet(body.ToArray()), context);
            }
        }));
    }

    private SheetPreviewAnswer Preview(Sheet sheet, ChargerAdmission chargers, HttpContext context)
    {
        SheetReport report = NewReport(sheet, context);
        if (sheet.HasStations)
        {
            _ = CompareStations(sheet, report, chargers);
        }
        else
        {
            _ = CompareDrivers(sheet, report, context);
        }

        return report.Describe();
    }

    private StationSheet CompareStations(
        Sheet sheet, SheetReport report, ChargerAdmission chargers) => new(
        sheet, report, ledger.State, chargers, app.Registry, ocpi.Bridge?.Context.Database,
        _reported);

    private DriverSheet CompareDrivers(Sheet sheet, SheetReport report, HttpContext context) => new(
        sheet, report, app, ledger.Wall.LocalTimeZone,
        StaffGuard.CallerOf(context).HasAny(StaffRole.Money),
        id => DriverEndpoints.HasHistory(devices, app.Emsp, id));

    private SheetImportAnswer ImportDrivers(Sheet sheet, ImportRun run, HttpContext context)
    {
        SheetReport report = NewReport(sheet, context);
        DriverSheet drivers = CompareDrivers(sheet, report, context);
        report.RequireValid(s_ignore.Flag(context));
        StaffGuard.SetLogSubject(context, Display.Count(report.ChangedRows, "driver"));
        return new SheetImportAnswer(run.Start(ledger.Wall, report.Changes, StoreAsync), null);

        // Cards come last, so that none works before its driver has the right plan.
        async Task StoreAsync(CancellationToken stop)
        {
            app.Registry.Names.Set(drivers.Names);
            await app.Emsp.Plans.WriteAsync(
                (rows, now) =>
                {
                    drivers.Plans.ForEach(x => rows.Assign(PlanRows.Driver + x.Id, x.Plan, now));
                    return true;
                },
                stop);
            run.Count(report.Changes - drivers.Cards.Changes.Count);
            await Database.RunLongAsync(() => cards.Save(drivers.Cards.Changes));
            run.Count(drivers.Cards.Changes.Count);
        }
    }

    private SheetImportAnswer ImportStations(
        Sheet sheet, ImportRun run, ChargerAdmission chargers, HttpContext context)
    {
        SheetReport report = NewReport(sheet, context);
        StationSheet stations = CompareStations(sheet, report, chargers);
        report.RequireValid(s_ignore.Flag(context));
        StaffGuard.SetLogSubject(context, Display.Count(report.ChangedRows, "station"));
        string[] urls = chargers.AddressesOf(stations.Access.Select(each => each.Station));
        string access = string.Concat(stations.Access
            .Zip(urls, (each, url) => Csv.Row(each.Station.Id, url, each.Password))
            .Prepend(Csv.Row(
                report.Language["Station", "Estação"], "URL",
                report.Language["Password", "Senha"])));
        return new SheetImportAnswer(run.Start(ledger.Wall, report.Changes, StoreAsync), access);

        // The gateway gets all stations at once, and only if everything is published.
        async Task StoreAsync(CancellationToken stop)
        {
            Body[] evses = await AddKeysAsync(stations, chargers);
            if (!await run.PublishAsync(ledger, [.. stations.Locations.Changes, .. evses]))
            {
                return;
            }

            if (stations.Details.Changes is { Count: > 0 } edits)
            {
                await ocpi.Open().Context.Database.WriteAsync(
                    db => OwnSiteDetails.Save(db, ledger.State, ledger.Self, edits));
                run.Count(edits.Count);
            }

            if (stations.Stations.Count > 0)
            {
                await chargers.AddAllAsync(stations.Stations, stop);
                run.Count(stations.Stations.Count);
            }
        }
    }
}
