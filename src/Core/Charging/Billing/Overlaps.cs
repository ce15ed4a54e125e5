using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>
/// Finds CDRs that overlap at one EVSE. An EVSE charges one car at a time, so one of them bills a
/// session twice or has wrong times. It is not thread-safe.
/// </summary>
public sealed class Overlaps
{
    private readonly Dictionary<EvseId, SortedSet<(long UntilMs, SessionId Id)>> _byEnd = [];

    public Overlaps(IEnumerable<Cdr> cdrs)
    {
        foreach (Cdr cdr in cdrs)
        {
            Add(cdr);
        }
    }

    /// <summary>Returns whether two sessions overlap by more than their clocks explain.</summary>
    public static bool Conflict(TimeWindow one, TimeWindow other, int clockFactor)
    {
        long sharedMs = Math.Min(one.Until.UnixMs, other.Until.UnixMs)
            - Math.Max(one.From.UnixMs, other.From.UnixMs);
        long shorterMs = Math.Min(
            one.Until.UnixMs - one.From.UnixMs, other.Until.UnixMs - other.From.UnixMs);
        if (shorterMs <= 1)
        {
            // If the eMSP's clock is ahead, a whole session is moved to the start of its voucher.
            return one == other;
        }

        return sharedMs > (long)ChargingLimits.ClockSlack.TotalMilliseconds * clockFactor
            || (sharedMs > 0 && 2 * sharedMs > shorterMs);
    }

    /// <summary>Adds a CDR, and forgets the oldest ones that have left the state.</summary>
    public void Add(LedgerState state, Cdr cdr)
    {
        SortedSet<(long, SessionId Id)> known = Add(cdr);
        while (known.Count > 0 && !state.Cdrs.ContainsKey(known.Min.Id))
        {
            known.Remove(known.Min);
        }
    }

    /// <summary>Lists the CDRs that conflict with a session, and that are still owed.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="evse">The session's EVSE.</param>
    /// <param name="period">Its start and end.</param>
    /// <param name="own">Its leg or its voucher's, whose CDRs do not count.</param>
    public IEnumerable<Cdr> Find(LedgerState state, EvseId evse, TimeWindow period, LegId? own) =>
        (_byEnd.GetValueOrDefault(evse)?.Reverse() ?? [])
            .TakeWhile(each => each.UntilMs > period.From.UnixMs)
            .Select(each => state.Cdrs.GetValueOrDefault(each.Id))
            .OfType<Cdr>()
            .Where(cdr => cdr.Session.Leg != own && Conflict(cdr.Period, period, state.Clock.Factor)
                && IsOwed(state, cdr));

    private static bool IsOwed(LedgerState state, Cdr cdr) =>
        cdr.Total.Amount > 0
        && !LegReports.IsRevoked(state, cdr.Session)
        && state.Of(Tables.Disputes).GetValueOrDefault(cdr.Session)
            is not { State: DisputeState.Credited, Admitted.Amount: 0 };

    private SortedSet<(long, SessionId)> Add(Cdr cdr)
    {
        SortedSet<(long, SessionId)> known = _byEnd.GetValueOrDefault(cdr.Evse) ?? [];
        known.Add((cdr.Period.Until.UnixMs, cdr.Session));
        return _byEnd[cdr.Evse] = known;
    }
}
