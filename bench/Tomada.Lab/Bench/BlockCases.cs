using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Lab.Bench.BlockParts;
using static Tomada.Lab.Bench.BlockWorld;

namespace Tomada.Lab.Bench;

/// <summary>
/// The slowest blocks that valid transactions are known to make. Every case starts from the same
/// background: confirmed trips of 16 legs that nearly fill the calendars of 96 EVSEs.
/// </summary>
internal sealed class BlockCases
{
    private const int Groups = 6;
    private const int BackgroundDay = 300;
    private const int BackgroundHome = Members - 2;
    private const int Choices = LedgerLimits.ChoicesMax + 1;

    private readonly BlockWorld _background = new();
    private readonly BenchEvse[][] _full;
    private readonly int _bookings;

    /// <param name="bookings">Bookings in each calendar of the background.</param>
    public BlockCases(int bookings)
    {
        _bookings = bookings;
        _full = [.. _background.Publish(Groups * Legs).Chunk(Legs)];
        _background.Load(rows => Array.ForEach(_full, group => Fill(rows, group)));
    }

    public static ImmutableArray<(string Name, Action<BlockCases, BlockWorld> Make)> All { get; } =
    [
        ("ordinary-trips", (_, world) => OrdinaryTrips(world)),
        ("smallest", (_, world) => world.Watch(Smallest(500))),
        ("smallest-together", (_, world) => world.Watch(Smallest(1_500), signsTogether: true)),
        ("largest-tariffs", (_, world) => LargestTariffs(world)),
        ("largest-ocpi-tariffs", (_, world) => world.Watch(Flood(80, i => new PutOcpiTariff(
            new TariffId(Company(Sender(i, 80)), $"t{i}"), ComplexTariff(i))))),
        ("largest-locations", (_, world) => world.Watch(Flood(250, i => Location(
            new LocationId(Company(Sender(i, 250)), $"l{i}"), ComplexHours(0))))),
        ("largest-trips", (_, world) => world.Watch(WaitingTrips(world, 60, 130))),
        ("leave-waiting-lists", (_, world) => LeaveLists(world)),
        ("opening-hours", (_, world) => world.Watch(DayTrips(world, null))),
        ("snooze", (_, world) => Snooze(world)),
        ("wake-208-evses", (_, world) => Wake(world)),
        ("full-calendars", (cases, world) => world.Watch(cases.OverFullCalendars())),
        ("expiry", (cases, world) => cases.Expiry(world)),
        ("accept-legs", (_, world) => Accept(world, isRejected: false)),
        ("accept-legs-rejected", (_, world) => Accept(world, isRejected: true)),
        ("ocpi-proposals", (_, world) => world.Watch(DayTrips(world, ComplexTariff()))),
        ("ocpi-no-shows", (_, world) => NoShows(world)),
        ("ocpi-sessions", (_, world) => Sessions(world, days: 2)),
        ("ocpi-sessions-30-days", (_, world) => Sessions(world, days: 30)),
        ("retirement", (_, world) => Retirement(world)),
        ("removed-member", (_, world) => RemovedMember(world)),
        ("period", (_, world) => LargestPeriod(world)),
        ("corrections", (_, world) => MoneyCases.Corrections(world)),
        ("set-offs", (_, world) => MoneyCases.SetOffs(world)),
        ("unpaid-periods", (_, world) => MoneyCases.UnpaidPeriods(world)),
        ("outages", (_, world) => MoneyCases.Outages(world)),
        ("membership", (_, world) => Membership(world)),
        ("all-at-once", (cases, world) => cases.AllAtOnce(world)),
    ];

    /// <summary>Prepares a case, and returns the blocks to measure.</summary>
    public List<(LedgerState Parent, AppliedBlock Block)> Prepare(
        Action<BlockCases, BlockWorld> make)
    {
        BlockWorld world = new(_background);
        make(this, world);
        return world.Watched;
    }

    /// <summary>Returns enough transactions to fill the shared and the reserved steps.</summary>
    private static IEnumerable<(int, Body)> Flood(int first, Func<int, Body> make) =>
        Times(2 * first, i => (Sender(i, first), make(i)));

