using System.Net;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Authentication;

namespace Tomada.Node.Chain.Tests.Peers;

public sealed class RejectionLogTests
{
    private readonly FakeTimeProvider _wall = new();

    [Fact]
    public void Refusals_are_logged_until_they_are_many_and_the_rest_is_told_as_a_number()
    {
        Lines lines = new();
        RejectionLog log = new(lines, _wall);
        for (int i = 0; i < PeerLimits.RefusalLogsMax + 7; i++)
        {
            log.Connection(IPAddress.Loopback, "tls");
        }

        Assert.Equal(PeerLimits.RefusalLogsMax, lines.All.Count);
        _wall.Advance(PeerLimits.RefusalLogPeriod);
        log.Handshake("br-aaa", PeerRefusal.Tag);
        Assert.Contains("(7 earlier messages suppressed)", lines.All[^1], StringComparison.Ordinal);
        Assert.Contains("invitation codes", lines.All[^1], StringComparison.Ordinal);
    }

    private sealed class Lines : ILogger
    {
        public List<string> All { get; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) => All.Add(formatter(state, exception));
    }
}
