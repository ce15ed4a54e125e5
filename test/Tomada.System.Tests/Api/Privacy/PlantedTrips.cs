using System.Buffers.Binary;
using System.Text;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;
using Tomada.Testing.Driver;

namespace Tomada.Api.Tests.Privacy;

/// <summary>Reserves trips at recognizable EVSEs, and gives each trip another fate.</summary>
internal sealed class PlantedTrips(OneCompany company, long seed)
{
    private const string Mark = "planted";
    private const int Stops = 4;

    private static readonly byte[] s_secret = new byte[32];

    private readonly Dice _dice = new(seed);
    private readonly List<Timestamp> _times = [];

    public EvseId[] Evses { get; } =
        [.. Enumerable.Range(0, Stops + 1).Select(n => new EvseId(OneCompany.Company, Mark + n))];

    public List<TripId> Trips { get; } = [];

    /// <summary>A trip that has charged at its first stop, and has its last stop ahead.</summary>
    public TripId Driven { get; private set; }

    /// <summary>A trip that is complete, and so is archived.</summary>
    public TripId Finished { get; private set; }

    /// <summary>The end of the last window of <see cref="Driven"/>, which is the latest.</summary>
    public Timestamp End { get; private set; }

    public async Task PublishAsync()
    {
        foreach (EvseId evse in Evses)
        {
            Connector plug = new(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000);
            await company.ApplyAsync(
                new PutEvse(evse, OneCompany.Location, null, [plug], OneCompany.TariffName));
            await company.ApplyAsync(new SetEvseAvailability(
                evse, Availability.Available, company.Desk.Now().Plus(TimeSpan.FromDays(20))));
        }
    }

    public async Task PlantAsync()
    {
        LegRequest first = Leg(0, company.OnGrid(2));
        LegRequest last = Leg(1, company.OnGrid(288 * 9));
        Driven = await ReserveAsync(first, last);
        End = last.Window.Until.Plus(TimeSpan.FromHours(20));
        await company.ApplyAsync(new ExtendLeg(new(Driven, 2), End, last.EnergyWh, last.PriceCap));
        _times.Add(End);
        Finished = await ReserveAsync(Leg(2, first.Window.From));

        Assert.False((await ProposeAsync(Trip(last))).IsApplied);
        LegRequest other = Leg(1, last.Window.Until);
        ProposeTrip waiting = Trip(last) with { Wait = new(company.OnGrid(288), [[other]]) };
        Assert.True((await ProposeAsync(waiting)).IsApplied);
        await company.ApplyAsync(new CancelTrip(await ReserveAsync(Later(1), Later(5))));
        await company.ApplyAsync(new MoveLeg(new(await ReserveAsync(Later(3)), 1), Evses[Stops]));
        LegRequest broken = Later(4);
        await company.ApplyAsync(new BreakLeg(
            new(new(await ReserveAsync(broken), 1), broken.Evse, BreakReason.Faulted,
                company.Desk.Now()),
            null));
        TransactionResult held = await ProposeAsync(Trip(Later(6)));
        await company.ApplyAsync(
            new AnswerLeg(new(new(held.Id.Digest), 1), RefusalReason.Occupied));

        await company.JumpToAsync(first.Window.From.Plus(TimeSpan.FromMinutes(12)));
        await ChargeAsync(Driven, first.Window.From);
        await ChargeAsync(Finished, first.Window.From);
    }

    /// <summary>Counts the planted EVSEs in a response, as text or in hexadecimal.</summary>
    public static int CountPlaces(byte[] response) =>
        Count(response, Encoding.ASCII.GetBytes(Mark));

    /// <summary>Counts the times of the planted windows, as text, in CBOR or in hexadecimal.
    /// </summary>
    public int CountWindows(byte[] response) => _times.Sum(time =>
    {
        byte[] number = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(number, time.UnixMs);
        return Count(response, number) + Count(response, Encoding.ASCII.GetBytes($"{time}"));
    });

    private static int Count(byte[] response, byte[] wanted) =>
        response.AsSpan().Count(wanted)
        + response.AsSpan().Count(Encoding.ASCII.GetBytes(Convert.ToHexStringLower(wanted)));

    private static ProposeTrip Trip(params LegRequest[] legs) =>
        new(Digest.Zero, PriorityClass.Normal, 60_000, [.. legs]);

    private LegRequest Later(int day) =>
        Leg(_dice.Int(0, Stops - 1), company.OnGrid((288 * day) + _dice.Int(20, 200)));

    private LegRequest Leg(int evse, Timestamp from)
    {
        LegRequest leg = company.Trip(from).Legs[0] with
        {
            Evse = Evses[evse],
            SecretHash = LegRequest.HashSecret(s_secret),
        };

        // A status that expires at the start of the lead time would reveal the window too.
        _times.AddRange(leg.Window.Until, new(from.UnixMs - Rules.Default.LeadMs));
        return leg;
    }

    private async Task<TransactionResult> ProposeAsync(ProposeTrip trip)
    {
        TransactionResult result = await company.SubmitAsync(trip);
        Trips.Add(new(result.Id.Digest));
        return result;
    }

    private async Task<TripId> ReserveAsync(params LegRequest[] legs)
    {
        TripId id = new((await ProposeAsync(Trip(legs))).Id.Digest);
        await company.ApplyAsync(
            new AcceptLegs([.. legs.Select((_, at) => new LegId(id, at + 1))]));
        return id;
    }

    private async Task ChargeAsync(TripId trip, Timestamp from)
    {
        SessionId session = new(new(trip, 1), 1);
        Timestamp start = from.Plus(TimeSpan.FromMinutes(1));
        await company.ApplyAsync(new UseLeg(session.Leg, s_secret, start));
        await company.ApplyAsync(new ReportLeg(
            session, [new ReportedPeriod(start, Activity.Charging, 10_000)],
            from.Plus(TimeSpan.FromMinutes(11)), ChargeWitness.Backend));
        await company.SubmitAsync(new AcceptCdr(session));
    }
}
