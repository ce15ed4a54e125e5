using System.Buffers.Binary;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// Finds the place of an archived ID, with seven bytes of state for each record. This is what keeps
/// a voucher from being billed twice. Only 47 bits of an ID are compared, so a place can belong to
/// another record. Restoring that record removes the doubt, and so a collision costs nobody money.
/// </summary>
internal static class ArchivedIds
{
    public const int EntryBytes = 7;

    /// <summary>Batches that share their rows. The rows leave with the last of them.</summary>
    public const int GroupBatches = 4_096;

    public const int GroupRows = 1 << RowBits;

    private const int RowBits = 11;
    private const int PlaceBits = 20;
    private const int FingerprintBits = (8 * EntryBytes) - PlaceBits;

    public static Codec<byte[]> RowCodec { get; } =
        Codecs.Bytes(EntryBytes, EntryBytes * ArchiveLimits.IdsPerRowMax);

    /// <summary>Adds an ID. Returns false if its row is full.</summary>
    public static bool TryAdd(Working state, TripId id, ArchivePlace place)
    {
        (int row, ulong lowest) = Split(id);
        int key = (place.Batch / GroupBatches * GroupRows) + row;
        byte[] before = state.Of(Tables.ArchivedIds).TryGet(key, out byte[]? found) ? found : [];
        if (before.Length == EntryBytes * ArchiveLimits.IdsPerRowMax)
        {
            return false;
        }

        ulong entry = lowest
            + (uint)((place.Batch % GroupBatches * ArchiveLimits.BatchRecordsMax) + place.Position);
        int at = Search(before, entry);
        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, entry);
        state.Of(Tables.ArchivedIds)
            .Put(key, [.. before.AsSpan(0, at), .. bytes[1..], .. before.AsSpan(at)]);
        return true;
    }

    /// <summary>Lists the places that may hold the current version of a record.</summary>
    public static List<ArchivePlace> Find(Working state, TripId id)
    {
        List<ArchivePlace> places = [];
        (int first, int last) = Archiving.Batches(state);
        (int row, ulong lowest) = Split(id);
        for (int group = first / GroupBatches; group <= last / GroupBatches; group++)
        {
            state.Work.Add(first <= last ? 1 : 0);
            byte[] entries = state.Of(Tables.ArchivedIds)
                .TryGet((group * GroupRows) + row, out byte[]? found) ? found : [];
            int end = Search(entries, lowest + (1 << PlaceBits));
            for (int at = Search(entries, lowest); at < end; at += EntryBytes)
            {
                (int batch, int position) =
                    Math.DivRem((int)(Read(entries, at) - lowest), ArchiveLimits.BatchRecordsMax);
                places.Add(new ArchivePlace((group * GroupBatches) + batch, position));
            }
        }

        return places.FindAll(place =>
            state.Of(Tables.Archive).TryGet(place.Batch, out ArchiveBatch? batch)
            && !batch.Restored.Contains(place.Position));
    }

    /// <summary>Removes some rows whose batches are all below a number.</summary>
    public static void Release(Working state, int firstBatch)
    {
        WorkingTable<int, byte[]> rows = state.Of(Tables.ArchivedIds);
        foreach (int key in rows.Rows.Keys.Take(ArchiveLimits.ExpiringMax)
            .TakeWhile(key => key / GroupRows < firstBatch / GroupBatches))
        {
            rows.Remove(key);
        }
    }

    /// <summary>Returns an ID's row within a group, and the lowest entry that it can have.
    /// </summary>
    private static (int Row, ulong Lowest) Split(TripId id)
    {
        Span<byte> bytes = stackalloc byte[Digest.Size];
        id.Digest.CopyTo(bytes);
        ulong bits = BinaryPrimitives.ReadUInt64BigEndian(bytes);
        return (
            (int)(bits >> (64 - RowBits)), bits << RowBits >> (64 - FingerprintBits) << PlaceBits);
    }

    /// <summary>Returns the offset of the first entry that is not below a value.</summary>
    private static int Search(byte[] entries, ulong value)
    {
        (int low, int high) = (0, entries.Length / EntryBytes);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) =
                Read(entries, middle * EntryBytes) < value ? (middle + 1, high) : (low, middle);
        }

        return low * EntryBytes;
    }

    private static ulong Read(byte[] entries, int at)
    {
        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        entries.AsSpan(at, EntryBytes).CopyTo(bytes[1..]);
        return BinaryPrimitives.ReadUInt64BigEndian(bytes);
    }
}
