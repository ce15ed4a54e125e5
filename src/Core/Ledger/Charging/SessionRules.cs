using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// StartSession, ReportMeter and EndSession: the messages that a station signed, submitted by its
/// CPO. A leg has one session besides its failed attempts. A session starts with the leg's secret,
/// and ends by EndSession or when the grace period after its window is over.
/// </summary>
internal static class SessionRules
{
    public static Outcome Apply(Working state, TransactionContext context, StartSession body)
    {
        SessionStart start = body.Start;
        if (TripRules.FindLeg(state, start.Session.Leg) is not { } leg)
        {
            return Outcome.Refused(ReasonCode.SessionWithoutLeg);
        }

        Outcome? refusal = RefuseLeg(state, context, leg, start)
            ?? RefuseStart(state, leg, start)
            ?? PlugRules.RefuseOverlap(state, start)
            ?? RefuseSignature(
                state,
                context,
                start.Evse,
                start.SignedMessage(state.Network),
                body.StationSignature);
        if (refusal is not null)
        {
            return refusal;
        }

        Trip trip = state.Trips.Get(start.Session.Leg.Trip);
        state.Sessions.Put(start.Session, new Session(
            start.Session,
            trip.Home,
            start.Evse,
            start,
            LastSequence: 0,
            LastAt: start.At,
            LastMeterWh: start.MeterWh,
            SessionState.Active));
        if (state.OcpiTariffs.Contains(leg.Request.Tariff))
        {
            LocationId location = state.Evses.Get(start.Evse).Published.Location;
            state.Of(Tables.Readings).Put(start.Session, new SessionReadings(
                state.Locations.Get(location).TimeZone,
                [new TimedReading(start.At, start.MeterWh)]));
        }

        state.Of(Tables.NewestSessions).Put(start.Evse, start.Session);
        Timestamp graceEnd = GraceEnd(state, start.Session.Leg, leg);
        TripRules.StartCharging(state, start.Session.Leg);
        Deadlines.Set(state, DeadlineKind.SessionSilence, start.Session.ToString(), graceEnd);
        state.Emit(new SessionStarted(start.Session, start.Evse));
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, ReportMeter body)
    {
        MeterReading reading = body.Reading;
        if (!state.Sessions.TryGet(reading.Session, out Session? session))
        {
            return NoSession();
        }

        Outcome? refusal = RefuseReport(state, context, session, reading.Sequence)
            ?? RefuseActivity(body.Activity, reading.Sequence)
            ?? (reading.At <= session.LastAt ? NotAfter(reading.At, session.LastAt) : null)
            ?? RefuseMeter(state, session, reading.At, reading.MeterWh)
            ?? RefuseSignature(
                state,
                context,
                session.Evse,
                reading.SignedMessage(state.Network),
                body.StationSignature);
        if (refusal is not null)
        {
            return refusal;
        }

        state.Sessions.Put(session.Id, session with
        {
            LastSequence = reading.Sequence,
            LastAt = reading.At,
            LastMeterWh = reading.MeterWh,
            UnbilledMs = UnbilledUntil(session, reading.At, body.Activity),
        });
        Keep(state, session.Id, new TimedReading(reading.At, reading.MeterWh, body.Activity));
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, EndSession body)
    {
        SessionEnd end = body.End;
        if (!state.Sessions.TryGet(end.Session, out Session? session))
        {
            return NoSession();
        }

        // A session may end at its last reading, but not at its start: no time has no price.
        bool isOrdered = end.At >= session.LastAt && end.At > session.Start.At;
        Outcome? refusal = RefuseReport(state, context, session, end.Sequence)
            ?? RefuseActivity(body.Activity, end.Sequence)
            ?? (isOrdered ? null : NotAfter(end.At, session.LastAt))
            ?? RefuseMeter(state, session, end.At, end.MeterWh)
            ?? RefuseSignature(
                state,
                context,
                session.Evse,
                end.SignedMessage(state.Network),
                body.StationSignature);
        if (refusal is not null)
        {
            return refusal;
        }

        Session ended = session with
        {
            LastSequence = end.Sequence,
            LastAt = end.At,
            LastMeterWh = end.MeterWh,
            UnbilledMs = UnbilledUntil(session, end.At, body.Activity),
            SignedData = body.SignedData,
        };
        if (body.FailedAttempt != true || !FailedAttempts.TryUndo(state, ended, end.Reason))
        {
            Keep(state, session.Id, new TimedReading(end.At, end.MeterWh, body.Activity));
            Complete(state, ended);
        }

        return Outcome.Applied;
    }

