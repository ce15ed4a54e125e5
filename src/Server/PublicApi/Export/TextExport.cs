using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using Tomada.Api.Public;
using Tomada.Node.PublicApi.Http;

namespace Tomada.Node.PublicApi.Export;

/// <summary>Transactions one a line: CSV (RFC 4180) or JSON lines.</summary>
internal sealed class TextExport : IExportFile
{
    private const string CsvHeader =
        "index,height,time,id,company,kind,lane,number,validUntil,outcome,reason,body,effects\r\n";

    private readonly ArrayBufferWriter<byte> _gathered = new();
    private readonly Action<IBufferWriter<byte>, TransactionAnswer> _write;

    private TextExport(string header, Action<IBufferWriter<byte>, TransactionAnswer> write)
    {
        _write = write;
        _gathered.Write(Encoding.UTF8.GetBytes(header));
    }

    public bool IsFull => _gathered.WrittenCount >= PublicApiLimits.ExportFlushBytes;

    public static TextExport Csv() => new(CsvHeader, WriteCsv);

    public static TextExport JsonLines() => new(string.Empty, WriteJsonLine);

    public void Add(TransactionAnswer transaction) => _write(_gathered, transaction);

    public async ValueTask SendAsync(PipeWriter reader, CancellationToken stop)
    {
        await reader.WriteAsync(_gathered.WrittenMemory, stop);
        _gathered.ResetWrittenCount();
    }

    public ValueTask EndAsync(PipeWriter reader, CancellationToken stop) =>
        SendAsync(reader, stop);

    private static void WriteJsonLine(IBufferWriter<byte> to, TransactionAnswer transaction)
    {
        ApiJson.Write(to, transaction);
        to.Write("\n"u8);
    }

    private static void WriteCsv(IBufferWriter<byte> to, TransactionAnswer transaction)
    {
        ExportRow row = ExportRow.Of(transaction);
        string line = Tomada.Common.Csv.LogRow(
            row.Index, row.Height, row.Time, row.Id, row.Company, row.Kind, row.Lane, row.Number,
            row.ValidUntil, row.Outcome, row.Reason, row.Body, row.Effects);
        Encoding.UTF8.GetBytes(line, to);
    }
}
