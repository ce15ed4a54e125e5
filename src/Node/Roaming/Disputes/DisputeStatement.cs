using System.Text;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming.Disputes;

/// <summary>A company's statement in a dispute. Only its hash is on the ledger.</summary>
/// <param name="Salt">Random bytes, so that the public hash does not confirm a guessed text.
/// </param>
/// <param name="Text">The statement.</param>
/// <param name="FileHash">The SHA-256 hash of an evidence file.</param>
internal sealed record DisputeStatement(Digest Salt, string Text, Digest? FileHash)
{
    // A UTF-16 character has up to three bytes in UTF-8.
    private const int BytesMax = 3 * DisputeLimits.StatementCharsMax;

    // A text field does not allow line breaks.
    private static readonly Codec<string> s_text =
        Codecs.Bytes(1, BytesMax).Convert(Decode, Encoding.UTF8.GetBytes, "text in UTF-8");

    public static Codec<DisputeStatement> Codec { get; } =
        RecordCodec<DisputeStatement>.Versioned(1)
        .Field(1, "salt", x => x.Salt, Digest.Codec)
        .Field(2, "text", x => x.Text, s_text)
        .OptionalValue(3, "fileHash", x => x.FileHash, Digest.Codec);

    public Digest Hash => Digest.Tagged("tomada/v1/dispute-statement", Codec.Encode(this));

    private static string Decode(byte[] bytes) => System.Text.Unicode.Utf8.IsValid(bytes)
        ? Encoding.UTF8.GetString(bytes)
        : throw new FormatException("is not text in UTF-8");
}

/// <summary>A member requests the statement that has a hash.</summary>
internal sealed record FetchStatementCall(Digest Hash)
{
    public static Codec<FetchStatementCall> Codec { get; } =
        RecordCodec<FetchStatementCall>.Versioned(1).Field(1, "hash", x => x.Hash, Digest.Codec);

    public static PeerCall<FetchStatementCall, FetchStatementResult> Call { get; } =
        new(30, Codec, FetchStatementResult.Codec);
}

/// <summary>The statement, or none if the member does not have it.</summary>
internal sealed record FetchStatementResult(DisputeStatement? Statement)
{
    public static Codec<FetchStatementResult> Codec { get; } =
        RecordCodec<FetchStatementResult>.Versioned(1)
        .Optional(1, "statement", x => x.Statement, DisputeStatement.Codec);
}
