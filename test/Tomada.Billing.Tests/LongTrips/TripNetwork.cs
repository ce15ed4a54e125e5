using System.Collections.Concurrent;
using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Import;
using Tomada.Import.Osm;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Control;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Handlers.Trips;
using Tomada.Primitives;
using Tomada.Routing;
using Leg = Tomada.Ledger.Leg;

namespace Tomada.Billing.Tests.LongTrips;

/// <summary>
/// The product's side of a long trip: the planner, the ledger's rules and the CPOs' policies. They
/// are called directly, so that a trip takes a fraction of a second. A copy continues by itself.
/// </summary>
internal sealed record TripNetwork
{
    private static readonly ConcurrentDictionary<Highway, RoadGraph> s_maps = [];
    private static readonly byte[] s_secret = new byte[Digest.Size];
    private static readonly TimeSpan s_blockEvery = TimeSpan.FromMinutes(30);

    private readonly RoutePlanning _planning;
    private ImmutableDictionary<CompanyId, long> _numbers = [];
    private ImmutableList<CpoSession> _adHoc = [];
    private ImmutableDictionary<LegId, Timestamp> _arrivals = [];

    public TripNetwork(LongTrip trip)
    {
        _planning = new(new LocationRoads(s_maps.GetOrAdd(trip.Road, Import)));
        State = LedgerWorld.Empty().State;
        Now = trip.Start;
        foreach (IGrouping<CompanyId, Charger> own in trip.Chargers.GroupBy(each => each.Cpo))
        {
            Publish(own.Key, [.. own]);
        }
    }

    public static CompanyId Emsp => LedgerWorld.A;

    public LedgerState State { get; private set; }

    public Timestamp Now { get; private set; }

    private PlanWorld World =>
        new(State, Now, Emsp, ImmutableSortedDictionary<EvseId, EvseStatus>.Empty)
        {
            OwnLegs = State.Trips.Values.Where(trip => trip.Home == Emsp)
                .SelectMany(trip => trip.Legs, (trip, leg) => new LegId(trip.Id, leg.Number))
                .ToImmutableDictionary(id => id, _ => (PinnedPlan?)null),
        };

    /// <summary>Without regular blocks, the ledger would see an outage, and waive fees.</summary>
    public void PassUntil(Timestamp time)
    {
        while (State.Time.Plus(s_blockEvery) < time)
        {
            Now = State.Time.Plus(s_blockEvery);
            Append(Emsp, []);
        }

        Now = time > Now ? time : Now;
    }

    public Reply Plan(PlanRequest request) => _planning.Plan(default, request, World);

    public Reply Check(CheckRequest request)
    {
        Reply reply = _planning.Check(default, request, World);
        Expect(ReportedDelay.ListArrivals(request, reply, Now));
        return reply;
    }

    public Reply ReportDelay(LateRequest request)
    {
        Dictionary<LegId, Timestamp> arrivals = [];
        Reply reply = ReportedDelay.Answer(default, request, World, arrivals);
        Expect(arrivals.Select(each => (each.Key, each.Value)));
        return reply;
    }

    /// <summary>Staff try to free a leg's EVSE. Returns whether they have succeeded.</summary>
    public bool TryFree(LegId id)
    {
        if (State.FindLeg(id) is not { State: LegState.Confirmed, GivenUpAt: null } leg
            || !leg.Request.Window.Contains(Now)
            || Now < NoShowRules.FreeFrom(State.Trips[id.Trip], leg))
        {
            return false;
        }

        EvseShown shown = new(EvseStatus.Reserved, null, default, default, StatusSource.Station);
        StationShown station = new("one", true, [new(leg.Request.Evse, shown, [])]);
        bool mayFree = NoShowEndpoint.TryMake(
            State, Now, $"{leg.Request.Evse}", [station],
            each => _arrivals.TryGetValue(each, out Timestamp at) ? at : null, out var free, out _);
        return mayFree && Append(leg.Owner, [free!])[0].Outcome == Outcome.Applied;
    }

