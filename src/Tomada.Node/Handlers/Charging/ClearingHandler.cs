using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Charging;

/// <summary>
/// Handles the CDRs that the company owes as eMSP. It disputes a CDR whose energy the EVSE could
/// not have delivered. It acknowledges every other one, computes its price again, and accepts it if
/// the price is the same. A CDR with another price is left for a person.
/// </summary>
internal sealed partial class ClearingHandler(
    HandlerLedger ledger, Submitter submitter, ILogger logger)
{
    private readonly SortedSet<SessionId> _open = [];

    /// <summary>
    /// The power of each EVSE when its session started, so that the CPO cannot raise it afterwards.
    /// After a restart, the power that is published by then counts.
    /// </summary>
    private readonly SortedDictionary<SessionId, int> _powerW = [];

    public void Start(LedgerState state)
    {
        _open.UnionWith(state.Cdrs.Values.Where(IsOpen).Select(cdr => cdr.Session));
        _open.UnionWith(_powerW.Keys.Where(session => !IsActive(state, session)));
        foreach (Session session in state.Sessions.Values.Where(each => IsActive(state, each.Id)))
        {
            RememberPower(state, session.Id);
        }
    }

    /// <summary>Notes an effect of the block that led to a state.</summary>
    public void On(Effect effect, LedgerState state)
    {
        switch (effect)
        {
            case SessionStarted started:
                RememberPower(state, started.Session);
                break;
            case CdrIssued issued when IsOpen(issued.Cdr):
                _open.Add(issued.Cdr.Session);
                break;
            case LegEnded ended when !_open.Contains(new SessionId(ended.Leg, 1)):
                _powerW.Remove(new SessionId(ended.Leg, 1));
                break;
            default:
                // It concerns no CDR of this company.
                break;
        }
    }

    public void Work(CancellationToken ct)
    {
        LedgerState state = ledger.State();
        foreach (SessionId session in _open.ToArray())
        {
            Body? next = state.Cdrs.TryGetValue(session, out Cdr? cdr) && IsOpen(cdr)
                ? NextStep(state, cdr)
                : null;
            if (next is null)
            {
                _open.Remove(session);
                _powerW.Remove(session);
                continue;
            }

            string key = $"{next.Kind} {session}";
            if (next is DisputeCdr dispute && !submitter.IsRunning(key) && !submitter.Rests(key))
            {
                LogDisputed(logger, session, cdr!.Evse, cdr.EnergyWh, cdr.Period, dispute.Admitted);
            }

            submitter.Submit(key, next, ct);
        }
    }

    /// <summary>Returns what to submit for a CDR, or null if nothing is left to do.</summary>
    private Body? NextStep(LedgerState state, Cdr cdr)
    {
        int powerW = _powerW.TryGetValue(cdr.Session, out int atStart)
            ? atStart
            : EnergyCheck.PowerOf(state, cdr.Evse);

        // Edition 1 has no disputes, and a CDR without an acknowledgement would never be paid.
        if (EnergyCheck.DisputeOf(state, cdr, powerW) is { } dispute
            && state.Edition.Reads(dispute))
        {
            bool isPossible =
                DisputeOffer.Stands(state, ledger.Self, cdr.Session, cdr.Total.Currency);
            return isPossible ? dispute : null;
        }

        return cdr.State switch
        {
            CdrState.Issued => new AcknowledgeCdr(cdr.Session),
            CdrState.Acknowledged when CdrCheck.Recomputes(state, cdr) =>
                new AcceptCdr(cdr.Session),
            _ => null,
        };
    }

    private void RememberPower(LedgerState state, SessionId id)
    {
        if (state.Sessions.TryGetValue(id, out Session? session) && session.Home == ledger.Self)
        {
            _powerW.TryAdd(id, EnergyCheck.PowerOf(state.Evses[session.Evse].Published));
        }
    }

    private static bool IsActive(LedgerState state, SessionId id) =>
        state.Sessions.GetValueOrDefault(id)?.State == SessionState.Active;

    // A CDR that its deadline accepted while the node was down has not been checked yet.
    private bool IsOpen(Cdr cdr) => cdr.Home == ledger.Self
        && (cdr.AcknowledgedAt is null || cdr.State == CdrState.Acknowledged);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Disputing the CDR of session {Session}: EVSE {Evse} cannot deliver {EnergyWh} "
            + "Wh during {Period}. The dispute admits {Admitted}")]
    private static partial void LogDisputed(
        ILogger logger, SessionId session, EvseId evse, long energyWh, TimeWindow period,
        Money admitted);
}