    /// <summary>
    /// The grace of the window is over and nobody ended the session: it ends with the station's
    /// last signed reading. A session without any reading after its start costs nothing.
    /// </summary>
    public static void EndBySilence(Working state, SessionId id) =>
        Complete(state, state.Sessions.Get(id));

    private static long? UnbilledUntil(Session session, Timestamp at, Activity? activity) =>
        activity == Activity.Unbilled && at > session.LastAt
            ? (session.UnbilledMs ?? 0) + at.UnixMs - session.LastAt.UnixMs
            : session.UnbilledMs;

    private static Outcome? RefuseActivity(Activity? activity, int sequence) =>
        activity == Activity.Reserved
            ? Outcome.Refused(ReasonCode.PeriodActivityWrong, sequence)
            : null;

    private static void Keep(Working state, SessionId session, TimedReading reading)
    {
        WorkingTable<SessionId, SessionReadings> table = state.Of(Tables.Readings);
        if (table.TryGet(session, out SessionReadings? readings))
        {
            table.Put(session, state.Edition.PricesQuarterHours
                ? readings.WithRoomFor(reading)
                : readings.With(reading.At, reading.MeterWh, reading.Activity));
        }
    }

    public static void Complete(Working state, Session session)
    {
        Session completed = session with { State = SessionState.Completed };
        state.Sessions.Put(session.Id, completed);
        Deadlines.Clear(state, DeadlineKind.SessionSilence, session.Id.ToString());
        if (completed.LastAt > completed.Start.At)
        {
            CountPricing(state, completed);
            CdrRules.Issue(state, completed);
        }

        PlugRules.Forget(state, session.Evse);
        TripRules.EndLeg(state, session.Id.Leg, LegState.Fulfilled);
    }

    public static void CountPricing(Working state, Session session)
    {
        LegRequest request = TripRules.FindLeg(state, session.Id.Leg)!.Request;
        if (!state.OcpiTariffs.TryGet(request.Tariff, out OcpiTariff? tariff))
        {
            return;
        }

        int readings = session.Backend?.Periods.Length
            ?? state.Of(Tables.Readings).Get(session.Id).Readings.Length;

        // A backend's session can start, and even end, in the lead time.
        Timestamp from =
            session.Start.At < request.Window.From ? session.Start.At : request.Window.From;
        Count(new TimeWindow(from, session.LastAt));
        if (session.LastAt > request.Window.Until)
        {
            Count(request.Window with { From = from });
        }

        // The invariants price it a second time.
        void Count(TimeWindow priced) => state.Work.Add(2 * (10
            + OcpiPricing.StepsOf(tariff, priced)
            + (readings * (1 + (tariff.Elements.Length / 8)))));
    }

    private static Outcome? RefuseLeg(
        Working state, TransactionContext context, Leg leg, SessionStart start)
    {
        if (leg.Owner != context.Sender)
        {
            return Outcome.Refused(ReasonCode.SessionAtOther, leg.Owner);
        }

        if (leg.Request.Evse != start.Evse)
        {
            return Outcome.Refused(ReasonCode.SessionElsewhere, leg.Request.Evse);
        }

        // A leg has one session: the second finds it charging or ended.
        if (leg.State != LegState.Confirmed)
        {
            return Outcome.Refused(ReasonCode.SessionOfLegNotConfirmed, leg.State.ToString());
        }

        // The deadline counts, not the sweep.
        return TripRules.HasLapsed(state, start.Session.Leg)
            ? Outcome.Refused(ReasonCode.SessionAfterGrace)
            : null;
    }

