using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Setup;
using Tomada.Node.Control.Staff;
using Tomada.Node.DriverApp;
using Tomada.Node.Evses;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Outside;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sessions;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Invoices;

namespace Tomada.Node.Control;

/// <summary>
/// The route that finds the company's records by a name or a number. The text travels in the body,
/// because it may be a name or a card's ID.
/// </summary>
internal sealed class StaffSearch(
    LedgerClient ledger, HistoryReader histories, DriverAppService app, EmspService emsp,
    OcpiService ocpi, OutsideAccounts outside, AdjustmentAccounts adjustments, NodeStore store)
{
    private const int Shown = SetupLimits.FoundMax;

    public static void Map(
        ControlRoutes routes, Func<StaffSearch> self, ChargerAdmission chargers) => routes.Post(
        new("/search", "searchRecords", StaffRole.Look,
            "Find the company's drivers, cards, EVSEs, sessions, invoices and payments."),
        (StaffSearchRequest request, HttpContext context) => ChargerEndpoints.RunAsync(
            () => self().FindAsync(request.Text.Trim(), chargers, context)));

    private async Task<StaffSearchAnswer> FindAsync(
        string text, ChargerAdmission chargers, HttpContext context)
    {
        const int max = EvseLimits.SearchTextMax;
        if (text.Length is 0 or > max)
        {
            throw ControlProblem.Invalid(
                "text", text, $"1 to {max} characters", $"de 1 a {max} caracteres");
        }

        Func<string, bool> matches = SearchWords.Matcher(text);
        bool maySeeIds = StaffGuard.CallerOf(context).HasAny(StaffRole.Operate);
        FoundPaymentAnswer[] payments = await histories.ReadAsync(
            history => FindPayments(history, matches).Take(Shown + 1).ToArray(),
            context.RequestAborted);
        SessionRowAnswer[] sessions = await histories.ReadAsync(
            history => FindSessions(app.Records.In(history), text, maySeeIds),
            context.RequestAborted);
        return await Database.RunLongAsync(() =>
        {
            bool hasMore = false;
            sessions = First(sessions);
            FoundDocumentAnswer[] documents = First(FindDocuments(text, matches));
            return new StaffSearchAnswer(
                First(FindDrivers(matches)), First(FindCards(text, maySeeIds)),
                First(FindEvses(chargers, text, matches)), First(payments), hasMore, sessions,
                documents);

            T[] First<T>(IEnumerable<T> all)
            {
                T[] found = [.. all.Take(Shown + 1)];
                hasMore |= found.Length > Shown;
                return [.. found.Take(Shown)];
            }
        });
    }

    private IOrderedEnumerable<DriverAnswer> FindDrivers(Func<string, bool> matches) =>
        DriverEndpoints.ReadAll(app.Registry, app.Cards).Values
            .Where(each => matches($"{each.Name} {each.Id}"))
            .OrderBy(each => each.Name ?? each.Id, StringComparer.OrdinalIgnoreCase);

    private IEnumerable<OwnCardAnswer> FindCards(string text, bool maySeeIds)
    {
        // A match would reveal a masked ID, also through a label that is masked with it.
        List<OwnCardAnswer> byId =
            maySeeIds && CardId.Normalize(text) is { } id ? List(CardFilter.OfId(id)) : [];
        byId.AddRange(text.StartsWith('*') ? List(CardFilter.OfMask(text)) : []);
        return byId.Union(List(CardFilter.OfLabelPart(text)).Where(
            each => maySeeIds || each.Label != each.Id));

        List<OwnCardAnswer> List(CardFilter filter) =>
            app.Cards.List(filter, 0, Shown + 1, showsIds: false);
    }

    private IEnumerable<FoundEvseAnswer> FindEvses(
        ChargerAdmission chargers, string text, Func<string, bool> matches)
    {
        LedgerState state = ledger.State;
        ILookup<EvseId, string> stations = WantedCharger.StationsByEvse(chargers.ListChargers());
        return
            from each in EvseSnapshot.EvsesOf(state, ledger.Self)
            let evse = each.Published
            let at = state.Locations[evse.Location]
            let station = stations[evse.Evse].FirstOrDefault()
            let official = text.Contains('*', StringComparison.Ordinal) ? OfficialIdOf(evse) : ""
            where matches(
                $"{evse.Evse} {evse.Label} {station} {at.Name}, {at.Address}, {at.City} {official}")
            select new FoundEvseAnswer(
                evse.Evse.ToString(), evse.Label, station, $"{at.Name}, {at.City}");
    }

    private string OfficialIdOf(PutEvse evse) => SiteField.OfficialId.Read(
            ocpi.Bridge?.Context.Database.Read(db => OwnSiteDetails.Read(db, evse.Location)) ?? [],
            evse.Evse)
        ?? OutgoingIds.PrintedId(evse.Evse);

    private SessionRowAnswer[] FindSessions(SessionSources sources, string text, bool maySeeIds) =>
    [
        .. new SessionFinder(sources, Shown + 1)
            .Find(text, ocpi.FindSessions(text, Shown + 1, byCard: maySeeIds))
            .Select(new SessionDescriber(sources).Describe),
    ];

    private FoundDocumentAnswer[] FindDocuments(string text, Func<string, bool> matches) =>
    [
        .. from each in new InvoiceArchive(store.DataDirectory).Search(text)
           let invoice = each.Invoice
           select new FoundDocumentAnswer(
               invoice.Outside ? "PARTNER_INVOICE" : "INVOICE", invoice.Number, each.Period,
               invoice.Buyer, invoice.Amounts.Total),
        .. from debt in emsp.Bills.Read(rows => rows.Outside.ListDebts())
           let reference = outside.ReferenceOf(debt)
           where debt.ClosedAt is not null && matches($"{reference} {reference.Short}")
           select new FoundDocumentAnswer(
               "PARTNER_PAYMENT", $"{reference}", debt.Period, debt.Party.Value, debt.Total),
        .. from each in adjustments.List()
           where matches($"{each.Reference} {each.Reference.Short}")
           select new FoundDocumentAnswer(
               "ADJUSTMENT", $"{each.Reference}", each.Debt.Period,
               each.Debt.Book.Partner.Value, each.Debt.Total),
    ];

    private IEnumerable<FoundPaymentAnswer> FindPayments(
        HistoryView history, Func<string, bool> matches)
    {
        LedgerState state = history.State;
        int open = state.Periods.Keys.Max();
        return
            from period in Enumerable.Range(1, Math.Min(open - 1, SetupLimits.SearchedPeriodsMax))
                .Select(back => history.Period(open - back)).OfType<Period>()
            from payment in period.Payments
            where payment.From == ledger.Self || payment.To == ledger.Self
            let partner = payment.From == ledger.Self ? payment.To : payment.From
            let amount = payment.Amount.ToString()
            let reference = PaymentReference
                .Of(state.Network.ToString(), period.Number, payment.Number)
            where matches(
                $"{reference} {reference.Short} {partner} "
                + $"{state.Members.GetValueOrDefault(partner)?.Name} "
                + $"{period.Month} {amount} {amount.Replace('.', ',')}")
            select new FoundPaymentAnswer(period.Number, $"{reference}", payment);
    }
}
