using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Cluster;

namespace Tomada.Replication.Tests;

/// <summary>Acceptances that confirm nothing wait a moment for those of the other owners.</summary>
public sealed class EarlyAcceptanceTests
{
    private const long MinuteMs = 60_000;

    private readonly SmallNetwork _network = new(Companies.Three);
    private long _number;
    private int _trips;

    public EarlyAcceptanceTests()
    {
        foreach (CompanyId owner in _network.Running)
        {
            EvseId evse = ClusterCompanies.Evse(owner, 1);
            PutLocation site = Companies.Site(owner);
            TariffId tariff = ClusterCompanies.TariffOf(owner);
            Submit(owner, site);
            Submit(owner, new PutTariff(tariff, ClusterCompanies.Price(owner)));
            Submit(owner, new PutEvse(
                evse, site.Location, ClusterCompanies.StationKey(evse),
                [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000)],
                tariff));
            Submit(owner, new SetEvseAvailability(
                evse, Availability.Available, _network.Now.Plus(TimeSpan.FromHours(12))));
        }
    }

    private LedgerState State => _network[Companies.A].State;

    [Theory]
    [InlineData(1, 2, 3)]
    [InlineData(2, 3, 1)]
    [InlineData(3, 1, 2)]
    public void Owners_who_answer_at_once_share_the_block_that_confirms(
        int first, int second, int last)
    {
        TripId trip = Propose();
        long held = State.Height;

        Accept(trip, first);
        Accept(trip, second);
        Assert.Equal(held, State.Height);
        Accept(trip, last);

        Assert.Equal((held + 1, TripState.Confirmed), (State.Height, State.Trips[trip].State));
    }

    [Fact]
    public void When_the_others_are_silent_it_gets_a_block_and_the_next_one_waits_anew()
    {
        TripId trip = Propose();
        foreach (int leg in (int[])[2, 3])
        {
            Accept(trip, leg);
            Assert.Equal(LegState.Held, State.Trips[trip].Legs[leg - 1].State);
            Assert.All(_network.Running, each => Assert.InRange(
                _network[each].WakeAtMs - _network.NowMs, 0, ReplicationLimits.EarlyAcceptanceMs));

            _network.Pass(ReplicationLimits.EarlyAcceptanceMs);

            Assert.Equal(LegState.Accepted, State.Trips[trip].Legs[leg - 1].State);
        }
    }

    [Fact]
    public void Acceptances_of_other_trips_that_keep_coming_do_not_prolong_the_wait()
    {
        (TripId one, TripId other) = (Propose(), Propose());
        long since = _network.NowMs;
        Accept(one, 2);
        TickAt(since + ReplicationLimits.EarlyAcceptanceMs - 1);
        Accept(other, 2);
        Accept(other, 3);
        Assert.Equal(LegState.Held, State.Trips[one].Legs[1].State);

        TickAt(since + ReplicationLimits.EarlyAcceptanceMs);

        Assert.Equal(LegState.Accepted, State.Trips[one].Legs[1].State);
    }

    [Fact]
    public void One_more_than_may_wait_makes_a_block_at_once()
    {
        const int Most = ReplicationLimits.EarlyAcceptancesMax;
        TripId[] trips = [.. Enumerable.Range(0, (Most / 2) + 1).Select(_ => Propose())];
        long held = State.Height;
        for (int i = 0; i <= Most; i++)
        {
            Assert.Equal(held, State.Height);
            Accept(trips[i / 2], 2 + (i % 2));
        }

        Assert.Equal(held + 1, State.Height);
    }

    [Fact]
    public void Any_other_transaction_takes_it_along()
    {
        TripId trip = Propose();
        Accept(trip, 2);

        Submit(Companies.C, Companies.Site(Companies.C, 2));

        Assert.Equal(LegState.Accepted, State.Trips[trip].Legs[1].State);
    }

    [Fact]
    public void A_refusal_does_not_wait()
    {
        TripId trip = Propose();

        Submit(Companies.B, new AnswerLeg(new(trip, 2), Enum.GetValues<RefusalReason>()[0]));

        Assert.Equal(TripState.Refused, State.Trips[trip].State);
    }

    [Fact]
    public void Near_the_deadline_nothing_waits_for_it_would_count_as_silence()
    {
        TripId trip = Propose(decideWithinMs: ReplicationLimits.ClockToleranceMs);

        Accept(trip, 2);

        Assert.Equal(LegState.Accepted, State.Trips[trip].Legs[1].State);
    }

    private void TickAt(long ms) => _network.Running.ForEach(
        each => _network.Give(each, new ReplicatorInput.Tick(ms, _network.Now)));

    private void Accept(TripId trip, int leg) =>
        Submit(_network.Running[leg - 1], new AnswerLeg(new(trip, leg), null));

    private TripId Propose(long decideWithinMs = 30_000)
    {
        long first = ClusterCompanies.Epoch.UnixMs + (++_trips * 60 * MinuteMs);
        TransactionId id = Submit(Companies.A, new ProposeTrip(
            Digest.Zero,
            PriorityClass.Normal,
            decideWithinMs,
            [
                .. _network.Running.Select((owner, i) => new LegRequest(
                    ClusterCompanies.Evse(owner, 1),
                    new TimeWindow(
                        new Timestamp(first + (i * MinuteMs)),
                        new Timestamp(first + ((i + 1) * MinuteMs))),
                    20_000,
                    ClusterCompanies.Price(owner).Hash(),
                    new Money(10_000, Currency.Brl),
                    Digest.Zero)),
            ]));
        return State.Trips[new TripId(id.Digest)].Id;
    }

    private TransactionId Submit(CompanyId company, Body body)
    {
        SignedTransaction signed = SignedTransaction.Sign(
            new Transaction(
                State.Network, company, 0, ++_number, _network.Now.Plus(TimeSpan.FromMinutes(1)),
                body),
            ClusterCompanies.IdentityOf(company));
        _network.Submit(company, signed);
        return signed.Id;
    }
}
