using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// One leaf of the public log: a transaction with its outcome and effects, or effects that the
/// rules alone made (expiry, cut-off), or the seal that ends a block.
/// </summary>
public abstract record Entry
{
    private static readonly UnionCodec<Entry> s_codec = new UnionCodec<Entry>()
        .Case(1, TransactionEntry.Codec)
        .Case(2, RuleEntry.Codec)
        .Case(3, Seal.Codec);

    private protected Entry()
    {
    }

    public static Codec<Entry> Codec => s_codec;

    /// <summary>Returns the effects of an entry. A block header has none.</summary>
    public static ImmutableArray<Effect> EffectsOf(Entry? entry) => entry switch
    {
        TransactionEntry transaction => transaction.Effects,
        RuleEntry rules => rules.Effects,
        _ => [],
    };
}

/// <summary>A transaction in the log.</summary>
/// <param name="Transaction">The signed bytes as received.</param>
/// <param name="Outcome">Applied, or why not.</param>
/// <param name="Effects">What it changed; empty when refused.</param>
public sealed record TransactionEntry(
    byte[] Transaction, Outcome Outcome, ImmutableArray<Effect> Effects) : Entry
{
    public static new Codec<TransactionEntry> Codec { get; } =
        RecordCodec<TransactionEntry>.Versioned(1)
        .Field(
            1, "transaction", x => x.Transaction, Codecs.Bytes(1, LedgerLimits.TransactionBytesMax))
        .Field(2, "outcome", x => x.Outcome, Outcome.Codec)
        .Field(3, "effects", x => x.Effects, Codecs.List(Effect.Codec, 0, LedgerLimits.EffectsMax));
}

/// <summary>What the rules did by themselves, because a deadline passed.</summary>
public sealed record RuleEntry(ImmutableArray<Effect> Effects) : Entry
{
    public static new Codec<RuleEntry> Codec { get; } = RecordCodec<RuleEntry>.Versioned(1)
        .Field(1, "effects", x => x.Effects, Codecs.List(Effect.Codec, 1, LedgerLimits.EffectsMax));
}

/// <summary>
/// The block header, which is the last entry of a block. Its hash is the block's digest. It stays
/// unchanged if another leader proposes the block again, so it contains neither the block's ballot
/// nor the block's own certificate.
/// </summary>
/// <param name="Height">The height of the block, starting at 1.</param>
/// <param name="Previous">The digest of the previous block, or the network id for block 1.</param>
/// <param name="FirstIndex">The log index of the block's first entry.</param>
/// <param name="Count">The number of entries before the header.</param>
/// <param name="TransactionRoot">The RFC 6962 Merkle root of the entries before the header.</param>
/// <param name="StateRoot">The root of the state tree after the block.</param>
/// <param name="GovernanceRoot">The hash of the members, their keys, f and q after the block. Votes
/// at the next height sign it.</param>
/// <param name="Time">The block time on the ledger clock. It increases with every block.</param>
/// <param name="Proposer">The company that created the block.</param>
/// <param name="Certificate">The proposer's certificate for the previous block. Absent for block
/// 1.</param>
public sealed record Seal(
    long Height,
    Digest Previous,
    long FirstIndex,
    int Count,
    Digest TransactionRoot,
    Digest StateRoot,
    Digest GovernanceRoot,
    Timestamp Time,
    CompanyId Proposer,
    byte[]? Certificate) : Entry
{
    public static new Codec<Seal> Codec { get; } = RecordCodec<Seal>.Versioned(1)
        .Field(1, "height", x => x.Height, Codecs.Long(1, long.MaxValue))
        .Field(2, "previous", x => x.Previous, Digest.Codec)
        .Field(3, "firstIndex", x => x.FirstIndex, Codecs.Long(0, long.MaxValue))
        .Field(4, "count", x => x.Count, Codecs.Int(0, LedgerLimits.BlockEntriesMax))
        .Field(5, "transactionRoot", x => x.TransactionRoot, Digest.Codec)
        .Field(6, "stateRoot", x => x.StateRoot, Digest.Codec)
        .Field(7, "governanceRoot", x => x.GovernanceRoot, Digest.Codec)
        .Field(8, "time", x => x.Time, Timestamp.Codec)
        .Field(9, "proposer", x => x.Proposer, CompanyId.Codec)
        .Optional(
            10,
            "certificate",
            x => x.Certificate,
            Codecs.Bytes(1, LedgerLimits.CertificateBytesMax));
}

/// <summary>
/// A block as proposed, stored and sent: the bytes of its entries, the seal last.
/// </summary>
/// <param name="Entries">Each the canonical bytes of an <see cref="Entry"/>; a leaf of the
/// log.</param>
public sealed record Block(ImmutableArray<byte[]> Entries)
{
    public static Codec<Block> Codec { get; } = RecordCodec<Block>.Versioned(1)
        .Field(1, "entries", x => x.Entries, Codecs.List(
            Codecs.Bytes(1, LedgerLimits.EntryBytesMax),
            1,
            LedgerLimits.BlockEntriesMax + 1));

    /// <summary>The block's digest: SHA-256 of its seal entry's bytes.</summary>
    public Digest Digest => Digest.Of(Entries[^1]);
}
