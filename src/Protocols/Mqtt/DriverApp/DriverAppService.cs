using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.DriverApp.Push;
using Tomada.Node.DriverApp.Reports;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.DriverApp;

/// <summary>
/// Serves a driver's own data to the driver app: sign-in, cards, receipts, fault reports and push
/// subscriptions. None of it is on the ledger.
/// </summary>
internal sealed record DriverAppService(
    HandlerLedger Ledger, DeviceRegistry Registry, EmspService Emsp, OwnCards Cards,
    AppSettings Settings, FaultReports Reports, Subscriptions Subscriptions, PushSender Push,
    SessionRecords Records, HistoryReader Histories, Func<EvseId, string?> FindGuestUrl,
    TimeProvider Wall, ILogger Logger)
{
    public string CompanyName =>
        Ledger.State().Members.GetValueOrDefault(Ledger.Self)?.Name ?? Ledger.Self.Value;

    public void Map(IEndpointRouteBuilder builder)
    {
        AppRoutes routes = new(builder, Registry, Wall);
        routes.MapSignIn(Registry, Wall, Logger);
        new Receipts(Ledger, Emsp, Cards, () => Records.In(Histories.Current)).Map(routes);
        routes.Own(HttpMethods.Get, "/prices", (driver, context) =>
            DriverPrices.List(Ledger.State(), Emsp.Plans.Of(driver.Car), context.Request.Query));
        routes.Open(HttpMethods.Get, "/company", _ => new AppCompany(
            CompanyName, Settings.Current.Support,
            Settings.Current.Push.Enabled ? Push.PublicKey : null));
        routes.Open(HttpMethods.Get, "/guest", context => DescribeGuest(context.Request.Query));
        routes.Own(HttpMethods.Get, "/account", (driver, _) => Describe(driver.Car));
        routes.Own<AppCardChoice>("/cards/blocked", (driver, card) => Block(driver.Car, card));
        routes.Own<AppNewReport>("/reports", (driver, report) => Reports.Add(driver.Car, report));
        routes.Own<AppSubscription>(
            "/subscriptions", (driver, wanted) => Push.Subscribe(driver.Car, wanted));
        routes.Own<AppEndpoint>("/subscriptions/removed", (driver, unwanted) =>
        {
            Subscriptions.Remove(driver.Car, unwanted.Endpoint);
            return null;
        });
    }

    /// <summary>Returns whether "car:secret" signs in the driver of a reserved or ad hoc leg.
    /// </summary>
    public bool IsDriverOf(string credential, LegId leg) =>
        credential.Split(':') is [var car, var secret] && Registry.IsSecretOfCar(car, secret)
        && (Registry.IsTripOf(car, leg.Trip) || Emsp.Find(leg)?.Driver == car);

    /// <summary>Deletes a driver's reports and subscriptions. False if there were none.</summary>
    public bool Erase(string driver) => Reports.Erase(driver) + Subscriptions.Erase(driver) > 0;

    private AppGuest DescribeGuest(IQueryCollection query) => new(
        query["evse"].ToString().Split('/') is [var company, var name]
        && company == Ledger.Self.Value && IdRules.IsName(name)
            ? FindGuestUrl(new EvseId(Ledger.Self, name))
            : null);

    private AppAccount Describe(string driver) => new(
        Registry.Names.Of(driver),
        [
            .. from card in Cards.List(
                   CardFilter.OfDriver(driver), 0, DriverAppLimits.ListedMax, showsIds: false)
               select new AppCard(card.Number, card.Label ?? card.Id, card.Status, card.ExpiresAt),
        ],
        [
            .. from report in Reports.OfDriver(driver)
               select new AppReport(
                   report.Id, Place.Of(Ledger.State(), report.Evse), report.Problem,
                   report.At.ToString(), report.ResolvedAt is not null),
        ]);

    private AppRejection? Block(string driver, AppCardChoice card)
    {
        CardFilter filter = CardFilter.OfNumber(card.Number);
        if (Cards.List(filter, 0, 1, showsIds: false).SingleOrDefault()?.Driver != driver)
        {
            return AppRejection.NotFound("UNKNOWN_CARD", $"You have no card {card.Number}.");
        }

        Cards.Block(filter);
        SecurityLog.Blocked(Logger, driver, card.Number);
        return null;
    }
}
