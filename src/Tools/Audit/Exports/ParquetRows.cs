using System.Globalization;
using Parquet;
using Parquet.Data;
using Parquet.Meta;
using Parquet.Schema;
using Tomada.Primitives;

namespace Tomada.Audit;

/// <summary>
/// The rows of an exported Parquet file. Programs that search one skip the groups whose least and
/// greatest values promise nothing, so those are checked like the values.
/// </summary>
/// <param name="file">Read anywhere.</param>
internal sealed class ParquetRows(Stream file) : IExportRows
{
    private static readonly string[] s_columns =
    [
        "index Int64", "height Int64", "time DateTime UTC", "id String", "company String",
        "kind String", "lane Int32", "number Int64", "validUntil DateTime UTC", "outcome String",
        "reason String?", "body String", "effects String",
    ];

    private readonly Queue<TableRow> _group = [];
    private ParquetReader? _reader;
    private int _groupsRead;

    public byte[]? Row { get; private set; }

    public long? Index { get; private set; }

    public string? Broken { get; private set; }

    /// <summary>Whether a file is Parquet, by its first bytes.</summary>
    public static bool IsIn(Stream file)
    {
        Span<byte> magic = stackalloc byte[4];
        if (!file.CanSeek || file.ReadAtLeast(magic, magic.Length, false) < magic.Length)
        {
            magic.Clear();
        }

        if (file.CanSeek)
        {
            file.Position = 0;
        }

        return magic.SequenceEqual("PAR1"u8);
    }

    public void Dispose() => file.Dispose();

    public void Begin()
    {
        Try(() =>
        {
            _reader = Wait(ParquetReader.CreateAsync(file));
            long rows = _reader.RowGroups.Sum(group => group.RowCount);
            string[] columns = [.. _reader.Schema.Fields.Select(NameOf)];
            Require(
                columns.SequenceEqual(s_columns),
                $"unexpected columns: {string.Join(", ", columns)}");
            Require(
                _reader.Metadata!.NumRows == rows,
                "the number of rows differs from the file's metadata");
        });
        Next();
    }

    public void Next()
    {
        while (Broken is null && _group.Count == 0 && _groupsRead < _reader!.RowGroupCount)
        {
            Try(() => Read(_reader.OpenRowGroupReader(_groupsRead++)));
        }

        TableRow? next = Broken is null && _group.TryDequeue(out TableRow? row) ? row : null;
        (Row, Index) = (next?.ToBytes(), next?.Index);
    }

    public byte[] RowOf(LogBlock block, int at) => ExportRows.Table(block, at).ToBytes();

    private static T Wait<T>(Task<T> task) => task.GetAwaiter().GetResult();

    private static string NameOf(Field field) => field switch
    {
        DataField { IsArray: true } => $"{field.Name} (array)",
        DateTimeDataField { DateTimeFormat: DateTimeFormat.Timestamp } time =>
            $"{time.Name} DateTime {(time.IsAdjustedToUTC ? "UTC" : "local")}",
        DataField data when data.ClrType == typeof(ReadOnlyMemory<char>) =>
            $"{data.Name} String{(data.IsNullable ? "?" : "")}",
        DataField data => $"{data.Name} {data.ClrType.Name}{(data.IsNullable ? "?" : "")}",
        _ => $"{field.Name} (nested)",
    };

    private static void Require(bool condition, string otherwise)
    {
        if (!condition)
        {
            throw new InvalidDataException(otherwise);
        }
    }

    /// <summary>What a stranger's file makes the library throw is not listed anywhere.</summary>
    private void Try(Action read)
    {
        try
        {
            read();
        }
        catch (Exception wrong) when (wrong is not OutOfMemoryException)
        {
            Broken = wrong.Message;
        }
    }

    private void Read(ParquetRowGroupReader group)
    {
        Require(
            group.RowCount <= AuditLimits.ExportGroupRowsMax
                && group.RowGroup.TotalByteSize <= AuditLimits.ExportGroupBytesMax,
            string.Create(
                CultureInfo.InvariantCulture,
                $"a row group exceeds the limit of {AuditLimits.ExportGroupRowsMax} rows or "
                    + $"{AuditLimits.ExportGroupBytesMax} bytes"));
        long[] index = Values<long>(group, "index");
        long[] height = Values<long>(group, "height");
        DateTime[] time = Values<DateTime>(group, "time");
        string[] id = Texts(group, "id")!;
        string[] company = Texts(group, "company")!;
        string[] kind = Texts(group, "kind")!;
        int[] lane = Values<int>(group, "lane");
        long[] number = Values<long>(group, "number");
        DateTime[] validUntil = Values<DateTime>(group, "validUntil");
        string[] outcome = Texts(group, "outcome")!;
        string?[] reason = Texts(group, "reason");
        string[] body = Texts(group, "body")!;
        string[] effects = Texts(group, "effects")!;
        for (int i = 0; i < index.Length; i++)
        {
            _group.Enqueue(new TableRow(
                index[i],
                height[i],
                new Timestamp(MsOf(time[i])),
                id[i],
                company[i],
                kind[i],
                lane[i],
                number[i],
                new Timestamp(MsOf(validUntil[i])),
                outcome[i],
                reason[i],
                body[i],
                effects[i]));
        }
    }

    private T[] Values<T>(ParquetRowGroupReader group, string name)
        where T : struct
    {
        DataField field = _reader!.Schema.FindDataField(name);
        T[] values = new T[group.RowCount];
        group.ReadAsync<T>(field, values).AsTask().GetAwaiter().GetResult();
        Check(group, field, values.Select<T, object>(
            each => each is DateTime time ? MsOf(time) : each));
        return values;
    }

    private string?[] Texts(ParquetRowGroupReader group, string name)
    {
        DataField field = _reader!.Schema.FindDataField(name);
        string?[] values = new string?[group.RowCount];
        group.ReadAsync(field, values).AsTask().GetAwaiter().GetResult();
        Check(group, field, values);
        return values;
    }

    private static long MsOf(DateTime time) =>
        (time.Ticks - DateTime.UnixEpoch.Ticks) / TimeSpan.TicksPerMillisecond;

    /// <summary>Everything by which a program may pass over values without reading them.</summary>
    private static void Check(
        ParquetRowGroupReader group, DataField field, IEnumerable<object?> values)
    {
        ColumnChunk chunk = group.GetMetadata(field)!;
        DataColumnStatistics? said = group.GetStatistics(field);
        object[] present = [.. values.OfType<object>().Order(Comparer<object>.Create(Compare))];
        bool isTrue = chunk.FilePath is null
            && chunk.ColumnIndexOffset is null
            && chunk.OffsetIndexOffset is null
            && chunk.MetaData!.BloomFilterOffset is null
            && chunk.MetaData.NumValues == group.RowCount
            && (said?.NullCount ?? group.RowCount - present.Length)
                == group.RowCount - present.Length
            && said?.DistinctCount is null
            && (said?.MinValue is null || Compare(said.MinValue, present.FirstOrDefault()) == 0)
            && (said?.MaxValue is null || Compare(said.MaxValue, present.LastOrDefault()) == 0);
        Require(isTrue, $"a row group has wrong statistics for the column {field.Name}");
    }

    private static int Compare(object? one, object? other) => one is string text
        ? string.CompareOrdinal(text, other as string)
        : Comparer<object>.Default.Compare(one, other);
}
