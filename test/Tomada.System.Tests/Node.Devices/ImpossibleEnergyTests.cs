using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Keys;
using Tomada.Node.Roaming.Emsp.Cdrs;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>Another CPO bills a minute at 60 kW, in which 2,283 Wh are plausible.</summary>
public sealed class ImpossibleEnergyTests : IDisposable
{
    private static readonly CompanyId s_cpo = CompanyId.Parse("br-bbb");
    private static readonly EvseId s_evse = new(s_cpo, "dc-1");

    private readonly FakeTimeProvider _wall =
        new(DateTimeOffset.Parse("2026-11-23T12:00:00Z", null));

    private readonly Ed25519Key _station = new(Digest.Of([9]).ToArray());
    private readonly LocalLedger _ledger;
    private readonly SessionStart _start;
    private ClearingHandler _desk;
    private int _seen;

    public ImpossibleEnergyTests()
    {
        _ledger = new LocalLedger(BrokerWorld.Company, Rules.Default, _wall, s_cpo);
        Timestamp from = _ledger.Now().Plus(TimeSpan.FromHours(1));
        _ledger.Offer(s_evse, _station.Public, from.Plus(TimeSpan.FromDays(10)));
        _desk = Restart();
        byte[] secret = Digest.Of([8]).ToArray();
        LegRequest request = new(
            s_evse, new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(30))), 20_000,
            _ledger.State.TariffHashes.Values.Single(), new Money(4_000, Currency.Brl),
            LegRequest.HashSecret(secret));
        Submission held = _ledger.Submit(
            new ProposeTrip(Digest.Of([7]), PriorityClass.Normal, 60_000, [request]));
        LegId leg = new(new TripId(held.Id.Digest), 1);
        AsCpo(new AnswerLeg(leg, null));
        _wall.SetUtcNow(from.ToDateTimeOffset());
        _start = new SessionStart(new SessionId(leg, 1), s_evse, secret, from, 0);
        AsCpo(new StartSession(_start, _station.Sign(_start.SignedMessage(_ledger.State.Network))));
    }

    private CdrState State => _ledger.State.Cdrs[_start.Session].State;

    public void Dispose()
    {
        _ledger.Dispose();
        _station.Dispose();
    }

    [Theory]
    [InlineData(2_283, CdrState.Accepted)]
    [InlineData(2_300, CdrState.Disputed)]
    public void Only_plausible_energy_is_accepted(long energyWh, CdrState state)
    {
        End(energyWh);
        Work();

        Assert.Equal(state, State);
    }

    [Fact]
    public void Power_that_the_CPO_raises_during_the_session_does_not_count()
    {
        PutEvse evse = _ledger.State.Evses[s_evse].Published;
        AsCpo(evse with { Connectors = [evse.Connectors[0] with { MaxPowerW = 1_500_000 }] });
        End(20_000);
        Work();

        Assert.Equal(457, _ledger.State.Of(Tables.Disputes)[_start.Session].Admitted.Amount);
    }

    [Fact]
    public void A_CDR_that_was_accepted_while_the_node_was_down_is_disputed_after_the_restart()
    {
        End(20_000);
        _wall.Advance(TimeSpan.FromDays(4));
        AsCpo(new ClosePeriod(1));
        Assert.Equal(CdrState.Accepted, State);

        _desk = Restart();
        Work();

        Assert.Single(_ledger.State.Of(Tables.Disputes));
    }

    [Fact]
    public void A_dispute_that_the_staff_withdrew_is_not_sent_again()
    {
        End(20_000);
        Work();
        _ledger.Submit(new WithdrawDispute(_start.Session));
        long height = _ledger.State.Height;

        _desk = Restart();
        Work();

        Assert.Equal((CdrState.Accepted, height), (State, _ledger.State.Height));
    }

    private ClearingHandler Restart()
    {
        ClearingHandler desk = new(_ledger.Desk, NullLogger.Instance);
        desk.Start(_ledger.State);
        _seen = _ledger.Blocks.Count;
        return desk;
    }

    private void Work()
    {
        foreach (AppliedBlock block in _ledger.Blocks.Skip(_seen))
        {
            _desk.On(block);
        }

        _desk.Work(TestContext.Current.CancellationToken);
        _desk.Work(TestContext.Current.CancellationToken);
    }

    private void End(long energyWh)
    {
        Timestamp at = _start.At.Plus(TimeSpan.FromMinutes(1));
        _wall.SetUtcNow(at.ToDateTimeOffset());
        SessionEnd end = new(_start.Session, 1, at, energyWh, EndReason.Driver);
        AsCpo(new EndSession(end, _station.Sign(end.SignedMessage(_ledger.State.Network))));
    }

    private void AsCpo(Body body) =>
        Assert.Equal(Outcome.Applied, _ledger.Submit(s_cpo, body).Outcome);
}
