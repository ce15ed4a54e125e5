using System.Collections.Immutable;
using System.Text;
using Tomada.DeviceApi;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming.SignedValues;

/// <summary>The signed values of a session, as the hash in its CDR covers them.</summary>
/// <param name="Session">The session.</param>
/// <param name="Salt">Random bytes. Without them, the hash would confirm a guessed card ID.</param>
/// <param name="Values">What the meter signed.</param>
internal sealed record SignedBundle(
    SessionId Session, Digest Salt, ImmutableArray<SignedValue> Values)
{
    // The device limits count UTF-16 characters, which have up to three bytes each.
    private const int BytesPerChar = 3;

    public static Codec<SignedBundle> Codec { get; } = RecordCodec<SignedBundle>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .Field(2, "salt", x => x.Salt, Digest.Codec)
        .Field(
            3, "values", x => x.Values, Codecs.List(ValueCodec(), 1, DeviceLimits.SignedValuesMax));

    /// <summary>The value of the CDR's field signedData.</summary>
    public Digest Hash => Digest.Tagged("tomada/v1/signed-values", Codec.Encode(this));

    private static Codec<SignedValue> ValueCodec() => RecordCodec<SignedValue>.Part()
        .Field(1, "format", x => x.Format, Utf8(DeviceLimits.TextMax))
        .Field(2, "data", x => x.Data, Utf8(SignedValueLimits.BackendCharsMax))
        .Optional(3, "publicKey", x => x.PublicKey, Utf8(DeviceLimits.MeterKeyMax));

    /// <summary>Signed data may contain line breaks, which a text field does not allow.</summary>
    private static Codec<string> Utf8(int charsMax) => Codecs.Bytes(0, charsMax * BytesPerChar)
        .Convert(Decode, text => Encoding.UTF8.GetBytes(text), "text in UTF-8");

    // Replacement characters would make the text too long to encode again.
    private static string Decode(byte[] bytes) => System.Text.Unicode.Utf8.IsValid(bytes)
        ? Encoding.UTF8.GetString(bytes)
        : throw new FormatException("is not text in UTF-8");
}

/// <summary>An eMSP asks for the signed values of one of its CDRs.</summary>
internal sealed record FetchSignedCall(SessionId Session)
{
    public static Codec<FetchSignedCall> Codec { get; } = RecordCodec<FetchSignedCall>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec);

    /// <summary>From the eMSP to the CPO.</summary>
    public static PeerCall<FetchSignedCall, FetchSignedResult> Call { get; } =
        new(20, Codec, FetchSignedResult.Codec);
}

/// <summary>The values, or none if the CPO has none for that session and caller.</summary>
internal sealed record FetchSignedResult(SignedBundle? Bundle)
{
    public static Codec<FetchSignedResult> Codec { get; } =
        RecordCodec<FetchSignedResult>.Versioned(1)
        .Optional(1, "bundle", x => x.Bundle, SignedBundle.Codec);
}
