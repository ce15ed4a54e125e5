using System.Collections.Concurrent;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Sends the live progress of reserved sessions to their eMSPs, and lists those with doubtful
/// energy for staff. The ledger bills these sessions, so progress is not stored.
/// </summary>
internal sealed class ReservedSessions(CpoParts parts, SessionBook book, EmspCalls emsp)
{
    private readonly ConcurrentDictionary<EvseId, long> _sentAt = [];

    /// <summary>Returns whether a sample of this EVSE should be sent now, and notes it.</summary>
    public bool TryPace(EvseId evse)
    {
        if (_sentAt.TryGetValue(evse, out long sent)
            && parts.Wall.GetElapsedTime(sent) < CpoLimits.ProgressPause)
        {
            return false;
        }

        _sentAt[evse] = parts.Wall.GetTimestamp();
        return true;
    }

    /// <summary>Sends a meter sample of a session that is active on the ledger.</summary>
    public async Task SendAsync(EvseId evse, MeterBody sample, CancellationToken ct)
    {
        LedgerState state = parts.Ledger.State();
        if (!state.Sessions.TryGetValue(sample.Session!.Value, out Session? known)
            || known.State != SessionState.Active || known.Evse != evse
            || !CanCall(state, known.Home))
        {
            return;
        }

        long mostWh = known.Start.MeterWh + LedgerLimits.EnergyWhMax;
        Session live = known with
        {
            LastAt = new(Math.Max(parts.Ledger.Now().UnixMs, known.LastAt.UnixMs + 1)),
            LastMeterWh = Math.Clamp(sample.MeterWh, known.LastMeterWh, mostWh),
        };
        ProgressCall call = new(
            null, live.Id.Leg, evse, live.Start.At, live.LastAt, live.EnergyWh,
            CdrCheck.CostOf(state, live), false, sample.PowerW, sample.SocPermille);
        if (await emsp.CallAsync(live.Home, RoamingCalls.Progress, call, ct) is { Stop: { } why }
            && parts.Ledger.State().Sessions.GetValueOrDefault(live.Id)?.State
                == SessionState.Active)
        {
            await parts.Stations.StopLegAsync(live.Id.Leg, new(evse, why), ct);
        }
    }

    /// <summary>Sends the end of a session once. The eMSP also sees its CDR on the ledger.
    /// </summary>
    public async Task SendEndAsync(Cdr cdr, CancellationToken ct)
    {
        if (CanCall(parts.Ledger.State(), cdr.Home))
        {
            ProgressCall call = new(
                null, cdr.Session.Leg, cdr.Evse, cdr.Period.From, cdr.Period.Until, cdr.EnergyWh,
                cdr.DriverTotal, true, null, null);
            await emsp.CallAsync(cdr.Home, RoamingCalls.Progress, call, ct);
        }
    }

    /// <summary>Lists a reserved session whose end carries a doubt. It is listed only once.
    /// </summary>
    /// <param name="start">The station's start message, if it has arrived.</param>
    /// <param name="end">Its end message.</param>
    /// <param name="message">The id of that message.</param>
    public Task NoteDoubtAsync(SessionBody? start, SessionBody end, MessageId message)
    {
        Digest id = CpoSession.IdOf(end.Evse, end.Session.ToString());
        long certainWh = Math.Clamp(
            end.MeterWh - (start ?? end).MeterWh, 0, DeviceLimits.EnergyWhMax);
        ReportRequest report = new(
            message, end.Evse, (start ?? end).At, [new(end.At, certainWh)], Reason: end.Reason,
            Doubt: end.Doubt);
        return book.UpdateAsync(id, known => known is not null
            ? null
            : new CpoSession(id, report, CpoState.Reserved, parts.WallNow)
            {
                Reservation = end.Session,
                Home = parts.Ledger.State().Trips.GetValueOrDefault(end.Session.Leg.Trip)?.Home,
                Review = $"only the certain energy is billed: {end.Doubt!.Why}",
            });
    }

    private bool CanCall(LedgerState state, CompanyId home) =>
        home == parts.Ledger.Self || state.Edition.HasVouchers;
}