    /// <summary>Returns the confirmed trip, or null if the ledger rejects it.</summary>
    public TripId? Reserve(
        CompanyId home, IEnumerable<LegBody> legs, TripId? replaces = null, int? leg = null)
    {
        TransactionEntry held = Append(home, [new ProposeTrip(
            Digest.Of([7]), PriorityClass.Normal, 60_000,
            [.. legs.Select(each => ReservationMaking.Pin(State, each, s_secret))], replaces,
            ReplacedLeg: leg)])[0];
        if (held.Effects.OfType<TripHeld>().SingleOrDefault() is not { Trip: var id })
        {
            return null;
        }

        foreach (IGrouping<CompanyId, Leg> own in State.Trips[id].Legs.GroupBy(each => each.Owner))
        {
            Apply(own.Key, [.. own.Select(each => new AnswerLeg(new(id, each.Number), null))]);
        }

        FreeCanceledLegs();
        return id;
    }

    public void Extend(LegId id, LegBody to) => Apply(
        Emsp, Extending.Make(State, id, State.FindLeg(id)!, to.Window.Until, to.EnergyWh)!);

    public void Cancel(LegId id)
    {
        Apply(Emsp, new CancelTrip(id.Trip, id.Number));
        FreeCanceledLegs();
    }

    public void Fail(EvseId evse) => Apply(
        evse.Company,
        [
            new SetEvseAvailability(evse, Availability.Inoperative, Now.Plus(TimeSpan.FromDays(9))),
            .. from booking in State.Calendar.GetValueOrDefault(evse, [])
               where State.FindLeg(booking.Leg)!.State == LegState.Confirmed
               select ReservationPolicy.Break(State, booking.Leg, BreakReason.Faulted),
        ]);

    /// <summary>Returns the times in which other drivers hold an EVSE.</summary>
    public IEnumerable<TimeWindow> ListOthers(EvseId evse) =>
        from booking in State.Calendar.GetValueOrDefault(evse, [])
        where State.Trips[booking.Leg.Trip].Home != Emsp
        select booking.Window;

    /// <summary>Returns the reservation that an ad hoc session there would replace.</summary>
    public LegId? FindHeld(IEnumerable<EvseId> location) =>
        HolderPolicy.ListCandidates(State, Emsp, location, Now).Cast<LegId?>().FirstOrDefault();

    public AdmissionResult Admit(EvseId evse, LegId? held) => State.IsInService(evse, Now)
        ? AdHocPolicy.Decide(State, evse, EvseStatus.Available, Capabilities.Station, Now, held)
        : new(ReplyCode.Unavailable, "out of order");

    public void ChargeReserved(LegId id, Timestamp until, long energyWh)
    {
        EvseId evse = State.FindLeg(id)!.Request.Evse;
        PublicKey key = LedgerWorld.StationKey(evse);
        long meterWh = 100_000 * State.Height;
        SessionStart start = new(new(id, 1), evse, s_secret, Now, meterWh);
        Apply(evse.Company, new StartSession(
            start, LedgerWorld.Sign(key, start.SignedMessage(State.Network))));
        PassUntil(until);
        SessionEnd end = new(start.Session, 1, until, meterWh + energyWh, EndReason.Driver);
        Apply(evse.Company, new EndSession(
            end, LedgerWorld.Sign(key, end.SignedMessage(State.Network))));
    }

    public void ChargeAdHoc(EvseId evse, LegId? held, Timestamp until, long energyWh)
    {
        ReportRequest report =
            new(default, evse, Now, [new(until, energyWh)], Reason: SessionEndReason.Driver);
        Grant grant = new(default, Emsp, [], "UTC", Now, InPlaceOf: held);
        _adHoc = _adHoc.Add(new CpoSession(default, report, CpoState.Recorded, until, grant));
        PassUntil(until);
    }

    /// <summary>Lets all legs end, and returns those whose no-show fee the CPO does not credit.
    /// </summary>
    public HashSet<LegId> SettleFees()
    {
        while (State.Trips.Values.Any(x => x is { State: TripState.Confirmed } && x.Home == Emsp))
        {
            PassUntil(Now.Plus(s_blockEvery));
        }

        LegWatch working = new(Now.Plus(TimeSpan.FromDays(9)), null);
        return
        [
            .. from fee in State.Of(Tables.BrokenLegs).Values
               where fee.Home == Emsp && fee.Reason == BreakReason.NotUsed
               let seen = new NoShowFee(fee, State.Trips[fee.Leg.Trip], working)
               let later = NoShowPolicy.ListLaterStops(State, seen, State.Trips.GetValueOrDefault)
               where NoShowPolicy.Decide(State, seen, later, SessionsAt(seen.Leg)) is null
               select fee.Leg,
        ];
    }

