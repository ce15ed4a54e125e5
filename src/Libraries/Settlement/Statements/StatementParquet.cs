using Parquet;
using Parquet.Schema;
using Tomada.Primitives;
using static Tomada.Common.Display;
using static Tomada.Settlement.Statements.StatementTables;

namespace Tomada.Settlement.Statements;

/// <summary>
/// Writes the lines of a statement as Parquet, without totals. Amounts are exact decimals.
/// </summary>
internal sealed class StatementParquet : IStatementFile
{
    /// <summary>Lines in one row group.</summary>
    private const int LinesAGroup = 10_000;

    private static readonly DataField s_kind = new DataField<string>("kind");
    private static readonly DataField s_id = new DataField<string>("id");
    private static readonly DataField s_trip = new DataField<string>("trip");
    private static readonly DataField s_leg = new DataField<int>("leg");
    private static readonly DataField s_debtor = new DataField<string>("debtor");
    private static readonly DataField s_creditor = new DataField<string>("creditor");
    private static readonly DataField s_evse = new DataField<string>("evse", true);
    private static readonly DataField s_time = new DateTimeDataField(
        "time", DateTimeFormat.Timestamp, isAdjustedToUTC: true, unit: DateTimeTimeUnit.Millis,
        isNullable: false);

    private static readonly DataField s_energy = new DataField<long>("energyWh");
    private static readonly DataField s_net = Amount("net");
    private static readonly DataField s_tax = Amount("tax");
    private static readonly DataField s_total = Amount("total");
    private static readonly DataField s_currency = new DataField<string>("currency");
    private static readonly DataField s_position = Amount("position");
    private static readonly DataField s_entry = new DataField<long>("entry", true);
    private static readonly DataField s_period = new DataField<int>("period", true);
    private static readonly DataField s_type = new DataField<string>("type");
    private static readonly DataField s_rate = new DataField<string>("taxRate", true);
    private static readonly DataField s_reverse = new DataField<bool>("reverseCharge");
    private static readonly DataField s_energyNet = Amount("energyNet");
    private static readonly DataField s_correctsId = new DataField<string>("correctsId", true);
    private static readonly DataField s_correctsPeriod = new DataField<int>("correctsPeriod", true);
    private static readonly DataField s_correctsTotal = Amount("correctsTotal", isNullable: true);
    private static readonly ParquetSchema s_schema = new(
        s_kind, s_id, s_trip, s_leg, s_debtor, s_creditor, s_evse, s_time, s_energy, s_net, s_tax,
        s_total, s_currency, s_position, s_entry, s_period, s_type, s_rate, s_reverse, s_energyNet,
        s_correctsId, s_correctsPeriod, s_correctsTotal);

    private readonly CompanyId _company;
    private readonly ParquetWriter _file;
    private readonly List<StatementLine> _waiting = [];

    private StatementParquet(Statement statement, ParquetWriter file)
    {
        (_company, _file) = (statement.Company, file);
        StatementTable about = About(statement);
        _file.CustomMetadata = about.Columns.Zip(about.Rows.Single())
            .Where(each => each.Second is not null)
            .ToDictionary(x => x.First, x => FormattableString.Invariant($"{x.Second}"));
    }

    public static async Task<StatementParquet> CreateAsync(
        Statement statement, Stream file, CancellationToken stop) =>
        new(statement, await ParquetWriter.CreateAsync(s_schema, file, cancellationToken: stop));

    public async ValueTask WriteAsync(StatementLine line, CancellationToken stop)
    {
        _waiting.Add(line);
        if (_waiting.Count == LinesAGroup)
        {
            await WriteGroupAsync(stop);
        }
    }

    public async ValueTask EndAsync(CancellationToken stop) => await WriteGroupAsync(stop);

    public ValueTask DisposeAsync() => _file.DisposeAsync();

    // Amounts have 16 digits at most, and 3 decimals.
    private static DecimalDataField Amount(string name, bool isNullable = false) =>
        new(name, 22, 3, isNullable: isNullable);

    private async Task WriteGroupAsync(CancellationToken stop)
    {
        if (_waiting.Count == 0)
        {
            return;
        }

        using ParquetRowGroupWriter group = _file.CreateRowGroup();
        await TextsAsync(s_kind, each => NameOf(each.Kind));
        await TextsAsync(s_id, each => each.Id);
        await TextsAsync(s_trip, each => each.Leg.Trip.ToString());
        await ValuesAsync(s_leg, each => each.Leg.Number);
        await TextsAsync(s_debtor, each => each.Debtor.Value);
        await TextsAsync(s_creditor, each => each.Creditor.Value);
        await TextsAsync(s_evse, each => each.Evse?.ToString());
        await ValuesAsync(s_time, each => each.Time.ToDateTimeOffset().UtcDateTime);
        await ValuesAsync(s_energy, each => each.EnergyWh);
        await ValuesAsync(s_net, each => Units(each.Net));
        await ValuesAsync(s_tax, each => Units(each.Tax));
        await ValuesAsync(s_total, each => Units(each.Total));
        await TextsAsync(s_currency, each => each.Total.Currency.Code);
        await ValuesAsync(s_position, each => Units(each.PositionOf(_company)));
        await OptionalAsync(s_entry, each => each.Entry);
        await OptionalAsync(s_period, each => each.Period);
        await TextsAsync(s_type, TypeOf);
        await TextsAsync(s_rate, RatesOf);
        await ValuesAsync(s_reverse, each => each.IsReverseCharged);
        await ValuesAsync(s_energyNet, each => Units(each.EnergyNet));
        await TextsAsync(s_correctsId, each => each.Corrects is null ? null : each.Id);
        await OptionalAsync(s_correctsPeriod, each => each.Corrects?.Period);
        await OptionalAsync<decimal>(
            s_correctsTotal, each => each.Corrects is { } charge ? Units(charge.Total) : null);
        group.CompleteValidate();
        _waiting.Clear();

        Task TextsAsync(DataField field, Func<StatementLine, string?> value) =>
            group.WriteAsync(field, _waiting.Select(value).ToArray()!);

        Task OptionalAsync<T>(DataField field, Func<StatementLine, T?> value)
            where T : struct => group.WriteAsync<T>(
                field, _waiting.Select(value).ToArray(), cancellationToken: stop);

        Task ValuesAsync<T>(DataField field, Func<StatementLine, T> value)
            where T : struct => group.WriteAsync<T>(
                field, _waiting.Select(value).ToArray(), cancellationToken: stop);
    }
}
