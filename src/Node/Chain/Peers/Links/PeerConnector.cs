using System.Net;
using System.Net.Sockets;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Discovery;
using Tomada.Node.Peers.Transport;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Links;

/// <summary>Keeps connections open to every known peer and every seed address.</summary>
/// <param name="self">This node's company.</param>
/// <param name="keys">Its keys.</param>
/// <param name="links">Who is connected.</param>
/// <param name="run">Runs a stream until it ends.</param>
/// <param name="failures">Receives the result of each attempt.</param>
/// <param name="wall">The wall clock.</param>
/// <param name="stopping">Signals that the node is stopping.</param>
internal sealed class PeerConnector(
    CompanyId self,
    NodeKeys keys,
    PeerLinks links,
    Func<PeerStream, CancellationToken, Task> run,
    DialFailures failures,
    TimeProvider wall,
    CancellationToken stopping)
{
    /// <summary>Redials a company until it is forgotten.</summary>
    public async Task KeepConnectedAsync(KnownPeer peer)
    {
        bool waitsForThem = !links.DialsFirst(peer.Company);
        TimeSpan pause = TimeSpan.Zero;
        try
        {
            while (!peer.IsForgotten)
            {
                if (waitsForThem)
                {
                    // The lower company ID dials. The other waits, then dials itself, because the
                    // lower one may not know its address or be able to reach it.
                    await peer.WaitOrMoveAsync(Jittered(PeerLimits.BackoffMax), stopping)
                        .ConfigureAwait(false);
                }

                long started = wall.GetTimestamp();
                if (!links.IsConnected(peer.Company))
                {
                    await DialAsync(new(peer.Company, null), peer.At.Address).ConfigureAwait(false);
                }

                pause = NextPause(pause, started);
                if (await peer.WaitOrMoveAsync(Jittered(pause), stopping).ConfigureAwait(false))
                {
                    pause = TimeSpan.Zero;
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The node stops.
        }
    }

    /// <summary>Keeps dialing a seed address, whichever company is there.</summary>
    public async Task KeepSeedAsync(HostPort seed)
    {
        CompanyId? who = null;
        TimeSpan pause = TimeSpan.Zero;
        try
        {
            while (true)
            {
                long started = wall.GetTimestamp();
                if (who is not { } company || !links.IsConnected(company))
                {
                    who = await DialAsync(new(null, seed), seed).ConfigureAwait(false);
                }

                // A shared seed list includes this node, but the name may point elsewhere later.
                pause = NextPause(pause, started);
                TimeSpan wait = who == self ? PeerLimits.ResolvePeriod : Jittered(pause);
                await Task.Delay(wait, wall, stopping).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException)
        {
            // The node stops.
        }
    }

    /// <summary>
    /// Tries each address of a name, and runs the first connection to its end on which the expected
    /// company identifies itself. Returns that company.
    /// </summary>
    private async Task<CompanyId?> DialAsync(DialTarget target, HostPort name)
    {
        IPEndPoint[] all;
        try
        {
            all = await name
                .ResolveAsync(PeerLimits.ResolveTimeout, stopping).ConfigureAwait(false);
        }
        catch (Exception problem) when (problem is SocketException or TimeoutException)
        {
            failures.Add(target, name, [$"cannot resolve the name ({problem.Message})"]);
            return null;
        }

        List<string> errors = [];
        foreach (IPEndPoint endPoint in all.Take(PeerLimits.AddressesPerNameMax))
        {
            (CompanyId? who, string error) =
                await TryDialAsync(target, endPoint, name.Url).ConfigureAwait(false);
            if (who is not null && who == (target.Company ?? who))
            {
                return who;
            }

            error = who is null ? error : $"the node there belongs to {who}";
            errors.Add(HostPort.Of(endPoint) == name ? error : $"{error} at {endPoint}");
        }

        stopping.ThrowIfCancellationRequested();
        failures.Add(target, name, errors);
        return null;
    }

    /// <summary>
    /// Runs one connection to its end. Returns the company that responded, or else the error.
    /// </summary>
    private async Task<(CompanyId? Who, string Error)> TryDialAsync(
        DialTarget target, IPEndPoint endPoint, PageOrigin? url)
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
                        failures.Remove(target);
                        await run(stream, ended).ConfigureAwait(false);
                    }
                    finally
                    {
                        who = stream.Claimed;
                    }
                },
                stopping,
                url).ConfigureAwait(false);
            return (who, "no node identified itself");
        }
        catch (Exception broken) when (LinkRunner.IsBrokenStream(broken))
        {
            return (who, broken is OperationCanceledException
                ? "no response"
                : broken.GetBaseException().Message.TrimEnd('.'));
        }
    }

    /// <summary>
    /// Returns a random 50 to 100% of a duration, so that nodes do not act in step.
    /// </summary>
    public static TimeSpan Jittered(TimeSpan span) =>
        span * (0.5 + (Random.Shared.NextDouble() / 2));

    /// <summary>Returns the next pause. A connection that lasted long resets the backoff.</summary>
    private TimeSpan NextPause(TimeSpan pause, long started) =>
        new Backoff(PeerLimits.BackoffMin, PeerLimits.BackoffMax)
            .Next(wall.GetElapsedTime(started) > PeerLimits.BackoffMax ? TimeSpan.Zero : pause);
}
