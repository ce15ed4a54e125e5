using System.Net;
using System.Threading.RateLimiting;
using Tomada.Node.Peers.Transport;

namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// Places for strangers: a number for all, and a smaller one for each address, so that nobody takes
/// them from everybody else.
/// </summary>
/// <param name="max">For all addresses together.</param>
/// <param name="perAddressMax">For one.</param>
internal sealed class AddressShares(int max, int perAddressMax)
{
    // A limiter runs a timer until it is disposed, so all instances use the same one.
    private static readonly PartitionedRateLimiter<Claim> s_limiter =
        PartitionedRateLimiter.CreateChained(
            PartitionedRateLimiter.Create((Claim claim) => Limit(claim.Shares, claim.Max)),
            PartitionedRateLimiter.Create((Claim claim) => Limit(claim, claim.PerAddressMax)));

    /// <summary>A place until it is disposed; null when there is none for the address.</summary>
    public IDisposable? TryTake(IPAddress? address)
    {
        RateLimitLease lease =
            s_limiter.AttemptAcquire(new(this, Admissions.SiteOf(address), max, perAddressMax));
        return lease.IsAcquired ? lease : null;
    }

    /// <summary>The same, and refuses the request when there is none.</summary>
    /// <param name="context">The request.</param>
    /// <param name="what">What there are too many of, for a person.</param>
    public IDisposable Take(HttpContext context, string what) =>
        TryTake(context.Connection.RemoteIpAddress)
        ?? throw ApiProblem.Busy(
            $"Too many {what} are open. Close one, or retry later.");

    private static RateLimitPartition<T> Limit<T>(T key, int places) =>
        RateLimitPartition.GetConcurrencyLimiter(key, _ => new() { PermitLimit = places });

    private sealed record Claim(AddressShares Shares, IPAddress Holder, int Max, int PerAddressMax);
}
