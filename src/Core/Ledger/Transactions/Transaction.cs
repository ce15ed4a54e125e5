using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>What a company asks of the ledger, before its signature.</summary>
/// <param name="Network">The hash of the genesis: a transaction of one network is void in
/// another.</param>
/// <param name="Company">The company that asks and signs.</param>
/// <param name="Lane">Which of the company's gateways numbers it; 0 to 255.</param>
/// <param name="Number">Usable once in its lane, within 1,024 below the lane's highest; from
/// 1.</param>
/// <param name="ValidUntil">Last block time at which it may enter a block.</param>
/// <param name="Body">What is asked.</param>
public sealed record Transaction(
    Digest Network, CompanyId Company, int Lane, long Number, Timestamp ValidUntil, Body Body)
{
    public static Codec<Transaction> Codec { get; } = RecordCodec<Transaction>.Versioned(1)
        .Field(1, "network", x => x.Network, Digest.Codec)
        .Field(2, "company", x => x.Company, CompanyId.Codec)
        .Field(3, "lane", x => x.Lane, Codecs.Int(0, LedgerLimits.LaneMax))
        .Field(4, "number", x => x.Number, Codecs.Long(1, LedgerLimits.NumberMax))
        .Field(5, "validUntil", x => x.ValidUntil, Timestamp.Codec)
        .Field(6, "body", x => x.Body, Body.Codec);
}

/// <summary>A transaction that its company has not signed yet.</summary>
public sealed class UnsignedTransaction
{
    private const string Tag = "tomada/v1/transaction";

    public UnsignedTransaction(Transaction content)
        : this(content, Transaction.Codec.Encode(content))
    {
    }

    /// <param name="content">What is asked.</param>
    /// <param name="bytes">The same, as its company wrote it.</param>
    internal UnsignedTransaction(Transaction content, byte[] bytes)
    {
        Content = content;
        Bytes = bytes;
        Message = Signing.Message(Tag, content.Network.ToArray(), bytes);
        Id = new TransactionId(Digest.Of(Message));
    }

    public Transaction Content { get; }

    /// <summary>Known before it is signed: no other signature makes a second transaction.</summary>
    public TransactionId Id { get; }

    internal byte[] Bytes { get; }

    /// <summary>Tag ‖ 00 ‖ network ‖ bytes.</summary>
    internal byte[] Message { get; }
}
