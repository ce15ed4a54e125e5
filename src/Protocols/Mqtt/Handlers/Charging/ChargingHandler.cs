using System.Collections.Immutable;
using System.Globalization;
using Tomada.Charging;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Stations;
using Tomada.Node.Keys;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Charging;

/// <summary>
/// Brings what stations signed to the ledger, in the order of txSeq, one after another per session;
/// a gap is asked for again. What the ledger has is read from its state, never remembered.
/// </summary>
internal sealed class ChargingHandler(
    HandlerLedger ledger, LedgerSubmitter submitter, StationHandler stations, TimeProvider wall,
    SignedValueService? signed = null)
{
    // After a move, the old EVSE and the new one can each have a session with the same id.
    private readonly SortedDictionary<(SessionId Id, EvseId Evse), Waiting> _sessions = [];
    private readonly MissingSessions _lost = new(ledger, stations, wall);

    /// <summary>Sessions that the ledger still has to hear of.</summary>
    public int Count => _sessions.Count;

    /// <summary>Receives a session whose end was still waiting when it became late.</summary>
    public Action<SessionId, CancellationToken>? OnLate { get; set; }

    /// <summary>Returns whether a session at the leg's EVSE has yet to reach the ledger.</summary>
    public bool HasWaiting(LegId id, Leg leg) => leg.Attempt < SessionId.AttemptMax
        && _sessions.ContainsKey((new SessionId(id, leg.Attempt + 1), leg.Request.Evse));

    /// <summary>Lists the waiting starts of a leg's next attempt, at any EVSE.</summary>
    public IEnumerable<SessionStart> ListStarts(LegId id, Leg leg) =>
        from each in _sessions
        where each.Key.Id.Leg == id && each.Key.Id.Attempt == leg.Attempt + 1
        let first = each.Value.Next(0)
        where first?.Event == SessionEvent.Started
        select ((StartSession)BodyOf(first)).Start;

    /// <summary>
    /// Takes up sessions whose messages are on disk and not all on the ledger, however long ago
    /// they came; first those of trips that the ledger has.
    /// </summary>
    public void Recover(DeviceStore store)
    {
        LedgerState state = ledger.State();
        Start(store.ReadSessions()
            .Where(each => !IsOver(state, each.Id) && !HasLeft(state, each.Id, each.Last))
            .Select(each => each.Id)
            .OrderBy(each => state.Trips.ContainsKey(each.Leg.Trip) ? 0 : 1)
            .Take(HandlerLimits.SessionsMax)
            .SelectMany(each => store.ReadLog(new UpTopic.Session(each).Path)));
    }

    public void Start(IEnumerable<LoggedMessage> logged)
    {
        foreach (LoggedMessage each in logged)
        {
            if (Envelope.TryDecode(each.Payload, out Envelope? envelope, out _)
                && envelope.TryRead(out SessionBody? body, out _))
            {
                Keep(body);
            }
        }
    }

    public void On(Received message)
    {
        if (message.Topic is UpTopic.Session
            && message.TryRead(out SessionBody? body))
        {
            Keep(body);
        }
    }

    /// <summary>Asks for what should have come; called once in a while.</summary>
    public void Tick() => _lost.Work(id => _sessions.Keys.Any(each => each.Id == id));

    /// <summary>Submits what is next of each session.</summary>
    public void Work(CancellationToken ct)
    {
        LedgerState state = ledger.State();
        DropFinished(state, ct);
        SortedDictionary<EvseId, SessionBody> earliest = EarliestStarts(state);
        foreach (((SessionId id, _), Waiting waiting) in _sessions)
        {
            Session? known = state.Sessions.GetValueOrDefault(id);
            int next = known is null ? 0 : known.LastSequence + 1;
            waiting.DropBelow(next);
            if (IsElsewhere(state, id, waiting.Evse))
            {
                // The ledger would reject it until the leg has moved back.
                continue;
            }

            if (known is null && (IsCharging(state, waiting.Evse) || IsAhead(state, id)))
            {
                // The end of the session before is on its way. Both could come into one block in
                // the wrong order, and a start that the rules refuse rests before it is tried
                // again.
                continue;
            }

            if (waiting.Next(next) is { } body)
            {
                if (body.At.Since(ledger.Now()) > HandlerLimits.StationAhead * state.Clock.Factor)
                {
                    // The rules would refuse the future, for all to see; it comes by itself.
                    continue;
                }

                if (known is null && earliest.TryGetValue(body.Evse, out SessionBody? first)
                    && first.Session != id)
                {
                    continue;
                }

                // The same message may have been applied since the state was read.
                string key = KeyOf(id, next);
                if (!submitter.IsRunning(key)
                    && ledger.State().Sessions.GetValueOrDefault(id) == known)
                {
                    submitter.TryStart(key, TransactionOf(body, known), ct);
                }
            }
            else if (!waiting.IsEmpty && waiting.MayAsk(next, wall)
                && !stations.Resend(waiting.Evse, id, next))
            {
                waiting.AskSoon();
            }
        }
    }

    /// <summary>Whether a message ends a session that the ledger closed without it.</summary>
    public bool IsLate(SessionBody end) =>
        end is { Event: SessionEvent.Ended, FailedAttempt: not true }
        && ledger.StateWith(end.Session.Leg) is var state
        && IsOver(state, end.Session, end.Evse)
        && FindBilled(state, end) != end.MeterWh;

    /// <summary>
    /// Returns an end as the ledger billed it, with a doubt for staff, if the end has energy that
    /// the ledger no longer accepts. Returns any other message unchanged.
    /// </summary>
    /// <param name="start">The session's start, if it has arrived.</param>
    /// <param name="end">A message of the session.</param>
    public SessionBody MarkIfLate(SessionBody? start, SessionBody end)
    {
        LedgerState state = ledger.StateWith(end.Session.Leg);
        long? billed = FindBilled(state, end) ?? start?.MeterWh;
        if (!IsLate(end) || billed is not { } meterWh || meterWh >= end.MeterWh)
        {
            return end;
        }

        string why = IsElsewhere(state, end.Session, end.Evse)
            ? $"{end.MeterWh - meterWh} Wh were charged here, but the reservation had moved"
            : $"{end.MeterWh - meterWh} Wh were reported after the reservation had closed";
        return end with { MeterWh = meterWh, Doubt = new(why, end.MeterWh - start?.MeterWh) };
    }

    /// <summary>Returns the ledger's last reading of the message's session at its EVSE.</summary>
    private static long? FindBilled(LedgerState state, SessionBody body) =>
        state.Sessions.GetValueOrDefault(body.Session) is { } known && known.Evse == body.Evse
            ? known.LastMeterWh
            : null;

    private void DropFinished(LedgerState state, CancellationToken ct)
    {
        foreach (((SessionId id, EvseId evse), Waiting waiting) in _sessions.ToArray())
        {
            if (IsOver(state, id, evse) || waiting.IsEmpty || HasLeft(state, id, waiting.Last?.At))
            {
                _sessions.Remove((id, evse));
                if (waiting.Last is { } last && IsLate(last))
                {
                    OnLate?.Invoke(id, ct);
                }
            }
        }
    }

    private Body TransactionOf(SessionBody body, Session? session)
    {
        // Parking is what the ledger assumes where the meter stands still.
        Activity? activity = body.Time switch
        {
            TimeUse.Charging => Activity.Charging,
            TimeUse.Unbilled => Activity.Unbilled,
            _ => null,
        };
        Body transaction = BodyOf(body, activity);
        if (transaction is not EndSession end || session is null || body.FailedAttempt == true)
        {
            return transaction;
        }

        long energyWh = body.MeterWh - session.Start.MeterWh;
        return end with
        {
            SignedData = signed?.Keep(
                session.Id, session.Home, session.Evse, energyWh, body.SignedValues ?? []),
        };
    }

    private static string KeyOf(SessionId session, int sequence) => string.Create(
        CultureInfo.InvariantCulture, $"session {session} {sequence}");

    /// <summary>
    /// Where several sessions of one EVSE have not begun on the ledger, the one to begin with:
    /// after a later one the rules refuse it for ever. One that was refused keeps no other waiting.
    /// </summary>
    private SortedDictionary<EvseId, SessionBody> EarliestStarts(LedgerState state)
    {
        SortedDictionary<EvseId, SessionBody> earliest = [];
        foreach (((SessionId id, EvseId evse), Waiting waiting) in _sessions)
        {
            if (waiting.Next(0) is { } start && !state.Sessions.ContainsKey(id)
                && !IsAhead(state, id) && !IsElsewhere(state, id, evse)
                && (!earliest.TryGetValue(start.Evse, out SessionBody? other)
                    || start.At < other.At)
                && !submitter.WasRejected(KeyOf(id, 0)))
            {
                earliest[start.Evse] = start;
            }
        }

        return earliest;
    }

    /// <summary>
    /// Whether the ledger takes nothing more of a session: it has ended there, or can never begin,
    /// because its leg has had its one session or has another end. Submitting it
    /// would bring a refusal each time.
    /// </summary>
    private static bool IsOver(LedgerState state, SessionId id) =>
        state.Sessions.TryGetValue(id, out Session? known)
            ? known.State == SessionState.Completed
            : state.FindLeg(id.Leg) is { } leg
                ? !MayStart(leg, id.Attempt)
                : Archive.Find(state, id.Leg.Trip).Count > 0;

    /// <summary>A session at another EVSE is also over once its leg can no longer move.</summary>
    private static bool IsOver(LedgerState state, SessionId id, EvseId evse) => IsOver(state, id)
        || (IsElsewhere(state, id, evse) && (state.Sessions.ContainsKey(id)
            || state.FindLeg(id.Leg)!.Request.Window.Until <= state.Time));

    private static bool IsElsewhere(LedgerState state, SessionId id, EvseId evse) =>
        state.FindLeg(id.Leg) is { } leg && leg.Request.Evse != evse;

    private static bool MayStart(Leg leg, int attempt) => attempt > leg.Attempt
        && leg.State is LegState.Held or LegState.Accepted or LegState.Confirmed
            or LegState.Charging;

    /// <summary>Whether an earlier attempt of the same leg has yet to reach the ledger.</summary>
    private static bool IsAhead(LedgerState state, SessionId id) =>
        id.Attempt > state.FindLeg(id.Leg)?.Attempt + 1;

    /// <summary>
    /// Whether the trip of what a station said at that ledger time has ended and left the state. A
    /// trip that is not there so long after may not be awaited any more.
    /// </summary>
    private static bool HasLeft(LedgerState state, SessionId id, Timestamp? said) =>
        !state.Trips.ContainsKey(id.Leg.Trip)
        && said?.Plus(HandlerLimits.TripAwaited) <= state.Time;

    // A charging leg keeps its booking until its session has ended.
    private static bool IsCharging(LedgerState state, EvseId evse) =>
        state.Calendar.TryGetValue(evse, out ImmutableArray<Booking> row)
        && row.Any(each =>
            state.Trips[each.Leg.Trip].Legs[each.Leg.Number - 1].State == LegState.Charging);

    internal static Body BodyOf(SessionBody body, Activity? activity = null) => body.Event switch
    {
        SessionEvent.Started => new StartSession(
            new SessionStart(body.Session, body.Evse, body.Secret!, body.At, body.MeterWh),
            body.Signature),
        SessionEvent.Updated => new ReportMeter(
            new MeterReading(body.Session, body.TxSeq, body.At, body.MeterWh), body.Signature,
            activity),
        SessionEvent.Ended => new EndSession(
            new SessionEnd(
                body.Session, body.TxSeq, body.At, body.MeterWh, (EndReason)body.Reason!.Value),
            body.Signature,
            FailedAttempt: body.FailedAttempt == true ? true : null,
            Activity: activity),
        _ => throw new System.Diagnostics.UnreachableException(body.Event.ToString()),
    };

    /// <summary>
    /// Whether the EVSE's own key signed it: the first message of a number is kept, so nobody else
    /// may bring one.
    /// </summary>
    public bool IsSigned(SessionBody body)
    {
        LedgerState state = ledger.State();
        return body.Evse.Company == ledger.Self
            && state.Evses.TryGetValue(body.Evse, out Evse? evse)
            && evse.Published.StationKey is { } key
            && Ed25519.Verify(key, MessageOf(BodyOf(body), state.Network), body.Signature);
    }

    private static byte[] MessageOf(Body body, Digest network) => body switch
    {
        StartSession start => start.Start.SignedMessage(network),
        ReportMeter meter => meter.Reading.SignedMessage(network),
        EndSession end => end.End.SignedMessage(network),
        _ => throw new System.Diagnostics.UnreachableException(body.Kind),
    };

    private void Keep(SessionBody body)
    {
        if (!IsSigned(body))
        {
            BrokerMetrics.Refused("session-signature");
            return;
        }

        LedgerState state = ledger.State();
        if (_sessions.Count >= HandlerLimits.SessionsMax || IsOver(state, body.Session, body.Evse)
            || HasLeft(state, body.Session, body.At))
        {
            return;
        }

        if (!_sessions.TryGetValue((body.Session, body.Evse), out Waiting? waiting))
        {
            _sessions[(body.Session, body.Evse)] = waiting = new Waiting(body.Evse);
        }

        waiting.Keep(body);
    }

    private sealed class Waiting(EvseId evse)
    {
        private readonly SortedDictionary<int, SessionBody> _messages = [];
        private (int Sequence, long At, int Times) _asked = (-1, 0, 0);

        public EvseId Evse => evse;

        public bool IsEmpty => _messages.Count == 0;

        /// <summary>The last waiting message, or null.</summary>
        public SessionBody? Last => _messages.Values.LastOrDefault();

        public void Keep(SessionBody body)
        {
            if (_messages.Count < HandlerLimits.SessionGapMax)
            {
                _messages.TryAdd(body.TxSeq, body);
            }
        }

        public SessionBody? Next(int sequence) => _messages.GetValueOrDefault(sequence);

        public void DropBelow(int sequence)
        {
            foreach (int old in _messages.Keys.TakeWhile(each => each < sequence).ToArray())
            {
                _messages.Remove(old);
            }
        }

        /// <summary>A request that was not sent does not lengthen the pause.</summary>
        public void AskSoon() => _asked.Times = 1;

        /// <summary>
        /// Requests the same gap less and less often, because each request makes the station repeat
        /// the rest of the session, which delays its other messages.
        /// </summary>
        public bool MayAsk(int sequence, TimeProvider wall)
        {
            int times = _asked.Sequence == sequence ? _asked.Times : 0;
            Backoff pauses = new(HandlerLimits.CommandRetry, HandlerLimits.SessionGapRetryMax);
            if (_asked.Times > 0 && wall.GetElapsedTime(_asked.At) < pauses.After(times))
            {
                return false;
            }

            _asked = (sequence, wall.GetTimestamp(), times + 1);
            return true;
        }
    }
}
