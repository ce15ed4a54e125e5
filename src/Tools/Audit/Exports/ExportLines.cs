using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Tomada.Audit;

/// <summary>
/// The rows of an exported file, one at a time: JSON lines end with a line feed, CSV with CR LF.
/// </summary>
/// <param name="file">Read once, from its beginning.</param>
internal sealed class ExportLines(Stream file) : IExportRows
{
    private readonly BufferedStream _file = new(file, 64 * 1_024);

    // JSON begins with a brace.
    private bool _isCsv;

    /// <summary>The row that was read last, without its end; null after the last.</summary>
    public byte[]? Row { get; private set; }

    public long? Index { get; private set; }

    public string? Broken { get; private set; }

    public void Dispose() => _file.Dispose();

    public void Begin()
    {
        Next();
        _isCsv = Row is [not (byte)'{', ..];
        if (!_isCsv)
        {
            return;
        }

        Row = Row is [.. var header, (byte)'\r'] ? header : Row;
        if (!Row.AsSpan().SequenceEqual(Encoding.UTF8.GetBytes(ExportRows.CsvHeader)))
        {
            Stop($"expected JSON Lines, or CSV with the columns {ExportRows.CsvHeader}");
            return;
        }

        Next();
    }

    public void Next()
    {
        using MemoryStream row = new();
        for (int each = _file.ReadByte(); each != '\n'; each = _file.ReadByte())
        {
            if (each < 0)
            {
                Stop(row.Length > 0 ? "the file ends in the middle of a row" : null);
                return;
            }

            row.WriteByte((byte)each);
            if (row.Length > AuditLimits.ExportRowBytesMax)
            {
                Stop($"a row exceeds the limit of {AuditLimits.ExportRowBytesMax} bytes");
                return;
            }
        }

        Row = row.ToArray();
        if (_isCsv)
        {
            if (Row is not [.. var bare, (byte)'\r'])
            {
                Stop("a CSV row does not end with CR LF");
                return;
            }

            Row = bare;
        }

        Index = _isCsv ? IndexOfCsv(Row) : IndexOfJson(Row);
    }

    public byte[] RowOf(LogBlock block, int at) =>
        _isCsv ? ExportRows.Csv(block, at) : ExportRows.Json(block, at);

    private void Stop(string? why)
    {
        Row = null;
        Index = null;
        Broken = why;
    }

    private static long? IndexOfCsv(byte[] row)
    {
        int comma = row.AsSpan().IndexOf((byte)',');
        return comma > 0 && long.TryParse(
            row.AsSpan(0, comma), NumberStyles.None, CultureInfo.InvariantCulture, out long index)
                ? index : null;
    }

    private static long? IndexOfJson(byte[] row)
    {
        try
        {
            using JsonDocument json = JsonDocument.Parse(row);
            return json.RootElement.ValueKind == JsonValueKind.Object
                && json.RootElement.TryGetProperty("index", out JsonElement index)
                && index.ValueKind == JsonValueKind.Number
                && index.TryGetInt64(out long number)
                    ? number : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
