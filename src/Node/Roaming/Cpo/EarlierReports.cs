using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Finds a session among the CDRs that the node reported before it started. A node that was
/// restored from a backup gets such sessions again, and would request new vouchers for them.
/// </summary>
internal sealed class EarlierReports(HandlerLedger ledger)
{
    private readonly Lock _gate = new();
    private readonly Timestamp _startedAt = ledger.Now();
    private Overlaps? _cdrs;
    private Timestamp _readAt;

    /// <summary>Whether it is too early to give up on batches of the archive.</summary>
    public bool MayWait => ledger.Now().Since(_startedAt) < CpoLimits.ArchiveWait;

    /// <summary>
    /// Returns how long the node has run, or null for a session that began after the node started.
    /// </summary>
    public TimeSpan? UptimeSince(CpoSession session) => session.Start <= _startedAt
        ? ledger.Now().Since(_startedAt).Duration() / ledger.State().Clock.Factor
        : null;

    /// <summary>Returns whether its CDR could be in a batch that this node lacks.</summary>
    public bool MayMiss(CpoSession session) =>
        session.Start <= _startedAt && ledger.Archive.HasGaps(ledger.State());

    /// <summary>Finds a CDR that stands and overlaps the session.</summary>
    public SessionId? Find(LedgerState state, CpoSession session)
    {
        if (session.Start > _startedAt)
        {
            return null;
        }

        lock (_gate)
        {
            // Once a block after the start has been read, no earlier report can appear.
            if (_cdrs is null || (_readAt < _startedAt && _readAt != state.Time))
            {
                _cdrs = new Overlaps(state.Cdrs.Values.Where(each => each.Owner == ledger.Self));
                _readAt = state.Time;
            }

            LegId? own = session.Leg ?? session.Voucher?.Leg;
            return _cdrs.Find(state, session.Report.Evse, session.Period, own)
                .Concat(ArchivedOverlaps.Find(ledger, session.Report.Evse, session.Period, own))
                .FirstOrDefault()?.Session;
        }
    }
}
