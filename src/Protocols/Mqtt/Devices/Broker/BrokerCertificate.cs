using System.Collections.Immutable;
using System.Net;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// What the broker shows at a TLS handshake. It is made anew before it ends, and when a device
/// comes to an address of this machine that it does not name; connections that stand go on.
/// </summary>
/// <param name="authority">Signs it.</param>
/// <param name="listen">Where the broker listens.</param>
/// <param name="names">How devices find it besides.</param>
/// <param name="wall">The wall clock.</param>
internal sealed class BrokerCertificate(
    DeviceAuthority authority, IPAddress listen, IReadOnlyList<string> names, TimeProvider wall)
{
    private readonly Lock _gate = new();
    private Shown? _shown;

    /// <summary>For a device that came to this endpoint.</summary>
    public SslStreamCertificateContext For(EndPoint? at)
    {
        string? address = at is IPEndPoint { Address: { IsIPv6LinkLocal: false } own }
            ? $"{(own.IsIPv4MappedToIPv6 ? own.MapToIPv4() : own)}"
            : null;
        lock (_gate)
        {
            if (_shown is null || wall.GetUtcNow() >= _shown.RenewAt
                || (address is not null && !_shown.Names.Contains(address)))
            {
                _shown = Make(address);
            }

            return _shown.Context;
        }
    }

    /// <summary>The one before is left to whoever is in a handshake with it.</summary>
    private Shown Make(string? address)
    {
        ImmutableSortedSet<string> all =
            BrokerNames.Of(listen, address is null ? names : [.. names, address]);
        X509Certificate2 made = authority.ForBroker(all, wall);
        return new Shown(
            SslStreamCertificateContext.Create(made, null, offline: true),
            all, authority.RenewalOf(made));
    }

    private sealed record Shown(
        SslStreamCertificateContext Context, ImmutableSortedSet<string> Names,
        DateTimeOffset RenewAt);
}
