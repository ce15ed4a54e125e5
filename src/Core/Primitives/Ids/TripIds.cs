using System.Globalization;
using System.Runtime.CompilerServices;
using Tomada.Primitives.Encoding;

namespace Tomada.Primitives;

/// <summary>A trip: the id of the ProposeTrip that asked for it.</summary>
public readonly record struct TripId(Digest Digest) : IComparable<TripId>
{
    public static Codec<TripId> Codec { get; } =
        Digest.Codec.Convert(digest => new TripId(digest), id => id.Digest);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int CompareTo(TripId other) => Digest.CompareTo(other.Digest);

    public override string ToString() => Digest.ToString();

    public static bool operator <(TripId left, TripId right) => left.CompareTo(right) < 0;

    public static bool operator >(TripId left, TripId right) => left.CompareTo(right) > 0;

    public static bool operator <=(TripId left, TripId right) => left.CompareTo(right) <= 0;

    public static bool operator >=(TripId left, TripId right) => left.CompareTo(right) >= 0;
}

/// <summary>
/// A leg of a trip: its number counts from 1 in driving order. Written trip/number.
/// </summary>
public readonly record struct LegId(TripId Trip, int Number) : IComparable<LegId>
{
    /// <summary>Most legs of one trip.</summary>
    public const int NumberMax = 16;

    public static Codec<LegId> Codec { get; } = new SpelledCodec<LegId>(
        Codecs.Text(66, 67).Convert(
            Parse, id => id.ToString(), "trip/number, with a number from 1 to 16"),
        IdNumber.CharsMax,
        (id, text) =>
        {
            Invariant.Require(id.Number is >= 1 and <= NumberMax, $"written leg {id} can be read");
            return IdNumber.Write(id.Trip, [id.Number], text);
        });

    /// <exception cref="FormatException">The text is not trip/number.</exception>
    public static LegId Parse(string text)
    {
        string[] parts = text.Split('/');
        return parts.Length == 2 && Digest.TryParse(parts[0], out Digest trip)
            ? new LegId(new TripId(trip), IdNumber.Parse(parts[1], NumberMax))
            : throw new FormatException($"'{text}' is not a leg id (trip/number).");
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int CompareTo(LegId other)
    {
        int order = Trip.CompareTo(other.Trip);
        return order != 0 ? order : Number.CompareTo(other.Number);
    }

    public override string ToString() => IdNumber.Write(Trip, [Number]);

    public static bool operator <(LegId left, LegId right) => left.CompareTo(right) < 0;

    public static bool operator >(LegId left, LegId right) => left.CompareTo(right) > 0;

    public static bool operator <=(LegId left, LegId right) => left.CompareTo(right) <= 0;

    public static bool operator >=(LegId left, LegId right) => left.CompareTo(right) >= 0;
}

/// <summary>
/// A charging session: a leg and the attempt, counted from 1. Written trip/number/attempt.
/// </summary>
public readonly record struct SessionId(LegId Leg, int Attempt) : IComparable<SessionId>
{
    /// <summary>Most sessions of one leg.</summary>
    public const int AttemptMax = 9;

    public static Codec<SessionId> Codec { get; } =
        Codecs.Text(68, 69).Convert(Parse, id => id.ToString(), "trip/number/attempt");

    /// <exception cref="FormatException">The text is not trip/number/attempt.</exception>
    public static SessionId Parse(string text)
    {
        int slash = text.LastIndexOf('/');
        return slash > 0
            ? new SessionId(
                LegId.Parse(text[..slash]), IdNumber.Parse(text[(slash + 1)..], AttemptMax))
            : throw new FormatException($"'{text}' is not a session id (trip/number/attempt).");
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int CompareTo(SessionId other)
    {
        int order = Leg.CompareTo(other.Leg);
        return order != 0 ? order : Attempt.CompareTo(other.Attempt);
    }

    public override string ToString() => IdNumber.Write(Leg.Trip, [Leg.Number, Attempt]);

    public static bool operator <(SessionId left, SessionId right) => left.CompareTo(right) < 0;

    public static bool operator >(SessionId left, SessionId right) => left.CompareTo(right) > 0;

    public static bool operator <=(SessionId left, SessionId right) => left.CompareTo(right) <= 0;

    public static bool operator >=(SessionId left, SessionId right) => left.CompareTo(right) >= 0;
}

internal static class IdNumber
{
    /// <summary>Of a trip and any two numbers.</summary>
    public const int CharsMax = (2 * Digest.Size) + (2 * (1 + NumberCharsMax));

    /// <summary>Writes trip/number or trip/number/number, with nothing between on the heap.
    /// </summary>
    public static string Write(TripId trip, ReadOnlySpan<int> numbers)
    {
        Span<char> text = stackalloc char[CharsMax];
        return new string(text[..Write(trip, numbers, text)]);
    }

    /// <summary>The same into a buffer; how long it is.</summary>
    public static int Write(TripId trip, ReadOnlySpan<int> numbers, Span<char> text)
    {
        Span<byte> bytes = stackalloc byte[Digest.Size];
        trip.Digest.CopyTo(bytes);
        Convert.TryToHexStringLower(bytes, text, out int length);
        foreach (int number in numbers)
        {
            text[length++] = '/';
            number.TryFormat(
                text[length..], out int written, default, CultureInfo.InvariantCulture);
            length += written;
        }

        return length;
    }

    /// <summary>Of any int.</summary>
    private const int NumberCharsMax = 11;

    /// <summary>
    /// Reads 1 to max without sign or leading zeros, so that an id has one spelling.
    /// </summary>
    public static int Parse(string text, int max) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int number)
            && number >= 1 && number <= max && text[0] != '0' && char.IsAsciiDigit(text[^1])
            ? number
            : throw new FormatException($"'{text}' is not a number from 1 to {max}.");
}
