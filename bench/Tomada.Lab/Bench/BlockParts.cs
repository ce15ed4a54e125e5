using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Lab.Bench.BlockWorld;

namespace Tomada.Lab.Bench;

/// <summary>An EVSE that can be reserved.</summary>
/// <param name="Owner">The number of its CPO.</param>
/// <param name="Id">Its ID.</param>
/// <param name="Tariff">The hash of its tariff.</param>
/// <param name="Currency">The currency of its tariff.</param>
internal sealed record BenchEvse(int Owner, EvseId Id, Digest Tariff, Currency Currency)
{
    public LegRequest Leg(long fromMs, long lengthMs = 5 * MinuteMs) => new(
        Id, new TimeWindow(At(fromMs), At(fromMs + lengthMs)), LedgerLimits.EnergyWhMax, Tariff,
        new Money(1_000_000, Currency), BlockParts.SecretHash);
}

/// <summary>The EVSEs, tariffs, trips and sessions that the block cases are made of.</summary>
internal static class BlockParts
{
    public const int Legs = LegId.NumberMax;

    private static readonly byte[] s_secret = new byte[32];

    public static Digest SecretHash { get; } = LegRequest.HashSecret(s_secret);

    public static IEnumerable<T> Times<T>(int count, Func<int, T> make) =>
        Enumerable.Range(0, count).Select(make);

    /// <summary>Gives the first transactions to member 0, and the rest to the others in turn.
    /// </summary>
    public static int Sender(int number, int first) =>
        number < first ? 0 : 1 + ((number - first) % (Members - 2));

    /// <summary>Publishes and offers EVSEs, each at a location of its own.</summary>
    public static BenchEvse[] Publish(
        this BlockWorld world,
        int count,
        Func<int, int>? ownerOf = null,
        OcpiTariff? ocpi = null,
        Func<int, OpenHours>? hoursOf = null,
        Currency? currency = null)
    {
        string name = $"e{world.State.Height}";
        Tariff plain = ClearingWorld.Price with { Currency = currency ?? Currency.Brl };
        int[] owners = [.. Times(count, ownerOf ?? (_ => Members - 1))];
        world.Send(owners.Distinct().Select(owner => (owner, ocpi is null
            ? (Body)new PutTariff(TariffOf(owner), plain)
            : new PutOcpiTariff(TariffOf(owner), ocpi))));
        BenchEvse[] evses = [.. owners.Select((owner, i) => new BenchEvse(
            owner, new EvseId(Company(owner), $"{name}-{i}"),
            world.State.TariffHashes[TariffOf(owner)], plain.Currency))];
        world.Send(
            owners.Select((owner, i) => (owner, (Body)Location(Site(i), hoursOf?.Invoke(i)))));
        world.Send(owners.Select((owner, i) => (owner, (Body)new PutEvse(
            evses[i].Id, Site(i), Station.Public,
            [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000)],
            TariffOf(owner)))));
        Timestamp until = new(world.State.Time.UnixMs + (29 * DayMs));
        world.Send(evses.Select(each => (
            each.Owner, (Body)new SetEvseAvailability(each.Id, Availability.Available, until))));
        return evses;

        TariffId TariffOf(int owner) => new(Company(owner), name);

