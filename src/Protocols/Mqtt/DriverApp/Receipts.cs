using System.Globalization;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sessions;
using Tomada.Primitives;

namespace Tomada.Node.DriverApp;

/// <summary>
/// Describes a driver's sessions and no-show fees as receipts. The amounts come from the rows of
/// the staff's export. Only a session that is running, or has no row, shows its latest progress.
/// </summary>
internal sealed class Receipts(
    HandlerLedger ledger, EmspService emsp, OwnCards cards, Func<SessionSources> records)
{
    private const string Charging = "CHARGING";

    public void Map(AppRoutes routes)
    {
        routes.Own(
            HttpMethods.Get, "/receipts", (driver, context) => List(driver.Car, context.Request));
        routes.Own(HttpMethods.Get, "/receipt", (driver, context) =>
            (object?)Find(driver.Car, context.Request.Query["id"].ToString())
                ?? AppRejection.NotFound("UNKNOWN_RECEIPT", "You have no receipt with this id."));
    }

    internal static string StateOf(DriverSession session, CompanyId self) => session switch
    {
        { Cdr.State: CdrState.Disputed } => "DISPUTED",
        { Cdr.State: CdrState.Credited } => "CREDITED",
        { Cdr: not null } => "BILLED",
        { HasEnded: false } => Charging,

        // An ad hoc session at the company's own station never gets a CDR.
        { Voucher: not null } when session.Owner == self => "BILLED",
        _ => "PENDING",
    };

    private static string StateOf(SessionRowAnswer row) => row.State switch
    {
        _ when row.PlanMissing => "PENDING",
        Charging or "DISPUTED" or "CREDITED" => row.State,
        "WRITTEN_OFF" => "CREDITED",
        "ENDED" or "HELD" => "PENDING",
        _ => "BILLED",
    };

    private static LegId LegOf(SessionRowAnswer row, SessionSources sources) =>
        Digest.TryParse(row.Id, out Digest local)
            ? sources.Cpo!.Find(local)!.Voucher!.Leg
            : ChargeId.Parse(row.Id).Leg;

    private static Timestamp? ReadTime(HttpRequest request, string name) =>
        long.TryParse(request.Query[name], CultureInfo.InvariantCulture, out long ms)
            ? new Timestamp(Math.Max(0, ms))
            : null;

    private object List(string driver, HttpRequest request)
    {
        if (request.Query["ids"] is [{ } ids])
        {
            return new AppReceipts(
                [
                    .. from id in ids.Split(',').Take(DriverAppLimits.ListedMax)
                       let receipt = Find(driver, id)
                       where receipt is not null
                       select receipt with { Id = id },
                ],
                [], false);
        }

        if ((ReadTime(request, "from"), ReadTime(request, "until")) is not ({ } from, { } until))
        {
            return AppRejection.Invalid("Send 'from' and 'until' in Unix milliseconds.");
        }

        const int max = DriverAppLimits.ReceiptsMax;
        SessionSources sources = records();
        List<AppReceipt> found =
        [
            .. DriverCharges.List(sources, driver, from, until, max + 1)
                .Select(new SessionDescriber(sources).Describe)
                .Select(row => Describe(row, LegOf(row, sources))),
        ];

        // A backend puts a reserved session on the ledger only after its end.
        HashSet<string> listed = [.. found.Select(each => each.Id)];
        found.AddRange(emsp.StartedBetween(driver, from.UnixMs, until.UnixMs, max + 1)
            .Where(each => each.Voucher is null && !listed.Contains($"{each.Leg}"))
            .Select(Describe));
        AppReceipt[] items = [.. found.OrderByDescending(x => Timestamp.Parse(x.From)).Take(max)];
        return new AppReceipts(
            items,
            [
                .. from each in items
                   where each is { State: not (Charging or "PENDING"), Cost: not null }
                   group each.Cost!.Amount by each.Cost!.Currency into costs
                   select new AppAmount(costs.Sum(), costs.Key),
            ],
            found.Count > max);
    }

    /// <summary>Finds a receipt by its leg, or an ad hoc one also by its authorization.</summary>
    private AppReceipt? Find(string driver, string id)
    {
        LegId? named;
        try
        {
            named = id.Contains('/', StringComparison.Ordinal)
                ? LegId.Parse(id)
                : emsp.Find(driver, Digest.Parse(id))?.Leg;
        }
        catch (FormatException)
        {
            return null;
        }

        SessionSources sources = records();
        DriverSession? session = named is null ? null : emsp.Find(named.Value);
        if (named is not { } leg || (session?.Driver ?? sources.CarOf(leg.Trip)) != driver)
        {
            return null;
        }

        ChargeFinder finder = new(sources);
        RetiredTrip? trip = sources.History.Trip(leg.Trip);
        CompanyCharge? charge = session is { Voucher: not null, HasStarted: true }
            ? finder.Of(session)
            : (trip is null ? [] : finder.Of(trip))
                .LastOrDefault(each => each.Type != ChargeType.Penalty && each.Leg == leg);
        if (charge is not null)
        {
            return Describe(new SessionDescriber(sources).Describe(charge), leg) with
            {
                Details = ReceiptDetails.Of(sources, charge, session, trip),
            };
        }

        return session is { HasStarted: true } ? Describe(session) : null;
    }

    private AppReceipt Describe(SessionRowAnswer row, LegId leg)
    {
        bool isFee = row.Kind == "NO_SHOW";
        DriverSession? session = isFee ? null : emsp.Find(leg);
        if (row.State == Charging && session is { HasStarted: true })
        {
            return Describe(session);
        }

        bool hasCdr = row.State != Charging && row.Id.Count(each => each == '/') == 2;
        RetailAnswer? retail = row.Retail;
        return new AppReceipt(
            leg.ToString(), Place.Of(ledger.State(), EvseId.Parse(row.Evse)),
            row.StartedAt.ToString(), row.At.ToString(), row.EnergyWh,
            AppAmount.Of(row.Billed), StateOf(row),
            IsReserved: row.Kind != "AD_HOC", CardOf(session), hasCdr ? row.Id : null)
        {
            IsFee = isFee ? true : null,
            Original = row.PlanMissing
                ? null
                : AppAmount.Of(retail is null ? row.OriginalAmount : retail.OriginalTotal),
            Retail = retail is null ? null : new AppRetail(
                retail.Plan, retail.EnergyNet.Amount, (retail.Net - retail.EnergyNet).Amount,
                retail.Tax.Amount),
        };
    }

    private AppReceipt Describe(DriverSession session)
    {
        ProgressBody state = session.DescribeForDriver();
        return new AppReceipt(
            session.Leg.ToString(), Place.Of(ledger.State(), state.Evse),
            state.StartedAt.ToString(), state.At.ToString(), state.EnergyWh,
            AppAmount.Of(state.Cost), StateOf(session, ledger.Self),
            IsReserved: session.Voucher is null, CardOf(session),
            session.Plan is null ? session.Cdr?.Session.ToString() : null);
    }

    // A card can have been given to someone else since.
    private string? CardOf(DriverSession? session) => session?.Card is not { Number: var number }
        ? null
        : cards.List(CardFilter.OfNumber(number), 0, 1, showsIds: false)
            .Where(each => each.Driver == session.Driver)
            .Select(each => each.Label ?? each.Id)
            .SingleOrDefault();
}