    private static IEnumerable<(int, Body)> Smallest(int first) =>
        Flood(first, _ => new ClosePeriod(2));

    private static void OrdinaryTrips(BlockWorld world)
    {
        BenchEvse[][] routes = [.. world.Publish(900, i => i % 3).Chunk(3)];
        world.Watch(Flood(150, i => Trip(Along(routes[i], 20, 0))));
    }

    private static void LargestTariffs(BlockWorld world)
    {
        const int most = LedgerLimits.TariffElementsMax;
        world.Watch(Flood(100, i => new PutTariff(
            new TariffId(Company(Sender(i, 100)), $"t{i}"),
            new Tariff(Currency.Brl, [.. Times(most, element => new TariffElement(
                [.. Times(most, _ => new PriceComponent(TariffDimension.Flat, i, 1))]))]))));
    }

    /// <summary>Lets trips of 13 choices wait at 208 EVSEs, and returns further ones.</summary>
    private static IEnumerable<(int, Body)> WaitingTrips(BlockWorld world, int waiting, int more)
    {
        BenchEvse[][] choices = [.. world.Publish(Choices * Legs).Chunk(Legs)];
        world.Confirm(choices.Select(each => (0, Along(each, 20, 0).Last())));
        Body trip = Trip(
            Along(choices[0], 20, 0), choices.Skip(1).Select(each => Along(each, 20, 0)));
        world.Send(Times(waiting, i => (i % Members, trip)));
        return Times(more, i => (Sender(i, 20), trip));
    }

    private static void LeaveLists(BlockWorld world)
    {
        WaitingTrips(world, 80, 0);
        world.Watch(world.State.Trips.Values.Where(trip => trip.State == TripState.Waiting)
            .Select(trip => (NumberOf(trip.Home), (Body)new CancelTrip(trip.Id))));
    }

    private static void SnoozeAll(BlockWorld world) => world.Send(world.State.Trips.Values
        .Where(trip => trip.State == TripState.Waiting)
        .DistinctBy(trip => trip.Legs[0].Request.Evse)
        .Select(trip => (NumberOf(trip.Home), (Body)new SnoozeTrip(trip.Id, At(MinuteMs)))));

    private static void Wake(BlockWorld world)
    {
        for (int group = 0; group < Groups; group++)
        {
            WaitingTrips(world, 8, 0);
        }

        SnoozeAll(world);
        world.Watch([], MinuteMs);
        world.Watch([]);
    }

    /// <summary>Every choice but the first is free, and closed in its very last minute.</summary>
    private static void Snooze(BlockWorld world)
    {
        BenchEvse[] evses = world.Publish(2, hoursOf: i => ComplexHours(39 + i));
        LegRequest[] legs = [evses[0].Leg(39 * DayMs, DayMs), evses[1].Leg(40 * DayMs, DayMs)];
        world.Confirm([(0, evses[0].Leg(20 * DayMs))]);
        Body trip = Trip(Along(evses, 20, 0), Times(LedgerLimits.ChoicesMax, _ => legs));
        TripId[] trips = world.Send(Times(20, i => (i, trip)));
        SnoozeAll(world);
        world.Watch(trips.Select((id, i) => (i, (Body)new SnoozeTrip(id, At(0)))), MinuteMs);
    }

    /// <summary>Returns trips of 16 whole days, with a complex tariff or complex hours.</summary>
    private static IEnumerable<(int, Body)> DayTrips(BlockWorld world, OcpiTariff? tariff)
    {
        BenchEvse[][] routes =
        [
            .. world.Publish(
                20 * Legs, ocpi: tariff,
                hoursOf: tariff is null ? i => ComplexHours(20 + (i % Legs)) : null).Chunk(Legs),
        ];
        return routes.Select((route, i) => (
            Sender(i, 2),
            (Body)Trip(route.Select((evse, leg) => evse.Leg((20 + leg) * DayMs, DayMs)))));
    }

