using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Trips;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>
/// The owner's side of trips: asks its stations about held legs, answers the ledger for them, and
/// tells stations what was confirmed or released. What is owed is read from the ledger's state, so
/// a restart forgets nothing; only trips are looked at that changed, or whose station owes a word.
/// </summary>
internal sealed class StationHandler(
    HandlerLedger ledger, DeviceBroker broker, LegAnswers answers, TimeProvider wall)
{
    private readonly StationBook _stations = new(ledger, broker, wall);
    private readonly LegBook _legs = new(wall);
    private readonly MovedLegs _moved = new(broker, wall);

    // To be looked at now.
    private readonly SortedSet<TripId> _trips = [];

    // Whose owners must answer: time alone can end it.
    private readonly HashSet<TripId> _held = [];

    // EVSEs with legs whose station has yet to acknowledge something.
    private readonly HashSet<EvseId> _unanswered = [];

    private LegCommands Commands => field ??= new(broker, _stations, _legs, wall);

    /// <summary>Trips that were looked at since the node started.</summary>
    public long Looks { get; private set; }

    /// <summary>
    /// Whether the OCPI bridge handles the legs at EVSEs without a station key. Any thread may set
    /// it.
    /// </summary>
    public bool HasBackends { get; set; }

    /// <summary>The EVSEs of stations and of open legs that this tick checks.</summary>
    public DueEvses Due { get; } = new();

    private long WallMs => wall.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>
    /// Finds every trip that may still need something of this company's stations: open ones, and
    /// those that ended before their time. The previous process may have sent any of their legs to
    /// a station, so each gets a release when it ends, even if this process never sent it.
    /// </summary>
    public void Start(LedgerState state)
    {
        _trips.UnionWith(_legs.Trips);
        foreach (Trip trip in state.Trips.Values.Where(IsMine))
        {
            if (IsOpen(trip))
            {
                _trips.Add(trip.Id);
            }

            foreach (Leg leg in trip.Legs.Where(each => each.Owner == ledger.Self && IsAhead(each)))
            {
                _trips.Add(trip.Id);
                LegId id = new(trip.Id, leg.Number);
                LegWork work = _legs.GetOrAdd(id, leg.Request.Evse, WallMs);
                (work.WasAsked, work.IsResumed) = (true, true);
                _moved.AddAll(state, id, leg);
            }
        }

        NoteChangedLegs();
    }

    public void On(Effect effect)
    {
        if (TripFold.TripOf(effect) is { } id
            && ledger.State().Trips.TryGetValue(id, out Trip? trip) && IsMine(trip))
        {
            _trips.Add(id);
        }
    }

    public void On(RetiredRows retired)
    {
        foreach (Trip each in retired.LeftTrips)
        {
            Close(each.Id);
        }
    }

    /// <summary>Anything a station says shows that it lives.</summary>
    public void On(Received message)
    {
        if (message.From.Kind != DeviceKind.Station)
        {
            return;
        }

        StationRecord station = _stations.Record(message.From);
        if (!_stations.IsAlive(station))
        {
            Check(station.Claimed);
        }

        station.HeardMs = WallMs;
        switch (message.Topic)
        {
            case UpTopic.State when message.TryRead(out StateBody? state):
                station.Take(message.Envelope, state.Online);
                Check(station.Claimed);
                break;
            case UpTopic.EvseState at when message.TryRead(out EvseStateBody? shown):
                station.Take(message.Envelope, new EvseId(ledger.Self, at.Evse), shown);
                Check([new EvseId(ledger.Self, at.Evse)]);
                break;
            case UpTopic.Ack ack when message.TryRead(out Reply? reply):
                OnAck(ack.Op, reply);
                break;
            default:
                break;
        }
    }

    /// <summary>
    /// A station that starts knows nothing: everything is said again. A car that starts is none,
    /// whatever EVSEs it claims.
    /// </summary>
    public void OnBoot(DeviceAddress from, BootRequest boot)
    {
        if (from.Kind != DeviceKind.Station)
        {
            return;
        }

        _stations.Record(from).IsAdHoc = boot.AdHoc == true;
        _stations.Record(from).AdmitsHolders = boot.InPlaceOf == true;
        foreach (EvseId evse in _stations.Claim(from, boot.Evses ?? []))
        {
            Due.Add(evse);
            foreach ((LegId id, LegWork work) in _legs.At(evse))
            {
                _legs.Forget(work);
                work.IsResumed = true;
                _trips.Add(id.Trip);
            }
        }
    }

    /// <summary>
    /// What an EVSE shows; UNKNOWN when its station is silent or has not said so lately.
    /// </summary>
    public EvseShown Shown(EvseId evse) => _stations.Shown(evse);

    /// <summary>The station that has said that the EVSE is its own; null when none has.</summary>
    public DeviceAddress? StationOf(EvseId evse) => _stations.Of(evse)?.Address;

    /// <summary>Returns whether the EVSE's station reports ad hoc sessions.</summary>
    public bool ReportsAdHoc(EvseId evse) => _stations.Of(evse)?.IsAdHoc == true;

    /// <summary>Whether an EVSE's station lets a holder start ad hoc despite the reservation.
    /// </summary>
    public bool AdmitsHolders(EvseId evse) => _stations.Of(evse)?.AdmitsHolders == true;

    /// <summary>Lists the EVSEs of a station.</summary>
    public IReadOnlyList<EvseId> EvsesOf(DeviceAddress station) =>
        [.. _stations.Record(station).Claimed.Where(evse => StationOf(evse) == station)];

    /// <summary>Every EVSE that a station has said is its own.</summary>
    public IEnumerable<EvseId> Evses => _stations.Evses;

    /// <summary>Has the next tick check those of some changed EVSEs that have a station.</summary>
    public void Check(IEnumerable<EvseId> evses)
    {
        foreach (EvseId evse in evses.Where(each => _stations.Of(each) is not null))
        {
            Due.Add(evse);
        }
    }

    /// <summary>
    /// Releases a leg that is not needed. Returns whether its station has acknowledged that.
    /// </summary>
    public bool Free(LegId id, EvseId evse)
    {
        LegWork work = _legs.GetOrAdd(id, evse, WallMs);
        if (!work.IsFreed)
        {
            work.IsFreed = true;
            _trips.Add(id.Trip);
        }

        return work.Acknowledged.GetValueOrDefault(CommandOp.Release) == ReplyCode.Ok;
    }

    /// <summary>
    /// Every station that ever spoke since the node started, in the order of their names.
    /// </summary>
    public ImmutableList<StationShown> Describe()
    {
        NoteChangedLegs();
        return _stations.Describe(AcknowledgedOn);
    }

    private void NoteChangedLegs()
    {
        foreach (EvseId evse in _legs.Changed)
        {
            _stations.Of(evse)?.Described = null;
            Due.Add(evse);
        }

        _legs.Changed.Clear();
    }

    private List<LegId> AcknowledgedOn(EvseId evse) => [.. _legs.At(evse)
        .Where(leg => leg.Work.Acknowledged.GetValueOrDefault(CommandOp.Reserve) == ReplyCode.Ok)
        .Select(leg => leg.Id)];

    /// <summary>Asks a station for session messages from a sequence on.</summary>
    /// <returns>False if the request is known not to reach the station.</returns>
    public bool Resend(EvseId evse, SessionId session, int fromTxSeq) =>
        _stations.Of(evse) is { } station && broker.TrySend(
            station.Address, new DownTopic.Command(CommandOp.Resend), broker.NewId(),
            new ResendCommand(session, fromTxSeq));

    /// <summary>
    /// Time passed: trips that wait for an answer are looked at again, and what a station that
    /// lives has not acknowledged is said again.
    /// </summary>
    public void Tick()
    {
        NoteChangedLegs();
        Due.Tick();
        _trips.UnionWith(_held);
        foreach (EvseId evse in _unanswered.ToArray())
        {
            if (_stations.Of(evse) is { } station && _stations.IsAlive(station))
            {
                _unanswered.Remove(evse);
                _trips.UnionWith(_legs.At(evse)
                    .Where(leg => leg.Work.Command is not null).Select(leg => leg.Id.Trip));
            }
        }
    }

    /// <summary>Does what is owed now.</summary>
    public void Work(CancellationToken ct)
    {
        LedgerState state = ledger.State();

        // The state can be ahead of the blocks, and so show a hold before the effect that freed
        // its window.
        _trips.UnionWith([.. _trips.SelectMany(each => ListInTheWay(state, each))]);

        // What is given back first: a station takes no other car for a time that it keeps for one.
        foreach (TripId id in _trips.OrderBy(each => !GivesBack(state, each)))
        {
            Looks++;
            _held.Remove(id);
            if (!state.Trips.TryGetValue(id, out Trip? trip))
            {
                _legs.Remove(id);
                continue;
            }

            bool isOwed = false;
            foreach (Leg leg in trip.Legs.Where(leg => leg.Owner == ledger.Self))
            {
                isOwed |= Work(state, trip, leg, ct);
                Check([leg.Request.Evse]);
            }

            if (trip.State == TripState.Held)
            {
                _held.Add(id);
            }
            else if (!isOwed && !IsOpen(trip))
            {
                _legs.Remove(id);
            }
        }

        _trips.Clear();
        Commands.SendRepeats();
        NoteChangedLegs();
        _moved.Send(_stations, state, ledger.Now());
        answers.Send(ct);
    }

    private static bool GivesBack(LedgerState state, TripId id) =>
        state.Trips.TryGetValue(id, out Trip? trip)
        && trip.Legs.Any(leg => leg.Moves > 0 || leg.State
            is LegState.Released or LegState.Canceled or LegState.Replaced or LegState.Broken);

    private static bool IsOpen(Trip trip) => trip.State is TripState.Held or TripState.Confirmed;

    /// <summary>Lists the trips for which stations still keep the windows of a held trip.</summary>
    private IEnumerable<TripId> ListInTheWay(LedgerState state, TripId id) =>
        from leg in state.Trips.GetValueOrDefault(id)?.Legs ?? []
        where leg.State == LegState.Held && leg.Owner == ledger.Self
        from other in _legs.At(leg.Request.Evse)
        where other.Work.Reserved?.Window.Overlaps(leg.Request.Window) == true
        select other.Id.Trip;

    private bool IsAhead(Leg leg) => leg.Request.Window.Until > ledger.Now();

    private bool IsMine(Trip trip) => trip.Legs.Any(leg => leg.Owner == ledger.Self);

    private void OnAck(CommandOp op, Reply reply)
    {
        if (_moved.OnAck(reply.Re) is { } release && reply.Code == ReplyCode.Conflict
            && ledger.State().FindLeg(release.Leg) is { State: LegState.Confirmed } moved)
        {
            // The old EVSE has a session, and the leg moves back only when its start has arrived.
            Resend(release.Evse, new SessionId(release.Leg, moved.Attempt + 1), 0);
        }

        if (_legs.TryAnswer(reply.Re, op, reply.Code, out LegId? leg))
        {
            _trips.Add(leg.Value.Trip);
        }
    }

    /// <summary>True while its station has yet to acknowledge something.</summary>
    private bool Work(LedgerState state, Trip trip, Leg leg, CancellationToken ct)
    {
        LegId id = new(trip.Id, leg.Number);
        LegWork work = _legs.GetOrAdd(id, leg.Request.Evse, WallMs);
        if (work.Evse != leg.Request.Evse)
        {
            // The leg was moved. The new station must not wait for the old one, which may be down.
            // The release leaves now, because the next trip may hold the freed window.
            _moved.Add(id, work.Evse);
            _moved.Send(_stations, state, ledger.Now());
            _legs.Remove(id);
            work = _legs.GetOrAdd(id, leg.Request.Evse, WallMs);
        }

        if (HasBackends && state.Evses.GetValueOrDefault(work.Evse)?.Published.IsAtBackend == true)
        {
            _legs.Remove(id);
            return false;
        }

        switch (leg.State)
        {
            case LegState.Held when !state.IsPriced(leg.Request):
                answers.Add(id, RefusalReason.StationRefused, ct);
                return true;
            case LegState.Held:
                Ask(trip, leg, id, work, ct);
                return true;
            case LegState.Accepted:
                return true;
            case LegState.Confirmed when leg.GivenUpAt is not null || work.IsFreed:
                // Before the window, the station can have no session that still needs the leg.
                return (work.IsFreed || ledger.Now() < leg.Request.Window.From) && Tell(
                    id, leg, work, CommandOp.Release,
                    new ReleaseCommand(id, work.Evse, "GIVEN_UP"));
            case LegState.Confirmed or LegState.Charging:
                ReserveCommand reserve = new(
                    id, leg.Request.Evse, leg.Request.Window, state.Rules.LeadMs,
                    leg.Request.SecretHash, leg.Request.EnergyWh, true);
                if (work.Reserved != reserve)
                {
                    // Its driver has more time now than the station was told.
                    _legs.Forget(work);
                    work.Reserved = reserve;
                }

                return Tell(id, leg, work, CommandOp.Reserve, reserve);
            default:
                // Released, fulfilled or unused: a station that was asked is told so once, unless
                // the window is over, when it has forgotten by itself.
                return work.WasAsked && IsAhead(leg)
                    && Tell(id, leg, work, CommandOp.Release, new ReleaseCommand(
                        id, leg.Request.Evse, leg.State.ToString().ToUpperInvariant()));
        }
    }

    private void Ask(Trip trip, Leg leg, LegId id, LegWork work, CancellationToken ct)
    {
        HoldCommand hold = new(id, leg.Request.Evse, leg.Request.Window, leg.Request.EnergyWh);
        bool waiting = Tell(id, leg, work, CommandOp.Hold, hold);
        if (work.Acknowledged.TryGetValue(CommandOp.Hold, out ReplyCode code))
        {
            answers.Add(id, ReasonOf(code), ct);
        }
        else if (waiting && answers.IsOverdue(
            trip, TimeSpan.FromMilliseconds(WallMs - work.SinceMs),
            TimeSpan.FromMilliseconds(work.PatienceMs)))
        {
            answers.Add(id, RefusalReason.StationUnreachable, ct);
        }
    }

    private static RefusalReason? ReasonOf(ReplyCode code) => code switch
    {
        ReplyCode.Ok => null,
        ReplyCode.Occupied => RefusalReason.Occupied,
        ReplyCode.Unavailable => RefusalReason.Faulted,
        ReplyCode.NotFound => RefusalReason.Inoperative,
        _ => RefusalReason.StationRefused,
    };

    /// <summary>Sends a command until it is acknowledged; true while it is not.</summary>
    private bool Tell<T>(LegId id, Leg leg, LegWork work, CommandOp op, T body)
        where T : class, IDeviceBody<T>
    {
        if (work.Acknowledged.ContainsKey(op))
        {
            return false;
        }

        _unanswered.Add(work.Evse);
        Commands.Tell(id, leg.Request.Window, work, op, body);
        return true;
    }

    private void Close(TripId trip)
    {
        _trips.Remove(trip);
        _held.Remove(trip);
        _legs.Remove(trip);
    }
}
