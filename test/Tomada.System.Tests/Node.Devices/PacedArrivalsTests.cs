using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.Devices.Tests;

/// <summary>Devices behind a foreign broker, which cannot be slowed.</summary>
public class PacedArrivalsTests
{
    private readonly FakeTimeProvider _wall = new();
    private readonly Channel<Received> _desks = Channel.CreateUnbounded<Received>();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Who_sends_too_fast_waits_in_order_and_others_do_not()
    {
        PacedArrivals arrivals = new(_desks.Writer, _wall);
        const int Sent = DeviceLimits.RateBurst + 3;
        for (int seq = 1; seq <= Sent; seq++)
        {
            await arrivals.WriteAsync(Message(BrokerWorld.Car, seq), Stop);
        }

        await arrivals.WriteAsync(Message(BrokerWorld.Other, 1), Stop);
        Assert.Equal(DeviceLimits.RateBurst + 1, _desks.Reader.Count);
        List<long> heard = [];
        while (heard.Count < Sent)
        {
            Received next = await NextAsync();
            if (next.From == BrokerWorld.Car)
            {
                heard.Add(next.Envelope.Seq);
            }
        }

        Assert.Equal(Enumerable.Range(1, Sent).Select(each => (long)each), heard);
    }

    [Fact]
    public async Task What_waits_has_a_bound()
    {
        PacedArrivals arrivals = new(_desks.Writer, _wall);
        const int Kept = DeviceLimits.RateBurst + BrokerLimits.EarlyMax;
        for (int seq = 1; seq <= Kept + 5; seq++)
        {
            await arrivals.WriteAsync(Message(BrokerWorld.Car, seq), Stop);
        }

        long last = 0;
        for (int i = 0; i < Kept; i++)
        {
            last = (await NextAsync()).Envelope.Seq;
        }

        Assert.Equal(Kept, last);
        _wall.Advance(TimeSpan.FromSeconds(1));
        Assert.False(_desks.Reader.TryRead(out _));
    }

    [Fact]
    public void Nobody_is_too_fast_because_the_desks_are_behind()
    {
        Channel<Received> full = Channel.CreateBounded<Received>(1);
        PacedArrivals arrivals = new(full.Writer, _wall);
        Assert.True(arrivals.TryWrite(Message(BrokerWorld.Other, 1)));
        for (int tries = 0; tries < DeviceLimits.RateBurst; tries++)
        {
            Assert.False(arrivals.TryWrite(Message(BrokerWorld.Car, 1)));
        }

        for (int seq = 1; seq <= DeviceLimits.RateBurst; seq++)
        {
            Assert.True(full.Reader.TryRead(out _));
            Assert.True(arrivals.TryWrite(Message(BrokerWorld.Car, seq)));
        }

        Assert.True(full.Reader.TryRead(out Received? last));
        Assert.Equal(DeviceLimits.RateBurst, last.Envelope.Seq);
    }

    /// <summary>Time goes on until there is one.</summary>
    private async Task<Received> NextAsync()
    {
        await Eventually.UntilAsync(() =>
        {
            if (_desks.Reader.Count == 0)
            {
                _wall.Advance(TimeSpan.FromSeconds(1) / DeviceLimits.RatePerSecond);
            }

            return _desks.Reader.Count > 0;
        });
        return await _desks.Reader.ReadAsync(Stop);
    }

    private static Received Message(DeviceAddress from, long seq)
    {
        byte[] payload = Envelope.Encode(
            new MessageId(Guid.CreateVersion7()), new(0), 1, seq, new StateBody(true, "1"));
        Assert.True(Envelope.TryDecode(payload, out Envelope? envelope, out string? why), why);
        return new Received(from, new UpTopic.State(), envelope, null);
    }
}
