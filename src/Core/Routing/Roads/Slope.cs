using Tomada.Primitives.Encoding;

namespace Tomada.Routing;

/// <summary>
/// The metres that a road gains and loses in the direction that it is driven, each added up. None
/// of either: it is level, or nobody knows.
/// </summary>
/// <param name="RiseM">Metres gained: 0 to <see cref="RoutingLimits.RiseMaxM"/>.</param>
/// <param name="FallM">Metres lost: the same.</param>
public readonly record struct Slope(int RiseM, int FallM) : IComparable<Slope>
{
    public static Codec<Slope> Codec { get; } = RecordCodec<Slope>.Part()
        .Field(1, "riseM", slope => slope.RiseM, Codecs.Int(0, RoutingLimits.RiseMaxM))
        .Field(2, "fallM", slope => slope.FallM, Codecs.Int(0, RoutingLimits.RiseMaxM));

    /// <summary>The same road, driven the other way.</summary>
    public Slope Back() => new(FallM, RiseM);

    public int CompareTo(Slope other) => RiseM != other.RiseM
        ? RiseM.CompareTo(other.RiseM)
        : FallM.CompareTo(other.FallM);

    /// <summary>What is wrong with it, or null.</summary>
    internal string? WhyNot() =>
        RiseM is >= 0 and <= RoutingLimits.RiseMaxM && FallM is >= 0 and <= RoutingLimits.RiseMaxM
            ? null
            : $"rises {RiseM} m and falls {FallM} m; expected 0 to {RoutingLimits.RiseMaxM}";

    public static bool operator <(Slope left, Slope right) => left.CompareTo(right) < 0;

    public static bool operator >(Slope left, Slope right) => left.CompareTo(right) > 0;

    public static bool operator <=(Slope left, Slope right) => left.CompareTo(right) <= 0;

    public static bool operator >=(Slope left, Slope right) => left.CompareTo(right) >= 0;
}
