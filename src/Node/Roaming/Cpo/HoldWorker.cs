using Tomada.Charging;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Looks after sessions for which no message arrives. It evaluates holds again, bills certain parts
/// before their deadlines, and lists sessions that do not reach the ledger.
/// </summary>
internal sealed class HoldWorker(
    HandlerLedger ledger, TimeProvider wall, SessionBook book, SessionBilling billing)
{
    private HashSet<Digest> _slow = [];

    public async Task<Due> StepAsync(CancellationToken ct)
    {
        foreach (ReviewItem item in book.Reviews.All)
        {
            ct.ThrowIfCancellationRequested();
            CpoSession? after =
                await book.UpdateAsync(item.Id, now => now is null ? null : Check(now));
            if (after?.State == CpoState.Reporting && item.State != CpoState.Reporting)
            {
                await MarkDuplicatesAsync(item.Evse);
            }
        }

        // An old session that staff have just billed gets one interval to arrive.
        HashSet<Digest> slow = [.. book.ListOpen().Where(IsSlow).Select(each => each.Id)];
        foreach (Digest id in slow.Intersect(_slow))
        {
            ct.ThrowIfCancellationRequested();
            await book.ApplyAsync(id, now => IsSlow(now) ? new CpoEvent.Delayed() : null);
        }

        _slow = slow;
        TimeSpan interval = CpoLimits.HoldCheckInterval / ledger.State().Clock.Factor;
        return Due.In(interval > CpoLimits.RetryMax ? interval : CpoLimits.RetryMax);
    }

    /// <summary>Staff must see that the node has billed another report of a held charge.</summary>
    private async Task MarkDuplicatesAsync(EvseId evse)
    {
        int factor = ledger.State().Clock.Factor;
        foreach (Digest id in book.ListOpenOrHeldAt(evse))
        {
            await book.ApplyAsync(id, now => now.State == CpoState.Held
                ? new CpoEvent.TimesKnown(book.NeighborsOf(now, factor))
                : null);
        }
    }

    private bool IsSlow(CpoSession session) =>
        session.State is CpoState.Reporting or CpoState.Revoking
        && wall.Now().Since(session.HeardAt) >= CpoLimits.ReportDelayMax;

    /// <summary>Returns the changed session, or null.</summary>
    private CpoSession? Check(CpoSession session)
    {
        // An outage of the network moves the deadline.
        book.Reviews.Put(session);
        CpoSession next = session.Causes.Any(each => SessionLifecycle.DependsOnFacts(each.Code))
            ? session.Apply(billing.ReadFacts(session))
            : session;
        next = billing.DoubtInvoice(next) ?? next;
        if (CertainPart.MayExist(next) && !ledger.Lacks(next.LedgerId)
            && CertainPart.IsDue(ledger.StateWith(next.Leg), next, ledger.Now()))
        {
            next = next.Apply(
                new CpoEvent.DeadlineNears(billing.ReadEnd(next), billing.ReadFacts(next)));
        }

        return ReferenceEquals(next, session) ? null : next;
    }
}
