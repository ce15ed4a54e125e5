using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Audit;

/// <summary>An archived record with its place, as a node's response reports it.</summary>
/// <param name="Batch">The number of its batch.</param>
/// <param name="Position">Its position in the batch.</param>
/// <param name="Bytes">The encoded record.</param>
/// <param name="MerklePath">Leads from the record to the root of the batch.</param>
public sealed record ArchiveProof(
    int Batch, int Position, byte[] Bytes, ImmutableArray<Digest> MerklePath)
{
    /// <summary>Decodes the record. Call it only after the proof was verified.</summary>
    public ArchivedRecord Decode() => ArchivedRecord.Codec.Decode(Bytes);

    /// <summary>Returns null if the response is not about an archived record.</summary>
    internal static ArchiveProof? Read(JsonElement response) =>
        response.TryGetProperty("merklePath", out JsonElement path)
            ? new ArchiveProof(
                response.GetProperty("batch").GetInt32(),
                response.GetProperty("position").GetInt32(),
                Convert.FromHexString(response.GetProperty("bytes").GetString() ?? ""),
                [.. path.EnumerateArray().Select(each => Digest.Parse(each.GetString() ?? ""))])
            : null;

    /// <summary>Returns why a verified state record does not prove this one, or null.</summary>
    /// <param name="proven">Must be the batch.</param>
    /// <param name="wanted">The path of a row that the record must contain, if any.</param>
    internal string? FindFault(StateAnswer proven, Digest? wanted)
    {
        if (Batch < 1 || proven.Path != Tables.Archive.PathOf(Batch) || proven.Value is null
            || !ArchiveBatch.Codec.TryDecode(proven.Value, out ArchiveBatch? batch, out _))
        {
            return $"the receipt does not prove archive batch {Batch}";
        }

        if (Position < 0 || !batch.Contains(Position, Bytes, MerklePath))
        {
            return $"the record is not at position {Position} of archive batch {Batch}";
        }

        if (batch.Restored.Contains(Position))
        {
            return "the record was restored from the archive, so this version is outdated";
        }

        if (!ArchivedRecord.Codec.TryDecode(Bytes, out ArchivedRecord? record, out string? why))
        {
            return $"this version cannot read the archived record: {why}";
        }

        return wanted is { } path && ArchivedRows.Find(record, path) is null
            ? $"the archived record {record.Id} does not contain the requested record"
            : null;
    }
}
