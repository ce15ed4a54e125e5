using Parquet;
using Parquet.Schema;
using Tomada.Primitives;

namespace Tomada.Settlement.Statements;

/// <summary>
/// Parquet with the columns of the CSV file, but no rows of totals: who reads it sums for himself.
/// Amounts are exact decimals.
/// </summary>
internal sealed class StatementParquet : IStatementFile
{
    /// <summary>Lines that wait before they are written together.</summary>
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
    private static readonly ParquetSchema s_schema = new(
        s_kind, s_id, s_trip, s_leg, s_debtor, s_creditor, s_evse, s_time, s_energy, s_net, s_tax,
        s_total, s_currency, s_position, s_entry);

    private readonly CompanyId _company;
    private readonly ParquetWriter _file;
    private readonly List<StatementLine> _waiting = [];

    private StatementParquet(Statement statement, ParquetWriter file)
    {
        (_company, _file) = (statement.Company, file);
        Dictionary<string, string> told = new()
        {
            ["company"] = statement.Company.Value,
            ["period"] = SettlementName(statement),
        };
        if (statement.HeadRoot is { } root)
        {
            told["headSize"] = FormattableString.Invariant($"{statement.HeadSize}");
            told["headRoot"] = root;
        }

        _file.CustomMetadata = told;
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

    public async ValueTask EndAsync(IEnumerable<StatementTotal> totals, CancellationToken stop) =>
        await WriteGroupAsync(stop);

    public ValueTask DisposeAsync() => _file.DisposeAsync();

    private static string SettlementName(Statement statement) =>
        FormattableString.Invariant($"{statement.Period.Number}");

    // Amounts have 16 digits at most, and 3 decimals.
    private static DecimalDataField Amount(string name) => new(name, 22, 3, isNullable: false);

    private static decimal Exact(Money money)
    {
        long amount = Math.Abs(money.Amount);
        return new decimal(
            unchecked((int)amount), (int)(amount >> 32), 0, money.Amount < 0,
            (byte)money.Currency.Exponent);
    }

    private async Task WriteGroupAsync(CancellationToken stop)
    {
        if (_waiting.Count == 0)
        {
            return;
        }

        using ParquetRowGroupWriter group = _file.CreateRowGroup();
        await TextsAsync(s_kind, each => StatementCsv.NameOf(each.Kind));
        await TextsAsync(s_id, each => each.Id);
        await TextsAsync(s_trip, each => each.Leg.Trip.ToString());
        await ValuesAsync(s_leg, each => each.Leg.Number);
        await TextsAsync(s_debtor, each => each.Debtor.Value);
        await TextsAsync(s_creditor, each => each.Creditor.Value);
        await TextsAsync(s_evse, each => each.Evse?.ToString());
        await ValuesAsync(s_time, each => each.Time.ToDateTimeOffset().UtcDateTime);
        await ValuesAsync(s_energy, each => each.EnergyWh);
        await ValuesAsync(s_net, each => Exact(each.Net));
        await ValuesAsync(s_tax, each => Exact(each.Tax));
        await ValuesAsync(s_total, each => Exact(each.Total));
        await TextsAsync(s_currency, each => each.Total.Currency.Code);
        await ValuesAsync(s_position, each => Exact(each.PositionOf(_company)));
        await group.WriteAsync<long>(
            s_entry, _waiting.Select(each => each.Entry).ToArray(), cancellationToken: stop);
        group.CompleteValidate();
        _waiting.Clear();

        Task TextsAsync(DataField field, Func<StatementLine, string?> value) =>
            group.WriteAsync(field, _waiting.Select(value).ToArray()!);

        Task ValuesAsync<T>(DataField field, Func<StatementLine, T> value)
            where T : struct => group.WriteAsync<T>(
                field, _waiting.Select(value).ToArray(), cancellationToken: stop);
    }
}
