using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>
/// Renews the company's standing offers. An offer is standing if it was made for a long time; a
/// short one is meant to end. The ledger has only an offer's end, so the node stores the ends of
/// the long offers that it has seen.
/// </summary>
/// <param name="ledger">The ledger.</param>
/// <param name="recent">The changes that may be pending.</param>
/// <param name="store">Has <see cref="Extension"/>.</param>
/// <param name="isCurrent">Returns whether the node has a quorum and the newest state.</param>
internal sealed class OfferRenewer(
    HandlerLedger ledger, RecentOffers recent, NodeStore store, Func<bool> isCurrent)
{
    private readonly LedgerSubmitter _submitter = new(ledger);
    private HashSet<long>? _standing;
    private bool _hasJustRenewed;

    public static StoreExtension Extension { get; } =
        new("offers", ["CREATE TABLE standing_offers (until_ms INTEGER PRIMARY KEY);"]);

    public Worker CreateWorker() => new("offer renewal", RenewAsync);

    private async Task<Due> RenewAsync(CancellationToken ct)
    {
        HashSet<long> standing = UpdateStanding();
        Task<SubmitResult>[] batch = isCurrent() && ledger.State().Members.ContainsKey(ledger.Self)
            ? recent.RunExclusively(isFree => SubmitBatch(standing, isFree, ct))
            : [];
        _hasJustRenewed = batch.Length > 0;
        return Due.In((await Task.WhenAll(batch)).Any(each => each.Outcome?.IsApplied == true)
            ? EvseLimits.RenewalPause
            : EvseLimits.RenewalPeriod);
    }

    private Task<SubmitResult>[] SubmitBatch(
        HashSet<long> standing, Func<EvseId, bool> isFree, CancellationToken ct)
    {
        Timestamp now = ledger.Now();
        Timestamp soon = now.Plus(EvseLimits.RenewedBefore);
        IEnumerable<SetEvseAvailability> due =
            from evse in ListRenewable()
            where evse.AvailableUntil < soon && standing.Contains(evse.AvailableUntil.UnixMs)
            where isFree(evse.Published.Evse)
            select new SetEvseAvailability(
                evse.Published.Evse, evse.Availability, now.Plus(EvseLimits.OfferLife),
                evse.Reservable);
        return
        [
            .. due.Where(each => _submitter.FindWait($"{each.Evse}", each) is null)
                .Take(EvseLimits.RenewalsMax)
                .Select(each => _submitter.SubmitAsync($"{each.Evse}", each, ct)),
        ];
    }

    /// <summary>
    /// The OCPI bridge renews the offers of a backend's EVSEs, and offers one again when its
    /// closure ends. So for those, it is the closure that is renewed here.
    /// </summary>
    private IEnumerable<Evse> ListRenewable() => EvseSnapshot.EvsesOf(ledger.State(), ledger.Self)
        .Where(each =>
            each.Published.IsAtBackend == (each.Availability == Availability.Inoperative));

    private HashSet<long> UpdateStanding()
    {
        HashSet<long> standing = _standing ??= [.. store.Read(db =>
            db.Select("SELECT until_ms FROM standing_offers", row => row.GetInt64(0)))];
        long longFromMs = ledger.Now().Plus(EvseLimits.StandingOfferMin).UnixMs;
        HashSet<long> ends = [.. ListRenewable().Select(each => each.AvailableUntil.UnixMs)];
        long[] added = [.. ends.Where(each => each > longFromMs && !standing.Contains(each))];

        // A fault that was published during a renewal puts the previous end back.
        long[] removed = _hasJustRenewed ? [] : [.. standing.Where(each => !ends.Contains(each))];
        if (added.Length + removed.Length > 0)
        {
            store.Write(db =>
                added.Sum(each => db.Execute("INSERT INTO standing_offers VALUES (?1)", each))
                + removed.Sum(
                    each => db.Execute("DELETE FROM standing_offers WHERE until_ms = ?1", each)));
            standing.UnionWith(added);
            standing.ExceptWith(removed);
        }

        return standing;
    }
}