    private static void Accept(BlockWorld world, bool isRejected)
    {
        const int most = LedgerLimits.AcceptedLegsMax;
        BenchEvse[][] routes =
            [.. world.Publish(5 * Legs, i => i % Legs == 0 ? i / Legs : Members - 1).Chunk(Legs)];
        TripId[][] trips = [.. routes.Select(route => world.Send(
            Times(most, slot => (BackgroundHome, (Body)Trip(Along(route, 20, slot))))))];
        world.Send(trips.SelectMany(each => each)
            .SelectMany(trip => Times(Legs - 1, i => new LegId(trip, i + 2))).Chunk(most)
            .Select(legs => (Members - 1, (Body)new AcceptLegs([.. legs]))));

        // The last leg is unknown, so all the work is rolled back and can be asked for again.
        ImmutableArray<LegId> Own(int owner) => [.. trips[owner].Select((trip, i) =>
            new LegId(isRejected && i == most - 1 ? new TripId(Digest.Zero) : trip, 1))];
        world.Watch(Times(routes.Length, owner => owner).Concat(Times(isRejected ? 30 : 0, _ => 0))
            .Select(owner => (owner, (Body)new AcceptLegs(Own(owner)))));
    }

    private static void NoShows(BlockWorld world)
    {
        world.Confirm(world.Publish(100, ocpi: ComplexTariff(pricesNoShows: true))
            .Select(evse => (0, evse.Leg(DayMs, DayMs))));
        world.Watch(Smallest(500), 33 * DayMs);
    }

    /// <summary>Ends sessions with the most readings by transactions, and the rest by silence.
    /// </summary>
    private static void Sessions(BlockWorld world, int days)
    {
        LegId[] legs = world.Confirm(world.Publish(20, i => Sender(i, 2), ComplexTariff())
            .Select(evse => (BackgroundHome, evse.Leg(DayMs, DayMs))));
        world.Pass((1 + days) * DayMs);
        world.Start(legs);
        for (int i = 1; i < LedgerLimits.ReadingsMax; i++)
        {
            Timestamp at = At(DayMs + (i * days * DayMs / LedgerLimits.ReadingsMax));
            world.Send(legs.Select(id => (world.OwnerOf(id), (Body)new ReportMeter(
                new MeterReading(new SessionId(id, 1), i, at, i * 5_000), new byte[64]))));
        }

        world.Watch(legs[..^4].Select(id => world.End(id, 1)));
        world.Watch([], 31 * DayMs);
    }

    /// <summary>Cancels trips of 16 legs and withdraws their EVSEs.</summary>
    private static void EndTrips(BlockWorld world)
    {
        BenchEvse[][] routes = [.. world.Publish(40 * Legs).Chunk(Legs)];
        TripId[] trips = world.Send(Times(560, i => (
            0, (Body)Trip(Along(routes[i % routes.Length], 20, i / routes.Length)))));
        world.Send(trips.Select(trip => (0, (Body)new CancelTrip(trip))));
        world.Send(routes.SelectMany(route => route)
            .Select(evse => (evse.Owner, (Body)new WithdrawEvse(evse.Id))));
    }

    private static void Retirement(BlockWorld world)
    {
        EndTrips(world);
        world.Watch(Smallest(500), 8 * DayMs);
        world.Watch(Smallest(500));
    }

    private static void RemovedMember(BlockWorld world)
    {
        MemberChange change = new MemberChange.Remove(Company(BackgroundHome), "bench");
        world.Send(Times(BackgroundHome, i => (i, (Body)new ProposeMember(change))));
        Body ready = new Ready(change.Id, world.State.Height, world.State.Tip, world.State.Time);
        world.Send(Times(BackgroundHome, i => (i, ready)), mayBeRejected: true);
        Invariant.Require(!world.State.Parties.IsEmpty, "the member is removed");
        world.Watch(Smallest(500));
    }

