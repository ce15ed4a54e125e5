using System.CommandLine;

namespace Tomada.Lab.Bench;

/// <summary>The simulated links between members.</summary>
/// <param name="RoundTripMs">Between any two members; 0 adds no delay.</param>
/// <param name="UplinkMbits">What each member can send to all peers; 0 is unlimited.</param>
internal sealed record LinkShape(int RoundTripMs, int UplinkMbits)
{
    public override string ToString() => $"{RoundTripMs} ms round trip, "
        + (UplinkMbits > 0 ? $"{UplinkMbits} Mbit/s uplink" : "unlimited uplink");
}

/// <summary>The options that put members in different cities.</summary>
internal sealed class LinkOptions
{
    /// <summary>A longer round trip does not fit the timeout of the peers' handshake.</summary>
    private const int RoundTripMsMax = 1_000;
    private const int UplinkMbitsMax = 10_000;

    public Option<int> RoundTrip { get; } = BenchCommand.Number(
        "--rtt", 0, 0, RoundTripMsMax, "Milliseconds of round trip between any two members");

    public Option<int> Uplink { get; } = BenchCommand.Number(
        "--uplink", 0, 0, UplinkMbitsMax,
        "Mbit/s that each member can send to all its peers together (0 is unlimited)");

    /// <summary>Returns null if the nodes connect directly.</summary>
    public LinkShape? Read(ParseResult parsed)
    {
        LinkShape shape = new(parsed.GetValue(RoundTrip), parsed.GetValue(Uplink));
        return shape is (0, 0) ? null : shape;
    }
}
