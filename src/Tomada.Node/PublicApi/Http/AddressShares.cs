using System.Net;
using System.Net.Sockets;

namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// Places for strangers: a number for all, and a smaller one for each address, so that nobody takes
/// them from everybody else.
/// </summary>
/// <param name="max">For all addresses together.</param>
/// <param name="perAddressMax">For one.</param>
internal sealed class AddressShares(int max, int perAddressMax)
{
    private const int Ipv6PrefixBytes = 8;

    private readonly Dictionary<IPAddress, int> _taken = [];
    private int _all;

    /// <summary>A place until it is disposed; null when there is none for the address.</summary>
    public IDisposable? TryTake(IPAddress? address)
    {
        IPAddress holder = HolderOf(address);
        lock (_taken)
        {
            int own = _taken.GetValueOrDefault(holder);
            if (_all == max || own == perAddressMax)
            {
                return null;
            }

            _all++;
            _taken[holder] = own + 1;
        }

        return new Place(this, holder);
    }

    /// <summary>The same, and refuses the request when there is none.</summary>
    /// <param name="context">The request.</param>
    /// <param name="what">What there are too many of, for a person.</param>
    public IDisposable Take(HttpContext context, string what) =>
        TryTake(context.Connection.RemoteIpAddress)
        ?? throw new ApiProblemException(ApiProblem.Busy(
            $"Too many {what} are open. Close one, or retry later."));

    /// <summary>An IPv4 address, or the /64 that one IPv6 subscriber holds.</summary>
    public static IPAddress HolderOf(IPAddress? address)
    {
        if (address is null)
        {
            return IPAddress.None;
        }

        if (address.IsIPv4MappedToIPv6)
        {
            return address.MapToIPv4();
        }

        if (address.AddressFamily != AddressFamily.InterNetworkV6)
        {
            return address;
        }

        byte[] bytes = address.GetAddressBytes();
        bytes.AsSpan(Ipv6PrefixBytes).Clear();
        return new IPAddress(bytes);
    }

    private void Leave(IPAddress holder)
    {
        lock (_taken)
        {
            _all--;
            if (--_taken[holder] == 0)
            {
                _taken.Remove(holder);
            }
        }
    }

    private sealed class Place(AddressShares shares, IPAddress holder) : IDisposable
    {
        private int _left;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _left, 1) == 0)
            {
                shares.Leave(holder);
            }
        }
    }
}
