using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// The sessions without a CDR whose CPO or eMSP is a former member. They stay listed until their
/// CDR arrives, or staff settle them outside the ledger.
/// </summary>
internal sealed class UnreportedSessions(HandlerLedger ledger, EmspStore store)
{
    private volatile HealthFinding[] _found = [];

    public IEnumerable<HealthFinding> CheckHealth() => _found;

    public List<DriverSession> List()
    {
        LedgerState state = ledger.State();
        IEnumerable<CompanyId> cpos = state.Parties.ContainsKey(ledger.Self)
            ? state.Parties.Keys.Concat(state.Members.Keys)
            : state.Parties.Keys;
        return
        [
            .. from cpo in cpos
               from each in store.Read(
                   rows => rows.UnbilledAt(cpo, ledger.Now(), EmspLimits.UnbilledListedMax))
               where each is { IsSettledDirectly: null, IsWaived: false }
               select each,
        ];
    }

    /// <summary>Reads the disk, which a health check itself must not do.</summary>
    public void Refresh() => _found =
    [
        .. from each in List()
           let cost = each.Describe()!.Cost
           group cost by (each.Owner, cost.Currency) into same
           select new HealthFinding(
               HealthCodes.SessionRequested, $"{same.Key.Owner}/{same.Key.Currency}",
               $"Sessions of your drivers at {same.Key.Owner} have no CDR, and one of you is no "
               + "longer a member. If no CDR arrives, settle them directly. Open Sessions in the "
               + "staff app, or run 'tomada session requests'.")
           {
               Duty = new(
                   "settleDirectly", "sessions", same.Key.Owner,
                   same.Aggregate((sum, each) => sum + each)),
           },
    ];

    /// <summary>Returns false if the session's CDR has arrived meanwhile.</summary>
    public async Task<bool> MarkSettledAsync(LegId leg, CancellationToken ct)
    {
        bool isMarked = await store.WriteAsync(
            rows =>
            {
                if (rows.Find(leg) is not { Cdr: null } session)
                {
                    return false;
                }

                rows.Put(session with { IsSettledDirectly = true }, ledger.Now());
                return true;
            },
            ct).ConfigureAwait(false);
        Refresh();
        return isMarked;
    }
}
