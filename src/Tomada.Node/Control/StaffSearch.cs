using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Setup;
using Tomada.Node.Control.Staff;
using Tomada.Node.DriverApp;
using Tomada.Node.Evses;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Node.Control;

/// <summary>
/// The route that finds drivers, cards, EVSEs and payments. The text travels in the body, because
/// it may be a name or a card's ID.
/// </summary>
internal sealed class StaffSearch(
    LedgerClient ledger, HistoryReader histories, DriverAppService app)
{
    private const int Shown = SetupLimits.FoundMax;

    public static void Map(
        ControlRoutes routes, Func<StaffSearch> self, ChargerAdmission chargers) => routes.Post(
        new("/search", "searchRecords", StaffRole.Look,
            "Find the company's drivers, cards, EVSEs and payments."),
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
        return await Database.RunLongAsync(() =>
        {
            bool hasMore = false;
            return new StaffSearchAnswer(
                First(FindDrivers(matches)), First(FindCards(text, maySeeIds)),
                First(FindEvses(chargers, matches)), First(payments), hasMore);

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
        return byId.Union(List(CardFilter.OfLabelPart(text)).Where(
            each => maySeeIds || each.Label != each.Id));

        List<OwnCardAnswer> List(CardFilter filter) =>
            app.Cards.List(filter, 0, Shown + 1, showsIds: false);
    }

    private IEnumerable<FoundEvseAnswer> FindEvses(
        ChargerAdmission chargers, Func<string, bool> matches)
    {
        LedgerState state = ledger.State;
        ILookup<EvseId, string> stations = WantedCharger.StationsByEvse(chargers.ListChargers());
        return
            from each in EvseSnapshot.EvsesOf(state, ledger.Self)
            let evse = each.Published
            let at = state.Locations[evse.Location]
            let station = stations[evse.Evse].FirstOrDefault()
            where matches($"{evse.Evse} {evse.Label} {station} {at.Name} {at.Address} {at.City}")
            select new FoundEvseAnswer(
                evse.Evse.ToString(), evse.Label, station, $"{at.Name}, {at.City}");
    }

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
                .Of(state.Network.ToString(), period.Number, payment.Number).ToString()
            where matches(
                $"{reference} {partner} {state.Members.GetValueOrDefault(partner)?.Name} "
                + $"{period.Month} {amount} {amount.Replace('.', ',')}")
            select new FoundPaymentAnswer(period.Number, reference, payment);
    }
}
