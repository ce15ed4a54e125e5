using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// The part of <see cref="EmspService"/> that serves the company's OCPI backends. It is safe on any
/// thread.
/// </summary>
internal sealed class BackendSessions(
    HandlerLedger ledger, ICards cards, Func<LegId, DriverLeg?> findLeg, Func<bool> areCardsHeld,
    EmspStore store, VoucherIssuer issuer)
{
    /// <summary>Null while no backend is connected.</summary>
    public AskBackend? Ask { get; set; }

    /// <summary>Completes when the next write of a session is on disk.</summary>
    public Task Written => store.Written;

    /// <inheritdoc cref="SessionRows.ChangedAfter"/>
    public List<(long Change, LegId Leg)> ChangedAfter(long change, int limit) =>
        store.Read(rows => rows.ChangedAfter(change, limit));

    /// <summary>Reports the backends' reservations with a CDR or a no-show fee as changed. Call it
    /// after blocks were skipped.</summary>
    public Task NoteAllAsync(CancellationToken ct)
    {
        LedgerState state = ledger.State();
        return NoteAsync(
            state.Of(Tables.BrokenLegs).Keys.Concat(
                from cdr in state.Cdrs.Values
                where cdr.Voucher is null && cdr.Home == ledger.Self
                select cdr.Session.Leg),
            ct);
    }

    /// <summary>Reports those of the legs as changed that concern a backend.</summary>
    public async Task NoteAsync(IEnumerable<LegId> legs, CancellationToken ct)
    {
        foreach (LegId[] some in Ask is null ? [] : legs.Where(IsOwn).Chunk(EmspLimits.BatchMax))
        {
            await store.WriteAsync(rows => some.Count(each => Note(rows, each, null)), ct)
                .ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Reports a no-show fee whose trip has left the state. A known session is reported too,
    /// because it may have been compared before the history had the fee.
    /// </summary>
    public Task NoteRetiredAsync(LegId id, EvseId evse, CancellationToken ct) =>
        store.WriteAsync(rows => Note(rows, id, evse), ct);

    /// <summary>Gets the backend's decision if the card is a backend's. It runs before the store's
    /// write, so that a slow backend delays no other card.</summary>
    public async Task<BackendVerdict?> DecideAsync(
        CompanyId owner, AuthorizeCall call, CancellationToken ct)
    {
        LedgerState state = ledger.State();
        if (cards.Resolve(owner, call.Alias) is not { Token: { } token } card
            || store.Read(rows => VoucherIssuer.RejectPlace(state, rows, owner, call)) is not null)
        {
            return null;
        }

        LegId leg = Voucher.LegOf(ledger.Self, owner, call.Authorization);
        if (store.Read(rows => rows.Find(leg)) is { Backend: { } known, Stop: null })
        {
            return new BackendVerdict(known);
        }

        if (Ask is not { } ask)
        {
            return new BackendVerdict(
                null, "the card's provider is starting; try again", IsTemporary: true);
        }

        // The backend's present opinion does not apply to a session that began offline.
        Timestamp now = ledger.Now();
        bool isSettled = areCardsHeld() || issuer.HasPassed(card.InvalidFrom, now)
            || now.Since(call.StartedAt ?? now) > ChargingLimits.ClockSlack * state.Clock.Factor;
        return await ask(token, isSettled ? null : call.Evses, call.StartedAt, ct)
            .ConfigureAwait(false);
    }

    private bool IsOwn(LegId leg) =>
        ledger.StateWith(leg).Trips.GetValueOrDefault(leg.Trip)?.Home == ledger.Self;

    private bool Note(SessionRows rows, LegId id, EvseId? unusedAt)
    {
        LedgerState state = ledger.StateWith(id);
        Timestamp now = ledger.Now();
        DriverSession? session = rows.Find(id);
        unusedAt ??= state.Of(Tables.BrokenLegs).ContainsKey(id)
            ? state.Trips[id.Trip].Legs[id.Number - 1].Request.Evse
            : null;
        if (session is null && unusedAt is { } evse)
        {
            session = new DriverSession(id, [evse], 0, now, Stop: "the reservation has ended");
        }

        if (session is null || (session.Backend ?? findLeg(id)?.Backend) is not { } use)
        {
            return false;
        }

        rows.Put(session with { Backend = use }, now);
        return true;
    }
}
