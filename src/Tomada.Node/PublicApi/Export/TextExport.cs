using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using Tomada.Node.PublicApi.Blocks;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Storage.History;

namespace Tomada.Node.PublicApi.Export;

/// <summary>Transactions one a line: CSV (RFC 4180) or JSON lines.</summary>
internal sealed class TextExport : IExportFile
{
    private const string CsvHeader =
        "index,height,time,id,company,kind,lane,number,validUntil,outcome,reason,body,effects\r\n";

    private readonly ArrayBufferWriter<byte> _gathered = new();
    private readonly Action<IBufferWriter<byte>, BlockView, EntryView> _write;

    private TextExport(string header, Action<IBufferWriter<byte>, BlockView, EntryView> write)
    {
        _write = write;
        _gathered.Write(Encoding.UTF8.GetBytes(header));
    }

    public bool IsFull => _gathered.WrittenCount >= PublicApiLimits.ExportFlushBytes;

    public static TextExport Csv() => new(CsvHeader, WriteCsv);

    public static TextExport JsonLines() => new(string.Empty, WriteJsonLine);

    public void Add(BlockView block, EntryView entry) => _write(_gathered, block, entry);

    public async ValueTask SendAsync(PipeWriter reader, CancellationToken stop)
    {
        await reader.WriteAsync(_gathered.WrittenMemory, stop);
        _gathered.ResetWrittenCount();
    }

    public ValueTask EndAsync(PipeWriter reader, CancellationToken stop) =>
        SendAsync(reader, stop);

    private static void WriteJsonLine(IBufferWriter<byte> to, BlockView block, EntryView entry)
    {
        ApiJson.Write(to, BlockAnswers.Transaction(block, entry, isExport: true));
        to.Write("\n"u8);
    }

    private static void WriteCsv(IBufferWriter<byte> to, BlockView block, EntryView entry)
    {
        ExportRow row = ExportRow.Of(block, entry);
        string line = Tomada.Common.Csv.Row(
            row.Index, row.Height, row.Time, row.Id, row.Company, row.Kind, row.Lane, row.Number,
            row.ValidUntil, row.Outcome, row.Reason, row.Body, row.Effects);
        Encoding.UTF8.GetBytes(line, to);
    }
}
