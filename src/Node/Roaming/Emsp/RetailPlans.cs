using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>Keeps the company's retail plans, and applies them to its sessions. Thread-safe.
/// </summary>
internal sealed class RetailPlans(
    HandlerLedger ledger, EmspStore store, Func<LegId, DriverLeg?> findLeg,
    Func<Digest, CpoSession?> findOwn, AgreedRules agreed)
{
    /// <summary>Finds the discounts of the company's roaming agreements.</summary>
    public AgreedRules Agreed => agreed;

    /// <summary>Returns a driver's present plan; null for the list price.</summary>
    public RetailPlan? Of(string driver) =>
        Read(rows => rows.Find(driver)) is { } plan ? plan with { Agreed = Agreed } : null;

    public DriverLeg? FindLeg(LegId leg) => findLeg(leg);

    public T Read<T>(Func<PlanRows, T> query) => store.Read(rows => query(rows.Plans));

    /// <summary>Runs a change at the present ledger time, and waits until it is on disk.</summary>
    public Task<T> WriteAsync<T>(Func<PlanRows, Timestamp, T> change, CancellationToken ct) =>
        store.WriteAsync(rows => change(rows.Plans, ledger.Now()), ct);

    /// <summary>Reads the tariffs of a voucher that this node has signed.</summary>
    public TariffContent[] TariffsOf(Voucher voucher) =>
        store.Read<TariffContent[]>(rows => [.. voucher.Tariffs.Select(rows.ReadTariff)]);

    /// <summary>Brings a session's retail cost up to date. It runs inside the store's writes.
    /// </summary>
    public DriverSession Reprice(SessionRows rows, DriverSession session)
    {
        PinnedPlan? plan =
            session.Plan ?? (session.Voucher is null ? findLeg(session.Leg)?.Plan : null);
        if (plan is null || session.Describe() is not { } list)
        {
            return session;
        }

        LedgerState state = ledger.StateWith(session.Leg);
        Voucher? voucher = session.Voucher?.Voucher;
        IEnumerable<TariffContent> tariffs = voucher?.Tariffs.Select(rows.ReadTariff) ?? [];
        if (voucher is null && state.FindLeg(session.Leg) is { } leg
            && TariffContent.Find(state, leg.Request.Tariff) is { } reserved)
        {
            (plan, tariffs) = (plan.For(leg, reserved), [reserved]);
        }

        RetailPrice? price = session.Cdr switch
        {
            null when voucher?.Owner == ledger.Self && session.HasEnded
                && findOwn(voucher.Id) is { } local =>
                OwnSale.Of(session, local, [.. tariffs]).Price,
            null => plan.Price(
                list.Evse, tariffs, voucher?.TimeZone ?? TimeZoneOf(state, list.Evse),
                ReportedPeriods.Of(list.StartedAt, [new(list.At, list.EnergyWh)]), list.Cost),
            { Session: var id } billed when state.Cdrs.TryGetValue(id, out Cdr? cdr) => plan.Price(
                state, cdr, tariffs.FirstOrDefault(each => each.Matches(cdr.Tariff)),
                billed.State == CdrState.Credited ? billed.Owed : null),
            _ => null,
        };
        return session with { Plan = plan, Retail = price?.Total ?? session.Retail };
    }

    public static string TimeZoneOf(LedgerState state, EvseId id) =>
        state.Evses.TryGetValue(id, out Evse? evse)
        && state.Locations.TryGetValue(evse.Published.Location, out PutLocation? location)
            ? location.TimeZone
            : "UTC";
}
