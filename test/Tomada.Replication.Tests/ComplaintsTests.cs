using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Cluster;
using Tomada.Simulation.Consensus;
using Xunit;
using static Tomada.Replication.Tests.Companies;

namespace Tomada.Replication.Tests;

/// <summary>C has left the network, and leader A ignores what it sends.</summary>
public class ComplaintsTests
{
    private const int BaseTimeoutMs = 100;

    private LedgerState _state = LedgerState.FromGenesis(Three);
    private long _number;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_former_member_is_protected_while_it_has_an_open_matter(bool owesPenalty)
    {
        LegId leg = owesPenalty ? BreakLegOfC() : new LegId(new TripId(Digest.Zero), 1);
        Apply(C, new Leave());
        Digest leave = new MemberChange.Depart(C).Id;
        Apply(A, new Ready(leave, _state.Height, _state.Tip, _state.Time));
        Apply(B, new Ready(leave, _state.Height, _state.Tip, _state.Time));
        Assert.Contains(C, _state.Parties.Keys);
        PendingQueue pending = new();
        pending.Add(Sign(C, new DisputeCdr(
            leg, DisputeReason.OtherSide, Digest.Zero, Money.Zero(Currency.Brl))));

        Complaints complaints = new(B);
        foreach (long nowMs in new[] { 0, ReplicationLimits.ComplaintFactor * BaseTimeoutMs })
        {
            AppliedBlock block = Apply(A, Site(A));
            complaints.OnBlock(block, pending, _state, _state.Time, nowMs);
        }

        Assert.Equal(owesPenalty, complaints.Against(A, BaseTimeoutMs));
    }

    private LegId BreakLegOfC()
    {
        EvseId evse = ClusterCompanies.Evse(C, 1);
        TariffId tariff = ClusterCompanies.TariffOf(C);
        Timestamp from = ClusterCompanies.Epoch.Plus(TimeSpan.FromHours(1));
        Timestamp until = from.Plus(TimeSpan.FromHours(1));
        Apply(C, Site(C));
        Apply(C, new PutTariff(tariff, ClusterCompanies.Price(C)));
        Apply(C, new PutEvse(
            evse, Site(C).Location, ClusterCompanies.StationKey(evse),
            [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 60_000)], tariff));
        Apply(C, new SetEvseAvailability(evse, Availability.Available, until));
        LegRequest request = new(
            evse, new TimeWindow(from, until), 1_000, _state.TariffHashes[tariff],
            new Money(10_000, Currency.Brl), Digest.Zero);
        Apply(A, new ProposeTrip(Digest.Zero, PriorityClass.Normal, 30_000, [request]));
        LegId leg = _state.Holds.Keys.Single();
        Apply(C, new AnswerLeg(leg, null));
        Apply(C, new BreakLeg(new LegBreak(leg, evse, BreakReason.Faulted, _state.Time), null));
        return leg;
    }

    private SignedTransaction Sign(CompanyId company, Body body) => SignedTransaction.Sign(
        new Transaction(
            _state.Network, company, 0, ++_number, _state.Time.Plus(TimeSpan.FromMinutes(1)), body),
        ClusterCompanies.IdentityOf(company));

    private AppliedBlock Apply(CompanyId company, Body body)
    {
        AppliedBlock block = BlockExecution.Build(
            _state, [Sign(company, body)], _state.Time.Plus(TimeSpan.FromSeconds(1)), A,
            _state.Height == 0 ? null : [1], StandInSignatures.Verify);
        Assert.Equal(Outcome.Applied, block.Entries.OfType<TransactionEntry>().Single().Outcome);
        _state = block.After;
        return block;
    }
}
