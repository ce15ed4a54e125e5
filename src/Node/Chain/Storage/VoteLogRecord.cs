using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>Encodes a batch's votes, pending transactions and blocks for the vote log.</summary>
internal static class VoteLogRecord
{
    private const int Count = sizeof(int);

    public static long SizeOf(StoreBatch batch)
    {
        long size = sizeof(long) + (4 * Count) + (batch.PendingRemoved.Length * Digest.Size);
        foreach (VoteRecord vote in batch.Votes)
        {
            size += sizeof(long) + sizeof(int) + sizeof(long) + Count + vote.Bytes.Length;
        }

        foreach (AppendedBlock block in batch.Blocks)
        {
            size += (2 * (sizeof(long) + Count)) + block.Block.Length + block.Certificate.Length;
        }

        foreach (PendingTransaction pending in batch.PendingAdded)
        {
            size += Digest.Size + Count + pending.Bytes.Length;
        }

        return size + batch.Notes.Length;
    }

    public static void Write(BinaryWriter to, StoreBatch batch)
    {
        to.Write(batch.PruneVotesBelow ?? 0);
        to.Write(batch.Votes.Length);
        foreach (VoteRecord vote in batch.Votes)
        {
            to.Write(vote.Height);
            to.Write(vote.Kind);
            to.Write(vote.Ballot);
            WriteBytes(to, vote.Bytes);
        }

        to.Write(batch.Blocks.Length);
        foreach (AppendedBlock block in batch.Blocks)
        {
            to.Write(block.Height);
            to.Write(block.FirstIndex);
            WriteBytes(to, block.Block);
            WriteBytes(to, block.Certificate);
        }

        to.Write(batch.PendingAdded.Length);
        foreach (PendingTransaction pending in batch.PendingAdded)
        {
            WriteId(to, pending.Id);
            WriteBytes(to, pending.Bytes);
        }

        to.Write(batch.PendingRemoved.Length);
        foreach (TransactionId id in batch.PendingRemoved)
        {
            WriteId(to, id);
        }

        // They fill the rest of the record, which earlier releases do not read.
        to.Write(batch.Notes);
    }

    /// <summary>Decodes a record with valid checksums. Its blocks list no transactions.</summary>
    public static StoreBatch Read(byte[] record)
    {
        using BinaryReader from = new(new MemoryStream(record));
        return new StoreBatch
        {
            PruneVotesBelow = from.ReadInt64() is > 0 and var height ? height : null,
            Votes = [.. Many(() => new VoteRecord(
                from.ReadInt64(), from.ReadInt32(), from.ReadInt64(), Bytes()))],
            Blocks = [.. Many(() => new AppendedBlock(
                from.ReadInt64(), from.ReadInt64(), Bytes(), Bytes(), []))],
            PendingAdded = [.. Many(() => new PendingTransaction(Id(), Bytes()))],
            PendingRemoved = [.. Many(Id)],
            Notes = record[(int)from.BaseStream.Position..],
        };

        byte[] Bytes() => from.ReadBytes(from.ReadInt32());

        TransactionId Id() => new(new Digest(from.ReadBytes(Digest.Size)));

        IEnumerable<T> Many<T>(Func<T> read) =>
            Enumerable.Range(0, from.ReadInt32()).Select(_ => read());
    }

    private static void WriteBytes(BinaryWriter to, byte[] bytes)
    {
        to.Write(bytes.Length);
        to.Write(bytes);
    }

    private static void WriteId(BinaryWriter to, TransactionId id)
    {
        Span<byte> bytes = stackalloc byte[Digest.Size];
        id.Digest.CopyTo(bytes);
        to.Write(bytes);
    }
}