    private static RoadGraph Import(Highway road)
    {
        using MemoryStream file = new(road.ToOsm());
        return OsmImport.Read("map.osm", file, isBrazil: false, new ImportReport("ways"));
    }

    private void Expect(IEnumerable<(LegId Leg, Timestamp Arrival)> arrivals) =>
        _arrivals = _arrivals.SetItems(
            from each in arrivals
            where DelayPolicy.IsDelay(State, each.Leg, each.Arrival)
            where each.Arrival > _arrivals.GetValueOrDefault(each.Leg)
            select KeyValuePair.Create(each.Leg, each.Arrival));

    private CpoSession[] SessionsAt(Leg leg) =>
        [.. _adHoc.Where(each => LocationOf(each.Report.Evse) == LocationOf(leg.Request.Evse))];

    private LocationId LocationOf(EvseId evse) => State.Evses[evse].Published.Location;

    private void FreeCanceledLegs()
    {
        foreach (Trip trip in State.Trips.Values)
        {
            foreach (Leg leg in
                trip.Legs.Where(each => each is { State: LegState.Confirmed, GivenUpAt: not null }))
            {
                LegId id = new(trip.Id, leg.Number);
                Apply(leg.Owner, ReservationPolicy.Break(State, id, BreakReason.NotUsed));
            }
        }
    }

    private void Publish(CompanyId cpo, Charger[] chargers)
    {
        TariffId tariff = new(cpo, "all");
        OcpiElement noShow = new(
            [new(PriceDimension.Flat, 10_000_000, null, 1)],
            new PriceRestrictions { Reservation = ReservationKind.ReservationExpires });
        OcpiElement energy = new([new(PriceDimension.Energy, 500_000, null, 1)]);
        Currency currency = Currency.Parse(chargers[0].IsAbroad ? "DKK" : "EUR");
        Apply(cpo, new PutOcpiTariff(
            tariff, new(currency, TaxIncluded.Yes, [noShow, energy], null, null, ZoneData.Newest)));
        Apply(cpo, [.. chargers.DistinctBy(each => each.Km).Select(each => new PutLocation(
            new(cpo, $"km-{each.Km}"), "Services", "Road", "Town",
            (int)Math.Round(Highway.At(each.Km).Latitude * 1e6),
            (int)Math.Round(Highway.At(each.Km).Longitude * 1e6), "Europe/Paris"))]);
        Apply(cpo, [.. chargers.Select(each => new PutEvse(
            each.Id, new(cpo, $"km-{each.Km}"), LedgerWorld.StationKey(each.Id),
            [
                each.IsAc
                    ? new(1, ConnectorStandard.Iec62196T2, PowerType.Ac3Phase, each.PowerW)
                    : new(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, each.PowerW),
            ],
            tariff, Keeps: each.IsReservable ? null : ReservationGuarantee.None))]);
        Apply(cpo, [.. chargers.Select(each => new SetEvseAvailability(
            each.Id, Availability.Available, Now.Plus(TimeSpan.FromDays(9))))]);
    }

    private void Apply(CompanyId sender, params Body[] bodies) =>
        Assert.All(Append(sender, bodies), entry => Assert.Equal(Outcome.Applied, entry.Outcome));

    private TransactionEntry[] Append(CompanyId sender, Body[] bodies)
    {
        Timestamp time = Now > State.Time ? Now : new(State.Time.UnixMs + 1);
        long number = _numbers.GetValueOrDefault(sender);
        _numbers = _numbers.SetItem(sender, number + bodies.Length);
        SignedTransaction[] signed = [.. bodies.Select((body, i) => SignedTransaction.Sign(
            new Transaction(
                State.Network, sender, 0, number + i + 1, time.Plus(TimeSpan.FromMinutes(1)), body),
            message => LedgerWorld.Sign(LedgerWorld.KeyOf(sender), message)))];
        AppliedBlock block = BlockExecution.Build(
            State, signed, time, Emsp, State.Height == 0 ? null : [1], LedgerWorld.Verify);
        State = block.After;
        TransactionEntry[] entries = [.. block.Entries.OfType<TransactionEntry>()];
        Assert.Equal(bodies.Length, entries.Length);
        return entries;
    }
}
