using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Transport;

/// <summary>
/// Limits unauthenticated clients of the peer port to a few connections per address, each lasting
/// no longer than the handshake timeout.
/// </summary>
/// <param name="wall">The wall clock.</param>
/// <param name="refused">Called for each rejected connection.</param>
/// <param name="isMembers">Returns whether a member was last seen at an address.</param>
internal sealed class Admissions(
    TimeProvider wall, Action<IPAddress, string> refused, Func<IPAddress, bool> isMembers)
{
    private const int NetworkBytesIpv6 = 8;

    private readonly ConcurrentDictionary<IPAddress, int> _unproven = [];

    // Behind an ingress, a member calls from another address than the one that it announces.
    private readonly ConcurrentDictionary<CompanyId, IPAddress> _callers = [];
    private int _all;

    /// <summary>Wraps the whole connection, outside TLS.</summary>
    public ConnectionDelegate Guard(ConnectionDelegate next) => async connection =>
    {
        IPAddress from = SiteOf((connection.RemoteEndPoint as IPEndPoint)?.Address);
        if (!TryEnter(from))
        {
            Leave(from);
            refused(from, "connections");
            connection.Abort(new ConnectionAbortedException("Too many connections."));
            return;
        }

        using Admission admission = new(connection, wall, () => Leave(from))
        {
            NoteMember = member => _callers[member] = from,
        };
        connection.Features.Set(admission);
        try
        {
            await next(connection).ConfigureAwait(false);
        }
        finally
        {
            string? why = admission.IsLate ? "deadline" : admission.IsSecured ? null : "tls";
            if (why is not null)
            {
                refused(from, why);
            }
        }
    };

    /// <summary>Runs inside TLS, and records that it succeeded.</summary>
    public static ConnectionDelegate Secured(ConnectionDelegate next) => connection =>
    {
        connection.Features.Get<Admission>()?.Secure();
        return next(connection);
    };

    private bool TryEnter(IPAddress from) =>
        (Interlocked.Increment(ref _all) <= PeerLimits.UnprovenMax || isMembers(from)
            || _callers.Values.Contains(from))
        & (_unproven.AddOrUpdate(from, 1, (_, count) => count + 1)
            <= PeerLimits.UnprovenPerAddressMax);

    /// <summary>One customer has a whole network of IPv6 addresses, so they count as one.</summary>
    public static IPAddress SiteOf(IPAddress? address)
    {
        if (address is null or { AddressFamily: not AddressFamily.InterNetworkV6 })
        {
            return address ?? IPAddress.None;
        }

        byte[] bytes = address.GetAddressBytes();
        bytes.AsSpan(NetworkBytesIpv6).Clear();
        return address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : new IPAddress(bytes);
    }

    private void Leave(IPAddress from)
    {
        Interlocked.Decrement(ref _all);
        int left = _unproven.AddOrUpdate(from, 0, (_, count) => count - 1);
        if (left == 0)
        {
            // Remove the entry only if it is still 0, because another connection may have arrived.
            _unproven.TryRemove(new KeyValuePair<IPAddress, int>(from, 0));
        }
    }
}

/// <summary>The authentication progress of one accepted connection.</summary>
internal sealed class Admission : IDisposable
{
    private readonly ConnectionContext _connection;
    private readonly Action _leave;
    private readonly ITimer _deadline;
    private int _left;
    private volatile bool _isProven;

    public Admission(ConnectionContext connection, TimeProvider wall, Action leave)
    {
        _connection = connection;
        _leave = leave;
        _deadline = wall.CreateTimer(
            _ =>
            {
                if (!_isProven)
                {
                    IsLate = true;
                    connection.Abort(
                        new ConnectionAbortedException("The handshake timed out."));
                }
            },
            null,
            PeerLimits.HandshakeTimeout,
            Timeout.InfiniteTimeSpan);
    }

    /// <summary>Whether the other side proved its identity on a stream that is open.</summary>
    public bool IsProven => _isProven;

    /// <summary>Remembers that a company on the ledger connects from this address.</summary>
    public Action<CompanyId>? NoteMember { get; init; }

    /// <summary>Whether TLS succeeded.</summary>
    public bool IsSecured { get; private set; }

    /// <summary>Whether the time for a handshake passed without one.</summary>
    public bool IsLate { get; private set; }

    public void Secure() => IsSecured = true;

    public void Prove()
    {
        _isProven = true;
        Leave();
    }

    /// <summary>Cuts the connection at once.</summary>
    public void Cut() =>
        _connection.Abort(new ConnectionAbortedException("The peer stopped responding."));

    public void Dispose()
    {
        _deadline.Dispose();
        Leave();
    }

    private void Leave()
    {
        if (Interlocked.Exchange(ref _left, 1) == 0)
        {
            _leave();
        }
    }
}
