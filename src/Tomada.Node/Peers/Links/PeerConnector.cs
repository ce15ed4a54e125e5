using System.Net;
using System.Net.Sockets;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Discovery;
using Tomada.Node.Peers.Transport;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Links;

/// <summary>Keeps connected with everybody who is known, and with configured addresses.</summary>
/// <param name="self">Whose node this is.</param>
/// <param name="keys">Its keys.</param>
/// <param name="links">Who is connected.</param>
/// <param name="run">Carries a stream until it ends.</param>
/// <param name="wall">Clock.</param>
/// <param name="log">Told of names without an address.</param>
/// <param name="stopping">The node stops.</param>
internal sealed partial class PeerConnector(
    CompanyId self,
    NodeKeys keys,
    PeerLinks links,
    Func<PeerStream, CancellationToken, Task> run,
    TimeProvider wall,
    ILogger log,
    CancellationToken stopping)
{
    /// <summary>Dials a company again and again, until it is forgotten.</summary>
    public async Task KeepConnectedAsync(KnownPeer peer)
    {
        bool waitsForThem = !links.DialsFirst(peer.Company);
        Backoff backoff = new();
        try
        {
            while (!peer.IsForgotten)
            {
                if (waitsForThem)
                {
                    // Of a pair the lower id dials. The other waits, and dials when nobody came:
                    // the lower one may not know where it is, or not reach it.
                    await peer.WaitOrMoveAsync(Jittered(PeerLimits.BackoffMax), stopping)
                        .ConfigureAwait(false);
                }

                long started = wall.GetTimestamp();
                if (!links.IsConnected(peer.Company))
                {
                    await TryDialAsync(peer.EndPoint, stopping).ConfigureAwait(false);
                }

                bool moved = await peer
                    .WaitOrMoveAsync(backoff.Next(wall.GetElapsedTime(started)), stopping)
                    .ConfigureAwait(false);
                if (moved)
                {
                    backoff.Restart();
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The node stops.
        }
    }

    /// <summary>Dials a configured address, whoever is there.</summary>
    public async Task KeepSeedAsync(HostPort seed)
    {
        CompanyId? who = null;
        Backoff backoff = new();
        try
        {
            while (true)
            {
                long started = wall.GetTimestamp();
                if (who is not { } company || !links.IsConnected(company))
                {
                    who = await DialSeedAsync(seed).ConfigureAwait(false);
                }

                TimeSpan wait = who == self
                    // All may share one list of seeds; the name may mean somebody else one day.
                    ? PeerLimits.ResolvePeriod
                    : backoff.Next(wall.GetElapsedTime(started));
                await Task.Delay(wait, wall, stopping).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException)
        {
            // The node stops.
        }
    }

    /// <summary>Tries each address until somebody says who it is: the answer.</summary>
    private async Task<CompanyId?> DialSeedAsync(HostPort seed)
    {
        try
        {
            IPEndPoint[] all = await seed
                .ResolveAsync(PeerLimits.ResolveTimeout, stopping).ConfigureAwait(false);
            foreach (IPEndPoint endPoint in all.Take(PeerLimits.AddressesPerNameMax))
            {
                CompanyId? who =
                    await TryDialAsync(endPoint, stopping).ConfigureAwait(false);
                if (who is not null)
                {
                    return who;
                }
            }
        }
        catch (Exception problem) when (problem is SocketException or TimeoutException)
        {
            LogUnresolved(log, "seed", seed, problem.Message);
        }

        return null;
    }

    /// <summary>Connects once, until it ends: the company that answered, if any.</summary>
    private async Task<CompanyId?> TryDialAsync(IPEndPoint endPoint, CancellationToken stop)
    {
        CompanyId? who = null;
        try
        {
            await PeerDialer.DialAsync(
                endPoint,
                keys,
                async (stream, ended) =>
                {
                    try
                    {
                        await run(stream, ended).ConfigureAwait(false);
                    }
                    finally
                    {
                        who = stream.Claimed;
                    }
                },
                stop).ConfigureAwait(false);
        }
        catch (Exception broken) when (LinkRunner.IsBrokenStream(broken))
        {
            // Refused, unreachable or broken: the caller waits and tries again.
        }

        return who;
    }

    /// <summary>A part of it, from half to all, so that nodes do not act at once.</summary>
    public static TimeSpan Jittered(TimeSpan span) =>
        span * (0.5 + (Random.Shared.NextDouble() / 2));

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot resolve the {Setting} address {Name}: {Problem}")]
    internal static partial void LogUnresolved(
        ILogger logger, string setting, HostPort name, string problem);

    /// <summary>Waits between attempts: doubled each time, up to a bound.</summary>
    private sealed class Backoff
    {
        private TimeSpan _next = PeerLimits.BackoffMin;

        public void Restart() => _next = PeerLimits.BackoffMin;

        /// <summary>The next wait, drawn from half of it to all.</summary>
        /// <param name="lasted">How long the attempt held; one that held was no failure.</param>
        public TimeSpan Next(TimeSpan lasted)
        {
            TimeSpan now = lasted > PeerLimits.BackoffMax ? PeerLimits.BackoffMin : _next;
            _next = now * 2 < PeerLimits.BackoffMax ? now * 2 : PeerLimits.BackoffMax;
            return Jittered(now);
        }
    }
}
