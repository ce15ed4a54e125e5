using System.Buffers.Binary;

namespace Tomada.Primitives;

/// <summary>
/// Which encodings a signature and its key may have (spec/encoding.md, Signatures). Libraries and
/// their builds differ here, and members who disagree about a signature disagree about a block.
/// </summary>
public static class SignatureRule
{
    private const int PointSize = 32;

    // Numbers of 256 bits by their halves. The field's prime is 2^255 - 19; the order of the base
    // point is 2^252 + 27742317777372353535851937790883648493 (RFC 8032, section 5.1).
    private static readonly Number s_order = new(
        new UInt128(0x1000000000000000, 0), new UInt128(0x14def9dea2f79cd6, 0x5812631a5cf5d3ed));

    private static readonly Number s_prime = new(UInt128.MaxValue >> 1, UInt128.MaxValue - 18);

    // Each is the y of two points of order 8; one is the other's negative.
    private static readonly Number s_eighth = new(
        new UInt128(0x05fc536d880238b1, 0x3933c6d305acdfd5),
        new UInt128(0xf098eff289f4c345, 0xb027b2c28f95e826));

    private static readonly Number s_otherEighth = new(
        new UInt128(0x7a03ac9277fdc74e, 0xc6cc392cfa53202a),
        new UInt128(0x0f67100d760b3cba, 0x4fd84d3d706a17c7));

    /// <summary>Whether both encodings are allowed: only then the equation decides.</summary>
    public static bool Allows(PublicKey key, ReadOnlySpan<byte> signature)
    {
        Span<byte> point = stackalloc byte[PointSize];
        key.CopyTo(point);
        return signature.Length == Signing.SignatureSize
            && Number.Read(signature[PointSize..]).IsBelow(s_order)
            && IsLargePoint(point)
            && IsLargePoint(signature[..PointSize]);
    }

    /// <summary>False for a y that is not reduced, and for those of the points of order 1 to 8.
    /// </summary>
    private static bool IsLargePoint(ReadOnlySpan<byte> point)
    {
        Number y = Number.Read(point);

        // The highest bit is the sign of x.
        y = y with { High = y.High & s_prime.High };
        bool isZeroOrOne = y.High == 0 && y.Low <= 1;
        bool isMinusOneOrMore = y.High == s_prime.High && y.Low >= s_prime.Low - 1;
        return !isZeroOrOne && !isMinusOneOrMore && y != s_eighth && y != s_otherEighth;
    }

    private readonly record struct Number(UInt128 High, UInt128 Low)
    {
        public static Number Read(ReadOnlySpan<byte> bytes) => new(
            BinaryPrimitives.ReadUInt128LittleEndian(bytes[16..]),
            BinaryPrimitives.ReadUInt128LittleEndian(bytes));

        public bool IsBelow(Number other) =>
            High < other.High || (High == other.High && Low < other.Low);
    }
}