        LocationId Site(int i) => new(Company(owners[i]), $"{name}-{i}");
    }

    /// <summary>Returns a location in a time zone with daylight saving time.</summary>
    public static PutLocation Location(LocationId id, OpenHours? hours) =>
        new(id, "Stop", "Ruta 5", "Talca", 0, 0, "America/Santiago", hours);

    public static ProposeTrip Trip(
        IEnumerable<LegRequest> legs, IEnumerable<IEnumerable<LegRequest>>? others = null) => new(
        Digest.Zero, PriorityClass.Normal, HourMs, [.. legs],
        Wait: others is null
            ? null
            : new WaitRequest(At(19 * DayMs), [.. others.Select(ImmutableArray.CreateRange)]));

    /// <summary>Returns consecutive legs of five minutes, one at each EVSE.</summary>
    public static IEnumerable<LegRequest> Along(IEnumerable<BenchEvse> evses, int day, int slot) =>
        evses.Select((evse, i) => evse.Leg((day * DayMs) + ((slot + i) * 5 * MinuteMs)));

    /// <summary>Reserves and confirms trips of one leg.</summary>
    public static LegId[] Confirm(this BlockWorld world, IEnumerable<(int, LegRequest)> legs)
    {
        LegId[] ids =
        [
            .. world.Send(legs.Select(each => (each.Item1, (Body)Trip([each.Item2]))))
                .Select(trip => new LegId(trip, 1)),
        ];
        world.Send(ids.Select(id => (world.OwnerOf(id), (Body)new AnswerLeg(id, null))));
        return ids;
    }

    public static void Start(this BlockWorld world, IEnumerable<LegId> legs) =>
        world.Send(legs.Select(id => (world.OwnerOf(id), (Body)new StartSession(
            new SessionStart(
                new SessionId(id, 1), world.RequestOf(id).Evse, s_secret,
                world.RequestOf(id).Window.From, 0),
            new byte[64]))));

    /// <summary>Returns the end of a session, a second after its last reading.</summary>
    public static (int, Body) End(this BlockWorld world, LegId id, long moreWh)
    {
        Session session = world.State.Sessions[new SessionId(id, 1)];
        SessionEnd end = new(
            session.Id, session.LastSequence + 1, new Timestamp(session.LastAt.UnixMs + 1_000),
            session.LastMeterWh + moreWh, EndReason.Complete);
        byte[] signature = Station.Sign(end.SignedMessage(world.State.Network));
        return (world.OwnerOf(id), new EndSession(end, signature));
    }

    public static int OwnerOf(this BlockWorld world, LegId id) =>
        NumberOf(world.RequestOf(id).Evse.Company);

    public static int NumberOf(CompanyId company) =>
        int.Parse(company.Value[3..], System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>
    /// Returns a tariff whose elements all cut a session at other times, ages and energies, and
    /// mostly fail only at the last restriction that is checked.
    /// </summary>
    public static OcpiTariff ComplexTariff(int variant = 0, bool pricesNoShows = false) => new(
        Currency.Brl,
        TaxIncluded.No,
        [
            .. Times(LedgerLimits.TariffElementsMax, i => new OcpiElement(
                [
                    .. Enum.GetValues<PriceDimension>().Select(
                        type => new OcpiPrice(type, 1_000 + variant + i, 100_000 + i, 1 + i)),
                ],
                new PriceRestrictions(
                    TimeOnly.MinValue.AddMinutes((44 * i) + 7),
                    TimeOnly.MinValue.AddMinutes((44 * i) + 3),
                    new DateOnly(2020, 1, 1), new DateOnly(2040, 1, 1),
                    MinWh: pricesNoShows ? null : 1 + (37 * i), MaxWh: 990_000 - (1_111 * i),
                    MaxPowerW: 900_000_000,
                    MinDurationS: (2_690 * i) + 11, MaxDurationS: (2_690 * i) + 1_511,
                    Days: [.. Enum.GetValues<Weekday>()],
                    Reservation: pricesNoShows ? (ReservationKind)(1 + (i % 2)) : null))),
        ],
        null,
        null,
        ZoneData.Newest);

    /// <summary>
    /// Returns the most spans and exceptions. The location is open on the day, but that is found
    /// last. It is closed in the last minute of day 40.
    /// </summary>
    public static OpenHours ComplexHours(int day) => new(
        [
            .. Times(57, i => new OpenSpan((Weekday)(1 + (i % 7)), (25 * i) + 1, (25 * i) + 2)),
            .. Enum.GetValues<Weekday>().Select(each => new OpenSpan(each, 0, OpenSpan.DayMinutes)),
        ],
        [.. Times(LedgerLimits.OpenSpansMax, i => Second((day * DayMs) + (i * 1_333_333)))],
        [.. Times(LedgerLimits.OpenSpansMax, i => Second(((41 + i) * DayMs) - MinuteMs))]);

    private static TimeWindow Second(long fromMs) => new(At(fromMs), At(fromMs + 1_000));

    private static LegRequest RequestOf(this BlockWorld world, LegId id) =>
        world.State.Trips[id.Trip].Legs[id.Number - 1].Request;
}
