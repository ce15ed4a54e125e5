using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Finds the no-show fees that a session disproves, if it is reported after the leg's watch has
/// ended. A check that meets a gap in the history is stored and repeated, so the session's bill
/// does not wait for it. Thread-safe.
/// </summary>
internal sealed class LateHolders(HandlerLedger ledger, CpoStore store, FeeCredits credits)
{
    /// <summary>Checks a station's ad hoc session.</summary>
    public async Task CreditAsync(CpoSession session)
    {
        if (session.Grant is { IsLate: true } or { Alias: { } } or { InPlaceOf: { } })
        {
            await CheckAsync(
                new(session.Grant.Home, session.Report.Evse, session.Start, Session: session.Id),
                session);
        }
    }

    /// <summary>Checks a backend's CDR.</summary>
    /// <returns>The fees that are not due, but that the network's edition cannot credit.</returns>
    public Task<BrokenLeg[]> CreditAsync(FeeCheck check) => CheckAsync(check, null);

    public Worker CreateWorker() => new("fee checks", RepeatAsync)
    {
        Retry = new(CpoLimits.RetryMax, CpoLimits.FeeCheckInterval),
    };

    /// <summary>Repeats the stored checks.</summary>
    public async Task<Due> RepeatAsync(CancellationToken ct)
    {
        foreach (FeeCheck check in store.ListFeeChecks())
        {
            await Task.Yield();
            ct.ThrowIfCancellationRequested();

            // After a restore, the ledger can be behind the stored checks.
            if (ledger.State().Time >= check.StoredAt)
            {
                await CheckAsync(check, check.Session is { } id ? store.Find(id) : null);
            }
        }

        return Due.In(CpoLimits.FeeCheckInterval);
    }

    private async Task<BrokenLeg[]> CheckAsync(FeeCheck check, CpoSession? session)
    {
        // The company's own drivers pay no fee.
        if (check.Home == ledger.Self)
        {
            return [];
        }

        LedgerState state = ledger.State();
        LegId[] legs = [];
        bool mustRepeat = credits.Gaps.Search(
            Describe(check), state, check.Start, check.StoredAt ?? ledger.Now(),
            () => (state, legs) = session is null ? Search(state, check) : Search(state, session));
        if (!state.Edition.CorrectsCharges)
        {
            return Array.ConvertAll(legs, leg => state.Of(Tables.BrokenLegs)[leg]);
        }

        foreach (LegId leg in legs)
        {
            await credits.AddAsync(state, leg);
        }

        await ((mustRepeat, check.StoredAt) switch
        {
            (true, null) => store.SaveAsync(check with { StoredAt = state.Time }),
            (false, not null) => store.RemoveAsync(check),
            _ => Task.CompletedTask,
        });
        return [];
    }

    private static string Describe(FeeCheck check) =>
        $"the session of {check.Home} at {check.Evse} that began at {check.Start}";

    private (LedgerState View, LegId[] Legs) Search(LedgerState state, FeeCheck check)
    {
        // A session can begin a lead time before its window.
        TimeWindow near = new(check.Start, new(check.Start.UnixMs + state.Rules.LeadMs + 1));
        state = IncludeFees(ledger.Archive.Include(state, check.Leg?.Trip), [check.Evse], near);
        state = IncludeReplaced(state, NoShowPolicy.ListDisproved(state, check));
        return (state, [.. NoShowPolicy.ListDisproved(state, check)]);
    }

    private (LedgerState View, LegId[] Legs) Search(LedgerState state, CpoSession session)
    {
        HashSet<EvseId> location = [.. HolderIndex.ListNeighbors(ledger, session.Report.Evse)];
        TimeWindow near = new(session.Start, new(session.Period.Until.UnixMs + state.Rules.LeadMs));
        state = ledger.Archive.Include(state, session.Grant?.InPlaceOf?.Trip);
        state = IncludeFees(state, location, near);
        state = IncludeReplaced(state, NoShowPolicy.ListDisproved(state, session, location));
        return (state, [.. NoShowPolicy.ListDisproved(state, session, location)]);
    }

    /// <summary>Adds the archived trips that some legs have replaced.</summary>
    private LedgerState IncludeReplaced(LedgerState state, IEnumerable<LegId> legs)
    {
        foreach (LegId leg in legs)
        {
            TripId? old = state.Trips[leg.Trip].Replaces;
            while (old is { } id)
            {
                state = ledger.Archive.Include(state, id);
                old = state.Trips.GetValueOrDefault(id)?.Replaces;
            }
        }

        return state;
    }

    /// <summary>Adds the fees of a time that are archived, or have left the ledger.</summary>
    private LedgerState IncludeFees(LedgerState state, IEnumerable<EvseId> evses, TimeWindow time)
    {
        if (!FeeGaps.MayBeArchived(state, time.From))
        {
            return state;
        }

        foreach (EvseId evse in evses)
        {
            state = ledger.Archive.FindAt(state, evse, time).View;
        }

        return ledger.Archive.IncludePastFees(state, ledger.Self, time);
    }
}
