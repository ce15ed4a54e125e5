using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>Where a peer endpoint is found: a DNS name or an address, and a port.</summary>
/// <param name="Host">A DNS name, an IPv4 address, or an IPv6 address without brackets.</param>
/// <param name="Port">1 to 65,535.</param>
public sealed record HostPort(string Host, int Port)
{
    /// <summary>Longest text, in characters; DNS names have at most 253.</summary>
    public const int TextMax = 260;

    private const string Allowed =
        "host:port, such as peer.example.org:8443, 192.0.2.7:8443 or [2001:db8::7]:8443";

    public static Codec<HostPort> Codec { get; } =
        Codecs.Text(3, TextMax).Convert(Parse, each => each.ToString(), Allowed);

    /// <summary>The address of another company's node, which may be its public URL.</summary>
    public static Codec<HostPort> PeerCodec { get; } = Codecs.Text(3, TextMax).Convert(
        ParsePeer, each => each.ToString(),
        $"a public URL such as https://aratu.example, or {Allowed}");

    /// <summary>Present if a web server listens here, which passes peers on to a node.</summary>
    public PageOrigin? Url { get; private init; }

    /// <summary>Returns whether a connection to a host stays on this machine. Of all names, only
    /// localhost counts, because others can resolve to any address.</summary>
    public static bool IsLoopback(string host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host, out IPAddress? address) && IPAddress.IsLoopback(address));

    public static HostPort Of(IPEndPoint at) => new(at.Address.ToString(), at.Port);

    public static HostPort Of(PageOrigin url)
    {
        // Uri rejects some host names that an origin may have.
        string[] parts = url.ToString().Split(':');
        int usual = parts[0] == Uri.UriSchemeHttps ? 443 : 80;
        int port = parts.Length > 2 ? int.Parse(parts[2], CultureInfo.InvariantCulture) : usual;
        return new(parts[1].TrimStart('/'), port) { Url = url };
    }

    /// <exception cref="FormatException">It is neither a URL nor a host and a port.</exception>
    public static HostPort ParsePeer(string text) => text.Contains("://", StringComparison.Ordinal)
        ? Of(PageOrigin.Parse(text))
        : Parse(text);

    /// <exception cref="FormatException">It is not a host and a port.</exception>
    public static HostPort Parse(string text)
    {
        int colon = text.LastIndexOf(':');
        string host = colon > 0 ? text[..colon] : "";
        bool isBracketed = host.StartsWith('[') && host.EndsWith(']');
        string bare = isBracketed ? host[1..^1] : host;
        UriHostNameType type = Uri.CheckHostName(bare);
        bool isHost = isBracketed
            ? type == UriHostNameType.IPv6
            : type is UriHostNameType.Dns or UriHostNameType.IPv4;
        return isHost
            && int.TryParse(
                text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture,
                out int port)
            && port is >= 1 and <= ushort.MaxValue
            && text.AsSpan(colon + 1)[0] != '0'
            ? new HostPort(bare, port)
            : throw new FormatException($"'{text}' is not a host and a port, such as "
                + "peer.example.org:8443 or [2001:db8::7]:8443.");
    }

    public override string ToString() => Url?.ToString()
        ?? (Host.Contains(':', StringComparison.Ordinal) ? $"[{Host}]:{Port}" : $"{Host}:{Port}");

    /// <summary>The addresses behind the name now, the resolver's preferred first.</summary>
    /// <param name="timeout">How long the resolver may take.</param>
    /// <param name="stop">Stops waiting.</param>
    /// <exception cref="SocketException">There is no such name.</exception>
    /// <exception cref="TimeoutException">The resolver did not respond in time.</exception>
    public async Task<IPEndPoint[]> ResolveAsync(TimeSpan timeout, CancellationToken stop)
    {
        IPAddress[] addresses = IPAddress.TryParse(Host, out IPAddress? literal)
            ? [literal]
            : await Dns.GetHostAddressesAsync(Host, stop).WaitAsync(timeout, stop)
                .ConfigureAwait(false);
        return [.. addresses.Select(each => new IPEndPoint(each, Port))];
    }
}
