using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Transparency;

namespace Tomada.Ledger;

/// <summary>Where a record is in the archive.</summary>
/// <param name="Batch">The number of its batch, from 1.</param>
/// <param name="Position">Its position in the batch, from 0.</param>
public readonly record struct ArchivePlace(int Batch, int Position);

/// <summary>What the state keeps of the records that one block archived.</summary>
/// <param name="Count">The number of records.</param>
/// <param name="Root">The Merkle root of their bytes.</param>
/// <param name="KeepUntil">The earliest time at which all of them would have left the state.
/// </param>
/// <param name="Periods">The periods that they name, in order. The batch stays for as long as a
/// charge of the last one can be disputed.</param>
/// <param name="Restored">The positions of records that were restored. They are outdated.</param>
public sealed record ArchiveBatch(
    int Count, Digest Root, Timestamp KeepUntil, ImmutableArray<int> Periods,
    ImmutableArray<int> Restored)
{
    public static Codec<int> NumberCodec { get; } = Codecs.Int(1, int.MaxValue);

    public static Codec<int> PositionCodec { get; } =
        Codecs.Int(0, ArchiveLimits.BatchRecordsMax - 1);

    public static Codec<ArchiveBatch> Codec { get; } = RecordCodec<ArchiveBatch>.Versioned(1)
        .Field(1, "count", x => x.Count, Codecs.Int(1, ArchiveLimits.BatchRecordsMax))
        .Field(2, "root", x => x.Root, Digest.Codec)
        .Field(3, "keepUntil", x => x.KeepUntil, Timestamp.Codec)
        .Field(
            4, "periods", x => x.Periods,
            Codecs.List(Codecs.Int(1, LedgerLimits.PeriodMax), 0, LedgerLimits.PeriodMax))
        .Field(
            5, "restored", x => x.Restored,
            Codecs.List(PositionCodec, 0, ArchiveLimits.BatchRecordsMax));

    public static Digest RootOf(IEnumerable<byte[]> records) =>
        MerkleTree.Root(records.Select(each => MerkleTree.LeafHash(each)));

    /// <summary>Returns whether a record is at a position of this batch.</summary>
    public bool Contains(int position, byte[] record, ImmutableArray<Digest> path) =>
        position < Count && MerkleTree.VerifyInclusion(
            MerkleTree.LeafHash(record), position, Count, path.AsSpan(), Root);
}

/// <summary>The records of one batch, which nodes keep outside the state.</summary>
/// <param name="Number">The number of the batch.</param>
/// <param name="Records">The bytes of each <see cref="ArchivedRecord"/>.</param>
public sealed record BatchContent(int Number, ImmutableArray<byte[]> Records)
{
    public ArchivedRecord Read(int position) => ArchivedRecord.Codec.Decode(Records[position]);

    /// <summary>Returns the transaction that brings a record back into the state.</summary>
    public RestoreRecord Prove(int position) => new(
        Read(position).Id, Number, position, Records[position],
        MerkleTree.Inclusion(
            position, Records.Length,
            MerkleTree.NodesOf([.. Records.Select(each => MerkleTree.LeafHash(each))])));
}

/// <summary>
/// Brings an archived trip or ad hoc session back into the state, so that it can be disputed or
/// corrected. It changes no amount. Nodes send it by themselves when they need a record.
/// </summary>
/// <param name="Id">The trip, or the first part of the session's ID.</param>
/// <param name="Batch">The number of its batch.</param>
/// <param name="Position">Its position in the batch.</param>
/// <param name="Record">The bytes of the record.</param>
/// <param name="Path">The Merkle path from the record to the root of the batch.</param>
public sealed record RestoreRecord(
    TripId Id, int Batch, int Position, byte[] Record, ImmutableArray<Digest> Path) : Body
{
    public static new Codec<RestoreRecord> Codec { get; } = RecordCodec<RestoreRecord>.Versioned(1)
        .Field(1, "id", x => x.Id, TripId.Codec)
        .Field(2, "batch", x => x.Batch, ArchiveBatch.NumberCodec)
        .Field(3, "position", x => x.Position, ArchiveBatch.PositionCodec)
        .Field(4, "record", x => x.Record, Codecs.Bytes(1, ArchiveLimits.RecordBytesMax))
        .Field(
            5, "path", x => x.Path,
            Codecs.List(Digest.Codec, 0, int.Log2(ArchiveLimits.BatchRecordsMax)));
}
