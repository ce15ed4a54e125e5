using System.Net;
using System.Net.Sockets;
using System.Threading.RateLimiting;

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

    // A limiter runs a timer until it is disposed, so all instances use the same one.
    private static readonly PartitionedRateLimiter<Claim> s_limiter =
        PartitionedRateLimiter.CreateChained(
            PartitionedRateLimiter.Create((Claim claim) => Limit(claim.Shares, claim.Max)),
            PartitionedRateLimiter.Create((Claim claim) => Limit(claim, claim.PerAddressMax)));

    /// <summary>A place until it is disposed; null when there is none for the address.</summary>
    public IDisposable? TryTake(IPAddress? address)
    {
        RateLimitLease lease =
            s_limiter.AttemptAcquire(new Claim(this, HolderOf(address), max, perAddressMax));
        return lease.IsAcquired ? lease : null;
    }

    /// <summary>The same, and refuses the request when there is none.</summary>
    /// <param name="context">The request.</param>
    /// <param name="what">What there are too many of, for a person.</param>
    public IDisposable Take(HttpContext context, string what) =>
        TryTake(context.Connection.RemoteIpAddress)
        ?? throw ApiProblem.Busy(
            $"Too many {what} are open. Close one, or retry later.");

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

    private static RateLimitPartition<T> Limit<T>(T key, int places) =>
        RateLimitPartition.GetConcurrencyLimiter(key, _ => new() { PermitLimit = places });

    private sealed record Claim(AddressShares Shares, IPAddress Holder, int Max, int PerAddressMax);
}
