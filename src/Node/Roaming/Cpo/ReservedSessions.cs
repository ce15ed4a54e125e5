using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Sends the live progress of reserved sessions to their eMSPs, and lists those with doubtful
/// energy for staff. The ledger bills these sessions, so progress is not stored.
/// </summary>
internal sealed class ReservedSessions(
    HandlerLedger ledger, ICpoStations stations, TimeProvider wall, SessionBook book,
    EmspCalls emsp)
{
    private readonly ConcurrentDictionary<EvseId, long> _sentAt = [];
    private readonly ConcurrentDictionary<EvseId, MeterBody> _samples = [];

    /// <summary>Keeps an EVSE's newest sample. Returns whether to send progress now.</summary>
    public bool Note(EvseId evse, MeterBody sample)
    {
        if (sample.Session is not { } session)
        {
            return false;
        }

        // A sample can arrive before the block that starts its session.
        _samples[evse] = sample;
        if (ledger.State().Sessions.GetValueOrDefault(session)?.Evse != evse)
        {
            return false;
        }

        if (_sentAt.TryGetValue(evse, out long sent)
            && wall.GetElapsedTime(sent) < CpoLimits.ProgressPause)
        {
            return false;
        }

        _sentAt[evse] = wall.GetTimestamp();
        return true;
    }

    /// <summary>Sends the progress of a session that is active on the ledger.</summary>
    public async Task SendAsync(SessionId id, CancellationToken ct)
    {
        LedgerState state = ledger.State();

        // The session's worker sends the progress of a backend's session.
        if (!state.Sessions.TryGetValue(id, out Session? known) || known.Backend is not null
            || known.State != SessionState.Active)
        {
            return;
        }

        EvseId evse = known.Evse;
        MeterBody? sample =
            _samples.GetValueOrDefault(evse) is { } newest && newest.Session == id ? newest : null;
        long mostWh = known.Start.MeterWh + LedgerLimits.EnergyWhMax;
        Session live = known with
        {
            LastAt = new(Math.Max(ledger.Now().UnixMs, known.LastAt.UnixMs + 1)),
            LastMeterWh = Math.Clamp(sample?.MeterWh ?? 0, known.LastMeterWh, mostWh),
        };
        ProgressCall call = new(
            null, live.Id.Leg, evse, live.Start.At, live.LastAt, live.EnergyWh,
            CdrCheck.CostOf(state, live), false, sample?.PowerW, sample?.SocPermille);
        if (await emsp.CallAsync(live.Home, RoamingCalls.Progress, call, ct) is { Stop: { } why }
            && ledger.State().Sessions.GetValueOrDefault(live.Id)?.State
                == SessionState.Active)
        {
            await stations.StopLegAsync(live.Id.Leg, new(evse, why), ct);
        }
    }

    /// <summary>Sends the end of a session once. The eMSP also sees its CDR on the ledger.
    /// </summary>
    public async Task SendEndAsync(Cdr cdr, CancellationToken ct)
    {
        ProgressCall call = new(
            null, cdr.Session.Leg, cdr.Evse, cdr.Period.From, cdr.Period.Until, cdr.EnergyWh,
            cdr.DriverTotal, true, null, null);
        await emsp.CallAsync(cdr.Home, RoamingCalls.Progress, call, ct);
    }

    /// <summary>Lists a reserved session whose end carries a doubt, or notes that its parking
    /// was not measured. It is listed only once.</summary>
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
            Doubt: end.Doubt, MayHaveParked: end.MayHaveParked);
        LedgerState state = ledger.StateWith(end.Session.Leg);
        Trip? trip = state.Trips.GetValueOrDefault(end.Session.Leg.Trip);
        TariffContent? tariff = trip?.Legs.ElementAtOrDefault(end.Session.Leg.Number - 1) is { } leg
            ? TariffContent.Find(state, leg.Request.Tariff)
            : null;
        CpoSession ended = SessionLifecycle.Open(id, report, wall.Now())
            .Apply(new CpoEvent.EndedReserved(end.Doubt?.Why, tariff)) with
        {
            Reservation = end.Session,
            Home = trip?.Home,
        };

        // An end that was stored for its note can still turn out to be too late for the ledger.
        return book.UpdateAsync(id, known => known switch
        {
            null => ended is { NeedsReview: false, Note: null } ? null : ended,
            { State: CpoState.Reserved, Report.Doubt: null } when ended.NeedsReview => ended,
            _ => null,
        });
    }
}
