using System.Buffers.Binary;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// Writes the state of a full archive with random IDs and roots. Making its records would take
/// hours, and they are not in memory anyway.
/// </summary>
internal static class ArchivePadding
{
    /// <summary>A batch with a tenth of trips reaches its step limit at about this size.</summary>
    private const int BatchRecords = 190;

    public static void Write(Working state, int records, IEnumerable<EvseId> evses)
    {
        int batches = Math.Max(1, records / BatchRecords);
        Timestamp keepUntil = state.Time.Plus(TimeSpan.FromDays(90));
        state.Of(Tables.NewestBatch).Put(Tables.OnlyRow, batches);
        for (int batch = 1; batch <= batches; batch++)
        {
            state.Of(Tables.Archive).Put(batch, new ArchiveBatch(
                BatchRecords, Digest.Of(BitConverter.GetBytes(batch)), keepUntil, [], []));
        }

        int rows = ((batches / ArchivedIds.GroupBatches) + 1) * ArchivedIds.GroupRows;
        Random random = new(1);
        for (int row = 0; row < rows && records >= rows; row++)
        {
            state.Of(Tables.ArchivedIds).Put(row, RandomRow(random, records / rows));
        }

        foreach (EvseId evse in evses)
        {
            state.Of(Tables.ArchivedEvses).Put(evse, random.Next(batches) + 1);
            state.Of(Tables.ChargedUntil).Put(evse, state.Time);
        }
    }

    private static byte[] RandomRow(Random random, int count)
    {
        const int Size = ArchivedIds.EntryBytes;
        byte[] row = new byte[count * Size];
        byte[] entry = new byte[sizeof(long)];
        foreach ((int at, long value) in Enumerable.Range(0, count)
            .Select(_ => random.NextInt64(1L << (8 * Size))).Order().Index())
        {
            BinaryPrimitives.WriteInt64BigEndian(entry, value);
            entry.AsSpan(entry.Length - Size).CopyTo(row.AsSpan(at * Size));
        }

        return row;
    }
}
