using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Charging;
using Tomada.Node.Handlers.Stations;
using Tomada.Node.Keys;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Handlers.Conflicts;

/// <summary>
/// Carries out what the policies decide about MQTT and OCPP stations. As CPO it moves, breaks and
/// frees legs. As eMSP it notifies the car of a break, and lists what it could reserve instead.
/// </summary>
internal sealed class ConflictHandler(
    HandlerLedger ledger, DeviceBroker broker, DeviceStore store, Submitter submitter,
    StationHandler stations, ChargingHandler charging, TimeProvider wall,
    Func<DeviceAddress, RetailPlan?>? planOf = null, CpoService? cpo = null)
{
    private readonly LegWatches _legs = new(store.Database, ledger.Now());
    private readonly Timestamp _startedAt = ledger.Now();
    private readonly SortedDictionary<EvseId, Watch> _watches = [];
    private readonly SortedDictionary<LegId, BrokenLeg> _untold = [];
    private readonly SortedDictionary<LegId, (BrokenLeg Broken, DeviceAddress Car)> _told = [];
    private readonly SortedDictionary<string, long> _timeTold = new(StringComparer.Ordinal);

    /// <summary>
    /// Broken legs whose time is yet to come are told again: the process before this one may not
    /// have reached the car.
    /// </summary>
    public void Start(LedgerState state)
    {
        foreach (BrokenLeg broken in state.Of(Tables.BrokenLegs).Values)
        {
            Note(broken);
        }
    }

    public void On(Effect effect)
    {
        if (effect is LegBroken { Broken: var broken })
        {
            Note(broken);
        }
    }

    /// <summary>Repeats the notices to a car that may have been offline when they were sent.
    /// </summary>
    public void TellAgain(DeviceAddress car)
    {
        foreach ((BrokenLeg broken, _) in _told.Values.Where(each => each.Car == car))
        {
            Note(broken);
        }
    }

    public static bool IsWrong(TimeSpan ahead) => ahead.Duration() > HandlerLimits.StationAhead;

    /// <summary>A station whose clock is wrong is told the time.</summary>
    public void On(Received message)
    {
        TimeSpan ahead = TimeSpan.FromMilliseconds(
            message.Envelope.Ts.UnixMs - wall.GetUtcNow().ToUnixTimeMilliseconds());

        // What was queued is old by nature; only a heartbeat never is.
        if (message.From.Kind != DeviceKind.Station
            || (ahead < TimeSpan.Zero && message.Topic is not UpTopic.Heartbeat)
            || !IsWrong(ahead)
            || (_timeTold.TryGetValue(message.From.User, out long told)
                && wall.GetElapsedTime(told) < HandlerLimits.TimeToldPause))
        {
            return;
        }

        BrokerMetrics.Refused("clock");
        _timeTold[message.From.User] = wall.GetTimestamp();
        broker.TrySend(
            message.From, new DownTopic.Node(), broker.NewId(), broker.DescribeNode());
    }

    /// <summary>Whether somebody without a reservation may charge.</summary>
    public Reply Answer(DeviceAddress from, MessageId id, StartRequest request)
    {
        return stations.StationOf(request.Evse) == from
            ? Decide(id, request.Evse, request.Leg)
            : Reply.Refused(
                id, ReplyCode.NotFound,
                $"body.evse: {request.Evse} does not belong to this station; list it in "
                    + "request/boot");
    }

    /// <summary>The same of an EVSE of this company, whoever asks.</summary>
    public Reply Decide(MessageId id, EvseId evse, LegId? held = null)
    {
        AdmissionResult result = AdHocPolicy.Decide(
            ledger.State(), evse, stations.Shown(evse).StatusForStart, Capabilities.Station,
            ledger.Now(), held);
        return result.Why is { } why
            ? Reply.Refused(id, result.Code, why)
            : Reply.Done(id, new StartReply(result.LeaveBy, result.Next));
    }

    /// <summary>Looks at every leg that is near; called once in a while.</summary>
    public void Work(CancellationToken ct)
    {
        LedgerState state = ledger.State();
        Timestamp now = ledger.Now();
        long roundMs = (long)stations.Due.Round.TotalMilliseconds * state.Clock.Factor;
        foreach (EvseId evse in stations.Due.Now)
        {
            if (state.Evses.GetValueOrDefault(evse)?.Published.IsAtBackend == true
                && stations.StationOf(evse) is null)
            {
                continue;
            }

            EvseShown shown = stations.Shown(evse);
            Watch watch = Look(evse, shown);
            foreach (Booking booking in state.Calendar.GetValueOrDefault(evse, []))
            {
                long waitMs = booking.Window.From.UnixMs - state.Rules.LeadMs - now.UnixMs;
                if (waitMs <= 2 * roundMs)
                {
                    stations.Due.Keep(evse);
                }

                if (waitMs > 0)
                {
                    break;
                }

                Decide(state, booking.Leg, shown, wall.GetElapsedTime(watch.Since), ct);
            }
        }

        _legs.Save(state, id => cpo?.Fees.MayForget(id, _legs[id]) ?? true);
        foreach ((BrokenLeg broken, _) in _told.Values.Where(x => IsOver(state, x.Broken, now))
            .ToArray())
        {
            _told.Remove(broken.Leg);
        }

        foreach (BrokenLeg broken in _untold.Values.ToArray())
        {
            if (IsOver(state, broken, now) || Tell(state, broken, now))
            {
                _untold.Remove(broken.Leg);
            }
        }
    }

    private void Decide(
        LedgerState state, LegId id, EvseShown shown, TimeSpan lasted, CancellationToken ct)
    {
        if (state.FindLeg(id) is not { State: LegState.Confirmed or LegState.Charging } leg)
        {
            return;
        }

        (Trip trip, EvseId evse) = (state.Trips[id.Trip], leg.Request.Evse);
        EvseObservation seen = Observe(state, id, leg, shown);
        MoveLeg? back = seen.HasSession
            ? null
            : ReservationPolicy.FindMoveBack(state, id, charging.ListStarts(id, leg), ledger.Now());
        Body? remedy = back ?? ReservationPolicy.Decide(
            state, id, seen with { IsUsed = _legs[id].Excuse == LegExcuse.Used }, lasted,
            ListSpares(state, evse), Capabilities.Station, ledger.Now());
        if (remedy is MoveLeg move)
        {
            _legs[id] = _legs[id].With(LegExcuse.Moved);
            _legs.Save(state, _ => false);
            submitter.Submit($"move {id} {leg.Moves ?? 0} {move.Evse}", move, ct);
        }
        else if (remedy is BreakLeg { Break.Reason: var reason })
        {
            submitter.Submit($"break {id}", Break(state, trip, id, evse, shown, reason), ct);
        }
        else if (!seen.HasSession && FindEnding(state, id, leg, shown) is { } ending)
        {
            EvseShown then = shown.IsOut ? shown : shown with { Since = LegWatch.EndOf(leg) };

            // The fee is decided from the stored watch.
            _legs.Save(state, _ => false);
            submitter.Submit($"break {id}", Break(state, trip, id, evse, then, ending), ct);
        }
    }

    private IReadOnlyList<CpoSession> SessionsOf(LegId id) => cpo?.Holders.Of(id) ?? [];

    /// <summary>Adds what the station shows to the leg's watch.</summary>
    private EvseObservation Observe(LedgerState state, LegId id, Leg leg, EvseShown shown)
    {
        // A station reserves its EVSE only for the ledger's legs, so RESERVED is no trouble.
        EvseObservation seen = new(
            shown.Status == EvseStatus.Reserved ? EvseStatus.Available : shown.Status,
            HasSession: leg.State == LegState.Charging || charging.HasWaiting(id, leg)
                || (shown.Reservation == id && HasCar(shown))
                || (HasCar(shown) && HolderPolicy.IsAtEvse(leg, SessionsOf(id))));
        Timestamp now = new(Math.Max(ledger.Now().UnixMs, state.Time.UnixMs));

        // A station reports no driver whom it has turned away.
        _legs[id] = _legs[id].WithSessions(state, leg, SessionsOf(id)).See(
            state.Trips[id.Trip], leg,
            ReservationPolicy.FindTrouble(state, leg, seen, Capabilities.Station, now),
            hasTried: false, now, state.Clock.Factor);
        return seen;
    }

    private IEnumerable<SpareEvse> ListSpares(LedgerState state, EvseId evse)
    {
        LocationId location = state.Evses[evse].Published.Location;
        foreach (PutEvse each in
            ledger.Locations(state).ById.GetValueOrDefault(location)?.Evses ?? [])
        {
            if (each.Evse != evse && stations.StationOf(each.Evse) is not null
                && state.Evses.GetValueOrDefault(each.Evse)?.Published.Location == location)
            {
                yield return new SpareEvse(each.Evse, stations.Shown(each.Evse).Status);
            }
        }
    }

    /// <summary>Returns the reason with which an unused leg ends now, or null.</summary>
    private BreakReason? FindEnding(LedgerState state, LegId id, Leg leg, EvseShown shown)
    {
        (LegWatch watch, Timestamp now) = (_legs[id], ledger.Now());
        bool hasPassed = now >= leg.Request.Window.Until;
        bool mayFree = watch.MayFree(state.Trips[id.Trip], leg, now);
        bool mayBreak = watch.Denied is not null || watch.Excuse == LegExcuse.Moved;
        if (!(hasPassed ? mayBreak : mayFree))
        {
            return null;
        }

        // The release waits too, because a gateway needs the leg to match a queued transaction.
        LegEnding ending =
            watch.FindEnding(state, state.Trips[id.Trip], leg, false, now, _startedAt);
        if (ending.IsLastChance || !ending.MayVerify)
        {
            return ending.IsLastChance ? ending.Reason : null;
        }

        // A car that came after the cancellation may have a session whose start is on its way.
        bool isFreed = mayFree && stations.Free(id, leg.Request.Evse);
        bool isUnused = ending.Reason == BreakReason.NotUsed
            ? isFreed && !HasCar(shown)
            : isFreed || shown.IsOut || HasSettled(state, leg, now);
        return isUnused ? ending.Reason : null;
    }

    /// <summary>Returns whether the station has had time to resend a session that was lost.
    /// </summary>
    private static bool HasSettled(LedgerState state, Leg leg, Timestamp now) =>
        now.Since(leg.Request.Window.Until)
        >= HandlerLimits.MissingSessionsAfter * 2 * state.Clock.Factor;

    private static bool HasCar(EvseShown shown) =>
        shown.Status is EvseStatus.Charging or EvseStatus.Blocked;

    /// <summary>
    /// In the station's own signed words when it has said them of this leg. The time is that of
    /// the change, so that the same break is the same transaction's body however often it is made.
    /// </summary>
    private static BreakLeg Break(
        LedgerState state, Trip trip, LegId leg, EvseId evse, EvseShown shown, BreakReason reason)
    {
        LegBreak said = new(leg, evse, reason, shown.Since);
        if (shown.Signature is { } signature && shown.Reservation == leg
            && state.Evses[evse].Published.StationKey is { } key
            && Ed25519.Verify(key, said.SignedMessage(state.Network), signature))
        {
            return new BreakLeg(said, signature);
        }

        long at = Math.Clamp(
            shown.Since.UnixMs, trip.ProposedAt.UnixMs,
            Math.Max(trip.ProposedAt.UnixMs, state.Time.UnixMs));
        return new BreakLeg(said with { At = new Timestamp(at) }, null);
    }

    private Watch Look(EvseId evse, EvseShown shown)
    {
        if (!_watches.TryGetValue(evse, out Watch? watch)
            || watch.Status != shown.Status || watch.Reservation != shown.Reservation)
        {
            _watches[evse] = watch = new Watch(
                shown.Status, shown.Reservation, wall.GetTimestamp());
        }

        return watch;
    }

    private void Note(BrokenLeg broken)
    {
        if (broken.Home == ledger.Self && broken.Reason != BreakReason.NotUsed
            && _untold.Count < HandlerLimits.UntoldMax
            && !IsOver(ledger.State(), broken, ledger.Now()))
        {
            _untold[broken.Leg] = broken;
        }
    }

    /// <summary>
    /// A trip leaves the state long after its last window; who has another stop needs no offer.
    /// </summary>
    private static bool IsOver(LedgerState state, BrokenLeg broken, Timestamp now) =>
        !state.Trips.TryGetValue(broken.Leg.Trip, out Trip? trip)
        || trip.Legs[broken.Leg.Number - 1].ReplacedBy is not null
        || RequestOf(state, broken.Leg).Window.Until <= now;

    private bool Tell(LedgerState state, BrokenLeg broken, Timestamp now)
    {
        if (store.FindReservation(broken.Leg.Trip) is not { } kept
            || !DeviceAddress.TryParseUser(ledger.Self, kept.Device, out DeviceAddress? car))
        {
            // Not this node's to tell: the trip came from no device of it.
            return true;
        }

        LegBrokenBody body = new(
            broken.Leg,
            RequestOf(state, broken.Leg).Evse,
            EnumNames.UpperSnake(broken.Reason.ToString()),
            broken.Penalty,
            Offers.Of(ledger, state, broken.Leg, now, planOf?.Invoke(car!)));
        if (_told.Count < HandlerLimits.UntoldMax)
        {
            _told[broken.Leg] = (broken, car!);
        }

        return broker.TrySend(car!, new DownTopic.LegBrokenEvent(), broker.NewId(), body);
    }

    private static LegRequest RequestOf(LedgerState state, LegId leg) =>
        state.Trips[leg.Trip].Legs[leg.Number - 1].Request;

    private sealed record Watch(EvseStatus Status, LegId? Reservation, long Since);
}
