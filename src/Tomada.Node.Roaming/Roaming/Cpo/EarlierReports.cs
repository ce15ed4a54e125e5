using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Finds a backend's session among the CDRs that the node reported before it started. A node that
/// was restored from a backup pulls such sessions again, and would get new vouchers for them.
/// </summary>
internal sealed class EarlierReports(HandlerLedger ledger)
{
    private readonly Lock _gate = new();
    private readonly Timestamp _startedAt = ledger.Now();
    private Dictionary<(EvseId, Timestamp), SessionId> _byEnd = [];
    private Timestamp? _readAt;

    /// <summary>Finds a CDR that stands and has the session's EVSE and end.</summary>
    public SessionId? Find(LedgerState state, CpoSession session)
    {
        if (session.Backend is null || session.Last.At > _startedAt)
        {
            return null;
        }

        lock (_gate)
        {
            // Once a block after the start has been read, no earlier report can appear.
            if (_readAt is null || (_readAt < _startedAt && _readAt != state.Time))
            {
                (_byEnd, _readAt) = (Read(state), state.Time);
            }

            return _byEnd.TryGetValue((session.Report.Evse, session.Last.At), out SessionId id)
                && id.Leg != (session.Leg ?? session.Voucher?.Leg)
                && !LegReports.IsRevoked(state, id)
                    ? id
                    : null;
        }
    }

    private Dictionary<(EvseId, Timestamp), SessionId> Read(LedgerState state)
    {
        Dictionary<(EvseId, Timestamp), SessionId> found = [];
        foreach (Cdr cdr in state.Cdrs.Values.Where(each => each.Owner == ledger.Self
            && each.EnergyWh > 0 && !LegReports.IsRevoked(state, each.Session)))
        {
            found[(cdr.Evse, cdr.Period.Until)] = cdr.Session;
        }

        return found;
    }
}
