using System.Collections.Immutable;
using System.Globalization;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// Ten companies whose cars charge at one another's stations hour after hour, through the ledger's
/// own rules: every trip is reserved, answered, charged, accepted and settled.
/// </summary>
internal sealed class GrowthWorld : GrowthChain
{
    public const int Companies = 10;

    /// <summary>Reserved, answered, started, ended, acknowledged and accepted.</summary>
    public const int TransactionsOfTrip = 6;

    private const int EvsesOfOne = 60;

    private static readonly Tariff s_price = new(
        Currency.Brl,
        [new TariffElement([new PriceComponent(TariffDimension.Energy, 1_990_000, 1)])]);

    private ImmutableArray<Charge> _charging = [];
    private long _trips;

    /// <param name="first">Keys of the company whose node may keep it all.</param>
    /// <param name="start">When the network was founded.</param>
    /// <param name="made">Told of each block.</param>
    public GrowthWorld(NodeKeys first, Timestamp start, Action<AppliedBlock> made)
        : base(Companies, first, start, made) => Publish();

    /// <summary>Trips that were asked for.</summary>
    public long Trips => _trips;

    /// <summary>
    /// One hour: what was reserved an hour ago charges, and so many new trips are reserved for the
    /// next.
    /// </summary>
    public void PassHour(int trips)
    {
        long hour = (State.Time.UnixMs / HourMs) + 1;
        At(hour, 1, _charging.Select(Start));
        ImmutableArray<Charge> next = Reserve(hour, trips);
        At(hour, 50, _charging.Select(End));
        At(hour, 51, _charging.Select(each => (each.Home, (Body)new AcknowledgeCdr(each.Session))));
        At(hour, 52, _charging.Select(each => (each.Home, (Body)new AcceptCdr(each.Session))));
        if (hour % 24 == 0)
        {
            Settle(hour);
        }

        if (hour % (20 * 24) == 0)
        {
            At(hour, 56, Offers());
        }

        _charging = next;
    }

    private ImmutableArray<Charge> Reserve(long hour, int trips)
    {
        TimeWindow window = new(new((hour + 1) * HourMs), new((hour + 2) * HourMs));
        Timestamp asking = new((hour * HourMs) + (2 * 60_000));
        Timestamp answering = asking.Plus(TimeSpan.FromSeconds(5));
        SortedDictionary<TripId, Charge> asked = [];
        List<SignedTransaction> proposals = [];
        for (int i = 0; i < trips; i++)
        {
            long trip = _trips++;
            int owner = (int)(trip % Companies);
            int home = (int)((trip / Companies) + owner + 1) % Companies;
            EvseId evse = Evse(owner, (int)(trip / Companies % EvsesOfOne));
            byte[] secret = Digest.Of(BitConverter.GetBytes(trip)).ToArray();
            SignedTransaction proposal = Sign(asking, home, new ProposeTrip(
                Digest.Of(secret),
                PriorityClass.Normal,
                30_000,
                [
                    new LegRequest(
                        evse, window, 20_000, s_price.Hash(), new Money(5_000, Currency.Brl),
                        LegRequest.HashSecret(secret)),
                ]));
            proposals.Add(proposal);
            TripId id = new(proposal.Id.Digest);
            asked[id] = new Charge(
                owner, home, new SessionId(new LegId(id, 1), 1), evse, secret, window);
        }

        Append(asking, proposals);
        Append(answering, asked.Values.Select(
            each => Sign(answering, each.Owner, new AnswerLeg(each.Session.Leg, null))));
        return [.. asked.Values];
    }

    private static (int Company, Body Body) Start(Charge each) => (each.Owner, new StartSession(
        new SessionStart(each.Session, each.Evse, each.Secret, each.Window.From, 1_000_000),
        Signature));

    private static (int Company, Body Body) End(Charge each) => (each.Owner, new EndSession(
        new SessionEnd(
            each.Session,
            1,
            each.Window.From.Plus(TimeSpan.FromMinutes(40)),
            1_018_500,
            EndReason.Complete),
        Signature));

    private void Publish()
    {
        long hour = State.Time.UnixMs / HourMs;
        At(hour, 1, Ids.SelectMany((company, i) => new (int, Body)[]
        {
            (i, new PutTariff(new TariffId(company, "day"), s_price)),
            (i, new PutLocation(
                new LocationId(company, "site"), "Posto", "BR-101", "Salvador", -12_970_000,
                -38_500_000, "America/Bahia")),
        }));
        At(hour, 2, Evses().Select(each => (each.Company, (Body)new PutEvse(
            each.Evse,
            new LocationId(each.Evse.Company, "site"),
            Key(1_000),
            [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000)],
            new TariffId(each.Evse.Company, "day")))));
        At(hour, 3, Offers());
    }

    private IEnumerable<(int Company, Body Body)> Offers() => Evses().Select(each => (
        each.Company,
        (Body)new SetEvseAvailability(
            each.Evse, Availability.Available, State.Time.Plus(TimeSpan.FromDays(29)))));

    private IEnumerable<(int Company, EvseId Evse)> Evses() =>
        Enumerable.Range(0, Companies).SelectMany(company =>
            Enumerable.Range(0, EvsesOfOne).Select(number => (company, Evse(company, number))));

    private EvseId Evse(int company, int number) => new(
        Ids[company], string.Create(CultureInfo.InvariantCulture, $"evse-{number}"));

    private sealed record Charge(
        int Owner, int Home, SessionId Session, EvseId Evse, byte[] Secret, TimeWindow Window);
}
