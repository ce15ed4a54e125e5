using System.Text.Json;
using Tomada.Primitives;

namespace Tomada.Audit;

/// <summary>
/// I15: an export's rows, sums and root equal the log's. The file is taken as the node wrote
/// it; one that a spreadsheet saved again differs in every row.
/// </summary>
public static class ExportCheck
{
    /// <summary>Compares an export with a mirror, row by row; holds one block at a time.</summary>
    /// <param name="file">CSV, JSON lines or Parquet; read and closed.</param>
    /// <param name="mirror">The log. That it is whole and decided is for <c>fsck</c>.</param>
    /// <param name="manifest">
    /// What was said of the export; null: then nobody said where it ends, and rows that lack at its
    /// end are not missed.
    /// </param>
    /// <param name="verify">Checks the genesis; null: Ed25519.</param>
    /// <param name="progress">Told after each block.</param>
    public static AuditReport Run(
        Stream file,
        MirrorFolder mirror,
        byte[]? manifest = null,
        VerifySignature? verify = null,
        IProgress<AuditProgress>? progress = null)
    {
        FindingList findings = new();
        try
        {
            using JsonDocument? said = manifest is { } bytes ? JsonDocument.Parse(bytes) : null;
            MirrorHead head = MirrorHead.Read(mirror, null, verify ?? Ed25519.Verify);
            (long from, long to) = said is null ? (0, head.Head.Size) : RangeOf(said.RootElement);
            if (to > head.Head.Size)
            {
                findings.Add(
                    FindingClass.Missing,
                    $"the export ends at entry {to}, but the mirror ends at {head.Head.Size}. "
                        + "Update the mirror");
            }
            else
            {
                ChainReader chain = new(mirror, head, findings, progress);
                Compare(file, chain, new Part(from, to, head, said), findings);
                chain.Conclude();
            }
        }
        catch (JsonException wrong)
        {
            findings.Add(FindingClass.Encoding, $"manifest: {wrong.Message}");
        }
        catch (MirrorException unreadable)
        {
            findings.Add(unreadable.Class, unreadable.Message);
        }

        return findings.ToReport();
    }

    private static void Compare(Stream file, ChainReader chain, Part part, FindingList findings)
    {
        using IExportRows lines =
            ParquetRows.IsIn(file) ? new ParquetRows(file) : new ExportLines(file);
        lines.Begin();
        ExportSums sums = new(part.Head.Genesis.NetworkId, part.From, part.To);
        long rows = 0;
        foreach (LogBlock block in chain.Blocks())
        {
            if (!block.IsWhole)
            {
                break;
            }

            sums.Add(block);
            for (int at = 0; at < block.Entries.Length; at++)
            {
                long index = block.FirstIndex + at;
                bool isClaimed = index >= part.From && index < part.To
                    && (part.Manifest is not null || lines.Row is not null);
                if (isClaimed && lines.Broken is null && block.Transactions[at] is not null)
                {
                    rows++;
                    CompareRow(lines, block, at, findings);
                }
            }
        }

        long skipped = 0;
        while (lines.Row is not null && lines.Index >= part.Head.Size && lines.Index < part.To)
        {
            skipped++;
            lines.Next();
        }

        Conclude(lines, findings);
        if (part.To > part.Head.Size)
        {
            findings.Note("Rows from that index on, and a manifest's totals, are not checked.");
            findings.Count("unchecked", skipped, "rows");
        }
        else if (part.Manifest is { } manifest)
        {
            CompareSums(manifest.RootElement, sums, findings);
        }

        findings.Count("rows", rows, "rows");
    }

    private static void CompareRow(IExportRows lines, LogBlock block, int at, FindingList findings)
    {
        long index = block.FirstIndex + at;
        while (lines.Row is not null && lines.Index < index)
        {
            AddStranger(lines, findings);
            lines.Next();
        }

        if (lines.Row is null || lines.Index > index)
        {
            if (lines.Broken is null)
            {
                Add(findings, "the row is missing", index, block);
            }

            return;
        }

        byte[] expected = lines.RowOf(block, at);
        if (IsWithheld(lines.Row) && !IsWithheld(expected))
        {
            Add(findings, "this row is withheld. Export it with a token, or later", index, block);
        }
        else if (!lines.Row.AsSpan().SequenceEqual(expected))
        {
            int same = lines.Row.AsSpan().CommonPrefixLength(expected);
            Add(
                findings,
                $"the row differs from the log at byte {same}: {Excerpt(lines.Row, same)} instead "
                    + $"of {Excerpt(expected, same)}",
                index,
                block);
        }

        lines.Next();
    }

    private static bool IsWithheld(byte[] row) => row.AsSpan().IndexOf("\"withheld"u8) >= 0;

    private static void Conclude(IExportRows lines, FindingList findings)
    {
        for (; lines.Row is not null; lines.Next())
        {
            AddStranger(lines, findings);
        }

        if (lines.Broken is { } why)
        {
            Add(findings, $"invalid export: {why}", null, null);
        }
    }

    private static void CompareSums(JsonElement said, ExportSums sums, FindingList findings)
    {
        using JsonDocument own = JsonDocument.Parse(sums.ToJson());
        foreach (JsonProperty each in own.RootElement.EnumerateObject())
        {
            if (!said.TryGetProperty(each.Name, out JsonElement other)
                || !JsonElement.DeepEquals(each.Value, other))
            {
                Add(
                    findings,
                    $"manifest: {each.Name} differs from the log, which has "
                        + $"{each.Value.GetRawText()}",
                    null,
                    null);
            }
        }
    }

    private static (long From, long To) RangeOf(JsonElement manifest) =>
        manifest.ValueKind == JsonValueKind.Object
        && manifest.TryGetProperty("from", out JsonElement from)
        && manifest.TryGetProperty("to", out JsonElement to)
        && from.ValueKind == JsonValueKind.Number && from.TryGetInt64(out long first)
        && to.ValueKind == JsonValueKind.Number && to.TryGetInt64(out long end)
        && first >= 0 && end >= first
            ? (first, end)
            : throw new JsonException("'from' and 'to' must be log indexes with 0 <= from <= to");

    private static void AddStranger(IExportRows lines, FindingList findings) => findings.Add(
        new Finding(
            FindingClass.Export,
            "the log has no transaction for this row",
            "I15",
            null,
            lines.Index));

    private static string Excerpt(byte[] row, int at) =>
        System.Text.Encoding.UTF8.GetString(row.AsSpan(at, Math.Min(40, row.Length - at)));

    private static void Add(FindingList findings, string what, long? index, LogBlock? block) =>
        findings.Add(new Finding(FindingClass.Export, what, "I15", block?.Seal.Height, index));

    private sealed record Part(long From, long To, MirrorHead Head, JsonDocument? Manifest);
}