    private static Outcome? RefuseStart(Working state, Leg leg, SessionStart start)
    {
        if (start.Session.Attempt != leg.Attempt + 1)
        {
            return Outcome.Refused(ReasonCode.AttemptWrong, start.Session.Attempt, leg.Attempt + 1);
        }

        if (LegRequest.HashSecret(start.Secret) != leg.Request.SecretHash)
        {
            return Outcome.Refused(ReasonCode.SecretWrong);
        }

        if (!leg.Request.Window.Contains(start.At))
        {
            return Outcome.Refused(ReasonCode.StartOutsideWindow, start.At, leg.Request.Window);
        }

        return RefuseFuture(state, start.At);
    }

    private static Outcome? RefuseReport(
        Working state, TransactionContext context, Session session, int sequence)
    {
        if (session.Evse.Company != context.Sender)
        {
            return Outcome.Refused(ReasonCode.SessionOfOther, session.Evse.Company);
        }

        if (session.Backend is not null)
        {
            return Outcome.Refused(ReasonCode.NotByStation, session.Evse);
        }

        if (session.State != SessionState.Active || HasLapsed(state, session.Id))
        {
            return Outcome.Refused(ReasonCode.SessionEnded);
        }

        return sequence == session.LastSequence + 1
            ? null
            : Outcome.Refused(ReasonCode.SequenceGap, sequence, session.LastSequence);
    }

    private static Outcome? RefuseMeter(Working state, Session session, Timestamp at, long meterWh)
    {
        if (meterWh < session.LastMeterWh)
        {
            return Outcome.Refused(ReasonCode.MeterFell, meterWh, session.LastMeterWh);
        }

        long energyWh = meterWh - session.Start.MeterWh;
        return energyWh > LedgerLimits.EnergyWhMax
            ? Outcome.Refused(ReasonCode.TooMuchEnergy, energyWh, LedgerLimits.EnergyWhMax)
            : RefuseFuture(state, at);
    }

    public static Outcome? RefuseFuture(Working state, Timestamp at)
    {
        long aheadMaxMs = LedgerLimits.DeviceAheadMsMax * state.Clock.Factor;
        return at.UnixMs > state.Time.UnixMs + aheadMaxMs
            ? Outcome.Refused(ReasonCode.TimeAhead, at, state.Time)
            : null;
    }

    public static Outcome? RefuseSignature(
        Working state, TransactionContext context, EvseId evse, byte[] message, byte[] signature)
    {
        // Earlier editions verify with a key of zeros as with any other.
        PublicKey? key = state.Evses.Get(evse).Published.StationKey;
        return (key is not null || !state.Edition.HasBackendEvses)
            && context.Verify(key ?? PutEvse.NoKey, message, signature)
                ? null
                : Outcome.Refused(ReasonCode.NotByStation, evse);
    }

    private static Outcome NoSession() =>
        Outcome.Refused(ReasonCode.SessionUnknown);

    private static Outcome NotAfter(Timestamp at, Timestamp last) =>
        Outcome.Refused(ReasonCode.NotLater, at, last);

    private static bool HasLapsed(Working state, SessionId id) =>
        Deadlines.Find(state, DeadlineKind.SessionSilence, id.ToString()) is { } at
            && at <= state.Time;

    /// <summary>
    /// Returns the deadline for the end of a session that starts now. It keeps the extra time that
    /// a recovery gave the leg, or the session would lapse before its end is reported.
    /// </summary>
    public static Timestamp GraceEnd(Working state, LegId id, Leg leg)
    {
        Timestamp end = new(leg.Request.Window.Until.UnixMs + state.Rules.SessionGraceMs);
        return Deadlines.Find(state, DeadlineKind.LegUnused, id.ToString()) is { } lapse
            && lapse > end && OutageDeadlines.IsPostponed(state, lapse)
                ? lapse
                : end;
    }
}
