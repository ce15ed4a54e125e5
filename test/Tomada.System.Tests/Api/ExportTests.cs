using System.IO.Pipelines;
using System.Text.Json;
using Tomada.Node.PublicApi.Blocks;
using Tomada.Node.PublicApi.Export;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Storage.History;

namespace Tomada.Api.Tests;

/// <summary>Exports hold exactly the transactions of the log.</summary>
[Collection(nameof(SharedCompany))]
public sealed class ExportTests(OneCompany company)
{
    private static readonly string[] s_header =
    [
        "index",
        "height",
        "time",
        "id",
        "company",
        "kind",
        "lane",
        "number",
        "validUntil",
        "outcome",
        "reason", "body", "effects",
    ];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Json_lines_are_the_transactions_in_log_order()
    {
        long to = company.Desk.State.Size;
        string text = await company.Client.TextAsync($"/v1/export/transactions.jsonl?to={to}");
        string[] lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        JsonNode[] log = [.. (await company.Client.WalkAsync("/v1/transactions"))
            .Where(each => each.GetProperty("index").GetInt64() < to)
            .Reverse().Select(AsExported)];
        Assert.Equal(log.Length, lines.Length);
        Assert.All(log.Zip(lines), each => Assert.True(
            JsonNode.DeepEquals(each.First, JsonNode.Parse(each.Second)), each.Second));
    }

    /// <summary>A row has the fields of the first release: verifiers compare its bytes.</summary>
    private static JsonNode AsExported(JsonElement transaction)
    {
        JsonNode row = JsonNode.Parse(transaction.GetRawText())!;
        row["outcome"]!.AsObject().Remove("reasonCode");
        row["outcome"]!.AsObject().Remove("reasons");
        row["outcome"]!.AsObject().Remove("messages");
        return row;
    }

    [Fact]
    public async Task Csv_rows_are_the_transactions_in_log_order()
    {
        await company.AddBlockAsync();
        long to = company.Desk.State.Size;
        List<List<string>> rows =
            Parse(await company.Client.TextAsync($"/v1/export/transactions.csv?to={to}"));
        Assert.Equal(s_header, rows[0]);
        JsonElement[] log = [.. (await company.Client.WalkAsync("/v1/transactions"))
            .Where(each => each.GetProperty("index").GetInt64() < to).Reverse()];
        Assert.Equal(log.Length, rows.Count - 1);
        foreach ((JsonElement transaction, List<string> row) in log.Zip(rows.Skip(1)))
        {
            Assert.Equal(transaction.GetProperty("index").GetRawText(), row[0]);
            Assert.Equal(transaction.GetProperty("id").GetString(), row[3]);
            Assert.Equal(
                transaction.GetProperty("outcome").GetProperty("code").GetString(), row[9]);
            Assert.Equal(transaction.GetProperty("body").GetRawText(), row[11]);
            Assert.Equal(transaction.GetProperty("effects").GetRawText(), row[12]);
        }
    }

    [Fact]
    public async Task Parquet_has_the_rows_of_the_csv_with_their_types()
    {
        await company.AddBlockAsync();
        long to = company.Desk.State.Size;
        List<List<string>> rows =
            Parse(await company.Client.TextAsync($"/v1/export/transactions.csv?to={to}"));
        byte[] file = await company.Client.BytesAsync($"/v1/export/transactions.parquet?to={to}");
        ParquetTable table = await ParquetTable.ReadAsync(file);
        Assert.Equal(s_header, table.Columns);
        Assert.Equal(
            [
                typeof(long), typeof(long), typeof(DateTime), typeof(string), typeof(string),
                typeof(string), typeof(int), typeof(long), typeof(DateTime), typeof(string),
                typeof(string), typeof(string), typeof(string),
            ],
            table.Types);

        // Text is as it was written; only a spreadsheet would run it.
        Assert.Contains(
            table.Rows, row => row[11]!.Contains("\"=cmd|", StringComparison.Ordinal));
        Assert.Equal(rows.Skip(1), table.Rows.Select(row => row.ConvertAll(each => each ?? "")));
        Assert.Contains(table.Rows, row => row[10] is null);
        Assert.DoesNotContain(table.Rows, row => row[10]?.Length == 0);
    }

    [Fact]
    public async Task Parquet_comes_in_groups_and_the_next_waits_for_a_slow_reader()
    {
        using LongReads reads = new();
        ParquetExport export = new(reads, groupChars: 1);
        Pipe reader = new(new PipeOptions(pauseWriterThreshold: 1, resumeWriterThreshold: 1));
        using MemoryStream file = new();
        Task? reading = null;
        int groups = 0;
        for (long height = 1; height <= company.Desk.State.Height; height++)
        {
            BlockView block = BlockView.Of(company.Store.Chain.ReadBlock(height)!);
            foreach (EntryView entry in block.Entries.Where(each => each.Transaction is not null))
            {
                export.Add(BlockAnswers.Transaction(block, entry, null, isExport: true));
                Assert.True(export.IsFull);
                Task sending = export.SendAsync(reader.Writer, Stop).AsTask();
                Assert.True(reading is not null || !sending.IsCompleted);
                reading ??= reader.Reader.CopyToAsync(file, Stop);
                await sending;
                Assert.False(export.IsFull);
                groups++;
            }
        }

        await export.EndAsync(reader.Writer, Stop);
        await reader.Writer.CompleteAsync();
        await reading!;
        ParquetTable table = await ParquetTable.ReadAsync(file.ToArray());
        Assert.Equal((groups, groups), (table.Groups, table.Rows.Count));
    }

    [Fact]
    public async Task Parquet_of_nothing_is_a_table_without_rows() => Assert.Empty(
        (await ParquetTable.ReadAsync(await company.Client.BytesAsync(
            "/v1/export/transactions.parquet?from=0&to=0"))).Rows);

    [Fact]
    public async Task An_export_is_cut_by_log_index()
    {
        string text = await company.Client.TextAsync("/v1/export/transactions.jsonl?from=2&to=6");
        long[] indexes = [.. text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonElement.Parse(line).GetProperty("index").GetInt64())];
        Assert.NotEmpty(indexes);
        Assert.All(indexes, index => Assert.InRange(index, 2, 5));
        Assert.Empty(await company.Client.TextAsync("/v1/export/transactions.jsonl?from=0&to=0"));
    }

    /// <summary>RFC 4180, section 2.</summary>
    private static List<List<string>> Parse(string csv)
    {
        List<List<string>> rows = [];
        List<string> row = [];
        int at = 0;
        while (at < csv.Length)
        {
            string field;
            if (csv[at] == '"')
            {
                int end = at + 1;
                while (csv[end] != '"' || (end + 1 < csv.Length && csv[end + 1] == '"'))
                {
                    end += csv[end] == '"' ? 2 : 1;
                }

                field = csv[(at + 1)..end].Replace("\"\"", "\"", StringComparison.Ordinal);
                at = end + 1;
            }
            else
            {
                int end = csv.AsSpan(at).IndexOfAny(',', '\r') + at;
                field = csv[at..end];
                at = end;
            }

            row.Add(field);
            if (csv[at] == ',')
            {
                at++;
                continue;
            }

            Assert.Equal("\r\n", csv.Substring(at, 2));
            at += 2;
            rows.Add(row);
            row = [];
        }

        return rows;
    }
}
