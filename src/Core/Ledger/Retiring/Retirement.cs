using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>What may leave the state, and from when on.</summary>
/// <param name="At">Block time.</param>
/// <param name="Period">A settlement period; 0 for a trip.</param>
/// <param name="Trip">A trip; of no meaning for a period.</param>
public readonly record struct Retirement(Timestamp At, int Period, TripId Trip)
    : IComparable<Retirement>
{
    public static Codec<Retirement> Codec { get; } = RecordCodec<Retirement>.Part()
        .Field(1, "at", x => x.At, Timestamp.Codec)
        .Field(2, "period", x => x.Period, Codecs.Int(0, LedgerLimits.PeriodMax))
        .Field(3, "trip", x => x.Trip, TripId.Codec);

    public int CompareTo(Retirement other)
    {
        int order = At.CompareTo(other.At);
        order = order != 0 ? order : Period.CompareTo(other.Period);
        return order != 0 ? order : Trip.CompareTo(other.Trip);
    }

    public static bool operator <(Retirement left, Retirement right) => left.CompareTo(right) < 0;

    public static bool operator >(Retirement left, Retirement right) => left.CompareTo(right) > 0;

    public static bool operator <=(Retirement left, Retirement right) =>
        left.CompareTo(right) <= 0;

    public static bool operator >=(Retirement left, Retirement right) =>
        left.CompareTo(right) >= 0;
}
