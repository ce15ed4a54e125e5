using System.Numerics;

namespace Tomada.Spec.Tests;

/// <summary>
/// A point of edwards25519 in extended coordinates, by the formulas of RFC 8032, section 5.1: plain
/// and slow, to make signatures that no library makes.
/// </summary>
internal readonly record struct EdwardsPoint(BigInteger X, BigInteger Y, BigInteger Z, BigInteger T)
{
    public static readonly BigInteger Prime = BigInteger.Pow(2, 255) - 19;

    /// <summary>How often the base point is added until nothing is left.</summary>
    public static readonly BigInteger Order =
        BigInteger.Pow(2, 252) + BigInteger.Parse("27742317777372353535851937790883648493");

    private static readonly BigInteger s_d = Field(-121665 * Inverse(121666));

    public static EdwardsPoint Zero { get; } = new(0, 1, 1, 0);

    public static EdwardsPoint Base { get; } = Of(Field(4 * Inverse(5)));

    /// <summary>A point of order 8: what is left of one outside the base point's group.</summary>
    public static EdwardsPoint Eighth { get; } = Of(3) * Order;

    public byte[] Encode()
    {
        BigInteger x = Field(X * Inverse(Z));
        BigInteger y = Field(Y * Inverse(Z));
        return Bytes(y + (x.IsEven ? 0 : BigInteger.Pow(2, 255)));
    }

    /// <summary>32 bytes, the least significant first.</summary>
    public static byte[] Bytes(BigInteger number)
    {
        byte[] bytes = new byte[32];
        number.ToByteArray(isUnsigned: true).CopyTo(bytes, 0);
        return bytes;
    }

    public static EdwardsPoint operator +(EdwardsPoint one, EdwardsPoint other)
    {
        BigInteger a = (one.Y - one.X) * (other.Y - other.X);
        BigInteger b = (one.Y + one.X) * (other.Y + other.X);
        BigInteger c = 2 * s_d * Field(one.T * other.T);
        BigInteger d = 2 * one.Z * other.Z;
        (BigInteger e, BigInteger f) = (Field(b - a), Field(d - c));
        (BigInteger g, BigInteger h) = (Field(d + c), Field(b + a));
        return new EdwardsPoint(Field(e * f), Field(g * h), Field(f * g), Field(e * h));
    }

    public static EdwardsPoint operator *(EdwardsPoint point, BigInteger times)
    {
        EdwardsPoint sum = Zero;
        for (; times > 0; times >>= 1, point += point)
        {
            sum = times.IsEven ? sum : sum + point;
        }

        return sum;
    }

    /// <summary>The point with this y and an even x (section 5.1.3).</summary>
    private static EdwardsPoint Of(BigInteger y)
    {
        BigInteger square = Field((y * y - 1) * Inverse(s_d * y * y + 1));
        BigInteger x = BigInteger.ModPow(square, (Prime + 3) / 8, Prime);
        if (Field(x * x) != square)
        {
            x = Field(x * BigInteger.ModPow(2, (Prime - 1) / 4, Prime));
        }

        x = x.IsEven ? x : Prime - x;
        return new EdwardsPoint(x, y, 1, Field(x * y));
    }

    private static BigInteger Inverse(BigInteger number) =>
        BigInteger.ModPow(Field(number), Prime - 2, Prime);

    private static BigInteger Field(BigInteger number) =>
        ((number % Prime) + Prime) % Prime;
}
