using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Keys;
using Tomada.Node.Roaming.Emsp.Cdrs;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>What a home company says to the CDRs of its cars.</summary>
public sealed class ClearingHandlerTests : IDisposable
{
    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");

    // 6.00 an hour beside the energy.
    private static readonly Tariff s_byTime = new(Currency.Brl, [new TariffElement(
    [
        new PriceComponent(TariffDimension.Energy, 2_000_000, 1),
        new PriceComponent(TariffDimension.Time, 6_000_000, 1),
    ])]);

    private readonly FakeTimeProvider _wall =
        new(DateTimeOffset.Parse("2026-11-23T12:00:00Z", null));

    private readonly Ed25519Key _station = new(Digest.Of([9]).ToArray());
    private readonly byte[] _secret = Digest.Of([8]).ToArray();
    private readonly LocalLedger _ledger;
    private readonly TimeWindow _window;

    public ClearingHandlerTests()
    {
        _ledger = new LocalLedger(BrokerWorld.Company, Rules.Default, _wall);
        Timestamp from = _ledger.Now().Plus(TimeSpan.FromHours(1));
        _window = new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(30)));
        _ledger.Offer(s_evse, _station.Public, from.Plus(TimeSpan.FromDays(10)));
        Apply(new PutTariff(new TariffId(BrokerWorld.Company, "day"), s_byTime));
    }

    public void Dispose()
    {
        _ledger.Dispose();
        _station.Dispose();
    }

    [Theory]
    [InlineData(-10, 4_000)]
    [InlineData(60, 4_600)]
    public void A_sound_CDR_is_accepted_also_of_a_car_that_stayed(int minutes, long amount)
    {
        SessionId session = Charge(_window.Until.Plus(TimeSpan.FromMinutes(minutes)));
        Assert.Equal(amount, _ledger.State.Cdrs[session].Total.Amount);

        ClearingHandler desk = new(_ledger.Desk, NullLogger.Instance);
        desk.Start(_ledger.State);
        desk.Work(TestContext.Current.CancellationToken);
        desk.Work(TestContext.Current.CancellationToken);

        Assert.Equal(CdrState.Accepted, _ledger.State.Cdrs[session].State);
    }

    /// <summary>20 kWh from the window's start on, with a price cap of 40.00.</summary>
    private SessionId Charge(Timestamp until)
    {
        LegRequest request = new(
            s_evse, _window, 18_500, s_byTime.Hash(), new Money(4_000, Currency.Brl),
            LegRequest.HashSecret(_secret));
        Submission held =
            Apply(new ProposeTrip(Digest.Of([7]), PriorityClass.Normal, 60_000, [request]));
        SessionId session = new(new LegId(new TripId(held.Id.Digest), 1), 1);
        Apply(new AnswerLeg(session.Leg, null));

        _wall.SetUtcNow(_window.From.ToDateTimeOffset());
        SessionStart start = new(session, s_evse, _secret, _window.From, 0);
        Apply(new StartSession(start, _station.Sign(start.SignedMessage(_ledger.State.Network))));
        _wall.SetUtcNow(until.ToDateTimeOffset());
        SessionEnd end = new(session, 1, until, 20_000, EndReason.Driver);
        Apply(new EndSession(end, _station.Sign(end.SignedMessage(_ledger.State.Network))));
        return session;
    }

    private Submission Apply(Body body)
    {
        Submission end = _ledger.Submit(body);
        Assert.Equal(Outcome.Applied, end.Outcome);
        return end;
    }
}
