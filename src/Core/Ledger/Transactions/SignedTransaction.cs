using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A transaction as it travels: the unsigned bytes exactly as its company made them, and the
/// company's Ed25519 signature, over this transaction alone or over several at once.
/// </summary>
public sealed class SignedTransaction
{
    private static readonly Codec<Wire> s_codec = RecordCodec<Wire>.Versioned(1)
        .Field(1, "unsigned", x => x.Unsigned, Codecs.Bytes(1, LedgerLimits.TransactionBytesMax))
        .Field(2, "signature", x => x.Signature, Signing.SignatureCodec)
        .Optional(3, "among", x => x.Among, PlaceAmong.Codec);

    private readonly UnsignedTransaction _unsigned;
    private readonly byte[] _signature;
    private readonly PlaceAmong? _among;
    private readonly byte[]? _signed;

    private SignedTransaction(
        byte[] bytes, UnsignedTransaction unsigned, byte[] signature, PlaceAmong? among)
    {
        Encoded = bytes;
        _unsigned = unsigned;
        _signature = signature;
        _among = among;
        // Once: a transaction is checked again and again while it waits.
        _signed = among is null ? unsigned.Message : among.MessageOf(unsigned);
    }

    /// <summary>The canonical bytes: what is gossiped, stored and logged.</summary>
    public ReadOnlyMemory<byte> Bytes => Encoded;

    /// <summary>
    /// The same for records that hold an array. Many share it, so nobody may write into it.
    /// </summary>
    public byte[] Encoded { get; }

    public Transaction Content => _unsigned.Content;

    public TransactionId Id => _unsigned.Id;

    /// <summary>Whether its signature covers others too.</summary>
    public bool IsSignedWithOthers => _among is not null;

    /// <summary>Equal for the transactions that were signed together.</summary>
    internal Digest SignatureHash => Digest.Of(_signature);

    public static SignedTransaction Sign(Transaction content, SignMessage sign) =>
        Sign(new UnsignedTransaction(content), sign);

    public static SignedTransaction Sign(UnsignedTransaction transaction, SignMessage sign) =>
        Make(transaction, sign(transaction.Message), among: null);

    /// <summary>
    /// Signs transactions of one network with as few signatures as can be: a signature costs its
    /// maker and every reader more than all else that they do with a small transaction.
    /// </summary>
    public static ImmutableArray<SignedTransaction> SignTogether(
        IReadOnlyList<UnsignedTransaction> transactions, SignMessage sign) =>
        [.. transactions.Chunk(PlaceAmong.CountMax).SelectMany(each => SignOnce(each, sign))];

    /// <summary>Reads canonical bytes; the signature is not checked here.</summary>
    public static bool TryDecode(
        ReadOnlyMemory<byte> bytes, out SignedTransaction? transaction, out string? why)
    {
        transaction = null;
        if (bytes.Length > LedgerLimits.TransactionBytesMax)
        {
            why = $"{bytes.Length} bytes are more than the "
                + $"{LedgerLimits.TransactionBytesMax} allowed";
        }
        else if (s_codec.TryDecode(bytes, out Wire? wire, out why)
            && Transaction.Codec.TryDecode(wire.Unsigned, out Transaction? content, out why))
        {
            transaction = new SignedTransaction(
                bytes.ToArray(), new UnsignedTransaction(content, wire.Unsigned), wire.Signature,
                wire.Among);
        }

        return transaction is not null;
    }

    /// <summary>Whether the signature was made by the holder of the identity key.</summary>
    /// <param name="identityKey">The company's.</param>
    /// <param name="verify">Checks signatures. One that remembers them checks that of many
    /// transactions once.</param>
    public bool IsSignedBy(PublicKey identityKey, VerifySignature verify) =>
        _signed is not null && verify(identityKey, _signed, _signature);

    private static IEnumerable<SignedTransaction> SignOnce(
        UnsignedTransaction[] transactions, SignMessage sign)
    {
        if (transactions.Length == 1)
        {
            return [Sign(transactions[0], sign)];
        }

        ImmutableArray<PlaceAmong> places = PlaceAmong.Of(transactions);
        byte[] signature = sign(places[0].MessageOf(transactions[0])!);
        return transactions.Select((each, i) => Make(each, signature, places[i]) is { } made
            // Its place takes room, and the largest have none left.
            && made.Bytes.Length <= LedgerLimits.TransactionBytesMax ? made : Sign(each, sign));
    }

    private static SignedTransaction Make(
        UnsignedTransaction transaction, byte[] signature, PlaceAmong? among) => new(
        s_codec.Encode(new Wire(transaction.Bytes, signature, among)), transaction, signature,
        among);

    private sealed record Wire(byte[] Unsigned, byte[] Signature, PlaceAmong? Among);
}