    /// <summary>Closes 400 positions from 2,000 sums. Some debtors pay, and the others default.
    /// </summary>
    private static void LargestPeriod(BlockWorld world)
    {
        BenchEvse[] evses = [.. TariffCurrencies.All.Take(LedgerLimits.PeriodPositionsMax / Members)
            .SelectMany(currency => world.Publish(Members, i => i, currency: currency))];
        LegId[][] rounds = [.. Times(ClearingLimits.DueSumsMax / evses.Length, round =>
            world.Confirm(evses.Select(evse => (
                (evse.Owner + round + 1) % Members, evse.Leg((1 + round) * HourMs)))))];
        world.Pass(DayMs);
        foreach (LegId[] legs in rounds)
        {
            world.Start(legs);
            world.Send(legs.Select(id => world.End(id, 1_000 * id.Trip.Digest.ToArray()[0])));
        }

        world.Pass(4 * DayMs);
        world.Watch(Smallest(400).Prepend((1, new ClosePeriod(1))));
        world.Send([(1, new ClosePeriod(1))], mayBeRejected: true);
        world.Pass(1);
        world.Watch(world.State.Periods[1].Payments.Select(each => (
            NumberOf(each.From), (Body)new ReportPayment(1, each.Number, Digest.Zero))));
        world.Watch(Smallest(500), DayMs + MinuteMs);
        world.Watch(Smallest(500), DayMs + MinuteMs);
    }

    /// <summary>
    /// All members change a key, with the longest history of keys and with 300 approved proposals
    /// that too few members are ready for.
    /// </summary>
    private static void Membership(BlockWorld world)
    {
        world.Send(Times(LedgerLimits.ProposalsMax, i => (i % Members, (Body)new ProposeMember(
            new MemberChange.Replace(Company(0), Member(Members + i), "bench")))));
        world.Load(rows =>
        {
            ImmutableArray<CompanyId> all = [.. rows.Members.Rows.Keys];
            ImmutableArray<ReadyMark> ready = [.. all[..66].Select(x => new ReadyMark(x, At(0)))];
            foreach ((Digest id, MemberProposal each) in rows.Proposals.Rows)
            {
                rows.Proposals.Put(id, each with { Votes = all, Ready = ready });
            }

            for (int i = 0; i < Members * (LedgerLimits.KeyChangesAheadMax - 1); i++)
            {
                KeyChange key = new KeyChange.VotingKey(new(Hash(10_000 + i)), new byte[64]);
                MemberChange change = new MemberChange.Rotate(all[i % Members], key);
                rows.MemberHistory.Put(1_000_000 + i, new(change.Id, change, [], [], At(0)));
            }
        });
        world.Watch(Times(Members, i => (i, (Body)new RotateKey(new KeyChange.TlsKey(Hash(~i))))));
    }

    private IEnumerable<(int, Body)> OverFullCalendars() => Times(40, i => (
        Sender(i, 3), (Body)Trip(Along(_full[i % Groups], BackgroundDay, _bookings + i))));

    private void Expiry(BlockWorld world)
    {
        world.Send(OverFullCalendars());
        world.Watch(Smallest(500), 2 * HourMs);
    }

    /// <summary>Trips retire, wake and expire in a block that is then filled with proposals.
    /// </summary>
    private void AllAtOnce(BlockWorld world)
    {
        EndTrips(world);
        WaitingTrips(world, 8, 0);
        SnoozeAll(world);
        (int, Body)[] trips = [.. DayTrips(world, ComplexTariff())];
        world.Send(OverFullCalendars());
        world.Watch(trips, 8 * DayMs);
        world.Watch(trips.Reverse());
    }

    private void Fill(Working rows, BenchEvse[] group)
    {
        Trip[] trips = new Trip[_bookings];
        for (int slot = 0; slot < trips.Length; slot++)
        {
            ProposeTrip body = Trip(Along(group, BackgroundDay, slot));
            TripId id = new(Digest.Of(ProposeTrip.Codec.Encode(body)));
            trips[slot] = TripProposals.Make(rows, id, Company(BackgroundHome), body, body.Legs);
            TripProposals.Hold(rows, trips[slot], HourMs);
            TripRules.Confirm(rows, rows.Trips.Get(id));
        }

        for (int i = 0; i < group.Length; i++)
        {
            rows.Calendar.Put(group[i].Id, [.. trips.Select(
                trip => new Booking(trip.Legs[i].Request.Window, new LegId(trip.Id, i + 1)))]);
            rows.Of(Tables.Booked).Put(rows.Evses.Get(group[i].Id).Published.Location, _bookings);
        }
    }
}
