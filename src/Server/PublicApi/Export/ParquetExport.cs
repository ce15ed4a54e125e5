using System.Buffers;
using System.IO.Pipelines;
using Parquet;
using Parquet.Schema;
using Tomada.Api.Public;
using Tomada.Node.PublicApi.Http;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Export;

/// <summary>
/// Transactions as Parquet, with the columns of the CSV. Rows are packed in groups; who reads
/// slowly holds one packed group, and no row.
/// </summary>
/// <param name="reads">Packing is work for strangers too, so it waits for its turn.</param>
/// <param name="groupChars">How much text makes a group.</param>
internal sealed class ParquetExport(
    LongReads reads, int groupChars = PublicApiLimits.ExportGroupChars) : IExportFile
{
    private static readonly DataField s_index = new DataField<long>("index");
    private static readonly DataField s_height = new DataField<long>("height");
    private static readonly DataField s_time = Time("time");
    private static readonly DataField s_id = Text("id");
    private static readonly DataField s_company = Text("company");
    private static readonly DataField s_kind = Text("kind");
    private static readonly DataField s_lane = new DataField<int>("lane");
    private static readonly DataField s_number = new DataField<long>("number");
    private static readonly DataField s_validUntil = Time("validUntil");
    private static readonly DataField s_outcome = Text("outcome");
    private static readonly DataField s_reason = new DataField<string>("reason", true);
    private static readonly DataField s_body = Text("body");
    private static readonly DataField s_effects = Text("effects");
    private static readonly ParquetSchema s_schema = new(
        s_index, s_height, s_time, s_id, s_company, s_kind, s_lane, s_number, s_validUntil,
        s_outcome, s_reason, s_body, s_effects);

    private readonly List<ExportRow> _rows = [];

    // Without a threshold the writer never waits for the reader.
    private readonly Pipe _packed = new(new PipeOptions(pauseWriterThreshold: 0));
    private ParquetWriter? _file;
    private long _textLength;

    public bool IsFull => _textLength >= groupChars;

    public void Add(TransactionAnswer transaction)
    {
        ExportRow row = ExportRow.Of(transaction);
        _rows.Add(row);
        _textLength += row.Id.Length + row.Body.Length + row.Effects.Length;
    }

    public async ValueTask SendAsync(PipeWriter reader, CancellationToken stop)
    {
        await await reads.RunAsync(() => PackAsync(stop), stop);
        await ForwardAsync(reader, stop);
    }

    public async ValueTask EndAsync(PipeWriter reader, CancellationToken stop)
    {
        await SendAsync(reader, stop);
        await _file!.DisposeAsync();
        await ForwardAsync(reader, stop);
    }

    private static DataField<string> Text(string name) => new DataField<string>(name, false);

    private static DateTimeDataField Time(string name) => new(
        name, DateTimeFormat.Timestamp, isAdjustedToUTC: true, unit: DateTimeTimeUnit.Millis,
        isNullable: false);

    private static DateTime TimeOf(Timestamp time) => time.ToDateTimeOffset().UtcDateTime;

    private async Task PackAsync(CancellationToken stop)
    {
        _file ??= await ParquetWriter.CreateAsync(
            s_schema, _packed.Writer.AsStream(), cancellationToken: stop);
        if (_rows.Count == 0)
        {
            return;
        }

        using ParquetRowGroupWriter group = _file.CreateRowGroup();
        await ValuesAsync(s_index, row => row.Index);
        await ValuesAsync(s_height, row => row.Height);
        await ValuesAsync(s_time, row => TimeOf(row.Time));
        await TextsAsync(s_id, row => row.Id);
        await TextsAsync(s_company, row => row.Company);
        await TextsAsync(s_kind, row => row.Kind);
        await ValuesAsync(s_lane, row => row.Lane);
        await ValuesAsync(s_number, row => row.Number);
        await ValuesAsync(s_validUntil, row => TimeOf(row.ValidUntil));
        await TextsAsync(s_outcome, row => row.Outcome);
        await TextsAsync(s_reason, row => row.Reason);
        await TextsAsync(s_body, row => row.Body);
        await TextsAsync(s_effects, row => row.Effects);
        group.CompleteValidate();
        _rows.Clear();
        _textLength = 0;

        Task TextsAsync(DataField field, Func<ExportRow, string?> value) =>
            group.WriteAsync(field, _rows.ConvertAll(row => value(row)));

        Task ValuesAsync<T>(DataField field, Func<ExportRow, T> value)
            where T : struct => group.WriteAsync<T>(
                field, _rows.Select(value).ToArray(), cancellationToken: stop);
    }

    private async Task ForwardAsync(PipeWriter reader, CancellationToken stop)
    {
        if (_packed.Reader.TryRead(out ReadResult packed))
        {
            foreach (ReadOnlyMemory<byte> part in packed.Buffer)
            {
                await reader.WriteAsync(part, stop);
            }

            _packed.Reader.AdvanceTo(packed.Buffer.End);
        }
    }
}
