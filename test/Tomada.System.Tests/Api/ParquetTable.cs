using System.Globalization;
using Parquet;
using Parquet.Schema;

namespace Tomada.Api.Tests;

/// <summary>A Parquet file as text, cell by cell; null where it has none.</summary>
internal sealed record ParquetTable(
    string[] Columns, Type[] Types, int Groups, List<List<string?>> Rows)
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<ParquetTable> ReadAsync(byte[] file)
    {
        using MemoryStream stream = new(file);
        await using ParquetReader reader =
            await ParquetReader.CreateAsync(stream, cancellationToken: Stop);
        DataField[] fields = reader.Schema.DataFields;
        List<List<string?>> rows = [];
        foreach (ParquetRowGroupReader group in reader.RowGroups)
        {
            List<string?[]> columns = [];
            foreach (DataField field in fields)
            {
                columns.Add(await TextsAsync(group, field));
            }

            rows.AddRange(Enumerable.Range(0, (int)group.RowCount)
                .Select(row => columns.ConvertAll(column => column[row])));
        }

        return new ParquetTable(
            [.. fields.Select(each => each.Name)],
            [.. fields.Select(each => IsText(each) ? typeof(string) : each.ClrType)],
            reader.RowGroupCount,
            rows);
    }

    private static bool IsText(DataField field) => field.ClrType == typeof(ReadOnlyMemory<char>);

    private static async Task<string?[]> TextsAsync(ParquetRowGroupReader group, DataField field)
    {
        string?[] texts = new string?[group.RowCount];
        if (IsText(field))
        {
            await group.ReadAsync(field, texts, cancellationToken: Stop);
            return texts;
        }

        return field.ClrType == typeof(long) ? await ValuesAsync<long>(group, field)
            : field.ClrType == typeof(int) ? await ValuesAsync<int>(group, field)
            : await ValuesAsync<DateTime>(group, field);
    }

    private static async Task<string?[]> ValuesAsync<T>(
        ParquetRowGroupReader group, DataField field)
        where T : struct, IFormattable
    {
        T[] values = new T[group.RowCount];
        await group.ReadAsync<T>(field, values, cancellationToken: Stop);
        string? format = typeof(T) == typeof(DateTime) ? "yyyy-MM-dd'T'HH:mm:ss.fff'Z'" : null;
        return [.. values.Select(each => each.ToString(format, CultureInfo.InvariantCulture))];
    }
}
