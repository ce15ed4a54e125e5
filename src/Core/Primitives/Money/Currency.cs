using Tomada.Primitives.Encoding;

namespace Tomada.Primitives;

/// <summary>
/// An ISO 4217 currency: three upper-case letters and the number of its decimals.
/// </summary>
public readonly record struct Currency : IComparable<Currency>
{
    private readonly ulong _packed;

    private Currency(string code) => _packed = ShortText.Pack(code);

    public static Currency Brl { get; } = new("BRL");

    public static Currency Eur { get; } = new("EUR");

    public static Codec<Currency> Codec { get; } =
        Codecs.Text(3, 3).Convert(Parse, each => each.Code, "an ISO 4217 code such as BRL");

    public string Code => ShortText.Unpack(_packed, 3);

    /// <summary>Decimals of the minor unit: 0, 2 or 3.</summary>
    public int Exponent => Code switch
    {
        // Of ISO 4217's active currencies, those whose minor unit is not 1/100.
        "BIF" or "CLP" or "DJF" or "GNF" or "ISK" or "JPY" or "KMF" or "KRW" or "PYG" or "RWF"
            or "UGX" or "UYI" or "VND" or "VUV" or "XAF" or "XOF" or "XPF" => 0,
        "BHD" or "IQD" or "JOD" or "KWD" or "LYD" or "OMR" or "TND" => 3,
        _ => 2,
    };

    /// <exception cref="FormatException">The text is not three upper-case letters.</exception>
    public static Currency Parse(string text) =>
        text.Length == 3 && !text.AsSpan().ContainsAnyExceptInRange('A', 'Z')
            ? new Currency(text)
            : throw new FormatException($"'{text}' is not an ISO 4217 code such as BRL.");

    public int CompareTo(Currency other) => _packed.CompareTo(other._packed);

    public override string ToString() => Code;

    public static bool operator <(Currency left, Currency right) => left.CompareTo(right) < 0;

    public static bool operator >(Currency left, Currency right) => left.CompareTo(right) > 0;

    public static bool operator <=(Currency left, Currency right) => left.CompareTo(right) <= 0;

    public static bool operator >=(Currency left, Currency right) => left.CompareTo(right) >= 0;
}
