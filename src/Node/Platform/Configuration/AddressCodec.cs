using System.Net;
using System.Net.Sockets;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>How addresses are written in configuration.</summary>
public static class AddressCodec
{
    private const string EndPointAllowed =
        "IP:port in its shortest form, such as 127.0.0.1:0 or [::1]:8443";
    private const string RangeAllowed =
        "an IP address or range in its shortest form, such as 127.0.0.1 or 10.0.0.0/24";
    private const string MulticastAllowed =
        "an IPv4 multicast address from 224.0.0.0 to 239.255.255.255";

    /// <summary>
    /// A numeric address and a port; names are not resolved, so a start never waits for DNS.
    /// </summary>
    public static Codec<IPEndPoint> EndPoint { get; } =
        Codecs.Text(3, 64).Convert(ParseEndPoint, x => x.ToString(), EndPointAllowed);

    /// <summary>An IPv4 multicast address.</summary>
    public static Codec<IPAddress> Multicast { get; } =
        Codecs.Text(7, 15).Convert(ParseMulticast, x => x.ToString(), MulticastAllowed);

    /// <summary>One IP address, or a range in CIDR notation.</summary>
    public static Codec<IPNetwork> Range { get; } =
        Codecs.Text(2, 64).Convert(ParseRange, RangeText, RangeAllowed);

    /// <exception cref="FormatException">It is not an address or range in its shortest form, or it
    /// is the whole internet.</exception>
    public static IPNetwork ParseRange(string text)
    {
        string range = text.Contains('/', StringComparison.Ordinal) ? text
            : text.Contains(':', StringComparison.Ordinal) ? $"{text}/128"
            : $"{text}/32";
        if (!IPNetwork.TryParse(range, out IPNetwork network) || RangeText(network) != text)
        {
            throw new FormatException($"'{text}' is not {RangeAllowed}.");
        }

        return network.PrefixLength > 0
            ? network
            : throw new FormatException($"'{text}' would let every visitor forge its address.");
    }

    private static string RangeText(IPNetwork network) =>
        network.PrefixLength == 8 * network.BaseAddress.GetAddressBytes().Length
            ? network.BaseAddress.ToString()
            : network.ToString();

    /// <exception cref="FormatException">It is not an IP address with a port.</exception>
    public static IPEndPoint ParseEndPoint(string text)
    {
        // IPEndPoint reads "127.0.0.1" as port 0. A forgotten port must be an error instead.
        bool hasPort = text.LastIndexOf(':') > text.LastIndexOf(']')
            && (text[0] == '['
            || text.IndexOf(':', StringComparison.Ordinal) == text.LastIndexOf(':'));

        // An announcement is signed over its bytes, so an address has one spelling: no 127.1:080.
        return hasPort && IPEndPoint.TryParse(text, out IPEndPoint? endPoint)
            && endPoint.ToString() == text
            ? endPoint
            : throw new FormatException($"'{text}' is not an IP address with a port.");
    }

    private static IPAddress ParseMulticast(string text) =>
        IPAddress.TryParse(text, out IPAddress? address)
            && address.AddressFamily == AddressFamily.InterNetwork
            && address.GetAddressBytes()[0] is >= 224 and <= 239
            && address.ToString() == text
            ? address
            : throw new FormatException($"'{text}' is not a multicast address.");
}
