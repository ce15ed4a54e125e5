using System.Globalization;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.DriverApp;

/// <summary>Describes a driver's reserved and ad hoc sessions as receipts.</summary>
internal sealed class Receipts(HandlerLedger ledger, EmspService emsp, OwnCards cards)
{
    public void Map(AppRoutes routes)
    {
        routes.Own(
            HttpMethods.Get, "/receipts", (driver, context) => List(driver.Car, context.Request));
        routes.Own(HttpMethods.Get, "/receipt", (driver, context) =>
            Find(driver.Car, context.Request.Query["id"].ToString()) is { HasStarted: true } found
                ? Describe(found)
                : AppRejection.NotFound("UNKNOWN_RECEIPT", "You have no receipt with this id."));
    }

    internal static string StateOf(DriverSession session, CompanyId self) => session switch
    {
        { Cdr.State: CdrState.Disputed } => "DISPUTED",
        { Cdr.State: CdrState.Credited } => "CREDITED",
        { Cdr: not null } => "BILLED",
        { HasEnded: false } => "CHARGING",

        // An ad hoc session at the company's own station never gets a CDR.
        { Voucher: not null } when session.Owner == self => "BILLED",
        _ => "PENDING",
    };

    private object List(string driver, HttpRequest request)
    {
        if (!long.TryParse(request.Query["from"], CultureInfo.InvariantCulture, out long from)
            || !long.TryParse(request.Query["until"], CultureInfo.InvariantCulture, out long until))
        {
            return AppRejection.Invalid("Send 'from' and 'until' in Unix milliseconds.");
        }

        List<DriverSession> found =
            emsp.StartedBetween(driver, from, until, DriverAppLimits.ReceiptsMax + 1);
        return new AppReceipts(
            [.. found.Take(DriverAppLimits.ReceiptsMax).Select(Describe)],
            found.Count > DriverAppLimits.ReceiptsMax);
    }

    /// <summary>Finds a session by its leg, or an ad hoc one also by its authorization.</summary>
    private DriverSession? Find(string driver, string id)
    {
        try
        {
            DriverSession? found = id.Contains('/', StringComparison.Ordinal)
                ? emsp.Find(LegId.Parse(id))
                : emsp.Find(driver, Digest.Parse(id));
            return found?.Driver == driver ? found : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private AppReceipt Describe(DriverSession session)
    {
        ProgressBody state = session.Describe()!;

        // A card can have been given to someone else since.
        string? card = session.Card is not { Number: var number } ? null : cards
            .List(CardFilter.OfNumber(number), 0, 1, showsIds: false)
            .Where(each => each.Driver == session.Driver)
            .Select(each => each.Label ?? each.Id)
            .SingleOrDefault();
        return new AppReceipt(
            session.Leg.ToString(), Place.Of(ledger.State(), state.Evse),
            state.StartedAt.ToString(), state.At.ToString(), state.EnergyWh,
            new AppAmount(state.Cost.Amount, state.Cost.Currency.ToString()),
            StateOf(session, ledger.Self), IsReserved: session.Voucher is null, card,
            session.Cdr?.Session.ToString());
    }
}
