using System.Collections.Immutable;
using Parquet;
using Parquet.Schema;
using Tomada.Primitives;

namespace Tomada.Audit.Tests.Exports;

/// <summary>An export as Parquet is held against the log like one as text.</summary>
public sealed class ParquetTests : IDisposable
{
    private const int GroupRows = 5;

    private readonly TestMirror _mirror = TestMirror.Of(Chains.Trip);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _mirror.Dispose();

    [Fact]
    public async Task A_true_export_passes() => Assert.Empty(await CheckAsync(Rows()));

    public static TheoryData<string> Changes => [.. s_changes.Keys];

    private static readonly Dictionary<string, Func<TableRow, TableRow>> s_changes = new()
    {
        ["height"] = row => row with { Height = row.Height + 1 },
        ["time"] = row => row with { Time = new Timestamp(row.Time.UnixMs + 1) },
        ["id"] = row => row with { Id = new string('0', 64) },
        ["company"] = row => row with { Company = "br-zzz" },
        ["kind"] = row => row with { Kind = row.Kind + " " },
        ["lane"] = row => row with { Lane = row.Lane + 1 },
        ["number"] = row => row with { Number = row.Number + 1 },
        ["validUntil"] = row => row with { ValidUntil = new Timestamp(0) },
        ["outcome"] = row => row with { Outcome = "EXPIRED" },
        ["reason"] = row => row with { Reason = string.Empty },
        ["body"] = row => row with { Body = row.Body + " " },
        ["effects"] = row => row with { Effects = "[ ]" },
    };

    [Theory]
    [MemberData(nameof(Changes))]
    public async Task A_row_with_another_value_is_named_by_its_entry(string column)
    {
        List<TableRow> rows = Rows();
        rows[3] = s_changes[column](rows[3]);
        Finding finding = Assert.Single(await CheckAsync(rows));
        Assert.Equal(
            (FindingClass.Export, "I15", rows[3].Index),
            (finding.Class, finding.Invariant, finding.Index!.Value));
    }

    [Fact]
    public async Task A_row_that_lacks_or_comes_twice_is_found()
    {
        List<TableRow> rows = Rows();
        TableRow gone = rows[GroupRows];
        rows.RemoveAt(GroupRows);
        Assert.Equal(gone.Index, Assert.Single(await CheckAsync(rows)).Index);
        rows.Insert(GroupRows, gone);
        rows.Insert(GroupRows, gone);
        Assert.Equal(gone.Index, Assert.Single(await CheckAsync(rows)).Index);
    }

    /// <summary>Who searches for a value passes over groups that promise only others.</summary>
    [Fact]
    public async Task A_group_that_promises_other_values_than_it_has_is_found()
    {
        byte[] file = await WriteAsync(Rows());
        int at = file.AsSpan().LastIndexOf("br-"u8);
        file[at + 3] ^= 1;
        Assert.Contains(
            "a row group has wrong statistics",
            Assert.Single(Check(file)).What,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_table_is_no_export()
    {
        byte[] file = await WriteAsync(Rows(), index: "entry");
        Assert.Contains("entry Int64", Check(file)[0].What, StringComparison.Ordinal);
    }

    [Fact(Explicit = true)]
    public async Task A_damaged_file_is_a_finding_wherever_it_ends()
    {
        byte[] file = await WriteAsync(Rows());
        for (int length = 4; length < file.Length; length += 97)
        {
            Assert.NotEmpty(Check(file[..length]));
        }
    }

    private async Task<ImmutableArray<Finding>> CheckAsync(List<TableRow> rows) =>
        Check(await WriteAsync(rows));

    private ImmutableArray<Finding> Check(byte[] file)
    {
        using MemoryStream stream = new(file);
        return ExportCheck.Run(stream, _mirror.Folder, verify: TestMirror.Verify).Findings;
    }

    private List<TableRow> Rows()
    {
        MirrorHead head = MirrorHead.Read(_mirror.Folder, null, TestMirror.Verify);
        return
        [
            .. new ChainReader(_mirror.Folder, head, new FindingList(), null).Blocks()
                .SelectMany(block => Enumerable.Range(0, block.Entries.Length)
                    .Where(at => block.Transactions[at] is not null)
                    .Select(at => ExportRows.Table(block, at))),
        ];
    }

    private delegate Task WriteColumn(
        ParquetRowGroupWriter group, DataField field, TableRow[] rows);

    private static async Task<byte[]> WriteAsync(List<TableRow> rows, string index = "index")
    {
        (DataField Field, WriteColumn Write)[] columns =
        [
            Of(index, row => row.Index), Of("height", row => row.Height),
            Of("time", row => row.Time), Of("id", row => row.Id),
            Of("company", row => row.Company), Of("kind", row => row.Kind),
            Of("lane", row => row.Lane), Of("number", row => row.Number),
            Of("validUntil", row => row.ValidUntil), Of("outcome", row => row.Outcome),
            Of("reason", row => row.Reason, isNullable: true), Of("body", row => row.Body),
            Of("effects", row => row.Effects),
        ];
        using MemoryStream file = new();
        await using (ParquetWriter writer = await ParquetWriter.CreateAsync(
            new ParquetSchema(columns.Select(each => each.Field)), file, cancellationToken: Stop))
        {
            foreach (TableRow[] part in rows.Chunk(GroupRows))
            {
                using ParquetRowGroupWriter group = writer.CreateRowGroup();
                foreach ((DataField field, WriteColumn write) in columns)
                {
                    await write(group, field, part);
                }
            }
        }

        return file.ToArray();
    }

    private static (DataField, WriteColumn) Of<T>(
        string name, Func<TableRow, T> value)
        where T : struct => (
        new DataField<T>(name),
        (group, field, rows) =>
            group.WriteAsync<T>(field, rows.Select(value).ToArray(), cancellationToken: Stop));

    private static (DataField, WriteColumn) Of(
        string name, Func<TableRow, Timestamp> value) => (
        new DateTimeDataField(
            name, DateTimeFormat.Timestamp, isAdjustedToUTC: true, unit: DateTimeTimeUnit.Millis,
            isNullable: false),
        (group, field, rows) => group.WriteAsync<DateTime>(
            field,
            rows.Select(row => value(row).ToDateTimeOffset().UtcDateTime).ToArray(),
            cancellationToken: Stop));

    private static (DataField, WriteColumn) Of(
        string name, Func<TableRow, string?> value, bool isNullable = false) => (
        new DataField<string>(name, isNullable),
        (group, field, rows) => group.WriteAsync(field, rows.Select(value).ToArray()));
}
